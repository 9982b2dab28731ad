//! The Services: a headless one for peer discovery, and one for clients.

use serde_json::{Value, json};

use super::Names;

/// Members must find each other before any of them serves, so addresses that are not ready are published.
pub(super) fn headless(names: &Names) -> Value {
    json!({"spec": {
        "clusterIP": "None",
        "publishNotReadyAddresses": true,
        "selector": names.selector(),
        "ports": [
            {"name": "client", "port": 2181, "targetPort": "client"},
            {"name": "follower", "port": 2888, "targetPort": "follower"},
            {"name": "election", "port": 3888, "targetPort": "election"},
        ],
    }})
}

/// Builds the client Service. It only routes to serving members, because that is what the readiness probe checks.
pub(super) fn client(names: &Names) -> Value {
    json!({"spec": {
        "selector": names.selector(),
        "ports": [{"name": "client", "port": 2181, "targetPort": "client"}],
    }})
}
