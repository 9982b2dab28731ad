//! Interrupts operations by killing the replica that runs them, or the leader.

use std::time::Duration;

use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_model::{OperationId, operations::StepState, plan::Step};

use super::{
    ensemble::TestEnsemble,
    members::srvr,
    operations::{assert_succeeded, describe_operation, wait_until},
    postgres::TestDatabase,
    process::ServerProcess,
};

/// Kills a replica as soon as each step has begun, calls `after_kill` with the step's index, and
/// asserts that the operation succeeds.
pub async fn finish_with_killed_replicas(
    database: &TestDatabase,
    id: &OperationId,
    replica: impl Fn() -> ServerProcess,
    after_kill: impl AsyncFn(usize),
) {
    let load = async || database.store.find_operation(id).await.unwrap().unwrap();
    for index in 0..load().await.steps.len() {
        let process = replica();
        // Polls quickly, because some steps take milliseconds.
        loop {
            let operation = load().await;
            assert!(operation.failure.is_none(), "{}", describe_operation(&operation));
            let record = &operation.steps[index];
            let is_restart = matches!(record.step, Step::RestartMember { .. });
            let has_begun = if is_restart {
                record.checks.len() > 1
            } else {
                record.state != StepState::Waiting
            };
            if has_begun || record.state == StepState::Done {
                break;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        process.kill();
        after_kill(index).await;
    }
    let _last = replica();
    wait_until("the operation ends", 60, async || !load().await.row.state.is_open()).await;
    assert_succeeded(&load().await);
}

/// Waits until all three members serve, and returns the leader's pod.
pub async fn wait_for_leader(ensemble: &TestEnsemble) -> String {
    let mut modes = Vec::new();
    let all_serve = async || {
        modes.clear();
        for pod in ensemble.pods().list(&Default::default()).await.unwrap() {
            if pod.metadata.deletion_timestamp.is_none()
                && let Some(ip) = pod.status.and_then(|status| status.pod_ip)
                && let ProbeOutcome::Serving { mode, .. } =
                    srvr(format!("{ip}:2181").parse().unwrap()).await
            {
                modes.push((mode, pod.metadata.name.unwrap()));
            }
        }
        modes.len() == 3 && modes.iter().any(|(mode, _)| *mode == Mode::Leader)
    };
    wait_until("all members serve", 120, all_serve).await;
    modes.into_iter().find(|(mode, _)| *mode == Mode::Leader).unwrap().1
}
