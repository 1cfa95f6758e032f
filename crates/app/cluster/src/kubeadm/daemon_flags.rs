//! The command lines of the scheduler and the controller manager. Only the flags of leader election can be changed.

use apiserver::UnmodelledSetting;
use controllers::Daemon;
use gocompat::pflag::{Flag, FlagSet, FlagType};
use kube_client::leader_election::Periods;
use sim::Duration;

const LEASE_DURATION: &str = "leader-elect-lease-duration";
const RENEW_DEADLINE: &str = "leader-elect-renew-deadline";
const RETRY_PERIOD: &str = "leader-elect-retry-period";
const FLAGS: &[Flag] = &[
    ("leader-elect", ' ', FlagType::Bool),
    (LEASE_DURATION, ' ', FlagType::Duration),
    (RENEW_DEADLINE, ' ', FlagType::Duration),
    (RETRY_PERIOD, ' ', FlagType::Duration),
];
/// Upstream's client sends at most 20 requests per second. Without a limit, virtual time would all but stop.
const MIN_RETRY_PERIOD: Duration = Duration::from_millis(50);

/// Returns those of kubeadm's flags that the simulation behaves by. The kubeconfig file is built in.
pub(super) fn defaults(daemon: Daemon) -> Vec<String> {
    let kubeconfig =
        format!("--kubeconfig=/etc/kubernetes/{}.conf", daemon.name().trim_start_matches("kube-"));
    let accounts = (daemon == Daemon::Manager).then_some("--use-service-account-credentials=true");
    ["--bind-address=127.0.0.1", &kubeconfig, "--leader-elect=true"]
        .into_iter()
        .chain(accounts)
        .map(String::from)
        .collect()
}

pub(super) struct DaemonFlags {
    /// `None` with `--leader-elect=false`.
    pub election: Option<Periods>,
    pub not_modelled: Vec<UnmodelledSetting>,
}

/// Reads the arguments. The error is the message with which the program exits.
pub(super) fn parse(daemon: Daemon, args: &[String]) -> Result<DaemonFlags, String> {
    let (mut modelled, mut not_modelled) = (Vec::new(), Vec::new());
    // Each chunk is a flag and the words that follow it.
    for words in args.chunk_by(|_, next| !next.starts_with('-')) {
        let text = words.join("=");
        let (name, value) = text.split_once('=').unwrap_or((&text, "true"));
        let flag = name.trim_start_matches('-');
        if flag == name || FLAGS.iter().any(|(known, ..)| *known == flag) {
            modelled.extend_from_slice(words);
        } else if !defaults(daemon).contains(&text) {
            not_modelled.push(UnmodelledSetting { flag: flag.into(), value: value.into() });
        }
    }
    let flags = FlagSet { local: FLAGS, global: &[], normalize: false }.parse(&modelled)?;
    if !flags.args.is_empty() {
        return Err(format!("{:?} does not take any arguments, got {:?}", daemon.name(), flags.args));
    }
    let duration = |name, default| {
        flags.duration(name).map_or(default, |ns| Duration::from_nanos(ns.try_into().unwrap_or(0)))
    };
    let default = Periods::default();
    let periods = Periods {
        lease_duration: duration(LEASE_DURATION, default.lease_duration),
        renew_deadline: duration(RENEW_DEADLINE, default.renew_deadline),
        retry_period: duration(RETRY_PERIOD, default.retry_period),
    };
    let election = flags.bool_or("leader-elect", true).then_some(periods);
    election.iter().try_for_each(Periods::validate)?;
    if election.is_some() && periods.retry_period < MIN_RETRY_PERIOD {
        return Err(format!("not modelled here: --{RETRY_PERIOD} below {MIN_RETRY_PERIOD:?}"));
    }
    Ok(DaemonFlags { election, not_modelled })
}
