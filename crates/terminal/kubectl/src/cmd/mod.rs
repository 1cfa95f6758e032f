//! The commands of `kubectl`, one a line, and how words find their command as cobra does.
//!
//! A name is the whole path below `kubectl` (`create secret generic`); `|` gives aliases of its last word. What the
//! original has and this does not is [`missing`]: calling it says so by name.

use super::flags::{GLOBAL, Spec, Takes};
use super::generate::{access, autoscale, data, expose, network, policy, run, workloads};
// Every command has its module here: a list of them would only be in the way of who adds one.
use super::*;
use futures::future::LocalBoxFuture;
use strsim::levenshtein;

/// One command.
pub(crate) struct Command {
    /// Path and aliases.
    pub(crate) name: &'static str,
    /// What it does, for lists of commands.
    pub(crate) about: &'static str,
    /// Its own flags.
    pub(crate) flags: &'static [Spec],
    pub(crate) run: Run,
}

/// What a command does.
pub(crate) enum Run {
    /// Runs.
    Do(for<'a> fn(&'a Call) -> LocalBoxFuture<'a, Done>),
    /// Only has commands below it.
    Group,
    /// Not modelled here.
    Missing,
}

const fn group(name: &'static str, about: &'static str) -> Command {
    Command { name, about, flags: &[], run: Run::Group }
}

const fn missing(name: &'static str, about: &'static str) -> Command {
    Command { name, about, flags: &[], run: Run::Missing }
}

macro_rules! row {
    ($name:literal, $about:literal, $flags:path, $run:path) => {
        Command { name: $name, about: $about, flags: $flags, run: Run::Do(|c| Box::pin($run(c))) }
    };
}

