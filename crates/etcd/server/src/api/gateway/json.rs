//! Splits a request body into JSON values and those into tokens, with the syntax errors of Go's `encoding/json`.

use gocompat::strconv::quote;

const UNEXPECTED_EOF: &str = "unexpected EOF";

/// A bracket, a name or a scalar. Commas and colons are left out.
#[derive(Clone, Copy)]
pub(super) struct Token<'a> {
    /// The position of the first byte in [`Value::text`].
    pub offset: usize,
    /// The bytes as written, with any quotes.
    pub raw: &'a [u8],
}

/// A top-level value whose syntax is valid.
pub(super) struct Value<'a> {
    /// The body from the value's first byte on.
    pub text: &'a [u8],
    pub tokens: Vec<Token<'a>>,
}

/// Iterates over the values of a body. What follows an error has no meaning.
pub(super) struct Scanner<'a> {
    text: &'a [u8],
    at: usize,
    tokens: Vec<Token<'a>>,
}

impl<'a> Iterator for Scanner<'a> {
    type Item = Result<Value<'a>, String>;

    fn next(&mut self) -> Option<Self::Item> {
        self.skip_space()?;
        *self = Scanner::new(&self.text[self.at..]);
        Some(self.value().map(|()| Value { text: self.text, tokens: core::mem::take(&mut self.tokens) }))
    }
}

impl<'a> Scanner<'a> {
    pub fn new(text: &'a [u8]) -> Scanner<'a> {
        Scanner { text, at: 0, tokens: Vec::new() }
    }

    /// Reads one value. It does not recurse, so any depth is safe.
    fn value(&mut self) -> Result<(), String> {
        // The closing brackets that are due, innermost last.
        let mut open = Vec::new();
        loop {
            if open.last() == Some(&b'}') {
                self.name()?;
            }
            if self.bracket(b'{') {
                if !self.bracket(b'}') {
                    open.push(b'}');
                    continue;
                }
            } else if self.bracket(b'[') {
                if !self.bracket(b']') {
                    open.push(b']');
                    continue;
                }
            } else {
                self.scalar()?;
            }
            while open.last().is_some_and(|close| self.bracket(*close)) {
                open.pop();
            }
            match open.last() {
                None => return Ok(()),
                Some(b'}') => self.expect(b",", "after object key:value pair")?,
                Some(_) => self.expect(b",", "after array element")?,
            }
        }
    }

    fn name(&mut self) -> Result<(), String> {
        if self.skip_space() != Some(b'"') {
            return Err(self.error("looking for beginning of object key string"));
        }
        self.scalar()?;
        self.skip_space();
        self.expect(b":", "after object key")
    }

    /// Skips white space, and reads `bracket` if it is next.
    fn bracket(&mut self, bracket: u8) -> bool {
        self.skip_space();
        let found = self.accept(&[bracket]);
        if found {
            self.push_token(self.at - 1);
        }
        found
    }

    fn scalar(&mut self) -> Result<(), String> {
        let start = self.at;
        match self.peek() {
            Some(b'"') => self.string()?,
            Some(b'-' | b'0'..=b'9') => self.number()?,
            Some(b't') => self.literal("true")?,
            Some(b'f') => self.literal("false")?,
            Some(b'n') => self.literal("null")?,
            _ => return Err(self.error("looking for beginning of value")),
        }
        self.push_token(start);
        Ok(())
    }

    fn literal(&mut self, word: &str) -> Result<(), String> {
        word.bytes().try_for_each(|b| {
            self.expect(&[b], &format!("in literal {word} (expecting '{}')", char::from(b)))
        })
    }

    fn string(&mut self) -> Result<(), String> {
        self.at += 1;
        loop {
            let byte = self.peek().filter(|b| *b >= b' ').ok_or_else(|| self.error("in string literal"))?;
            self.at += 1;
            match byte {
                b'"' => return Ok(()),
                b'\\' => self.escape()?,
                _ => {}
            }
        }
    }

    fn escape(&mut self) -> Result<(), String> {
        if !self.accept(b"u") {
            return self.expect(b"\"\\/bfnrt", "in string escape code");
        }
        (0..4).try_for_each(|_| self.expect(b"0123456789abcdefABCDEF", "in \\u hexadecimal character escape"))
    }

    fn number(&mut self) -> Result<(), String> {
        self.accept(b"-");
        if !self.accept(b"0") {
            self.digits("in numeric literal")?;
        }
        if self.accept(b".") {
            self.digits("after decimal point in numeric literal")?;
        }
        if self.accept(b"eE") {
            self.accept(b"+-");
            self.digits("in exponent of numeric literal")?;
        }
        Ok(())
    }

    fn digits(&mut self, context: &str) -> Result<(), String> {
        const DIGITS: &[u8] = b"0123456789";
        self.expect(DIGITS, context)?;
        while self.accept(DIGITS) {}
        Ok(())
    }

    fn push_token(&mut self, offset: usize) {
        self.tokens.push(Token { offset, raw: &self.text[offset..self.at] });
    }

    fn peek(&self) -> Option<u8> {
        self.text.get(self.at).copied()
    }

    /// Skips white space, and returns the next byte.
    fn skip_space(&mut self) -> Option<u8> {
        while self.accept(b" \t\r\n") {}
        self.peek()
    }

    /// Consumes the next byte if it is one of `bytes`.
    fn accept(&mut self, bytes: &[u8]) -> bool {
        let found = self.peek().is_some_and(|b| bytes.contains(&b));
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, bytes: &[u8], context: &str) -> Result<(), String> {
        if self.accept(bytes) { Ok(()) } else { Err(self.error(context)) }
    }

    /// Describes the next byte as invalid. Go prints it as a Latin-1 character.
    fn error(&self, context: &str) -> String {
        let shown = match self.peek() {
            None => return UNEXPECTED_EOF.to_owned(),
            Some(b'\'') => "\\'".to_owned(),
            Some(b'"') => "\"".to_owned(),
            Some(byte) => quote(&char::from(byte).to_string()).replace('"', ""),
        };
        format!("invalid character '{shown}' {context}")
    }
}
