//! Operations never remove the last copy of the data.
//!
//! Covers real members whose data is in the pod, partly in the pod, on a volume that is being deleted, or on a volume that is wiped at
//! every start.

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
    ensemble::finding::Finding,
    error::AppError,
    operation::{Condition, OperationState, Trouble},
    plan::{
        GuardFact, GuardOutcome, Intent, RestartBy,
        copies::{Copies, Perishes},
    },
    znode::ZnodeQuery,
};
use menagerie_service::Services;
use serde_json::{Value, json};
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    ensemble::TestEnsemble,
    made::create,
    members::connector,
    operations::{admin, ask, ended, planned, serves, story, succeeded, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

/// Number of znodes written up front, so that data loss is detectable.
const ZNODES: u32 = 40;

/// Creates a single member laid out like the official image, with the given mounts, extra pod spec fields and claim templates.
async fn alone(site: &TestEnsemble, name: &str, mounts: Value, pod: Value, templates: Value) -> EnsembleName {
    let labels = json!({"app": "zookeeper", "set": name});
    let service = json!({"metadata": {"name": name}, "spec": {"selector": labels, "ports": [{"name": "client", "port": 2181}]}});
    let services: Api<Service> = Api::namespaced(site.client.clone(), &site.namespace);
    services.create(&PostParams::default(), &serde_json::from_value(service).unwrap()).await.expect("a Service");
    let container = json!({
        "name": "zookeeper", "image": "docker.io/local/zookeeper:3.9.4", "imagePullPolicy": "IfNotPresent", "volumeMounts": mounts,
        "env": [{"name": "ZK_SERVER_HEAP", "value": "96"}, {"name": "ZOO_ADMINSERVER_ENABLED", "value": "true"}],
        "ports": [{"name": "client", "containerPort": 2181}, {"containerPort": 2888}, {"containerPort": 3888}],
        "readinessProbe": {"tcpSocket": {"port": "client"}, "periodSeconds": 1},
        "resources": {"requests": {"cpu": "10m", "memory": "96Mi"}},
    });
    let mut spec = json!({"terminationGracePeriodSeconds": 5, "containers": [container]});
    spec.as_object_mut().unwrap().extend(pod.as_object().unwrap().clone());
    let set = json!({"metadata": {"name": name, "labels": labels}, "spec": {
        "serviceName": name, "replicas": 1, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": spec}, "volumeClaimTemplates": templates,
    }});
    let set: StatefulSet = serde_json::from_value(set).unwrap();
    site.stateful_sets().create(&PostParams::default(), &set).await.expect("a StatefulSet");
    EnsembleName::new("test", site.namespace.clone(), name)
}

fn claim(name: &str) -> Value {
    json!({"metadata": {"name": name}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "64Mi"}}}})
}

