//! Built-in functions.

use super::{Cell, Item, Machine, R, RLENGTH, RSTART};
use crate::awk::value::{Value, sprintf};
use std::rc::Rc;

impl<'a> Machine<'a> {
    pub(super) async fn builtin(&mut self, name: &str, n: usize) -> R<()> {
        if name == "length"
            && let Some(Item::Array(a)) = self.stack.last().filter(|_| n == 1)
        {
            let len = a.borrow().len();
            self.stack.pop();
            self.push_number(len as f64);
            return Ok(());
        }
        if name == "match" {
            let re = self.pop_regex()?;
            let s = self.pop();
            let s = self.text(&s);
            let (start, len) = re.find(&s).map_or((0.0, -1.0), |m| (m.start() as f64 + 1.0, m.len() as f64));
            self.globals[RSTART] = Cell::Value(Value::Number(start));
            self.globals[RLENGTH] = Cell::Value(Value::Number(len));
            self.push_number(start);
            return Ok(());
        }
        let args = self.arguments(n);
        let value = |i: usize| args.get(i).cloned().unwrap_or_default();
        let num = |i: usize| value(i).number();
        let result = match name {
            "length" => {
                let s = if n == 0 { self.record() } else { self.text(&value(0)) };
                Value::Number(s.len() as f64)
            }
            "substr" => {
                let s = self.text(&value(0));
                let len = s.len() as f64;
                let from = num(1);
                let to = if n > 2 { from + num(2) } else { f64::INFINITY };
                let (from, to) = (rounded(from).max(1.0), rounded(to).min(len + 1.0));
                if to > from { Value::text(&s[from as usize - 1..to as usize - 1]) } else { Value::text("") }
            }
            "index" => {
                let (s, t) = (self.text(&value(0)), self.text(&value(1)));
                let at = if t.is_empty() { None } else { s.windows(t.len()).position(|w| w == t.as_slice()) };
                Value::Number(at.map_or(0.0, |i| i as f64 + 1.0))
            }
            "sprintf" => {
                let format = self.text(&value(0));
                Value::text(sprintf(&format, args.get(1..).unwrap_or_default(), &self.convfmt()))
            }
            "toupper" => Value::text(self.text(&value(0)).to_ascii_uppercase()),
            "tolower" => Value::text(self.text(&value(0)).to_ascii_lowercase()),
            "sin" => Value::Number(libm::sin(num(0))),
            "cos" => Value::Number(libm::cos(num(0))),
            "atan2" => Value::Number(libm::atan2(num(0), num(1))),
            "exp" => Value::Number(libm::exp(num(0))),
            "log" => Value::Number(libm::log(num(0))),
            "sqrt" => Value::Number(libm::sqrt(num(0))),
            "int" => Value::Number(num(0).trunc()),
            "rand" => Value::Number(f64::from(self.random.next_u32()) / 4_294_967_296.0),
            "srand" => {
                let old = self.seed;
                self.seed = if n > 0 { num(0) } else { self.cmd.sim().unix_nanos() as f64 / 1e9 };
                self.random = sim::Rng::new(self.seed as i64 as u64, "awk");
                Value::Number(old)
            }
            "system" => {
                self.flush_all().await?;
                let line = self.text(&value(0));
                let status = self.spawn(&line, self.cmd.io.clone()).await.unwrap_or(1);
                Value::Number(f64::from(status))
            }
            "close" => {
                let name = self.text(&value(0));
                Value::Number(f64::from(self.close(&name).await))
            }
            "fflush" => {
                self.flush_all().await?;
                Value::Number(0.0)
            }
            "systime" => Value::Number((self.cmd.sim().unix_nanos() / 1_000_000_000) as f64),
            "strftime" => {
                let format = if n > 0 { self.text(&value(0)) } else { Rc::new(b"%c".to_vec()) };
                let nanos = if n > 1 { (num(1) * 1e9) as i64 } else { self.cmd.sim().unix_nanos() };
                let zone = crate::date::timezone::Zone::of(self.cmd.env.get("TZ"));
                Value::text(crate::date::format_in(&String::from_utf8_lossy(&format), nanos, &zone))
            }
            _ => Value::Unset,
        };
        self.push(result);
        Ok(())
    }
}

fn rounded(n: f64) -> f64 {
    if n.is_nan() { 0.0 } else { n.round_ties_even() }
}
