//! Operations never remove the last copy of the data.
//!
//! Covers real members whose data is in the pod, partly in the pod, on a volume that is being
//! deleted, or on a volume that is wiped at every start.

use std::time::Duration;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{PersistentVolumeClaim, Service},
};
use kube::{
    Api,
    api::{DeleteParams, PostParams},
};
use menagerie_model::{
    EnsembleName, MemberState,
    actions::{intent::Intent, restart::RestartBy},
    ensemble::{
        finding::Finding,
        storage::{DataAtRisk, VolatileStorage},
    },
    error::AppError,
    operations::{Condition, FailureReason, OperationState},
    plan::{GuardFact, GuardOutcome},
};
use menagerie_service::Services;
use menagerie_view::znodes::ZnodeQuery;
use serde_json::{Value, json};
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    members::connector,
    operations::{
        admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_for_plan,
        wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

/// Number of znodes written up front, so that data loss is detectable.
const ZNODE_COUNT: u32 = 40;

/// Creates a single member laid out like the official image, with the given mounts, extra pod spec
/// fields and claim templates.
async fn create_standalone(
    fixture: &TestEnsemble,
    name: &str,
    mounts: Value,
    pod_spec: Value,
    claim_templates: Value,
) -> EnsembleName {
    let labels = json!({"app": "zookeeper", "set": name});
    let service = json!({
        "metadata": {"name": name},
        "spec": {"selector": labels, "ports": [{"name": "client", "port": 2181}]},
    });
    let services: Api<Service> = Api::namespaced(fixture.client.clone(), &fixture.namespace);
    services
        .create(&PostParams::default(), &serde_json::from_value(service).unwrap())
        .await
        .expect("a Service");
    let container = json!({
        "name": "zookeeper",
        "image": "docker.io/local/zookeeper:3.9.7",
        "imagePullPolicy": "IfNotPresent",
        "volumeMounts": mounts,
        "env": [
            {"name": "ZK_SERVER_HEAP", "value": "96"},
            {"name": "ZOO_ADMINSERVER_ENABLED", "value": "true"},
        ],
        "ports": [
            {"name": "client", "containerPort": 2181},
            {"containerPort": 2888},
            {"containerPort": 3888},
        ],
        "readinessProbe": {"tcpSocket": {"port": "client"}, "periodSeconds": 1},
        "resources": {"requests": {"cpu": "10m", "memory": "96Mi"}},
    });
    let mut spec = json!({"terminationGracePeriodSeconds": 5, "containers": [container]});
    spec.as_object_mut().unwrap().extend(pod_spec.as_object().unwrap().clone());
    let set = json!({
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "serviceName": name,
            "replicas": 1,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": spec},
            "volumeClaimTemplates": claim_templates,
        },
    });
    let set: StatefulSet = serde_json::from_value(set).unwrap();
    fixture.stateful_sets().create(&PostParams::default(), &set).await.expect("a StatefulSet");
    EnsembleName::new("test", fixture.namespace.clone(), name)
}

fn claim_spec(name: &str) -> Value {
    json!({
        "metadata": {"name": name},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "64Mi"}}},
    })
}

