//! An operation outlives its engine: one replica gets SIGKILL during a restart, and another resumes
//! the operation.

use menagerie_model::{
    Operation, OperationId,
    actions::intent::Intent,
    operations::{Condition, OperationState, StepState},
    plan::Step,
};
use menagerie_store::Store;

use crate::support::{
    ensemble::TestEnsemble,
    operations::{describe_operation, start_operation, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    process::ServerProcess,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

async fn load_operation(store: &Store, id: &OperationId) -> Operation {
    store.find_operation(id).await.unwrap().unwrap()
}

/// Returns the number of finished member restarts, and whether one is running.
fn restart_progress(operation: &Operation) -> (usize, bool) {
    let is_restart = |step: &Step| matches!(step, Step::RestartMember { .. });
    let count_in = |state: StepState| {
        operation.steps.iter().filter(|r| is_restart(&r.step) && r.state == state).count()
    };
    (count_in(StepState::Done), count_in(StepState::Running) > 0)
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_resumes_after_replica_is_killed() {
    let database = TestDatabase::new().await;
    let cluster = test_cluster();
    let ensemble = TestEnsemble::plain(&cluster, 3).await;
    let before = ensemble.pod_uids().await;
    // The replica that accepts the request shuts down gracefully and releases the operation.
    let server = TestServer::start(config(&database.url(), vec![cluster.clone()])).await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let before = if before.len() == 3 { before } else { ensemble.pod_uids().await };
    let id =
        start_operation(&server.app.services, &ensemble.name(), Intent::RESTART).await.unwrap();
    drop(server);
    let writer = Writer::start(&ensemble.client_address().await).await;

    let first = ServerProcess::start(&database.url(), &cluster);
    wait_until("a member is restarting", 90, async || {
        restart_progress(&load_operation(&database.store, &id).await).1
    })
    .await;
    wait_until("its pod is replaced", 60, async || {
        ensemble.pod_uids().await.iter().any(|uid| !before.contains(uid))
    })
    .await;
    first.kill();
    let interrupted = load_operation(&database.store, &id).await;
    assert_eq!(
        interrupted.row.state,
        OperationState::Running,
        "a killed replica cannot update the state"
    );
    assert!(restart_progress(&interrupted).0 < 3);

    let _second = ServerProcess::start(&database.url(), &cluster);
    wait_until("the operation ends", 240, async || {
        !load_operation(&database.store, &id).await.row.state.is_open()
    })
    .await;
    let operation = load_operation(&database.store, &id).await;
    assert_eq!(
        operation.row.state,
        OperationState::Succeeded,
        "{}",
        describe_operation(&operation)
    );
    assert_each_pod_replaced_once(&operation, &ensemble.pod_uids().await);
    println!(
        "{}\nlongest stall of writes {:?}",
        describe_operation(&operation),
        writer.longest_stall()
    );
}

/// Asserts that the pod which each step saw start is still running, so none was deleted twice.
fn assert_each_pod_replaced_once(operation: &Operation, current_uids: &[String]) {
    let mut checked = 0;
    for check in operation
        .steps
        .iter()
        .flat_map(|record| &record.checks)
        .filter(|check| check.condition == Condition::NewPodReady)
    {
        let new_uid = check.evidence.split_whitespace().nth(2).unwrap();
        assert!(
            current_uids.iter().any(|uid| uid.starts_with(new_uid)),
            "{} was replaced again; {current_uids:?}",
            check.evidence
        );
        checked += 1;
    }
    assert_eq!(checked, 3);
}
