//! Commands that are about the command line itself: `help`, `completion`, `plugin list`.

use crate::flags::Spec;
use crate::{Call, RunResult};
use apimachinery::json::go_quote;

pub(crate) const COMPLETION: &[Spec] = &[];

/// `kubectl completion SHELL`: code for the shell here, which completes kubectl's words without any.
pub(crate) async fn completion(call: &Call) -> RunResult {
    let usage = |text: &str| Err(call.usage(text));
    match call.flags.args.as_slice() {
        [] => usage("Shell not specified."),
        [shell] if ["bash", "zsh", "fish", "powershell"].contains(&shell.as_str()) => {
            let code = "\n# The terminal completes the words of kubectl by itself: there is nothing to set up.\n\
                        __start_kubectl() { :; }\n";
            call.cmd.out(code).await?;
            Ok(0)
        }
        [shell] => usage(&format!("Unsupported shell type {}.", go_quote(shell))),
        _ => usage("Too many arguments. Expected only the shell type."),
    }
}
