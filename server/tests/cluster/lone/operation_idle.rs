//! Operations while the operator is stopped, and after it is replaced.
//!
//! Both the ensemble and the waiting operation report the unreconciled change. The operation
//! continues automatically once the operator runs again.

use std::time::{Duration, Instant};

use k8s_openapi::api::{apps::v1::Deployment, core::v1::Pod};
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Operation,
    actions::{intent::Intent, pod_template::PodKey, restart::RestartBy, settings::SettingKey},
    ensemble::{
        finding::Finding,
        operator_problem::{OperatorProblem, UnappliedChange},
    },
    operations::{Condition, FailureReason},
};
use menagerie_service::Services;
use menagerie_view::actions::settings::form::{ConfigureForm, SettingInput};
use serde_json::json;

use crate::{
    actions::pod_template::{self, pod_form},
    drivers::pravega::{create, server_config},
    support::{
        ensemble::TestEnsemble,
        operations::{
            admin, assert_succeeded, describe_operation, get_operation, scale_and_wait,
            start_operation, wait_for_end, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, test_cluster},
    },
};

const OPERATOR: &str = "zookeeper-operator";

async fn scale_operator(ensemble: &TestEnsemble, replicas: u16) {
    let deployments: Api<Deployment> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
    deployments
        .patch(OPERATOR, &PatchParams::default(), &patch)
        .await
        .expect("the operator's Deployment");
    let pods: Api<Pod> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let is_scaled = async || {
        pods.list(&ListParams::default())
            .await
            .is_ok_and(|pods| pods.items.len() == usize::from(replicas))
    };
    wait_until(&format!("the operator has {replicas} pods"), 60, is_scaled).await;
}

/// Rolls the operator's Deployment without changing its image.
async fn replace_operator_pod(ensemble: &TestEnsemble) {
    let pods: Api<Pod> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let uids = async || {
        pods.list(&ListParams::default())
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|pod| pod.metadata.uid)
            .collect::<Vec<_>>()
    };
    let old = uids().await;
    let deployments: Api<Deployment> = Api::namespaced(ensemble.client.clone(), OPERATOR);
    let patch = Patch::Merge(
        json!({"spec": {"template": {"metadata": {"annotations": {"example.com/revision": "2"}}}}}),
    );
    deployments
        .patch(OPERATOR, &PatchParams::default(), &patch)
        .await
        .expect("the operator's Deployment");
    wait_until("the old operator pod is gone", 90, async || {
        uids().await.iter().all(|uid| !old.contains(uid))
    })
    .await;
}

fn reports_idle_operator(operation: &Operation) -> bool {
    operation
        .steps
        .iter()
        .flat_map(|step| &step.checks)
        .any(|check| check.condition == Condition::OwnerActs && !check.met)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "turns pravega's operator off, on which other tests depend: `make test-all` runs it \
    after them"]
async fn stopped_operator_is_reported_and_operations_wait() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;

    scale_operator(&ensemble, 0).await;
    let id = start_operation(services, &name, Intent::Scale { to: 5 })
        .await
        .expect("the stopped operator is not detected yet");
    let requested_at = Instant::now();
    let change = UnappliedChange::Members { declared: 4, replicas: 3 };
    let expected = OperatorProblem::NotReconciled { object: "ZookeeperCluster zk".into(), change };
    let is_reported = || {
        let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
        status.findings.iter().any(
            |finding| matches!(finding, Finding::Owner { problem, .. } if *problem == expected),
        )
    };
    wait_until("the inactive operator is reported", 90, async || is_reported()).await;
    println!("reported {:.1} s after the request", requested_at.elapsed().as_secs_f32());
    wait_until("the operation reports the inactive operator", 10, async || {
        reports_idle_operator(&get_operation(services, &id).await)
    })
    .await;

    scale_operator(&ensemble, 1).await;
    let operation = wait_for_end(services, &id, 400).await;
    assert_succeeded(&operation);
    assert!(!reports_idle_operator(&operation), "the check clears once the operator runs");
    assert!(!is_reported());
    check_ignored_trigger_is_removed(services, &ensemble).await;
    check_changes_wait_for_operator(services, &ensemble).await;

    // A new operator pod, as after an operator upgrade, takes over the running ensemble without
    // restarting any member.
    let before = ensemble.pod_uids().await;
    replace_operator_pod(&ensemble).await;
    scale_and_wait(services, &name, 3).await;
    let after = ensemble.pod_uids().await;
    assert!(
        after.len() == 3 && after.iter().all(|uid| before.contains(uid)),
        "{before:?} became {after:?}"
    );
}

