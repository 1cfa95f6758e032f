//! Updates references to renamed objects.

use super::Res;
use apimachinery::json::Json;

/// The path of the Pod spec, by kind.
const PODS: [(&str, &str); 8] = [
    ("Pod", "spec"),
    ("PodTemplate", "template/spec"),
    ("Deployment", "spec/template/spec"),
    ("ReplicaSet", "spec/template/spec"),
    ("ReplicationController", "spec/template/spec"),
    ("DaemonSet", "spec/template/spec"),
    ("StatefulSet", "spec/template/spec"),
    ("Job", "spec/template/spec"),
];
const CRON_JOB: (&str, &str) = ("CronJob", "spec/jobTemplate/spec/template/spec");

/// References in a Pod spec: target kind and field path.
const IN_PODS: [(&str, &str); 15] = [
    ("ConfigMap", "volumes/configMap/name"),
    ("ConfigMap", "volumes/projected/sources/configMap/name"),
    ("ConfigMap", "containers/env/valueFrom/configMapKeyRef/name"),
    ("ConfigMap", "initContainers/env/valueFrom/configMapKeyRef/name"),
    ("ConfigMap", "containers/envFrom/configMapRef/name"),
    ("ConfigMap", "initContainers/envFrom/configMapRef/name"),
    ("Secret", "volumes/secret/secretName"),
    ("Secret", "volumes/projected/sources/secret/name"),
    ("Secret", "containers/env/valueFrom/secretKeyRef/name"),
    ("Secret", "initContainers/env/valueFrom/secretKeyRef/name"),
    ("Secret", "containers/envFrom/secretRef/name"),
    ("Secret", "initContainers/envFrom/secretRef/name"),
    ("Secret", "imagePullSecrets/name"),
    ("ServiceAccount", "serviceAccountName"),
    ("PersistentVolumeClaim", "volumes/persistentVolumeClaim/claimName"),
];

/// Other references: referrer kind, field path and target kind.
const OTHERS: [(&str, &str, &str); 24] = [
    ("HorizontalPodAutoscaler", "spec/scaleTargetRef/name", "Deployment"),
    ("HorizontalPodAutoscaler", "spec/scaleTargetRef/name", "StatefulSet"),
    ("HorizontalPodAutoscaler", "spec/scaleTargetRef/name", "ReplicaSet"),
    ("Ingress", "spec/tls/secretName", "Secret"),
    ("Ingress", "spec/rules/http/paths/backend/service/name", "Service"),
    ("Ingress", "spec/defaultBackend/service/name", "Service"),
    ("Ingress", "spec/ingressClassName", "IngressClass"),
    ("StatefulSet", "spec/serviceName", "Service"),
    ("StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName", "StorageClass"),
    ("RoleBinding", "roleRef/name", "Role"),
    ("RoleBinding", "roleRef/name", "ClusterRole"),
    ("ClusterRoleBinding", "roleRef/name", "ClusterRole"),
    ("Role", "rules/resourceNames", "ConfigMap"),
    ("Role", "rules/resourceNames", "Secret"),
    ("ClusterRole", "rules/resourceNames", "ConfigMap"),
    ("ClusterRole", "rules/resourceNames", "Secret"),
    ("ServiceAccount", "imagePullSecrets/name", "Secret"),
    ("PersistentVolumeClaim", "spec/volumeName", "PersistentVolume"),
    ("PersistentVolumeClaim", "spec/storageClassName", "StorageClass"),
    ("PersistentVolume", "spec/storageClassName", "StorageClass"),
    ("APIService", "spec/service/name", "Service"),
    ("ValidatingWebhookConfiguration", "webhooks/clientConfig/service/name", "Service"),
    ("MutatingWebhookConfiguration", "webhooks/clientConfig/service/name", "Service"),
    ("StorageClass", "parameters/secretName", "Secret"),
];

/// Calls `f` for each value at a path, descending into list items.
pub(super) fn each(v: &mut Json, path: &[&str], f: &mut dyn FnMut(&mut Json)) {
    if let Json::Arr(items) = v {
        return items.iter_mut().for_each(|i| each(i, path, f));
    }
    match path {
        [] => f(v),
        [first, rest @ ..] => {
            if let Some(inner) = v.get_mut(first) {
                each(inner, rest, f);
            }
        }
    }
}

/// Returns the path of the Pod spec in a kind.
pub(super) fn pods_of(kind: &str) -> Option<&'static str> {
    PODS.iter().chain([&CRON_JOB]).find(|p| p.0 == kind).map(|p| p.1)
}

/// Updates references to renamed objects.
pub(super) fn follow(all: &mut [Res]) {
    let known: Vec<(String, String, Vec<String>, String)> = all
        .iter()
        .filter(|r| r.names.len() > 1 || !r.namespace().is_empty())
        .map(|r| (r.kind().to_owned(), r.name().to_owned(), r.names.clone(), r.namespace().to_owned()))
        .collect();
    let now = |kind: &str, name: &str, namespace: &str| {
        let fits = |k: &&(String, String, Vec<String>, String)| {
            k.0 == kind
                && k.2.iter().any(|n| n == name)
                && (k.3 == namespace || namespace.is_empty() || k.3.is_empty())
        };
        known.iter().find(fits).map(|k| (k.1.clone(), k.3.clone()))
    };
    for r in all {
        let (kind, namespace) = (r.kind().to_owned(), r.namespace().to_owned());
        let mut places: Vec<(String, &str)> = Vec::new();
        if let Some(base) = pods_of(&kind) {
            places.extend(IN_PODS.iter().map(|(target, path)| (format!("{base}/{path}"), *target)));
            places.push((format!("{base}/priorityClassName"), "PriorityClass"));
        }
        places.extend(OTHERS.iter().filter(|o| o.0 == kind).map(|o| (o.1.to_owned(), o.2)));
        for (path, target) in places {
            let path: Vec<&str> = path.split('/').collect();
            each(&mut r.object, &path, &mut |v| {
                if let Some((name, _)) = v.as_str().and_then(|old| now(target, old, &namespace)) {
                    *v = name.into();
                }
            });
        }
        if kind.ends_with("RoleBinding") {
            each(&mut r.object, &["subjects"], &mut |s| {
                if s.str_at("kind") != "ServiceAccount" {
                    return;
                }
                if let Some((name, ns)) = now("ServiceAccount", s.str_at("name"), "") {
                    s.set_at("name", name);
                    if !ns.is_empty() {
                        s.set_at("namespace", ns);
                    }
                }
            });
        }
    }
}
