//! The current record. Fields are split on demand and joined after a change.

use super::{Cell, FS, Machine, NF, OFS, RS};
use crate::awk::value::{Bytes, Value};
use regex::bytes::Regex;
use std::rc::Rc;

impl<'a> Machine<'a> {
    pub(super) fn set_record(&mut self, r: Vec<u8>) {
        self.record = Rc::new(r);
        self.split = false;
        self.stale = false;
    }

    pub(super) fn record(&mut self) -> Bytes {
        if core::mem::take(&mut self.stale) {
            let ofs = self.text(&self.global(OFS));
            let parts: Vec<Bytes> = self.fields.iter().map(|f| self.text(f)).collect();
            let mut all = Vec::new();
            for (i, p) in parts.iter().enumerate() {
                if i > 0 {
                    all.extend_from_slice(&ofs);
                }
                all.extend_from_slice(p);
            }
            self.record = Rc::new(all);
        }
        self.record.clone()
    }

    pub(super) fn split_now(&mut self) {
        if core::mem::replace(&mut self.split, true) {
            return;
        }
        let fs = self.text(&self.global(FS));
        let paragraph = self.text(&self.global(RS)).is_empty();
        let record = self.record.clone();
        self.fields = self.pieces(&record, &fs, None, paragraph).into_iter().map(Value::input).collect();
        self.globals[NF] = Cell::Value(Value::Number(self.fields.len() as f64));
    }

    /// Splits a text as fields are split.
    pub(super) fn pieces(
        &mut self,
        s: &[u8],
        fs: &[u8],
        re: Option<&Regex>,
        paragraph: bool,
    ) -> Vec<Vec<u8>> {
        if s.is_empty() {
            return Vec::new();
        }
        let by = |re: &Regex| re.split(s).map(<[u8]>::to_vec).collect();
        if let Some(re) = re {
            return by(re);
        }
        match fs {
            b" " => s.split(u8::is_ascii_whitespace).filter(|p| !p.is_empty()).map(<[u8]>::to_vec).collect(),
            b"" => s.iter().map(|b| vec![*b]).collect(),
            [c] if *c != b'\\' => {
                let cut = |b: &u8| b == c || paragraph && *b == b'\n';
                s.split(cut).map(<[u8]>::to_vec).collect()
            }
            fs => match self.regex(fs) {
                Ok(re) => by(&re),
                Err(_) => vec![s.to_vec()],
            },
        }
    }
}
