//! `declare`, `export`, `local`, `readonly`, `unset`, `read`, `mapfile`, `getopts`, `shopt`, `pushd`: variables and
//! directories.

use crate::exec::{Flow, Shell};
use crate::fs::Fs;
use crate::io::Io;
use crate::state::Elements;

/// Hides what the user types until it is dropped, which an interrupt or a timeout also does.
struct HiddenInput<'a>(&'a dyn crate::Host);

impl HiddenInput<'_> {
    fn new(host: &dyn crate::Host) -> HiddenInput<'_> {
        host.set_echo(false);
        HiddenInput(host)
    }
}

impl Drop for HiddenInput<'_> {
    fn drop(&mut self) {
        self.0.set_echo(true);
    }
}

impl Shell {
    /// `export`, `readonly`, `declare`, `typeset`, `local` with their options.
    pub(super) async fn declare(&self, name: &str, args: &[String], io: &Io) -> Result<i32, Flow> {
        let (mut export, mut readonly) = (name == "export", name == "readonly");
        let (mut unexport, mut array, mut named, mut integer, mut print, mut function) =
            (false, false, false, false, false, false);
        let mut words = Vec::new();
        for a in args {
            match a.strip_prefix('-').or(a.strip_prefix('+')) {
                Some(flags) if !flags.is_empty() && words.is_empty() => {
                    for c in flags.chars() {
                        match c {
                            'x' => {
                                export = a.starts_with('-');
                                unexport = !export;
                            }
                            'n' if name == "export" => unexport = true,
                            'r' => readonly = true,
                            'a' => array = true,
                            'A' => named = true,
                            'i' => integer = true,
                            'p' => print = true,
                            'f' | 'F' => function = true,
                            'g' => {}
                            c => {
                                self.report_error(io, &format!("{name}: not modelled here: -{c}")).await;
                                return Ok(2);
                            }
                        }
                    }
                }
                _ => words.push(a),
            }
        }
        if function {
            let named = args.iter().any(|a| a.starts_with('-') && a.contains('F'));
            let all = self.state().functions.keys().cloned().collect::<Vec<_>>();
            let known = |w: &&&String| all.contains(w);
            let text: String = match (named, words.is_empty()) {
                (true, true) => all.iter().map(|f| format!("declare -f {f}\n")).collect(),
                (true, false) => words.iter().filter(known).map(|f| format!("{f}\n")).collect(),
                _ if export || unexport => {
                    let mut s = self.state();
                    let chosen = s.functions.iter_mut().filter(|(f, _)| words.contains(f));
                    chosen.for_each(|(_, f)| f.exported = !unexport);
                    String::new()
                }
                (false, none) => {
                    let s = self.state();
                    let chosen = s.functions.iter().filter(|(f, _)| none || words.contains(f));
                    chosen.map(|(name, f)| f.definition(name)).collect()
                }
            };
            self.print(io, &text).await?;
            let missing: Vec<_> = words.iter().filter(|w| !known(w)).collect();
            if name == "export" {
                for w in &missing {
                    self.report_error(io, &format!("export: {w}: not a function")).await;
                }
            }
            return Ok(i32::from(!missing.is_empty()));
        }
        if name == "local" && self.state().locals.is_empty() {
            self.report_error(io, "local: can only be used in a function").await;
            return Ok(1);
        }
        if words.is_empty() || print {
            let text = self.declarations(name == "export", name == "readonly", &words);
            return self.print(io, &text).await;
        }
        let mut status = 0;
        for a in words {
            let (key, value) = a.split_once('=').map_or((a.as_str(), None), |(k, v)| (k, Some(v)));
            let (key, append) =
                key.strip_suffix('+').filter(|_| value.is_some()).map_or((key, false), |k| (k, true));
            let valid = !key.is_empty()
                && !key.starts_with(|c: char| c.is_ascii_digit())
                && key.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
            if !valid {
                self.report_error(io, &format!("{name}: `{a}': not a valid identifier")).await;
                status = 1;
                continue;
            }
            if value.is_some() && self.state().readonly(key) {
                self.report_error(io, &format!("{key}: readonly variable")).await;
                status = 1;
                continue;
            }
            let mut value = value.map(str::to_owned);
            if integer && let Some(v) = &value {
                value = Some(self.arith(&crate::ast::Word::quoted(v), io).await?.to_string());
            }
            let mut s = self.state();
            let local = name == "local" || (!s.locals.is_empty() && matches!(name, "declare" | "typeset"));
            if local {
                let old = s.vars.get(key).cloned();
                if let Some(frame) = s.locals.last_mut()
                    && !frame.contains_key(key)
                {
                    frame.insert(key.to_owned(), old);
                    s.vars.remove(key);
                }
            }
            let v = s.vars.entry(key.to_owned()).or_default();
            if named && !matches!(v.array, Some(Elements::Named(_))) {
                v.array = Some(Elements::Named(Default::default()));
            } else if array && v.array.is_none() {
                v.array = Some(Elements::Indexed(Default::default()));
            }
            v.exported = (v.exported || export) && !unexport;
            v.integer |= integer;
            let old = if append { v.value.clone() } else { String::new() };
            if let Some(value) = value {
                s.set(key, old + &value);
            } else if !local && !export && !readonly && !array && !named && !integer {
                // Declared without a value.
            }
            if readonly && let Some(v) = s.vars.get_mut(key) {
                v.readonly = true;
            }
        }
        Ok(status)
    }

