//! `kms-plugin`: controls the cluster's KMS plugin. A real plugin has no such command; its keys are managed in the KMS.

use base64::Engine;
use gocompat::time::{format_std_duration, parse_std_duration};
use kms::{ENDPOINT, Plugin};
use shell::{Cmd, CommandResult};
use sim::Duration;

const USAGE: &str = "\
Usage: kms-plugin COMMAND

  status           Show the state of the plugin and its key encryption keys (KEKs)
  rotate [KEY]     Add a KEK and make it the current one. KEY is 32 bytes in base64; the default is random
  destroy KEY_ID   Delete an old KEK permanently
  stop, start      Stop or start the plugin. Its KEKs are kept
  delay DURATION   Wait this long before each response, at most 1h
  healthz TEXT     Set the health that the plugin reports. Anything but \"ok\" is unhealthy
";
const MAX_DELAY: Duration = Duration::from_secs(3600);

/// `kms-plugin`
pub(super) async fn kms_plugin(cmd: Cmd) -> CommandResult {
    let args: Vec<&str> = cmd.args.iter().map(String::as_str).collect();
    if !matches!(args[..], [] | ["status" | "help" | "--help" | "-h"]) {
        cmd.sim().record_change();
    }
    let (text, status) = match run(&Plugin::new(cmd.sim()), &args) {
        Some(Ok(text)) => return cmd.out(text).await.map(|()| 0),
        Some(Err(error)) => (format!("kms-plugin: {error}\n"), 1),
        None => (USAGE.to_owned(), 2),
    };
    cmd.err(text).await.map(|()| status)
}

/// Returns the output or the error of a subcommand, or `None` if the arguments are not one.
fn run(plugin: &Plugin, args: &[&str]) -> Option<Result<String, String>> {
    Some(match args {
        ["help" | "--help" | "-h"] => Ok(USAGE.to_owned()),
        _ if plugin.key_ids().is_empty() => {
            Err("this cluster has no kube-apiserver, and so no plugin".to_owned())
        }
        ["status"] => Ok(status(plugin)),
        ["rotate"] => Ok(format!("{} is now the current key\n", plugin.rotate(None))),
        ["rotate", key] => {
            let key = base64::engine::general_purpose::STANDARD
                .decode(key)
                .ok()
                .and_then(|key| key.try_into().ok());
            let id = key
                .map(|key| plugin.rotate(Some(key)))
                .ok_or("the key must be 32 bytes in base64".to_owned());
            id.map(|id| format!("{id} is now the current key\n"))
        }
        ["destroy", id] => {
            plugin.destroy(id).map(|()| format!("{id} destroyed\n")).map_err(|e| e.to_string())
        }
        ["stop"] => {
            plugin.process().stop();
            Ok("kms-plugin stopped\n".to_owned())
        }
        ["start"] => {
            plugin.start();
            Ok("kms-plugin started\n".to_owned())
        }
        ["delay", text] => parse_std_duration(text).and_then(|delay| match delay > MAX_DELAY {
            true => Err("the delay must be at most 1h".to_owned()),
            false => {
                plugin.set_delay(delay);
                Ok(String::new())
            }
        }),
        ["healthz", text] => {
            plugin.set_healthz(text);
            Ok(String::new())
        }
        _ => return None,
    })
}

fn status(plugin: &Plugin) -> String {
    let state = match plugin.process() {
        process if !process.alive() => "stopped",
        process if process.paused() => "paused",
        _ => "running",
    };
    format!(
        "State:        {state}\nEndpoint:     {ENDPOINT}\nHealth:       {}\nDelay:        {}\nCurrent key:  {}\nKeys:         {}\n",
        plugin.healthz(),
        format_std_duration(plugin.delay()),
        plugin.current_key_id(),
        plugin.key_ids().join(" ")
    )
}
