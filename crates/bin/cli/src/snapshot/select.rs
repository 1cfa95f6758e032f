//! Selects objects as kubectl does, and explains a selection that matches nothing.

use super::status::text;
use crate::snapshot_file::{Failure, now};
use apimachinery::catalog;
use backup::{Entry, Selection, State};
use protocol::backup::Identity;
use std::collections::BTreeSet;

/// The most names that an error offers.
const MAX_SUGGESTED: usize = 5;

#[derive(clap::Args, Clone, Default)]
pub struct Select {
    /// As for kubectl: a type (secrets, deploy,svc, all), a type and names (secret db), or TYPE/NAME. Or etcd keys
    #[arg(value_name = "OBJECT")]
    pub words: Vec<String>,
    /// Only this namespace and its objects; repeatable [default: every namespace]
    #[arg(short, long = "namespace", value_name = "NAME", value_delimiter = ',')]
    pub namespaces: Vec<String>,
    /// Every namespace, even for a name that several of them have
    #[arg(short = 'A', long)]
    pub all_namespaces: bool,
    /// Only the etcd keys that start with this
    #[arg(long, value_name = "TEXT", allow_hyphen_values = true)]
    pub prefix: Option<String>,
    /// Only this etcd key, which need not start with a slash; repeatable
    #[arg(long = "key", value_name = "KEY", allow_hyphen_values = true)]
    pub keys: Vec<String>,
    /// Exists only to be refused by name, because people expect it.
    #[arg(short = 'l', long, hide = true)]
    pub selector: Option<String>,
    /// The types of `inspect --resource`. That command also allows a selection to be empty, and has no cluster-scoped
    /// objects in a namespace.
    #[arg(skip)]
    pub inspected: Option<Vec<String>>,
}

/// A type as the user wrote it, with the name of one object or none.
type Target<'a> = (&'a str, Option<&'a str>);

impl Select {
    /// Reports whether every key is selected.
    pub fn is_empty(&self) -> bool {
        self.words.is_empty()
            && self.selector.is_none()
            && self.namespaces.is_empty()
            && self.prefix.is_none()
            && self.keys.is_empty()
    }

    /// Returns the etcd keys that are named in full.
    pub fn raw_keys(&self) -> impl Iterator<Item = &String> {
        self.words.iter().filter(|word| word.starts_with('/')).chain(&self.keys)
    }

