//! Waits for an operation to finish. Tolerates a server restart, and gives up if the operation needs user input.

use std::time::{Duration, Instant};

use serde_json::Value;

use super::{Failure, Output, ask::show, client::Remote, table};

const PAUSE: Duration = Duration::from_secs(1);
/// How long an operation may stay paused before the wait ends. A user may have paused it only briefly.
const LOOKED_AT: Duration = Duration::from_secs(10);

/// Timeouts from the command line.
#[derive(Clone, Copy, Debug)]
pub struct Patience {
    /// How long to retry an unreachable server.
    pub panel: Duration,
    /// How long to wait for an operation to finish.
    pub end: Option<Duration>,
}

#[derive(Debug, PartialEq, Eq)]
enum Next {
    Ask,
    Succeeded,
    Paused,
    Failed,
}

fn next(state: &str, paused_for: Duration) -> Next {
    match state {
        "succeeded" => Next::Succeeded,
        "paused" if paused_for >= LOOKED_AT => Next::Paused,
        "queued" | "running" | "paused" => Next::Ask,
        _ => Next::Failed,
    }
}

/// Polls until the operation finishes, stays paused or exceeds the timeout.
pub(crate) async fn wait(remote: &Remote, out: Output, id: &str) -> Result<(), Failure> {
    let (began, mut paused) = (Instant::now(), None::<Instant>);
    loop {
        let answer = remote.patiently(async || remote.get(&["operations", id], &[]).await).await?;
        let state = answer["state"].as_str().unwrap_or_default();
        paused = (state == "paused").then(|| paused.unwrap_or_else(Instant::now));
        let (paused_for, why) = (paused.map_or(Duration::ZERO, |since| since.elapsed()), reason(&answer));
        match next(state, paused_for) {
            Next::Succeeded => return show(out, &answer, table::operation),
            Next::Failed => {
                show(out, &answer, table::operation)?;
                return Err(Failure::Failed(format!("operation {id} {state}{why}")));
            }
            Next::Paused => {
                show(out, &answer, table::operation)?;
                return Err(Failure::Waits(format!("operation {id} is paused{why}. Continue with: menagerie operations continue {id}")));
            }
            Next::Ask if remote.patience.end.is_some_and(|end| began.elapsed() >= end) => {
                return Err(Failure::Waits(format!("operation {id} is still {state} after {} s", began.elapsed().as_secs())));
            }
            Next::Ask => tokio::time::sleep(PAUSE).await,
        }
    }
}

/// Formats the operation's headline and failure reason. Older servers send only the code in `trouble`.
fn reason(answer: &Value) -> String {
    let said = [answer["headline"].as_str(), answer["why"].as_str().or(answer["trouble"].as_str())];
    said.into_iter().flatten().map(|said| format!(": {}", said.trim_end_matches('.'))).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn status_detail_includes_failure_reason() {
        let mut answer = json!({"headline": "Failed at step 2: Restart", "trouble": "trigger_unheard", "why": "Nobody acts on it."});
        assert_eq!(reason(&answer), ": Failed at step 2: Restart: Nobody acts on it");
        answer["why"] = Value::Null;
        assert_eq!(reason(&answer), ": Failed at step 2: Restart: trigger_unheard", "response of an older server");
        assert_eq!(reason(&json!({"headline": "Paused; nothing more is touched"})), ": Paused; nothing more is touched");
    }

    #[test]
    fn wait_ends_after_pause_grace() {
        let after = |state, seconds| next(state, Duration::from_secs(seconds));
        assert_eq!([after("paused", 0), after("paused", 9), after("paused", 10)], [Next::Ask, Next::Ask, Next::Paused]);
        assert_eq!(["queued", "running", "succeeded"].map(|state| after(state, 0)), [Next::Ask, Next::Ask, Next::Succeeded]);
        assert_eq!(["failed", "aborted"].map(|state| after(state, 0)), [Next::Failed, Next::Failed]);
    }
}
