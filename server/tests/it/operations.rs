//! Operations in Postgres: an ensemble has at most one open operation, an operation is leased to at
//! most one engine, and every start and end is audited.

use std::time::Duration;

use menagerie_core::recreation::Recreation;
use menagerie_model::{
    EnsembleName, Operation, OperationId, QuorumBar, Timestamp,
    access::Scope,
    actions::intent::Intent,
    audit::{AuditAction, AuditEvent, AuditQuery, AuditResult},
    ensemble::quorum::VoterState,
    operations::{ControlRequest, FailureReason, OperationState, StepState, query::OperationQuery},
    plan::{Plan, PlanVerdict, PlannedStep, Step},
};
use menagerie_store::{
    AuditIntent, BeginError, ControlOutcome, Lease, NewOperation, OperationOutcome, Progress, Room,
    Store,
};

use crate::support::postgres::TestDatabase;

const LEASE_DURATION: Duration = Duration::from_secs(30);

/// Moves the expiry of all leases earlier, as if `seconds` had passed in Postgres.
async fn age_leases(db: &TestDatabase, seconds: i32) {
    let update =
        sqlx::query("update operation set lease_until = lease_until - make_interval(secs => $1)")
            .bind(f64::from(seconds));
    update.execute(&db.pool).await.unwrap();
}

/// Returns the Kubernetes clusters that an engine is configured with.
fn clusters() -> [String; 2] {
    ["alpha", "beta"].map(str::to_owned)
}

fn at(seconds: i64) -> Timestamp {
    Timestamp::from_ms(1_795_442_537_250 + seconds * 1000)
}

fn orders() -> EnsembleName {
    EnsembleName::new("alpha", "orders", "zk-orders")
}

fn new_operation(ensemble: &EnsembleName, intent: Intent) -> NewOperation {
    let quorum_bar = QuorumBar::new(
        vec![VoterState::Leader, VoterState::Follower, VoterState::Follower],
        vec![],
    );
    let step = |step| PlannedStep { step, during: quorum_bar.clone(), estimate_s: 20 };
    let plan = Plan {
        ensemble: ensemble.clone(),
        intent,
        verdict: PlanVerdict::Allowed,
        guards: vec![],
        now: quorum_bar.clone(),
        after: quorum_bar.clone(),
        steps: vec![step(Step::Recheck), step(Step::AwaitServing { voters: 3 })],
        writes: vec![],
        observed_version: "4711".into(),
        uid: "7c1f".into(),
        fingerprint: "f00d".into(),
        planned_at: at(0),
        last: None,
        policy: None,
    };
    NewOperation {
        ensemble: ensemble.clone(),
        plan,
        reason: "new CA bundle".into(),
        request_id: "req-1".into(),
        requested_by: "mei".into(),
        requested_at: at(0),
    }
}