async fn filled(site: &TestEnsemble, services: &Services, name: &EnsembleName) {
    serves(services, name).await;
    let all: Api<Service> = Api::namespaced(site.client.clone(), &site.namespace);
    let ip = all.get(&name.name).await.unwrap().spec.and_then(|spec| spec.cluster_ip).expect("a cluster IP");
    let client = connector().connect(&format!("{ip}:2181")).await.expect("a session");
    for i in 0..ZNODES {
        client.create(&format!("/order-{i}"), b"paid", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.expect("a znode");
    }
}

async fn has_znodes(services: &Services, name: &EnsembleName) -> bool {
    let query = ZnodeQuery { path: format!("/order-{}", ZNODES - 1), ..ZnodeQuery::default() };
    // On a busy machine, a member that has just restarted may miss a request.
    for _ in 0..30 {
        match services.get_znode(&admin(), name, &query).await {
            Err(error) if matches!(error.kind, AppError::EnsembleSilent { .. }) => tokio::time::sleep(Duration::from_secs(1)).await,
            answer => return answer.is_ok(),
        }
    }
    false
}

/// Returns the outcome and details of the plan's data-at-risk guard, if it has one.
async fn copies(services: &Services, name: &EnsembleName, intent: &Intent) -> Option<(GuardOutcome, Copies)> {
    let plan = services.plan(&admin(), name, intent).await.expect("a plan");
    plan.guards.into_iter().find_map(|guard| match guard.fact {
        GuardFact::Copies(copies) => Some((guard.outcome, copies)),
        _ => None,
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn standalone_restart_needs_data_and_log_on_volume() {
    let database = TestDatabase::new().await;
    let site = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![site.cluster()])).await;
    let services = &panel.panel.services;
    let mounts = |log: bool| {
        let all = [json!({"name": "data", "mountPath": "/data"}), json!({"name": "log", "mountPath": "/datalog"})];
        Value::from(all[..if log { 2 } else { 1 }].to_vec())
    };
    let volumes = json!({"volumes": [{"name": "data", "emptyDir": {}}, {"name": "log", "emptyDir": {}}]});
    let amber = alone(&site, "amber", mounts(true), volumes, json!([])).await;
    let half = alone(&site, "half", mounts(false), json!({}), json!([claim("data")])).await;
    let claims: Api<PersistentVolumeClaim> = Api::namespaced(site.client.clone(), &site.namespace);
    claims.create(&PostParams::default(), &serde_json::from_value(claim("birch-disk")).unwrap()).await.expect("a claim");
    let both =
        json!([{"name": "disk", "mountPath": "/data", "subPath": "data"}, {"name": "disk", "mountPath": "/datalog", "subPath": "log"}]);
    let disk = json!({"volumes": [{"name": "disk", "persistentVolumeClaim": {"claimName": "birch-disk"}}]});
    let birch = alone(&site, "birch", both, disk, json!([])).await;
    for name in [&amber, &half, &birch] {
        filled(&site, services, name).await;
    }
    let pods = site.pod_uids().await;
    for name in [&amber, &half] {
        let in_pod = async || copies(services, name, &Intent::RESTART).await.is_some_and(|(_, copies)| copies.lie == Perishes::InPods);
        until("the member has reported its data directories", 30, in_pod).await;
        for intent in [Intent::RESTART, Intent::Restart { by: RestartBy::Owner }, Intent::Delete { volumes: false }] {
            let said = copies(services, name, &intent).await;
            assert!(matches!(said, Some((GuardOutcome::Blocks, Copies { held: false, .. }))), "{name} {intent:?}: {said:?}");
        }
        let asked = services.request(&admin(), name, Intent::RESTART, "a test wants it", None).await;
        assert!(asked.is_err(), "{asked:?}");
        assert!(has_znodes(services, name).await);
        let findings = services.present.board.find(name).unwrap().status.findings.clone();
        assert!(findings.iter().any(|finding| matches!(finding, Finding::DataInPods { last: true, .. })), "{findings:?}");
    }
    assert_eq!(site.pod_uids().await, pods, "no pod was touched");

    let id = ask(services, &birch, Intent::RESTART).await.expect("the plan is not blocked");
    let operation = ended(services, &id, 120).await;
    succeeded(&operation);
    let kept = |record: &menagerie_model::operation::StepRecord| record.checks.iter().any(|check| check.condition == Condition::DataKept);
    assert!(operation.steps.iter().any(kept), "{}", story(&operation));
    assert!(has_znodes(services, &birch).await);
}

/// An init container wipes the data before each start, so the volume survives but its contents don't.
#[tokio::test(flavor = "multi_thread")]
async fn restart_fails_if_member_loses_data() {
    let database = TestDatabase::new().await;
    let site = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![site.cluster()])).await;
    let services = &panel.panel.services;
    let mounts =
        json!([{"name": "disk", "mountPath": "/data", "subPath": "data"}, {"name": "disk", "mountPath": "/datalog", "subPath": "log"}]);
    let cleans = json!({"initContainers": [{
        "name": "clean", "image": "docker.io/local/zookeeper:3.9.4", "imagePullPolicy": "IfNotPresent",
        "command": ["sh", "-c", "rm -rf /data/version-2 /datalog/version-2"], "volumeMounts": mounts,
    }]});
    let name = alone(&site, "wiped", mounts.clone(), cleans, json!([claim("disk")])).await;
    filled(&site, services, &name).await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the data is on a volume");
    let operation = ended(services, &id, 120).await;
    assert_eq!(operation.row.state, OperationState::Failed, "{}", story(&operation));
    let Some(Trouble::DataLost { pod, before, after }) = &operation.trouble else { panic!("{}", story(&operation)) };
    assert!(pod == "wiped-0" && before.znodes > after.znodes && before.zxid > after.zxid, "{before:?} {after:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn terminating_volume_blocks_stop_until_restart() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 3).await);
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    for i in 0..ZNODES {
        client.create(&format!("/order-{i}"), b"paid", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.expect("a znode");
    }
    drop(client);
    ensemble.claims().delete("data-zk-1", &DeleteParams::default()).await.expect("the claim is marked for deletion");
    let leaves = |finding: &Finding| matches!(finding, Finding::VolumeLeaves { myid: 2, claim, last: false, .. } if claim == "data-zk-1");
    let is_said = async || services.present.board.find(&name).is_some_and(|row| row.status.findings.iter().any(leaves));
    until("the terminating volume is reported", 30, is_said).await;
    for intent in [Intent::Stop, Intent::Delete { volumes: false }] {
        let said = copies(services, &name, &intent).await;
        let lie = Perishes::OnDeletedVolumes { claims: vec!["data-zk-1".into()] };
        assert!(matches!(&said, Some((GuardOutcome::Blocks, copies)) if copies.lie == lie), "{intent:?}: {said:?}");
        assert!(services.request(&admin(), &name, intent, "a test wants it", None).await.is_err());
    }
    assert_eq!(ensemble.pod_uids().await.len(), 3);
    assert!(has_znodes(services, &name).await);

    let id = ask(services, &name, Intent::RESTART).await.expect("the other members have the data");
    succeeded(&ended(services, &id, 240).await);
    let claim = ensemble.claims().get("data-zk-1").await.expect("a new volume");
    assert!(claim.metadata.deletion_timestamp.is_none());
    planned(services, &name, &Intent::Stop).await;
    let members = services.present.board.find(&name).unwrap().status.members.clone();
    assert!(members.iter().all(|member| matches!(member.state, MemberState::Leader | MemberState::Follower)), "{members:?}");
    assert!(has_znodes(services, &name).await);
}
