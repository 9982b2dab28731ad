//! Surprising operator behaviour, and manual changes that bypass an operator. Menagerie reports
//! each case and overwrites nothing. `docs/ensembles/operators.md` lists them all.

use std::time::Duration;

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{DeleteParams, DynamicObject, Patch, PatchParams, PostParams},
};
use menagerie_model::{
    EnsembleName,
    actions::intent::Intent,
    ensemble::{
        finding::Finding,
        operator_problem::{DriftedField, OperatorProblem},
    },
    plan::GuardFact,
};
use menagerie_service::Services;
use serde_json::{Value, json};

use super::opensaola;
use crate::{
    drivers::{opensaola::dynamic_api, pravega::clusters},
    support::{
        ensemble::TestEnsemble,
        operations::{admin, wait_until, wait_until_healthy},
        packages::lock_platform,
        postgres::TestDatabase,
        test_server::{TestServer, test_cluster},
    },
};

async fn patch(api: &Api<DynamicObject>, change: Value) {
    api.patch("zk", &PatchParams::default(), &Patch::Merge(change))
        .await
        .expect("the object is changed");
}

/// Returns the first operator problem among the ensemble's findings that matches `predicate`.
fn find_problem(
    services: &Services,
    name: &EnsembleName,
    predicate: fn(&OperatorProblem) -> bool,
) -> Option<OperatorProblem> {
    let status = services.state.statuses.find(name)?.status;
    status.findings.iter().find_map(|finding| match finding {
        Finding::Owner { problem, .. } if predicate(problem) => Some(problem.clone()),
        _ => None,
    })
}

