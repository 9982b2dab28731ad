//! The Services: a headless one for peer discovery, and one for clients.

use serde_json::{Value, json};

use super::Bundle;

/// Members must find each other before any of them serves, so addresses that are not ready are published.
pub(super) fn headless(bundle: &Bundle) -> Value {
    json!({"spec": {
        "clusterIP": "None",
        "publishNotReadyAddresses": true,
        "selector": bundle.selector(),
        "ports": [
            {"name": "client", "port": 2181, "targetPort": "client"},
            {"name": "follower", "port": 2888, "targetPort": "follower"},
            {"name": "election", "port": 3888, "targetPort": "election"},
        ],
    }})
}

/// Builds the client Service. It only routes to serving members, because that is what the readiness probe checks.
pub(super) fn client(bundle: &Bundle) -> Value {
    json!({"spec": {
        "selector": bundle.selector(),
        "ports": [{"name": "client", "port": 2181, "targetPort": "client"}],
    }})
}
