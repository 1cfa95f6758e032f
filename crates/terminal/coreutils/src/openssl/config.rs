//! Configuration files: sections of `name = value`, where `$name` stands for an earlier value.

/// A file's sections in order; the first has no name.
pub(super) struct Config(Vec<(String, Vec<(String, String)>)>);

impl Config {
    pub fn read(text: &str) -> Config {
        let mut config = Config(vec![(String::new(), Vec::new())]);
        let text = text.replace("\\\n", "");
        for line in text.lines() {
            let line = line.split_once('#').map_or(line, |l| l.0).trim();
            if let Some(section) = line.strip_prefix('[').and_then(|l| l.strip_suffix(']')) {
                config.0.push((section.trim().to_owned(), Vec::new()));
            } else if let Some((name, value)) = line.split_once('=') {
                let value = config.expand(value.trim().trim_matches('"'));
                if let Some(section) = config.0.last_mut() {
                    section.1.push((name.trim().to_owned(), value));
                }
            }
        }
        config
    }

    /// `$name`, `${name}` and `${section::name}` by what they stand for.
    fn expand(&self, value: &str) -> String {
        let mut out = String::new();
        let mut rest = value;
        while let Some((before, after)) = rest.split_once('$') {
            out += before;
            let (name, next) = match after.strip_prefix('{').and_then(|a| a.split_once('}')) {
                Some(braced) => braced,
                None => after.split_at(
                    after.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(after.len()),
                ),
            };
            let here = self.0.last().map_or("", |s| s.0.as_str());
            let found = match name.split_once("::") {
                Some((section, name)) => self.get(section, name),
                None => self.get(here, name).or_else(|| self.get("", name)),
            };
            out += found.unwrap_or_default();
            rest = next;
        }
        out + rest
    }

    /// The entries of a section.
    pub fn section(&self, name: &str) -> impl Iterator<Item = (&str, &str)> {
        let named = self.0.iter().filter(move |s| s.0 == name);
        named.flat_map(|s| s.1.iter().map(|(name, value)| (name.as_str(), value.as_str())))
    }

    /// One entry of a section.
    pub fn get(&self, section: &str, name: &str) -> Option<&str> {
        self.section(section).filter(|e| e.0 == name).last().map(|e| e.1)
    }
}