    fn declarations(&self, exported: bool, readonly: bool, words: &[&String]) -> String {
        let s = self.state();
        let mut out = String::new();
        for (k, v) in &s.vars {
            let wanted = if words.is_empty() {
                (!exported || v.exported) && (!readonly || v.readonly)
            } else {
                words.contains(&k)
            };
            if !wanted {
                continue;
            }
            let mut flags = String::new();
            match &v.array {
                Some(Elements::Indexed(_)) => flags.push('a'),
                Some(Elements::Named(_)) => flags.push('A'),
                None => {}
            }
            for (on, c) in [(v.integer, 'i'), (v.readonly, 'r'), (v.exported, 'x')] {
                if on {
                    flags.push(c);
                }
            }
            let flags = if flags.is_empty() { "-".to_owned() } else { flags };
            let escape = |t: &str| t.replace('\\', "\\\\").replace('"', "\\\"").replace('$', "\\$");
            match &v.array {
                None => out += &format!("declare -{flags} {k}=\"{}\"\n", escape(&v.value)),
                Some(a) => {
                    let items: Vec<String> = a
                        .keys()
                        .iter()
                        .zip(a.values())
                        .map(|(k, v)| format!("[{k}]=\"{}\"", escape(&v)))
                        .collect();
                    out += &format!("declare -{flags} {k}=({})\n", items.join(" "));
                }
            }
        }
        out
    }

    pub(super) async fn unset(&self, args: &[String], io: &Io) -> i32 {
        let mut status = 0;
        let functions = args.first().is_some_and(|a| a == "-f");
        let variables = args.first().is_some_and(|a| a == "-v");
        for a in args.iter().filter(|a| !a.starts_with('-')) {
            if self.state().readonly(a) {
                self.report_error(io, &format!("unset: {a}: cannot unset: readonly variable")).await;
                status = 1;
                continue;
            }
            let mut s = self.state();
            if let Some((name, index)) = a.split_once('[') {
                let index = index.trim_end_matches(']');
                match s.vars.get_mut(name).and_then(|v| v.array.as_mut()) {
                    Some(Elements::Named(m)) => drop(m.remove(index)),
                    Some(Elements::Indexed(m)) => {
                        if let Ok(n) = index.parse() {
                            m.remove(&n);
                        }
                    }
                    None => {}
                }
                continue;
            }
            let gone = !functions && s.vars.remove(a).is_some();
            if !variables && !gone {
                s.functions.remove(a);
            }
        }
        status
    }

