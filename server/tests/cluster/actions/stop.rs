//! Stopping and starting an ensemble.
//!
//! A stop deletes the pods but keeps the volumes, so the same voters return with the same data. If
//! no shutdown order preserves the data, the plan is blocked and says why.

use kube::api::{ListParams, Patch, PatchParams};
use menagerie_model::{
    EnsembleName, Health, MemberState,
    actions::{ActionKind, intent::Intent, stop::StopFact},
    audit::{AuditAction, AuditQuery, AuditResult},
    ensemble::{driver::DriverKind, finding::Finding},
    plan::{GuardFact, GuardOutcome},
};
use menagerie_service::Services;
use menagerie_view::znodes::ZnodeQuery;
use reqwest::StatusCode;
use serde_json::json;

use crate::support::{
    creation::create,
    ensemble::{NAME, TestEnsemble},
    operations::{
        admin, assert_succeeded, start_operation, wait_for_end, wait_for_plan, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

fn health(services: &Services, name: &EnsembleName) -> Option<Health> {
    services.state.statuses.find(name).map(|row| row.status.health)
}

/// Returns the actions that the ensemble's page currently offers.
async fn offered_actions(services: &Services, name: &EnsembleName) -> Vec<ActionKind> {
    let page = services.ensembles().get_ensemble(&admin(), name).await.expect("the ensemble");
    page.buttons.into_iter().map(|button| button.action).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_then_start_keeps_voters_and_data() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    let writer = Writer::start(&ensemble.client_address().await).await;
    let has_clients = async || {
        services
            .state
            .statuses
            .find(&name)
            .and_then(|row| row.status.clients)
            .is_some_and(|clients| clients > 0)
    };
    wait_until("the client is counted", 20, has_clients).await;
    let plan = wait_for_plan(services, &name, &Intent::Stop).await;
    let is_client_warning =
        |fact: &GuardFact| matches!(fact, GuardFact::ClientsConnected { clients: 1.. });
    assert!(
        plan.guards
            .iter()
            .any(|guard| guard.outcome == GuardOutcome::Warns && is_client_warning(&guard.fact)),
        "{:?}",
        plan.guards
    );
    let accepted = writer.accepted();
    drop(writer);

    let id = start_operation(services, &name, Intent::Stop).await.expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert!(ensemble.pod_uids().await.is_empty());
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        3,
        "the volumes are retained"
    );
    wait_until("the ensemble is reported as stopped", 10, async || {
        health(services, &name) == Some(Health::Stopped)
    })
    .await;
    let status = services.state.statuses.find(&name).unwrap().status;
    assert!(
        matches!(
            &status.findings[..],
            [Finding::Stopped { members: 3, since: Some(_), by: Some(by) }] if by == "admin"
        ),
        "{:?}",
        status.findings
    );
    assert!(
        status
            .members
            .iter()
            .all(|member| member.state == MemberState::Stopped && member.volume.is_some()),
        "{:?}",
        status.members
    );
    assert_eq!((status.members.len(), status.quorum.voters), (3, 3));
    let offered = offered_actions(services, &name).await;
    assert!(
        [ActionKind::Start, ActionKind::Configure, ActionKind::Delete]
            .iter()
            .all(|action| offered.contains(action)),
        "{offered:?}"
    );
    assert!(
        ![ActionKind::Restart, ActionKind::Scale, ActionKind::Stop]
            .iter()
            .any(|action| offered.contains(action)),
        "{offered:?}"
    );
    let restart = services.actions().plan(&admin(), &name, &Intent::RESTART).await.unwrap();
    assert_eq!(restart.blocker(), Some(&GuardFact::IsStopped { stopped: true }));
    server.sign_in().await;
    for action in ["configure", "pod-template"] {
        let page = server
            .get(&format!("/ensembles/{name}/{action}"))
            .await
            .error_for_status()
            .unwrap()
            .text()
            .await
            .unwrap();
        assert!(page.contains(r#"name="review""#), "{page}");
    }

    let id =
        start_operation(services, &name, Intent::Start).await.expect("the plan is not blocked");
    let started = wait_for_end(services, &id, 120).await;
    assert_succeeded(&started);
    let watermark = started
        .steps
        .iter()
        .find_map(|record| record.watermark)
        .expect("the start checks the stop's watermark");
    assert!(watermark.znodes > 4, "{watermark:?}");
    wait_until_healthy(services, &name).await;
    let status = services.state.statuses.find(&name).unwrap().status;
    assert_eq!(
        (status.quorum.voters, status.quorum.serving, status.leader.is_some()),
        (3, 3, true)
    );
    let query = ZnodeQuery { path: "/written".into(), ..ZnodeQuery::default() };
    let page =
        services.znodes().get_znode(&admin(), &name, &query).await.expect("the znode still exists");
    let stored = page.stat.version;
    assert!(
        u64::try_from(stored).is_ok_and(|stored| stored >= accepted),
        "{stored} writes survived out of {accepted}"
    );
    let set = ensemble.stateful_sets().get(NAME).await.unwrap();
    let annotations = set.metadata.annotations.unwrap_or_default();
    assert!(
        !annotations.keys().any(|key| key.starts_with("menagerie.dev/stopped")),
        "a start removes the annotations: {annotations:?}"
    );
}

/// Fails the first query that reads a stop by its ID while a start is running.
///
/// An advisory lock records that, because the transaction is read-only and rolls back.
const FAIL_STOP_LOOKUP_SQL: &str = "
    create function has_failed() returns boolean language sql as $$
        select exists (select from pg_locks join pg_database on database = pg_database.oid
                       where datname = current_database() and locktype = 'advisory' and objid = 4711) $$;
    create function may_read_stop() returns boolean language plpgsql security definer as $$
    begin
        if current_query() like '%where id = $1%' and not has_failed()
            and exists (select from operation where action = 'start' and state = 'running') then
            perform pg_advisory_lock(4711);
            raise 'injected failure';
        end if;
        return true;
    end $$;
    create policy fail_reading_stop on operation using (case when action = 'stop' then may_read_stop() else true end);
    alter table operation enable row level security, force row level security";

#[tokio::test(flavor = "multi_thread")]
async fn start_checks_data_loss_despite_failed_stop_lookup() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 1).await);
    let stop =
        wait_for_end(services, &start_operation(services, &name, Intent::Stop).await.unwrap(), 60)
            .await;
    assert_succeeded(&stop);
    let at_stop =
        stop.steps.iter().find_map(|record| record.watermark).expect("the stop records the data");
    sqlx::raw_sql(FAIL_STOP_LOOKUP_SQL).execute(&database.pool).await.unwrap();

    let id = start_operation(services, &name, Intent::Start).await.unwrap();
    // The lock ends with its connection, which the server's pool may close at any time.
    let has_failed =
        async || sqlx::query_scalar("select has_failed()").fetch_one(&database.pool).await.unwrap();
    wait_until("the failure is injected", 60, has_failed).await;
    let start = wait_for_end(services, &id, 120).await;
    assert_succeeded(&start);
    assert_eq!(start.steps.iter().find_map(|record| record.watermark), Some(at_stop));
}

