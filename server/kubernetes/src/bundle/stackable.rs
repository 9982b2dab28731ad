//! The `ZookeeperCluster` for a new ensemble managed by the Stackable operator.
//!
//! It has one role group and states the operator's defaults explicitly, including TLS. Limits are
//! set as well as requests, because the default CPU limit may be below the request.

use menagerie_model::actions::create::{
    platform::{cpu_limit, normalize_quantity},
    stackable::{ROLE_GROUP, format_memory},
};
use serde_json::{Value, json};

use super::Bundle;

pub(super) fn body(bundle: &Bundle<'_>) -> Value {
    let spec = bundle.spec;
    let mut data = json!({"capacity": spec.storage});
    if let Some(class) = &spec.storage_class {
        data["storageClass"] = json!(class);
    }
    json!({"spec": {
        // The operator derives the image from the version, so the configured image is ignored.
        "image": {"productVersion": spec.version},
        "clusterConfig": {"tls": {"serverSecretClass": "tls", "quorumSecretClass": "tls"}},
        "servers": {
            "roleConfig": {"listenerClass": "cluster-internal", "podDisruptionBudget": {"enabled": true, "maxUnavailable": 1}},
            "roleGroups": {ROLE_GROUP: {
                "replicas": spec.members,
                "config": {"resources": {
                    "cpu": {"min": normalize_quantity(&spec.cpu), "max": cpu_limit(&spec.cpu)},
                    "memory": {"limit": format_memory(&spec.memory)},
                    "storage": {"data": data},
                }},
            }},
        },
    }})
}