    pub(super) async fn read(&self, args: &[String], io: &Io) -> i32 {
        let mut names = Vec::new();
        let (mut raw, mut array, mut prompt, mut end, mut count) = (false, None, None, b'\n', None);
        let (mut timeout, mut from, mut is_silent) = (None, None, false);
        let mut it = args.iter();
        while let Some(a) = it.next() {
            let Some(flags) = a.strip_prefix('-').filter(|f| !f.is_empty() && names.is_empty()) else {
                names.push(a.to_owned());
                continue;
            };
            for (i, c) in flags.char_indices() {
                let mut value = || {
                    let rest = &flags[i + 1..];
                    if rest.is_empty() { it.next().cloned().unwrap_or_default() } else { rest.to_owned() }
                };
                match c {
                    'r' => raw = true,
                    's' => is_silent = true,
                    'e' => {}
                    'p' => prompt = Some(value()),
                    'a' => array = Some(value()),
                    'd' => end = value().bytes().next().unwrap_or(0),
                    'n' | 'N' => count = value().parse::<usize>().ok(),
                    't' => timeout = value().parse::<f64>().ok(),
                    'u' => {
                        let fd = value();
                        let found = fd.parse().ok().and_then(|n: i32| match (n, self.state().fds.get(&n)) {
                            (0, _) => Some(io.stdin.clone()),
                            (_, Some(crate::state::Fd::In(i))) => Some(i.clone()),
                            _ => None,
                        });
                        let Some(found) = found else {
                            let text = format!("read: {fd}: invalid file descriptor: Bad file descriptor");
                            self.report_error(io, &text).await;
                            return 1;
                        };
                        from = Some(found);
                    }
                    c => {
                        self.report_error(io, &format!("read: not modelled here: -{c}")).await;
                        return 2;
                    }
                }
                if "padnNtu".contains(c) {
                    break;
                }
            }
        }
        let _hidden = is_silent.then(|| HiddenInput::new(&*self.shared.host));
        if let Some(p) = prompt.filter(|_| self.state().interactive) {
            let _ = io.stderr.write(p).await; // the reader may have closed
        }
        let stdin = from.as_ref().unwrap_or(&io.stdin);
        let get = async {
            match count {
                Some(n) => {
                    let mut got = Vec::new();
                    while got.len() < n {
                        let Some(mut c) = stdin.read().await else { break };
                        if c.len() > n - got.len() {
                            stdin.unread(c.split_off(n - got.len()));
                        }
                        got.extend_from_slice(&c);
                        if let Some(at) = got.iter().position(|b| *b == b'\n') {
                            stdin.unread(bytes::Bytes::copy_from_slice(&got[at + 1..]));
                            got.truncate(at);
                            return Some((got, true));
                        }
                    }
                    let full = got.len() == n;
                    (!got.is_empty()).then_some((got, full))
                }
                None => {
                    let mut line = stdin.record(end).await?;
                    // A backslash joins the next line.
                    while !raw && end == b'\n' && line.ends_with(b"\\\n") {
                        line.truncate(line.len() - 2);
                        match stdin.record(end).await {
                            Some(more) => line.extend(more),
                            None => break,
                        }
                    }
                    let ended = line.last() == Some(&end);
                    if ended {
                        line.pop();
                    }
                    Some((line, ended))
                }
            }
        };
        let got = match timeout {
            None => get.await,
            Some(t) => {
                match self.shared.sim.timeout(sim::Duration::from_secs_f64(t.clamp(0.0, 1e9)), get).await {
                    Ok(g) => g,
                    Err(_) => return 142,
                }
            }
        };
        let missing = got.is_none();
        let (line, ended) = got.unwrap_or_default();
        let mut text = String::from_utf8_lossy(&line).into_owned();
        if !raw {
            let mut plain = String::new();
            let mut chars = text.chars();
            while let Some(c) = chars.next() {
                if c == '\\' { plain.extend(chars.next()) } else { plain.push(c) }
            }
            text = plain;
        }
        let status = i32::from(missing || !ended);
        if names.is_empty() && array.is_none() {
            self.state().set("REPLY", text);
            return status;
        }
        let ifs = self.state().get("IFS").unwrap_or(" \t\n").to_owned();
        let blank = |c: char| ifs.contains(c) && c.is_whitespace();
        let mut rest = text.trim_matches(blank);
        // The next field: ends at a blank run or at one other separator with the blanks around it.
        let next = |rest: &mut &str| -> String {
            let (head, tail) = match rest.find(|c| ifs.contains(c)) {
                Some(at) => (&rest[..at], &rest[at..]),
                None => (*rest, ""),
            };
            let tail = tail.trim_start_matches(blank);
            let tail = match tail.chars().next() {
                Some(c) if ifs.contains(c) => tail[c.len_utf8()..].trim_start_matches(blank),
                _ => tail,
            };
            *rest = tail;
            head.to_owned()
        };
        if let Some(name) = array {
            let mut values = Vec::new();
            while !rest.is_empty() {
                values.push(next(&mut rest));
            }
            self.state().set_array(&name, values);
            return status;
        }
        for (i, n) in names.iter().enumerate() {
            let value = if i + 1 == names.len() { rest.to_owned() } else { next(&mut rest) };
            self.state().set(n, value);
        }
        status
    }

    pub(super) async fn mapfile(&self, args: &[String], io: &Io) -> i32 {
        let trim = args.iter().any(|a| a == "-t");
        let name = args.iter().rfind(|a| !a.starts_with('-')).map_or("MAPFILE", String::as_str);
        let all = io.stdin.read_all().await;
        let lines = all.split_inclusive(|b| *b == b'\n').map(|l| {
            let l = if trim { l.strip_suffix(b"\n").unwrap_or(l) } else { l };
            String::from_utf8_lossy(l).into_owned()
        });
        self.state().set_array(name, lines);
        0
    }

