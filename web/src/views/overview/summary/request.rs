//! Request and Respond: what crosses the wire to and from the client.

use protocol::explanation::{Representation, RequestSummary, RespondSummary, ResponseBody, RpcSummary};
use protocol::query::Form;
use trace::AuthMethod;
use yew::prelude::*;

use super::parts::{Part, bar, card, error, fields, parts};
use i18n::answer::format_name;
use i18n::{T, num};

fn url(t: T, request: &RequestSummary) -> Vec<Part> {
    let Some(info) = request.info.as_ref().filter(|info| !info.resource.is_empty()) else {
        return vec![
            Part::new(&request.method, t.s("url.method"), 0),
            Part::new(&request.path, t.s("url.path"), 1),
        ];
    };
    let segment =
        |prefix: &str, text: &str| if text.is_empty() { String::new() } else { format!("{prefix}/{text}") };
    let (root, group) = match info.group.as_str() {
        "" => (format!("/api/{}", info.version), t.s("url.core")),
        group => (format!("/apis/{group}/{}", info.version), t.s("url.group")),
    };
    // A Namespace is its own namespace, and a field selector can name an object that the path does not.
    let in_path = |text: &str, after: &str| request.path.contains(&format!("/{text}{after}"));
    let namespaced = in_path(&format!("namespaces/{}/{}", info.namespace, info.resource), "");
    let named = in_path(&info.resource, &format!("/{}", info.name));
    vec![
        Part::new(&request.method, t.say("url.verb", &[("verb", &info.verb)]), 0),
        Part::new(root, group, 1),
        Part::new(
            segment("/namespaces", if namespaced { &info.namespace } else { "" }),
            t.s("parts.namespace"),
            5,
        ),
        Part::new(segment("", &info.resource), t.s("url.resource"), 2),
        Part::new(segment("", if named { &info.name } else { "" }), t.s("parts.name"), 4),
        Part::new(segment("", &info.subresource), t.s("url.subresource"), 6),
    ]
}

fn verdict(ok: bool, text: String) -> Html {
    html! {
        <p><b class={if ok { "good" } else { "bad" }}>{ if ok { "✓ " } else { "✕ " } }</b>{ text }</p>
    }
}

pub fn http(t: T, request: &RequestSummary, failure: Option<&str>) -> Html {
    let user = request.user.as_ref().map(|(user, method)| {
        let key = match method {
            AuthMethod::BearerToken => "request.token",
            AuthMethod::ClientCertificate => "request.certificate",
            AuthMethod::Anonymous => "request.anonymous",
        };
        let acts_as = request.impersonated.as_ref().map(|user| t.say("request.as", &[("user", user)]));
        let acts_as = acts_as.map(|text| html! { <p>{ text }</p> });
        card(t.s("request.who"), html! { <>{ verdict(true, t.say(key, &[("user", user)])) }{ acts_as }</> })
    });
    let authorized = request.authorized.as_ref().map(|(allowed, _)| {
        let key = match allowed {
            true if request.privileged => "request.masters",
            true => "request.allowed",
            false => "request.denied",
        };
        card(t.s("request.may"), verdict(*allowed, t.s(key).into()))
    });
    let body = request.body.as_ref().filter(|_| failure.is_none()).map(|body| {
        let shows_text = body.annotation_bytes == 0 && !body.head.is_empty();
        let decoded = shows_text && body.form == Form::Protobuf;
        let key = if decoded { "request.body.decoded" } else { "request.body" };
        let title = t.say(key, &[("n", &num(body.bytes as u64)), ("format", &format_name(body.form))]);
        let own = ("yours", t.s("share.fields"), body.bytes - body.annotation_bytes);
        card(
            title,
            match body.annotation_bytes {
                0 if shows_text => {
                    html! { <code class="body-text" lang="en">{ &body.head }</code> }
                }
                copy => bar([own, ("added", t.s("share.copy"), copy)]),
            },
        )
    });
    html! {
        <>
            { parts(url(t, request)) }
            <div class="cards request">{ user }{ authorized }{ body }{ failure.map(error) }</div>
        </>
    }
}

fn message(title: String, rows: &[(String, String)]) -> Html {
    html! {
        if !rows.is_empty() {
            <div class="cards single">
                { card(title, fields(rows.iter().map(|(name, value)| (name.as_str(), value.clone())))) }
            </div>
        }
    }
}

pub fn rpc(t: T, rpc: &RpcSummary) -> Html {
    message(t.say("request.message", &[("method", &rpc.method)]), &rpc.fields)
}

pub fn response(t: T, respond: &RespondSummary, failure: Option<&str>) -> Html {
    let form = |title: &'static str, form: &Representation, version: Html| {
        let format = match form.encrypted {
            true => t.say("respond.encrypted", &[("format", &format_name(form.form))]),
            false => format_name(form.form).into(),
        };
        let rows = html! {
            <dl class="fields">
                <div><dt>{ t.s("respond.format") }</dt><dd>{ format }</dd></div>
                <div>
                    <dt>{ t.s("respond.size") }</dt>
                    <dd>{ t.say("bytes", &[("n", &num(form.bytes as u64))]) }</dd>
                </div>
                <div><dt lang="en">{ "apiVersion" }</dt><dd lang="en">{ &form.api_version }</dd></div>
                <div><dt lang="en">{ "resourceVersion" }</dt><dd>{ version }</dd></div>
            </dl>
        };
        card(t.s(title), rows)
    };
    match &respond.body {
        ResponseBody::Object { sent, resource_version, stored, .. } => html! {
            <div class={classes!("cards", "flow", stored.is_none().then_some("single"))}>
                { stored.as_ref().map(|stored| form("respond.stored", stored, t.s("respond.absent").into())) }
                { form("respond.sent", sent, html! { <mark>{ resource_version }</mark> }) }
            </div>
        },
        ResponseBody::Error(text) => error(text),
        ResponseBody::Rpc(rows) if failure.is_none() => message(t.s("respond.message").into(), rows),
        _ => failure.map(error).unwrap_or_default(),
    }
}