    fn targets(&self) -> Result<Vec<Target<'_>>, Failure> {
        let words =
            Vec::from_iter(self.words.iter().map(String::as_str).filter(|word| !word.starts_with('/')));
        let usage = |message: &str| Failure::Input(message.to_owned());
        let inspected = self.inspected.iter().flatten().map(|name| (&name[..], None));
        match &words[..] {
            _ if self.selector.is_some() => {
                Err(usage("not modelled here: label selectors; use `snapshot kubectl`"))
            }
            [types, name] if !types.contains('/') && name.contains('/') => {
                Err(usage("a name has no slash; for a namespace, use -n"))
            }
            [] => Ok(inspected.collect()),
            _ if self.raw_keys().next().is_some() => Err(usage("name either objects or etcd keys, not both")),
            [types] if !types.contains('/') => Ok(types.split(',').map(|name| (name, None)).collect()),
            [types, names @ ..] if !types.contains('/') => {
                let with_names = |type_name| names.iter().map(move |name| (type_name, Some(*name)));
                Ok(types.split(',').flat_map(with_names).collect())
            }
            pairs => {
                let split =
                    pairs.iter().map(|pair| pair.split_once('/').map(|(own, name)| (own, Some(name))));
                let all = split.collect::<Option<_>>();
                all.ok_or_else(|| usage("if one argument has the form TYPE/NAME, all of them must"))
            }
        }
    }

    /// Looks the selection up in one state, or in the two of a comparison.
    ///
    /// # Errors
    /// If no state has a key, live or deleted, for one of the names or for the whole selection.
    pub fn resolve(&self, states: &[&State]) -> Result<Selection, Failure> {
        let (targets, is_strict) = (self.targets()?, self.inspected.is_none());
        let mut selection = Selection {
            prefix: self.prefix.clone().unwrap_or_default().into_bytes(),
            keys: self.raw_keys().map(|key| key.clone().into_bytes()).collect(),
            namespaces: if self.all_namespaces { Vec::new() } else { self.namespaces.clone() },
            keeps_cluster_scoped: is_strict && (!targets.is_empty() || self.raw_keys().next().is_some()),
            ..Selection::default()
        };
        let file = Contents(states);
        for name in selection.namespaces.iter().filter(|_| is_strict || self.namespaces.len() > 1) {
            file.require_namespace(name)?;
        }
        for key in self.raw_keys() {
            if states.iter().all(|state| state.find(key.as_bytes()).is_none()) {
                return Err(file.missing_key(key));
            }
        }
        for (type_name, name) in targets {
            let resources = file.resources(type_name)?;
            if let Some(name) = name {
                let of_type =
                    Selection { resources: resources.clone(), names: Vec::new(), ..selection.clone() };
                self.require_name(&file, &of_type, name)?;
                selection.names.extend(resources.iter().map(|resource| (resource.clone(), name.to_owned())));
            }
            selection.resources.extend(resources);
        }
        if is_strict && file.objects(&selection).next().is_none() {
            return Err(self.nothing(&file, &selection));
        }
        Ok(selection)
    }

    /// Fails unless an object of a type has this name, in one namespace or with `-A`.
    fn require_name(&self, file: &Contents, of_type: &Selection, name: &str) -> Result<(), Failure> {
        let namespaces_of = |selection: &Selection| {
            BTreeSet::from_iter(
                file.objects(selection).filter(|own| own.name == name).map(|own| own.namespace),
            )
        };
        let object = format!("{} {name:?}", of_type.resources[0]);
        let message = match namespaces_of(of_type) {
            several if several.len() > 1 && self.namespaces.is_empty() && !self.all_namespaces => {
                let list = listed(several);
                return Err(Failure::Input(format!(
                    "several namespaces have {object}: {list}; add -n, or -A"
                )));
            }
            none if none.is_empty() => format!("{object} not found{}", self.place()),
            _ => return Ok(()),
        };
        let elsewhere = namespaces_of(&Selection { namespaces: Vec::new(), ..of_type.clone() });
        Err(match elsewhere.is_empty() {
            true => file.not_found(message, name, file.objects(of_type).map(|own| own.name)),
            false => Failure::Data(format!("{message}; it is in {}", listed(elsewhere))),
        })
    }

    fn place(&self) -> String {
        match &self.namespaces[..] {
            [] => String::new(),
            names => format!(" in the namespace {}", names.join(" or ")),
        }
    }

    /// Explains a selection whose names exist, but not together.
    fn nothing(&self, file: &Contents, selection: &Selection) -> Failure {
        let under_prefix = Selection { prefix: selection.prefix.clone(), ..Selection::default() };
        if let Some(prefix) = self.prefix.as_ref().filter(|_| file.objects(&under_prefix).next().is_none()) {
            let depth = prefix.trim_end_matches('/').matches('/').count() + 1;
            let start = |key: String| key.split_inclusive('/').take(depth).collect::<String>();
            return file.not_found(format!("no key starts with {prefix:?}"), prefix, file.keys().map(start));
        }
        let what =
            if selection.resources.is_empty() { "keys".into() } else { selection.resources.join(", ") };
        let message = format!("no {what} found{}", self.place());
        let anywhere = Selection { namespaces: Vec::new(), ..selection.clone() };
        Failure::Data(match BTreeSet::from_iter(file.objects(&anywhere).map(|own| own.namespace)) {
            none if none.is_empty() => format!("{message}; {}", horizon(file.0[0])),
            namespaces => format!("{message}; there are some in {}", listed(namespaces)),
        })
    }

    /// Fails unless the selection has an entry that is live, or with `deleted` one that is not. So must each name.
    pub fn require(&self, state: &State, selection: &Selection, deleted: bool) -> Result<(), Failure> {
        let (wanted, others): (Vec<Entry>, _) =
            state.entries(selection).partition(|entry| entry.deleted.is_some() == deleted);
        let name = |entry: &Entry| {
            let Identity { resource, name, .. } = state.identity(entry.history.key);
            (resource, name)
        };
        let is_unmet = |entry: &&Entry| {
            !selection.keys.is_empty()
                || !selection.names.is_empty() && wanted.iter().all(|other| name(other) != name(entry))
        };
        Err(Failure::Data(match others.iter().find(is_unmet) {
            Some(Entry { history, deleted: Some(revision), .. }) => format!(
                "{} was deleted at revision {revision}; for its last value, add --deleted",
                state.identity(history.key)
            ),
            Some(entry) => format!("{} is not deleted", state.identity(entry.history.key)),
            None if wanted.is_empty() => nothing_found(state, deleted, others.len()),
            None => return Ok(()),
        }))
    }
}

/// The keys of one or two states, both live and deleted.
pub struct Contents<'a>(pub &'a [&'a State<'a>]);

