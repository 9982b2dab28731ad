//! The members' StatefulSet.
//!
//! Pods start in parallel, because none is ready until a majority runs. The readiness probe
//! requires serving; the liveness probe doesn't.

use std::collections::BTreeMap;

use menagerie_model::{EnsembleName, actions::expand_volumes::DATA_TEMPLATE};
use serde_json::{Value, json};

use super::{Bundle, secret::DIGEST_KEY};
use crate::{flags::HEAP_MB_VAR, mark};

/// The user and group `zookeeper` of the official image.
const ZOOKEEPER_UID: u32 = 1000;
/// SIGTERM ends a server within half a second (measured); the rest is for a slow disk.
const GRACE_S: u32 = 30;

pub(super) fn body(bundle: &Bundle, assigns_uids: bool) -> Value {
    let spec = bundle.spec;
    json!({"spec": {
        "serviceName": bundle.headless_service(),
        "replicas": spec.replicas(),
        "podManagementPolicy": "Parallel",
        // Scaling down never deletes data, whatever the deletion policy.
        "persistentVolumeClaimRetentionPolicy": {
            "whenDeleted": spec.volumes.reclaim_policy(),
            "whenScaled": "Retain",
        },
        // A rolling update goes by ordinal and ignores the leader. With `OnDelete`, Menagerie
        // restarts followers first and the leader last.
        "updateStrategy": {"type": "OnDelete"},
        "selector": {"matchLabels": bundle.selector()},
        "template": {
            "metadata": {"labels": bundle.labels()},
            "spec": {
                "automountServiceAccountToken": false,
                "enableServiceLinks": false,
                "terminationGracePeriodSeconds": GRACE_S,
                "securityContext": security_context(assigns_uids),
                "affinity": anti_affinity(bundle),
                "containers": [container(bundle)],
                "volumes": [{
                    "name": "config",
                    "configMap": {"name": bundle.config_map_name(), "defaultMode": 0o444},
                }],
            },
        },
        "volumeClaimTemplates": [claim_template(bundle)],
    }})
}

/// Builds the pod's security context. Only the volume is written to, and it belongs to the
/// `fsGroup` set here or assigned by OpenShift.
fn security_context(assigns_uids: bool) -> Value {
    if assigns_uids {
        return json!({"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}});
    }
    json!({
        "runAsNonRoot": true,
        "runAsUser": ZOOKEEPER_UID,
        "runAsGroup": ZOOKEEPER_UID,
        "fsGroup": ZOOKEEPER_UID,
        "fsGroupChangePolicy": "OnRootMismatch",
        "seccompProfile": {"type": "RuntimeDefault"},
    })
}

fn container(bundle: &Bundle) -> Value {
    let spec = bundle.spec;
    let mut container =
        server_container(bundle.ensemble, &spec.image, spec.replicas(), spec.heap_mb);
    if spec.observers > 0
        && let Some(variables) = container["env"].as_array_mut()
    {
        variables.push(json!({"name": "INITIAL_OBSERVERS", "value": spec.observers.to_string()}));
    }
    container["resources"] = json!({
        "requests": {"cpu": spec.cpu, "memory": spec.memory},
        "limits": {"memory": spec.memory},
    });
    container["securityContext"] =
        json!({"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}});
    container["volumeMounts"] = json!([
        {"name": DATA_TEMPLATE, "mountPath": "/data"},
        {"name": "config", "mountPath": "/config", "readOnly": true},
    ]);
    container
}

/// Builds the fields that the start script needs, in new and adopted ensembles alike.
pub(crate) fn server_container(
    ensemble: &EnsembleName,
    image: &str,
    members: u16,
    heap_mb: u32,
) -> Value {
    let super_digest = json!({"name": mark::super_secret(&ensemble.name), "key": DIGEST_KEY});
    json!({
        "name": "zookeeper",
        "image": image,
        "imagePullPolicy": "IfNotPresent",
        "command": ["bash", "/config/start.sh"],
        "env": [
            {"name": "SET_NAME", "value": ensemble.name},
            {"name": "NAMESPACE", "value": ensemble.namespace},
            {"name": "INITIAL_SIZE", "value": members.to_string()},
            {"name": HEAP_MB_VAR, "value": heap_mb.to_string()},
            {"name": "SUPER_DIGEST", "valueFrom": {"secretKeyRef": super_digest}},
        ],
        "ports": [
            {"name": "client", "containerPort": 2181},
            {"name": "follower", "containerPort": 2888},
            {"name": "election", "containerPort": 3888},
            {"name": "admin", "containerPort": 8080},
            {"name": "alive", "containerPort": 8081},
            {"name": "serving", "containerPort": 8082},
        ],
        // The server only responds after loading its tree, which can be slow. Allowing an hour
        // costs nothing.
        "startupProbe": probe("alive", 2, 1800),
        "readinessProbe": probe("serving", 4, 2),
        "livenessProbe": probe("alive", 10, 6),
        // Services keep routing to a deleted pod for a moment. A connection to an address that is
        // gone by then hangs until the client's timeout, which can cost its session.
        "lifecycle": {"preStop": {"exec": {"command": ["sleep", "2"]}}},
    })
}

/// Builds a probe of a port that the server process keeps open while the condition holds
/// (`Probes.java`).
///
/// It uses HTTP, because a service mesh's sidecar accepts TCP connections to every port.
fn probe(port: &str, period_s: u32, failures: u32) -> Value {
    json!({
        "httpGet": {"port": port},
        "periodSeconds": period_s,
        "failureThreshold": failures,
        "timeoutSeconds": 5,
    })
}

/// Spreads members across nodes and zones. This is only a preference, so that small clusters can
/// run an ensemble too.
fn anti_affinity(bundle: &Bundle) -> Value {
    let term = |weight: u8, topology: &str| {
        json!({
            "weight": weight,
            "podAffinityTerm": {
                "topologyKey": topology,
                "labelSelector": {"matchLabels": bundle.selector()},
            },
        })
    };
    let terms = [term(100, "kubernetes.io/hostname"), term(50, "topology.kubernetes.io/zone")];
    json!({"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": terms}})
}

fn claim_template(bundle: &Bundle) -> Value {
    let mut spec = json!({
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": bundle.spec.storage}},
    });
    if let Some(class) = &bundle.spec.storage_class {
        spec["storageClassName"] = json!(class);
    }
    let metadata =
        json!({"name": DATA_TEMPLATE, "annotations": BTreeMap::from(mark::IGNORED_BY_ARGO)});
    json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})
}
