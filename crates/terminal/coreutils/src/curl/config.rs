//! Parses curl configuration files, which hold one option per line.

use shell::Cmd;

/// Prepends `~/.curlrc` (unless `-q` is first) to the arguments and expands `-K` files. Fails with the name
/// of an unreadable file.
pub(super) async fn words(cmd: &Cmd) -> Result<Vec<String>, String> {
    let mut out = Vec::new();
    if !matches!(cmd.args.first().map(String::as_str), Some("-q" | "--disable")) {
        let home = cmd.env.get("HOME").map_or("/root", String::as_str);
        if let Ok(data) = cmd.fs().read(&format!("{home}/.curlrc")) {
            out = options(&String::from_utf8_lossy(&data));
        }
    }
    let mut given = cmd.args.iter();
    while let Some(word) = given.next() {
        if word != "-K" && word != "--config" {
            out.push(word.clone());
            continue;
        }
        let Some(file) = given.next() else {
            out.push(word.clone());
            break;
        };
        let data = cmd.read_file(file).await.map_err(|_| file.clone())?;
        out.extend(options(&String::from_utf8_lossy(&data)));
    }
    Ok(out)
}

fn options(text: &str) -> Vec<String> {
    let mut out = Vec::new();
    for line in text.lines().map(str::trim).filter(|l| !l.is_empty() && !l.starts_with('#')) {
        let end = line.find(|c: char| c.is_whitespace() || c == '=' || c == ':').unwrap_or(line.len());
        let (name, value) = line.split_at(end);
        let value = value.trim_start_matches(|c: char| c.is_whitespace() || c == '=' || c == ':');
        out.push(if name.starts_with('-') { name.to_owned() } else { format!("--{name}") });
        match value.strip_prefix('"') {
            Some(quoted) => out.push(unquoted(quoted)),
            None => out.extend(value.split_whitespace().next().map(str::to_owned)),
        }
    }
    out
}

/// The text up to the closing quote.
fn unquoted(text: &str) -> String {
    let mut out = String::new();
    let mut chars = text.chars();
    while let Some(c) = chars.next().filter(|c| *c != '"') {
        out.push(match c {
            '\\' => match chars.next() {
                Some('t') => '\t',
                Some('n') => '\n',
                Some('r') => '\r',
                Some('v') => '\u{b}',
                Some(other) => other,
                None => break,
            },
            c => c,
        });
    }
    out
}
