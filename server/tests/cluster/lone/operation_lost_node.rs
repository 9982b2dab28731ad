//! A member on a permanently lost node. Its pod never finishes terminating, because no kubelet
//! confirms that it has stopped.

use k8s_openapi::api::core::v1::Node;
use kube::{
    Api,
    api::{DeleteParams, Patch, PatchParams, PostParams},
};
use menagerie_model::{MemberState, actions::intent::Intent, plan::Step};
use serde_json::json;

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    operations::{
        assert_succeeded, describe_operation, start_operation, wait_for_end, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "adds a second node, which other tests would count: `make test-all` runs it on a \
    dedicated cluster"]
async fn scale_down_does_not_wait_for_lost_node() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;

    // Kubernetes sets this taint on a node that has stopped reporting.
    let nodes: Api<Node> = Api::all(ensemble.client.clone());
    let taints = json!([{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]);
    let node =
        json!({"metadata": {"name": "lost"}, "spec": {"unschedulable": true, "taints": taints}});
    nodes
        .create(&PostParams::default(), &serde_json::from_value(node).unwrap())
        .await
        .expect("the node is created");
    let patch = Patch::Merge(json!({"spec": {"template": {"spec": {"nodeName": "lost"}}}}));
    ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &patch)
        .await
        .expect("new pods are pinned to the lost node");
    ensemble.pods().delete("zk-2", &DeleteParams::default()).await.expect("the pod is deleted");
    let state = || {
        services
            .state
            .statuses
            .find(&name)
            .and_then(|row| row.status.members.get(2).map(|member| member.state))
    };
    wait_until("the third member is down", 60, async || state() == Some(MemberState::Down)).await;

    let writer = Writer::start(&ensemble.client_address().await).await;
    let id = start_operation(services, &name, Intent::Scale { to: 1 })
        .await
        .expect("the others hold the quorum");
    let operation = wait_for_end(services, &id, 120).await;
    assert_succeeded(&operation);
    assert!(
        operation
            .steps
            .iter()
            .any(|record| matches!(record.step, Step::StopMember { myid: 3, .. })),
        "{}",
        describe_operation(&operation)
    );
    assert_eq!(ensemble.pod_uids().await.len(), 1, "{}", describe_operation(&operation));
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    nodes.delete("lost", &DeleteParams::default()).await.expect("the node is deleted");
}
