//! `sh`.

use shell::{Cmd, CommandResult};

/// `sh -c TEXT [NAME ARG…]`, `sh FILE [ARG…]`, `sh` (reads its input).
pub(crate) async fn sh(cmd: Cmd) -> CommandResult {
    let mut flags = String::new();
    let mut args = cmd.args.iter().cloned().collect::<std::collections::VecDeque<String>>();
    while let Some(flag) = args.front().filter(|a| a.len() > 1 && a.starts_with(['-', '+'])).cloned() {
        args.pop_front();
        if flag == "--" {
            break;
        }
        match flag.as_str() {
            "-o" | "+o" => {
                if let Some(name) = args.pop_front() {
                    flags.push_str(&format!("set {flag} {name}; "));
                }
            }
            "--version" => {
                cmd.out("GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n").await?;
                return Ok(0);
            }
            "--login" | "--norc" | "--noprofile" | "--posix" => {}
            long if long.starts_with("--") => {
                return cmd.fail(2, &format!("{long}: invalid option")).await;
            }
            short => {
                let letters: String = short[1..].chars().filter(|c| !"clis".contains(*c)).collect();
                if let Some(bad) = letters.chars().find(|c| !"aefnuvxCo".contains(*c)) {
                    return cmd.fail(2, &format!("-{bad}: invalid option")).await;
                }
                let option = letters.contains('o').then(|| args.pop_front()).flatten();
                let letters: String = letters.chars().filter(|c| *c != 'o').collect();
                if !letters.is_empty() {
                    flags.push_str(&format!("set -{letters}; "));
                }
                if let Some(name) = option {
                    flags.push_str(&format!("set -o {name}; "));
                }
                if short.contains('c') {
                    let Some(text) = args.pop_front() else {
                        return cmd.fail(2, "-c: option requires an argument").await;
                    };
                    let name = args.pop_front().unwrap_or_else(|| cmd.name.clone());
                    return Ok(cmd
                        .shell
                        .run_program(&flags, "-c: ", &text, &name, args.into(), &cmd.io)
                        .await);
                }
            }
        }
    }
    match args.pop_front() {
        Some(file) if file != "-" => {
            let text = match cmd.fs().read(&cmd.path(&file)) {
                Ok(data) => String::from_utf8_lossy(&data).into_owned(),
                Err(error) => return cmd.fail(127, &format!("{file}: {error}")).await,
            };
            Ok(cmd.shell.run_program(&flags, "", &text, &file, args.into(), &cmd.io).await)
        }
        _ => {
            let text = String::from_utf8_lossy(&cmd.io.stdin.read_all().await).into_owned();
            let name = cmd.name.clone();
            Ok(cmd.shell.run_program(&flags, "", &text, &name, args.into(), &cmd.io).await)
        }
    }
}
