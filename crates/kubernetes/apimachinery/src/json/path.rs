//! Field paths as Kubernetes writes them in messages: `spec.containers[0].image`, `metadata.labels["a.b/c"]`.

use sha2::{Digest, Sha256};
use std::borrow::Cow;

/// The longest path that [`append_path`] builds, in bytes. Each value of a document has its own copy of its path, so
/// a long key above many values would take memory quadratic in the size of the document.
const MAX_PATH: usize = 512;

/// One step of a path.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathElem {
    /// A field or a map key.
    Key(String),
    /// A list index.
    Index(usize),
}

/// One step of a path, borrowed from its text where possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Elem<'a> {
    /// A field or a map key.
    Key(Cow<'a, str>),
    /// A list index.
    Index(usize),
}

impl<'a> Elem<'a> {
    /// Walks over the steps of `path`: names between dots, `[3]` an index, `["any key"]` or `[any key]` a map key.
    pub fn iter(path: &'a str) -> Elems<'a> {
        Elems { rest: path, first: true }
    }

    /// Returns the steps before the last one, and the last one; `None` for the empty path.
    pub fn split_last(path: &'a str) -> Option<(Elems<'a>, Elem<'a>)> {
        let mut steps = Elem::iter(path);
        loop {
            let parents = &path[..path.len() - steps.rest.len()];
            let step = steps.next()?;
            if steps.rest.is_empty() {
                return Some((Elem::iter(parents), step));
            }
        }
    }

    /// Returns the step as the key of a map, which may look like an index.
    pub fn into_key(self) -> String {
        match self {
            Elem::Key(key) => key.into_owned(),
            Elem::Index(i) => i.to_string(),
        }
    }
}

/// Iterator of [`Elem::iter`].
pub struct Elems<'a> {
    rest: &'a str,
    first: bool,
}

impl<'a> Iterator for Elems<'a> {
    type Item = Elem<'a>;

    fn next(&mut self) -> Option<Elem<'a>> {
        if self.rest.is_empty() {
            return None;
        }
        if self.rest.as_bytes()[0] == b'[' {
            let r = &self.rest[1..];
            self.first = false;
            if let Some(q) = r.strip_prefix('"') {
                return Some(self.quoted(q));
            }
            let (inside, rest) = r.split_once(']').unwrap_or((r, ""));
            self.rest = rest;
            return Some(match inside.parse::<usize>() {
                Ok(i) => Elem::Index(i),
                Err(_) => Elem::Key(Cow::Borrowed(inside)),
            });
        }
        if !self.first && self.rest.as_bytes()[0] == b'.' {
            self.rest = &self.rest[1..];
        }
        self.first = false;
        let end = self.rest.bytes().position(|c| matches!(c, b'.' | b'[')).unwrap_or(self.rest.len());
        let (key, rest) = self.rest.split_at(end);
        self.rest = rest;
        Some(Elem::Key(Cow::Borrowed(key)))
    }
}

impl<'a> Elems<'a> {
    /// Parses a quoted key from after its opening quote through `"]`. The only escapes are `\"` and `\\`.
    fn quoted(&mut self, q: &'a str) -> Elem<'a> {
        let b = q.as_bytes();
        let (mut i, mut escaped) = (0, false);
        while i < b.len() && b[i] != b'"' {
            if b[i] == b'\\' {
                escaped = true;
                i += 1;
            }
            i += 1;
        }
        let end = i.min(b.len());
        let key = &q[..end];
        let rest = q.get(end + 1..).unwrap_or("");
        self.rest = rest.strip_prefix(']').unwrap_or(rest);
        if !escaped {
            return Elem::Key(Cow::Borrowed(key));
        }
        let mut s = String::with_capacity(key.len());
        let mut it = key.chars();
        while let Some(c) = it.next() {
            match c {
                '\\' => s.extend(it.next()),
                c => s.push(c),
            }
        }
        Elem::Key(Cow::Owned(s))
    }
}

/// Appends one step to a path. The end of a very long path is replaced with a digest, which keeps it distinct.
pub fn append_path(path: &mut String, e: &PathElem) {
    append_step(path, e);
    if path.len() > MAX_PATH {
        let digest: String = Sha256::digest(&*path)[..8].iter().map(|byte| format!("{byte:02x}")).collect();
        path.truncate(path.floor_char_boundary(MAX_PATH / 2));
        path.push('…');
        path.push_str(&digest);
    }
}

/// Appends `.name`, `[3]`, or `["a.b/c"]` for a key that needs quoting.
fn append_step(path: &mut String, e: &PathElem) {
    match e {
        PathElem::Index(i) => path.push_str(&format!("[{i}]")),
        PathElem::Key(k) => {
            let plain = !k.is_empty()
                && !k.as_bytes()[0].is_ascii_digit()
                && k.bytes().all(|c| c.is_ascii_alphanumeric() || matches!(c, b'_' | b'-' | b'$'));
            if !plain {
                path.push_str("[\"");
                for c in k.chars() {
                    if matches!(c, '"' | '\\') {
                        path.push('\\');
                    }
                    path.push(c);
                }
                path.push_str("\"]");
                return;
            }
            if !path.is_empty() {
                path.push('.');
            }
            path.push_str(k);
        }
    }
}
