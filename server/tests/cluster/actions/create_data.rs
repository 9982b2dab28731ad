//! The storage options of a new ensemble, on real volumes and in pods of the real pravega operator.

use kube::api::ListParams;
use menagerie_model::{
    actions::{delete::DeleteFact, intent::Intent},
    ensemble::{finding::Finding, operator_problem::OperatorProblem},
    plan::GuardFact,
};
use menagerie_view::actions::create::CreateForm;
use serde_json::json;

use super::pod_template;
use crate::{
    drivers::pravega::server_config,
    support::{
        creation::{create_from_form, form},
        ensemble::TestEnsemble,
        operations::{
            admin, assert_succeeded, start_operation, wait_for_end, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, test_cluster},
    },
};

async fn count_volumes(ensemble: &TestEnsemble) -> usize {
    ensemble.claims().list(&ListParams::default()).await.unwrap().items.len()
}

/// Fills in the form's pod options, with values that the single test node can satisfy.
pub fn with_pod_options(form: CreateForm, anti_affinity: &str) -> CreateForm {
    CreateForm {
        node_selector: "kubernetes.io/os=linux".into(),
        tolerations: "dedicated=zk:NoSchedule".into(),
        anti_affinity: anti_affinity.into(),
        labels: "team=orders".into(),
        annotations: "example.org/note=a new service".into(),
        ..form
    }
}

/// Asserts that every pod has the options of [`with_pod_options`]. `terms` is the type of
/// anti-affinity: `required` or `preferred`.
pub async fn assert_pod_options(ensemble: &TestEnsemble, terms: &str) {
    let pods = pod_template::list_pods(ensemble).await;
    assert!(!pods.is_empty());
    for pod in pods {
        let (pod, _) = pod_template::pod_and_container(&pod);
        let spec = &pod["spec"];
        let metadata = &pod["metadata"];
        assert_eq!(spec["nodeSelector"], json!({"kubernetes.io/os": "linux"}));
        let toleration =
            json!({"key": "dedicated", "operator": "Equal", "value": "zk", "effect": "NoSchedule"});
        assert!(
            spec["tolerations"].as_array().unwrap().contains(&toleration),
            "{}",
            spec["tolerations"]
        );
        let terms = &spec["affinity"]["podAntiAffinity"]
            [format!("{terms}DuringSchedulingIgnoredDuringExecution")];
        let topology = terms[0].get("podAffinityTerm").unwrap_or(&terms[0])["topologyKey"].as_str();
        assert_eq!(
            (terms.as_array().map(Vec::len), topology),
            (Some(1), Some("kubernetes.io/hostname")),
            "{terms}"
        );
        assert_eq!(
            (&metadata["labels"]["team"], &metadata["annotations"]["example.org/note"]),
            (&json!("orders"), &json!("a new service"))
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_policy_removes_volumes_and_blocks_retention() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let form = with_pod_options(
        CreateForm { volumes: "delete".into(), ..form(&name, 1) },
        "required_hostname",
    );
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    wait_until_healthy(services, &name).await;
    assert_pod_options(&ensemble, "required").await;
    assert_eq!(count_volumes(&ensemble).await, 1);

    let plan =
        services.actions().plan(&admin(), &name, &Intent::Delete { volumes: false }).await.unwrap();
    assert_eq!(
        plan.blocker(),
        Some(&GuardFact::Delete(DeleteFact::VolumesNotRetained {
            object: "StatefulSet zk".into()
        }))
    );
    // If the StatefulSet is deleted outside Menagerie, Kubernetes itself deletes the volume.
    ensemble
        .stateful_sets()
        .delete("zk", &Default::default())
        .await
        .expect("the StatefulSet is deleted");
    wait_until("its volume is gone", 60, async || count_volumes(&ensemble).await == 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_storage_raises_finding() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let form = CreateForm {
        driver: "pravega".into(),
        version: "3.8.6".into(),
        memory: "384Mi".into(),
        volumes: "ephemeral".into(),
        ..form(&name, 1)
    };
    assert_succeeded(
        &create_from_form(
            services,
            &with_pod_options(form, "required_hostname"),
            "ZookeeperCluster",
        )
        .await,
    );
    wait_until_healthy(services, &name).await;
    assert_pod_options(&ensemble, "required").await;
    let is_ephemeral = |finding: &Finding| {
        matches!(finding, Finding::Owner { problem: OperatorProblem::EphemeralData { .. }, .. })
    };
    let findings = services
        .state
        .statuses
        .find(&name)
        .expect("the ensemble has a status")
        .status
        .findings
        .clone();
    assert!(findings.iter().any(is_ephemeral), "{findings:?}");
    assert_eq!(count_volumes(&ensemble).await, 0, "no volume was created");

    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
}
