//! awk's tokens. A `/` begins a regular expression where an operand is expected.

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Tok {
    Number(f64),
    Text(Vec<u8>),
    Regex(String),
    Name(String),
    /// A name directly before `(`.
    Call(String),
    /// Keywords, operators, punctuation; a newline is `\n`.
    Op(&'static str),
}

const KEYWORDS: [&str; 20] = [
    "BEGIN", "END", "function", "if", "else", "while", "for", "do", "break", "continue", "next", "nextfile",
    "exit", "return", "delete", "in", "getline", "print", "printf", "func",
];

/// Built-in functions. `length` needs no parentheses.
pub(super) const BUILTINS: [&str; 24] = [
    "length", "substr", "index", "split", "sub", "gsub", "match", "sprintf", "toupper", "tolower", "sin",
    "cos", "atan2", "exp", "log", "sqrt", "int", "rand", "srand", "system", "close", "fflush", "strftime",
    "systime",
];

const OPERATORS: [&str; 44] = [
    "**=", "&&", "||", "++", "--", "+=", "-=", "*=", "/=", "%=", "^=", "**", "==", "<=", ">=", "!=", "!~",
    ">>", "{", "}", "(", ")", "[", "]", ";", "\n", ",", "+", "-", "*", "/", "%", "^", "!", ">", "<", "|",
    "?", ":", "~", "$", "=", "&", "@",
];

/// The tokens with the line (from 1) of each.
pub(super) fn lex(text: &str) -> Result<Vec<(Tok, u32)>, String> {
    let c = text.as_bytes();
    let mut out: Vec<(Tok, u32)> = Vec::new();
    let (mut i, mut line) = (0, 1u32);
    while i < c.len() {
        let b = c[i];
        match b {
            b' ' | b'\t' | b'\r' => i += 1,
            b'#' => {
                while i < c.len() && c[i] != b'\n' {
                    i += 1;
                }
            }
            b'\\' if c.get(i + 1) == Some(&b'\n') => {
                line += 1;
                i += 2;
            }
            b'\\' if c.get(i + 1) == Some(&b'\r') => i += 2,
            b'0'..=b'9' | b'.' if b != b'.' || c.get(i + 1).is_some_and(u8::is_ascii_digit) => {
                let n = super::value::number_length(&c[i..]);
                let n = n.max(1);
                let v = text[i..i + n].parse().unwrap_or(0.0);
                out.push((Tok::Number(v), line));
                i += n;
            }
            b'_' | b'a'..=b'z' | b'A'..=b'Z' => {
                let start = i;
                while i < c.len() && (c[i] == b'_' || c[i].is_ascii_alphanumeric()) {
                    i += 1;
                }
                let name = &text[start..i];
                let tok = if let Some(k) = KEYWORDS.iter().find(|k| **k == name) {
                    Tok::Op(if *k == "func" { "function" } else { k })
                } else if c.get(i) == Some(&b'(') && !BUILTINS.contains(&name) {
                    Tok::Call(name.to_owned())
                } else {
                    Tok::Name(name.to_owned())
                };
                out.push((tok, line));
            }
            b'"' => {
                let (s, next) = string(c, i + 1).ok_or_else(|| {
                    format!("runaway string constant {} ...", text[i..].chars().take(10).collect::<String>())
                })?;
                out.push((Tok::Text(s), line));
                i = next;
            }
            b'/' if operand_expected(&out) => {
                let mut re = Vec::new();
                i += 1;
                let mut bracket = false;
                loop {
                    match c.get(i) {
                        None | Some(b'\n') => {
                            return Err(format!(
                                "line {line}: runaway regular expression /{} ...",
                                String::from_utf8_lossy(&re)
                            ));
                        }
                        Some(b'\\') if c.get(i + 1) == Some(&b'/') => {
                            re.push(b'/');
                            i += 2;
                        }
                        Some(b'\\') => {
                            re.push(b'\\');
                            re.extend(c.get(i + 1));
                            i += 2;
                        }
                        Some(b'/') if !bracket => break,
                        Some(x) => {
                            bracket = match x {
                                b'[' => true,
                                b']' => false,
                                _ => bracket,
                            };
                            re.push(*x);
                            i += 1;
                        }
                    }
                }
                i += 1;
                out.push((Tok::Regex(String::from_utf8_lossy(&re).into_owned()), line));
            }
            _ => {
                let rest = &c[i..];
                let Some(op) = OPERATORS.iter().find(|o| rest.starts_with(o.as_bytes())) else {
                    return Err(format!(
                        "line {line}: syntax error at or near {}",
                        text[i..].chars().next().unwrap_or(' ')
                    ));
                };
                out.push((
                    Tok::Op(match *op {
                        "**" => "^",
                        "**=" => "^=",
                        o => o,
                    }),
                    line,
                ));
                line += u32::from(*op == "\n");
                i += op.len();
            }
        }
    }
    Ok(out)
}

fn operand_expected(out: &[(Tok, u32)]) -> bool {
    match out.last() {
        None => true,
        Some((Tok::Number(_) | Tok::Text(_) | Tok::Regex(_) | Tok::Name(_) | Tok::Call(_), _)) => false,
        Some((Tok::Op(o), _)) => !matches!(*o, ")" | "]" | "$" | "++" | "--" | "getline"),
    }
}

/// Returns a string literal's bytes and end offset, or `None` if it is unterminated.
fn string(c: &[u8], mut i: usize) -> Option<(Vec<u8>, usize)> {
    let mut s = Vec::new();
    loop {
        match *c.get(i)? {
            b'"' => return Some((s, i + 1)),
            b'\n' => return None,
            b'\\' => {
                let e = *c.get(i + 1)?;
                i += 2;
                match e {
                    b'n' => s.push(b'\n'),
                    b't' => s.push(b'\t'),
                    b'r' => s.push(b'\r'),
                    b'a' => s.push(7),
                    b'b' => s.push(8),
                    b'f' => s.push(12),
                    b'v' => s.push(11),
                    b'\\' | b'"' => s.push(e),
                    b'\n' => {}
                    b'0'..=b'7' => {
                        let mut v = u32::from(e - b'0');
                        for _ in 0..2 {
                            match c.get(i) {
                                Some(d @ b'0'..=b'7') => {
                                    v = v * 8 + u32::from(d - b'0');
                                    i += 1;
                                }
                                _ => break,
                            }
                        }
                        s.push(v as u8);
                    }
                    e => s.extend([b'\\', e]),
                }
            }
            b => {
                s.push(b);
                i += 1;
            }
        }
    }
}
