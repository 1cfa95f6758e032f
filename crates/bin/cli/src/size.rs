//! `etcdscope size`: measures a cluster under a synthetic load and projects the growth of its database.

mod table;

use crate::{output, progress};
use protocol::sizing::{MEMORY_LIMIT, Parameter, Parameters, Plan, Report, Tier, Update};
use serde::Serialize;

/// Simulation events between two progress reports.
const SLICE: u32 = 200_000;

/// Numbers are parsed by [`Parameters::parse`], whose error names the limit.
#[derive(clap::Args)]
#[command(allow_negative_numbers = true, args_override_self = true)]
pub struct Options {
    /// The preset that the other flags change: 50 nodes and 1,000 Pods, 200 and 5,000, or 1,000 and 50,000
    #[arg(long, default_value = "small")]
    tier: TierName,
    /// csv has the measured time series
    #[arg(long, default_value = "table")]
    format: Format,
    /// Nodes, each with a Pod watch and a Lease that is renewed every 10 s
    #[arg(long, value_name = "N")]
    nodes: Option<String>,
    /// Pods of about 2 KB
    #[arg(long, value_name = "N")]
    pods: Option<String>,
    /// Percentage of the Pods replaced per minute [default: 1]
    #[arg(long, value_name = "N")]
    pod_churn_percent: Option<String>,
    /// Updates of 4 KB ConfigMaps per minute [default: one per ten nodes]
    #[arg(long, value_name = "N")]
    configmap_updates: Option<String>,
    /// Updates of 2 KB Secrets per minute [default: 0]
    #[arg(long, value_name = "N")]
    secret_updates: Option<String>,
    /// Clients that watch all Pods, in addition to the nodes [default: 0]
    #[arg(long, value_name = "N")]
    watchers: Option<String>,
    /// Custom resources [default: 0]
    #[arg(long, value_name = "N")]
    custom_resources: Option<String>,
    /// The size of the data in each custom resource [default: 4096]
    #[arg(long, value_name = "N")]
    custom_resource_bytes: Option<String>,
    /// etcd members: 1 to 5 [default: 3, or 5 in the large tier]
    #[arg(long, value_name = "N")]
    members: Option<String>,
    /// The duration of an fsync [default: 1]
    #[arg(long, value_name = "N")]
    disk_latency_ms: Option<String>,
    /// The compaction interval; 0 disables compaction [default: 5]
    #[arg(long, value_name = "N")]
    compaction_minutes: Option<String>,
    /// etcd's backend quota [default: 2048]
    #[arg(long, value_name = "N")]
    quota_mib: Option<String>,
    /// Virtual time to measure for [default: 10]
    #[arg(long, value_name = "N")]
    duration_minutes: Option<String>,
    /// Whether the API server has watch caches
    #[arg(long, value_name = "BOOL", default_value_t = true, action = clap::ArgAction::Set)]
    watch_cache: bool,
    /// The memory that the run may use
    #[arg(long, value_name = "N", default_value_t = MEMORY_LIMIT >> 20)]
    #[arg(value_parser = clap::value_parser!(u64).range(128..=1 << 20))]
    memory_limit_mib: u64,
    /// If the run would not fit in memory, measure a smaller cluster and project the requested one
    #[arg(long)]
    project: bool,
}

#[derive(clap::ValueEnum, Clone, Copy)]
enum TierName {
    Small,
    Medium,
    Large,
}

#[derive(clap::ValueEnum, Clone, Copy)]
enum Format {
    Table,
    Json,
    Csv,
}

/// The `json` format. The first fields describe the cluster that was measured.
#[derive(Serialize)]
struct Json<'a> {
    nodes: u32,
    pods: u32,
    db_size_bytes: u64,
    #[serde(flatten)]
    report: &'a Report,
}

impl Options {
    fn text(&self, parameter: Parameter) -> &Option<String> {
        match parameter {
            Parameter::Nodes => &self.nodes,
            Parameter::Pods => &self.pods,
            Parameter::PodChurnPercent => &self.pod_churn_percent,
            Parameter::ConfigMapUpdates => &self.configmap_updates,
            Parameter::SecretUpdates => &self.secret_updates,
            Parameter::Watchers => &self.watchers,
            Parameter::CustomResources => &self.custom_resources,
            Parameter::CustomResourceBytes => &self.custom_resource_bytes,
            Parameter::Members => &self.members,
            Parameter::DiskLatencyMs => &self.disk_latency_ms,
            Parameter::CompactionMinutes => &self.compaction_minutes,
            Parameter::QuotaMib => &self.quota_mib,
            Parameter::DurationMinutes => &self.duration_minutes,
        }
    }

    fn plan(&self) -> Result<Plan, String> {
        let mut parameters = Tier::ALL[self.tier as usize].parameters();
        parameters.watch_cache = self.watch_cache;
        for parameter in Parameter::ALL {
            if let Some(text) = self.text(parameter) {
                parameters.parse(parameter, text).map_err(|error| format!("--{error}, not {text:?}"))?;
            }
        }
        if self.configmap_updates.is_none() {
            parameters.configmap_updates = Parameters::usual_configmap_updates(parameters.nodes);
        }
        let plan = Plan::new(parameters, self.memory_limit_mib << 20);
        if plan.divisor > 1 && !self.project {
            return Err(format!(
                "this run needs about {} MiB of memory, and the limit is {} MiB\n\
                 Use --project to measure a cluster {} times smaller and project this one, or raise --memory-limit-mib.",
                parameters.memory_estimate() >> 20,
                self.memory_limit_mib,
                plan.divisor,
            ));
        }
        Ok(plan)
    }
}

/// Prints the report. Reaching the quota is a result, not an error.
pub fn run(options: &Options) -> Result<(), String> {
    let mut run = sizing::SizingRun::start(options.plan()?)?;
    let (report, csv) = loop {
        match run.advance(SLICE) {
            Update::Running(run) => progress::show(|| format!("Measuring: {} %", run.percent)),
            Update::Done { report, csv } => break (report, csv),
        }
    };
    progress::clear();
    let text = match options.format {
        Format::Table => table::report(&report),
        Format::Csv => csv,
        Format::Json => {
            let Parameters { nodes, pods, .. } = report.measured.parameters;
            let json =
                Json { nodes, pods, db_size_bytes: report.measured.summary.db_size_bytes, report: &report };
            serde_json::to_string_pretty(&json).map_err(|error| error.to_string())? + "\n"
        }
    };
    output::print(&text)
}
