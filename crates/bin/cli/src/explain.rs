//! `etcdscope run --explain`: what Overview says about each request, as JSON lines in English.

use cluster::World;
use i18n::{Lang, T};
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Serialize)]
struct Line {
    /// The command line that sent the request, after expansion.
    command: String,
    /// The same for all requests of one run of that command.
    run: Option<Run>,
    /// The method and target, or etcdctl's command and operands.
    request: String,
    outcome: String,
    /// The revision that holds the request's write.
    revision: Option<i64>,
    phases: Vec<Phase>,
}

#[derive(Clone, Serialize)]
struct Run {
    /// From 1.
    id: u64,
    /// `success`, `failure`, `negative`, `interrupted`, `unknown`, `not-modelled` or `running`.
    mark: &'static str,
    /// The headline.
    result: String,
}

#[derive(Serialize)]
struct Phase {
    name: String,
    state: &'static str,
    /// The words at the phase's stop in the diagram.
    label: String,
    summary: String,
    /// The message with which the request failed here.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

/// Lets the cluster finish its requests, and returns one line for each that a command sent.
pub fn lines(world: &World) -> String {
    let t = T(Lang::En);
    explain::settle(world);
    let (mut out, summaries, mut runs) =
        (String::new(), explain::command::SummaryCache::default(), BTreeMap::new());
    for trace in explain::user_requests(world) {
        let e = explain::request(world, &trace);
        let phases = e.phases.iter().map(|report| Phase {
            name: t.s(i18n::terms::phase(report.phase)).into(),
            state: report.state.id(),
            label: i18n::conclusion::label(t, report),
            summary: i18n::conclusion::phase(t, &e, report).text(t),
            error: report.failure.as_ref().and_then(|failure| failure.message()).map(str::to_owned),
        });
        let run = trace.run.as_ref().map(|run| {
            let describe = || {
                let e = explain::command::explain(world, run, 0, &summaries);
                Run { id: e.run, mark: e.mark.id(), result: i18n::command::headline(t, &e) }
            };
            runs.entry(run.id()).or_insert_with(describe).clone()
        });
        let line = Line {
            run,
            command: trace.run.as_ref().map_or(e.client.clone(), |run| shell::command_line(&run.args)),
            request: format!("{} {}", trace.request.verb(), explain::request_trace::full_target(&trace)),
            outcome: i18n::outcome::sentence(t, &e),
            revision: e.outcome.stored_at(),
            phases: phases.collect(),
        };
        out += &serde_json::to_string(&line).expect("strings and numbers are serializable");
        out.push('\n');
    }
    out
}
