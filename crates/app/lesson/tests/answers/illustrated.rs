//! Plays the scenario of `static/illustrated/one-write.yaml`, without and with encryption, and collects the bytes and
//! numbers of its figures. `web/site/illustrated/sources.ts` has the shape of the result. Binary data is hexadecimal.
//!
//! The assertions are what the article's sentences say about a run.

use apimachinery::json::Json;
use apimachinery::yaml;
use base64::prelude::{BASE64_STANDARD, Engine};
use cluster::World;
use explain::views::bytes;
use i18n::{Lang, T};
use lesson::scenario::{Playback, Scenario};
use protocol::explanation::{Explanation, NodeKind, Summary};
use protocol::query::outline::Node;
use protocol::query::{Form, Source, ValueQuery};
use serde_json::{Value, json};
use sim::{SpanRecord, TraceRecord};
use trace::{Phase, Stage};

/// Returns the summary of a phase, whose variant has the same name.
macro_rules! summary {
    ($request:expr, $phase:ident) => {
        match $request.explanation.summary(Phase::$phase) {
            Some(Summary::$phase(summary)) => summary,
            other => panic!("{} has the summary {other:?}", stringify!($phase)),
        }
    };
}

/// The length of a line of the hex dump, in bytes.
const LINE: usize = 16;

/// Returns the figures of both runs.
pub fn play(text: &str) -> Result<Value, String> {
    let article = yaml::to_json_strict(text.as_bytes()).map_err(|e| e.to_string())?;
    Ok(json!({"default": figures(&article, false)?, "encrypted": figures(&article, true)?}))
}

/// Returns the scenario that a section opens, as `web/site/illustrated/scenarios.ts` does.
fn scenario(article: &Json, section: &Json, is_encrypted: bool) -> Result<Scenario, String> {
    let mut document = article.clone();
    document.set_at("scenario.until", section.get("until").ok_or("`until` is missing")?.clone());
    if is_encrypted {
        document.set_at("scenario.world.encryption", article.str_at("encryption"));
    }
    Scenario::parse(&document.to_text())
}

fn figures(article: &Json, is_encrypted: bool) -> Result<Value, String> {
    let sections = article.items_at("sections").iter();
    let scenarios: Vec<_> = sections.map(|s| scenario(article, s, is_encrypted)).collect::<Result<_, _>>()?;
    // The last two sections are about the disk after the write, and about the read.
    let [.., written, read] = scenarios.as_slice() else { return Err("sections are missing".into()) };
    let (written, read) = (written.play()?, read.play()?);
    let password = Password(article.str_at("value"));
    let (post, get) = (Request::last(&written), Request::last(&read));

    let (encoded, stored) = (post.output(Stage::Codec), post.output(Stage::Transformer));
    assert_eq!(password.copies(encoded), [1, 1]);
    assert_eq!(encoded == stored, !is_encrypted);
    assert_eq!(password.copies(stored), if is_encrypted { [0, 0] } else { [1, 1] });
    assert_eq!(get.output(Stage::Decrypt), encoded);
    let key = summary!(post, Key);
    let row = summary!(post, Store).effect.row().expect("a row");
    let created = summary!(post, Respond);
    Ok(json!({
        "commands": Value::from_iter(read.commands.iter().map(|step| super::transcript(step))),
        "request": request(&post, &password),
        "admission": admission(&post),
        "key": {
            "whole": key.key,
            "parts": [key.path_prefix, key.resource_prefix, key.namespace, key.name],
        },
        "encode": encode(&post, &password),
        "encrypt": {
            "stored": hex(stored),
            "parts": Value::from_iter(summary!(post, Encrypt).parts.iter().map(|part| json!([part.kind, part.bytes]))),
        },
        "replicate": replicate(&post, &password),
        "store": {"revision": row.mod_revision, "row": hex(post.output(Stage::Mvcc))},
        "respond": {
            "status": format!("{} {}", created.code, created.reason),
            "body": password.text(body(post.output(Stage::Response))),
        },
        "notify": {"event": password.text(post.output(Stage::Watcher))},
        "disk": disk(&written, &post, &password),
        "read": {"row": hex(get.output(Stage::Range))},
    }))
}

/// The value that the article follows.
struct Password<'a>(&'a str);

impl Password<'_> {
    /// Counts its occurrences as it is, and as base64.
    fn copies(&self, bytes: &[u8]) -> [usize; 2] {
        [self.0.to_owned(), BASE64_STANDARD.encode(self.0)].map(|form| count(bytes, form.as_bytes()))
    }

    /// Returns JSON that has it twice as base64: in `data`, and in kubectl's annotation.
    fn text<'a>(&self, json: &'a [u8]) -> &'a str {
        let text = str::from_utf8(json).expect("JSON is text");
        assert_eq!(self.copies(json), [0, 2], "{text}");
        text.trim_end()
    }
}

/// A request of the scenario.
struct Request<'a> {
    world: &'a World,
    trace: TraceRecord,
    explanation: Explanation,
}

impl Request<'_> {
    /// Returns the request that Overview shows after a scenario.
    fn last(playback: &Playback) -> Request<'_> {
        let session = playback.cluster.session();
        let (world, id) = (session.world(), session.last_request().expect("a request"));
        let trace = world.sim().trace().get(sim::TraceId(id)).expect("its trace");
        Request { world, explanation: explain::request(world, &trace), trace }
    }

    fn span(&self, stage: Stage) -> &SpanRecord {
        self.trace.spans_of(stage).next().unwrap_or_else(|| panic!("there is no span of {stage:?}"))
    }

    fn output(&self, stage: Stage) -> &[u8] {
        self.span(stage).output().unwrap_or_else(|| panic!("{stage:?} has no output"))
    }
}

