//! Deleting ensembles.
//!
//! All objects are deleted if Menagerie created the ensemble, otherwise only the workload. Volumes
//! are deleted only on request. A stuck finalizer is reported by name.

use k8s_openapi::api::{
    core::v1::{ConfigMap, Secret, Service},
    policy::v1::PodDisruptionBudget,
};
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_model::{
    EnsembleName,
    actions::{delete::DeleteFact, intent::Intent},
    audit::{AuditAction, AuditQuery, AuditResult},
    form_field::{Field, FieldError, InvalidField},
    operations::{FailureReason, OperationState},
    plan::{GuardFact, GuardOutcome},
};
use reqwest::StatusCode;
use serde_json::json;

use crate::support::{
    creation::{create, form},
    ensemble::{NAME, TestEnsemble},
    operations::{
        admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_for_plan,
        wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

/// Lists the kind and name of each object left in the ensemble's namespace.
async fn remaining_objects(ensemble: &TestEnsemble) -> Vec<String> {
    let client = &ensemble.client;
    let namespace = &ensemble.namespace;
    let all = ListParams::default();
    let mut remaining = Vec::new();
    let mut add = |kind: &str, names: Vec<Option<String>>| {
        let names = names.into_iter().flatten().filter(|name| name != "kube-root-ca.crt");
        remaining.extend(names.map(|name| format!("{kind} {name}")));
    };
    let config_maps: Api<ConfigMap> = Api::namespaced(client.clone(), namespace);
    add(
        "ConfigMap",
        config_maps
            .list(&all)
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|object| object.metadata.name)
            .collect(),
    );
    let claims = ensemble.claims().list(&all).await.unwrap().items;
    add("PersistentVolumeClaim", claims.into_iter().map(|object| object.metadata.name).collect());
    add(
        "Pod",
        ensemble
            .pods()
            .list(&all)
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|object| object.metadata.name)
            .collect(),
    );
    let budgets: Api<PodDisruptionBudget> = Api::namespaced(client.clone(), namespace);
    add(
        "PodDisruptionBudget",
        budgets
            .list(&all)
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|object| object.metadata.name)
            .collect(),
    );
    let secrets: Api<Secret> = Api::namespaced(client.clone(), namespace);
    add(
        "Secret",
        secrets
            .list(&all)
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|object| object.metadata.name)
            .collect(),
    );
    let services: Api<Service> = Api::namespaced(client.clone(), namespace);
    add(
        "Service",
        services
            .list(&all)
            .await
            .unwrap()
            .items
            .into_iter()
            .map(|object| object.metadata.name)
            .collect(),
    );
    let sets = ensemble.stateful_sets().list(&all).await.unwrap().items;
    add("StatefulSet", sets.into_iter().map(|object| object.metadata.name).collect());
    remaining
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_removes_volumes_only_on_request() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 1).await);

    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert_eq!(
        remaining_objects(&ensemble).await,
        ["PersistentVolumeClaim data-zk-0", "Secret zk-super"]
    );
    wait_until("the ensemble is gone from the fleet", 10, async || {
        services.state.statuses.find(&name).is_none()
    })
    .await;
    // The watches report the deletion of the other objects a moment later.
    let name_taken =
        [InvalidField { field: Field::Name, error: FieldError::VolumesRetained { volumes: 1 } }];
    let is_name_taken = async || {
        services.actions().get_create(&admin(), form(&name, 1)).await.unwrap().errors == name_taken
    };
    wait_until("the retained volume blocks reuse of the name", 10, is_name_taken).await;

    let other = TestEnsemble::empty_namespace(&test_cluster()).await;
    assert_succeeded(&create(services, &other.name(), 1).await);
    let plan = wait_for_plan(services, &other.name(), &Intent::Delete { volumes: true }).await;
    let has_warning = plan.guards.iter().any(|guard| {
        guard.outcome == GuardOutcome::Warns
            && guard.fact
                == GuardFact::Delete(DeleteFact::VolumesDeleted {
                    claims: vec!["data-zk-0".into()],
                })
    });
    assert!(has_warning, "{:?}", plan.guards);
    let id = start_operation(services, &other.name(), Intent::Delete { volumes: true })
        .await
        .expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert_eq!(remaining_objects(&other).await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn deleting_foreign_ensemble_reports_stuck_finalizer() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let mut short_timeout = config(&database.url(), vec![ensemble.cluster()]);
    short_timeout.operation.step_timeout_s = 15;
    let server = TestServer::start(short_timeout).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    set_finalizers(&ensemble, &json!(["example.com/backup"])).await;

    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the plan is not blocked");
    let operation = wait_for_end(services, &id, 60).await;
    let expected = FailureReason::DeletionHangs {
        object: format!("StatefulSet {NAME}"),
        finalizers: vec!["example.com/backup".into()],
    };
    assert_eq!(
        (operation.row.state, operation.failure.as_ref()),
        (OperationState::Failed, Some(&expected)),
        "{}",
        describe_operation(&operation)
    );

    // The same deletion succeeds once the finalizer is removed.
    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the ensemble still exists");
    set_finalizers(&ensemble, &json!([])).await;
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    let mut remaining = remaining_objects(&ensemble).await;
    remaining.retain(|object| !object.starts_with("PersistentVolumeClaim"));
    assert_eq!(remaining, ["ConfigMap zk-config", "Service zk-client", "Service zk-headless"]);
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        3,
        "the volumes are retained"
    );
}

