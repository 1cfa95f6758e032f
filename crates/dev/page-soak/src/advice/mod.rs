//! Follows the page's advice, and compares what happens with what it predicted.

mod availability;
mod cache;

use crate::Advice;
use crate::page::Page;
use explain_check::Screens;
use page_state::components::api_server::SelectedServer;
use page_state::views::encryption::rewrite_command;
use page_state::views::raft::faults::{MemberAction, host_crashes, restart_members};
use predict::network::{Outlook, Transfer};
use protocol::query::encryption::{ActionState, Encryption, Rotation, SECRET, StoredState, count};
use protocol::query::{
    CacheQuery, Cluster, ClusterQuery, DatabaseQuery, EncryptionQuery, OutageCause, ProcessState, RaftRole,
    Startup,
};
use protocol::{Fault, Input};
use trace::Shutdown;

/// Several election timeouts, in milliseconds.
const SETTLE: u64 = 8000;
/// The time that an API server takes to restart if its shutdown is not delayed, in milliseconds.
const RESTART: u64 = 3000;

/// `None` if the page made no prediction. The error says how it was wrong.
pub type Verdict = Option<Result<(), String>>;

pub fn expect(holds: bool, otherwise: String) -> Verdict {
    Some(if holds { Ok(()) } else { Err(otherwise) })
}

/// Follows one piece of advice, if the `screens` give it.
pub fn follow(page: &mut Page, screens: &Screens, advice: &Advice) -> Verdict {
    let (cluster, network) = (&screens.cluster, screens.network());
    match advice {
        Advice::Member(action, name) => {
            let m = cluster
                .members
                .iter()
                .find(|m| m.name == *name && MemberAction::available(network, m).contains(action))?;
            let transfer = if *action == MemberAction::Lead { Some(network.transfer_to(m)?.1) } else { None };
            let faults = action.faults(network, m);
            page.inject(faults.clone());
            match action {
                _ if network.outlook() == Outlook::Split => None,
                MemberAction::Restart if m.startup != Startup::Possible => None,
                MemberAction::Lead => {
                    page.wait(1000);
                    transfer.filter(|transfer| *transfer != Transfer::Uncertain)?;
                    let leader = page.get(ClusterQuery {}).leader().map(|leader| leader.name.clone());
                    expect(
                        (leader.as_ref() == Some(name)) == (transfer == Some(Transfer::Succeeds)),
                        format!("predicted {transfer:?} for {name}, but {leader:?} leads"),
                    )
                }
                MemberAction::Stop => {
                    page.wait(10);
                    finish_starting(page);
                    let shutdown =
                        page.get(ClusterQuery {}).members.iter().find(|m| m.name == *name)?.shutdown;
                    let is_promised = network.outlook_after(&faults) == Outlook::Election
                        && network.handover_after(&faults).is_some_and(|(_, t)| t == Transfer::Succeeds);
                    if is_promised && shutdown == Some(Shutdown::Finished { successor: None }) {
                        return expect(false, format!("predicted a handover, but {name} made none"));
                    }
                    outlook(page, screens, &faults)
                }
                _ => outlook(page, screens, &faults),
            }
        }
        Advice::Link(from, to) => {
            let link = cluster.links.iter().find(|link| (&link.from, &link.to) == (from, to))?;
            let (from, to, both) = (from.clone(), to.clone(), false);
            let toggle =
                if link.cut { Fault::Heal { from, to, both } } else { Fault::Cut { from, to, both } };
            page.inject(vec![toggle.clone()]);
            outlook(page, screens, &[toggle])
        }
        Advice::Host(name) => {
            let host = cluster.hosts.iter().find(|host| host.name == *name && host.running)?;
            page.inject(vec![Fault::StopHost { host: name.clone() }]);
            outlook(page, screens, &host_crashes(host))
        }
        Advice::CacheRequest(row) => cache::request(page, screens, *row),
        Advice::Try(capability) => availability::attempt(page, *capability),
        Advice::RunningPods => availability::running_pods(page),
        Advice::Recovery => availability::recovery(page),
        Advice::CacheTicks => cache::ticks(page),
        Advice::ReadSecret => read_secret(page, screens),
        Advice::RaftHeadline => outlook(page, screens, &[]),
        Advice::Rotate(step) => rotate(page, &screens.encryption, *step),
        Advice::Maintain => maintain(page),
        Advice::RestartMembers => {
            let faults = Some(restart_members(cluster))
                .filter(|all| !all.is_empty() && cluster.source.copy().is_none())?;
            page.inject(faults);
            finish_starting(page);
            expect(
                page.get(ClusterQuery {}).source.copy().is_some(),
                "no member runs after the restart".into(),
            )
        }
        Advice::OtherEndpoint => {
            let m = network.other_endpoint()?;
            expect(commits(page, &m.client_url), format!("the suggested {} does not serve", m.name))
        }
        Advice::RestartAfterRestore => {
            cluster.outages.iter().find(|outage| matches!(outage.cause, OutageCause::MissedRestore))?;
            page.command("pkill 'kube-|kubelet'; sleep 8", 10);
            let cache = page
                .query(CacheQuery { name: "configmaps".into(), window: Default::default() })
                .ok()
                .filter(|cache| cache.ready)?;
            expect(cache.differing? == 0, "the cache still differs from etcd".into())
        }
    }
}