fn audit_intent(new: &NewOperation) -> AuditIntent {
    AuditIntent {
        at: new.requested_at,
        actor: new.requested_by.clone(),
        action: AuditAction::from_key(new.plan.intent.action().into_str()).unwrap(),
        ensemble: Some(new.ensemble.clone()),
        reason: Some(new.reason.clone()),
        origin: "10.8.3.41".into(),
        request_id: new.request_id.clone(),
        operation: None,
        before: None,
        after: Some(r#"{"voters":3}"#.into()),
        token: None,
    }
}

pub(crate) async fn begin(
    store: &Store,
    ensemble: &EnsembleName,
    intent: Intent,
) -> Result<OperationId, BeginError> {
    let new = new_operation(ensemble, intent);
    store.begin_operation(&new, &audit_intent(&new)).await
}

async fn audit_events(store: &Store) -> Vec<AuditEvent> {
    store.list_audit(&AuditQuery::default(), &[Scope::Everything]).await.unwrap().events
}

fn progress(operation: &Operation, done: usize) -> Progress {
    let mut steps = operation.steps.clone();
    steps.iter_mut().take(done).for_each(|step| step.state = StepState::Done);
    Progress { steps, longest_leaderless_ms: Some(1840), elections: 1 }
}

async fn find(store: &Store, id: &OperationId) -> Operation {
    store.find_operation(id).await.unwrap().unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn only_one_concurrent_operation_starts_per_ensemble() {
    let db = TestDatabase::new().await;
    let requests = (0..12).map(|_| {
        let store = db.store.clone();
        tokio::spawn(async move { begin(&store, &orders(), Intent::RESTART).await })
    });
    let mut started = Vec::new();
    let mut busy = Vec::new();
    for result in futures::future::join_all(requests).await {
        match result.unwrap() {
            Ok(id) => started.push(id),
            Err(BeginError::Busy(id)) => busy.push(id),
            Err(error) => panic!("{error:?}"),
        }
    }
    assert_eq!((started.len(), busy.len()), (1, 11));
    assert!(
        busy.iter().all(|id| *id == started[0]),
        "the refusal names the operation that holds the ensemble"
    );
    assert_eq!(
        audit_events(&db.store).await.len(),
        1,
        "the store audits only the operation that started"
    );
    assert!(
        begin(&db.store, &EnsembleName::new("beta", "orders", "zk-orders"), Intent::RESTART)
            .await
            .is_ok()
    );
}

#[tokio::test]
async fn operation_round_trips_through_store() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::Scale { to: 5 }).await.unwrap();
    let operation = find(&db.store, &id).await;
    assert_eq!(operation.plan, new_operation(&orders(), Intent::Scale { to: 5 }).plan);
    assert_eq!((operation.row.sizes, operation.row.state), (Some((3, 5)), OperationState::Queued));
    assert_eq!((operation.row.done, operation.row.steps), (0, 2));
    assert_eq!(db.store.open_operations().await.unwrap(), std::slice::from_ref(&operation.row));
    assert_eq!(db.store.recent_operations(&orders(), 5).await.unwrap(), [operation.row]);
    let event = &audit_events(&db.store).await[0];
    assert_eq!(
        (event.operation.as_ref(), event.result, event.action),
        (Some(&id), AuditResult::Started, AuditAction::Scale)
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn operation_is_leased_to_only_one_engine() {
    let db = TestDatabase::new().await;
    begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let engines = (0..8).map(|i| {
        let store = db.store.clone();
        tokio::spawn(async move {
            store
                .lease_next(&format!("engine-{i}"), at(1), LEASE_DURATION, &clusters(), Room::ANY)
                .await
                .unwrap()
        })
    });
    let leased: Vec<_> = futures::future::join_all(engines)
        .await
        .into_iter()
        .filter_map(|result| result.unwrap())
        .collect();
    assert_eq!(leased.len(), 1);
    assert_eq!((leased[0].row.state, leased[0].started_at), (OperationState::Running, Some(at(1))));
}

#[tokio::test]
async fn expired_lease_is_taken_over_by_another_engine() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let operation = db
        .store
        .lease_next("killed", at(1), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    db.store.save_progress(&id, "killed", &progress(&operation, 1)).await.unwrap();
    // A replica whose clock is ahead waits as long as the others.
    assert!(
        db.store
            .lease_next("next", at(3000), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_none()
    );
    age_leases(&db, 31).await;
    let resumed = db
        .store
        .lease_next("next", at(32), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(
        (resumed.row.done, resumed.started_at, resumed.longest_leaderless_ms),
        (1, Some(at(1)), Some(1840))
    );
    let late_progress = progress(&operation, 2);
    assert_eq!(db.store.save_progress(&id, "killed", &late_progress).await.unwrap(), Lease::Lost);
    assert_eq!(db.store.renew_lease(&id, "killed", LEASE_DURATION).await.unwrap(), Lease::Lost);
    assert_eq!(
        db.store
            .finish(&id, "killed", &OperationOutcome::Succeeded, &late_progress, at(33))
            .await
            .unwrap(),
        Lease::Lost
    );
    assert_eq!(
        find(&db.store, &id).await.row.done,
        1,
        "an engine that lost its lease must not overwrite progress"
    );
}

#[tokio::test]
async fn operation_is_leased_only_for_configured_cluster() {
    let db = TestDatabase::new().await;
    begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    assert!(
        db.store
            .lease_next("configured anew", at(1), LEASE_DURATION, &["beta".to_owned()], Room::ANY)
            .await
            .unwrap()
            .is_none()
    );
    assert!(
        db.store
            .lease_next("not yet", at(1), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_some()
    );
}

#[tokio::test]
async fn unreadable_operation_is_not_leased_and_blocks_no_other() {
    let db = TestDatabase::new().await;
    begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let make_unreadable = "update operation set plan = '{}', asked_at = asked_at - interval '1 \
        hour' returning operation::text";
    let before: String = sqlx::query_scalar(make_unreadable).fetch_one(&db.pool).await.unwrap();
    let readable =
        begin(&db.store, &EnsembleName { namespace: "other".into(), ..orders() }, Intent::RESTART)
            .await
            .unwrap();

    assert_eq!(
        db.store
            .lease_next("older", at(1), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .unwrap()
            .row
            .id,
        readable
    );
    assert!(
        db.store
            .lease_next("older", at(2), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_none()
    );
    let after: String =
        sqlx::query_scalar("select operation::text from operation where namespace <> 'other'")
            .fetch_one(&db.pool)
            .await
            .unwrap();
    assert_eq!(after, before);
    assert_eq!(db.store.unreadable.counts(), [("operation", 1)]);
}

#[tokio::test]
async fn unknown_control_request_pauses_the_operation() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    db.store
        .lease_next("older", at(1), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    let newer_schema = "alter table operation drop constraint operation_wish_check; update \
        operation set wish = 'roll_back'";
    sqlx::raw_sql(newer_schema).execute(&db.pool).await.unwrap();

    assert_eq!(
        db.store.renew_lease(&id, "older", LEASE_DURATION).await.unwrap(),
        Lease::Held { control_request: Some(ControlRequest::Pause) }
    );
    db.store.release_lease(&id, "older").await.unwrap();
    let resumed = db
        .store
        .lease_next("next", at(2), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .expect("it may be at an unsafe step");
    assert_eq!(resumed.control_request, Some(ControlRequest::Pause));
    db.store.pause_operation(&id, "next", None).await.unwrap();
    let request: String =
        sqlx::query_scalar("select wish from operation").fetch_one(&db.pool).await.unwrap();
    assert_eq!(request, "roll_back");
    assert!(
        db.store
            .lease_next("next", at(3), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_none()
    );
    assert_eq!(db.store.unreadable.counts(), [("operation", 1)]);
}

#[tokio::test]
async fn lease_is_extended_by_renewal_and_freed_by_release() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    db.store.lease_next("a", at(1), LEASE_DURATION, &clusters(), Room::ANY).await.unwrap().unwrap();
    age_leases(&db, 29).await;
    assert_eq!(
        db.store.renew_lease(&id, "a", LEASE_DURATION).await.unwrap(),
        Lease::Held { control_request: None }
    );
    age_leases(&db, 29).await;
    assert!(
        db.store
            .lease_next("b", at(40), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_none()
    );
    db.store.release_lease(&id, "a").await.unwrap();
    assert!(
        db.store
            .lease_next("b", at(41), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_some()
    );
}

#[tokio::test]
async fn finishing_operation_records_audit_outcome() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let operation = db
        .store
        .lease_next("a", at(1), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    let outcome =
        OperationOutcome::Failed(FailureReason::KubernetesRefused { message: "quota".into() });
    db.store.finish(&id, "a", &outcome, &progress(&operation, 1), at(60)).await.unwrap();
    let ended = find(&db.store, &id).await;
    assert_eq!(
        (ended.row.state, ended.row.ended_at, ended.elections),
        (OperationState::Failed, Some(at(60)), 1)
    );
    let event = &audit_events(&db.store).await[0];
    assert_eq!(
        (event.result, event.refusal.as_deref(), event.ended_at),
        (AuditResult::Failed, Some("kubernetes_refused"), Some(at(60)))
    );
    assert!(db.store.open_operations().await.unwrap().is_empty());
    assert!(
        begin(&db.store, &orders(), Intent::RESTART).await.is_ok(),
        "an ended operation frees its ensemble"
    );
}

#[tokio::test]
async fn control_requests_reach_engine_between_steps() {
    let db = TestDatabase::new().await;
    let id = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let request = async |request: ControlRequest, seconds| {
        let action = AuditAction::from_key(request.into_str()).unwrap();
        let intent = AuditIntent {
            action,
            at: at(seconds),
            ..audit_intent(&new_operation(&orders(), Intent::RESTART))
        };
        db.store.set_control_request(&id, request, &intent).await.unwrap()
    };
    assert_eq!(request(ControlRequest::Continue, 1).await, ControlOutcome::InvalidState);
    let operation = db
        .store
        .lease_next("a", at(1), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(request(ControlRequest::Pause, 2).await, ControlOutcome::Recorded);
    let lease = db.store.save_progress(&id, "a", &progress(&operation, 1)).await.unwrap();
    assert_eq!(lease, Lease::Held { control_request: Some(ControlRequest::Pause) });
    db.store.pause_operation(&id, "a", None).await.unwrap();
    assert_eq!(find(&db.store, &id).await.row.state, OperationState::Paused);
    assert!(
        db.store
            .lease_next("a", at(3), LEASE_DURATION, &clusters(), Room::ANY)
            .await
            .unwrap()
            .is_none(),
        "a paused operation waits for a user"
    );
    assert_eq!(request(ControlRequest::Continue, 4).await, ControlOutcome::Recorded);
    let resumed = db
        .store
        .lease_next("b", at(5), LEASE_DURATION, &clusters(), Room::ANY)
        .await
        .unwrap()
        .unwrap();
    assert_eq!((resumed.control_request, resumed.row.state), (None, OperationState::Running));
    assert_eq!(request(ControlRequest::Abort, 6).await, ControlOutcome::Recorded);
    db.store
        .finish(&id, "b", &OperationOutcome::Aborted, &progress(&resumed, 1), at(7))
        .await
        .unwrap();
    assert_eq!(request(ControlRequest::Abort, 8).await, ControlOutcome::InvalidState);
    let recorded: Vec<_> =
        audit_events(&db.store).await.into_iter().map(|e| (e.action, e.result)).collect();
    assert_eq!(
        recorded,
        [
            (AuditAction::Abort, AuditResult::Done),
            (AuditAction::Continue, AuditResult::Done),
            (AuditAction::Pause, AuditResult::Done),
            (AuditAction::Restart, AuditResult::Failed)
        ]
    );
}

#[tokio::test]
async fn unknown_or_malformed_id_finds_no_operation() {
    let db = TestDatabase::new().await;
    for id in ["", "x", "0199a6a6-0000-7000-8000-000000000000", "' or 1=1 --"] {
        assert!(db.store.find_operation(&OperationId(id.into())).await.unwrap().is_none(), "{id}");
    }
}

#[tokio::test]
async fn operation_list_paginates_and_filters() {
    let db = TestDatabase::new().await;
    for i in 0..53 {
        begin(&db.store, &EnsembleName::new("alpha", "many", format!("zk-{i}")), Intent::RESTART)
            .await
            .unwrap();
    }
    let list = async |state: &str, ensemble: &str, page: &str| {
        let query =
            OperationQuery { state: state.into(), ensemble: ensemble.into(), page: page.into() };
        let page = db.store.list_operations(&query, &[Scope::Everything]).await.unwrap();
        (page.rows.len(), page.matched, page.page)
    };
    assert_eq!(list("", "", "").await, (50, 53, 1));
    assert_eq!(list("queued", "", "2").await, (3, 53, 2));
    assert_eq!(list("", "alpha/many/zk-7", "9").await, (1, 1, 1));
    assert_eq!(list("", "alpha/many/zk-1", "").await, (11, 11, 1));
    assert_eq!(list("", "\"alpha/many/zk-1\"", "").await, (1, 1, 1));
    assert_eq!(list("succeeded", "", "-3").await, (0, 0, 1));
}

#[tokio::test]
async fn aborted_recreation_in_a_removed_cluster_is_leased_after_a_day() {
    let db = TestDatabase::new().await;
    let operation = begin(&db.store, &orders(), Intent::Stop).await.unwrap();
    let manifest = Some(serde_json::json!({}));
    let recreation = Recreation {
        operation,
        ensemble: orders(),
        ensemble_uid: "7c1f".into(),
        created_at: at(0),
        manifest,
        is_deleting: true,
        new_uid: None,
    };
    db.store.save_recreation(&recreation).await.unwrap();
    for (hours, wish, is_leased) in
        [(23, Some("abort"), false), (25, None, false), (25, Some("abort"), true)]
    {
        let age = sqlx::query(
            "update operation set asked_at = now() - make_interval(hours => $1), wish = $2",
        );
        age.bind(hours).bind(wish).execute(&db.pool).await.unwrap();
        let leased =
            db.store.lease_next("elsewhere", at(1), LEASE_DURATION, &[], Room::ANY).await.unwrap();
        assert_eq!(leased.is_some(), is_leased, "{wish:?} after {hours} hours");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn superseding_an_operation_does_not_wait_for_a_row_that_refers_to_it() {
    let db = TestDatabase::new().await;
    let earlier = begin(&db.store, &orders(), Intent::RESTART).await.unwrap();
    let lock = sqlx::query("update operation set locked_host = $1, locked_subtrees = '{/app/}'");
    lock.bind(orders().to_string()).execute(&db.pool).await.unwrap();
    // The check of a foreign key takes this lock.
    let mut referring = db.pool.begin().await.unwrap();
    sqlx::query("select id from operation for key share").execute(&mut *referring).await.unwrap();

    begin(&db.store, &orders(), Intent::Delete { volumes: true }).await.unwrap();

    assert_eq!(find(&db.store, &earlier).await.row.state, OperationState::Failed);
}
