//! `systemctl status` and `systemctl restart`, for the kubelet.

use super::not_modelled;
use crate::control_plane::ControlPlane;
use shell::{Cmd, CommandResult, strftime};

/// The exit status of `status` for a unit that is not running.
const INACTIVE: i32 = 3;

/// `systemctl`
pub(super) async fn systemctl(cmd: Cmd) -> CommandResult {
    let Some(control_plane) = ControlPlane::kubeadm(cmd.sim()) else {
        return not_modelled(&cmd, "systemctl in the basic profile (use ps aux, or the kubeadm profile)")
            .await;
    };
    let words = cmd.args.iter().filter(|arg| !["--no-pager", "-l", "--full"].contains(&arg.as_str()));
    match words.map(|word| word.trim_end_matches(".service")).collect::<Vec<_>>()[..] {
        // There are no unit files that could have changed.
        ["daemon-reload"] => Ok(0),
        ["restart", "kubelet"] => {
            control_plane.restart_kubelets();
            Ok(0)
        }
        ["status", "kubelet"] => status(&cmd, &control_plane).await,
        [_, unit] if control_plane.pods.iter().any(|pod| pod.program() == unit) => {
            let hint = format!(
                "it is a static Pod: see crictl ps, and move /etc/kubernetes/manifests/{unit}.yaml away to stop it"
            );
            cmd.err(format!("Unit {unit}.service could not be found ({hint}).\n")).await.map(|()| 4)
        }
        _ => not_modelled(&cmd, &format!("{} (use systemctl status or restart kubelet)", cmd.line())).await,
    }
}

/// Prints the unit's state, and why each static Pod that has failed is down.
async fn status(cmd: &Cmd, control_plane: &ControlPlane) -> CommandResult {
    let unit = "kubelet.service - kubelet: The Kubernetes Node Agent\n     Loaded: loaded";
    let Some(kubelet) = control_plane.kubelet() else {
        return cmd.out(format!("○ {unit}\n     Active: inactive (dead)\n")).await.map(|()| INACTIVE);
    };
    let (pid, since) = (kubelet.pid, strftime::format("%a %F %T UTC", kubelet.started));
    let mut out =
        format!("● {unit}\n     Active: active (running) since {since}\n   Main PID: {pid} (kubelet)\n");
    for pod in &control_plane.pods {
        out.extend(
            pod.error()
                .map(|error| format!("\n{} kubelet: {} is down: {error}\n", pod.host(), pod.program())),
        );
    }
    cmd.out(out).await.map(|()| 0)
}
