//! Populates and deletes `kubernetes.io/service-account-token` Secrets (`pkg/controller/serviceaccount`).

use super::Context;
use apimachinery::json;
use apimachinery::types::corev1::{Secret, ServiceAccount};
use apimachinery::types::metav1::DeleteOptions;
use kube_client::jwt::{KeyError, SigningKey};
use kube_client::{Change, Client, RequestError, WorkQueue, key_of};
use std::rc::Rc;

const TYPE: &str = "kubernetes.io/service-account-token";
const ACCOUNT: &str = "kubernetes.io/service-account.name";
const UID: &str = "kubernetes.io/service-account.uid";

pub(super) fn start(context: &Rc<Context>, certificate: &str, signing_key: &[u8]) {
    let (secrets, accounts) = (context.informer::<Secret>(), context.informer::<ServiceAccount>());
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    secrets.add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) && c.object().r#type() == TYPE {
            q.add(&key_of(c.object()));
        }
    });
    let (q, all) = (queue.clone(), secrets.clone());
    accounts.add_handler(move |c| {
        let Change::Deleted(account) = c else { return };
        for s in all.list_in(account.namespace()) {
            if s.r#type() == TYPE && s.annotation(ACCOUNT) == Some(account.name()) {
                q.add(&key_of(&s));
            }
        }
    });
    let (api, certificate) = (context.root.clone(), certificate.to_owned());
    let signing_key = signing_key.to_vec();
    context.process.clone().spawn(async move {
        secrets.synced().await;
        accounts.synced().await;
        let sync = async |key: String| {
            let Some(secret) = secrets.get(&key) else { return Ok(()) };
            match sync_secret(&api, &secret, &certificate, &signing_key).await {
                Err(f) if !f.is_not_found() && !f.is_conflict() => Err(f),
                _ => Ok(()),
            }
        };
        queue.work(sync).await;
    });
}

async fn sync_secret(
    api: &Client,
    secret: &Secret,
    certificate: &str,
    signing_key: &[u8],
) -> Result<(), RequestError> {
    let name = secret.annotation(ACCOUNT).unwrap_or("");
    let account = match api.get::<ServiceAccount>(secret.namespace(), name).await {
        Ok(a) => Some(a),
        Err(f) if f.is_not_found() => None,
        Err(f) => return Err(f),
    };
    let uid = secret.annotation(UID).unwrap_or("");
    let Some(account) = account.filter(|a| uid.is_empty() || a.uid() == uid) else {
        return api.delete(secret, &DeleteOptions::new()).await.map(drop);
    };
    let mut new = secret.clone();
    new.data_mut().extend([("ca.crt", certificate), ("namespace", secret.namespace())]);
    if !secret.data().contains_key("token") {
        let token = token(signing_key, secret, &account).map_err(RequestError::client_side)?;
        new.data_mut().insert("token", token);
    }
    new.metadata_mut().annotations_mut().insert(UID, account.uid());
    if new == *secret { Ok(()) } else { api.update(&new).await.map(drop) }
}

/// Signs a token that does not expire.
fn token(signing_key: &[u8], secret: &Secret, account: &ServiceAccount) -> Result<String, KeyError> {
    let (namespace, name) = (secret.namespace(), account.name());
    SigningKey::from_pem(signing_key)?.sign(&json!({
        "iss": "kubernetes/serviceaccount",
        "kubernetes.io/serviceaccount/namespace": namespace,
        "kubernetes.io/serviceaccount/secret.name": (secret.name()),
        "kubernetes.io/serviceaccount/service-account.name": name,
        "kubernetes.io/serviceaccount/service-account.uid": (account.uid()),
        "sub": (format!("system:serviceaccount:{namespace}:{name}")),
    }))
}
