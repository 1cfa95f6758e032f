//! Runs a command in a static Pod's container, for `kubectl exec`.
//!
//! The command sees the container's volumes and variables. It has none of the terminal's, so etcdctl needs its
//! certificate flags. etcd's image has no Unix tools, and the others have no shell either.

use super::etcdctl::with_hints;
use crate::static_pod::{Attempt, KILLED, StaticPod};
use apiserver::Query;
use bytes::Bytes;
use futures::{FutureExt, select_biased};
use kube_client::remotecommand::{Message, UPGRADE};
use shell::{Cmd, CommandResult, Exit, Fs, Io, NoHost, Output, ParseError, Shell, command};
use sim::{Conn, Process};
use std::rc::Rc;
use wire::http::Response;

/// The programs in etcd's image.
const PROGRAMS: [&str; 4] = ["etcd", "etcdctl", "etcdutl", "sh"];
const HINT: &str = "etcd's image has only etcd, etcdctl, etcdutl and sh; run other programs outside the Pod";

/// Upgrades `conn`, and runs the command in `query` until it ends, the client disconnects or the container exits.
pub(super) async fn serve(
    process: &Process,
    fs: &Fs,
    pod: &StaticPod,
    attempt: &Attempt,
    query: &Query,
    conn: &Conn,
) {
    // A failure to send means that the client has disconnected, which `forward_input` notices.
    let output = |message: fn(Bytes) -> Message| {
        let conn = conn.clone();
        Output::sink(move |data| _ = conn.send_now(message(Bytes::copy_from_slice(data)).encode(), None))
    };
    let headers = UPGRADE.map(|(name, value)| (name.into(), value.into())).into();
    let _ = conn.send_now(Response { headers, ..Response::new(101) }.encode(), None);
    let (input, stdin) = shell::pipe();
    let io = Io { stdin, stdout: output(Message::Stdout), stderr: output(Message::Stderr) };
    let shell = container_shell(process, fs, pod, attempt);
    let status = select_biased! {
        () = attempt.exited().fuse() => KILLED,
        () = forward_input(conn, input).fuse() => return,
        result = run(&shell, pod, query, &io).fuse() => result.unwrap_or_else(|Exit(status)| status),
    };
    let _ = conn.send_now(Message::Exit(status).encode(), None);
    conn.close();
}

/// Returns when the client has disconnected.
async fn forward_input(conn: &Conn, mut input: Output) {
    while let Some(frame) = conn.recv().await {
        match Message::decode(&frame.body) {
            Some(Message::Stdin(data)) => _ = input.write(data).await, // the command may have stopped reading
            _ => input = Output::null(),
        }
    }
}

fn container_shell(process: &Process, fs: &Fs, pod: &StaticPod, attempt: &Attempt) -> Shell {
    let mut commands = crate::commands();
    for (_, run) in commands.iter_mut().filter(|(name, _)| !PROGRAMS.contains(name)) {
        *run = command!(not_in_image);
    }
    if pod.host() != crate::ApiServerInstance(0).host() {
        commands.insert("etcdctl", command!(etcdctl_on_shared_loopback));
    } else {
        commands.insert("etcdctl", command!(with_hints));
    }
    let shell = Shell::new(process, fs, Rc::new(commands), Rc::new(NoHost));
    let container = attempt.container.clone();
    container.create_root(fs);
    shell.export("HOSTNAME", &pod.host());
    container.env.iter().for_each(|(name, value)| shell.export(name, value));
    shell.enter_container(move |path| container.host_path(path));
    shell
}

async fn not_in_image(cmd: Cmd) -> CommandResult {
    cmd.fail(127, &format!("command not found ({HINT})")).await
}

/// Warns if etcdctl is about to reach the first member, where a real Pod would reach its own.
async fn etcdctl_on_shared_loopback(cmd: Cmd) -> CommandResult {
    let variable = cmd.env.get("ETCDCTL_ENDPOINTS").map(|value| format!(" --endpoints={value}"));
    let line = cmd.args.join(" ") + &variable.unwrap_or_default();
    if !line.contains("--endpoints") || line.contains("127.0.0.1:") || line.contains("localhost:") {
        cmd.err(
            "not modelled here: a loopback network for each host (127.0.0.1 is m1, 127.0.0.2 is m2, …)\n",
        )
        .await?;
    }
    with_hints(cmd).await
}

async fn run(shell: &Shell, pod: &StaticPod, query: &Query, io: &Io) -> CommandResult {
    let words: Vec<String> = query.all("command").map(str::to_owned).collect();
    let path = query.text("command");
    let program = path.rsplit('/').next().unwrap_or_default();
    if pod.program() != "etcd" {
        io.stderr
            .line(&format!(
                "not modelled here: kubectl exec in {}'s Pod (its image has no shell)",
                pod.program()
            ))
            .await?;
        return Ok(127);
    }
    if !PROGRAMS.contains(&program) {
        io.stderr.line(&format!("exec: {path:?}: executable file not found in $PATH ({HINT})")).await?;
        return Ok(127);
    }
    if program == "sh" && words.len() == 1 {
        return interact(shell, query.flag("tty"), io).await;
    }
    Ok(shell.run_text("\"$@\"", "sh", words, io).await)
}

/// Runs each command as soon as it is complete.
async fn interact(shell: &Shell, prompts: bool, io: &Io) -> CommandResult {
    let mut text = String::new();
    loop {
        if prompts {
            io.stdout.write(if text.is_empty() { "sh-5.2# " } else { "> " }).await?;
        }
        let Some(line) = io.stdin.line().await else { return Ok(shell.status()) };
        text += String::from_utf8_lossy(&line).trim_end_matches('\n');
        text.push('\n');
        if !matches!(shell::parse_typed(&text), Err(ParseError::Incomplete(_)))
            && let (status, true) = shell.run(&core::mem::take(&mut text), io).await
        {
            return Ok(status);
        }
    }
}
