//! Scaling down with the real pravega operator while clients are connected.
//!
//! The image's preStop hook waits for the clients for longer than the grace period, so the member
//! is killed before it gives up its vote.

use kube::api::{DynamicObject, PostParams};
use menagerie_model::{
    actions::{intent::Intent, size::ScaleFact},
    operations::Condition,
    plan::GuardFact,
};
use serde_json::json;
use zookeeper_client::Client;

use crate::{
    drivers::pravega::{clusters, server_config},
    support::{
        ensemble::TestEnsemble,
        members::connector,
        operations::{
            admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_until,
        },
        postgres::TestDatabase,
        test_server::{TestServer, test_cluster},
    },
};

/// Creates a `ZookeeperCluster` outside Menagerie, with the operator's default grace period.
async fn create_directly(ensemble: &TestEnsemble, members: u16) {
    let volume =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "100Mi"}}});
    let object: DynamicObject = serde_json::from_value(json!({
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "kind": "ZookeeperCluster",
        "metadata": {"name": "zk"},
        "spec": {
            "replicas": members,
            "image": {
                "repository": "docker.io/local/pravega-zookeeper",
                "tag": "3.9.7",
                "pullPolicy": "IfNotPresent",
            },
            "pod": {
                "resources": {
                    "requests": {"cpu": "20m", "memory": "96Mi"},
                    "limits": {"memory": "384Mi"},
                },
                "env": [{"name": "ZK_SERVER_HEAP", "value": "96"}],
                "terminationGracePeriodSeconds": 30,
            },
            "storageType": "persistence",
            "persistence": {"reclaimPolicy": "Retain", "spec": volume},
        },
    }))
    .expect("an object");
    clusters(ensemble)
        .create(&PostParams::default(), &object)
        .await
        .expect("the object is created");
}

/// Opens a session on this member only.
async fn connect_to(ensemble: &TestEnsemble, pod: &str) -> Client {
    let ip = ensemble
        .pods()
        .get(pod)
        .await
        .expect("the pod")
        .status
        .and_then(|status| status.pod_ip)
        .expect("its address");
    connector().connect(&format!("{ip}:2181")).await.expect("a session")
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_down_removes_vote_of_killed_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create_directly(&ensemble, 5).await;
    let votes = || {
        services
            .state
            .statuses
            .find(&name)
            .map(|row| (row.status.quorum.voters, row.status.quorum.serving))
    };
    wait_until("all five vote", 300, async || votes() == Some((5, 5))).await;

    let _clients = [connect_to(&ensemble, "zk-4").await, connect_to(&ensemble, "zk-3").await];
    let has_warning = async || {
        let plan = services
            .actions()
            .plan(&admin(), &name, &Intent::Scale { to: 3 })
            .await
            .expect("a plan");
        plan.guards.iter().any(|guard| {
            matches!(
                guard.fact,
                GuardFact::Scale(ScaleFact::GracePeriodTooShort { seconds: 30, .. })
            )
        })
    };
    wait_until("the plan warns about the short grace period", 60, has_warning).await;
    let id = start_operation(services, &name, Intent::Scale { to: 3 })
        .await
        .expect("the plan has only warnings");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    println!("{}", describe_operation(&operation));
    assert_eq!(votes(), Some((3, 3)), "{}", describe_operation(&operation));
    let has_three_voters = |check: &menagerie_model::operations::Check| {
        check.condition == Condition::VotingView && check.evidence == "1, 2, 3"
    };
    assert!(
        operation.steps.iter().flat_map(|record| &record.checks).any(has_three_voters),
        "{}",
        describe_operation(&operation)
    );
}
