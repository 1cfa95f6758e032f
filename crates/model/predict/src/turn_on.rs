//! Decides what turning encryption on for a resource does to the EncryptionConfiguration.

use protocol::query::encryption::{Encryption, EncryptionRule, SECRET};

/// The suggested configuration: aescbc for Secrets, ConfigMaps and Pods, with identity to read existing plaintext.
pub const EXAMPLE: &str = include_str!("../../../../static/manifests/encryption.yaml");

/// What it takes to encrypt the new writes of a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TurnOn {
    /// Nothing: they are encrypted.
    Done,
    /// This configuration, which reads every value that the current one does. A new key's secret is [`SECRET`].
    Configure(String),
    /// An edit by the user, because the configuration in force is unknown or cannot be extended safely.
    Edit,
}

impl TurnOn {
    /// Plans the change for a resource such as `secrets` or `deployments.apps`.
    pub fn plan(current: &Encryption, resource: &str) -> TurnOn {
        let rule = matching_rule(&current.rules, resource);
        let prefixes = rule.map_or(&[][..], |rule| &rule.prefixes);
        // The providers of rules that name the same resource are concatenated, but a name overrides a wildcard.
        let hides_keys =
            rule.is_some_and(|rule| rule.resource != resource) && prefixes.iter().any(|p| !p.is_empty());
        // In YAML, a plain value that begins with `*` is an alias.
        let item = if resource.starts_with('*') { format!("'{resource}'") } else { resource.to_owned() };
        if prefixes.first().is_some_and(|prefix| !prefix.is_empty()) {
            TurnOn::Done
        } else if current.stopped || current.outdated.is_some() || hides_keys {
            TurnOn::Edit
        } else if current.text.is_empty() {
            TurnOn::Configure(example_with(&item))
        } else {
            with_first_rule(&current.text, &item).map_or(TurnOn::Edit, TurnOn::Configure)
        }
    }
}

/// Returns the rule that names the resource, or else its group, or else all resources.
fn matching_rule<'a>(rules: &'a [EncryptionRule], resource: &str) -> Option<&'a EncryptionRule> {
    let group = resource.split_once('.').map_or("*".to_owned(), |(_, group)| format!("*.{group}"));
    let find = |name: &str| rules.iter().find(|rule| rule.resource.trim_end_matches('.') == name);
    find(resource).or_else(|| find(&group)).or_else(|| find("*.*"))
}

/// Returns [`EXAMPLE`] with the resource in its list.
fn example_with(resource: &str) -> String {
    let item = format!("  - {resource}\n");
    match EXAMPLE.contains(&item) {
        true => EXAMPLE.to_owned(),
        false => EXAMPLE.replace("  providers:\n", &format!("{item}  providers:\n")),
    }
}

/// Inserts a rule with a new key before the others. Returns `None` unless the rules are a YAML list in block style.
fn with_first_rule(config: &str, resource: &str) -> Option<String> {
    let mut lines: Vec<String> = config.lines().map(String::from).collect();
    let start = lines.iter().position(|line| line.trim_end() == "resources:")? + 1;
    let first = lines[start..].iter().find(|line| line.trim_start().starts_with('-'))?;
    let indent = first[..first.find('-')?].to_owned();
    let key = (1..).map(|n| format!("key{n}")).find(|name| !config.contains(name))?;
    let rule = format!(
        "- resources:
  - {resource}
  providers:
  - aescbc:
      keys:
      - name: {key}
        secret: {SECRET}
  - identity: {{}}"
    );
    lines.splice(start..start, rule.lines().map(|line| format!("{indent}{line}")));
    Some(lines.join("\n") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "k8s:enc:aescbc:v1:key1:";

    fn configured(text: &str, resource: &str, prefixes: &[&str]) -> Encryption {
        let prefixes = prefixes.iter().map(|prefix| prefix.to_string()).collect();
        let rules = vec![EncryptionRule { resource: resource.into(), prefixes }];
        Encryption { text: text.into(), rules, ..Encryption::default() }
    }

    #[test]
    fn the_first_configuration_includes_the_resource() {
        let plan = |resource| TurnOn::plan(&Encryption::default(), resource);
        assert_eq!(plan("secrets"), TurnOn::Configure(EXAMPLE.into()));
        let extended = EXAMPLE.replace("  - pods\n", "  - pods\n  - deployments.apps\n");
        assert_eq!(plan("deployments.apps"), TurnOn::Configure(extended));
        assert_eq!(
            plan("*.apps"),
            TurnOn::Configure(EXAMPLE.replace("  - pods\n", "  - pods\n  - '*.apps'\n"))
        );
    }

    #[test]
    fn wildcards_cover_their_group() {
        let done =
            |rule, resource| TurnOn::plan(&configured(EXAMPLE, rule, &[KEY]), resource) == TurnOn::Done;
        assert!(done("secrets", "secrets") && done("*", "secrets") && done("*.*", "secrets"));
        assert!(done("*.apps", "deployments.apps"));
        assert!(!done("*", "deployments.apps") && !done("*.apps", "secrets") && !done("pods", "secrets"));
    }

    #[test]
    fn an_existing_configuration_keeps_its_rules_and_keys() {
        let rules =
            "  - resources: [pods]\n    providers: [{aescbc: {keys: [{name: key1, secret: eA==}]}}]\n";
        let current = configured(&format!("resources:\n{rules}"), "pods", &[KEY]);
        let expected = "resources:
  - resources:
    - secrets
    providers:
    - aescbc:
        keys:
        - name: key2
          secret: <SECRET>
    - identity: {}
";
        assert_eq!(TurnOn::plan(&current, "secrets"), TurnOn::Configure(format!("{expected}{rules}")));
    }

    #[test]
    fn no_value_is_made_unreadable() {
        let plan = |current| TurnOn::plan(&current, "secrets");
        assert!(matches!(plan(configured(EXAMPLE, "secrets", &["", KEY])), TurnOn::Configure(_)));
        assert_eq!(plan(configured(EXAMPLE, "*.*", &["", KEY])), TurnOn::Edit);
        assert_eq!(plan(configured(r#"{"resources": []}"#, "pods", &[KEY])), TurnOn::Edit);
        assert_eq!(plan(Encryption { stopped: true, ..Encryption::default() }), TurnOn::Edit);
    }
}
