//! Completes commands, files, flags, resources, object names and keys in a terminal. It reads the store
//! directly, so it sends no requests.

use apimachinery::catalog;
use cluster::World;
use protocol::view::Suggestion;
use shell::Fs;

const MAX_SUGGESTIONS: usize = 100;

/// Splits the last command of a line into words. Also returns the offset of the last word, which may be
/// empty.
fn words(line: &str) -> (Vec<String>, usize) {
    let (mut out, mut word, mut start) = (Vec::new(), String::new(), 0);
    let (mut quote, mut inside) = (None, false);
    for (i, c) in line.char_indices() {
        match (quote, c) {
            (Some(q), c) if q == c => quote = None,
            (Some(_), c) => word.push(c),
            (None, '\'' | '"') => {
                (quote, inside) = (Some(c), true);
                if word.is_empty() {
                    start = i;
                }
            }
            (None, '|' | ';' | '&' | '(') => {
                out.clear();
                word.clear();
                (inside, start) = (false, i + 1);
            }
            (None, c) if c.is_whitespace() => {
                if inside {
                    out.push(core::mem::take(&mut word));
                }
                (inside, start) = (false, i + c.len_utf8());
            }
            (None, c) => {
                if !inside {
                    start = i;
                }
                inside = true;
                word.push(c);
            }
        }
    }
    out.push(word);
    (out, start)
}

/// Completes the word that ends at byte `at` of a command line. Returns where that word starts, and the candidates.
pub fn complete(world: &World, cwd: String, line: &str, at: usize) -> (usize, Vec<Suggestion>) {
    let mut at = at.min(line.len());
    while !line.is_char_boundary(at) {
        at -= 1;
    }
    let (words, from) = words(&line[..at]);
    let (typed, before) = words.split_last().map(|(l, b)| (l.as_str(), b)).unwrap_or_default();
    let mut list: Vec<(String, String)> = match before.first().map(String::as_str) {
        None => commands(world),
        Some("kubectl" | "k") => kubectl(world, &before[1..], typed),
        Some("etcdctl") => etcdctl(world, &before[1..], typed),
        Some(_) => Vec::new(),
    };
    list.retain(|(word, _)| word.starts_with(typed));
    let wants_path = !before.is_empty() && !typed.starts_with('-') && list.is_empty();
    if wants_path || typed.contains('/') && before.is_empty() {
        list = paths(world, cwd, typed);
    }
    list.sort();
    list.dedup_by(|a, b| a.0 == b.0);
    list.truncate(MAX_SUGGESTIONS);
    (from, list.into_iter().map(|(text, detail)| Suggestion { text, detail }).collect())
}

fn commands(world: &World) -> Vec<(String, String)> {
    let tools = world.command_names();
    tools.chain(shell::BUILTINS).map(|c| (c.to_owned(), String::new())).collect()
}

fn paths(world: &World, cwd: String, typed: &str) -> Vec<(String, String)> {
    let (folder, name) = typed.rsplit_once('/').map_or(("", typed), |(f, n)| (f, n));
    let dir = match folder {
        "" if typed.starts_with('/') => "/".to_owned(),
        "" => cwd,
        f if f.starts_with('~') => cluster::home_path(f),
        f => Fs::resolve(&cwd, f),
    };
    let head = &typed[..typed.len() - name.len()];
    let fs = world.files();
    let inside = fs.list(&dir).unwrap_or_default().into_iter().filter(|n| n.starts_with(name));
    let visible = inside.filter(|n| !n.starts_with('.') || name.starts_with('.'));
    let full = |n: &String| if dir == "/" { format!("/{n}") } else { format!("{dir}/{n}") };
    visible
        .map(|n| (format!("{head}{n}{}", if fs.is_dir(&full(&n)) { "/" } else { "" }), String::new()))
        .collect()
}

