//! Tests "What works now" by trying each thing.

use super::{Verdict, expect};
use crate::page::Page;
use protocol::query::ClusterQuery;
use protocol::query::availability::{Availability, Capability, NodeState, Reason, Works};

fn model(page: &mut Page) -> Availability {
    page.get(ClusterQuery {}).availability
}

/// Returns a command that succeeds only if the capability works.
fn probe(capability: Capability, is_kube: bool) -> &'static str {
    match capability {
        Capability::Writes if !is_kube => "etcdctl put /probe NAME --endpoints URLS",
        Capability::ConsistentReads if !is_kube => "etcdctl get /probe --endpoints URLS",
        Capability::Writes => "kubectl create cm NAME && kubectl label cm NAME a=b",
        Capability::ConsistentReads => "kubectl get namespace default kube-system && kubectl get namespaces",
        Capability::CachedReads => "kubectl get --raw '/api/v1/namespaces?resourceVersion=0'",
        Capability::Scheduling => {
            "kubectl run NAME --image=a && sleep 3 && kubectl get pod NAME -o yaml | grep nodeName:"
        }
        Capability::Controllers => {
            "kubectl create deploy NAME --image=a --replicas=0 && sleep 3 && kubectl get rs -o name | grep NAME"
        }
    }
}

pub fn attempt(page: &mut Page, capability: Capability) -> Verdict {
    let cluster = page.get(ClusterQuery {});
    let before = cluster.availability.of(capability).filter(|verdict| verdict.works != Works::Uncertain)?;
    let urls: Vec<_> =
        cluster.members.iter().map(|m| m.client_url.as_str()).filter(|url| !url.is_empty()).collect();
    let name = format!("probe-{}", page.session.progress().event);
    let mut line = probe(capability, !cluster.apiservers.is_empty())
        .replace("NAME", &name)
        .replace("URLS", &urls.join(","));
    // The components use any API server that listens, so their probes must too.
    if let (Capability::Scheduling | Capability::Controllers, Some(server)) =
        (capability, cluster.apiservers.iter().find(|server| server.process.alive))
    {
        line = line.replace("kubectl ", &format!("kubectl --server {} ", server.url));
    }
    let succeeded = page.succeeds(&line);
    // A verdict holds if nothing changes.
    model(page)
        .of(capability)
        .filter(|after| (after.works, &after.reason) == (before.works, &before.reason))?;
    expect(
        succeeded == (before.works == Works::Yes),
        format!("{before:?}, but `{line}` prints {:?}", page.output),
    )
}

/// Compares the static Pods with crictl's list, and the others with the API's, once that has caught up.
pub fn running_pods(page: &mut Page) -> Verdict {
    let before = model(page);
    let (worker, hosts) = before.nodes.split_first()?;
    let count = |page: &mut Page, list: &str| page.output_of(list).matches(" Running ").count();
    let mut agrees = count(page, "crictl ps") == hosts.iter().map(|host| host.count).sum::<usize>();
    if agrees && !before.is_degraded() {
        page.wait(70_000);
        agrees = count(page, "kubectl get pods") == worker.count;
    }
    (model(page) == before).then_some(())?;
    expect(agrees, format!("{:?}, but the terminal prints {:?}", before.nodes, page.output))
}

/// Waits for the scheduler and the controllers to return by themselves, for longer than the longest back-off.
pub fn recovery(page: &mut Page) -> Verdict {
    for _ in 0..40 {
        let now = model(page);
        let has_node = now.nodes.first()?.state != NodeState::KubeletDown;
        now.of(Capability::Writes).filter(|writes| writes.works == Works::Yes || writes.wait.is_some())?;
        let is_pending = now.rows.iter().any(|(_, verdict)| match verdict.reason {
            Reason::LeaseLost(_)
            | Reason::AwaitsLease(_)
            | Reason::AcquireFailed(_)
            | Reason::CannotList(_)
            | Reason::CannotAcquire(_)
            | Reason::NotWatching(_)
            | Reason::CannotWrite(_) => verdict.works == Works::No,
            Reason::NoNodes => has_node,
            _ => false,
        });
        if !is_pending {
            return Some(Ok(()));
        }
        page.wait(10_000);
    }
    let now = model(page);
    now.of(Capability::Writes).filter(|writes| writes.works == Works::Yes)?;
    Some(Err(format!("after 400 s: {:?}", now.rows)))
}