async fn blocks_scaling(
    services: &Services,
    name: &EnsembleName,
    predicate: fn(&OperatorProblem) -> bool,
) -> bool {
    let plan =
        services.actions().plan(&admin(), name, &Intent::Scale { to: 5 }).await.expect("a plan");
    plan.guards.iter().any(
        |guard| matches!(&guard.fact, GuardFact::OperatorProblem { problem } if predicate(problem)),
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn changes_below_middleware_are_reported_and_block_plans() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(opensaola::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    opensaola::create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let middlewares = dynamic_api(&ensemble, "middleware.cn", "v1", "Middleware");

    let package = middlewares
        .get("zk")
        .await
        .unwrap()
        .metadata
        .labels
        .unwrap()
        .remove("middleware.cn/packagename")
        .unwrap();
    let is_package_gone: fn(&OperatorProblem) -> bool =
        |problem| matches!(problem, OperatorProblem::PackageGone { .. });
    let package_label =
        |package: &str| json!({"metadata": {"labels": {"middleware.cn/packagename": package}}});
    patch(&middlewares, package_label("zookeeper-never-was")).await;
    wait_until("the missing package is reported", 60, async || {
        find_problem(services, &name, is_package_gone).is_some()
    })
    .await;
    let problem = OperatorProblem::PackageGone {
        object: "Middleware zk".into(),
        package: "zookeeper-never-was".into(),
    };
    assert_eq!(find_problem(services, &name, is_package_gone), Some(problem));
    assert!(blocks_scaling(services, &name, is_package_gone).await);
    let delete = services
        .actions()
        .plan(&admin(), &name, &Intent::Delete { volumes: true })
        .await
        .expect("a plan");
    assert!(
        matches!(
            delete.blocker(),
            Some(GuardFact::OperatorProblem { problem }) if is_package_gone(problem)
        ),
        "its finalizer would never be removed"
    );
    patch(&middlewares, package_label(&package)).await;
    wait_until("the package is found", 30, async || {
        find_problem(services, &name, is_package_gone).is_none()
    })
    .await;

    patch(&middlewares, json!({"spec": {"parameters": {"config": {"syncLimit": 12}}}})).await;
    let clusters = clusters(&ensemble);
    let sync_limit =
        async || clusters.get("zk").await.ok()?.data["spec"]["config"]["syncLimit"].as_i64();
    wait_until("the setting reaches the ZookeeperCluster", 30, async || {
        sync_limit().await == Some(12)
    })
    .await;
    let is_edited: fn(&OperatorProblem) -> bool =
        |problem| matches!(problem, OperatorProblem::Drifted { .. });
    patch(&clusters, json!({"spec": {"config": {"syncLimit": 13}}})).await;
    wait_until("the manual edit is reported", 60, async || {
        find_problem(services, &name, is_edited).is_some()
    })
    .await;
    let field = DriftedField {
        field: "config.syncLimit".into(),
        declared: "12".into(),
        actual: "13".into(),
    };
    let problem = OperatorProblem::Drifted {
        object: "ZookeeperCluster zk".into(),
        parent: "Middleware zk".into(),
        fields: vec![field],
    };
    assert_eq!(find_problem(services, &name, is_edited), Some(problem));
    assert!(blocks_scaling(services, &name, is_edited).await);
    patch(&clusters, json!({"spec": {"config": {"syncLimit": 12}}})).await;
    wait_until("nothing differs", 30, async || find_problem(services, &name, is_edited).is_none())
        .await;

    // The platform recreates a deleted ZookeeperCluster immediately, but all members stop with the
    // old one.
    let uid = clusters.get("zk").await.unwrap().metadata.uid;
    clusters.delete("zk", &DeleteParams::default()).await.expect("the cluster is deleted");
    wait_until("the cluster is recreated", 30, async || {
        clusters.get("zk").await.is_ok_and(|cluster| cluster.metadata.uid != uid)
    })
    .await;
    let is_stale_record: fn(&OperatorProblem) -> bool =
        |problem| matches!(problem, OperatorProblem::RecordConflict { .. });
    wait_until("the stale record is reported", 240, async || {
        find_problem(services, &name, is_stale_record).is_some()
    })
    .await;
    assert!(blocks_scaling(services, &name, is_stale_record).await);
}

/// Builds a StatefulSet with the given owner references, which may be empty.
fn stateful_set(name: &str, owner: Value) -> StatefulSet {
    let labels = json!({"app": name, "app.kubernetes.io/name": "zookeeper"});
    let container = json!({
        "name": "zookeeper",
        "image": "docker.io/local/zookeeper:3.9.7",
        "command": ["zkServer.sh"],
    });
    serde_json::from_value(json!({
        // The finalizer keeps Kubernetes from garbage-collecting it immediately.
        "metadata": {"name": name, "finalizers": ["example.com/kept"], "ownerReferences": owner},
        "spec": {
            "replicas": 0, "serviceName": name, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
        },
    }))
    .unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn stateful_set_of_deleted_owner_is_not_listed() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server =
        TestServer::start(crate::drivers::pravega::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let namespace = &ensemble.namespace;
    let owner = json!([{
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "kind": "ZookeeperCluster",
        "name": "zk",
        "uid": "gone",
        "controller": true,
    }]);
    let unknown_owner = json!([{
        "apiVersion": "example.com/v1",
        "kind": "ZookeeperThing",
        "name": "zk",
        "uid": "gone",
        "controller": true,
    }]);
    let sets = ensemble.stateful_sets();
    for set in [
        stateful_set("zk", owner),
        stateful_set("zk-plain", json!([])),
        stateful_set("zk-foreign", unknown_owner),
    ] {
        sets.create(&PostParams::default(), &set).await.expect("a StatefulSet");
    }
    let listed = || {
        let all = services
            .state
            .statuses
            .statuses()
            .into_iter()
            .filter(|status| status.name.namespace == *namespace);
        all.map(|status| status.name.name.clone()).collect::<Vec<_>>()
    };
    wait_until("the others are shown", 30, async || listed() == ["zk-foreign", "zk-plain"]).await;
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert!(sets.get("zk").await.is_ok(), "the StatefulSet still exists");
    assert_eq!(listed(), ["zk-foreign", "zk-plain"]);
    for name in ["zk", "zk-plain", "zk-foreign"] {
        let clear_finalizers = Patch::Merge(json!({"metadata": {"finalizers": null}}));
        sets.patch(name, &PatchParams::default(), &clear_finalizers)
            .await
            .expect("the finalizer is removed");
    }
}
