//! Changing the pod template of an ensemble that Menagerie created.
//!
//! The template is written once, then members restart, leader last, while a client keeps writing.
//! An unschedulable template stops at the first member, and reverting it replaces only that member.

use std::time::Duration;

use k8s_openapi::api::core::v1::Pod;
use kube::api::{ListParams, Patch, PatchParams};
use menagerie_model::{
    EnsembleName, OperationId,
    actions::{
        pod_template::{PodKey, PodTemplateFact},
        scheduling::SchedulingFact,
    },
    kubernetes::node::Unschedulable,
    operations::{Condition, FailureReason, OperationState, StepState},
    plan::{GuardFact, Plan, Step},
};
use menagerie_service::Services;
use menagerie_view::actions::pod_template::form::{PodFieldInput, PodForm};
use serde_json::{Value, json};

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    node_label::{label_node, unlabel_during_rollout},
    operations::{
        admin, assert_succeeded, confirm_with_retry, describe_operation, wait_for_end,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
    writer::Writer,
};

pub fn pod_form(fields: &[(PodKey, &str)]) -> PodForm {
    let to_field =
        |(key, value): &(PodKey, &str)| PodFieldInput { key: *key, value: (*value).to_owned() };
    PodForm { inputs: fields.iter().map(to_field).collect(), review: true, ..PodForm::default() }
}