fn kubectl(world: &World, before: &[String], typed: &str) -> Vec<(String, String)> {
    let (children, flags) = kubectl::completions(before);
    if typed.starts_with('-') {
        return flags.into_iter().map(|f| (format!("--{f}"), String::new())).collect();
    }
    if !children.is_empty() {
        return children.into_iter().map(|c| (c.to_owned(), String::new())).collect();
    }
    match before.last().map(String::as_str) {
        Some("-n" | "--namespace") => return names(world, "namespaces", ""),
        Some("-o" | "--output") => {
            let forms = ["json", "yaml", "name", "wide", "jsonpath=", "custom-columns="];
            return forms.iter().map(|f| ((*f).to_owned(), String::new())).collect();
        }
        Some("-f" | "--filename") => return Vec::new(),
        _ => {}
    }
    let namespace = before
        .iter()
        .position(|w| w == "-n" || w == "--namespace")
        .and_then(|i| before.get(i + 1))
        .map_or("default", String::as_str);
    let plain: Vec<&str> = before.iter().map(String::as_str).filter(|w| !w.starts_with('-')).collect();
    let command = plain.first().copied().unwrap_or_default();
    let takes_objects = [
        "get", "describe", "delete", "edit", "label", "annotate", "patch", "scale", "wait", "rollout",
        "explain", "expose",
    ];
    if !takes_objects.contains(&command) {
        return Vec::new();
    }
    if let Some((kind, _)) = typed.split_once('/') {
        let names = names(world, kind, namespace).into_iter();
        return names.map(|(n, d)| (format!("{kind}/{n}"), d)).collect();
    }
    match plain.iter().skip(1).find(|w| catalog::lookup(w).is_some()) {
        Some(resource) => names(world, resource, namespace),
        None => {
            let all = catalog::all().iter();
            all.map(|r| (r.resource.clone(), r.api_version())).collect()
        }
    }
}

/// Names of the stored objects of a resource.
fn names(world: &World, resource: &str, namespace: &str) -> Vec<(String, String)> {
    let Some(r) = catalog::lookup(resource) else { return Vec::new() };
    let find = |server: &apiserver::ApiServer| {
        let registry = server.registry(&r.group, &r.resource)?;
        Some(registry.storage.store.etcd_key(&registry.storage.store.resource_prefix))
    };
    let Some(Some(mut prefix)) = world.with_apiserver(find) else {
        return Vec::new();
    };
    prefix.push('/');
    if r.namespaced {
        prefix.push_str(namespace);
        prefix.push('/');
    }
    let keys = keys_with_prefix(world, &prefix).into_iter();
    keys.filter_map(|k| Some((k.strip_prefix(&prefix)?.to_owned(), String::new())))
        .filter(|(n, _)| !n.contains('/'))
        .collect()
}

fn keys_with_prefix(world: &World, prefix: &str) -> Vec<String> {
    let found = world.with_store(|s| explain::store::list(s, prefix)).unwrap_or_default();
    found.iter().take(MAX_SUGGESTIONS * 10).map(|kv| String::from_utf8_lossy(&kv.key).into_owned()).collect()
}

fn etcdctl(world: &World, before: &[String], typed: &str) -> Vec<(String, String)> {
    let plain: Vec<String> = before.iter().filter(|w| !w.starts_with('-')).cloned().collect();
    let (children, flags) = etcdctl::completions(&plain);
    if typed.starts_with('-') {
        return flags.into_iter().map(|f| (format!("--{f}"), String::new())).collect();
    }
    if !children.is_empty() {
        return children.into_iter().map(|c| (c.to_owned(), String::new())).collect();
    }
    match plain.first().map(String::as_str) {
        Some("get" | "put" | "del" | "watch") if plain.len() <= 2 => {
            keys_with_prefix(world, typed).into_iter().map(|k| (k, String::new())).collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn the_word_at_the_cursor_and_those_of_its_command() {
        let is = |line: &str, list: &[&str], from: usize| {
            assert_eq!(words(line), (list.iter().map(|s| (*s).to_owned()).collect(), from), "{line}");
        };
        is("kube", &["kube"], 0);
        is("kubectl get po", &["kubectl", "get", "po"], 12);
        is("echo 'a b' | grep ", &["grep", ""], 18);
        is("x; etcdctl get \"/reg", &["etcdctl", "get", "/reg"], 15);
    }
}
