//! Generates the TypeScript declarations of the messages, and checks that the committed file is current.

use super::*;
use crate::host::json::*;
use crate::host::{self, Boot, CommandKind, Op};
use crate::lesson::{LessonAction, Selection, Variant};
use crate::query::Stride;
use crate::query::storage::PageRef;
use crate::socket::{self, Welcome};
use crate::teach::Claim;
use crate::view::{Breakpoint, Focus, Follow};
use crate::{Command, Fault, Input, Profile, Run, Tamper, Topology, WorkloadAction, external};
use ts_rs::{Config, TS};

const REGENERATE: &str = "cargo xtask generate types";

/// Stands in for the types of `serde_bytes`, which do not implement [`TS`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(type = "Uint8Array<ArrayBuffer>")]
pub struct Bytes;

fn json(value: impl Serialize) -> String {
    serde_json::to_string(&value).unwrap()
}

fn generate() -> String {
    // `serde-wasm-bindgen` converts 64-bit integers to numbers.
    let config = Config::new().with_large_int("number");
    macro_rules! declare {
        ($($name:ty),*) => { [$(format!("export {}\n", <$name>::decl(&config))),*].concat() };
    }
    let cluster =
        declare!(Bytes, Request, Message, Response, UserAction, Cause, Ownership, NoticeKind, CommandKind);
    let kinds = declare!(Start, ClusterKind, KindProperties, Limits, Saving, Sharing, Unresponsive);
    let row = |kind: ClusterKind| format!("  {}: {},\n", json(kind), json(kind.properties()));
    let rows = ClusterKind::ALL.map(row).concat();
    let table = format!("export const KINDS: Record<ClusterKind, KindProperties> = {{\n{rows}}};\n");
    let progress = declare!(RunningLesson, LessonProgress, FirstTry, Claim);
    let others = declare!(JobOutcome, SizingMessage, SnapshotMessage, Welcome, RelayInfo);
    let rare = declare!(Status, LinkRequest, Moment, OpenedLink, PlayedScenario, ScriptRequest, ScriptResult);
    let plain =
        declare!(PlainMessage, Transcript, Boot, crate::Config, Profile, Topology, Variant, Focus, Follow);
    let commands =
        declare!(Input, Fault, Tamper, WorkloadAction, LessonAction, Selection, PageRef, Run, Stride);
    let parts = declare!(Breakpoint, external::Message, external::Server);
    let others = [others, rare, plain, commands, parts].concat();
    let ops = Op::ALL.map(|op| format!("  {op:?} = {},\n", op as u8)).concat();
    let close_all = crate::encode(&Command::Input(Input::External(0, external::Message::CloseAll)));
    let constants = [
        ("REPLAY_VERSION", crate::REPLAY_VERSION.to_string()),
        ("KUBERNETES", format!("{:?}", crate::KUBERNETES.series())),
        ("ETCD", format!("{:?}", crate::ETCD.series())),
        ("DEFAULT_CONFIG: Config", json(crate::Config::default())),
        ("HEAD", host::HEAD.to_string()),
        ("PASS_STOPS", host::PASS_STOPS.to_string()),
        ("KEEP_EVENTS", host::KEEP_EVENTS.to_string()),
        ("SOCKET_PATH", format!("{:?}", socket::PATH)),
        ("OTHER_TAB", socket::OTHER_TAB.to_string()),
        ("RESET", format!("{:?}", socket::RESET)),
        ("CLOSE_ALL", format!("{close_all:?}")),
    ]
    .map(|(name, value)| format!("export const {name} = {value};\n"))
    .concat();
    let header = format!("// Generated from crates/model/protocol by `{REGENERATE}`.\n");
    let text =
        format!("{header}\n{cluster}{kinds}{table}{progress}{others}export enum Op {{\n{ops}}}\n{constants}");
    // Put each variant on a line of its own.
    text.replace(" | {", "\n  | {").replace(" | \"", "\n  | \"").replace(" \n", "\n")
}

#[test]
fn the_generated_typescript_is_current() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../web/js/generated/protocol.ts");
    if std::env::var_os("ETCDSCOPE_GENERATE").is_some() {
        std::fs::write(path, generate()).unwrap();
    }
    assert!(std::fs::read_to_string(path).unwrap() == generate(), "{path} is stale: run `{REGENERATE}`");
}