/// Reviews a valid form until nothing blocks its plan.
pub async fn wait_for_review(services: &Services, name: &EnsembleName, form: &PodForm) -> Plan {
    let mut last_guards = None;
    for _ in 0..300 {
        let page = services
            .actions()
            .get_pod_template(&admin(), name, form.clone())
            .await
            .expect("the pod template is read");
        assert_eq!(page.errors, []);
        let plan = page.plan.expect("a review");
        if plan.blocker().is_none() {
            return plan;
        }
        last_guards = Some(plan.guards);
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("still blocked: {last_guards:?}");
}

/// Reviews the form and confirms its plan.
pub async fn start_template_change(
    services: &Services,
    name: &EnsembleName,
    form: &PodForm,
) -> OperationId {
    let confirm = async |plan: Plan| {
        services
            .operations()
            .request(&admin(), name, form.clone(), "more heap", Some(&plan.fingerprint))
            .await
    };
    confirm_with_retry(async || wait_for_review(services, name, form).await, confirm)
        .await
        .expect("the plan is not blocked")
}

async fn change_template(
    services: &Services,
    name: &EnsembleName,
    form: &PodForm,
    seconds: u64,
) -> menagerie_model::Operation {
    let id = start_template_change(services, name, form).await;
    wait_for_end(services, &id, seconds).await
}

pub async fn list_pods(ensemble: &TestEnsemble) -> Vec<Pod> {
    ensemble.pods().list(&ListParams::default()).await.expect("the pods").items
}

/// Returns the pod and its ZooKeeper container as JSON.
pub fn pod_and_container(pod: &Pod) -> (Value, Value) {
    let pod = serde_json::to_value(pod).unwrap();
    let container = pod["spec"]["containers"]
        .as_array()
        .unwrap()
        .iter()
        .find(|container| container["name"] == "zookeeper")
        .unwrap()
        .clone();
    (pod, container)
}

#[tokio::test(flavor = "multi_thread")]
async fn template_change_reaches_every_pod_leader_last() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let form = pod_form(&[
        (PodKey::Cpu, "25m"),
        (PodKey::HeapMb, "112"),
        (PodKey::Tolerations, "dedicated=zk:NoSchedule"),
        (PodKey::Labels, "team=orders"),
        (PodKey::Annotations, "example.org/note=any text, it is"),
        (PodKey::AntiAffinity, "preferred_hostname"),
        (PodKey::LogLevel, "WARN"),
    ]);
    let operation = change_template(services, &name, &form, 240).await;
    assert_succeeded(&operation);

    let restarts: Vec<_> = operation
        .steps
        .iter()
        .filter(|record| matches!(record.step, Step::RestartMember { .. }))
        .collect();
    assert_eq!(restarts.len(), 3, "{}", describe_operation(&operation));
    assert!(
        matches!(restarts[2].step, Step::RestartMember { leads: true, .. }),
        "{}",
        describe_operation(&operation)
    );
    for record in restarts {
        let pod_check = record
            .checks
            .iter()
            .find(|check| check.condition == Condition::PodAsWritten)
            .expect("the pod was read");
        assert!(
            pod_check.met && pod_check.evidence.contains("heapMb: 112"),
            "{}",
            describe_operation(&operation)
        );
    }
    assert_eq!(operation.elections, 1, "one election, for the leader");
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    for pod in list_pods(&ensemble).await {
        let (pod, container) = pod_and_container(&pod);
        assert_eq!(
            (
                &container["resources"]["requests"]["cpu"],
                &container["resources"]["limits"]["memory"]
            ),
            (&json!("25m"), &json!("256Mi"))
        );
        let env_var = |name: &str| {
            container["env"].as_array().unwrap().iter().find(|entry| entry["name"] == name).unwrap()
                ["value"]
                .clone()
        };
        assert_eq!(
            (env_var("HEAP_MB"), env_var("LOG_LEVEL"), env_var("INITIAL_SIZE")),
            (json!("112"), json!("WARN"), json!("3"))
        );
        assert_eq!(
            (
                &pod["metadata"]["labels"]["team"],
                &pod["metadata"]["labels"]["app.kubernetes.io/instance"]
            ),
            (&json!("orders"), &json!("zk"))
        );
        assert_eq!(pod["metadata"]["annotations"]["example.org/note"], json!("any text, it is"));
        let toleration =
            json!({"key": "dedicated", "operator": "Equal", "value": "zk", "effect": "NoSchedule"});
        assert!(
            pod["spec"]["tolerations"].as_array().unwrap().contains(&toleration),
            "{}",
            pod["spec"]["tolerations"]
        );
        let terms = &pod["spec"]["affinity"]["podAntiAffinity"]["preferredDuringSchedulingIgnoredDuringExecution"];
        assert_eq!(terms.as_array().map(Vec::len), Some(1), "{terms}");
    }
    assert_eq!(writer.sessions(), 1, "the client kept its session");
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    writer.assert_undisturbed();

    // Repeating the change is a no-op.
    let repeated = services
        .actions()
        .get_pod_template(&admin(), &name, form)
        .await
        .unwrap()
        .plan
        .expect("a plan");
    assert_eq!(
        repeated.blocker(),
        Some(&GuardFact::PodTemplate(PodTemplateFact::PodTemplateChanged { count: 0 }))
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn unschedulable_template_affects_only_first_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    // The node has the label during planning, and loses it before the first pod is replaced.
    let key = format!("example.org/{}", ensemble.namespace);
    let form = pod_form(&[(PodKey::NodeSelector, &format!("{key}=yes"))]);
    let unschedulable = services
        .actions()
        .get_pod_template(&admin(), &name, form.clone())
        .await
        .unwrap()
        .plan
        .expect("a plan");
    let Some(GuardFact::Scheduling(SchedulingFact::NodesFit { fit })) = unschedulable.blocker()
    else {
        panic!("{:?}", unschedulable.guards)
    };
    assert_eq!(fit.reasons, [(Unschedulable::Label { pair: format!("{key}=yes") }, 1)]);
    label_node(&ensemble, &key).await;
    let (operation, ()) = tokio::join!(
        change_template(services, &name, &form, 120),
        unlabel_during_rollout(&ensemble, &key)
    );
    assert_eq!(operation.row.state, OperationState::Failed, "{}", describe_operation(&operation));
    match &operation.failure {
        Some(FailureReason::PodUnschedulable { message, .. }) => {
            assert!(message.contains("node"), "{message}")
        }
        other => panic!("{other:?}\n{}", describe_operation(&operation)),
    }
    let current = ensemble.pod_uids().await;
    let untouched = || current.iter().filter(|uid| before.contains(uid)).count();
    assert_eq!(untouched(), 2, "the others were not touched");

    let operation =
        change_template(services, &name, &pod_form(&[(PodKey::NodeSelector, "")]), 180).await;
    assert_succeeded(&operation);
    wait_until_healthy(services, &name).await;
    let after = ensemble.pod_uids().await;
    assert_eq!(
        after.iter().filter(|uid| before.contains(uid)).count(),
        2,
        "members with the old template are not restarted: {}",
        describe_operation(&operation)
    );
    assert!(operation.steps.iter().all(|record| record.state == StepState::Done));
    assert_eq!(operation.elections, 0, "{}", describe_operation(&operation));
    writer.assert_undisturbed();
}

#[tokio::test(flavor = "multi_thread")]
async fn template_change_rejects_bad_fields_and_stale_plan() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    server.sign_in().await;
    assert_succeeded(&create(services, &name, 1).await);
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let page_url = format!("/ensembles/test/{}/zk/pod-template", name.namespace);

    let redirect = server
        .post(
            &page_url,
            &[
                ("heapMb", "lots"),
                ("labels", "team=a\r\ntier=1"),
                ("review", "yes"),
                ("reason", "CHG-9"),
            ],
        )
        .await;
    let redirect = TestServer::location(&redirect);
    assert!(
        redirect.contains("problem=invalid")
            && redirect.contains("heapMb=lots")
            && redirect.contains("reason=CHG-9"),
        "{redirect}"
    );
    let response = server.get(&redirect).await;
    assert_eq!(response.status().as_u16(), 422);
    let response = response.text().await.unwrap();
    assert!(
        response.contains("“lots” is not a whole number.") && response.contains("tier=1"),
        "{response}"
    );

    let ci = api_client(&server, "operator", &format!("test/{}", name.namespace)).await;
    let url = format!("/ensembles/test/{}/zk/pod-template", name.namespace);
    for (key, value) in [
        ("cpu", json!("fast")),
        ("heapMb", json!(4096)),
        ("labels", json!({"app.kubernetes.io/name": "mine"})),
        ("tolerations", json!(["a=b:Sometimes"])),
        ("antiAffinity", json!("always")),
        ("memory", Value::Null),
    ] {
        let (status, problem) =
            ci.post(&format!("{url}?dryRun=true"), &json!({"fields": {key: value}})).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(key)), "{problem}");
    }
    let (status, problem) =
        ci.post(&format!("{url}?dryRun=true"), &json!({"fields": {"storage": "1Ti"}})).await;
    assert_eq!((status, problem["field"].as_str()), (400, Some("storage")), "{problem}");
    let (_, template) = ci.get(&url).await;
    assert_eq!(
        (template["object"].as_str(), template["volumeSize"].as_str()),
        (Some("StatefulSet zk"), Some("100Mi")),
        "{template}"
    );
    let (status, plan) =
        ci.post(&format!("{url}?dryRun=true"), &json!({"fields": {"labels": {"team": "a"}}})).await;
    assert_eq!((status, plan["verdict"].as_str()), (200, Some("warned")), "{plan}");

    let form = pod_form(&[(PodKey::HeapMb, "112")]);
    let plan = wait_for_review(services, &name, &form).await;
    let manual_edit = json!({
        "spec": {
            "template": {
                "spec": {
                    "containers": [{
                        "name": "zookeeper",
                        "env": [{"name": "HEAP_MB", "value": "100"}],
                    }],
                },
            },
        },
    });
    ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Strategic(manual_edit))
        .await
        .expect("the manual edit is applied");
    let error = services
        .operations()
        .request(&admin(), &name, form.clone(), "more heap", Some(&plan.fingerprint))
        .await
        .unwrap_err();
    assert_eq!(error.kind, menagerie_model::error::AppError::PlanOutdated);
    assert_eq!(ensemble.pod_uids().await, before, "nothing was restarted");
}