    pub(super) async fn getopts(&self, args: &[String], io: &Io) -> i32 {
        let [options, name, rest @ ..] = args else {
            self.report_error(io, "getopts: usage: getopts optstring name [arg ...]").await;
            return 2;
        };
        let words = if rest.is_empty() { self.state().args.clone() } else { rest.to_vec() };
        let silent = options.starts_with(':');
        let mut index = self.state().get("OPTIND").and_then(|n| n.parse::<usize>().ok()).unwrap_or(1).max(1);
        let place = self.state().getopts;
        let finish = |index: usize, place: usize, letter: &str, value: Option<String>| {
            let mut s = self.state();
            s.set("OPTIND", index.to_string());
            s.getopts = place;
            s.set(name, letter);
            match value {
                Some(v) => s.set("OPTARG", v),
                None => drop(s.vars.remove("OPTARG")),
            }
        };
        let word = words.get(index - 1).cloned().unwrap_or_default();
        if !word.starts_with('-') || word == "-" || word == "--" {
            finish(index + usize::from(word == "--"), 0, "?", None);
            return 1;
        }
        let chars: Vec<char> = word.chars().collect();
        let at = place.max(1);
        let letter = chars.get(at).copied().unwrap_or('?');
        let last = at + 1 >= chars.len();
        let known = options.trim_start_matches(':').chars().position(|c| c == letter && c != ':');
        let takes = known.is_some_and(|i| options.trim_start_matches(':').chars().nth(i + 1) == Some(':'));
        let step = |index: usize| if last { (index + 1, 0) } else { (index, at + 1) };
        if known.is_none() {
            let (i, p) = step(index);
            finish(i, p, "?", silent.then(|| letter.to_string()));
            if !silent {
                self.report_error(io, &format!("illegal option -- {letter}")).await;
            }
            return 0;
        }
        if !takes {
            let (i, p) = step(index);
            finish(i, p, &letter.to_string(), None);
            return 0;
        }
        let value = if last {
            index += 1;
            words.get(index - 1).cloned()
        } else {
            Some(chars[at + 1..].iter().collect())
        };
        match value {
            Some(v) => finish(index + 1, 0, &letter.to_string(), Some(v)),
            None => {
                finish(index, 0, if silent { ":" } else { "?" }, silent.then(|| letter.to_string()));
                if !silent {
                    self.report_error(io, &format!("option requires an argument -- {letter}")).await;
                }
            }
        }
        0
    }

    pub(super) async fn shopt(&self, args: &[String], io: &Io) -> i32 {
        let on = !args.iter().any(|a| a == "-u");
        for a in args.iter().filter(|a| !a.starts_with('-')) {
            match a.as_str() {
                "nullglob" => self.state().nullglob = on,
                "expand_aliases" => self.state().expand_aliases = on,
                "checkwinsize" | "cmdhist" | "histappend" | "interactive_comments" => {}
                other => {
                    self.report_error(io, &format!("shopt: not modelled here: {other}")).await;
                    return 1;
                }
            }
        }
        0
    }

    /// `pushd`, `popd`, `dirs`.
    pub(super) async fn directories(&self, name: &str, to: Option<&str>, io: &Io) -> Result<i32, Flow> {
        let here = self.cwd();
        let takes = name == "popd" || (name == "pushd" && to.is_none());
        let popped = if takes { self.state().directories.pop() } else { None };
        let target = match (name, to) {
            ("dirs", _) => None,
            ("popd", _) => match popped {
                Some(f) => Some(f),
                None => {
                    self.report_error(io, "popd: directory stack empty").await;
                    return Ok(1);
                }
            },
            (_, Some(f)) => Some(Fs::resolve(&here, f)),
            (_, None) => match popped {
                Some(f) => Some(f),
                None => {
                    self.report_error(io, "pushd: no other directory").await;
                    return Ok(1);
                }
            },
        };
        if let Some(t) = target {
            if !self.shared.fs.is_dir(&self.path(&t)) {
                self.report_error(io, &format!("{name}: {}: No such file or directory", to.unwrap_or(&t)))
                    .await;
                return Ok(1);
            }
            if name == "pushd" {
                self.state().directories.push(here);
            }
            let mut s = self.state();
            s.cwd = t.clone();
            s.export("PWD", &t);
        }
        let home = |p: &String| p.strip_prefix("/root").map_or(p.clone(), |r| format!("~{r}"));
        let line: Vec<String> = {
            let s = self.state();
            core::iter::once(&s.cwd).chain(s.directories.iter().rev()).map(home).collect()
        };
        self.print(io, &format!("{}\n", line.join(" "))).await
    }
}
