//! Go's `fmt` for decoded values: `Sprint`, `Sprintln` and `Sprintf` with error markers (`%!d(float64=3)`).

use super::exec::{Value, type_name};
use apimachinery::json::Json;
use apimachinery::jsonpath::go_syntax;
use apimachinery::patch::go_value;
use gocompat::strconv::quote;
use shell::cformat::exponent;

fn shown(v: &Value) -> String {
    v.inner().map_or_else(|| "<nil>".to_owned(), go_value)
}

/// Go's `fmt.Sprint`: adds a space between operands when neither is a string.
pub(super) fn sprint(args: &[Value]) -> String {
    let (mut out, mut before) = (String::new(), true);
    for (i, a) in args.iter().enumerate() {
        let string = matches!(a.inner(), Some(Json::Str(_)));
        if i > 0 && !string && !before {
            out.push(' ');
        }
        out += &shown(a);
        before = string;
    }
    out
}

pub(super) fn sprintln(args: &[Value]) -> String {
    args.iter().map(shown).collect::<Vec<_>>().join(" ") + "\n"
}

/// The flags, width and precision of a verb.
#[derive(Clone, Copy, Default)]
struct Spec {
    minus: bool,
    plus: bool,
    sharp: bool,
    space: bool,
    zero: bool,
    width: usize,
    precision: Option<usize>,
}

impl Spec {
    fn pad(&self, text: String) -> String {
        let missing = self.width.saturating_sub(text.chars().count());
        if missing == 0 {
            return text;
        }
        if self.minus {
            return text + &" ".repeat(missing);
        }
        if !self.zero {
            return " ".repeat(missing) + &text;
        }
        let signed = text.starts_with(['+', '-']);
        let (sign, digits) = text.split_at(usize::from(signed));
        format!("{sign}{}{digits}", "0".repeat(missing))
    }

    fn signed(&self, text: String) -> String {
        let sign = match (text.starts_with('-'), self.plus, self.space) {
            (false, true, _) => "+",
            (false, false, true) => " ",
            _ => "",
        };
        self.pad(format!("{sign}{text}"))
    }
}

fn wrong(verb: char, v: &Json) -> String {
    if v.is_null() {
        format!("%!{verb}(<nil>)")
    } else {
        format!("%!{verb}({}={})", type_name(v), go_value(v))
    }
}

fn hex(bytes: &[u8], upper: bool, space: bool) -> String {
    let one = |b: &u8| if upper { format!("{b:02X}") } else { format!("{b:02x}") };
    bytes.iter().map(one).collect::<Vec<_>>().join(if space { " " } else { "" })
}

/// `%g`
fn general(f: f64, precision: Option<usize>) -> String {
    let Some(p) = precision else { return go_value(&Json::Float(f)) };
    let p = p.max(1);
    let text = format!("{f:.*e}", p - 1);
    let (m, e) = text.split_once('e').unwrap_or((&text, "0"));
    let e: i64 = e.parse().unwrap_or(0);
    let trimmed = |t: &str| match t.contains('.') {
        true => t.trim_end_matches('0').trim_end_matches('.').to_owned(),
        false => t.to_owned(),
    };
    if e < -4 || e >= p as i64 {
        return exponent(&format!("{}e{e}", trimmed(m)));
    }
    trimmed(&format!("{f:.*}", (p as i64 - 1 - e) as usize))
}

