//! Operations while the operator is stopped, and after it is replaced.
//!
//! Both the ensemble and the waiting operation report the unreconciled change. The operation continues automatically once the operator runs
//! again.

use std::time::{Duration, Instant};

use k8s_openapi::api::{apps::v1::Deployment, core::v1::Pod};
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Operation,
    action::{
        pod_template::PodKey,
        setting::{ConfigureForm, SettingKey, TypedSetting},
    },
    ensemble::{
        finding::Finding,
        owner_trouble::{OwnerTrouble, UnheededChange},
    },
    operation::{Condition, Trouble},
    plan::{Intent, RestartBy},
};
use menagerie_service::Services;
use serde_json::json;

use crate::{
    driver_pravega::{create, panel_config},
    operation_pod_template::{self, wanted},
    support::{
        ensemble::TestEnsemble,
        operations::{admin, ask, ended, read, scaled, serves, story, succeeded, until},
        panel::{TestPanel, test_cluster},
        postgres::TestDatabase,
    },
};

const OPERATOR: &str = "zookeeper-operator";

async fn operators(ensemble: &TestEnsemble, replicas: u16) {
    let deployments: Api<Deployment> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
    deployments.patch(OPERATOR, &PatchParams::default(), &patch).await.expect("the operator's Deployment");
    let pods: Api<Pod> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let there = async || pods.list(&ListParams::default()).await.is_ok_and(|pods| pods.items.len() == usize::from(replicas));
    until(&format!("the operator has {replicas} pods"), 60, there).await;
}

/// Rolls the operator's Deployment without changing its image.
async fn replaced(ensemble: &TestEnsemble) {
    let pods: Api<Pod> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let uids = async || pods.list(&ListParams::default()).await.unwrap().items.into_iter().map(|pod| pod.metadata.uid).collect::<Vec<_>>();
    let old = uids().await;
    let deployments: Api<Deployment> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let patch = Patch::Merge(json!({"spec": {"template": {"metadata": {"annotations": {"example.com/revision": "2"}}}}}));
    deployments.patch(OPERATOR, &PatchParams::default(), &patch).await.expect("the operator's Deployment");
    until("the old operator pod is gone", 90, async || uids().await.iter().all(|uid| !old.contains(uid))).await;
}

fn waits_in_vain(operation: &Operation) -> bool {
    operation.steps.iter().flat_map(|step| &step.checks).any(|check| check.condition == Condition::OwnerActs && !check.met)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "turns pravega's operator off, on which other tests depend: `make test-all` runs it after them"]
async fn stopped_operator_is_reported_and_operations_wait() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    create(services, &ensemble).await;
    serves(services, &name).await;

    operators(&ensemble, 0).await;
    let id = ask(services, &name, Intent::Scale { to: 5 }).await.expect("the stopped operator is not detected yet");
    let told = Instant::now();
    let change = UnheededChange::Members { declared: 4, wanted: 3 };
    let idle = OwnerTrouble::NobodyActs { object: "ZookeeperCluster zk".into(), change };
    let named = || {
        let status = services.present.board.find(&name).expect("the ensemble has a status").status;
        status.findings.iter().any(|finding| matches!(finding, Finding::Owner { trouble, .. } if *trouble == idle))
    };
    until("the inactive operator is reported", 90, async || named()).await;
    println!("reported {:.1} s after the request", told.elapsed().as_secs_f32());
    until("the operation reports the inactive operator", 10, async || waits_in_vain(&read(services, &id).await)).await;

    operators(&ensemble, 1).await;
    let operation = ended(services, &id, 400).await;
    succeeded(&operation);
    assert!(!waits_in_vain(&operation), "the check clears once the operator runs");
    assert!(!named());
    a_restart_that_it_is_told_meanwhile_is_taken_back(services, &ensemble).await;
    settings_and_pods_that_it_is_told_meanwhile_wait_for_it(services, &ensemble).await;

    // A new operator pod, as after an operator upgrade, takes over the running ensemble without restarting any member.
    let before = ensemble.pod_uids().await;
    replaced(&ensemble).await;
    scaled(services, &name, 3).await;
    let after = ensemble.pod_uids().await;
    assert!(after.len() == 3 && after.iter().all(|uid| before.contains(uid)), "{before:?} became {after:?}");
}

/// Checks that settings and pod template changes wait for the operator and continue once it runs. No member may restart with the old
/// settings or the old template.
async fn settings_and_pods_that_it_is_told_meanwhile_wait_for_it(services: &Services, ensemble: &TestEnsemble) {
    let (name, before) = (ensemble.name(), ensemble.pod_uids().await);
    serves(services, &name).await;
    operators(ensemble, 0).await;
    let typed = vec![TypedSetting { key: SettingKey::MaxClientCnxns, value: "77".into() }];
    let form = ConfigureForm { typed, later: String::new(), review: "yes".into() };
    let plan = async || services.plan_configure(&admin(), &name, &form).await.expect("a plan");
    until("the plan is not blocked", 60, async || plan().await.obstacle().is_none()).await;
    let seen = plan().await.fingerprint;
    let settings = services
        .request_configure(&admin(), &name, &form, "more clients", Some(&seen))
        .await
        .expect("the stopped operator is not detected yet");
    until("the settings change reports the inactive operator", 90, async || waits_in_vain(&read(services, &settings).await)).await;
    let said = read(services, &settings).await;
    let acts = said.steps.iter().flat_map(|step| &step.checks).find(|check| check.condition == Condition::OwnerActs).unwrap();
    assert!(acts.evidence.starts_with("ZookeeperCluster zk, nothing since"), "{}", acts.evidence);
    assert_eq!(ensemble.pod_uids().await, before, "no member restarted with the old value");
    operators(ensemble, 1).await;
    succeeded(&ended(services, &settings, 400).await);

    serves(services, &name).await;
    operators(ensemble, 0).await;
    let form = wanted(&[(PodKey::HeapMb, "104")]);
    let pods = operation_pod_template::asked(services, &name, &form).await;
    until("the template change reports the inactive operator", 90, async || waits_in_vain(&read(services, &pods).await)).await;
    let change = UnheededChange::PodTemplate { fields: vec![PodKey::HeapMb] };
    let idle = OwnerTrouble::NobodyActs { object: "ZookeeperCluster zk".into(), change };
    let status = services.present.board.find(&name).expect("the ensemble has a status").status;
    assert!(
        status.findings.iter().any(|finding| matches!(finding, Finding::Owner { trouble, .. } if *trouble == idle)),
        "{:?}",
        status.findings
    );
    operators(ensemble, 1).await;
    succeeded(&ended(services, &pods, 400).await);
}

/// Checks that an ignored restart trigger is removed, so that the operator restarts no member when it runs again.
async fn a_restart_that_it_is_told_meanwhile_is_taken_back(services: &Services, ensemble: &TestEnsemble) {
    let before = ensemble.pod_uids().await;
    operators(ensemble, 0).await;
    let by_owner = Intent::Restart { by: RestartBy::Owner };
    let id = ask(services, &ensemble.name(), by_owner).await.expect("the stopped operator is not detected yet");
    let operation = ended(services, &id, 120).await;
    let removed = vec!["spec.triggerRollingRestart of ZookeeperCluster zk".to_owned()];
    let unheard = Trouble::TriggerUnheard { object: "ZookeeperCluster zk".into(), after_s: 60, removed };
    assert_eq!(operation.trouble, Some(unheard), "{}", story(&operation));
    operators(ensemble, 1).await;
    // The operator reconciles everything every 30 s.
    tokio::time::sleep(Duration::from_secs(40)).await;
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");
}
