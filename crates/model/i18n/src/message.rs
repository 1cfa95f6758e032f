//! A text of the locale files as a typed value, and how its variables are filled in.

use std::fmt::Display;
use std::marker::PhantomData;
use std::sync::LazyLock;

use crate::{Lang, num};

/// A constant for each key of the locale files: `rotate.no-leader` is `ROTATE_NO_LEADER`.
pub mod msg {
    use super::{Msg, vars};

    include!(concat!(env!("OUT_DIR"), "/msg.rs"));
}

/// A struct for each set of variables that a text has, named after them in alphabetical order. A text with `{to}` and
/// `{from}` is a `Msg<vars::FromTo>`.
pub mod vars {
    use super::{Argument, Variable, Variables};

    include!(concat!(env!("OUT_DIR"), "/vars.rs"));
}

/// The texts of each language, in the order of their keys.
static TEXTS: LazyLock<[Vec<&str>; 3]> =
    LazyLock::new(|| include!(concat!(env!("OUT_DIR"), "/texts.rs")).map(|all| all.split('\t').collect()));

/// Identifies a text in all languages. `V` is the struct in [`vars`] for its variables, or `()` if it has none.
///
/// Texts with the same variables have the same type, so a `match` can choose between them.
#[derive(Debug, PartialEq, Eq)]
pub struct Msg<V = ()> {
    index: u16,
    variables: PhantomData<V>,
}

// Deriving these would require them of `V`.
impl<V> Copy for Msg<V> {}
impl<V> Clone for Msg<V> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<V> Msg<V> {
    const fn at(index: u16) -> Self {
        Msg { index, variables: PhantomData }
    }
}

/// The name of a variable. It is not `Copy`, so it cannot be given two values.
pub struct Variable(&'static str);

/// A variable and its value.
pub type Argument<'a> = (Variable, &'a dyn Display);

/// A struct with a field for each variable of a text.
#[diagnostic::on_unimplemented(message = "this text has no variables", label = "use `t.s` instead of `say!`")]
pub trait Variables {
    /// Each field holds its own name.
    const NAMES: Self;
    /// An array with one argument for each variable.
    type Arguments<'a>: AsRef<[Argument<'a>]>;
}

/// Returns the variables of a text, for [`say!`](crate::say).
#[doc(hidden)]
pub fn variables<V: Variables>(_: Msg<V>) -> V {
    V::NAMES
}

/// The texts of one language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct T(pub Lang);

impl T {
    /// Joins sentences, leaving out empty ones. Japanese has no space between them.
    pub fn join(self, sentences: &[&str]) -> String {
        let sentences: Vec<_> = sentences.iter().copied().filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(if self.0 == Lang::Ja { "" } else { " " })
    }

    /// Lists the first few names, and counts the rest.
    pub fn list(self, names: &[impl AsRef<str>]) -> String {
        const SHOWN: usize = 3;
        let first: Vec<_> = names.iter().take(SHOWN).map(AsRef::as_ref).collect();
        let first = first.join(if self.0 == Lang::Ja { "、" } else { ", " });
        match names.len().saturating_sub(SHOWN) {
            0 => first,
            more => crate::say!(self, msg::LIST_MORE, names = first, n = num(more as u64)),
        }
    }

    /// Returns a text that has no variables. For the others, see [`say!`](crate::say).
    pub fn s(self, message: Msg) -> &'static str {
        self.text(message.index)
    }

    /// Returns a text with its variables filled in, for [`say!`](crate::say).
    #[doc(hidden)]
    pub fn format<V: Variables>(self, message: Msg<V>, arguments: &V::Arguments<'_>) -> String {
        fill(self.text(message.index), arguments.as_ref())
    }

    fn text(self, index: u16) -> &'static str {
        TEXTS[self.0 as usize][usize::from(index)]
    }
}

/// Returns a text with its variables filled in. The values are borrowed, and `to` is short for `to = to`.
///
/// ```
/// # use i18n::{Lang, T, msg, say};
/// let (t, to) = (T(Lang::En), 9);
/// assert_eq!(say!(t, msg::FOOTER_BLOCKS, from = 7, to), "blocks 7–9");
/// ```
///
/// A misspelled key does not compile:
///
/// ```compile_fail,E0425
/// # use i18n::{T, msg, say};
/// say!(T::default(), msg::FOOTER_BLOCK, from = 7, to = 9);
/// ```
///
/// Nor does a wrong argument name:
///
/// ```compile_fail,E0609
/// # use i18n::{T, msg, say};
/// say!(T::default(), msg::FOOTER_BLOCKS, from = 7, until = 9);
/// ```
///
/// Nor does a missing argument, for which the compiler expects "an array with a size of 2":
///
/// ```compile_fail,E0308
/// # use i18n::{T, msg, say};
/// say!(T::default(), msg::FOOTER_BLOCKS, from = 7);
/// ```
#[macro_export]
macro_rules! say {
    ($t:expr, $message:expr, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        let message = $message;
        let variables = $crate::variables(message);
        $t.format(message, &[$((variables.$name, &$crate::say!(@value $name $($value)?))),+])
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
}

fn fill(text: &str, arguments: &[Argument]) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    let mut rest = text;
    while let Some((before, open)) = rest.split_once('{')
        && let Some((placeholder, after)) = open.split_once('}')
    {
        let mut parts = placeholder.split('|');
        let name = parts.next();
        let argument = arguments.iter().find(|(variable, _)| Some(variable.0) == name);
        let value = argument.expect("the type of a text requires all its variables").1.to_string();
        out.push_str(before);
        out.push_str(match (parts.next(), parts.next()) {
            (Some(one), Some(_)) if value == "1" => one,
            (Some(_), Some(many)) => many,
            _ => &value,
        });
        rest = after;
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_and_plurals() {
        let fill = |text, n: &str| fill(text, &[(Variable("n"), &n)]);
        assert_eq!(fill("{n} {n|key|keys}", "1"), "1 key");
        assert_eq!(fill("{n} {n|key|keys}", "1,773"), "1,773 keys");
        assert_eq!(fill("got {n}.", "{all}"), "got {all}.");
    }

    #[test]
    fn a_constant_selects_the_same_text_in_each_language() {
        assert_eq!(Lang::ALL.map(|lang| T(lang).s(msg::LANGUAGE)), ["Language", "언어", "言語"]);
    }

    #[test]
    fn texts_have_only_the_units_of_size() {
        let has_other_unit = |text: &&str| ["KB", "KiB", "MiB", "GiB"].iter().any(|unit| text.contains(unit));
        for (lang, texts) in Lang::ALL.into_iter().zip(&*TEXTS) {
            let found: Vec<_> = texts.iter().copied().filter(has_other_unit).collect();
            // This field takes the value of `--quota-mib`, and shows it as a size too.
            assert_eq!(found, [T(lang).s(msg::SIZING_PARAMETER_QUOTA_MIB)]);
        }
    }
}