async fn set_finalizers(ensemble: &TestEnsemble, finalizers: &serde_json::Value) {
    let patch = Patch::Merge(json!({"metadata": {"finalizers": finalizers}}));
    ensemble
        .stateful_sets()
        .patch(NAME, &PatchParams::default(), &patch)
        .await
        .expect("the finalizers");
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_form_requires_typed_name() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let url = menagerie_routes::delete(&name, false).to_string();
    // The warning about connected clients comes and goes, and changes the plan.
    let confirm = async |typed_name: &str| {
        for _ in 0..5 {
            let plan = wait_for_plan(services, &name, &Intent::Delete { volumes: false }).await;
            let form = [
                ("typed", typed_name),
                ("reason", "CHG-7"),
                ("fingerprint", &plan.fingerprint),
                ("volumes", ""),
            ];
            let response = server.post(&url, &form).await;
            if !response.headers()["location"].to_str().unwrap().contains("plan_outdated") {
                return response;
            }
        }
        panic!("the plan keeps changing");
    };

    let refused = confirm("zk-other").await;
    let redirect = refused.headers()["location"].to_str().unwrap().to_owned();
    let page = server.get(&redirect).await;
    assert_eq!(page.status(), StatusCode::UNPROCESSABLE_ENTITY);
    let html = page.text().await.unwrap();
    assert!(html.contains("CHG-7") && html.contains("The name does not match"), "{html}");
    let audit = services
        .audit()
        .list_audit(&admin(), &AuditQuery { action: "delete".into(), ..AuditQuery::default() })
        .await
        .unwrap();
    assert_eq!(
        audit.events.iter().map(|event| (event.action, event.result)).collect::<Vec<_>>(),
        [(AuditAction::Delete, AuditResult::Refused)]
    );

    let accepted = confirm(NAME).await;
    assert!(
        accepted.headers()["location"].to_str().unwrap().starts_with("/operations/"),
        "{accepted:?}"
    );
    wait_until("its pod is gone", 60, async || ensemble.pod_uids().await.is_empty()).await;
    let is_gone = |name: &EnsembleName| services.state.statuses.find(name).is_none();
    wait_until("the ensemble is gone from the fleet", 10, async || is_gone(&name)).await;
    assert_eq!(
        server.get(&menagerie_routes::ensemble(&name).to_string()).await.status(),
        StatusCode::NOT_FOUND
    );
}
