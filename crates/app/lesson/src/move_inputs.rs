//! Turns a move into the inputs that it stands for in a cluster.

use crate::moves::{Move, Recovery};
use base64::prelude::{BASE64_STANDARD, Engine};
use explain::views::raft::hold_rules;
use predict::network::Network;
use predict::turn_on::TurnOn;
use protocol::query::encryption::SECRET;
use protocol::{Fault, Input};
use session::Session;
use sha2::{Digest, Sha256};

impl Move {
    /// Returns the inputs that the page sends for this move. A move that waits or replies to a lesson has none.
    ///
    /// # Errors
    /// Fails if the move names `leader` and there is none, or if the cluster does not allow it.
    pub fn inputs(&self, session: &Session) -> Result<Vec<Input>, String> {
        Ok(vec![match self.clone() {
            Move::Choose(_) | Move::Continue | Move::Enter { .. } => return Ok(Vec::new()),
            Move::Sleep(_) | Move::Wait { .. } | Move::Pause(_) => return Ok(Vec::new()),
            Move::Isolate(member, isolate) => {
                let member = resolve(member, session)?;
                let others = session.probe().members().into_iter().filter(|other| other.name != member);
                let link = |to| {
                    let (from, both) = (member.clone(), true);
                    if isolate { Fault::Cut { from, to, both } } else { Fault::Heal { from, to, both } }
                };
                return Ok(others.map(|other| Input::Fault(link(other.name))).collect());
            }
            Move::IsolateMinority(member) => {
                let (minority, majority) = split_voters(member, session)?;
                if minority.is_empty() {
                    return Err("a single voter cannot be in a minority".to_owned());
                }
                let cut = |from: &String, to: &String| Fault::Cut {
                    from: from.clone(),
                    to: to.clone(),
                    both: true,
                };
                let cuts = minority.iter().flat_map(|from| majority.iter().map(move |to| cut(from, to)));
                return Ok(cuts.map(Input::Fault).collect());
            }
            Move::CrashMajority(member) => {
                let crash = |process| Input::Fault(Fault::Crash { process });
                return Ok(split_voters(member, session)?.1.into_iter().map(crash).collect());
            }
            Move::Recover(what) => return Ok(recover(what, session)),
            Move::Encrypt(resource, server) => return encrypt(&resource, server.as_deref(), session),
            Move::Line { terminal: term, line, .. } => Input::TermLine { term, line },
            Move::Interrupt(term) => Input::TermInterrupt { term },
            Move::Fault(fault) => Input::Fault(resolve_names(fault, session)?),
            Move::Encryption(config, server) => Input::Encryption { config, server },
            Move::File { path, text } => Input::WriteFile { path, data: text.into_bytes() },
            Move::Hold(stage, process) => Input::Hold { trace: None, stage, process },
            Move::Release(stage, process) => Input::Release { trace: None, stage, process },
            Move::Safeguard(safeguard, enabled) => Input::Safeguard { safeguard, enabled },
            Move::Workload(action) => Input::Workload(action),
        }])
    }
}

/// Replaces the name `leader` with that of the leader of the highest term.
fn resolve(name: String, session: &Session) -> Result<String, String> {
    if name != "leader" {
        return Ok(name);
    }
    let leaders = session.probe().members().into_iter().filter(|member| member.role == "leader");
    Ok(leaders.max_by_key(|member| member.term).ok_or("there is no leader")?.name)
}

fn resolve_names(mut fault: Fault, session: &Session) -> Result<Fault, String> {
    let names = match &mut fault {
        Fault::Crash { process }
        | Fault::Stop { process }
        | Fault::Restart { process }
        | Fault::Pause { process }
        | Fault::Resume { process }
        | Fault::SlowDisk { process, .. } => vec![process],
        Fault::Cut { from, to, .. } | Fault::Heal { from, to, .. } => vec![from, to],
        _ => Vec::new(),
    };
    for name in names {
        *name = resolve(name.clone(), session)?;
    }
    Ok(fault)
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

fn recover(what: Recovery, session: &Session) -> Vec<Input> {
    let (cluster, holds) = (session.probe().cluster(None), hold_rules(session.world()));
    let mut inputs: Vec<_> =
        Network { cluster: &cluster, holds: &holds }.recovery().into_iter().map(Input::Fault).collect();
    if what == Recovery::All {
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
