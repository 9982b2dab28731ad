//! Recovers an ensemble from any state, using only Menagerie's actions. Like a user, it first tries
//! to undo the last change.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::{Action, Runner, Submission};
use crate::{ChaosResult, clock::Timestamp, monitor::PodState};

/// Allows for the status of operators, which lags by 30 seconds.
const TIMEOUT: Duration = Duration::from_secs(90);
const MAX_ATTEMPTS: u8 = 5;

impl Runner {
    /// Tries remedies in turn and returns whether the ensemble recovered. The caller must pause
    /// faults.
    pub async fn recover(&mut self) -> ChaosResult<bool> {
        let harness = self.harness.clone();
        let label = self.label;
        let mut tried = Vec::new();
        while tried.len() < usize::from(MAX_ATTEMPTS) {
            let has_quorum = harness
                .monitor
                .with(|timeline| timeline.has_quorum(&self.namespace, Timestamp::now()));
            let Some((action, id)) = self.start_remedy(&tried).await? else {
                let state = harness
                    .monitor
                    .with(|timeline| timeline.current_pods(&self.namespace))
                    .into_iter()
                    .map(|(name, _, _, state)| format!("{name} {state:?}"));
                let message = format!(
                    "no action can recover the ensemble ({}); already tried: {tried:?}",
                    state.collect::<Vec<_>>().join(", ")
                );
                if has_quorum || self.awaits_recovery {
                    harness.log.violation(label, self.number, message);
                } else {
                    harness.log.print(label, format!("without a quorum {message}"));
                }
                return Ok(false);
            };
            // A recovery is never interrupted.
            let state = self.follow(&id, &action, None).await?;
            self.apply_result(&action, &state).await?;
            tried.push(action);
            if !self.exists || self.wait_until_healthy(Duration::from_secs(60)).await {
                return Ok(true);
            }
        }
        harness.log.violation(
            label,
            self.number,
            format!("the available actions did not recover the ensemble: {tried:?}"),
        );
        Ok(false)
    }

    /// Starts the first untried remedy that isn't blocked. Returns `None` if all stay blocked until
    /// the timeout.
    async fn start_remedy(&mut self, tried: &[Action]) -> ChaosResult<Option<(Action, String)>> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let mut blocked = Vec::new();
            for action in self.remedies().into_iter().filter(|action| !tried.contains(action)) {
                match self.submit(&action).await {
                    Submission::Started(id) => return Ok(Some((action, id))),
                    Submission::Blocked(message) => blocked.push(format!("{action:?}: {message}")),
                }
            }
            if Instant::now() > deadline {
                self.harness.log.record(
                    self.label,
                    format!("all remedies are blocked:\n      {}", blocked.join("\n      ")),
                );
                return Ok(None);
            }
            sleep(Duration::from_secs(4)).await;
        }
    }

    /// Returns the actions that a user would try, in order.
    fn remedies(&self) -> Vec<Action> {
        let members = self.harness.monitor.with(|timeline| timeline.current_pods(&self.namespace));
        let lost = members
            .iter()
            .filter(|(.., state)| *state != PodState::Serving)
            .filter_map(|(name, ..)| name.rsplit('-').next()?.parse().ok());
        let undo = match self.last_action {
            Some(Action::Upgrade(_)) => Some(Action::Upgrade(self.version)),
            Some(Action::Configure(_)) => Some(Action::Configure(self.connections)),
            Some(Action::Heap(_)) => Some(Action::Heap(self.heap_mb)),
            _ => None,
        };
        let first = [
            Some(Action::Repair),
            Some(Action::UndoAdoption),
            undo,
            Some(Action::Scale(self.size)),
            Some(Action::Restart("panel")),
        ];
        let last =
            [Action::Scale(if self.size == 3 { 5 } else { 3 }), Action::Start, Action::Recover];
        first
            .into_iter()
            .flatten()
            .chain(lost.map(|ordinal: usize| Action::Replace(ordinal + 1)))
            .chain(last)
            .collect()
    }
}