/// Waits for at most a minute while a member is shown as starting or stopping.
fn finish_starting(page: &mut Page) {
    for _ in 0..60 {
        if page
            .get(ClusterQuery {})
            .members
            .iter()
            .all(|m| m.startup != Startup::Underway && !m.is_shutting_down())
        {
            return;
        }
        page.wait(1000);
    }
}

fn is_an_apiserver_stopping(cluster: &Cluster) -> bool {
    cluster.apiservers.iter().any(|server| server.process.state == ProcessState::Stopping)
}

/// Waits for the API servers to restart with a new configuration. A shutdown takes longer while etcd is unreachable.
pub fn finish_restarting(page: &mut Page) {
    for _ in 0..20 {
        page.wait(RESTART);
        if !is_an_apiserver_stopping(&page.get(ClusterQuery {})) {
            return;
        }
    }
}

/// Reports whether a member commits and applies an entry. A delete works even while the database is full.
fn commits(page: &mut Page, url: &str) -> bool {
    page.succeeds(&format!("etcdctl del /probe --command-timeout 2s --endpoints {url}"))
}

/// Compares the outlook after `faults`, which have been injected, with a write to the leader some time later.
fn outlook(page: &mut Page, screens: &Screens, faults: &[Fault]) -> Verdict {
    let network = screens.network();
    let predicted = network.outlook_after(faults);
    finish_starting(page);
    page.wait(SETTLE);
    let after = page.get(ClusterQuery {});
    // A prediction holds if nothing else changes, but a change of the members may have been under way.
    let has_same_voters = after.voters().map(|m| m.id).eq(screens.cluster.voters().map(|m| m.id));
    // Or the kubelet was about to restart a member that `--force-new-cluster` had made a cluster of its own.
    let was_starting = screens.cluster.members.iter().any(|m| m.startup == Startup::Underway);
    let has_split = was_starting && !after.separate_clusters().is_empty();
    // Or a member was shutting down because its manifest had changed, and the kubelet has started it again.
    let mut stopping = screens.cluster.members.iter().filter(|m| m.is_shutting_down());
    let is_back = stopping.any(|m| {
        after.members.iter().any(|a| a.name == m.name && a.role != RaftRole::Stopped && !a.is_shutting_down())
    });
    if !has_same_voters || has_split || is_back || network.depends_on_degraded_links(faults) {
        return None;
    }
    let leader = after.leader().filter(|leader| !after.is_paused(leader));
    let (name, committed) = (leader.map(|m| &m.name), leader.is_some_and(|m| commits(page, &m.client_url)));
    let holds = match &predicted {
        Outlook::Commits { leader, .. } => committed && name == Some(leader),
        Outlook::Held { leader } => !committed && name == Some(leader),
        Outlook::Election | Outlook::Starting => committed || name.is_some() && !screens.holds.is_empty(),
        Outlook::NoQuorum => !committed,
        // The page says that it cannot predict this.
        Outlook::Split => return None,
    };
    expect(
        holds,
        format!(
            "predicted {predicted:?}, but {name:?} leads, and a write is committed: {committed} ({:?})",
            page.output
        ),
    )
}