/// Checks that settings and pod template changes wait for the operator and continue once it runs.
/// No member may restart with the old settings or the old template.
async fn check_changes_wait_for_operator(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let before = ensemble.pod_uids().await;
    wait_until_healthy(services, &name).await;
    scale_operator(ensemble, 0).await;
    let settings = vec![SettingInput { key: SettingKey::MaxClientCnxns, value: "77".into() }];
    let form = ConfigureForm { inputs: settings, later: false, review: true };
    let plan = async || {
        services.actions().plan_input(&admin(), &name, form.clone()).await.expect("a plan")
    };
    wait_until("the plan is not blocked", 60, async || plan().await.blocker().is_none()).await;
    let fingerprint = plan().await.fingerprint;
    let configure_id = services
        .operations()
        .request(&admin(), &name, form.clone(), "more clients", Some(&fingerprint))
        .await
        .expect("the stopped operator is not detected yet")
        .started()
        .unwrap();
    wait_until("the settings change reports the inactive operator", 90, async || {
        reports_idle_operator(&get_operation(services, &configure_id).await)
    })
    .await;
    let operation = get_operation(services, &configure_id).await;
    let owner_check = operation
        .steps
        .iter()
        .flat_map(|step| &step.checks)
        .find(|check| check.condition == Condition::OwnerActs)
        .unwrap();
    assert!(
        owner_check.evidence.starts_with("ZookeeperCluster zk, nothing since"),
        "{}",
        owner_check.evidence
    );
    assert_eq!(ensemble.pod_uids().await, before, "no member restarted with the old value");
    scale_operator(ensemble, 1).await;
    assert_succeeded(&wait_for_end(services, &configure_id, 400).await);

    wait_until_healthy(services, &name).await;
    scale_operator(ensemble, 0).await;
    let form = pod_form(&[(PodKey::HeapMb, "104")]);
    let template_id = pod_template::start_template_change(services, &name, &form).await;
    wait_until("the template change reports the inactive operator", 90, async || {
        reports_idle_operator(&get_operation(services, &template_id).await)
    })
    .await;
    let change = UnappliedChange::PodTemplate { fields: vec![PodKey::HeapMb] };
    let expected = OperatorProblem::NotReconciled { object: "ZookeeperCluster zk".into(), change };
    let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
    assert!(
        status.findings.iter().any(
            |finding| matches!(finding, Finding::Owner { problem, .. } if *problem == expected)
        ),
        "{:?}",
        status.findings
    );
    scale_operator(ensemble, 1).await;
    assert_succeeded(&wait_for_end(services, &template_id, 400).await);
}

/// Checks that an ignored restart trigger is removed, so that the operator restarts no member when
/// it runs again.
async fn check_ignored_trigger_is_removed(services: &Services, ensemble: &TestEnsemble) {
    let before = ensemble.pod_uids().await;
    scale_operator(ensemble, 0).await;
    let by_owner = Intent::Restart { by: RestartBy::Owner };
    let id = start_operation(services, &ensemble.name(), by_owner)
        .await
        .expect("the stopped operator is not detected yet");
    let operation = wait_for_end(services, &id, 120).await;
    let removed = vec!["spec.triggerRollingRestart of ZookeeperCluster zk".to_owned()];
    let expected = FailureReason::TriggerIgnored {
        object: "ZookeeperCluster zk".into(),
        after_s: 60,
        removed,
    };
    assert_eq!(operation.failure, Some(expected), "{}", describe_operation(&operation));
    scale_operator(ensemble, 1).await;
    // The operator reconciles everything every 30 s.
    tokio::time::sleep(Duration::from_secs(40)).await;
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");
}
