//! Servers that alert on the shared ensemble.

use menagerie_core::config::{AlertsConfig, ClusterConfig, ReceiverConfig};
use menagerie_model::{IntoEnumIterator, alerts::Rule};
use serde_json::{Value, json};

use super::{
    members::Members,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client},
};

/// Starts a replica that monitors the shared ensemble.
pub async fn start_replica(database: &TestDatabase, receivers: &[ReceiverConfig]) -> TestServer {
    let cluster = ClusterConfig {
        namespace: Some(Members::shared().await.namespace.clone()),
        ..test_cluster()
    };
    let mut config = config(&database.url(), vec![cluster]);
    config.alerts = AlertsConfig { enabled: true, receivers: receivers.into() };
    config.history.enabled = true;
    TestServer::start(config).await
}

/// Starts the first replica with every rule disabled, because on a busy machine the rules would
/// legitimately fire.
pub async fn start_with_rules_off(
    database: &TestDatabase,
    receivers: &[ReceiverConfig],
) -> (TestServer, ApiClient) {
    let server = start_replica(database, receivers).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    for rule in Rule::iter() {
        assert_eq!(
            admin
                .post("/alert-thresholds", &json!({"scope": "*", "rule": rule.key(), "off": true}))
                .await
                .0,
            201
        );
    }
    (server, admin)
}

/// Sets the threshold of the file descriptor rule. Every server is above 0% and below 100%, so this
/// can fire or resolve the alert.
pub async fn set_file_threshold(admin: &ApiClient, percent: u32) {
    let threshold =
        json!({"scope": "test", "rule": "file_descriptors", "limit": percent, "seconds": 1});
    assert_eq!(admin.post("/alert-thresholds", &threshold).await.0, 201);
}

pub async fn items(admin: &ApiClient, path: &str) -> Vec<Value> {
    admin.get(path).await.1["items"].as_array().cloned().unwrap_or_default()
}
