//! Compound commands: groups, conditions, loops, `case`, `[[ … ]]`, functions.

use super::{ParseError, Parser, Result};
use crate::ast::{ArmEnd, CaseArm, CommandKind, List, Part, Word};
use std::rc::Rc;

impl Parser {
    pub(super) fn compound(&mut self) -> Result<Option<CommandKind>> {
        self.blanks();
        let kind = if self.looking_at("((") {
            self.at += 2;
            let word = self.arith_until("))")?;
            CommandKind::Arith(word)
        } else if self.eat("(") {
            let list = self.body(&[")"])?;
            self.at += 1;
            CommandKind::Subshell(list)
        } else if self.at_end(&["{"]) && self.peek_at(1).is_some_and(char::is_whitespace) {
            self.at += 1;
            let list = self.body(&["}"])?;
            self.at += 1;
            CommandKind::Group(list)
        } else if self.at_end(&["if"]) {
            self.at += 2;
            let mut arms = Vec::new();
            let mut otherwise = None;
            loop {
                let condition = self.body(&["then"])?;
                self.keyword("then")?;
                let body = self.body(&["elif", "else", "fi"])?;
                arms.push((condition, body));
                if self.at_end(&["elif"]) {
                    self.at += 4;
                    continue;
                }
                if self.at_end(&["else"]) {
                    self.at += 4;
                    otherwise = Some(self.body(&["fi"])?);
                }
                self.keyword("fi")?;
                break CommandKind::If { arms, otherwise };
            }
        } else if self.at_end(&["while", "until"]) {
            let until = self.at_end(&["until"]);
            self.at += 5;
            let condition = self.body(&["do"])?;
            CommandKind::While { until, condition, body: self.do_done()? }
        } else if self.at_end(&["for"]) {
            self.at += 3;
            self.for_loop()?
        } else if self.at_end(&["select"]) {
            self.at += 6;
            let (name, words, _) = self.loop_head()?;
            CommandKind::Select { name, words, body: self.do_done()? }
        } else if self.at_end(&["case"]) {
            self.at += 4;
            self.case()?
        } else if self.looking_at("[[") && self.peek_at(2).is_some_and(char::is_whitespace) {
            self.at += 2;
            let mut words: Vec<Word> = Vec::new();
            loop {
                self.newlines()?;
                if self.eat("]]") {
                    break CommandKind::Test(words);
                }
                if self.peek().is_none() {
                    return Err(ParseError::Incomplete("conditional"));
                }
                let before = words.last().map(|w| w.0.as_slice());
                if let Some([Part::Text(op)]) = before
                    && ["=~", "==", "=", "!="].contains(&op.as_str())
                {
                    let regex = op == "=~";
                    words.push(self.pattern_word(regex)?.ok_or_else(|| self.unexpected())?);
                    continue;
                }
                let operator = ["&&", "||", "(", ")", "<", ">"].into_iter().find(|op| self.eat(op));
                words.push(match operator {
                    Some(op) => Word::quoted(op),
                    None => self.word()?.ok_or_else(|| self.unexpected())?,
                });
            }
        } else if let Some(name) = self.function_head() {
            self.newlines()?;
            let start = self.at;
            let body = Rc::new(self.command()?);
            let text: String = self.chars[start..self.at].iter().collect();
            CommandKind::Function { name, body, text: text.trim().into() }
        } else {
            return Ok(None);
        };
        Ok(Some(kind))
    }

    fn do_done(&mut self) -> Result<List> {
        self.keyword("do")?;
        let body = self.body(&["done"])?;
        self.keyword("done")?;
        Ok(body)
    }

    fn for_loop(&mut self) -> Result<CommandKind> {
        self.blanks();
        if self.eat("((") {
            let first = self.arith_until(";")?;
            let condition = self.arith_until(";")?;
            let step = self.arith_until("))")?;
            self.blanks();
            self.eat(";");
            return Ok(CommandKind::ForArith { first, condition, step, body: self.do_done()? });
        }
        let (name, words, head) = self.loop_head()?;
        Ok(CommandKind::For { name, words, head, body: self.do_done()? })
    }

    pub(super) fn word_as_written(&mut self) -> Result<Option<(Word, String)>> {
        self.blanks();
        let start = self.at;
        Ok(self.word()?.map(|w| (w, self.chars[start..self.at].iter().collect())))
    }

    /// Parses `name in words;` and also returns its source text.
    pub(super) fn loop_head(&mut self) -> Result<(String, Option<Vec<Word>>, String)> {
        self.blanks();
        let name = self.name();
        if name.is_empty() {
            return Err(self.unexpected());
        }
        self.newlines()?;
        let mut words = None;
        let mut head = format!("for {name} in");
        if self.at_end(&["in"]) {
            self.at += 2;
            let mut list = Vec::new();
            while let Some((w, text)) = self.word_as_written()? {
                list.push(w);
                head += &format!(" {text}");
            }
            words = Some(list);
        } else {
            head += " \"$@\"";
        }
        self.blanks();
        self.eat(";");
        Ok((name, words, head))
    }

    fn case(&mut self) -> Result<CommandKind> {
        let (word, text) = self.word_as_written()?.ok_or_else(|| self.unexpected())?;
        let head = format!("case {text} in");
        self.keyword("in")?;
        let mut arms = Vec::new();
        loop {
            self.newlines()?;
            if self.at_end(&["esac"]) {
                self.at += 4;
                return Ok(CommandKind::Case { word, head, arms });
            }
            if self.peek().is_none() {
                return Err(ParseError::Incomplete("case"));
            }
            self.eat("(");
            let mut patterns = Vec::new();
            loop {
                self.blanks();
                patterns.push(self.word()?.ok_or_else(|| self.unexpected())?);
                self.blanks();
                if !self.eat("|") {
                    break;
                }
            }
            if !self.eat(")") {
                return Err(self.unexpected());
            }
            let body = self.list(&["esac"])?;
            self.newlines()?;
            let end = if self.eat(";;&") {
                ArmEnd::Try
            } else if self.eat(";&") {
                ArmEnd::Fall
            } else if self.eat(";;") || self.at_end(&["esac"]) {
                ArmEnd::Leave
            } else {
                return Err(self.unexpected());
            };
            arms.push(CaseArm { patterns, body, end });
        }
    }

    /// Consumes `name()` or `function name` and returns the name.
    pub(super) fn function_head(&mut self) -> Option<String> {
        let start = self.at;
        let keyword = self.at_end(&["function"]);
        if keyword {
            self.at += 8;
            self.blanks();
        }
        let mut name = String::new();
        while let Some(c) = self.peek().filter(|c| c.is_alphanumeric() || "_-:.".contains(*c)) {
            name.push(c);
            self.at += 1;
        }
        self.blanks();
        let parens = self.eat("(") && {
            self.blanks();
            self.eat(")")
        };
        if !name.is_empty() && (parens || keyword) {
            return Some(name);
        }
        self.at = start;
        None
    }
}
