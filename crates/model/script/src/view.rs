//! What a script shows: the view that a step opens, and the things in it that can be selected or outlined.

use crate::markup::{Expression, Template};
use crate::moves::Server;
use crate::value::{Metric, Name, Number, Shorthand};
use protocol::ViewKind;
use protocol::explanation::changes::Verb;
use protocol::lesson::{Part, ViewSelection, ViewTab, tabs};
use protocol::sizing::{OutOfRange, Parameter, Parameters, Tier};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use trace::{Phase, Stage};

/// The view to open, and the selection in it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
pub struct View<E = String> {
    /// By default, the current view stays.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub view: Option<Name<ViewKind>>,
    #[cfg_attr(test, schemars(extend("enum" = tab_names())))]
    #[serde(skip_serializing_if = "String::is_empty")]
    pub tab: String,
    /// The etcd key to select.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub key: String,
    /// The revision to select, which can be an expression.
    #[cfg_attr(test, schemars(with = "Option<crate::Scalar>"))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<E>,
    /// The phase whose summary Overview shows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phase: Option<Name<Phase>>,
    /// The stage that Overview shows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<Name<Stage>>,
    /// The field to highlight, such as `spec.containers[0].image`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub field: String,
    /// The watch cache to show, such as `pods`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cache: String,
    /// A file for the editor.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub open: String,
    /// The line of that file to put the cursor on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<Number<1, 10_000>>,
    /// The API server to select.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<Server>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sizing: Option<Sizing>,
}

/// Returns the tab of a view that has this name.
pub fn tab_named(view: Option<ViewKind>, name: &str) -> Option<ViewTab> {
    tabs(view?).iter().find(|(own, _)| *own == name).map(|(_, tab)| *tab)
}

/// Returns the names of the tabs of all views, and that of one which version 0.3.0 had.
#[cfg(test)]
fn tab_names() -> std::collections::BTreeSet<&'static str> {
    ViewKind::ALL.into_iter().flat_map(tabs).map(|(name, _)| *name).chain(["writes"]).collect()
}

impl<E> View<E> {
    /// Returns the page's form of it. `value` evaluates the revision.
    pub fn render(&self, value: &dyn Fn(&E) -> String) -> ViewSelection {
        let view = self.view.map(|view| view.0);
        ViewSelection {
            view,
            tab: tab_named(view, &self.tab),
            key: self.key.clone(),
            revision: self.revision.as_ref().and_then(|revision| value(revision).parse().ok()),
            phase: self.phase.map(|phase| phase.0),
            stage: self.stage.map(|stage| stage.0),
            field: self.field.clone(),
            cache: self.cache.clone(),
            open: self.open.clone(),
            line: self.line.map(|line| line.0),
            server: self.server.map(Number::index),
            sizing: self.sizing.as_ref().and_then(|sizing| sizing.parameters().ok()),
        }
    }
}

/// The values of the Sizing view's form: a tier, and the flags of `etcdscope size` that differ from it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(extend("propertyNames" = {"enum": Sizing::fields()})))]
pub struct Sizing {
    tier: Option<Name<Tier>>,
    watch_cache: Option<bool>,
    /// The other flags, by their names.
    #[serde(flatten)]
    #[cfg_attr(test, schemars(with = "BTreeMap<String, i64>"))]
    flags: BTreeMap<String, Value>,
}

impl Sizing {
    /// Returns the names of its fields.
    pub fn fields() -> Vec<&'static str> {
        [&["tier", "watch-cache"][..], &Parameter::ALL.map(Parameter::name)].concat()
    }

    /// Returns the parameters, or the first that is outside its limits.
    pub fn parameters(&self) -> Result<Parameters, OutOfRange> {
        let mut all = self.tier.map_or(Tier::Small, |tier| tier.0).parameters();
        all.watch_cache = self.watch_cache.unwrap_or(true);
        for parameter in Parameter::ALL {
            match self.flags.get(parameter.name()).filter(|value| !value.is_null()) {
                Some(value) => all.set(parameter, value.as_i64().ok_or(OutOfRange(parameter))?)?,
                None if parameter == Parameter::ConfigMapUpdates => {
                    all.configmap_updates = Parameters::usual_configmap_updates(all.nodes);
                }
                None => {}
            }
        }
        Ok(all)
    }
}

/// Something to select in a view.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
#[cfg_attr(test, schemars(extend("minProperties" = 1)))]
pub struct Target<E = String> {
    /// A key, or with a final `*` any key that starts with the rest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub metric: Option<Metric>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub member: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phase: Option<Name<Phase>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub write: Option<WriteFilter<E>>,
    /// A revision of the `key`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub page: Option<Page<E>>,
    /// A field, or any field inside it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub field: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<ByteRange<E>>,
}

/// The writes that have all of these properties. The key and the writer can end in `*`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
pub struct WriteFilter<E = String> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writer: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<Template<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verb: Option<Name<Verb>>,
}

/// Any byte between two offsets, inclusive.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ByteRange<E = String> {
    pub from: Template<E>,
    pub to: Template<E>,
}

/// A page of the database file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(deny_unknown_fields))]
pub enum Page<E = String> {
    Id(Template<E>),
    /// Any of the pages that hold a key's value at a revision, by default its latest.
    Row {
        key: Template<E>,
        revision: Option<Template<E>>,
    },
}

impl<'de, E: Expression> Deserialize<'de> for Page<E> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields, bound = "E: Expression")]
        struct Row<E> {
            key: Template<E>,
            revision: Option<Template<E>>,
        }
        match Shorthand::deserialize(deserializer)? {
            Shorthand::Short(id) | Shorthand::Unquoted(id) => {
                Template::parse(&id).map(Page::Id).map_err(Error::custom)
            }
            Shorthand::Long(Row { key, revision }) => Ok(Page::Row { key, revision }),
        }
    }
}

/// What the page outlines: the fields of a [`Target`], a `part` of a view, or `output` in a terminal.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
pub struct Evidence<E = String> {
    key: Option<Template<E>>,
    metric: Option<Metric>,
    member: Option<Template<E>>,
    phase: Option<Name<Phase>>,
    write: Option<WriteFilter<E>>,
    revision: Option<Template<E>>,
    page: Option<Page<E>>,
    field: Option<Template<E>>,
    bytes: Option<ByteRange<E>>,
    pub part: Option<Name<Part>>,
    pub output: Option<Template<E>>,
    pub terminal: Option<Number<1, 2>>,
    /// By default, the view that has the most specific of the others.
    pub view: Option<Name<ViewKind>>,
    #[cfg_attr(test, schemars(extend("enum" = tab_names())))]
    pub tab: String,
    pub cache: String,
    pub server: Option<Server>,
}

impl<E: Clone> Evidence<E> {
    /// Returns what it selects.
    pub fn target(&self) -> Target<E> {
        let Evidence { key, metric, member, phase, write, revision, page, field, bytes, .. } = self.clone();
        Target { key, metric, member, phase, write, revision, page, field, bytes }
    }
}
