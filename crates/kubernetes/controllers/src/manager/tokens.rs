//! Populates and deletes `kubernetes.io/service-account-token` Secrets (`pkg/controller/serviceaccount`).

use super::Context;
use apimachinery::codec::base64_encode;
use apimachinery::json::Json;
use kube_client::jwt::{KeyError, SigningKey};
use kube_client::{Change, Client, RequestError, WorkQueue, key_of, object, resources, split_key};
use std::rc::Rc;

const TYPE: &str = "kubernetes.io/service-account-token";
const ACCOUNT: &str = "kubernetes.io/service-account.name";
const UID: &str = "kubernetes.io/service-account.uid";

fn annotation<'a>(secret: &'a Json, name: &str) -> &'a str {
    secret.at("metadata.annotations").and_then(|a| a.get(name)).and_then(Json::as_str).unwrap_or_default()
}

pub(super) fn start(context: &Rc<Context>, certificate: &str, signing_key: &[u8]) {
    let (secrets, accounts) =
        (context.informer(resources::secrets()), context.informer(resources::service_accounts()));
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    secrets.add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) && c.object().str_at("type") == TYPE {
            q.add(&key_of(c.object()));
        }
    });
    let (q, all) = (queue.clone(), Rc::downgrade(&secrets));
    accounts.add_handler(move |c| {
        let (Change::Deleted(account), Some(all)) = (c, all.upgrade()) else { return };
        for s in all.list_in(account.str_at("metadata.namespace")) {
            if s.str_at("type") == TYPE && annotation(&s, ACCOUNT) == account.str_at("metadata.name") {
                q.add(&key_of(&s));
            }
        }
    });
    let (api, certificate) = (context.root.clone(), certificate.to_owned());
    let signing_key: Rc<[u8]> = signing_key.into();
    context.process.clone().spawn(async move {
        secrets.synced().await;
        accounts.synced().await;
        queue
            .work(|key| {
                let (secrets, api, certificate) = (secrets.clone(), api.clone(), certificate.clone());
                let signing_key = signing_key.clone();
                async move {
                    let Some(secret) = secrets.get(&key) else { return Ok(()) };
                    match sync_secret(&api, &secret, &certificate, &signing_key).await {
                        Err(f) if !f.is_not_found() && !f.is_conflict() => Err(f),
                        _ => Ok(()),
                    }
                }
            })
            .await;
    });
}

async fn sync_secret(
    api: &Client,
    secret: &Json,
    certificate: &str,
    signing_key: &[u8],
) -> Result<(), RequestError> {
    let key = key_of(secret);
    let (ns, name) = split_key(&key);
    let account = match api.get(&resources::service_accounts(), ns, annotation(secret, ACCOUNT)).await {
        Ok(a) => Some(a),
        Err(f) if f.is_not_found() => None,
        Err(f) => return Err(f),
    };
    let uid = annotation(secret, UID);
    let Some(account) = account.filter(|a| uid.is_empty() || a.str_at("metadata.uid") == uid) else {
        return api.delete(&resources::secrets(), ns, name, object([])).await.map(drop);
    };
    let data = secret.get("data").and_then(Json::as_obj).cloned().unwrap_or_default();
    let mut new = secret.clone();
    let mut all = data.clone();
    all.insert("ca.crt".to_owned(), base64_encode(certificate.as_bytes()).into());
    all.insert("namespace".to_owned(), base64_encode(ns.as_bytes()).into());
    if !all.contains_key("token") {
        let token =
            token(signing_key, ns, name, &account).map_err(|e| RequestError::client_side(e.to_string()))?;
        all.insert("token".to_owned(), base64_encode(token.as_bytes()).into());
    }
    if all == data && !uid.is_empty() {
        return Ok(());
    }
    new.set_at("data", all);
    if let Some(annotations) = new.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
        annotations.insert(UID.to_owned(), account.str_at("metadata.uid").into());
    }
    api.update(&resources::secrets(), &new, "").await.map(drop)
}

/// Signs a token that does not expire.
fn token(signing_key: &[u8], ns: &str, secret: &str, account: &Json) -> Result<String, KeyError> {
    let name = account.str_at("metadata.name");
    let mut claims = Json::obj();
    if let Some(c) = claims.as_obj_mut() {
        c.insert("iss".to_owned(), "kubernetes/serviceaccount".into());
        for (claim, value) in [
            ("namespace", ns),
            ("secret.name", secret),
            ("service-account.name", name),
            ("service-account.uid", account.str_at("metadata.uid")),
        ] {
            c.insert(format!("kubernetes.io/serviceaccount/{claim}"), value.into());
        }
        c.insert("sub".to_owned(), format!("system:serviceaccount:{ns}:{name}").into());
    }
    SigningKey::from_pem(signing_key)?.sign(&claims)
}
