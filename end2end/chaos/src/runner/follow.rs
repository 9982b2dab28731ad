//! Follows an operation to its end as a user would: sometimes pauses or aborts it, and continues it
//! whenever it is paused.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{Action, Runner};
use crate::{
    ChaosResult, clock::Timestamp, invariants::find_repeated_replacements, rest::ApiError,
    rng::Rng, stats::mask_numbers,
};

/// Faults are paused once an operation has run for this long.
const PAUSE_FAULTS_AFTER: Duration = Duration::from_secs(180);
/// The time within which each step must end while faults are paused.
const STEP_TIMEOUT: Duration = Duration::from_secs(300);
const POLL_INTERVAL: Duration = Duration::from_millis(700);
/// An operation that has to be continued more often than this is aborted.
const MAX_CONTINUES: u8 = 10;

const CONTINUE_DELAY: Duration = Duration::from_secs(3);

/// A control request to send during an operation, and the delay before it.
pub type Interruption = (&'static str, Duration);

/// Picks a pause, an abort or, most often, nothing.
pub fn random_interruption(rng: &mut Rng) -> Option<Interruption> {
    let request =
        rng.choose_weighted(&[(78, None), (15, Some("pause")), (7, Some("abort"))]).flatten()?;
    Some((request, rng.seconds(1.0, 25.0)))
}

impl Runner {
    /// Waits for the operation to end and returns its final state, or `open` if it is stuck.
    pub async fn follow(
        &self,
        id: &str,
        action: &Action,
        mut interruption: Option<Interruption>,
    ) -> ChaosResult<String> {
        let harness = &self.harness;
        let label = self.label;
        let started = Instant::now();
        let mut quiet = None;
        let mut continues = 0;
        let mut steps_done = Value::Null;
        let operation = loop {
            let operation = match harness.rest.get(&format!("/operations/{id}")).await {
                Ok(operation) => operation,
                Err(ApiError { kind, detail }) => {
                    return Err(format!("operation {id} cannot be read: {kind}, {detail}").into());
                }
            };
            match operation["state"].as_str().unwrap_or_default() {
                "succeeded" | "failed" | "aborted" => break operation,
                // Take the time that a user would need to read the reason.
                "paused" if operation["wish"].is_null() => {
                    sleep(CONTINUE_DELAY).await;
                    continues += 1;
                    self.send_control_request(
                        id,
                        if continues > MAX_CONTINUES { "abort" } else { "continue" },
                    )
                    .await;
                }
                _ => {}
            }
            if let Some((request, _)) =
                interruption.take_if(|(_, delay)| started.elapsed() > *delay)
            {
                self.send_control_request(id, request).await;
            }
            if quiet.is_none() && started.elapsed() > PAUSE_FAULTS_AFTER {
                quiet = Some((harness.fault_gate.pause_faults().await, Instant::now()));
                harness.log.record(label, "the operation is slow: pausing faults until it ends");
            }
            // Restart the timeout at each step: five members that each wait for their clients may
            // take longer in total.
            if operation["stepsDone"] != steps_done
                && let Some((_, since)) = quiet.as_mut()
            {
                *since = Instant::now();
            }
            steps_done = operation["stepsDone"].clone();
            if quiet.as_ref().is_some_and(|(_, since)| since.elapsed() > STEP_TIMEOUT) {
                harness.log.violation(
                    label,
                    self.number,
                    format!(
                        "{action:?} is stuck, {STEP_TIMEOUT:?} after the last fault: {}",
                        describe(&operation)
                    ),
                );
                self.send_control_request(id, "abort").await;
                return Ok("open".into());
            }
            sleep(POLL_INTERVAL).await;
        };
        drop(quiet);
        Ok(self.check_operation(action, &operation))
    }

    async fn send_control_request(&self, id: &str, request: &'static str) {
        let key = format!("{id}-{request}-{}", Timestamp::now().0);
        match self.harness.rest.post(&format!("/operations/{id}/{request}"), &json!({}), &key).await
        {
            Ok(_) => {
                self.harness.records.add_control_request(id, request);
                self.harness.log.record(self.label, format!("requested {request}"));
            }
            // The operation has just ended or paused.
            Err(refusal) => self
                .harness
                .log
                .record(self.label, format!("requested {request}: {}", refusal.kind)),
        }
    }

    /// Checks and records a finished operation, and returns its final state.
    fn check_operation(&self, action: &Action, operation: &Value) -> String {
        let harness = &self.harness;
        let label = self.label;
        let text = |key: &str| operation[key].as_str().unwrap_or_default().to_owned();
        let state = text("state");
        let failure = text("trouble");
        let timestamp = |value: &Value| value.as_str().and_then(Timestamp::parse);
        for step in operation["progress"].as_array().into_iter().flatten() {
            if let (Some(from), Some(to), Some(clients)) =
                (timestamp(&step["startedAt"]), timestamp(&step["endedAt"]), &self.clients)
            {
                let kind = format!(
                    "{}: {}",
                    action.name(),
                    mask_numbers(step["says"].as_str().unwrap_or_default())
                );
                harness.stats.record_stall(
                    &kind,
                    clients.longest_stall(from, to),
                    harness.fault_gate.had_fault(from, to),
                );
            }
        }
        if let (Some(from), Some(to)) =
            (timestamp(&operation["askedAt"]), timestamp(&operation["endedAt"]))
        {
            // A failed operation may have rolled back its change, replacing the pod a second time.
            let allowed = action.max_rounds().max(if state == "failed" { 2 } else { 1 });
            let writes = harness.api_writes.lock().clone();
            for message in harness.monitor.with(|timeline| {
                find_repeated_replacements(&writes, timeline, &self.namespace, (from, to), allowed)
            }) {
                harness.log.violation(
                    label,
                    self.number,
                    format!("{message} by one {}", action.name()),
                );
            }
        }
        harness.stats.record_operation(self.kind.name(), action.label(), &state);
        let reason = if failure.is_empty() {
            String::new()
        } else {
            format!(" ({failure}): {}", describe(operation))
        };
        harness.log.print(label, format!("#{} {action:?}: {state}{reason}", self.number));
        state
    }
}

/// Returns the operation's headline, and its current step with the unmet conditions.
fn describe(operation: &Value) -> String {
    let steps = operation["progress"].as_array().into_iter().flatten();
    let unfinished = steps
        .filter(|step| matches!(step["state"].as_str(), Some("running" | "failed")))
        .map(|step| {
            let checks = step["checks"]
                .as_array()
                .into_iter()
                .flatten()
                .filter(|check| check["met"] == false);
            let unmet: Vec<String> = checks
                .map(|check| format!("{}: {}", check["condition"], check["evidence"]))
                .collect();
            format!("{} [{}]", step["says"], unmet.join("; "))
        });
    format!("{} {}", operation["headline"], unfinished.collect::<Vec<_>>().join(", "))
}
