//! Word expansion in bash's order: braces, tilde, parameters, substitutions, splitting and globs.

mod arithmetic;
mod glob;
mod params;
mod substitute;

use crate::ast::{Param, Part, Word};
use crate::exec::{Flow, Shell};
use crate::io::Io;
use crate::pattern::Char;
use futures::future::{FutureExt, LocalBoxFuture};

/// Accumulates fields during word expansion.
#[derive(Default)]
struct Fields {
    done: Vec<Vec<Char>>,
    open: Option<Vec<Char>>,
}

impl Fields {
    fn add(&mut self, text: &str, quoted: bool) {
        self.open.get_or_insert_default().extend(text.chars().map(|c| (c, quoted)));
    }

    fn cut(&mut self) {
        self.done.extend(self.open.take());
    }

    /// Adds the result of an unquoted expansion, split at `ifs`.
    fn split(&mut self, text: &str, ifs: &str) {
        for (i, piece) in text.split(|c| ifs.contains(c)).enumerate() {
            if i > 0 {
                self.cut();
            }
            if !piece.is_empty() {
                self.add(piece, false);
            }
        }
    }
}

impl Shell {
    /// Expands `words` into fields.
    pub(crate) async fn fields(&self, words: &[Word], io: &Io) -> Result<Vec<String>, Flow> {
        let mut out = Vec::new();
        for w in words {
            for w in braces(w) {
                let mut f = Fields::default();
                self.parts(&tilde(&homes(&w, self), self), &mut f, false, io).await?;
                f.cut();
                for field in f.done {
                    out.extend(self.glob(field));
                }
            }
        }
        Ok(out)
    }

    /// Expands a command's arguments. Assignments in declarations are not split: `local a=$1`.
    pub(crate) async fn arguments(&self, words: &[Word], io: &Io) -> Result<Vec<String>, Flow> {
        if !words.first().is_some_and(crate::parse::declares) {
            return self.fields(words, io).await;
        }
        let mut out = Vec::new();
        for w in words {
            match assigned(w) {
                Some(_) => out.push(self.string(&homes(w, self), io).await?),
                None => out.extend(self.fields(std::slice::from_ref(w), io).await?),
            }
        }
        Ok(out)
    }

    /// Expands `word` without field splitting or pathname expansion.
    pub(crate) async fn string(&self, word: &Word, io: &Io) -> Result<String, Flow> {
        Ok(self.chars(word, io).await?.into_iter().map(|c| c.0).collect())
    }

    /// Like [`Shell::string`], but also expands `~` after colons, as in assignments.
    pub(crate) async fn value(&self, word: &Word, io: &Io) -> Result<String, Flow> {
        let parts = word.0.iter().enumerate();
        let parts = parts.map(|(i, p)| match p {
            Part::Text(t) => Part::Text(after_colons(t, i == 0, self)),
            p => p.clone(),
        });
        self.string(&Word(parts.collect()), io).await
    }

    /// [`Shell::string`] with the quoting kept, for patterns.
    pub(crate) async fn chars(&self, word: &Word, io: &Io) -> Result<Vec<Char>, Flow> {
        let mut f = Fields::default();
        // Not split, but unquoted characters keep their pattern meaning.
        let w = tilde(word, self);
        for p in &w {
            let quoted = matches!(p, Part::Quoted(_) | Part::Double(_));
            let mut one = Fields::default();
            self.parts(std::slice::from_ref(p), &mut one, true, io).await?;
            one.cut();
            let joined = one
                .done
                .into_iter()
                .map(|d| d.into_iter().map(|c| c.0).collect::<String>())
                .collect::<Vec<_>>()
                .join(" ");
            f.add(&joined, quoted);
        }
        f.cut();
        Ok(f.done.into_iter().next().unwrap_or_default())
    }

