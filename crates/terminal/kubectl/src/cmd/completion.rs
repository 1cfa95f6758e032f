//! Commands that are about the command line itself: `help`, `completion`, `plugin list`.

use super::flags::{Spec, Takes};
use super::{Call, Done, Fail, help, table};
use apimachinery::json::go_quote;

pub(crate) const COMPLETION: &[Spec] = &[];
pub(crate) const PLUGINS: &[Spec] = &[("name-only", ' ', Takes::Switch)];

/// `kubectl help [command]`
pub(crate) async fn about(call: &Call) -> Done {
    let words = &call.flags.args;
    let (command, rest) = table::find(words);
    let text = help::text(command);
    if rest.is_empty() {
        call.cmd.out(text).await?;
        return Ok(0);
    }
    call.note(format!("Unknown help topic [`{}`]\n", words.join("` `"))).await?;
    call.cmd.err(text.split_once('\n').map_or("", |t| t.1).to_owned()).await?;
    Ok(0)
}

/// `kubectl completion SHELL`: code for the shell here, which completes kubectl's words without any.
pub(crate) async fn completion(call: &Call) -> Done {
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

/// `kubectl plugin list`
pub(crate) async fn plugins(_: &Call) -> Done {
    // Programs cannot be installed here.
    Err(Fail::error("unable to find any kubectl plugins in your PATH"))
}