fn count(bytes: &[u8], part: &[u8]) -> usize {
    bytes.windows(part.len()).filter(|window| *window == part).count()
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns what follows the head of an HTTP message, or all of the bytes if they have none.
fn body(message: &[u8]) -> &[u8] {
    message.windows(4).position(|end| end == b"\r\n\r\n").map_or(message, |at| &message[at + 4..])
}

fn request(post: &Request, password: &Password) -> Value {
    let summary = summary!(post, Request);
    let message = post.span(Stage::Http).input().expect("the request");
    json!({"line": format!("{} {}", summary.method, summary.path), "body": password.text(body(message))})
}

/// Returns the accepted object as lines of YAML, and whether the request had each. `managedFields` is abridged.
fn admission(post: &Request) -> Value {
    let parse = |json| Json::parse(json).expect("an object");
    let sent = yaml::from_json(&parse(body(post.span(Stage::Http).input().expect("the request"))));
    let mut accepted = parse(post.output(Stage::Strategy));
    assert!(accepted.at("metadata.managedFields").is_some());
    accepted.set_at("metadata.managedFields", "…");
    let line = |line| json!({"text": line, "isAdded": !sent.lines().any(|other| other == line)});
    yaml::from_json(&accepted).lines().map(line).collect()
}

fn encode(post: &Request, password: &Password) -> Value {
    let field = summary!(post, Encode).fields.iter().find(|field| field.value == password.0.as_bytes());
    let field = field.expect("the password's field");
    let span = Some(post.span(Stage::Codec).id.0);
    let query = ValueQuery { source: Source::Request { trace: None, span }, len: u32::MAX, outline: true };
    let result =
        bytes::respond(&query, |window| bytes::request_value(post.world, post.trace.id, span, window));
    let value = result.decode::<ValueQuery>().expect("the encoded object");
    let layer = value.layers.iter().find(|layer| layer.form == Form::Protobuf).expect("protobuf");
    assert_eq!(layer.data, post.output(Stage::Codec));
    json!({
        "bytes": hex(&layer.data),
        "field": {"number": field.number, "tag": hex(&field.tag), "length": hex(&field.length)},
        "rows": rows(&layer.outline),
    })
}

/// Returns the rows that Bytes shows at first. Each has the bytes from its start to that of the next.
fn rows(outline: &[Node]) -> Vec<Value> {
    let mut closed_until = 0;
    let shown = outline.iter().filter(|node| {
        let is_shown = node.range.start >= closed_until;
        if is_shown && node.open != Some(true) {
            closed_until = node.range.end;
        }
        is_shown
    });
    let row = |node: &Node| {
        let text = |word: &dyn Fn(T) -> String| Value::from_iter(Lang::ALL.map(|l| (l.tag(), word(T(l)))));
        let meaning =
            |t| if node.open == Some(true) { String::new() } else { i18n::outline::meaning(t, node) };
        json!({
            "start": node.range.start,
            "depth": node.depth,
            "name": text(&|t| i18n::outline::name(t, node)),
            "meaning": text(&meaning),
        })
    };
    shown.map(row).collect()
}

/// Returns the members in the order in which they wrote the entry to their WAL.
fn replicate(post: &Request, password: &Password) -> Value {
    let (summary, stored) = (summary!(post, Replicate), post.output(Stage::Transformer));
    let sequence = &summary.sequence;
    let member = |span: &SpanRecord| {
        let lane = sequence.lanes.iter().position(|lane| *lane.member == *span.process).expect("its lane");
        let is_late = sequence
            .nodes
            .iter()
            .any(|n| n.lane == lane && matches!(n.kind, NodeKind::AppendsUncounted | NodeKind::AppendsLater));
        let (disk, record) = (post.world.sim().disk(&span.process), span.output().expect("a WAL record"));
        let files = disk.list().into_iter().filter(|name| name.starts_with("member/wal/"));
        let wal: Vec<u8> = files.flat_map(|name| disk.read(&name)).collect();
        assert_eq!((count(&wal, stored), password.copies(&wal)), (1, password.copies(record)));
        json!({
            "name": &*span.process,
            "isLeader": sequence.lanes[lane].leader,
            "isCounted": !is_late,
            "record": hex(record),
        })
    };
    let mut appends: Vec<_> = post.trace.spans_of(Stage::Append).collect();
    appends.sort_by_key(|span| span.end);
    let members: Vec<Value> = appends.into_iter().map(member).collect();
    assert_eq!(
        members.iter().map(|member| member["isCounted"] == true).collect::<Vec<_>>(),
        [true, true, false]
    );
    assert_eq!((summary.quorum, summary.unsynced), (Some(2), false));
    json!({"index": summary.index, "members": members})
}

/// Returns the lines of the first member's database file that hold the row. The file has no other copy.
fn disk(written: &Playback, post: &Request, password: &Password) -> Value {
    let probe = written.cluster.session().probe();
    let (member, key) = (probe.members().remove(0).name, &summary!(post, Key).key);
    let row = probe.locate(key, None).expect("a backend commit");
    let file = post.world.sim().disk(&member).read("member/snap/db");
    let start = row.file_offset() as usize;
    assert_eq!(&file[start..][..row.value.len()], post.output(Stage::Mvcc));
    let lines = start / LINE * LINE..(start + row.value.len()).next_multiple_of(LINE);
    assert_eq!(password.copies(&file), password.copies(&file[lines.clone()]));
    assert!(post.span(Stage::Response).end < post.span(Stage::DbPage).end, "the response comes first");
    json!({
        "member": member,
        "page": row.page,
        "pages": file.len() / row.page_size as usize,
        "pageSize": row.page_size,
        "offset": lines.start,
        "bytes": hex(&file[lines]),
    })
}
