//! The value of `--initial-cluster`, and its checks (etcd `server/config/config.go`, `types.URLsMap`).

use crate::id;
use crate::membership::MemberInfo;
use collect::CollectTree;
use etcd_client::parse_urls;
use sim::Net;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// An `--initial-cluster` that is invalid or does not fit the member. The messages are etcd's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum InitialClusterError {
    #[error("{0}")]
    Url(String),
    #[error("couldn't find local name {0:?} in the initial cluster configuration")]
    NoLocalName(String),
    #[error(
        "--initial-cluster has {missing} but missing from --initial-advertise-peer-urls={advertised} ({cause})"
    )]
    NotAdvertised { missing: String, advertised: String, cause: String },
    #[error("--initial-advertise-peer-urls has {missing} but missing from --initial-cluster={expected}")]
    NotListed { missing: String, expected: String },
    #[error("initial cluster {0} has duplicate url")]
    DuplicateUrl(String),
}

/// The sorted peer URLs of each member, by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InitialCluster(BTreeMap<String, Vec<String>>);

impl InitialCluster {
    /// Parses `NAME=URL,NAME=URL,…`, which must include the member `local` and no URL twice.
    pub fn parse(text: &str, local: &str) -> Result<InitialCluster, InitialClusterError> {
        let mut members: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for pair in text.split(',').filter(|pair| !pair.is_empty()) {
            let (name, url) = pair.split_once('=').unwrap_or((pair, ""));
            members.entry(name.to_owned()).or_default().push(url.to_owned());
        }
        for urls in members.values_mut() {
            *urls = parse_urls(urls).map_err(|e| InitialClusterError::Url(e.to_string()))?;
        }
        let cluster = InitialCluster(members);
        let mut seen = BTreeSet::new();
        if !cluster.0.contains_key(local) {
            Err(InitialClusterError::NoLocalName(local.to_owned()))
        } else if !cluster.0.values().flatten().all(|url| seen.insert(url)) {
            Err(InitialClusterError::DuplicateUrl(cluster.to_string()))
        } else {
            Ok(cluster)
        }
    }

    /// Checks that the URLs of the member `local` are those that it advertises.
    pub fn check_advertised(
        &self,
        net: &Net,
        local: &str,
        advertised: &[String],
    ) -> Result<(), InitialClusterError> {
        let listed = &self.0[local];
        let Err(cause) = compare_urls(net, advertised, listed) else { return Ok(()) };
        let named = |url: &String| format!("{local}={url}");
        let missing: Vec<String> = listed.iter().filter(|url| !advertised.contains(url)).map(named).collect();
        if !missing.is_empty() {
            let (missing, advertised) = (missing.join(","), advertised.join(","));
            return Err(InitialClusterError::NotAdvertised { missing, advertised, cause });
        }
        let missing: Vec<String> = advertised.iter().filter(|url| !listed.contains(url)).cloned().collect();
        let expected: Vec<String> = advertised.iter().map(named).collect();
        Err(InitialClusterError::NotListed { missing: missing.join(","), expected: expected.join(",") })
    }

    /// Returns the members of a new cluster, ordered by the IDs that `token` gives them.
    pub fn members(&self, token: &str) -> Vec<MemberInfo> {
        let info = |(name, urls): (&String, &Vec<String>)| MemberInfo {
            id: id::member_id(urls, token),
            peer_urls: urls.clone(),
            name: name.clone(),
            ..MemberInfo::default()
        };
        let mut members: Vec<MemberInfo> = self.0.iter().map(info).collect();
        members.sort_by_key(|member| member.id);
        members
    }
}

impl fmt::Display for InitialCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs =
            self.0.iter().flat_map(|(name, urls)| urls.iter().map(move |url| format!("{name}={url}")));
        f.write_str(&pairs.collect::<Vec<_>>().join(","))
    }
}

/// Compares two lists of URLs after resolving their hosts, except `localhost`. The error describes the first
/// difference.
pub(crate) fn compare_urls(net: &Net, a: &[String], b: &[String]) -> Result<(), String> {
    if a.len() != b.len() {
        let quoted = |urls: &[String]| format!("{urls:?}").replace("\", \"", "\" \"");
        return Err(format!("len({}) != len({})", quoted(a), quoted(b)));
    }
    let resolve = |url: &String| match url.split_once("://") {
        Some((scheme, address)) if !address.starts_with("localhost:") => {
            format!("{scheme}://{}", net.resolve_host(address))
        }
        _ => url.clone(),
    };
    let [a, b] = [a, b].map(|urls| urls.iter().map(resolve).collect_tree::<BTreeSet<String>>());
    a.iter()
        .zip(&b)
        .find(|(a, b)| a != b)
        .map_or(Ok(()), |(a, b)| Err(format!("resolved urls: {a:?} != {b:?}")))
}