impl Contents<'_> {
    fn objects(&self, selection: &Selection) -> impl Iterator<Item = Identity> {
        self.0
            .iter()
            .flat_map(|state| state.entries(selection).map(|entry| state.identity(entry.history.key)))
    }

    fn keys(&self) -> impl Iterator<Item = String> {
        let histories = self.0.iter().flat_map(|state| state.backup.snapshot.model.index().histories(b""));
        histories.map(|history| text(history.key))
    }

    fn require_namespace(&self, name: &str) -> Result<(), Failure> {
        let (own, all) =
            (Selection { namespaces: vec![name.to_owned()], ..Selection::default() }, Selection::default());
        if self.objects(&own).next().is_some() {
            return Ok(());
        }
        let names = self.objects(&all).map(|object| object.group().to_owned());
        Err(self.not_found(format!("the snapshot doesn't have a namespace {name:?}"), name, names))
    }

    /// Returns the resources that a type stands for. There is at least one.
    fn resources(&self, name: &str) -> Result<Vec<String>, Failure> {
        let found = Vec::from_iter(self.0.iter().flat_map(|state| now(state.resources_named(name))));
        if !found.is_empty() {
            return Ok(found);
        }
        let all = Selection::default();
        let stored =
            self.objects(&all).map(|own| own.resource.split('.').next().unwrap_or_default().to_owned());
        let known = catalog::all().iter().map(|known| known.resource.clone()).chain(stored);
        let advice = nearest(name.to_lowercase().split('.').next().unwrap_or_default(), known)
            .map(|near| format!("; did you mean {near}?"));
        let advice = advice.unwrap_or_default();
        Err(Failure::Data(format!("the snapshot doesn't have a resource type {name:?}{advice}")))
    }

    /// Returns the error for a key that no state has.
    pub fn missing_key(&self, key: &str) -> Failure {
        let folder = format!("{}/", key.trim_end_matches('/'));
        if self.keys().any(|other| other.starts_with(&folder)) {
            return Failure::Data(format!(
                "{key}: key not found; for the keys below it, use --prefix {folder}"
            ));
        }
        // The part that keys share says nothing about how alike they are.
        let is_near =
            |other: &String| other.len().abs_diff(key.len()) < 4 && strsim::osa_distance(key, other) < 4;
        let near = nearest(key, self.keys().filter(|other| other != key).filter(is_near));
        let advice = near.map_or_else(|| horizon(self.0[0]), |near| format!("did you mean {near}?"));
        Failure::Data(format!("{key}: key not found; {advice}"))
    }

    /// Adds the nearest of the names that exist to a message, or else some of them.
    fn not_found(&self, message: String, name: &str, existing: impl Iterator<Item = String>) -> Failure {
        let existing = BTreeSet::from_iter(existing.filter(|name| !name.is_empty()));
        Failure::Data(match nearest(name, existing.iter().cloned()) {
            Some(near) if self.0[0].backup.snapshot.salvage.is_none() => {
                format!("{message}; did you mean {near}?")
            }
            _ if existing.is_empty() => format!("{message}; {}", horizon(self.0[0])),
            _ => format!("{message}; it has {}\n{}", listed(existing), horizon(self.0[0])),
        })
    }
}

/// Returns the candidate that a name is most likely a misspelling or the start of.
fn nearest(name: &str, candidates: impl Iterator<Item = String>) -> Option<String> {
    let distances = candidates.map(|other| (strsim::osa_distance(name, &other), other));
    let is_near =
        |(distance, other): &(usize, String)| *distance <= name.len().div_ceil(3) || other.starts_with(name);
    distances.filter(is_near).min().map(|(_, other)| other)
}

fn listed(names: BTreeSet<String>) -> String {
    let more = names.len().saturating_sub(MAX_SUGGESTED);
    let list = Vec::from_iter(names.into_iter().take(MAX_SUGGESTED)).join(", ");
    if more == 0 { list } else { format!("{list} and {more} more") }
}

/// Says how far back the file knows of deletions.
pub fn horizon(state: &State) -> String {
    match state.backup.snapshot.summary.compacted {
        _ if state.backup.snapshot.salvage.is_some() => {
            "the file is damaged, so keys can be missing".to_owned()
        }
        0 => "the file has never been compacted, so it has every deletion".to_owned(),
        revision => format!(
            "deletions before revision {revision} have been compacted, so they need an older snapshot"
        ),
    }
}

/// Says that nothing is selected. `others` keys would be, if `deleted` were the other way round.
pub fn nothing_found(state: &State, deleted: bool, others: usize) -> String {
    match others {
        0 => format!("no key matches; {}", horizon(state)),
        _ if deleted => format!("none of the {others} matching keys is deleted; {}", horizon(state)),
        _ => format!("all {others} matching keys are deleted; for their last values, add --deleted"),
    }
}
