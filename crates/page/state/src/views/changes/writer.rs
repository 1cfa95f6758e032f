//! The icon and the colour of each writer, which are the same in every view and for every command.

use crate::components::icon::Icon;

/// The colour of a writer's marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hue {
    /// That of every client.
    Client,
    /// That of the API server.
    ApiServer,
    /// That of etcd.
    Etcd,
    /// One of the hues for categories, from 1 to 6.
    Series(u8),
}

impl Hue {
    /// Returns it as a CSS value.
    pub fn css(self) -> String {
        match self {
            Hue::Client => "var(--client)".into(),
            Hue::ApiServer => "var(--api)".into(),
            Hue::Etcd => "var(--etcd)".into(),
            Hue::Series(n) => format!("var(--series-{n})"),
        }
    }
}

/// Returns the icon and the colour of the writer with this name. The less common controllers share one.
pub fn look(name: &str) -> (Icon, Hue) {
    match name {
        "etcd" => (Icon::Database, Hue::Etcd),
        "deployment-controller" => (Icon::Boxes, Hue::Series(1)),
        "statefulset-controller" => (Icon::ListOrdered, Hue::Series(1)),
        "daemon-set-controller" => (Icon::Grid2x2, Hue::Series(1)),
        "replicaset-controller" => (Icon::Copy, Hue::Series(2)),
        "job-controller" => (Icon::Briefcase, Hue::Series(2)),
        "kube-scheduler" => (Icon::MapPin, Hue::Series(3)),
        "kubelet" => (Icon::Server, Hue::Series(4)),
        "generic-garbage-collector" => (Icon::Trash, Hue::Series(5)),
        "endpointslice-controller" => (Icon::Waypoints, Hue::Series(5)),
        "endpoint-controller" => (Icon::Route, Hue::Series(6)),
        "namespace-controller" => (Icon::Folder, Hue::Series(6)),
        _ if name.starts_with("kube-apiserver") => (Icon::Globe, Hue::ApiServer),
        _ if ["controller", "collector", "binder"].iter().any(|word| name.contains(word)) => {
            (Icon::Cog, Hue::Series(6))
        }
        _ => (Icon::SquareTerminal, Hue::Client),
    }
}
