//! Collects the English sentences about commands for a person to read. No invariant notices a misleading one.

use cluster::World;
use explain::command::{self, SummaryCache};
use explain::views::overview::{RequestCache, RequestQueries};
use i18n::{T, conclusion};
use protocol::explanation::Explanation;
use protocol::explanation::changes::{Scope, Selection};
use protocol::explanation::command::{CommandExplanation, RowResult};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Stands for names and numbers.
const MASK: &str = "_";
/// The number of characters by which a quoted error is found in a sentence.
const QUOTE_START: usize = 12;

/// The pairs of adjacent words in the English texts.
static PAIRS: LazyLock<BTreeSet<[&str; 2]>> = LazyLock::new(|| {
    let texts = include_str!("../../../../static/locales/en.json").lines().map(words);
    texts.flat_map(|words| words.array_windows().copied().collect::<Vec<_>>()).collect()
});

/// Maps a place and a masked sentence to the example with the shortest command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentences(BTreeMap<String, Example>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Example {
    place: String,
    sentence: String,
    command: String,
    script: String,
}

impl Sentences {
    /// Returns the file to write them to, which `ETCDSCOPE_SENTENCES` names. Without it, none are collected.
    pub fn file() -> Option<std::ffi::OsString> {
        std::env::var_os("ETCDSCOPE_SENTENCES")
    }

    /// Adds those of the script called `name`.
    pub fn add(&mut self, name: &str, other: &Sentences) {
        for (key, example) in &other.0 {
            self.keep(key.clone(), Example { script: name.to_owned(), ..example.clone() });
        }
    }

    /// Returns a line for each sentence, with tabs between its place, its text, a command and that command's script.
    pub fn table(&self) -> String {
        let line = |e: &Example| format!("{}\t{}\t{}\t{}\n", e.place, e.sentence, e.command, e.script);
        self.0.values().map(line).collect()
    }

    fn keep(&mut self, key: String, example: Example) {
        if self.0.get(&key).is_none_or(|kept| example.command.len() < kept.command.len()) {
            self.0.insert(key, example);
        }
    }

    fn insert(&mut self, command: &str, quotes: &[&str], place: &str, sentence: String) {
        let [sentence, command] = [&sentence, command].map(|text| text.replace(char::is_control, " "));
        let key = format!("{place}\t{}", mask(&sentence, quotes));
        self.keep(key, Example { place: place.to_owned(), sentence, command, script: String::new() });
    }

    /// Adds what Overview says about the runs of clients that are numbered above `after`, and about their requests.
    pub(crate) fn add_commands(&mut self, world: &World, after: u64) {
        let (t, summaries, cache) = (T::default(), SummaryCache::default(), RequestCache::default());
        let mode = protocol::Mode::Paused;
        let queries =
            RequestQueries { world, followed: None, mode, stepped: None, last_command: None, cache: &cache };
        let lines = world.sim().client_commands();
        for run in lines.iter().flat_map(|line| line.runs()).filter(|run| run.id() > Some(after)) {
            let e = command::explain(world, &run, usize::MAX, &summaries);
            let requests = e.rows.iter().flat_map(|row| &row.requests).filter(|request| request.has_steps);
            let paths: Vec<_> = requests.filter_map(|request| queries.path(Some(request.trace))).collect();
            let quotes = quotes(&e, paths.iter().map(|path| &path.explanation));
            let mut add = |place: &str, sentence| self.insert(&e.line, &quotes, place, sentence);
            add(&format!("headline ({})", e.mark.id()), i18n::command::headline(t, &e));
            add("client", i18n::command::conclusion(t, &e).text(t));
            e.rows.iter().for_each(|row| add("row", i18n::command::result(t, &e, row)));
            for path in &paths {
                add("outcome", i18n::outcome::sentence(t, &path.explanation));
                for report in &path.explanation.phases {
                    let phase = report.phase.id();
                    add(phase, conclusion::phase(t, &path.explanation, report).text(t));
                    add(&format!("{phase} (label)"), conclusion::label(t, report));
                }
                for span in path.spans.iter().filter(|span| span.attributes.error().is_none()) {
                    add(&format!("stage {}", span.stage.name()), i18n::explain::sentence(t, path, span));
                }
            }
        }
    }

    /// Adds the headline of Changes for each line that the journal has.
    pub(crate) fn add_changes(&mut self, world: &World) {
        for line in world.sim().journal().records().commands() {
            let selection = Selection { scope: Some(Scope::Command(line.id)), ..Selection::default() };
            let changes = explain::views::changes::view(world, &|_, value| Ok(value.clone()), &selection);
            if let Some(headline) = i18n::changes::summary(T::default(), &changes) {
                self.insert(&line.line, &[], "changes", T::default().join(&[&headline.lead, &headline.rest]));
            }
        }
    }
}

/// Returns the errors and warnings that a command's sentences can quote.
fn quotes<'a>(e: &'a CommandExplanation, requests: impl Iterator<Item = &'a Explanation>) -> Vec<&'a str> {
    let failures = requests.flat_map(|e| &e.phases).filter_map(|report| report.failure.as_ref()?.message());
    let invalid = e.rows.iter().filter_map(|row| match &row.result {
        RowResult::Invalid(_, message) => Some(message),
        _ => None,
    });
    let own = e.error.iter().chain(&e.warnings).chain(invalid).map(|text| text.trim_start_matches("error: "));
    failures.chain(own).collect()
}

fn words(text: &str) -> Vec<&str> {
    text.split(' ').map(|word| word.trim_matches(['"', '.', ',', ':', ';'])).collect()
}

/// Replaces each run of names and numbers with [`MASK`], and cuts the sentence where it starts to quote an error.
fn mask(sentence: &str, quotes: &[&str]) -> String {
    let start = |quote: &&str| sentence.find(&quote.chars().take(QUOTE_START).collect::<String>());
    let words = words(&sentence[..quotes.iter().filter_map(start).min().unwrap_or(sentence.len())]);
    let is_pair =
        |first: usize| words.get(first + 1).is_some_and(|next| PAIRS.contains(&[words[first], next]));
    // A word is a name if no text has it beside one of its neighbours. A label can be a single word.
    let is_own = |i: usize| match i {
        _ if words[i].contains(|c: char| !c.is_alphabetic()) => false,
        0 => true,
        _ => is_pair(i - 1) || is_pair(i),
    };
    let mut masked: Vec<_> = (0..words.len()).map(|i| if is_own(i) { words[i] } else { MASK }).collect();
    masked.dedup();
    masked.join(" ")
}
