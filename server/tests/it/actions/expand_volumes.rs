//! Expanding volumes, against a real API server.

mod recreation;

use menagerie_model::{
    Operation, OperationId,
    access::Scope,
    actions::expand_volumes::ExpansionFact,
    operations::{ControlRequest, FailureReason, OperationState},
    plan::GuardFact,
    self_service::{
        capacity::Ceilings,
        policy::{Policy, PolicyAction, Rule},
    },
};
use menagerie_service::Services;
use serde_json::json;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    operations::{
        admin, assert_succeeded, start_operation, wait_for_end, wait_for_plan, wait_for_state,
        wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, signed_in_to, test_cluster},
    users::api_client,
    volumes::expand_to,
};

const CLAIM: &str = "data-zk-0";

/// One member with a volume of 100Mi.
struct Fixture {
    ensemble: TestEnsemble,
    services: Services,
    server: TestServer,
    database: TestDatabase,
}

impl Fixture {
    async fn start(has_expandable_volumes: bool) -> Self {
        let options = EnsembleOptions { has_expandable_volumes, ..EnsembleOptions::default() };
        let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
        let (server, database) = signed_in_to(ensemble.cluster()).await;
        let services = server.app.services.clone();
        wait_until_healthy(&services, &ensemble.name()).await;
        Self { ensemble, services, server, database }
    }

    /// Starts an expansion, and waits until the claim has the request.
    async fn request(&self, storage: &str) -> OperationId {
        let id = start_operation(&self.services, &self.ensemble.name(), expand_to(storage))
            .await
            .unwrap();
        self.ensemble.wait_for_request(CLAIM, storage).await;
        id
    }

    async fn finish(&self, id: &OperationId, storage: &str) -> Operation {
        self.ensemble.finish_expansion(&[CLAIM], storage).await;
        wait_for_end(&self.services, id, 60).await
    }

    async fn blocker(&self, storage: &str) -> Option<GuardFact> {
        self.services
            .actions()
            .plan(&admin(), &self.ensemble.name(), &expand_to(storage))
            .await
            .unwrap()
            .blocker()
            .cloned()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn rest_expansion_ends_only_once_the_file_system_has_grown() {
    let fixture = Fixture::start(true).await;
    let Fixture { ensemble, services, .. } = &fixture;
    wait_for_plan(services, &ensemble.name(), &expand_to("1Gi")).await;
    let pods = ensemble.pod_uids().await;
    let client = api_client(&fixture.server, "operator", "*").await;
    let path = format!("/ensembles/{}/expand-volumes", ensemble.name());
    let (status, problem) = client.post(&path, &json!({"storage": "2 GB", "reason": "full"})).await;
    assert!(status == 422 && problem.to_string().contains("storage"), "{problem}");
    let (_, plan) = client.post(&format!("{path}?dryRun=true"), &json!({"storage": "1.5Gi"})).await;
    assert_eq!(ensemble.requested_storage(CLAIM).await, "100Mi");

    let (status, started) = client
        .post(&path, &json!({"storage": "1.5Gi", "reason": "full", "plan": plan["fingerprint"]}))
        .await;
    assert_eq!(status, 202, "{started}");
    let id = OperationId(started["id"].as_str().unwrap().into());
    ensemble
        .set_claim_status(
            CLAIM,
            json!({"conditions": [{"type": "FileSystemResizePending", "status": "True"}]}),
        )
        .await;
    let is_waiting = |operation: &Operation| {
        operation.steps[0]
            .checks
            .iter()
            .any(|check| check.evidence.contains("FileSystemResizePending"))
    };
    assert_eq!(
        wait_for_state(services, &id, 30, is_waiting).await.row.state,
        OperationState::Running
    );
    assert_succeeded(&fixture.finish(&id, "1536Mi").await);
    assert_eq!(ensemble.pod_uids().await, pods);
}

#[tokio::test(flavor = "multi_thread")]
async fn class_without_expansion_is_named_in_place_of_the_form() {
    let fixture = Fixture::start(false).await;
    let expected =
        Some(GuardFact::Expansion(ExpansionFact::ClassForbids { class: Some("standard".into()) }));
    wait_until("the class is known", 30, async || fixture.blocker("1Gi").await == expected).await;
    let page = fixture
        .server
        .get(&format!("/ensembles/{}/expand-volumes", fixture.ensemble.name()))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("StorageClass standard") && !page.contains(r#"name="storage""#));
}

#[tokio::test(flavor = "multi_thread")]
async fn rejected_size_fails_with_its_cause_and_a_smaller_one_succeeds() {
    let fixture = Fixture::start(true).await;
    let id = fixture.request("200Ti").await;
    let status = json!({
        "allocatedResources": {"storage": "200Ti"},
        "allocatedResourceStatuses": {"storage": "ControllerResizeInfeasible"},
        "conditions": [{
            "type": "ControllerResizeError",
            "status": "True",
            "message": "at most 16Ti",
        }],
    });
    fixture.ensemble.set_claim_status(CLAIM, status).await;
    let failure = wait_for_end(&fixture.services, &id, 30).await.failure;
    assert!(
        matches!(
            &failure,
            Some(FailureReason::KubernetesRefused { message }) if message.contains("at most 16Ti")
        ),
        "{failure:?}"
    );

    let id = fixture.request("200Gi").await;
    assert_succeeded(&fixture.finish(&id, "200Gi").await);
}

#[tokio::test(flavor = "multi_thread")]
async fn abort_ends_the_wait_and_the_same_size_can_be_awaited_again() {
    let fixture = Fixture::start(true).await;
    let id = fixture.request("1Gi").await;
    fixture
        .services
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Abort)
        .await
        .unwrap();
    assert_eq!(wait_for_end(&fixture.services, &id, 30).await.row.state, OperationState::Aborted);
    let id = fixture.request("1Gi").await;
    assert_succeeded(&fixture.finish(&id, "1Gi").await);
}

#[tokio::test(flavor = "multi_thread")]
async fn ceiling_and_custom_size_rule_limit_expansion() {
    let fixture = Fixture::start(true).await;
    let name = fixture.ensemble.name();
    let ceilings = Ceilings { storage_bytes: Some(2 << 40), ..Ceilings::default() };
    let ceiling = Policy {
        ceilings,
        ..Policy::new(Scope::Namespace(name.cluster.clone(), name.namespace.clone()))
    };
    let presets = Policy {
        rules: [(PolicyAction::CustomSize, Rule::Forbidden)].into(),
        ..Policy::new(Scope::Ensemble(name.clone()))
    };
    for (policy, allowed, refused) in [(ceiling, "2Ti", "2049Gi"), (presets, "20Gi", "1Ti")] {
        fixture
            .services
            .self_service()
            .save_policy(&admin(), policy, None, "onboarding")
            .await
            .unwrap();
        wait_for_plan(&fixture.services, &name, &expand_to(allowed)).await;
        assert!(matches!(fixture.blocker(refused).await, Some(GuardFact::Policy(_))), "{refused}");
    }
}
