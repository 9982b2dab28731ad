//! Follows an operation to its end as a user would: sometimes pauses or aborts it, and continues it whenever it is paused.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{Deed, Player};
use crate::{Outcome, clock::At, dice::Dice, judge::replaced_twice, rest::Refusal, story::held, tally::kind_of};

/// Faults are paused once an operation has run for this long.
const PATIENCE: Duration = Duration::from_secs(180);
/// The time within which each step must end while faults are paused.
const QUIET: Duration = Duration::from_secs(300);
const LOOK: Duration = Duration::from_millis(700);
/// An operation that has to be continued more often than this is aborted.
const CONTINUED: u8 = 10;

const READING: Duration = Duration::from_secs(3);

/// A control request to send during an operation, and the delay before it.
pub type Whim = (&'static str, Duration);

/// Picks a pause, an abort or, most often, nothing.
pub fn whim(dice: &mut Dice) -> Option<Whim> {
    let wish = dice.among(&[(78, None), (15, Some("pause")), (7, Some("abort"))]).flatten()?;
    Some((wish, dice.seconds(1.0, 25.0)))
}

impl Player {
    /// Waits for the operation to end and returns its final state, or `open` if it is stuck.
    pub async fn follow(&self, id: &str, deed: &Deed, mut whim: Option<Whim>) -> Outcome<String> {
        let (site, word, began) = (&self.site, self.word, Instant::now());
        let (mut quiet, mut continued, mut done) = (None, 0, Value::Null);
        let operation = loop {
            let operation = match site.rest.get(&format!("/operations/{id}")).await {
                Ok(operation) => operation,
                Err(Refusal { kind, detail }) => return Err(format!("operation {id} cannot be read: {kind}, {detail}").into()),
            };
            match operation["state"].as_str().unwrap_or_default() {
                "succeeded" | "failed" | "aborted" => break operation,
                // Take the time that a user would need to read the reason.
                "paused" if operation["wish"].is_null() => {
                    sleep(READING).await;
                    continued += 1;
                    self.wish(id, if continued > CONTINUED { "abort" } else { "continue" }).await;
                }
                _ => {}
            }
            if let Some((wish, _)) = whim.take_if(|(_, after)| began.elapsed() > *after) {
                self.wish(id, wish).await;
            }
            if quiet.is_none() && began.elapsed() > PATIENCE {
                quiet = Some((site.calm.quiet().await, Instant::now()));
                site.story.tell(word, "the operation is slow: pausing faults until it ends");
            }
            // Restart the timeout at each step: five members that each wait for their clients may take longer in total.
            if let Some((_, since)) = quiet.as_mut().filter(|_| operation["stepsDone"] != done) {
                *since = Instant::now();
            }
            done = operation["stepsDone"].clone();
            if quiet.as_ref().is_some_and(|(_, since)| since.elapsed() > QUIET) {
                site.story.violation(word, self.number, format!("{deed:?} is stuck, {QUIET:?} after the last fault: {}", told(&operation)));
                self.wish(id, "abort").await;
                return Ok("open".into());
            }
            sleep(LOOK).await;
        };
        drop(quiet);
        Ok(self.judge(deed, &operation))
    }

    async fn wish(&self, id: &str, wish: &'static str) {
        let key = format!("{id}-{wish}-{}", At::now().0);
        match self.site.rest.post(&format!("/operations/{id}/{wish}"), &json!({}), &key).await {
            Ok(_) => {
                self.site.records.wished(id, wish);
                self.site.story.tell(self.word, format!("requested {wish}"));
            }
            // The operation has just ended or paused.
            Err(refusal) => self.site.story.tell(self.word, format!("requested {wish}: {}", refusal.kind)),
        }
    }

    /// Checks and records a finished operation, and returns its final state.
    fn judge(&self, deed: &Deed, operation: &Value) -> String {
        let (site, word) = (&self.site, self.word);
        let text = |key: &str| operation[key].as_str().unwrap_or_default().to_owned();
        let (state, trouble) = (text("state"), text("trouble"));
        let moment = |value: &Value| value.as_str().and_then(At::read);
        for step in operation["progress"].as_array().into_iter().flatten() {
            if let (Some(from), Some(to), Some(clients)) = (moment(&step["startedAt"]), moment(&step["endedAt"]), &self.clients) {
                let kind = format!("{}: {}", deed.word(), kind_of(step["says"].as_str().unwrap_or_default()));
                site.tally.stall(&kind, clients.stalls(from, to), site.calm.disturbed(from, to));
            }
        }
        if let (Some(from), Some(to)) = (moment(&operation["askedAt"]), moment(&operation["endedAt"])) {
            // A failed operation may have rolled back its change, replacing the pod a second time.
            let allowed = if state == "failed" { 2 } else { 1 };
            let acts = held(&site.acts).clone();
            for why in site.eyes.with(|seen| replaced_twice(&acts, seen, &self.namespace, (from, to), allowed)) {
                site.story.violation(word, self.number, format!("{why} by one {}", deed.word()));
            }
        }
        site.tally.operation(self.kind.word(), deed.word(), &state);
        let because = if trouble.is_empty() { String::new() } else { format!(" ({trouble}): {}", told(operation)) };
        site.story.say(word, format!("#{} {deed:?}: {state}{because}", self.number));
        state
    }
}

/// Returns the operation's headline, and its current step with the unmet conditions.
fn told(operation: &Value) -> String {
    let steps = operation["progress"].as_array().into_iter().flatten();
    let open = steps.filter(|step| matches!(step["state"].as_str(), Some("running" | "failed"))).map(|step| {
        let checks = step["checks"].as_array().into_iter().flatten().filter(|check| check["met"] == false);
        let unmet: Vec<String> = checks.map(|check| format!("{}: {}", check["condition"], check["evidence"])).collect();
        format!("{} [{}]", step["says"], unmet.join("; "))
    });
    format!("{} {}", operation["headline"], open.collect::<Vec<_>>().join(", "))
}
