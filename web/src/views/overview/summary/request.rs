//! Request and Respond: what crosses the wire to and from the client.

use i18n::conclusion::format_name;
use i18n::{T, msg, num, outcome, say};
use protocol::explanation::{Representation, RequestSummary, RespondSummary, ResponseBody};
use protocol::query::Form;
use trace::{AuthMethod, Phase};
use yew::prelude::*;

use super::followed::Followed;
use super::parts::{Part, error, fact, parts, path, size};

fn url(t: T, request: &RequestSummary) -> Vec<Part> {
    let Some(info) = request.info.as_ref().filter(|info| !info.resource.is_empty()) else {
        return vec![
            Part::new(&request.method, t.s(msg::URL_METHOD)),
            Part::new(path(&request.path), t.s(msg::URL_PATH)),
        ];
    };
    let (root, group) = match info.group.as_str() {
        "" => (format!("api/{}", info.version), msg::URL_CORE),
        group => (format!("apis/{group}/{}", info.version), msg::URL_GROUP),
    };
    // A Namespace is its own namespace, and a field selector can name an object that the path does not.
    let namespace = format!("namespaces/{}", info.namespace);
    let is_namespaced = request.path.contains(&format!("/{namespace}/{}", info.resource));
    let is_named = request.path.contains(&format!("/{}/{}", info.resource, info.name));
    let segments = [
        (&*root, group),
        (if is_namespaced { &namespace } else { "" }, msg::PARTS_NAMESPACE),
        (&info.resource, msg::URL_RESOURCE),
        (if is_named { &info.name } else { "" }, msg::PARTS_NAME),
        (&info.subresource, msg::URL_SUBRESOURCE),
    ];
    let segments = segments.into_iter().filter(|(text, _)| !text.is_empty());
    let verb = Part::new(&request.method, say!(t, msg::URL_VERB, verb = info.verb));
    [verb].into_iter().chain(segments.map(|(text, name)| Part::new(format!("/{text}"), t.s(name)))).collect()
}

fn verdict(ok: bool, text: String) -> Html {
    html! {
        <p><b class={if ok { "good" } else { "bad" }}>{ if ok { "✓ " } else { "✕ " } }</b>{ text }</p>
    }
}

pub fn http(followed: Followed, request: &RequestSummary, failure: Option<&str>) -> Html {
    let t = followed.t;
    let user = request.user.as_ref().map(|(user, method)| {
        let key = match method {
            AuthMethod::BearerToken => msg::REQUEST_TOKEN,
            AuthMethod::ClientCertificate => msg::REQUEST_CERTIFICATE,
            AuthMethod::Anonymous => msg::REQUEST_ANONYMOUS,
        };
        let acts_as = request.impersonated.as_ref().map(|user| say!(t, msg::REQUEST_AS, user));
        let acts_as = acts_as.map(|text| html! { <p>{ text }</p> });
        fact(t.s(msg::REQUEST_WHO), html! { <>{ verdict(true, say!(t, key, user)) }{ acts_as }</> })
    });
    let authorized = request.authorized.as_ref().map(|(allowed, _)| {
        let key = match allowed {
            true if request.privileged => msg::REQUEST_MASTERS,
            true => msg::REQUEST_ALLOWED,
            false => msg::REQUEST_DENIED,
        };
        fact(t.s(msg::REQUEST_MAY), verdict(*allowed, t.s(key).into()))
    });
    let body = request.body.as_ref().filter(|_| failure.is_none()).map(|body| {
        let field = followed.field(Phase::Request);
        let is_decoded = field.is_none() && body.form == Form::Protobuf;
        let key = if is_decoded { msg::REQUEST_BODY_DECODED } else { msg::REQUEST_BODY };
        let text = field.unwrap_or_else(|| (&body.head).into());
        fact(
            say!(t, key, n = num(body.bytes as u64), format = format_name(body.form)),
            html! {
                <><code class="body-text" lang="en">{ text }</code>{ followed.base64_note(Phase::Request) }</>
            },
        )
    });
    html! {
        <>
            { parts("", url(t, request)) }
            <div class="figure-facts">{ body }{ user }{ authorized }{ failure.map(error) }</div>
        </>
    }
}

/// Renders the fields of a gRPC message. The value of a put is the followed one.
pub fn message(fields: &[(String, String)], is_request: bool) -> Html {
    parts("", fields.iter().map(|(name, value)| Part::new(value, name).marked(is_request && name == "value")))
}

pub fn response(followed: Followed, respond: &RespondSummary, failure: Option<&str>) -> Html {
    let t = followed.t;
    let form = |phase, caption, form: &Representation| {
        let format = match form.encrypted {
            true => say!(t, msg::RESPOND_ENCRYPTED, format = format_name(form.form)),
            false => format_name(form.form).into(),
        };
        let note = [&*format, &form.api_version, &size(t, form.bytes)];
        match followed.within(phase, t.s(caption)) {
            Some(part) => part.note(note.join(" · ")),
            None => Part::new(&format, t.s(caption)).note(note[1..].join(" · ")),
        }
    };
    let status = Part::new(outcome::status(respond.code, &respond.reason), t.s(msg::RESPOND_STATUS));
    let bytes = respond.bytes.map(|bytes| Part::new(size(t, bytes), t.s(msg::RESPOND_SENT)));
    match (&respond.body, failure) {
        (ResponseBody::Object { sent, resource_version, stored, .. }, _) => {
            let is_read = followed.tokens.explanation.phase(Phase::Range).is_some();
            let in_etcd = if is_read { Phase::Range } else { Phase::Store };
            let stored = stored.as_ref().map(|stored| form(in_etcd, msg::RESPOND_STORED, stored));
            html! {
                <>
                    { parts("steps", stored.into_iter().chain([form(Phase::Respond, msg::RESPOND_SENT, sent)])) }
                    <div class="figure-facts">
                        if !resource_version.is_empty() {
                            <p>{ say!(t, msg::RESPOND_VERSION, revision = resource_version) }</p>
                        }
                        { followed.base64_note(Phase::Respond) }
                    </div>
                </>
            }
        }
        (ResponseBody::Error(text), _) => error(text),
        (_, Some(text)) => error(text),
        (ResponseBody::Rpc(fields), _) => message(fields, false),
        (ResponseBody::Stream, _) => Html::default(),
        _ => parts("", [status].into_iter().chain(bytes)),
    }
}