async fn populate(fixture: &TestEnsemble, services: &Services, name: &EnsembleName) {
    wait_until_healthy(services, name).await;
    let service_api: Api<Service> = Api::namespaced(fixture.client.clone(), &fixture.namespace);
    let ip = service_api
        .get(&name.name)
        .await
        .unwrap()
        .spec
        .and_then(|spec| spec.cluster_ip)
        .expect("a cluster IP");
    let client = connector().connect(&format!("{ip}:2181")).await.expect("a session");
    for i in 0..ZNODE_COUNT {
        client
            .create(
                &format!("/order-{i}"),
                b"paid",
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .await
            .expect("a znode");
    }
}

async fn has_znodes(services: &Services, name: &EnsembleName) -> bool {
    let query = ZnodeQuery { path: format!("/order-{}", ZNODE_COUNT - 1), ..ZnodeQuery::default() };
    // On a busy machine, a member that has just restarted may miss a request.
    for _ in 0..30 {
        match services.znodes().get_znode(&admin(), name, &query).await {
            Err(error) if matches!(error.kind, AppError::EnsembleUnreachable { .. }) => {
                tokio::time::sleep(Duration::from_secs(1)).await
            }
            result => return result.is_ok(),
        }
    }
    false
}

/// Returns the outcome and details of the plan's data-at-risk guard, if it has one.
async fn at_risk(
    services: &Services,
    name: &EnsembleName,
    intent: &Intent,
) -> Option<(GuardOutcome, DataAtRisk)> {
    let plan = services.actions().plan(&admin(), name, intent).await.expect("a plan");
    plan.guards.into_iter().find_map(|guard| match guard.fact {
        GuardFact::DataAtRisk(at_risk) => Some((guard.outcome, at_risk)),
        _ => None,
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn standalone_restart_needs_data_and_log_on_volume() {
    let database = TestDatabase::new().await;
    let fixture = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![fixture.cluster()])).await;
    let services = &server.app.services;
    let mounts = |log: bool| {
        let all = [
            json!({"name": "data", "mountPath": "/data"}),
            json!({"name": "log", "mountPath": "/datalog"}),
        ];
        Value::from(all[..if log { 2 } else { 1 }].to_vec())
    };
    let volumes =
        json!({"volumes": [{"name": "data", "emptyDir": {}}, {"name": "log", "emptyDir": {}}]});
    let in_empty_dir = create_standalone(&fixture, "amber", mounts(true), volumes, json!([])).await;
    let log_in_pod =
        create_standalone(&fixture, "half", mounts(false), json!({}), json!([claim_spec("data")]))
            .await;
    let claims: Api<PersistentVolumeClaim> =
        Api::namespaced(fixture.client.clone(), &fixture.namespace);
    claims
        .create(&PostParams::default(), &serde_json::from_value(claim_spec("birch-disk")).unwrap())
        .await
        .expect("a claim");
    let disk_mounts = json!([
        {"name": "disk", "mountPath": "/data", "subPath": "data"},
        {"name": "disk", "mountPath": "/datalog", "subPath": "log"},
    ]);
    let disk = json!({
        "volumes": [{"name": "disk", "persistentVolumeClaim": {"claimName": "birch-disk"}}],
    });
    let on_volume = create_standalone(&fixture, "birch", disk_mounts, disk, json!([])).await;
    for name in [&in_empty_dir, &log_in_pod, &on_volume] {
        populate(&fixture, services, name).await;
    }
    let pods = fixture.pod_uids().await;
    for name in [&in_empty_dir, &log_in_pod] {
        let in_pod = async || {
            at_risk(services, name, &Intent::RESTART)
                .await
                .is_some_and(|(_, at_risk)| at_risk.storage == VolatileStorage::InPods)
        };
        wait_until("the member has reported its data directories", 30, in_pod).await;
        for intent in [
            Intent::RESTART,
            Intent::Restart { by: RestartBy::Owner },
            Intent::Delete { volumes: false },
        ] {
            let risk = at_risk(services, name, &intent).await;
            assert!(
                matches!(
                    risk,
                    Some((GuardOutcome::Blocks, DataAtRisk { is_replicated: false, .. }))
                ),
                "{name} {intent:?}: {risk:?}"
            );
        }
        let result = services
            .operations()
            .request(&admin(), name, Intent::RESTART, "a test wants it", None)
            .await;
        assert!(result.is_err(), "{result:?}");
        assert!(has_znodes(services, name).await);
        let findings = services.state.statuses.find(name).unwrap().status.findings.clone();
        assert!(
            findings
                .iter()
                .any(|finding| matches!(finding, Finding::DataInPods { last: true, .. })),
            "{findings:?}"
        );
    }
    assert_eq!(fixture.pod_uids().await, pods, "no pod was touched");

    let id = start_operation(services, &on_volume, Intent::RESTART)
        .await
        .expect("the plan is not blocked");
    let operation = wait_for_end(services, &id, 120).await;
    assert_succeeded(&operation);
    let checks_data = |record: &menagerie_model::operations::StepRecord| {
        record.checks.iter().any(|check| check.condition == Condition::DataRetained)
    };
    assert!(operation.steps.iter().any(checks_data), "{}", describe_operation(&operation));
    assert!(has_znodes(services, &on_volume).await);
}

/// An init container wipes the data before each start, so the volume survives but its contents
/// don't.
#[tokio::test(flavor = "multi_thread")]
async fn restart_fails_if_member_loses_data() {
    let database = TestDatabase::new().await;
    let fixture = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![fixture.cluster()])).await;
    let services = &server.app.services;
    let mounts = json!([
        {"name": "disk", "mountPath": "/data", "subPath": "data"},
        {"name": "disk", "mountPath": "/datalog", "subPath": "log"},
    ]);
    let wiping_spec = json!({
        "initContainers": [{
            "name": "clean",
            "image": "docker.io/local/zookeeper:3.9.7",
            "imagePullPolicy": "IfNotPresent",
            "command": ["sh", "-c", "rm -rf /data/version-2 /datalog/version-2"],
            "volumeMounts": mounts,
        }],
    });
    let name = create_standalone(
        &fixture,
        "wiped",
        mounts.clone(),
        wiping_spec,
        json!([claim_spec("disk")]),
    )
    .await;
    populate(&fixture, services, &name).await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the data is on a volume");
    let operation = wait_for_end(services, &id, 120).await;
    assert_eq!(operation.row.state, OperationState::Failed, "{}", describe_operation(&operation));
    let Some(FailureReason::DataLost { pod, before, after }) = &operation.failure else {
        panic!("{}", describe_operation(&operation))
    };
    assert!(
        pod == "wiped-0" && before.znodes > after.znodes && before.zxid > after.zxid,
        "{before:?} {after:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn terminating_volume_blocks_stop_until_restart() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    for i in 0..ZNODE_COUNT {
        client
            .create(
                &format!("/order-{i}"),
                b"paid",
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .await
            .expect("a znode");
    }
    drop(client);
    ensemble
        .claims()
        .delete("data-zk-1", &DeleteParams::default())
        .await
        .expect("the claim is marked for deletion");
    let is_volume_deleting = |finding: &Finding| {
        matches!(
            finding,
            Finding::VolumeDeleted { myid: 2, claim, last: false, .. } if claim == "data-zk-1"
        )
    };
    let is_reported = async || {
        services
            .state
            .statuses
            .find(&name)
            .is_some_and(|row| row.status.findings.iter().any(is_volume_deleting))
    };
    wait_until("the terminating volume is reported", 30, is_reported).await;
    for intent in [Intent::Stop, Intent::Delete { volumes: false }] {
        let risk = at_risk(services, &name, &intent).await;
        let storage = VolatileStorage::OnDeletedVolumes { claims: vec!["data-zk-1".into()] };
        assert!(
            matches!(&risk, Some((GuardOutcome::Blocks, at_risk)) if at_risk.storage == storage),
            "{intent:?}: {risk:?}"
        );
        assert!(
            services
                .operations()
                .request(&admin(), &name, intent, "a test wants it", None)
                .await
                .is_err()
        );
    }
    assert_eq!(ensemble.pod_uids().await.len(), 3);
    assert!(has_znodes(services, &name).await);

    let id = start_operation(services, &name, Intent::RESTART)
        .await
        .expect("the other members have the data");
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    let claim = ensemble.claims().get("data-zk-1").await.expect("a new volume");
    assert!(claim.metadata.deletion_timestamp.is_none());
    wait_for_plan(services, &name, &Intent::Stop).await;
    let members = services.state.statuses.find(&name).unwrap().status.members.clone();
    assert!(
        members
            .iter()
            .all(|member| matches!(member.state, MemberState::Leader | MemberState::Follower)),
        "{members:?}"
    );
    assert!(has_znodes(services, &name).await);
}
