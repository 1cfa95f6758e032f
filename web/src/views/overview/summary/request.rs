//! Request and Respond: what crosses the wire to and from the client.

use protocol::explanation::{Representation, RequestSummary, RespondSummary, ResponseBody, RpcSummary};
use protocol::query::Form;
use trace::AuthMethod;
use yew::prelude::*;

use super::parts::{Part, bar, card, error, fields, parts};
use i18n::conclusion::format_name;
use i18n::{Msg, T, msg, num, say};

fn url(t: T, request: &RequestSummary) -> Vec<Part> {
    let Some(info) = request.info.as_ref().filter(|info| !info.resource.is_empty()) else {
        return vec![
            Part::new(&request.method, t.s(msg::URL_METHOD), 0),
            Part::new(&request.path, t.s(msg::URL_PATH), 1),
        ];
    };
    let segment =
        |prefix: &str, text: &str| if text.is_empty() { String::new() } else { format!("{prefix}/{text}") };
    let (root, group) = match info.group.as_str() {
        "" => (format!("/api/{}", info.version), t.s(msg::URL_CORE)),
        group => (format!("/apis/{group}/{}", info.version), t.s(msg::URL_GROUP)),
    };
    // A Namespace is its own namespace, and a field selector can name an object that the path does not.
    let in_path = |text: &str, after: &str| request.path.contains(&format!("/{text}{after}"));
    let namespaced = in_path(&format!("namespaces/{}/{}", info.namespace, info.resource), "");
    let named = in_path(&info.resource, &format!("/{}", info.name));
    vec![
        Part::new(&request.method, say!(t, msg::URL_VERB, verb = info.verb), 0),
        Part::new(root, group, 1),
        Part::new(
            segment("/namespaces", if namespaced { &info.namespace } else { "" }),
            t.s(msg::PARTS_NAMESPACE),
            5,
        ),
        Part::new(segment("", &info.resource), t.s(msg::URL_RESOURCE), 2),
        Part::new(segment("", if named { &info.name } else { "" }), t.s(msg::PARTS_NAME), 4),
        Part::new(segment("", &info.subresource), t.s(msg::URL_SUBRESOURCE), 6),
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
            AuthMethod::BearerToken => msg::REQUEST_TOKEN,
            AuthMethod::ClientCertificate => msg::REQUEST_CERTIFICATE,
            AuthMethod::Anonymous => msg::REQUEST_ANONYMOUS,
        };
        let acts_as = request.impersonated.as_ref().map(|user| say!(t, msg::REQUEST_AS, user));
        let acts_as = acts_as.map(|text| html! { <p>{ text }</p> });
        card(t.s(msg::REQUEST_WHO), html! { <>{ verdict(true, say!(t, key, user)) }{ acts_as }</> })
    });
    let authorized = request.authorized.as_ref().map(|(allowed, _)| {
        let key = match allowed {
            true if request.privileged => msg::REQUEST_MASTERS,
            true => msg::REQUEST_ALLOWED,
            false => msg::REQUEST_DENIED,
        };
        card(t.s(msg::REQUEST_MAY), verdict(*allowed, t.s(key).into()))
    });
    let body = request.body.as_ref().filter(|_| failure.is_none()).map(|body| {
        let shows_text = body.annotation_bytes == 0 && !body.head.is_empty();
        let decoded = shows_text && body.form == Form::Protobuf;
        let key = if decoded { msg::REQUEST_BODY_DECODED } else { msg::REQUEST_BODY };
        let title = say!(t, key, n = num(body.bytes as u64), format = format_name(body.form));
        let own = ("yours", t.s(msg::SHARE_FIELDS), body.bytes - body.annotation_bytes);
        card(
            title,
            match body.annotation_bytes {
                0 if shows_text => {
                    html! { <code class="body-text" lang="en">{ &body.head }</code> }
                }
                copy => bar([own, ("added", t.s(msg::SHARE_COPY), copy)]),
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
    message(say!(t, msg::REQUEST_MESSAGE, method = rpc.method), &rpc.fields)
}

pub fn response(t: T, respond: &RespondSummary, failure: Option<&str>) -> Html {
    let form = |title: Msg, form: &Representation, version: Html| {
        let format = match form.encrypted {
            true => say!(t, msg::RESPOND_ENCRYPTED, format = format_name(form.form)),
            false => format_name(form.form).into(),
        };
        let rows = html! {
            <dl class="fields">
                <div><dt>{ t.s(msg::RESPOND_FORMAT) }</dt><dd>{ format }</dd></div>
                <div>
                    <dt>{ t.s(msg::RESPOND_SIZE) }</dt>
                    <dd>{ say!(t, msg::BYTES, n = num(form.bytes as u64)) }</dd>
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
                { stored.as_ref().map(|stored| form(msg::RESPOND_STORED, stored, t.s(msg::RESPOND_ABSENT).into())) }
                { form(msg::RESPOND_SENT, sent, match resource_version.as_str() {
                    "" => t.s(msg::MERGE_ABSENT).into(),
                    version => html! { <mark>{ version }</mark> },
                }) }
            </div>
        },
        ResponseBody::Error(text) => error(text),
        ResponseBody::Rpc(rows) if failure.is_none() => message(t.s(msg::RESPOND_MESSAGE).into(), rows),
        _ => failure.map(error).unwrap_or_default(),
    }
}
