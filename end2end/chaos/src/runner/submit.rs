//! Submits an action: fetches its plan with a dry run, then confirms exactly that plan.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{Action, Runner};

/// The result of submitting an action.
pub enum Submission {
    /// The operation's ID.
    Started(String),
    /// The reason why the action can't run.
    Blocked(String),
}

/// The plan may change between the dry run and the confirmation, so both are retried.
const MAX_ATTEMPTS: u8 = 4;
/// The text with which a plan warns about a release that loses writes.
const DATA_LOSS_WARNING: &str = "can lose writes when members restart";

impl Runner {
    pub async fn submit(&mut self, action: &Action) -> Submission {
        let path = action.path(self);
        let mut body = action.body(self);
        let harness = self.harness.clone();
        let rest = &harness.rest;
        let mut reason = String::new();
        for attempt in 0..MAX_ATTEMPTS {
            let plan = match rest.post(&format!("{path}?dryRun=true"), &body, "").await {
                Ok(plan) => plan,
                Err(error) => {
                    return Submission::Blocked(format!("{}: {}", error.kind, error.detail));
                }
            };
            if plan["verdict"] == "blocked" {
                return Submission::Blocked(facts(&plan, "blocks"));
            }
            self.expects_data_loss |= facts(&plan, "warns").contains(DATA_LOSS_WARNING);
            let mut confirmed = body.clone();
            confirmed["plan"] = plan["fingerprint"].clone();
            confirmed["reason"] =
                json!(format!("operation {} of seed {}", self.number, self.harness.args.seed));
            let key = format!(
                "{}-{}-{}-{}-{attempt}",
                self.namespace,
                self.number,
                action.name(),
                crate::clock::Timestamp::now().0
            );
            match rest.post(&path, &confirmed, &key).await {
                Ok(operation) => {
                    let id = operation["id"].as_str().unwrap_or_default().to_owned();
                    self.harness.log.record(
                        self.label,
                        format!("#{} {action:?}, {}: {id}", self.number, plan["verdict"]),
                    );
                    // The API server may be down for a fault.
                    while let Err(error) = self.deploy(action) {
                        self.harness
                            .log
                            .record(self.label, format!("could not deploy yet: {error}"));
                        sleep(Duration::from_secs(2)).await;
                    }
                    return Submission::Started(id);
                }
                Err(error) => reason = format!("{}: {}", error.kind, error.detail),
            }
            self.harness.log.record(self.label, format!("{action:?} was refused: {reason}"));
            if let Ok(next) = rest.post(&format!("{path}?dryRun=true"), &body, "").await {
                self.harness
                    .log
                    .record(self.label, format!("plan diff: {}", diff_plans(&plan, &next)));
            }
            // The members' state keeps changing, so a different plan may apply by now.
            sleep(Duration::from_secs(1)).await;
            body = action.body(self);
        }
        Submission::Blocked(reason)
    }
}

/// Joins the facts of all guards with this outcome.
fn facts(plan: &Value, outcome: &str) -> String {
    let guards = plan["guards"].as_array().into_iter().flatten();
    let facts: Vec<&str> = guards
        .filter(|guard| guard["outcome"] == outcome)
        .filter_map(|guard| guard["fact"].as_str())
        .collect();
    facts.join(" ")
}

/// Lists the guards, steps and writes that are in only one of the plans.
fn diff_plans(old: &Value, new: &Value) -> String {
    let parts = |plan: &Value| {
        let parts = ["guards", "steps", "writes"]
            .into_iter()
            .flat_map(|part| plan[part].as_array().cloned().unwrap_or_default());
        parts.map(|part| part.to_string()).collect::<Vec<_>>()
    };
    let old = parts(old);
    let new = parts(new);
    let subtract = |left: &[String], right: &[String]| {
        left.iter().filter(|part| !right.contains(part)).cloned().collect::<Vec<_>>().join(" ")
    };
    format!("- {} + {}", subtract(&old, &new), subtract(&new, &old))
}
