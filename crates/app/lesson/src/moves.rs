//! What each move does: the inputs that it stands for in a cluster, and when it is complete.
//!
//! [`poll`] is the only player of moves. It never runs the cluster, so it can be resumed: a scenario in the page calls
//! it in each frame, and [`crate::Player`] calls it in a loop.

use crate::goal::expression::Move;
use crate::goal::scope::{Verdict, judge_now};
use base64::prelude::{BASE64_STANDARD, Engine};
use explain::views::raft::hold_rules;
use predict::network::Network;
use predict::turn_on::TurnOn;
use protocol::query::encryption::SECRET;
use protocol::scenario::MoveProgress;
use protocol::{Fault, Input, TermId};
use script::{Duration, Number};
use session::Session;
use sha2::{Digest, Sha256};

/// The time in which a command must end, and by default a condition must hold.
pub const TIMEOUT: Duration = Duration::seconds(600);

/// What a move needs next.
pub enum Due {
    /// These inputs.
    Inputs(Vec<Input>),
    /// More time, but no event after this virtual time, in nanoseconds.
    Time(u64),
    /// Nothing: it is complete.
    Nothing,
}

/// Says what a move needs next. `offset` is added to the number of its terminal.
///
/// # Errors
/// Fails like [`inputs`], or if the move has waited for too long.
pub fn poll(
    script: &Move,
    progress: &mut MoveProgress,
    offset: TermId,
    session: &Session,
) -> Result<Due, String> {
    let term = if let Move::Line { terminal, .. } = script { terminal.0 + offset } else { 0 };
    let since = *progress.since.get_or_insert(session.progress().now);
    let Some(lines) = progress.sent else {
        let inputs: Vec<Input> =
            inputs(script, session)?.into_iter().flat_map(|input| typed(input, offset)).collect();
        progress.sent = Some(session.lines_entered(term) + inputs.len() as u64);
        return Ok(Due::Inputs(inputs));
    };
    let within = |limit: Duration| {
        let until = since.saturating_add(limit.0);
        session.progress().next.is_some_and(|next| next <= until).then_some(Due::Time(until))
    };
    match script {
        Move::Sleep { sleep } => Ok(within(*sleep).unwrap_or(Due::Nothing)),
        Move::Line { wait, .. } if session.lines_entered(term) < lines || *wait && session.is_busy(term) => {
            within(TIMEOUT).ok_or_else(|| "the command had not ended after 10 virtual minutes".to_owned())
        }
        Move::Wait { wait, timeout } => match (judge_now(wait, session), timeout.unwrap_or(TIMEOUT)) {
            (Verdict::Holds, _) => Ok(Due::Nothing),
            (Verdict::Fails(error) | Verdict::Unknown(error), limit) => within(limit).ok_or_else(|| {
                format!(
                    "the condition did not hold within {limit}{}{error}",
                    if error.is_empty() { "" } else { ": " }
                )
            }),
        },
        _ => Ok(Due::Nothing),
    }
}

/// Adds `offset` to the terminal of an input, and splits its text into lines, as a terminal does.
fn typed(mut input: Input, offset: TermId) -> Vec<Input> {
    use Input::{TermClose, TermEof, TermInterrupt, TermLine, TermOpen, TermResize};
    if let TermOpen { term, .. }
    | TermResize { term, .. }
    | TermLine { term, .. }
    | TermInterrupt { term }
    | TermEof { term }
    | TermClose { term } = &mut input
    {
        *term += offset;
    }
    match input {
        TermLine { term, line } => {
            line.split('\n').map(|line| TermLine { term, line: line.to_owned() }).collect()
        }
        other => vec![other],
    }
}

/// Returns the inputs that the page sends for a move. One that waits or replies to a lesson has none.
///
/// # Errors
/// Fails if the move names `leader` and there is none, or if the cluster does not allow it.
pub fn inputs(script: &Move, session: &Session) -> Result<Vec<Input>, String> {
    Ok(vec![match script.clone() {
        Move::Answer { .. } | Move::Continue | Move::Enter { .. } => return Ok(Vec::new()),
        Move::Sleep { .. } | Move::Wait { .. } | Move::Pause { .. } => return Ok(Vec::new()),
        Move::Fault(fault) => return fault_inputs(fault, session),
        Move::Encrypt { encrypt: resource, process } => {
            return encrypt(&resource, process.as_deref(), session);
        }
        Move::Line { terminal, line, .. } => Input::TermLine { term: terminal.0, line },
        Move::Interrupt { interrupt } => Input::TermInterrupt { term: interrupt.0 },
        Move::Encryption { encryption, server } => {
            Input::Encryption { config: encryption, server: server.map(Number::index) }
        }
        Move::File { file, text } => Input::WriteFile { path: file, data: text.into_bytes() },
        Move::Hold { hold, process } => Input::Hold { trace: None, stage: hold.0, process },
        Move::Release { release, process } => Input::Release { trace: None, stage: release.0, process },
        Move::Safeguard { safeguard, enabled } => Input::Safeguard { safeguard: safeguard.0, enabled },
        Move::Workload { workload } => Input::Workload(workload.0),
    }])
}

