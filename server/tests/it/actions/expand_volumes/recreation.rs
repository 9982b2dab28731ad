//! Growing the claim template, with the real StatefulSet controller and garbage collector.

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::ResourceQuota};
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, Patch, PatchParams, PostParams},
};
use menagerie_model::{
    Uid,
    actions::expand_volumes::ExpansionFact,
    operations::{ControlRequest, FailureReason},
    plan::{GuardFact, Step},
};
use menagerie_view::ensemble::status_link::StatusLinkForm;
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};

use super::{CLAIM, Fixture};
use crate::support::{
    ensemble::TestEnsemble,
    operations::{
        admin, assert_succeeded, wait_for_end, wait_for_plan, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    process::ServerProcess,
    test_server::{TestServer, config},
    volumes::expand_to,
};

/// Starts an ensemble that is marked as Menagerie's own, and whose claims are deleted with it.
async fn own_ensemble() -> Fixture {
    let fixture = Fixture::start(true).await;
    let patch = json!({
        "metadata": {
            "labels": {"app.kubernetes.io/managed-by": "menagerie"},
            "annotations": {
                "menagerie.dev/bundle": "2",
                "menagerie.dev/formed": "yes",
                "example.com/team": "orders",
            },
        },
        "spec": {
            "updateStrategy": {"type": "OnDelete", "rollingUpdate": null},
            "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"},
        },
    });
    fixture
        .ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(patch))
        .await
        .unwrap();
    let plans_recreation = async || {
        wait_for_plan(&fixture.services, &fixture.ensemble.name(), &expand_to("1Gi"))
            .await
            .steps
            .len()
            == 2
    };
    wait_until("the ensemble counts as Menagerie's own", 30, plans_recreation).await;
    wait_until_claim_is_owned(&fixture.ensemble).await;
    fixture
}

async fn stateful_set(ensemble: &TestEnsemble) -> StatefulSet {
    ensemble.stateful_sets().get("zk").await.unwrap()
}

async fn wait_until_claim_is_owned(ensemble: &TestEnsemble) {
    let uid = stateful_set(ensemble).await.uid().unwrap();
    let is_owned = async || {
        let claim = ensemble.claims().get(CLAIM).await.unwrap();
        assert_eq!(claim.metadata.deletion_timestamp, None);
        claim.owner_references().iter().any(|owner| owner.uid == uid)
    };
    wait_until("the StatefulSet owns the claim", 30, is_owned).await;
}

