//! The configuration of a cluster on one host, whose members differ only in their names and ports.
//!
//! Members are named m1, m2, …. As in etcd's Procfile, their client ports are 2379, 22379, 32379, … and their
//! peer ports are 2380, 22380, 32380, ….

use crate::{ConfigError, MemberConfig};
use std::collections::BTreeMap;

/// The flags that cannot have the same value for every member, by prefix.
const PER_MEMBER: [&str; 8] = [
    "name",
    "data-dir",
    "wal-dir",
    "listen-",
    "advertise-",
    "initial-advertise-",
    "initial-cluster-state",
    "force-new-cluster",
];

/// The size of a cluster and the flags that all its members share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterConfig {
    /// The initial number of members, 1 to 9.
    pub members: u32,
    /// Arguments of every member, as validated by [`ClusterConfig::with_flags`].
    pub args: Vec<String>,
}

impl Default for ClusterConfig {
    fn default() -> ClusterConfig {
        ClusterConfig { members: 3, args: Vec::new() }
    }
}

/// Returns the URL of member `index` for the default port `port`.
fn url(index: u32, port: u32) -> String {
    match index {
        0 => format!("http://127.0.0.1:{port}"),
        i => format!("http://127.0.0.1:{}{port}", i + 1),
    }
}

impl ClusterConfig {
    /// Adds the flags of an etcd command line.
    ///
    /// # Errors
    /// A flag is invalid, not modelled, or specific to one member.
    pub fn with_flags(mut self, line: &str) -> Result<ClusterConfig, ConfigError> {
        self.args.extend(line.split_whitespace().map(str::to_owned));
        let given = crate::Flags::parse(&self.args, &BTreeMap::new())?;
        let per_member =
            |name: &&str| *name == "initial-cluster" || PER_MEMBER.iter().any(|p| name.starts_with(p));
        if let Some(name) = given.names().find(per_member) {
            return Err(ConfigError::NotModelled(name.to_owned()));
        }
        match self.member(0)?.not_modelled.into_iter().next() {
            Some((name, _)) => Err(ConfigError::NotModelled(name)),
            None => Ok(self),
        }
    }

    /// Returns the configuration of member `index`. One beyond the initial members joins those before it.
    pub fn member(&self, index: u32) -> Result<MemberConfig, ConfigError> {
        let peers: Vec<String> =
            (0..self.members.max(index + 1)).map(|i| format!("m{}={}", i + 1, url(i, 2380))).collect();
        let own = [
            format!("--name=m{}", index + 1),
            format!("--listen-client-urls={}", url(index, 2379)),
            format!("--advertise-client-urls={}", url(index, 2379)),
            format!("--listen-peer-urls={}", url(index, 2380)),
            format!("--initial-advertise-peer-urls={}", url(index, 2380)),
            format!("--initial-cluster={}", peers.join(",")),
            format!("--initial-cluster-state={}", if index < self.members { "new" } else { "existing" }),
        ];
        let mut config = MemberConfig::parse(&[&own[..], &self.args].concat(), &BTreeMap::new())?;
        config.accepts_both_schemes = true;
        Ok(config)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_shared_flags_that_have_an_effect_are_accepted() {
        let error = |line| ClusterConfig::default().with_flags(line).err().map(|e| e.to_string());
        assert_eq!(error("--snapshot-count 5 --initial-cluster-token=t"), None);
        assert_eq!(error("--name=x").unwrap(), "not modelled here: the flag --name of etcd");
        assert_eq!(error("--auto-tls").unwrap(), "not modelled here: the flag --auto-tls of etcd");
    }
}