fn fault_inputs(fault: script::Fault, session: &Session) -> Result<Vec<Input>, String> {
    use script::Fault::*;
    let name = |member| resolve(member, session);
    let links = |member: String, fault: fn(String, String) -> Fault| {
        let others = session.probe().members().into_iter().filter(|other| other.name != member);
        others.map(|other| fault(member.clone(), other.name)).collect()
    };
    let cut = |from, to| Fault::Cut { from, to, both: true };
    let faults = match fault {
        Crash { member } => vec![Fault::Crash { process: name(member)? }],
        Stop { member } => vec![Fault::Stop { process: name(member)? }],
        Restart { member } => vec![Fault::Restart { process: name(member)? }],
        Pause { member } => vec![Fault::Pause { process: name(member)? }],
        Resume { member } => vec![Fault::Resume { process: name(member)? }],
        Lead { member } => vec![Fault::Lead { process: member }],
        Cut { from, to, both } => vec![Fault::Cut { from: name(from)?, to: name(to)?, both }],
        Heal { from, to, both } => vec![Fault::Heal { from: name(from)?, to: name(to)?, both }],
        StopHost { host } => vec![Fault::StopHost { host }],
        StartHost { host } => vec![Fault::StartHost { host }],
        SlowDisk { member, fsync } => vec![Fault::SlowDisk { process: name(member)?, fsync: fsync.0 }],
        Isolate { member } => links(name(member)?, cut),
        Reconnect { member } => links(name(member)?, |from, to| Fault::Heal { from, to, both: true }),
        IsolateMinority { member } => match split_voters(member, session)? {
            (minority, _) if minority.is_empty() => {
                return Err("a single voter cannot be in a minority".into());
            }
            (minority, majority) => minority
                .iter()
                .flat_map(|from| majority.iter().map(|to| cut(from.clone(), to.clone())))
                .collect(),
        },
        CrashMajority { member } => {
            split_voters(member, session)?.1.into_iter().map(|process| Fault::Crash { process }).collect()
        }
        Recover {} | RecoverEtcd {} => return Ok(recover(fault == Recover {}, session)),
    };
    Ok(faults.into_iter().map(Input::Fault).collect())
}

/// Replaces the name `leader` with that of the leader of the highest term.
fn resolve(name: String, session: &Session) -> Result<String, String> {
    if name != "leader" {
        return Ok(name);
    }
    let leaders = session.probe().members().into_iter().filter(|member| member.role == "leader");
    Ok(leaders.max_by_key(|member| member.term).ok_or("there is no leader")?.name)
}

/// Splits the voters into a minority with `member`, and the majority. A single voter is the majority.
fn split_voters(member: String, session: &Session) -> Result<(Vec<String>, Vec<String>), String> {
    let (member, cluster) = (resolve(member, session)?, session.probe().cluster(None));
    let mut voters: Vec<String> = cluster.voters().map(|voter| voter.name.clone()).collect();
    let index = voters.iter().position(|name| *name == member).ok_or(format!("{member} is not a voter"))?;
    voters[..=index].rotate_right(1);
    let majority = voters.split_off((voters.len() - cluster.quorum()).max(1).min(voters.len() - 1));
    Ok((voters, majority))
}

fn recover(is_everything: bool, session: &Session) -> Vec<Input> {
    let (cluster, holds) = (session.probe().cluster(None), hold_rules(session.world()));
    let mut inputs: Vec<_> =
        Network { cluster: &cluster, holds: &holds }.recovery().into_iter().map(Input::Fault).collect();
    if is_everything {
        let others = cluster.processes.iter().filter(|p| cluster.members.iter().all(|m| m.name != p.name));
        inputs.extend(others.filter(|p| !p.alive || p.paused).map(|p| match p.name.clone() {
            process if p.alive => Input::Fault(Fault::Resume { process }),
            process => Input::Fault(Fault::Restart { process }),
        }));
        inputs.extend(session.world().sim().trace().holds().into_iter().filter_map(|hold| {
            Some(Input::Release {
                trace: hold.trace.map(|id| id.0),
                stage: hold.stage?,
                process: hold.process,
            })
        }));
    }
    inputs
}

/// Changes every API server's configuration, unless that would overwrite the different keys of another.
fn encrypt(resource: &str, server: Option<&str>, session: &Session) -> Result<Vec<Input>, String> {
    let servers = session.probe().cluster(None).apiservers;
    let index = servers.iter().position(|other| server.is_none_or(|name| name == other.process.name));
    let index = index.ok_or("no such API server")?;
    let config = match TurnOn::plan(&session.probe().encryption(server), resource) {
        TurnOn::Done => return Ok(Vec::new()),
        TurnOn::Edit => return Err("the EncryptionConfiguration must be edited by hand".to_owned()),
        TurnOn::Configure(config) => config,
    };
    // A query draws no random numbers, so the key is derived from the run.
    let key = Sha256::digest(format!("{} {}", session.world().config().seed, session.progress().event));
    let config = Some(config.replace(SECRET, &BASE64_STANDARD.encode(key)));
    Ok(vec![Input::Encryption {
        config,
        server: servers.iter().any(|s| s.encryption_differs).then_some(index),
    }])
}
