//! Guesses which release of Kubernetes wrote a backup, which etcd does not record.
//!
//! The stored version of an object says little, because an upgrade does not rewrite objects. But at every start,
//! kube-apiserver registers its API versions, and adds the missing rules to the default roles. So a file has whatever
//! its last release and the earlier ones introduced there, and nothing of a later one.

use crate::State;
use crate::past::Past;
use protocol::backup::{MinorRelease, ReleaseGuess};

/// Something that a release introduced, and that all later ones have.
#[derive(Clone, Copy)]
enum Landmark {
    /// An APIService.
    Api(&'static str),
    /// A ClusterRole, without the prefix `system:`.
    Role(&'static str),
    /// A word in the rules of such a role.
    Rule(&'static str, &'static str),
    /// A role that an earlier release also has if this beta API is enabled.
    GatedRole(&'static str, &'static str),
}
use Landmark::{Api, GatedRole, Role, Rule};

/// By minor release, from `plugin/pkg/auth/authorizer/rbac/bootstrappolicy/testdata` of each. Check a new one against
/// the latest patch of the release before, because fixes to roles are backported.
const LANDMARKS: [(u8, Landmark); 18] = [
    (20, Role("monitoring")),
    (21, Api("v1.policy")),
    (22, Rule("aggregate-to-view", "endpointslices")),
    (23, Api("v2.autoscaling")),
    (24, Rule("aggregate-to-edit", "pods/eviction")),
    (25, Rule("aggregate-to-edit", "leases")),
    (26, Rule("monitoring", "/metrics/slis")),
    (27, Rule("basic-user", "selfsubjectreviews")),
    (28, Rule("service-account-issuer-discovery", "/openid/v1/jwks/")),
    (29, Api("v1.flowcontrol.apiserver.k8s.io")),
    (
        30,
        GatedRole(
            "controller:validatingadmissionpolicy-status-controller",
            "v1beta1.admissionregistration.k8s.io",
        ),
    ),
    (31, Rule("kube-scheduler", "leasecandidates")),
    (32, Rule("kube-scheduler", "volumeattachments")),
    (33, Rule("kubelet-api-admin", "nodes/configz")),
    (34, Rule("monitoring", "nodes/metrics")),
    (35, Rule("aggregate-to-view", "events.k8s.io")),
    (36, Rule("kube-scheduler", "resourceclaims/binding")),
    (37, Rule("controller:node-controller", "leases")),
];

impl State<'_> {
    /// Returns the releases of Kubernetes that can have been the last to run on the file's first cluster.
    ///
    /// It needs no encryption keys. The range is wider if ClusterRoles cannot be read, or if the evidence conflicts.
    /// Returns `None` if the file lacks the default roles or APIServices, or is older than 1.20.
    pub async fn release(&self) -> Option<ReleaseGuess> {
        let (root, mut findings) = (self.root()?, Vec::new());
        if !(self.has_landmark(root, Api("v1.apps")).await?
            && self.has_landmark(root, Role("discovery")).await?)
        {
            return None;
        }
        for (minor, landmark) in LANDMARKS {
            findings.extend(self.has_landmark(root, landmark).await.map(|is_present| (minor, is_present)));
        }
        guess(&findings)
    }

    /// Returns `None` if the file does not tell.
    async fn has_landmark(&self, root: &[u8], landmark: Landmark) -> Option<bool> {
        let role = |name: &str| [root, b"clusterroles/system:", name.as_bytes()].concat();
        let api = |name: &str| [root, b"apiregistration.k8s.io/apiservices/", name.as_bytes()].concat();
        let exists = |key: Vec<u8>| self.put_at(&key, self.revision).is_some();
        match landmark {
            Api(name) => Some(exists(api(name))),
            GatedRole(_, beta) if exists(api(beta)) => None,
            Role(name) | GatedRole(name, _) => Some(exists(role(name))),
            Rule(name, word) => {
                let role = self.decrypter.object(&self.read(&role(name), self.revision).await.ok()?).ok()?;
                Some(role.get("rules")?.to_text().contains(&format!("\"{word}\"")))
            }
        }
    }
}

/// Takes whether each release's landmark is present, in ascending order. The range starts at the last one that is
/// present without a gap before it, and ends before the first that is missing after all present ones.
fn guess(findings: &[(u8, bool)]) -> Option<ReleaseGuess> {
    let (first, _) = findings.iter().take_while(|(_, is_present)| *is_present).last()?;
    let missing = findings.iter().rev().take_while(|(_, is_present)| !is_present).last();
    Some(ReleaseGuess {
        first: MinorRelease(*first),
        last: missing.map(|(minor, _)| MinorRelease(minor - 1)),
    })
}

#[test]
fn missing_or_conflicting_evidence_widens_the_range() {
    let text = |findings: &[(u8, bool)]| guess(findings).map(|guess| guess.to_string());
    assert_eq!(text(&[(20, true), (21, true), (22, false), (23, false)]).unwrap(), "1.21");
    assert_eq!(text(&[(20, true), (23, true), (29, false)]).unwrap(), "1.23 to 1.28");
    assert_eq!(text(&[(20, true), (21, false), (22, true), (23, false)]).unwrap(), "1.20 to 1.22");
    assert_eq!(text(&[(20, true), (30, true)]).unwrap(), "1.30 or later");
    assert_eq!(text(&[(20, false), (21, false)]), None);
}