pub fn is_healthy(screens: &Screens) -> bool {
    screens.cluster.source.is_current()
        && screens.network().recovery().is_empty()
        && !is_an_apiserver_stopping(&screens.cluster)
}

fn read_secret(page: &mut Page, screens: &Screens) -> Verdict {
    let (_, value) = screens.values.iter().find(|(key, _)| key.ends_with(b"/secrets/default/a"))?;
    let value = value.as_ref().ok().filter(|_| is_healthy(screens))?;
    let command = value.read_command.as_ref()?;
    page.succeeds("kubectl get namespace default").then_some(())?;
    let is_read = page.succeeds(command);
    expect(
        is_read == value.error.is_none(),
        format!("Bytes has the error {:?}, but kubectl prints {:?}", value.error, page.output),
    )
}

/// Fills in the secret of a new key.
pub fn with_secret(page: &Page, config: &str) -> String {
    // 43 characters of base64 are 32 bytes.
    config.replace(SECRET, &format!("{:042}A=", page.session.progress().event))
}

fn rotate(page: &mut Page, before: &Encryption, kind: Rotation) -> Verdict {
    let unreadable =
        |e: &Encryption| Some(count(e.stored.as_ref()?, |group| group.state == StoredState::Unreadable));
    let step = before.rotation.iter().find(|step| step.kind == kind)?;
    let secret_of = |config: &str| with_secret(page, config);
    let available = step.actions.iter().filter(|action| action.state == ActionState::Available);
    let actions: Vec<_> = available.map(|action| (action.server, secret_of(&action.config))).collect();
    actions.iter().find(|(server, _)| *server == 0)?;
    for (server, config) in actions {
        match kind {
            Rotation::Rewrite => page.command(&rewrite_command(&SelectedServer::default(), before)?, 20),
            _ => page.input(Input::Encryption { config: Some(config), server: Some(server) }),
        }
    }
    finish_restarting(page);
    let lost = unreadable(&page.get(EncryptionQuery { draft: None }))?.saturating_sub(unreadable(before)?);
    let predicted = if kind == Rotation::Remove { step.values? } else { 0 };
    // The prediction includes values that are already damaged, and the kubelet can replace one in the meantime.
    let is_exact = unreadable(before) == Some(0) && !page.session.world().config().controllers;
    expect(
        lost == predicted || lost < predicted && !is_exact,
        format!("{predicted} values were to become unreadable, but {lost} did"),
    )
}

fn maintain(page: &mut Page) -> Verdict {
    page.wait(200);
    let before = page.query(DatabaseQuery { member: 0 }).ok()?;
    let (revision, url) = (before.revision, &before.owner.as_ref()?.client_url);
    page.succeeds(&format!(
        "etcdctl compaction {revision} --physical --endpoints {url} && etcdctl defrag --endpoints {url}"
    ))
    .then_some(())?;
    let after = page.query(DatabaseQuery { member: 0 }).ok().filter(|after| after.revision == revision)?;
    let (predicted, size) = (before.after_both.size, after.file.size);
    // A commit after the defragmentation copies a few pages.
    expect(
        size.abs_diff(predicted) <= 4 * u64::from(after.page_size),
        format!("the file was to have {predicted} bytes, but has {size}"),
    )
}
