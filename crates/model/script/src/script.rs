//! A script: steps that are played without a learner.

use crate::markup::Expression;
use crate::moves::{Move, Server};
use crate::text::Text;
use crate::value::{Name, Number};
use crate::view::Evidence;
use protocol::{Config, MAX_MEMBERS, Profile, Topology};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The scenario of an answer or of the illustrated article. One that plays in the user's cluster has only the steps.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
pub struct Script<E = String> {
    pub world: World,
    /// The initial files, by their paths.
    pub files: BTreeMap<String, String>,
    /// Played before the first step, in hidden terminals.
    pub setup: Vec<Move<E>>,
    pub steps: Vec<Step<E>>,
    /// What the page opens and outlines at the end.
    pub evidence: Option<Evidence<E>>,
    /// The one of the `files` that the editor shows.
    pub open: String,
    /// Where to stop, if that is before the end.
    pub until: Option<Until<E>>,
}

/// A step of a [`Script`].
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
pub struct Step<E = String> {
    /// What it does. It has no placeholders, so braces are shown as they are.
    pub note: Option<Text>,
    /// In the user's cluster: evaluated as the step begins, and substituted for `<<name>>` from then on.
    pub remember: BTreeMap<String, E>,
    /// In the user's cluster: whether time runs at a tenth of its speed.
    pub slow: bool,
    pub moves: Vec<Move<E>>,
    /// In a cluster of its own: what must be true after the moves.
    pub claims: Vec<E>,
}

/// An earlier end of a [`Script`].
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
pub struct Until<E = String> {
    /// The number of steps to play; by default one.
    #[serde(default)]
    pub steps: Number<1, 99>,
    /// What to outline then.
    pub evidence: Evidence<E>,
}

/// Overrides of the default cluster configuration.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct World {
    seed: Option<u64>,
    members: Option<Number<1, { MAX_MEMBERS as u32 }>>,
    apiservers: Server,
    /// How etcd is installed.
    profile: Name<Profile>,
    /// Which processes share a host.
    topology: Option<Name<Topology>>,
    /// Leader election for the scheduler and the controller manager, under kubeadm.
    leader_elect: bool,
    /// Whether the home directory has the page's sample manifests.
    samples: bool,
    nodes: Option<Number<0, 10>>,
    controllers: Option<bool>,
    kube: Option<bool>,
    /// An EncryptionConfiguration.
    encryption: Option<String>,
    apiserver_flags: String,
    etcd_flags: String,
}

impl From<World> for Config {
    fn from(world: World) -> Config {
        let default = Config::default();
        Config {
            seed: world.seed.unwrap_or(default.seed),
            members: world.members.map_or(default.members, |members| members.0 as u8),
            apiservers: world.apiservers.0 as u8,
            profile: world.profile.0,
            topology: world.topology.map(|topology| topology.0),
            leader_elect: world.leader_elect,
            samples: world.samples,
            nodes: world.nodes.map_or(default.nodes, |nodes| nodes.0 as u16),
            controllers: world.controllers.unwrap_or(default.controllers),
            kube: world.kube.unwrap_or(default.kube),
            encryption: world.encryption,
            apiserver_flags: world.apiserver_flags,
            etcd_flags: world.etcd_flags,
            ..default
        }
    }
}
