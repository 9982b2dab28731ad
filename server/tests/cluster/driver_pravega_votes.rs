//! Scaling down with the real pravega operator while clients are connected.
//!
//! The image's preStop hook waits for the clients for longer than the grace period, so the member is killed before it gives up its vote.

use kube::api::{DynamicObject, PostParams};
use menagerie_model::{
    operation::Condition,
    plan::{GuardFact, Intent},
};
use serde_json::json;
use zookeeper_client::Client;

use crate::{
    driver_pravega::{clusters, panel_config},
    support::{
        ensemble::TestEnsemble,
        members::connector,
        operations::{admin, ask, ended, story, succeeded, until},
        panel::{TestPanel, test_cluster},
        postgres::TestDatabase,
    },
};

/// Creates a `ZookeeperCluster` outside Menagerie, with the operator's default grace period.
async fn made_by_hand(ensemble: &TestEnsemble, members: u16) {
    let volume = json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "100Mi"}}});
    let object: DynamicObject = serde_json::from_value(json!({
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "kind": "ZookeeperCluster",
        "metadata": {"name": "zk"},
        "spec": {
            "replicas": members,
            "image": {"repository": "docker.io/local/pravega-zookeeper", "tag": "3.9.4", "pullPolicy": "IfNotPresent"},
            "pod": {
                "resources": {"requests": {"cpu": "20m", "memory": "96Mi"}, "limits": {"memory": "384Mi"}},
                "env": [{"name": "ZK_SERVER_HEAP", "value": "96"}],
                "terminationGracePeriodSeconds": 30,
            },
            "storageType": "persistence",
            "persistence": {"reclaimPolicy": "Retain", "spec": volume},
        },
    }))
    .expect("an object");
    clusters(ensemble).create(&PostParams::default(), &object).await.expect("the object is created");
}

/// Opens a session on this member only.
async fn client_of(ensemble: &TestEnsemble, pod: &str) -> Client {
    let ip = ensemble.pods().get(pod).await.expect("the pod").status.and_then(|status| status.pod_ip).expect("its address");
    connector().connect(&format!("{ip}:2181")).await.expect("a session")
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_down_removes_vote_of_killed_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    made_by_hand(&ensemble, 5).await;
    let votes = || services.present.board.find(&name).map(|row| (row.status.quorum.voters, row.status.quorum.serving));
    until("all five vote", 300, async || votes() == Some((5, 5))).await;

    let _clients = [client_of(&ensemble, "zk-4").await, client_of(&ensemble, "zk-3").await];
    let told = async || {
        let plan = services.plan(&admin(), &name, &Intent::Scale { to: 3 }).await.expect("a plan");
        plan.guards.iter().any(|guard| matches!(guard.fact, GuardFact::StopsTooSoon { seconds: 30, .. }))
    };
    until("the plan warns about the short grace period", 60, told).await;
    let id = ask(services, &name, Intent::Scale { to: 3 }).await.expect("the plan has only warnings");
    let operation = ended(services, &id, 300).await;
    succeeded(&operation);
    println!("{}", story(&operation));
    assert_eq!(votes(), Some((3, 3)), "{}", story(&operation));
    let agreed = |check: &menagerie_model::operation::Check| check.condition == Condition::VotingView && check.evidence == "1, 2, 3";
    assert!(operation.steps.iter().flat_map(|record| &record.checks).any(agreed), "{}", story(&operation));
}
