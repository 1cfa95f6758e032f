//! Sections shared by describers: annotations, times, conditions, controller and tolerations.

use super::prefix_writer::{PrefixWriter, put};
use crate::options::LAST_APPLIED;
use crate::printers::sort::sort_by_strings;
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use apimachinery::time::{Time, civil};

const MAX_ANNOTATION_LEN: usize = 140;

/// Truncates to at most `n` bytes at a character boundary.
pub(crate) fn cut(s: &str, n: usize) -> &str {
    &s[..(0..=n.min(s.len())).rev().find(|i| s.is_char_boundary(*i)).unwrap_or(0)]
}

impl PrefixWriter {
    /// Writes all annotations except last-applied. Long and multi-line values go below their key.
    pub(crate) fn annotations(&mut self, title: &str, annotations: Option<&Json>) {
        put!(self, 0, "{title}:\t");
        let all = annotations.and_then(Json::as_obj).into_iter().flatten();
        let mut shown = false;
        for (k, v) in all.filter(|a| a.0 != LAST_APPLIED) {
            if core::mem::replace(&mut shown, true) {
                self.write(0, "\t");
            }
            let v = v.as_str().unwrap_or_default();
            let v = v.strip_suffix('\n').unwrap_or(v);
            if v.len() + k.len() + 2 <= MAX_ANNOTATION_LEN && !v.contains('\n') {
                put!(self, 0, "{k}: {v}\n");
                continue;
            }
            put!(self, 0, "{k}:\n");
            for l in v.split('\n') {
                let (l, more) = if l.len() > MAX_ANNOTATION_LEN - 2 {
                    (cut(l, MAX_ANNOTATION_LEN - 2), "...")
                } else {
                    (l, "")
                };
                put!(self, 0, "\t  {l}{more}\n");
            }
        }
        if !shown {
            self.line("<none>");
        }
    }

    /// Writes name, namespace, labels and annotations.
    pub(crate) fn head(&mut self, o: &Json) {
        self.name(o);
        self.labels_and_annotations(o);
    }

    pub(crate) fn name(&mut self, o: &Json) {
        self.row(0, "Name", o.str_at("metadata.name"));
        self.row(0, "Namespace", o.str_at("metadata.namespace"));
    }

    pub(crate) fn labels_and_annotations(&mut self, o: &Json) {
        self.labels("Labels", o.at("metadata.labels"));
        self.annotations("Annotations", o.at("metadata.annotations"));
    }

    pub(crate) fn conditions(&mut self, o: &Json) {
        let all = o.items_at("status.conditions");
        if all.is_empty() {
            return;
        }
        self.write(0, "Conditions:\n  Type\tStatus\tReason\n");
        self.write(1, "----\t------\t------\n");
        for c in all {
            put!(self, 1, "{} \t{}\t{}\n", c.str_at("type"), c.str_at("status"), c.str_at("reason"));
        }
    }

    /// `Controlled By:  ReplicaSet/web-1`
    pub(crate) fn controller(&mut self, o: &Json) {
        if let Some(c) = controller(o) {
            self.row(0, "Controlled By", format!("{}/{}", c.str_at("kind"), c.str_at("name")));
        }
    }

    /// Writes tolerations sorted by key.
    pub(crate) fn tolerations(&mut self, title: &str, tolerations: &[Json]) {
        let mut all = tolerations.to_vec();
        sort_by_strings(&mut all, &["key"]);
        let one = |t: &Json| {
            let (key, value, effect) = (t.str_at("key"), t.str_at("value"), t.str_at("effect"));
            let mut l = key.to_owned();
            if !value.is_empty() {
                l += &format!("={value}");
            }
            if !effect.is_empty() {
                l += &format!(":{effect}");
            }
            if t.str_at("operator") == "Exists" && value.is_empty() {
                l += if key.is_empty() && effect.is_empty() { "op=Exists" } else { " op=Exists" };
            }
            if let Some(s) = t.int_at("tolerationSeconds") {
                l += &format!(" for {s}s");
            }
            l
        };
        self.list(title, &all.iter().map(one).collect::<Vec<_>>());
    }
}

/// Returns the controller owner reference.
pub(crate) fn controller(o: &Json) -> Option<&Json> {
    o.items_at("metadata.ownerReferences").iter().find(|r| r.bool_at("controller") == Some(true))
}

/// Formats a timestamp as RFC1123Z. A missing one prints as Go's zero time.
pub(crate) fn date(o: &Json, path: &str) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let Ok(t) = Time::parse(o.str_at(path)) else { return "Mon, 01 Jan 0001 00:00:00 +0000".into() };
    let secs = t.unix_nanos().div_euclid(1_000_000_000);
    let (y, m, d, h, mi, s) = civil(secs);
    let day = usize::try_from(secs.div_euclid(86_400).rem_euclid(7)).unwrap_or(0);
    let month = MONTHS[(m as usize).clamp(1, 12) - 1];
    format!("{}, {d:02} {month} {y:04} {h:02}:{mi:02}:{s:02} +0000", DAYS[day])
}

pub(crate) fn or_none(s: &str) -> &str {
    or(s, "<none>")
}

pub(crate) fn or<'a>(s: &'a str, other: &'a str) -> &'a str {
    if s.is_empty() { other } else { s }
}

pub(crate) fn joined(o: &Json, path: &str, between: &str) -> String {
    o.items_at(path).iter().map(|v| v.as_str().unwrap_or_default()).collect::<Vec<_>>().join(between)
}

pub(crate) fn int(o: &Json, path: &str) -> i64 {
    o.int_at(path).unwrap_or(0)
}

/// Formats a value without quotes; null is empty.
pub(crate) fn plain(v: Option<&Json>) -> String {
    match v {
        None | Some(Json::Null) => String::new(),
        Some(Json::Str(s)) => s.clone(),
        Some(v) => v.to_text(),
    }
}

/// `True`, `False`
pub(crate) fn truth(b: bool) -> &'static str {
    if b { "True" } else { "False" }
}

/// Formats labels as `a=b,c=d`, or `<none>`.
pub(crate) fn label_text(map: Option<&Json>) -> String {
    or_none(&super::prefix_writer::pairs(map).join(",")).to_owned()
}

pub(crate) fn selector_text(s: Option<&Json>) -> String {
    match Selector::from_json(s) {
        Ok(s) => or_none(&s.to_string()).to_owned(),
        Err(_) => "<error>".into(),
    }
}