fn verb(v: &Json, verb: char, s: &Spec) -> String {
    match (v, verb) {
        (Json::Arr(a), 'v' | 's' | 'd' | 'q' | 'x' | 'X' | 't' | 'f' | 'g' | 'e') => {
            format!("[{}]", a.iter().map(|e| self::verb(e, verb, s)).collect::<Vec<_>>().join(" "))
        }
        (Json::Obj(m), _) => {
            let one = |(k, e): (&String, &Json)| {
                format!("{}:{}", self::verb(&Json::from(k), verb, s), self::verb(e, verb, s))
            };
            format!("map[{}]", m.iter().map(one).collect::<Vec<_>>().join(" "))
        }
        (Json::Null, 'v') => s.pad("<nil>".into()),
        (Json::Bool(b), 'v' | 't') => s.pad(b.to_string()),
        (Json::Int(i), 'v' | 'd') => s.signed(i.to_string()),
        (Json::Int(i), 'b') => s.signed(format!("{i:b}")),
        (Json::Int(i), 'o') => s.signed(format!("{i:o}")),
        (Json::Int(i), 'x') => s.signed(format!("{}{i:x}", if s.sharp { "0x" } else { "" })),
        (Json::Int(i), 'X') => s.signed(format!("{}{i:X}", if s.sharp { "0X" } else { "" })),
        (Json::Int(i), 'c' | 'q' | 'U') => {
            let c = u32::try_from(*i).ok().and_then(char::from_u32).unwrap_or('\u{fffd}');
            s.pad(match verb {
                'c' => c.to_string(),
                'q' => format!("'{}'", c.escape_debug()),
                _ => format!("U+{i:04X}"),
            })
        }
        (Json::Float(f), 'v' | 'g') => s.signed(general(*f, s.precision)),
        (Json::Float(f), 'f' | 'F') => s.signed(format!("{f:.*}", s.precision.unwrap_or(6))),
        (Json::Float(f), 'e') => s.signed(exponent(&format!("{f:.*e}", s.precision.unwrap_or(6)))),
        (Json::Float(f), 'E' | 'G') => {
            let lower = if verb == 'E' { 'e' } else { 'g' };
            self::verb(&Json::Float(*f), lower, s).to_uppercase()
        }
        (Json::Str(t), 'v' | 's' | 'q' | 'x' | 'X') => {
            let cut: String = match s.precision {
                Some(p) => t.chars().take(p).collect(),
                None => t.clone(),
            };
            s.pad(match verb {
                'q' if s.sharp && !cut.contains('`') => format!("`{cut}`"),
                'q' => quote(&cut),
                'x' | 'X' => hex(cut.as_bytes(), verb == 'X', s.space),
                _ => cut,
            })
        }
        _ => wrong(verb, v),
    }
}

/// Go's `Sprintf`.
pub(super) fn sprintf(format: &str, args: &[Value]) -> String {
    let (mut out, mut next) = (String::new(), 0);
    let mut chars = format.chars().peekable();
    let value = |n: usize| args.get(n).map(|a| a.inner().cloned().unwrap_or_default());
    while let Some(c) = chars.next() {
        if c != '%' {
            out.push(c);
            continue;
        }
        let mut s = Spec::default();
        while let Some(flag) = chars.next_if(|c| "-+# 0".contains(*c)) {
            match flag {
                '-' => s.minus = true,
                '+' => s.plus = true,
                '#' => s.sharp = true,
                ' ' => s.space = true,
                _ => s.zero = true,
            }
        }
        let mut number = |chars: &mut core::iter::Peekable<core::str::Chars>, bad: &str| {
            if chars.next_if_eq(&'*').is_some() {
                let given = value(next).and_then(|v| v.as_int()).filter(|n| n.abs() <= 1_000_000);
                next += 1;
                return given.ok_or_else(|| format!("%!({bad})"));
            }
            let mut n = 0i64;
            while let Some(d) = chars.next_if(char::is_ascii_digit) {
                n = (n * 10 + i64::from(d.to_digit(10).unwrap_or(0))).min(1_000_000);
            }
            Ok(n)
        };
        match number(&mut chars, "BADWIDTH") {
            Ok(n) => (s.minus, s.width) = (s.minus || n < 0, n.unsigned_abs() as usize),
            Err(e) => out += &e,
        }
        if chars.next_if_eq(&'.').is_some() {
            match number(&mut chars, "BADPREC") {
                Ok(n) => s.precision = usize::try_from(n).ok(),
                Err(e) => out += &e,
            }
        }
        let Some(v) = chars.next() else {
            out += "%!(NOVERB)";
            break;
        };
        if v == '%' {
            out.push('%');
            continue;
        }
        let Some(arg) = value(next) else {
            out += &format!("%!{v}(MISSING)");
            continue;
        };
        let own = args[next].clone().plain().type_name() == "int";
        next += 1;
        out += &match v {
            'T' if own => s.pad("int".to_owned()),
            'T' => s.pad(type_name(&arg).to_owned()),
            'v' if s.sharp => go_syntax(&arg),
            v if own => verb(&arg, v, &s).replace("(int64=", "(int="),
            v => verb(&arg, v, &s),
        };
    }
    if next < args.len() {
        let one = |a: &Value| match a.inner() {
            None => "<nil>".to_owned(),
            Some(j) => format!("{}={}", a.clone().plain().type_name(), go_value(j)),
        };
        out += &format!("%!(EXTRA {})", args[next..].iter().map(one).collect::<Vec<_>>().join(", "));
    }
    out
}
