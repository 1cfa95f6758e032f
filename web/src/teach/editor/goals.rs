//! A step's goals with their live state, and the list of common goals that writes their CEL.

use protocol::lesson::{Action, ActionStatus};
use serde::Serialize;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use crate::ui::{icon, typed};

/// A kind of goal in the list.
struct Preset {
    /// Its name in locale keys.
    id: &'static str,
    /// The names of its parameters, with examples.
    parameters: &'static [(&'static str, &'static str)],
    /// Returns the expression for the parameters' values.
    cel: fn(&[String]) -> String,
    /// A variable that the step must remember for it.
    remember: Option<&'static str>,
}

const PRESETS: [Preset; 6] = [
    Preset {
        id: "key",
        parameters: &[("key", "/registry/configmaps/default/demo")],
        cel: |p| match p[0].starts_with("/registry/") {
            true => format!("readable({})", quote(&p[0])),
            false => format!("key({}) != null", quote(&p[0])),
        },
        remember: None,
    },
    Preset {
        id: "field",
        parameters: &[
            ("resource", "configmaps"),
            ("namespace", "default"),
            ("name", "demo"),
            ("field", "data.color"),
            ("value", "blue"),
        ],
        cel: |p| {
            let object = format!("object({}, {}, {})", quote(&p[0]), quote(&p[1]), quote(&p[2]));
            format!("{object} != null && string({object}{}) == {}", selector(&p[3]), quote(&p[4]))
        },
        remember: None,
    },
    Preset {
        id: "encrypted",
        parameters: &[("key", "/registry/secrets/default/demo"), ("provider", "aescbc")],
        cel: |p| format!("readable({0}) && key({0}).provider == {1}", quote(&p[0]), quote(&p[1])),
        remember: None,
    },
    Preset {
        id: "cache",
        parameters: &[("resource", "pods")],
        cel: |p| {
            format!(
                r#"requests.exists(r, r.resource == {} && r.code == 200 && r.served_by == "cache")"#,
                quote(&p[0])
            )
        },
        remember: None,
    },
    Preset {
        id: "leader",
        parameters: &[],
        cel: |_| r#"leader != "" && leader != was.leader"#.into(),
        remember: Some("leader"),
    },
    Preset {
        id: "cel",
        parameters: &[("cel", r#"keys("/registry/pods/default/").size() >= 2"#)],
        cel: |p| p[0].clone(),
        remember: None,
    },
];

/// Returns a CEL string literal.
fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}

/// Converts a field path such as `data.log-level` to CEL, in which only identifiers can follow a dot.
fn selector(path: &str) -> String {
    // The keys of these maps can contain dots, as `app.kubernetes.io/name` does.
    const MAPS: [&str; 6] = ["data", "binaryData", "labels", "annotations", "matchLabels", "nodeSelector"];
    let (mut out, mut rest, mut in_map) = (String::new(), path.trim_start_matches('.'), false);
    while !rest.is_empty() {
        let end = match rest.starts_with('[') {
            true => rest.find(']').map(|bracket| bracket + 1),
            false => rest.find(|c| c == '[' || c == '.' && !in_map),
        };
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        let is_identifier = name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        out += &match name {
            _ if name.starts_with('[') => name.to_owned(),
            _ if is_identifier => format!(".{name}"),
            _ => format!("[{}]", quote(name)),
        };
        (rest, in_map) = (after.trim_start_matches('.'), MAPS.contains(&name));
    }
    out
}

/// Renders the goals of the step with this index. `evaluated` is empty while the preview is behind the draft.
pub fn render(form: &Form, step: usize, evaluated: &[Action]) -> Html {
    let (t, list) = (form.t, format!("steps.{step}.goals"));
    let goal = |index: usize| {
        let (path, name) =
            (format!("{list}.{index}"), t.f("exercise.goal", &[("n", (index + 1).to_string())]));
        let (text, cel, live) = (format!("{path}.text"), format!("{path}.cel"), evaluated.get(index));
        html! {
            <li
                class="exercise-goal"
                data-met={live.map(|goal| (goal.status == ActionStatus::Met).to_string())}
            >
                <div class="field-row">
                    { form.text(&name, &text, Kind::Text) }
                    { form.remove(&name, move |form| form.exercise.remove(&path)) }
                </div>
                { form.text(t.s("exercise.parameter.cel"), &cel, Kind::Code) }
                { match live {
                    Some(goal) if goal.status == ActionStatus::Met => html! {
                        <p class="row ok">{ icon("check") }{ t.s("exercise.goal.met") }</p>
                    },
                    Some(goal) => html! {
                        <p class="ink2">{ t.s("exercise.goal.unmet") }{ " " }<code lang="en">{ &goal.error }</code></p>
                    },
                    None => html! { <p class="ink2">{ t.s("exercise.goal.waiting") }</p> },
                } }
            </li>
        }
    };
    let count = form.exercise.count(&list);
    html! {
        <>
            if count == 0 {
                <p class="ink2">{ t.s("exercise.goals.none") }</p>
            } else {
                <ol>{ for (0..count).map(goal) }</ol>
            }
            <Picker
                form={form.clone()}
                {step}
            />
        </>
    }
}

#[derive(Serialize)]
struct NewGoal {
    text: String,
    cel: String,
}

#[derive(Properties, PartialEq)]
struct Props {
    form: Form,
    step: usize,
}

#[component(Picker)]
fn picker(Props { form, step }: &Props) -> Html {
    let (t, step) = (form.t, *step);
    // The index of the chosen preset, and the values of its parameters.
    let chosen = use_state(|| None::<(usize, Vec<String>)>);
    use_effect_with(chosen.as_ref().map(|(index, _)| *index), |_| crate::keys::reveal("[data-do=add-goal]"));
    let setter = chosen.setter();
    let onchange = move |e: Event| {
        let id = e.target_unchecked_into::<HtmlSelectElement>().value();
        let examples =
            |index: usize| PRESETS[index].parameters.iter().map(|(_, example)| example.to_string()).collect();
        setter.set(PRESETS.iter().position(|preset| preset.id == id).map(|index| (index, examples(index))));
    };
    let current = chosen.as_ref().map_or("", |(index, _)| PRESETS[*index].id);
    let option = |id: &'static str, label: String| {
        html! {
            <option key={format!("{id}-{}", id == current)} value={id} selected={id == current}>
                { label }
            </option>
        }
    };
    let presets =
        PRESETS.iter().map(|preset| option(preset.id, t.f(&format!("exercise.preset.{}", preset.id), &[])));
    let options = std::iter::once(option("", t.s("exercise.goal.choose").into())).chain(presets);
    let details = (*chosen).clone().map(|(index, values)| {
        let preset = &PRESETS[index];
        let parameter = |(n, (name, _)): (usize, &(&'static str, &str))| {
            let (setter, all) = (chosen.setter(), values.clone());
            let oninput = move |e: InputEvent| {
                let mut values = all.clone();
                values[n] = typed(&e);
                setter.set(Some((index, values)));
            };
            html! {
                <label class="field">
                    <span>{ t.f(&format!("exercise.parameter.{name}"), &[]) }</span>
                    <input
                        class="mono"
                        data-parameter={*name}
                        spellcheck="false"
                        autocapitalize="off"
                        value={values[n].clone()}
                        {oninput}
                    />
                </label>
            }
        };
        let parameters: Html = preset.parameters.iter().enumerate().map(parameter).collect();
        let setter = chosen.setter();
        let add = move |form: &Form| {
            setter.set(None);
            add(form, step, preset, &values)
        };
        html! {
            <>
                <div class="field-row">{ parameters }</div>
                <div>{ form.button("add-goal", t.s("exercise.goal.add"), add) }</div>
            </>
        }
    });
    html! {
        <div class="goal-picker">
            <select class="pick" data-do="goal-kind" aria-label={t.s("exercise.goal.choose")} {onchange}>
                { for options }
            </select>
            { details }
        </div>
    }
}

/// Returns the draft with a new goal in the step of this index.
fn add(form: &Form, step: usize, preset: &Preset, values: &[String]) -> String {
    let values: Vec<String> = values.iter().map(|value| value.trim().to_owned()).collect();
    let arguments: Vec<_> =
        preset.parameters.iter().map(|(name, _)| *name).zip(values.iter().cloned()).collect();
    let text = form.t.f(&format!("exercise.preset.{}.text", preset.id), &arguments);
    let list = format!("steps.{step}.goals");
    focus(format!("[data-field='{list}.{}.text']", form.exercise.count(&list)));
    let draft = form.exercise.append(&list, &[NewGoal { text, cel: (preset.cel)(&values) }]);
    match preset.remember {
        Some(name) => {
            form.then(draft, |exercise| exercise.set(&format!("steps.{step}.remember.{name}"), name))
        }
        None => draft,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_about_an_object_needs_a_readable_one() {
        let cel = |index: usize, key: &str| (PRESETS[index].cel)(&[key.into(), "aescbc".into()]);
        assert_eq!(
            [cel(0, "/a"), cel(0, "/registry/a")],
            [r#"key("/a") != null"#, r#"readable("/registry/a")"#]
        );
        assert_eq!(cel(2, "/a"), r#"readable("/a") && key("/a").provider == "aescbc""#);
    }

    #[test]
    fn parameters_become_cel() {
        assert_eq!(quote(r#"a"b\"#), r#""a\"b\\""#);
        assert_eq!(selector("data.log-level"), r#".data["log-level"]"#);
        assert_eq!(selector(".spec.containers[0].image"), ".spec.containers[0].image");
        assert_eq!(
            selector("metadata.labels.app.kubernetes.io/name"),
            r#".metadata.labels["app.kubernetes.io/name"]"#
        );
        assert_eq!(selector(r#"spec["a.b"].c-d"#), r#".spec["a.b"]["c-d"]"#);
    }
}
