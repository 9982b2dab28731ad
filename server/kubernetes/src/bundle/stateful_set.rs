//! The members' StatefulSet.
//!
//! Pods start in parallel, because none is ready until a majority runs. The readiness probe requires serving; the liveness probe doesn't.

use serde_json::{Value, json};

use super::{Names, secret::DIGEST};
use crate::{flags::OUR_HEAP, mark};

/// The user and group `zookeeper` of the official image.
const USER: u32 = 1000;
/// SIGTERM ends a server within half a second (measured); the rest is for a slow disk.
const GRACE_S: u32 = 30;

pub(super) fn body(names: &Names, assigns_users: bool) -> Value {
    let spec = names.spec;
    json!({"spec": {
        "serviceName": names.headless(),
        "replicas": spec.members,
        "podManagementPolicy": "Parallel",
        // Scaling down never deletes data, whatever the deletion policy.
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": spec.volumes.policy(), "whenScaled": "Retain"},
        // A rolling update goes by ordinal and ignores the leader. With `OnDelete`, Menagerie restarts followers first and the leader last.
        "updateStrategy": {"type": "OnDelete"},
        "selector": {"matchLabels": names.selector()},
        "template": {
            "metadata": {"labels": names.labels()},
            "spec": {
                "automountServiceAccountToken": false,
                "enableServiceLinks": false,
                "terminationGracePeriodSeconds": GRACE_S,
                "securityContext": security(assigns_users),
                "affinity": apart(names),
                "containers": [container(names)],
                "volumes": [{"name": "config", "configMap": {"name": names.config_map(), "defaultMode": 0o444}}],
            },
        },
        "volumeClaimTemplates": [claim(names)],
    }})
}

/// Builds the pod's security context. Only the volume is written to, and it belongs to the `fsGroup` set here or assigned by OpenShift.
fn security(assigns_users: bool) -> Value {
    if assigns_users {
        return json!({"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}});
    }
    json!({
        "runAsNonRoot": true,
        "runAsUser": USER,
        "runAsGroup": USER,
        "fsGroup": USER,
        "fsGroupChangePolicy": "OnRootMismatch",
        "seccompProfile": {"type": "RuntimeDefault"},
    })
}

fn container(names: &Names) -> Value {
    let spec = names.spec;
    json!({
        "name": "zookeeper",
        "image": spec.image,
        "imagePullPolicy": "IfNotPresent",
        "command": ["bash", "/config/start.sh"],
        "env": [
            {"name": "SET_NAME", "value": names.ensemble.name},
            {"name": "NAMESPACE", "value": names.ensemble.namespace},
            {"name": "INITIAL_SIZE", "value": spec.members.to_string()},
            {"name": OUR_HEAP, "value": spec.heap_mb.to_string()},
            {"name": "SUPER_DIGEST", "valueFrom": {"secretKeyRef": {"name": mark::super_secret(&names.ensemble.name), "key": DIGEST}}},
        ],
        "ports": [
            {"name": "client", "containerPort": 2181},
            {"name": "follower", "containerPort": 2888},
            {"name": "election", "containerPort": 3888},
            {"name": "admin", "containerPort": 8080},
            {"name": "alive", "containerPort": 8081},
            {"name": "serving", "containerPort": 8082},
        ],
        // The server only responds after loading its tree, which can be slow. Allowing an hour costs nothing.
        "startupProbe": probe("alive", 2, 1800),
        "readinessProbe": probe("serving", 4, 2),
        "livenessProbe": probe("alive", 10, 6),
        "resources": {
            "requests": {"cpu": spec.cpu, "memory": spec.memory},
            "limits": {"memory": spec.memory},
        },
        "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "config", "mountPath": "/config", "readOnly": true}],
    })
}

/// Builds a TCP probe. The server process keeps the port open while the condition holds (`Probes.java`), so Kubernetes doesn't have to
/// start a process.
fn probe(port: &str, period_s: u32, failures: u32) -> Value {
    json!({"tcpSocket": {"port": port}, "periodSeconds": period_s, "failureThreshold": failures, "timeoutSeconds": 5})
}

/// Spreads members across nodes and zones. This is only a preference, so that small clusters can run an ensemble too.
fn apart(names: &Names) -> Value {
    let away = |weight: u8, topology: &str| json!({"weight": weight, "podAffinityTerm": {"topologyKey": topology, "labelSelector": {"matchLabels": names.selector()}}});
    let wishes = [away(100, "kubernetes.io/hostname"), away(50, "topology.kubernetes.io/zone")];
    json!({"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": wishes}})
}

fn claim(names: &Names) -> Value {
    let mut spec = json!({
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": names.spec.storage}},
    });
    if let Some(class) = &names.spec.storage_class {
        spec["storageClassName"] = json!(class);
    }
    json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec})
}