#[tokio::test(flavor = "multi_thread")]
async fn start_restores_manually_removed_voter() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    let scale_down = Patch::Merge(json!({"spec": {"replicas": 2}}));
    ensemble
        .stateful_sets()
        .patch(NAME, &PatchParams::default(), &scale_down)
        .await
        .expect("replicas are patched");
    let quorum = || {
        services
            .state
            .statuses
            .find(&name)
            .map(|row| (row.status.quorum.voters, row.status.quorum.serving))
    };
    wait_until("the pod is gone but still a voter", 60, async || {
        ensemble.pod_uids().await.len() == 2 && quorum() == Some((3, 2))
    })
    .await;

    for (intent, seconds) in [(Intent::Stop, 60), (Intent::Start, 120)] {
        let id = start_operation(services, &name, intent).await.expect("the plan is not blocked");
        assert_succeeded(&wait_for_end(services, &id, seconds).await);
    }
    wait_until("all three serve", 30, async || quorum() == Some((3, 3))).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_needs_typed_name_and_start_undoes_manual_stop() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 1).await);
    let url = menagerie_routes::stop(&name).to_string();
    let plan = wait_for_plan(services, &name, &Intent::Stop).await;
    let confirm = async |typed_name: &str| {
        let form = [
            ("typed", typed_name),
            ("reason", "CHG-9"),
            ("fingerprint", plan.fingerprint.as_str()),
        ];
        server.post(&url, &form).await
    };
    let refused = confirm("zk-other").await;
    let redirect = refused.headers()["location"].to_str().unwrap().to_owned();
    assert_eq!(server.get(&redirect).await.status(), StatusCode::UNPROCESSABLE_ENTITY);
    let audit = services
        .audit()
        .list_audit(&admin(), &AuditQuery { action: "stop".into(), ..AuditQuery::default() })
        .await
        .unwrap();
    assert_eq!(
        audit.events.iter().map(|event| (event.action, event.result)).collect::<Vec<_>>(),
        [(AuditAction::Stop, AuditResult::Refused)]
    );
    assert_eq!(health(services, &name), Some(Health::Healthy));

    // Scale to zero as kubectl would, without recording the previous size.
    let scale_to_zero = Patch::Merge(json!({"spec": {"replicas": 0}}));
    ensemble
        .stateful_sets()
        .patch(NAME, &PatchParams::default(), &scale_to_zero)
        .await
        .expect("replicas are patched");
    wait_until("the ensemble is reported as stopped", 60, async || {
        health(services, &name) == Some(Health::Stopped)
    })
    .await;
    wait_until("its pod is gone", 60, async || ensemble.pod_uids().await.is_empty()).await;
    let html =
        server.get(&menagerie_routes::ensemble(&name).to_string()).await.text().await.unwrap();
    assert!(
        html.contains("No members are running.")
            && html.contains("/start\"")
            && !html.contains("/restart\""),
        "{html}"
    );
    let plan = wait_for_plan(services, &name, &Intent::Start).await;
    let inferred_size = GuardFact::Stop(StopFact::MembersToStart { members: 1, recorded: false });
    assert!(
        plan.guards
            .iter()
            .any(|guard| guard.outcome == GuardOutcome::Warns && guard.fact == inferred_size),
        "{:?}",
        plan.guards
    );
    let id =
        start_operation(services, &name, Intent::Start).await.expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn stop_is_blocked_for_foreign_stateful_set() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let plan = services.actions().plan(&admin(), &name, &Intent::Stop).await.unwrap();
    assert_eq!(
        plan.blocker(),
        Some(&GuardFact::Stop(StopFact::StopUnsupported { driver: DriverKind::StatefulSet }))
    );
    assert_eq!(plan.steps, []);
}
