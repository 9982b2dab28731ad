//! Waits for an operation to finish. Tolerates a server restart, and gives up if the operation
//! needs user input.

use std::time::{Duration, Instant};

use menagerie_model::operations::{OperationState, StepState};
use menagerie_wire::Operation;

use super::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::show,
    table,
};

pub(crate) const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How long an operation may stay paused before the wait ends. A user may have paused it only
/// briefly.
pub(crate) const PAUSE_GRACE: Duration = Duration::from_secs(10);

/// Timeouts from the command line.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// How long to retry an unreachable server.
    pub server: Duration,
    /// How long to wait for an operation to finish.
    pub completion: Option<Duration>,
}

#[derive(Debug, PartialEq, Eq)]
enum WaitState {
    Pending,
    Succeeded,
    Paused,
    Failed,
}

fn wait_state(state: OperationState, paused_for: Duration) -> WaitState {
    match state {
        OperationState::Succeeded => WaitState::Succeeded,
        OperationState::Paused if paused_for >= PAUSE_GRACE => WaitState::Paused,
        OperationState::Queued | OperationState::Running | OperationState::Paused => {
            WaitState::Pending
        }
        OperationState::Failed | OperationState::Aborted => WaitState::Failed,
    }
}

/// Polls until the operation finishes, stays paused or exceeds the timeout.
pub(crate) async fn wait(client: &ApiClient, output: Output, id: &str) -> Result<(), Failure> {
    wait_since(client, output, id, Instant::now()).await
}

/// Waits like [`wait`], but counts the timeout from `start`.
pub(crate) async fn wait_since(
    client: &ApiClient,
    output: Output,
    id: &str,
    start: Instant,
) -> Result<(), Failure> {
    let mut paused_since = None::<Instant>;
    loop {
        let response: Reply<Operation> =
            client.with_retries(async || client.get(&["operations", id], &[]).await).await?;
        let operation = &response.body;
        progress::set(progress_line(operation));
        let state = operation.row.state;
        paused_since =
            (state == OperationState::Paused).then(|| paused_since.unwrap_or_else(Instant::now));
        let paused_for = paused_since.map_or(Duration::ZERO, |since| since.elapsed());
        let detail = status_detail(&operation.headline, operation.why.as_deref());
        match wait_state(state, paused_for) {
            WaitState::Succeeded => return show(output, &response, table::operation),
            WaitState::Failed => {
                show(output, &response, table::operation).or_else(Failure::ignore_closed_output)?;
                return Err(Failure::Failed(format!(
                    "operation {id} {}{detail}",
                    state.into_str()
                )));
            }
            WaitState::Paused => {
                show(output, &response, table::operation).or_else(Failure::ignore_closed_output)?;
                return Err(Failure::Unfinished(format!(
                    "operation {id} is paused{detail}. Continue with: menagerie operations \
                     continue {id}"
                )));
            }
            WaitState::Pending
                if client
                    .timeouts
                    .completion
                    .is_some_and(|completion| start.elapsed() >= completion) =>
            {
                return Err(Failure::Unfinished(format!(
                    "operation {id} is still {} after {} s",
                    state.into_str(),
                    start.elapsed().as_secs()
                )));
            }
            WaitState::Pending => tokio::time::sleep(POLL_INTERVAL).await,
        }
    }
}

/// Says how far an operation has got, and what its running step waits for.
pub(crate) fn progress_line(operation: &Operation) -> String {
    let running = operation.progress.iter().find(|step| step.state == StepState::Running);
    let detail =
        running.and_then(|step| step.waiting_for.clone().or_else(|| step.describe_count()));
    format!(
        "{} of {} steps done: {}{}",
        operation.row.steps_done,
        operation.row.steps,
        operation.headline,
        detail.map(|detail| format!(": {detail}")).unwrap_or_default()
    )
}

/// Formats the operation's headline and failure reason.
pub(crate) fn status_detail(headline: &str, reason: Option<&str>) -> String {
    let parts = [Some(headline), reason];
    parts.into_iter().flatten().map(|part| format!(": {}", part.trim_end_matches('.'))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_detail_includes_failure_reason() {
        assert_eq!(
            status_detail("Failed at step 2: Restart", Some("Nobody acts on it.")),
            ": Failed at step 2: Restart: Nobody acts on it"
        );
        assert_eq!(
            status_detail("Paused; nothing more is touched", None),
            ": Paused; nothing more is touched"
        );
    }

    #[test]
    fn wait_ends_after_pause_grace() {
        let after = |state, seconds| wait_state(state, Duration::from_secs(seconds));
        assert_eq!(
            [
                after(OperationState::Paused, 0),
                after(OperationState::Paused, 9),
                after(OperationState::Paused, 10)
            ],
            [WaitState::Pending, WaitState::Pending, WaitState::Paused]
        );
        assert_eq!(
            [OperationState::Queued, OperationState::Running, OperationState::Succeeded]
                .map(|state| after(state, 0)),
            [WaitState::Pending, WaitState::Pending, WaitState::Succeeded]
        );
        assert_eq!(
            [OperationState::Failed, OperationState::Aborted].map(|state| after(state, 0)),
            [WaitState::Failed, WaitState::Failed]
        );
    }
}
