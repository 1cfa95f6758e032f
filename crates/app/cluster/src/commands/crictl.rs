//! `crictl ps` and `crictl logs`, for the containers of static Pods. They work without an API server.

use super::not_modelled;
use crate::control_plane::ControlPlane;
use crate::static_pod::{Attempt, LogOptions};
use futures::StreamExt;
use gocompat::pflag::{Flag, FlagSet, FlagType, Flags};
use shell::{Cmd, CommandResult, regexp};
use std::rc::Rc;

const GLOBAL: &[Flag] = &[("runtime-endpoint", 'r', FlagType::String)];
const PS: &[Flag] = &[
    ("all", 'a', FlagType::Bool),
    ("latest", 'l', FlagType::Bool),
    ("name", ' ', FlagType::String),
    ("quiet", 'q', FlagType::Bool),
];
const LOGS: &[Flag] =
    &[("follow", 'f', FlagType::Bool), ("tail", ' ', FlagType::Int), ("timestamps", 't', FlagType::Bool)];
/// The addresses of containerd, which is the only runtime.
const ENDPOINTS: [&str; 2] =
    ["unix:///run/containerd/containerd.sock", "unix:///var/run/containerd/containerd.sock"];
const USAGE: &str = "use crictl ps [-a] [-l] [-q] [--name NAME] or crictl logs [-f] [-t] [--tail N] ID";
const COLUMNS: [&str; 9] =
    ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"];
/// The length of an abbreviated ID.
const SHORT_ID: usize = 13;
/// How many of the other Pods `ps` names.
const MAX_UNLISTED: usize = 5;

/// `crictl`
pub(super) async fn crictl(cmd: Cmd) -> CommandResult {
    let Some(control_plane) = ControlPlane::kubeadm(cmd.sim()) else {
        return not_modelled(
            &cmd,
            "crictl in the basic profile (use ps aux and /var/log, or the kubeadm profile)",
        )
        .await;
    };
    let mut containers: Vec<_> = control_plane.pods.iter().flat_map(|pod| pod.attempts()).collect();
    containers.sort_by_key(|container| -container.started);
    let root = FlagSet { local: &[], global: GLOBAL, normalize: false };
    let is_ps = root.first_positional(&cmd.args).is_some_and(|verb| cmd.args[verb] == "ps");
    let flags = FlagSet { local: if is_ps { PS } else { LOGS }, ..root }.parse(&cmd.args).unwrap_or_default();
    if let Some(endpoint) = flags.global("runtime-endpoint").filter(|given| !ENDPOINTS.contains(given)) {
        return not_modelled(&cmd, &format!("a runtime at {endpoint} (use {})", ENDPOINTS[0])).await;
    }
    match flags.args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["ps"] => ps(&cmd, &flags, containers, &control_plane).await,
        ["logs"] => {
            cmd.fail(1, "ID cannot be empty (crictl ps -a also lists containers that have exited)").await
        }
        ["logs", id] => logs(&cmd, &flags, id, containers).await,
        [verb @ ("stop" | "rm" | "stopp" | "rmp"), ..] => {
            not_modelled(
                &cmd,
                &format!("crictl {verb} (kill the process, as in pkill kube-apiserver, and it restarts)"),
            )
            .await
        }
        _ => not_modelled(&cmd, &format!("{} ({USAGE})", cmd.line())).await,
    }
}

async fn ps(
    cmd: &Cmd,
    flags: &Flags,
    mut containers: Vec<Rc<Attempt>>,
    control_plane: &ControlPlane,
) -> CommandResult {
    let name = match regexp::build(flags.get("name").unwrap_or_default(), regexp::Flags::default()) {
        Ok(name) => name,
        Err(error) => return cmd.fail(1, &error).await,
    };
    containers.retain(|container| name.is_match(container.pod.str_at("spec.containers[0].name").as_bytes()));
    if flags.on("latest") {
        containers.truncate(1);
    } else if !flags.on("all") {
        containers.retain(|container| container.exit().is_none());
    }
    if flags.on("quiet") {
        return cmd
            .out(containers.iter().map(|container| container.id() + "\n").collect::<String>())
            .await
            .map(|()| 0);
    }
    let is_narrowed = !containers.is_empty() && (flags.on("latest") || flags.get("name").is_some());
    let mut rows = vec![COLUMNS.map(str::to_owned).to_vec()];
    for container in containers {
        let field = |path| container.pod.str_at(path).to_owned();
        rows.push(vec![
            container.id()[..SHORT_ID].to_owned(),
            field("spec.containers[0].image"),
            age((cmd.sim().unix_nanos() - container.started) / 1_000_000_000) + " ago",
            if container.exit().is_none() { "Running" } else { "Exited" }.to_owned(),
            field("spec.containers[0].name"),
            container.number.to_string(),
            container.hash[..SHORT_ID].to_owned(),
            field("metadata.name"),
            field("metadata.namespace"),
        ]);
    }
    cmd.out(gocompat::tabwriter::TabWriter::table().format_rows(&rows)).await?;
    if let Some(note) = unlisted(&control_plane.workloads()).filter(|_| !is_narrowed) {
        cmd.err(note).await?;
    }
    Ok(0)
}

/// Names the running Pods that the table lacks, so that they are not taken to be down.
fn unlisted(workloads: &[(String, Vec<String>)]) -> Option<String> {
    let pods =
        workloads.iter().flat_map(|(node, pods)| pods.iter().map(move |pod| format!("{pod} on {node}")));
    let (mut names, count) = (pods.clone().take(MAX_UNLISTED).collect::<Vec<_>>().join(", "), pods.count());
    if count > MAX_UNLISTED {
        names += &format!(" and {} more", count - MAX_UNLISTED);
    }
    (count > 0)
        .then(|| format!("not modelled here: rows for other than static Pods (also running: {names})\n"))
}

fn age(seconds: i64) -> String {
    match seconds {
        ..1 => "Less than a second".into(),
        1 => "1 second".into(),
        2..60 => format!("{seconds} seconds"),
        60..120 => "About a minute".into(),
        120..3600 => format!("{} minutes", seconds / 60),
        3600..5400 => "About an hour".into(),
        _ => format!("{} hours", (seconds + 1800) / 3600),
    }
}

async fn logs(cmd: &Cmd, flags: &Flags, id: &str, mut containers: Vec<Rc<Attempt>>) -> CommandResult {
    containers.retain(|container| container.id().starts_with(id));
    let [container] = containers.as_slice() else {
        let reason =
            if containers.is_empty() { "not found" } else { "multiple IDs found with provided prefix" };
        return cmd
            .fail(1, &format!("container {id:?}: {reason} (crictl ps -a lists the current IDs)"))
            .await;
    };
    let tail = flags.int("tail").and_then(|lines| lines.try_into().ok());
    let mut log = container.read_log(LogOptions {
        follow: flags.on("follow"),
        tail,
        since: None,
        timestamps: flags.on("timestamps"),
    });
    // These programs log to standard error, and crictl keeps the streams apart.
    while let Some(text) = log.next().await {
        cmd.err(text).await?;
    }
    Ok(0)
}
