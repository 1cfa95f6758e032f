//! Alias expansion, which happens during parsing.

use super::{Parser, is_word_char};
use std::collections::BTreeMap;

/// Replacement texts by alias name.
pub(crate) type Aliases = BTreeMap<String, String>;

/// An alias expansion in progress.
pub(super) struct Replaced {
    name: String,
    /// Number of characters that follow it.
    behind: usize,
    /// The alias ends with a blank, so the next word is also subject to alias expansion.
    open: bool,
}

impl Parser {
    /// Returns the number of unread characters.
    pub(super) fn left(&self) -> usize {
        self.chars.len() - self.at
    }

    /// Reports whether an alias with a trailing blank ended after offset `left`.
    pub(super) fn follows_blank_alias(&self, left: usize) -> bool {
        self.replaced.last().is_some_and(|r| r.open && left > r.behind && self.left() <= r.behind)
    }

    /// Expands aliases in the next word. An alias is not expanded within itself.
    pub(super) fn unalias(&mut self) {
        while !self.aliases.is_empty() {
            let name: String = self.chars[self.at..].iter().take_while(|c| is_word_char(**c)).collect();
            let left = self.left();
            self.replaced.retain(|r| left > r.behind);
            if self.replaced.iter().any(|r| r.name == name) {
                return;
            }
            let Some(text) = self.aliases.get(&name).cloned() else { return };
            let end = self.at + name.chars().count();
            self.replaced.push(Replaced {
                name,
                behind: self.chars.len() - end,
                open: text.ends_with([' ', '\t']),
            });
            self.chars.splice(self.at..end, text.chars());
            self.blanks();
        }
    }
}
