//! Sizes that are stored twice: resources in both a pod and its template, and the member count that
//! the operator also records in a znode.

use kube::api::{Patch, PatchParams};
use menagerie_model::{
    actions::intent::Intent,
    plan::{Guard, preflight::PreflightFact},
};
use menagerie_zookeeper::reconfig::SuperUser;
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    members::{Members, connector},
    operations::{wait_for_plan, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn restart_warns_of_pod_resized_in_place() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let warning = Guard::warns(PreflightFact::PodsResized { pods: vec!["zk-0".into()] });
    assert!(!wait_for_plan(services, &name, &Intent::RESTART).await.guards.contains(&warning));

    let resize = json!({
        "spec": {"containers": [{"name": "zookeeper", "resources": {"requests": {"cpu": "50m"}}}]},
    });
    ensemble
        .pods()
        .patch_subresource("resize", "zk-0", &PatchParams::default(), &Patch::Strategic(resize))
        .await
        .unwrap();
    let guards = wait_for_plan(services, &name, &Intent::RESTART).await.guards;
    assert!(guards.contains(&warning), "{guards:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_record_is_created_and_then_corrected() {
    let address = Members::shared().await.addresses[0];
    let session = SuperUser::connect_anonymously(&[address]).await.unwrap();
    let reader = connector().connect(&address.to_string()).await.unwrap();
    for (members, record) in [(3, b"CLUSTER_SIZE=3"), (5, b"CLUSTER_SIZE=5")] {
        session.record_size("zk", members).await.unwrap();
        assert_eq!(reader.get_data("/zookeeper-operator/zk").await.unwrap().0, record);
    }
    // The shared ensemble can outlive this run.
    for path in ["/zookeeper-operator/zk", "/zookeeper-operator"] {
        reader.delete(path, None).await.unwrap();
    }
}