    fn parts<'a>(
        &'a self,
        parts: &'a [Part],
        f: &'a mut Fields,
        quoted: bool,
        io: &'a Io,
    ) -> LocalBoxFuture<'a, Result<(), Flow>> {
        async move {
            let ifs = self.state().get("IFS").unwrap_or(" \t\n").to_owned();
            for p in parts {
                match p {
                    Part::Text(t) => f.add(t, quoted),
                    Part::Quoted(t) => f.add(t, true),
                    Part::Double(inner) => {
                        if !matches!(inner.as_slice(), [Part::Param(p)] if self.many(p, true)) {
                            f.add("", true); // "" is a field
                        }
                        self.parts(inner, f, true, io).await?;
                    }
                    Part::Brace(words) => {
                        // Braces are literal in quoted contexts.
                        let texts: Vec<String> = words.iter().map(Word::literal).collect();
                        f.add(&format!("{{{}}}", texts.join(",")), quoted);
                    }
                    Part::Param(p) if self.many(p, quoted) => {
                        let args = self.elements(p, io).await?;
                        for (i, a) in args.iter().enumerate() {
                            if i > 0 {
                                f.cut();
                            }
                            if quoted { f.add(a, true) } else { f.split(a, &ifs) }
                        }
                    }
                    Part::Param(p) => {
                        let v = self.param(p, io).await?;
                        if quoted { f.add(&v, true) } else { f.split(&v, &ifs) }
                    }
                    Part::Command(list) => {
                        let v = self.substitute(list, io).await?;
                        if quoted { f.add(&v, true) } else { f.split(&v, &ifs) }
                    }
                    Part::Process(list, write) => {
                        let path = self.process_substitution(list, *write, io).await;
                        f.add(&path, true);
                    }
                    Part::Arith(inner) => {
                        let v = self.arith(&Word(inner.clone()), io).await.map_err(|flow| match flow {
                            Flow::Fail(status) => Flow::Line(status),
                            flow => flow,
                        })?;
                        f.add(&v.to_string(), true);
                    }
                }
            }
            Ok(())
        }
        .boxed_local()
    }

    /// Whether a parameter becomes several fields: `$@`, `${a[@]}`, and unquoted also `$*` and `${a[*]}`.
    fn many(&self, p: &Param, quoted: bool) -> bool {
        let all = |s: &str| s == "@" || (s == "*" && !quoted);
        let which = match &p.index {
            Some(i) => i.literal(),
            None => p.name.clone(),
        };
        let whole = ["-", "=", "+", "?"].contains(&p.op.trim_start_matches(':'));
        all(&which) && !p.length && !whole
    }
}

/// Expands `~` after each colon, and at the start if `begins`.
fn after_colons(text: &str, begins: bool, sh: &Shell) -> String {
    let home = sh.state().get("HOME").unwrap_or("/root").to_owned();
    let piece = |(i, piece): (usize, &str)| {
        let rest = piece.strip_prefix("~root").or(piece.strip_prefix('~'));
        match rest.filter(|r| (i > 0 || begins) && (r.is_empty() || r.starts_with('/'))) {
            Some(rest) => format!("{home}{rest}"),
            None => piece.to_owned(),
        }
    };
    text.split(':').enumerate().map(piece).collect::<Vec<_>>().join(":")
}

/// The variable of a word that looks like an assignment.
fn assigned(w: &Word) -> Option<&str> {
    let Some(Part::Text(first)) = w.0.first() else { return None };
    let (name, _) = first.split_once('=')?;
    let name = name.strip_suffix('+').unwrap_or(name);
    let begins = name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
    (begins && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')).then_some(name)
}

/// Expands `~` in a word that looks like an assignment, as in `export A=~/b:~/c`.
fn homes(w: &Word, sh: &Shell) -> Word {
    if assigned(w).is_none() {
        return w.clone();
    }
    let parts = w.0.iter().enumerate().map(|(i, p)| match p {
        Part::Text(t) if i == 0 => {
            let (name, value) = t.split_once('=').unwrap_or((t, ""));
            Part::Text(format!("{name}={}", after_colons(value, true, sh)))
        }
        Part::Text(t) => Part::Text(after_colons(t, false, sh)),
        p => p.clone(),
    });
    Word(parts.collect())
}

/// `~`, `~root` and `~/…` at the start of a word.
fn tilde(w: &Word, sh: &Shell) -> Vec<Part> {
    let mut parts = w.0.clone();
    if let Some(Part::Text(t)) = parts.first_mut()
        && let Some(rest) = t.strip_prefix("~root").or(t.strip_prefix('~'))
        && (rest.is_empty() || rest.starts_with('/'))
    {
        let home = sh.state().get("HOME").unwrap_or("/root").to_owned();
        *t = format!("{home}{rest}");
    }
    parts
}

/// Expands braces, to at most 10,000 words.
fn braces(w: &Word) -> Vec<Word> {
    let Some(at) = w.0.iter().position(|p| matches!(p, Part::Brace(_))) else { return vec![w.clone()] };
    let Part::Brace(choices) = &w.0[at] else { return vec![w.clone()] };
    let mut out = Vec::new();
    for c in choices {
        let mut parts = w.0[..at].to_vec();
        parts.extend(c.0.iter().cloned());
        parts.extend(w.0[at + 1..].iter().cloned());
        out.extend(braces(&Word(parts)));
        if out.len() > 10_000 {
            break;
        }
    }
    out
}
