//! Descriptions of Jobs and CronJobs.

use super::Describer;
use super::common::{date, int, plain, truth};
use super::pod::template;
use super::prefix_writer::PrefixWriter;
use crate::errors::KubectlError;
use apimachinery::duration::human;
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use apimachinery::time::Time;

fn selector(s: Option<&Json>) -> String {
    match Selector::from_json(s) {
        Ok(s) => s.to_string(),
        Err(e) => format!("Failed to get selector: {e}"),
    }
}

/// Truncates a long list of completed indexes at a comma.
fn indexes(all: &str) -> String {
    match all.get(50..).and_then(|rest| rest.find(',')) {
        _ if all.is_empty() => "<none>".into(),
        Some(i) => format!("{}...", &all[..=50 + i]),
        None => all.into(),
    }
}

pub(crate) async fn job(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        let value = |path: &str| o.at(path).map(|v| plain(Some(v)));
        w.name(o);
        w.row(0, "Selector", selector(o.at("spec.selector")));
        w.labels_and_annotations(o);
        w.controller(o);
        w.some(0, "Parallelism", value("spec.parallelism"));
        w.row(0, "Completions", value("spec.completions").unwrap_or("<unset>".into()));
        w.some(0, "Completion Mode", value("spec.completionMode"));
        w.some(0, "Suspend", value("spec.suspend"));
        w.some(0, "Backoff Limit", value("spec.backoffLimit"));
        w.some(0, "TTL Seconds After Finished", value("spec.ttlSecondsAfterFinished"));
        let time = |path: &str| Time::parse(o.str_at(path)).ok().map(|t| t.unix_nanos());
        let (start, end) = (time("status.startTime"), time("status.completionTime"));
        w.some(0, "Start Time", start.map(|_| date(o, "status.startTime")));
        w.some(0, "Completed At", end.map(|_| date(o, "status.completionTime")));
        w.some(0, "Duration", start.zip(end).map(|(s, e)| human((e - s) / 1_000_000_000)));
        w.some(0, "Active Deadline Seconds", value("spec.activeDeadlineSeconds").map(|s| format!("{s}s")));
        let ready = value("status.ready").map_or(String::new(), |r| format!(" ({r} Ready)"));
        let n = |f: &str| int(o, f);
        let pods = format!(
            "{} Active{ready} / {} Succeeded / {} Failed",
            n("status.active"),
            n("status.succeeded"),
            n("status.failed")
        );
        w.row(0, "Pods Statuses", pods);
        if o.str_at("spec.completionMode") == "Indexed" {
            w.row(0, "Completed Indexes", indexes(o.str_at("status.completedIndexes")));
        }
        template(w, o.at("spec.template"));
    };
    a.simple(write).await
}

pub(crate) async fn cron_job(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        let value = |path: &str| o.at(path).map_or("<unset>".into(), |v| plain(Some(v)));
        w.head(o);
        w.row(0, "Schedule", o.str_at("spec.schedule"));
        w.row(0, "Concurrency Policy", o.str_at("spec.concurrencyPolicy"));
        w.row(0, "Suspend", o.bool_at("spec.suspend").map_or("<unset>", truth));
        w.row(0, "Time Zone", value("spec.timeZone"));
        w.row(0, "Successful Job History Limit", value("spec.successfulJobsHistoryLimit"));
        w.row(0, "Failed Job History Limit", value("spec.failedJobsHistoryLimit"));
        let deadline = o.int_at("spec.startingDeadlineSeconds").map(|s| format!("{s}s"));
        w.row(0, "Starting Deadline Seconds", deadline.unwrap_or("<unset>".into()));
        let job = |f: &str| format!("spec.jobTemplate.spec.{f}");
        let of = o.at(&job("selector"));
        w.row(0, "Selector", of.map_or("<unset>".into(), |s| selector(Some(s))));
        w.row(0, "Parallelism", value(&job("parallelism")));
        w.row(0, "Completions", value(&job("completions")));
        w.some(
            0,
            "Active Deadline Seconds",
            o.int_at(&job("activeDeadlineSeconds")).map(|s| format!("{s}s")),
        );
        template(w, o.at(&job("template")));
        let last = o.at("status.lastScheduleTime").map(|_| date(o, "status.lastScheduleTime"));
        w.row(0, "Last Schedule Time", last.unwrap_or("<unset>".into()));
        let active: Vec<&str> = o.items_at("status.active").iter().map(|j| j.str_at("name")).collect();
        w.row(0, "Active Jobs", if active.is_empty() { "<none>".into() } else { active.join(", ") });
    };
    a.simple(write).await
}