async fn assert_only_template_changed(
    ensemble: &TestEnsemble,
    before: &StatefulSet,
    storage: &str,
) {
    let mut expected = json!(before.spec);
    expected["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] =
        storage.into();
    let after = stateful_set(ensemble).await;
    assert_eq!(json!(after.spec), expected);
    assert_eq!(after.labels(), before.labels());
    assert_eq!(after.annotations()["example.com/team"], "orders");
    wait_until_claim_is_owned(ensemble).await;
}

/// Lets the claim grow, and holds the engine between its dry run and the deletion until the
/// connection is closed.
async fn hold_before_deletion(ensemble: &TestEnsemble, database: &TestDatabase) -> PgConnection {
    let mut lock = PgConnection::connect(&database.url()).await.unwrap();
    sqlx::raw_sql("begin; lock table stateful_set_recreation in share mode")
        .execute(&mut lock)
        .await
        .unwrap();
    ensemble.finish_expansion(&[CLAIM], "1Gi").await;
    let is_waiting = "select exists (select from pg_locks where not granted and pg_backend_pid() = \
        any(pg_blocking_pids(pid)))";
    wait_until("the engine saves the manifest", 60, async || {
        sqlx::query_scalar(is_waiting).fetch_one(&mut lock).await.unwrap()
    })
    .await;
    lock
}

/// Makes admission refuse new StatefulSets until the quota `none` is deleted.
async fn forbid_stateful_sets(ensemble: &TestEnsemble) -> Api<ResourceQuota> {
    let quotas: Api<ResourceQuota> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let none = json!({"count/statefulsets.apps": "0"});
    let quota: Value = json!({
        "metadata": {"name": "none"},
        "spec": {"hard": none},
        "status": {"hard": none, "used": none},
    });
    quotas
        .create(&PostParams::default(), &serde_json::from_value(quota.clone()).unwrap())
        .await
        .unwrap();
    quotas.patch_status("none", &PatchParams::default(), &Patch::Merge(quota)).await.unwrap();
    quotas
}

#[tokio::test(flavor = "multi_thread")]
async fn recreated_ensemble_keeps_its_identity_but_a_copy_does_not() {
    let fixture = own_ensemble().await;
    let Fixture { ensemble, services, .. } = &fixture;
    let name = ensemble.name();
    services
        .ensembles()
        .create_status_link(
            &admin(),
            &name,
            &StatusLinkForm { name: "shop".into(), days: "1".into() },
        )
        .await
        .unwrap();
    let identity = || {
        services.state.observed(&name).map(|observed| (observed.uid.clone(), observed.created_at))
    };
    let original = identity();
    let before = stateful_set(ensemble).await;
    let pods = ensemble.pod_uids().await;
    for storage in ["1Gi", "2Gi"] {
        let id = fixture.request(storage).await;
        tokio::select! {
            operation = fixture.finish(&id, storage) => assert_succeeded(&operation),
            () = wait_until("the test ends", 120, async || identity() != original) => panic!("the ensemble became {:?}", identity()),
        }
        assert_only_template_changed(ensemble, &before, storage).await;
    }
    assert_eq!(ensemble.pod_uids().await, pods);
    assert_eq!(services.ensembles().list_status_links(&admin(), &name).await.unwrap().len(), 1);

    let mut copy = stateful_set(ensemble).await;
    copy.metadata.resource_version = None;
    ensemble.stateful_sets().delete("zk", &DeleteParams::background()).await.unwrap();
    let copy = ensemble.stateful_sets().create(&PostParams::default(), &copy).await.unwrap();
    let listed_uid = || services.lookup().status_of(&name).ok().map(|status| status.uid.clone());
    wait_until("the copy is another ensemble", 30, async || {
        listed_uid() == copy.uid().map(Uid::from)
    })
    .await;
    assert_eq!(services.ensembles().list_status_links(&admin(), &name).await.unwrap(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn stopped_ensemble_can_expand_its_claims() {
    let Fixture { ensemble, services, .. } = &own_ensemble().await;
    ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(json!({"spec": {"replicas": 0}})))
        .await
        .unwrap();
    let is_stopped = async || {
        services
            .lookup()
            .status_of(&ensemble.name())
            .is_ok_and(|status| status.members.iter().all(|member| member.facts.is_none()))
    };
    wait_until("the pod is gone", 60, is_stopped).await;
    let plan = wait_for_plan(services, &ensemble.name(), &expand_to("1Gi")).await;
    assert!(
        matches!(&plan.steps[0].step, Step::ExpandClaims { claims, .. } if claims[0].name == CLAIM),
        "{plan:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_recreation_is_left_out_of_the_plan() {
    let fixture = own_ensemble().await;
    forbid_stateful_sets(&fixture.ensemble).await;
    let is_left_out = async || {
        let plan =
            wait_for_plan(&fixture.services, &fixture.ensemble.name(), &expand_to("1Gi")).await;
        plan.steps.iter().all(|planned| matches!(planned.step, Step::ExpandClaims { .. }))
            && plan.guards.iter().any(|guard| {
                matches!(guard.fact, GuardFact::Expansion(ExpansionFact::TemplateRefused { .. }))
            })
    };
    wait_until("the plan keeps the template", 30, is_left_out).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn recreation_survives_a_refusal_a_kill_and_an_abort_while_the_stateful_set_is_gone() {
    let fixture = own_ensemble().await;
    let id = fixture.request("1Gi").await;
    let Fixture { ensemble, server, database, .. } = fixture;
    let name = ensemble.name();
    let before = stateful_set(&ensemble).await;
    let pods = ensemble.pod_uids().await;
    drop(server);

    let victim = ServerProcess::start(&database.url(), &ensemble.cluster());
    let lock = hold_before_deletion(&ensemble, &database).await;
    let quotas = forbid_stateful_sets(&ensemble).await;
    lock.close().await.unwrap();
    let shows_refusal = async || {
        let operation = database.store.find_operation(&id).await.unwrap().unwrap();
        operation.steps[1].checks.iter().any(|check| check.evidence.contains("exceeded quota"))
    };
    wait_until("the creation is refused", 60, shows_refusal).await;
    assert!(ensemble.stateful_sets().get_opt("zk").await.unwrap().is_none());

    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    wait_until_healthy(services, &name).await;
    wait_until("the pod is no ensemble of its own", 30, async || {
        services.state.all_observed().len() == 1
    })
    .await;
    assert!(services.clusters.find("test").unwrap().retained_volumes().is_empty());
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    victim.kill();
    quotas.delete("none", &DeleteParams::default()).await.unwrap();

    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert_only_template_changed(&ensemble, &before, "1Gi").await;
    assert_eq!(ensemble.pod_uids().await, pods);
    assert_eq!(
        Some(services.lookup().status_of(&name).unwrap().uid.clone()),
        before.uid().map(Uid::from)
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn volume_of_an_orphaned_pod_is_not_offered_for_removal() {
    let Fixture { ensemble, services, .. } = &Fixture::start(true).await;
    let labels = json!({"metadata": {"labels": {"app.kubernetes.io/managed-by": "menagerie"}}});
    ensemble.claims().patch(CLAIM, &PatchParams::default(), &Patch::Merge(labels)).await.unwrap();
    ensemble.stateful_sets().delete("zk", &DeleteParams::orphan()).await.unwrap();
    let names = || {
        services
            .state
            .all_observed()
            .iter()
            .map(|observed| observed.name.name.clone())
            .collect::<Vec<_>>()
    };
    wait_until("only the pod is listed", 30, async || names() == ["zk-0"]).await;
    let cluster = services.clusters.find("test").unwrap();
    assert!(cluster.retained_volumes().is_empty());
    ensemble.pods().delete("zk-0", &DeleteParams::default()).await.unwrap();
    wait_until("the volume is left over", 30, async || cluster.retained_volumes().len() == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_by_someone_else_is_not_undone() {
    let fixture = own_ensemble().await;
    let Fixture { ensemble, services, database, .. } = &fixture;
    let id = fixture.request("1Gi").await;
    let lock = hold_before_deletion(ensemble, database).await;
    ensemble.stateful_sets().delete("zk", &DeleteParams::background()).await.unwrap();
    lock.close().await.unwrap();
    assert_eq!(wait_for_end(services, &id, 60).await.failure, Some(FailureReason::EnsembleGone));
    assert!(ensemble.stateful_sets().get_opt("zk").await.unwrap().is_none());
    wait_until("the ensemble is no longer listed", 30, async || {
        services.state.observed(&ensemble.name()).is_none()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn late_finalizer_fails_the_step_and_leaves_the_stateful_set_as_it_was() {
    let fixture = own_ensemble().await;
    let Fixture { ensemble, services, database, .. } = &fixture;
    let set_finalizers = async |names: &[&str]| {
        let patch = Patch::Merge(json!({"metadata": {"finalizers": names}}));
        ensemble.stateful_sets().patch("zk", &PatchParams::default(), &patch).await.unwrap()
    };
    let id = fixture.request("1Gi").await;
    let lock = hold_before_deletion(ensemble, database).await;
    let before = set_finalizers(&["example.com/backup"]).await;
    lock.close().await.unwrap();
    let failure = wait_for_end(services, &id, 60).await.failure;
    set_finalizers(&[]).await;
    assert_eq!(
        failure,
        Some(FailureReason::KubernetesRefused { message: "finalizer example.com/backup".into() })
    );
    assert_only_template_changed(ensemble, &before, "100Mi").await;
}
