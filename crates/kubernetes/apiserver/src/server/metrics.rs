//! Request metrics.

use super::ApiServer;
use crate::endpoints::{APPLY, Call};
use std::time::Duration;

impl ApiServer {
    pub(super) fn count_inflight(&self, mutating: bool, long: bool, by: i64) {
        if long {
            return;
        }
        let (mut writes, mut reads) = self.inflight.get();
        if mutating {
            writes += by;
        } else {
            reads += by;
        }
        self.inflight.set((writes, reads));
        for (kind, n) in [("mutating", writes), ("readOnly", reads)] {
            let labels = vec![("request_kind", kind.to_owned())];
            self.deps.env.metrics.set("apiserver_current_inflight_requests", labels, n as f64);
        }
    }

    pub(super) fn count_request(&self, call: &Call, code: u16, took: Duration) {
        let info = &call.info;
        let verb = match info.verb.as_str() {
            "create" => "POST",
            "update" => "PUT",
            "patch" if call.req.header("content-type") == Some(APPLY) => "apply",
            v => v,
        }
        .to_uppercase();
        let scope = match (info.name.is_empty() && info.verb != "create", info.namespace.is_empty()) {
            (false, _) => "resource",
            (true, false) => "namespace",
            (true, true) if info.is_resource => "cluster",
            _ => "",
        };
        let dry = call.query.text("dryRun").to_owned();
        let labels = vec![
            ("component", "apiserver".to_owned()),
            ("dry_run", dry),
            ("group", info.group.clone()),
            ("resource", info.resource.clone()),
            ("scope", scope.to_owned()),
            ("subresource", if info.is_resource { info.subresource.clone() } else { info.path.clone() }),
            ("verb", verb),
            ("version", info.version.clone()),
        ];
        let mut with_code = labels.clone();
        with_code.insert(0, ("code", code.to_string()));
        self.deps.env.metrics.inc("apiserver_request_total", with_code);
        if !info.long_running() {
            self.deps.env.metrics.observe_duration("apiserver_request_duration_seconds", labels, took);
        }
    }
}