/// Every command. Keep one a line and sorted; a file's flags and function stand in it.
#[rustfmt::skip]
pub(crate) const COMMANDS: &[Command] = &[
    row!("annotate", "Update the annotations of objects", label::FLAGS, label::annotate),
    row!("api-resources", "List the resources the server has", discovery::RESOURCES, discovery::resources),
    row!("api-versions", "List the versions the server has, as group/version", discovery::VERSIONS, discovery::versions),
    row!("apply", "Make objects be as a file says", apply::FLAGS, apply::apply),
    row!("apply edit-last-applied", "Edit what objects were applied as last", edit::FLAGS, edit::last),
    row!("apply set-last-applied", "Set what objects were applied as last", apply::SET_FLAGS, apply::set),
    row!("apply view-last-applied", "Show what objects were applied as last", apply::VIEW_FLAGS, apply::view),
    row!("attach", "Attach to a running container", running::ATTACH, running::attach),
    group("auth", "Ask about authorization"),
    row!("auth can-i", "Check whether an action is allowed", auth::CAN_I, auth::can_i),
    row!("auth reconcile", "Give RBAC objects what a file has and they lack", reconcile::FLAGS, reconcile::reconcile),
    row!("auth whoami", "Show who the server takes you for", auth::WHOAMI, auth::whoami),
    row!("autoscale", "Scale a workload by load", autoscale::FLAGS, autoscale::autoscale),
    group("certificate", "Change certificate requests"),
    row!("certificate approve", "Approve a certificate signing request", certificate::FLAGS, certificate::approve),
    row!("certificate deny", "Deny a certificate signing request", certificate::FLAGS, certificate::deny),
    row!("cluster-info", "Show where the cluster is", discovery::VERSIONS, discovery::cluster_info),
    row!("cluster-info dump", "Show much information for debugging", dump::FLAGS, dump::dump),
    row!("completion", "Print code that completes kubectl's words in a shell", words::COMPLETION, words::completion),
    group("config", "Change kubeconfig files"),
    row!("config current-context", "Show the current context", config::NONE, config::current_context),
    row!("config delete-cluster", "Delete a cluster", config::NONE, config::delete_cluster),
    row!("config delete-context", "Delete a context", config::NONE, config::delete_context),
    row!("config delete-user", "Delete a user", config::NONE, config::delete_user),
    row!("config get-clusters", "List the clusters", config::NONE, config::get_clusters),
    row!("config get-contexts", "List contexts", config::GET_CONTEXTS, config::get_contexts),
    row!("config get-users", "List the users", config::NONE, config::get_users),
    row!("config rename-context", "Rename a context", config::NONE, config::rename_context),
    row!("config set", "Set one value", config::set::SET, config::set::set),
    row!("config set-cluster", "Set a cluster", config::change::CLUSTER, config::change::cluster),
    row!("config set-context", "Set a context", config::change::CONTEXT, config::change::context),
    row!("config set-credentials", "Set a user", config::change::CREDENTIALS, config::change::credentials),
    row!("config unset", "Unset one value", config::NONE, config::set::unset),
    row!("config use-context|use", "Choose the current context", config::NONE, config::use_context),
    row!("config view", "Show the configuration", config::VIEW, config::view),
    row!("cordon", "Mark a node unschedulable", cordon::FLAGS, cordon::cordon),
    row!("cp", "Copy files to and from containers", running::CP, running::cp),
    row!("create", "Create objects from a file or from arguments", create::FLAGS, create::create),
    row!("create clusterrole", "Create a cluster role", access::CLUSTERROLE, access::clusterrole),
    row!("create clusterrolebinding", "Create a cluster role binding", access::CLUSTERROLEBINDING, access::clusterrolebinding),
    row!("create configmap|cm", "Create a config map", data::CONFIGMAP, data::configmap),
    row!("create cronjob|cj", "Create a cron job", workloads::CRONJOB, workloads::cronjob),
    row!("create deployment|deploy", "Create a deployment", workloads::DEPLOYMENT, workloads::deployment),
    row!("create ingress|ing", "Create an ingress", network::INGRESS, network::ingress),
    row!("create job", "Create a job", workloads::JOB, workloads::job),
    row!("create namespace|ns", "Create a namespace", data::PLAIN, data::namespace),
    row!("create poddisruptionbudget|pdb", "Create a pod disruption budget", policy::PDB, policy::pdb),
    row!("create priorityclass|pc", "Create a priority class", policy::PRIORITYCLASS, policy::priorityclass),
    row!("create quota|resourcequota", "Create a resource quota", policy::QUOTA, policy::quota),
    row!("create role", "Create a role", access::ROLE, access::role),
    row!("create rolebinding", "Create a role binding", access::ROLEBINDING, access::rolebinding),
    group("create secret", "Create a secret"),
    row!("create secret docker-registry", "Create a secret for a container registry", data::REGISTRY, data::registry),
    row!("create secret generic", "Create a secret of files or literals", data::GENERIC, data::generic),
    row!("create secret tls", "Create a secret of a certificate and its key", data::TLS, data::tls),
    group("create service|svc", "Create a service"),
    row!("create service clusterip", "Create a service of type ClusterIP", network::CLUSTERIP, network::clusterip),
    row!("create service externalname", "Create a service of type ExternalName", network::EXTERNALNAME, network::externalname),
    row!("create service loadbalancer", "Create a service of type LoadBalancer", network::LOADBALANCER, network::loadbalancer),
    row!("create service nodeport", "Create a service of type NodePort", network::NODEPORT, network::nodeport),
    row!("create serviceaccount|sa", "Create a service account", data::PLAIN, data::serviceaccount),
    row!("create token", "Ask for a service account's token", access::TOKEN, access::token),
    row!("debug", "Start debugging sessions", running::DEBUG, running::debug),
    row!("delete", "Delete objects by file, name or selector", delete::FLAGS, delete::delete),
    row!("describe", "Show objects in detail", describe::FLAGS, describe::describe),
    row!("diff", "Compare what is with what an apply would make", diff::FLAGS, diff::diff),
    row!("drain", "Empty a node before maintenance", cordon::DRAIN, cordon::drain),
    row!("edit", "Edit an object of the server", edit::FLAGS, edit::edit),
    row!("events", "List events", events::FLAGS, events::events),
    row!("exec", "Run a command in a container", running::EXEC, running::exec),
    row!("explain", "Show the fields of a resource", explain::FLAGS, explain::explain),
    row!("expose", "Make a service of a workload", expose::FLAGS, expose::expose),
    row!("get", "Show one or many objects", get::FLAGS, get::get),
    row!("help", "Show what a command does", help::NONE, words::about),
    missing("kuberc", "Change kubectl's preferences"),
    row!("kustomize", "Build a kustomization", kustomize::FLAGS, kustomize::kustomize),
    row!("label", "Update the labels of objects", label::FLAGS, label::label),
    row!("logs", "Print the logs of a container", running::LOGS, running::logs),
    row!("options", "List the flags of all commands", help::NONE, help::options),
    row!("patch", "Change fields of an object", modify::PATCH, modify::patch),
    group("plugin", "Work with plugins"),
    row!("plugin list", "List the plugins", words::PLUGINS, words::plugins),
    row!("port-forward", "Forward local ports to a pod", running::FORWARD, running::port_forward),
    row!("proxy", "Run a proxy to the API server", proxy::FLAGS, proxy::proxy),
    row!("replace", "Replace an object by a file", modify::REPLACE, modify::replace),
    group("rollout", "Manage the rollout of a workload"),
    row!("rollout history", "Show the revisions of a workload", rollout::HISTORY, rollout::history),
    row!("rollout pause", "Pause the rollout of a deployment", rollout::CHANGE, rollout::pause),
    row!("rollout restart", "Replace the pods of a workload", rollout::CHANGE, rollout::restart),
    row!("rollout resume", "Resume the rollout of a deployment", rollout::CHANGE, rollout::resume),
    row!("rollout status", "Show how far a rollout is", rollout::STATUS, rollout::status),
    row!("rollout undo", "Go back to an earlier revision", rollout::UNDO, rollout::undo),
    row!("run", "Run an image as a pod", run::FLAGS, run::run),
    row!("scale", "Set the size of a workload", scale::FLAGS, scale::scale),
    group("set", "Set particular fields of objects"),
    row!("set env", "Set environment variables of containers", set::ENV, set::env),
    row!("set image", "Set the images of containers", set::PLAIN, set::image),
    row!("set resources", "Set the requests and limits of containers", set::RESOURCES, set::resources),
    row!("set selector", "Set the selector of a service", set::SELECTOR, set::selector),
    row!("set serviceaccount|sa", "Set the service account of pods", set::PLAIN, set::serviceaccount),
    row!("set subject", "Add subjects to a role binding", set::SUBJECT, set::subject),
    row!("taint", "Update the taints of nodes", taint::FLAGS, taint::taint),
    group("top", "Show the use of resources"),
    row!("top node|nodes|no", "Show the use of nodes", top::NODE, top::top),
    row!("top pod|pods|po", "Show the use of pods", top::POD, top::top),
    row!("uncordon", "Mark a node schedulable", cordon::FLAGS, cordon::uncordon),
    row!("version", "Show the versions of client and server", version::FLAGS, version::version),
    row!("wait", "Wait until a condition holds", wait::FLAGS, wait::wait),
];

