//! The refusals, warnings and details in the plan of a new ensemble.

use k8s_openapi::api::core::v1::Secret;
use kube::Api;
use serde_json::{Value, from_value, json};

use crate::support::{
    ensemble::TestEnsemble,
    test_server::{TestServer, empty_namespace, signed_in_to, test_cluster},
    users::{ApiClient, api_client},
};

async fn operator(server: &TestServer) -> ApiClient {
    server
        .wait_until("the cluster is listed", async || server.app.services.state.is_listed("test"))
        .await;
    api_client(server, "operator", "*").await
}

fn creation(namespace: &str, name: &str) -> Value {
    json!({
        "cluster": "test",
        "namespace": namespace,
        "name": name,
        "members": 1,
        "version": "3.9.7",
        "reason": "a new service",
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn name_of_a_rehearsal_is_reserved() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let operator = operator(&server).await;
    let name = "menagerie-rehearsal-0badcafe";
    let (status, problem) =
        operator.post("/ensembles?dryRun=true", &creation("default", name)).await;
    assert!(status == 422 && problem["field"] == "name", "{status} {problem}");
    let page = server
        .get(&format!(
            "/create?cluster=test&namespace=default&name={name}&version=3.9.7&review=yes"
        ))
        .await;
    assert!(page.text().await.unwrap().contains("is reserved"));
    assert_eq!(
        operator
            .post("/ensembles?dryRun=true", &creation("default", "menagerie-rehearsal-room"))
            .await
            .0,
        200
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_does_not_reveal_a_secret_without_a_certificate() {
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, _database) = signed_in_to(team.cluster()).await;
    let operator = operator(&server).await;
    let mut body = creation(&team.namespace, "zk");
    body["tls"] = "secret/payroll".into();
    let checks = async || {
        let (_, plan) = operator.post("/ensembles?dryRun=true", &body).await;
        assert_eq!(plan["verdict"], "blocked", "{plan}");
        plan["guards"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|guard| guard.to_string().contains("payroll"))
            .cloned()
            .collect::<Vec<_>>()
    };
    let without_secret = checks().await;
    assert_eq!(without_secret.len(), 1);
    let secret =
        from_value(json!({"metadata": {"name": "payroll"}, "stringData": {"password": "hunter2"}}))
            .unwrap();
    Api::<Secret>::namespaced(team.client.clone(), &team.namespace)
        .create(&Default::default(), &secret)
        .await
        .unwrap();
    assert_eq!(checks().await, without_secret);
}
