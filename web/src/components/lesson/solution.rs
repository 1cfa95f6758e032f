//! Renders the inputs of a step's solution.

use protocol::{Fault, Input};
use trace::Stage;
use yew::prelude::*;

use i18n::T;

/// Renders a command as typed, and any other input as the path to its button.
pub fn input(t: T, input: &Input) -> Html {
    let code = |text: &str| html! { <code lang="en" class="cmd">{ text.trim_end() }</code> };
    let leader =
        |name: &str| if name == "leader" { t.s("role.leader").to_string() } else { name.to_string() };
    let fault = |target: String, key| {
        let place = t.s(if target.starts_with("kube-apiserver") { "servers.one" } else { "view.raft" });
        format!("{place} › {target} › {}", t.s(key))
    };
    let encryption = |server: &Option<usize>| {
        let server = server.map(|index| format!(" › {} {}", t.s("servers.one"), index + 1));
        format!("{}{}", t.s("view.encryption"), server.unwrap_or_default())
    };
    let reflector = |process: &Option<String>, action: &str| {
        let process = process.as_ref().map(|name| format!(" › {name}"));
        format!("{}{} › {action}", t.s("view.cache"), process.unwrap_or_default())
    };
    let guarantees =
        |control: String| format!("{} › {} › {control}", t.s("view.raft"), t.s("raft.tab.guarantees"));
    let (place, text) = match input {
        Input::TermLine { term: 1, line } => (String::new(), code(line)),
        Input::TermLine { term, line } => (t.f("terminal.name", &[("n", term.to_string())]), code(line)),
        Input::TermInterrupt { term } => (t.f("terminal.name", &[("n", term.to_string())]), code("^C")),
        Input::WriteFile { path, data } => (path.clone(), code(&String::from_utf8_lossy(data))),
        Input::Encryption { config: Some(config), server } => (encryption(server), code(config)),
        Input::Encryption { config: None, server } => {
            (format!("{} › {}", encryption(server), t.s("encryption.off")), Html::default())
        }
        Input::Fault(f) => {
            let place = match f {
                Fault::Crash { process } => fault(leader(process), "fault.crash"),
                Fault::Restart { process } => fault(leader(process), "fault.restart"),
                Fault::Pause { process } => fault(leader(process), "fault.pause"),
                Fault::Resume { process } => fault(leader(process), "fault.resume"),
                Fault::Cut { from, to, .. } => fault(format!("{from} → {to}"), "fault.cut"),
                Fault::Heal { from, to, .. } => fault(format!("{from} → {to}"), "fault.heal"),
                Fault::StopHost { host } => {
                    format!("{} › {host} › {}", t.s("cluster.title"), t.s("host.stop"))
                }
                Fault::StartHost { host } => {
                    format!("{} › {host} › {}", t.s("cluster.title"), t.s("host.start"))
                }
                _ => return Html::default(),
            };
            (place, Html::default())
        }
        Input::Safeguard { safeguard, enabled } => {
            let name = t.f(&format!("safeguard.{}", safeguard.name()), &[]);
            let state = if *enabled { t.s("safeguard.on") } else { t.s("safeguard.off") };
            (guarantees(format!("{name}: {state}")), Html::default())
        }
        Input::Workload(action) => {
            (guarantees(t.f(&format!("workload.{}", action.name()), &[])), Html::default())
        }
        Input::Hold { stage: Stage::Reflector, process, .. } => {
            (reflector(process, t.s("cache.hold.server")), Html::default())
        }
        Input::Release { stage: Stage::Reflector, process, .. } => {
            (reflector(process, t.s("hold.release")), Html::default())
        }
        Input::Hold { stage, .. } => (t.f("hold.hold", &[("stage", stage.name().into())]), Html::default()),
        Input::Release { stage, .. } => (format!("{}: {}", stage.id(), t.s("hold.release")), Html::default()),
        _ => return Html::default(),
    };
    html! { <li>if !place.is_empty() { <span>{ place }</span> }{ text }</li> }
}