/// `kubectl` itself.
pub(crate) const ROOT: Command = group("", "kubectl controls a Kubernetes cluster");

impl Command {
    /// `kubectl create secret`
    pub(crate) fn path(&self) -> String {
        let name = self.name.split('|').next().unwrap_or_default();
        if name.is_empty() { "kubectl".into() } else { format!("kubectl {name}") }
    }

    /// The last word of its path.
    pub(crate) fn word(&self) -> &'static str {
        let name = self.name.split('|').next().unwrap_or_default();
        name.rsplit(' ').next().unwrap_or_default()
    }

    /// The commands right below it.
    pub(crate) fn children(&self) -> impl Iterator<Item = &'static Command> {
        let path = self.name.split('|').next().unwrap_or_default();
        COMMANDS.iter().filter(move |c| match c.name.rsplit_once(' ') {
            None => path.is_empty(),
            Some((parent, _)) => parent == path,
        })
    }

    fn child(&self, word: &str) -> Option<&'static Command> {
        self.children().find(|c| c.word() == word || c.name.split('|').skip(1).any(|a| a == word))
    }

    /// Whether a flag word takes the next word as its value; an unknown flag does.
    fn takes_next(&self, word: &str) -> bool {
        let mut all = self.flags.iter().chain(GLOBAL);
        let spec = match word.strip_prefix("--") {
            Some(long) => all.find(|s| s.0 == long),
            None => all.find(|s| word.strip_prefix('-').is_some_and(|w| w.chars().eq([s.1]))),
        };
        let help = word == "-h" || word == "--help";
        !help && !matches!(spec.map(|s| s.2), Some(Takes::Switch | Takes::Default(_)))
    }

    /// The index of the first word that is no flag and no flag's value.
    fn first_word(&self, args: &[String]) -> Option<usize> {
        let mut i = 0;
        while let Some(a) = args.get(i) {
            if a == "--" {
                return None;
            }
            let long = a.starts_with("--") && !a.contains('=');
            let short = a.starts_with('-') && !a.contains('=') && a.chars().count() == 2;
            if (long || short) && self.takes_next(a) {
                i += 2;
            } else if !a.is_empty() && !a.starts_with('-') {
                return Some(i);
            } else {
                i += 1;
            }
        }
        None
    }
}

/// The command that `args` name, and the rest of them.
pub(crate) fn find(args: &[String]) -> (&'static Command, Vec<String>) {
    let (mut at, mut args) = (&ROOT, args.to_vec());
    while let Some(i) = at.first_word(&args) {
        let Some(next) = at.child(&args[i]) else { break };
        args.remove(i);
        at = next;
    }
    (at, args)
}

/// The first word after `kubectl`, which is no command.
pub(crate) fn unknown(args: &[String]) -> Option<&str> {
    ROOT.first_word(args).map(|i| args[i].as_str())
}

/// The suggestions after `unknown command`: names at most two edits away, or that the word begins.
pub(crate) fn similar(word: &str) -> Vec<&'static str> {
    let lower = word.to_lowercase();
    let near = |c: &&Command| {
        levenshtein(&lower, c.word()) <= 2
            || c.word().to_lowercase().starts_with(&lower)
            || CALLED_OTHERWISE.contains(&(c.word(), &lower))
    };
    let mut words: Vec<&str> = ROOT.children().filter(near).map(Command::word).collect();
    words.sort_by_key(|w| super::help::place(w));
    words
}

/// What other tools call these commands.
const CALLED_OTHERWISE: [(&str, &str); 5] =
    [("get", "list"), ("get", "ls"), ("delete", "remove"), ("delete", "rm"), ("describe", "inspect")];
