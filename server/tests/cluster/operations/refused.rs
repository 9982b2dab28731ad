//! Refused requests, and pausing, continuing and aborting a running operation.

use kube::api::DeleteParams;
use menagerie_model::{
    actions::{
        intent::Intent,
        size::{ScaleFact, SizeError},
    },
    audit::{AuditQuery, AuditResult},
    error::AppError,
    form_field::{Field, FieldError},
    operations::{ControlRequest, OperationState, StepState},
    plan::{GuardFact, Step},
};
use menagerie_view::actions::input::ScaleForm;

use crate::support::{
    ensemble::TestEnsemble,
    operations::{
        admin, assert_succeeded, describe_operation, get_operation, start_operation, wait_for_end,
        wait_for_plan, wait_for_state, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn operation_locks_ensemble_and_obeys_control_requests() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;

    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    let request = async |reason: &str, fingerprint: &str| {
        services
            .operations()
            .request(&admin(), &name, Intent::RESTART, reason, Some(fingerprint))
            .await
            .map_err(|error| error.kind)
    };
    let no_reason = AppError::Invalid { field: Field::Reason, error: FieldError::Missing };
    assert_eq!(request("  ", &plan.fingerprint).await, Err(no_reason));
    assert_eq!(request("why not", "another plan").await, Err(AppError::PlanOutdated));
    let id = request("why not", &plan.fingerprint).await.unwrap().started().unwrap();
    assert_eq!(
        request("me too", &plan.fingerprint).await,
        Err(AppError::Busy { operation: id.clone() })
    );

    let even_size = services
        .operations()
        .request(
            &admin(),
            &name,
            ScaleForm { to: "4".into(), ..ScaleForm::default() },
            "why not",
            Some(""),
        )
        .await
        .unwrap_err()
        .kind;
    assert_eq!(
        even_size,
        AppError::Invalid { field: Field::Members, error: FieldError::Members(SizeError::Even) }
    );
    let scale_plan =
        services.actions().plan(&admin(), &name, &Intent::Scale { to: 5 }).await.unwrap();
    assert!(
        scale_plan.guards.iter().any(|guard| guard.fact
            == GuardFact::Scale(ScaleFact::ServerListFormat { understood: false }))
    );

    services.operations().control_operation(&admin(), &id, ControlRequest::Pause).await.unwrap();
    let paused = wait_for_state(services, &id, 120, |operation| {
        operation.row.state == OperationState::Paused
    })
    .await;
    let running = paused.steps.iter().filter(|record| record.state == StepState::Running).count();
    assert!(running == 0 && paused.row.done < paused.row.steps, "{}", describe_operation(&paused));
    assert_eq!(
        request("me too", &plan.fingerprint).await,
        Err(AppError::Busy { operation: id.clone() }),
        "pausing keeps the lock"
    );
    services.operations().control_operation(&admin(), &id, ControlRequest::Continue).await.unwrap();
    wait_for_state(services, &id, 120, |operation| operation.row.done > paused.row.done).await;
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    let aborted = wait_for_end(services, &id, 120).await;
    assert_eq!(aborted.row.state, OperationState::Aborted, "{}", describe_operation(&aborted));
    assert_eq!(
        services
            .operations()
            .control_operation(&admin(), &id, ControlRequest::Continue)
            .await
            .unwrap_err()
            .kind,
        AppError::InvalidState
    );

    let audit = services.audit().list_audit(&admin(), &AuditQuery::default()).await.unwrap();
    let refusals: Vec<_> = audit
        .events
        .iter()
        .filter(|event| event.result == AuditResult::Refused)
        .filter_map(|e| e.refusal.as_deref())
        .collect();
    assert_eq!(refusals, ["not_now", "busy", "invalid", "busy", "plan_outdated", "invalid"]);
    assert!(
        audit
            .events
            .iter()
            .any(|event| event.operation.as_ref() == Some(&id)
                && event.result == AuditResult::Failed)
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_is_outdated_after_pod_or_ensemble_is_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;

    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    let Step::RestartMember { uid, pod, .. } = &plan.steps[1].step else {
        panic!("{:?}", plan.steps)
    };
    ensemble.pods().delete(pod, &DeleteParams::default()).await.unwrap();
    let is_new = async || {
        let row = services.state.statuses.find(&name).unwrap();
        row.status.members[0].facts.as_ref().is_some_and(|facts| facts.uid != *uid)
    };
    wait_until("the pod is replaced", 60, is_new).await;
    wait_for_plan(services, &name, &Intent::RESTART).await;
    let confirm = async || {
        services
            .operations()
            .request(&admin(), &name, Intent::RESTART, "why not", Some(&plan.fingerprint))
            .await
            .unwrap_err()
            .kind
    };
    assert_eq!(confirm().await, AppError::PlanOutdated);

    ensemble.stateful_sets().delete("zk", &DeleteParams::default()).await.unwrap();
    wait_until("the ensemble is gone", 60, async || services.state.statuses.find(&name).is_none())
        .await;
    assert_eq!(confirm().await, AppError::PlanOutdated);
}

#[tokio::test(flavor = "multi_thread")]
async fn postgres_outage_stops_operations_but_not_reads() {
    let database = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&database.url());
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&proxy.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    let before = ensemble.pod_uids().await;

    proxy.cut().await;
    let error = services
        .operations()
        .request(&admin(), &name, Intent::RESTART, "why not", Some(&plan.fingerprint))
        .await
        .unwrap_err();
    assert_eq!(error.kind, AppError::CannotRecord);
    assert!(services.ensembles().get_ensemble(&admin(), &name).await.is_ok(), "reads still work");
    tokio::time::sleep(std::time::Duration::from_secs(3)).await;
    assert_eq!(ensemble.pod_uids().await, before, "nothing was touched");

    proxy.restore();
    let has_recovered =
        async || services.open_operations.borrow().is_some() && services.store.ping().await.is_ok();
    wait_until("Postgres is back", 30, has_recovered).await;
    let id = start_operation(services, &name, Intent::RESTART).await.unwrap();
    // A second outage, mid-operation: the engine stops before its lease expires, and resumes once
    // it can record progress again.
    wait_for_state(services, &id, 60, |operation| operation.row.done >= 1).await;
    proxy.cut().await;
    tokio::time::sleep(std::time::Duration::from_secs(8)).await;
    proxy.restore();
    wait_until("Postgres is back", 30, async || services.store.ping().await.is_ok()).await;
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    assert_eq!(get_operation(services, &id).await.row.state, OperationState::Succeeded);
}

#[tokio::test(flavor = "multi_thread")]
async fn abort_interrupts_waiting_step() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.operation.watch_s = 500;
    config.operation.step_timeout_s = 600;
    let server = TestServer::start(config).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    let id = services
        .operations()
        .request(&admin(), &name, Intent::RESTART, "why not", Some(&plan.fingerprint))
        .await
        .unwrap()
        .started()
        .unwrap();
    wait_for_state(services, &id, 240, |operation| {
        operation.steps.last().is_some_and(|watch| watch.state == StepState::Running)
    })
    .await;

    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    let aborted = wait_for_end(services, &id, 60).await;
    assert_eq!(aborted.row.state, OperationState::Aborted, "{}", describe_operation(&aborted));
}
