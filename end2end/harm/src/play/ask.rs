//! Submits an action: fetches its plan with a dry run, then confirms exactly that plan.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{Deed, Player};

/// The result of submitting an action.
pub enum Asked {
    /// The operation's ID.
    Begun(String),
    /// The reason why the action can't run.
    Blocked(String),
}

/// The plan may change between the dry run and the confirmation, so both are retried.
const TRIES: u8 = 4;
/// The text with which a plan warns about a release that loses writes.
const LOSES: &str = "can lose writes when members restart";

impl Player {
    pub async fn ask(&mut self, deed: &Deed) -> Asked {
        let (path, mut body, site) = (deed.path(self), deed.body(self), self.site.clone());
        let rest = &site.rest;
        let mut why = String::new();
        for attempt in 0..TRIES {
            let plan = match rest.post(&format!("{path}?dryRun=true"), &body, "").await {
                Ok(plan) => plan,
                Err(refusal) => return Asked::Blocked(format!("{}: {}", refusal.kind, refusal.detail)),
            };
            if plan["verdict"] == "blocked" {
                return Asked::Blocked(facts(&plan, "blocks"));
            }
            self.is_told |= facts(&plan, "warns").contains(LOSES);
            let mut confirmed = body.clone();
            confirmed["plan"] = plan["fingerprint"].clone();
            confirmed["reason"] = json!(format!("operation {} of seed {}", self.number, self.site.play.seed));
            let key = format!("{}-{}-{}-{}-{attempt}", self.namespace, self.number, deed.word(), crate::clock::At::now().0);
            match rest.post(&path, &confirmed, &key).await {
                Ok(operation) => {
                    let id = operation["id"].as_str().unwrap_or_default().to_owned();
                    self.site.story.tell(self.word, format!("#{} {deed:?}, {}: {id}", self.number, plan["verdict"]));
                    return Asked::Begun(id);
                }
                Err(refusal) => why = format!("{}: {}", refusal.kind, refusal.detail),
            }
            self.site.story.tell(self.word, format!("{deed:?} was refused: {why}"));
            if let Ok(next) = rest.post(&format!("{path}?dryRun=true"), &body, "").await {
                self.site.story.tell(self.word, format!("plan diff: {}", difference(&plan, &next)));
            }
            // The members' state keeps changing, so a different plan may apply by now.
            sleep(Duration::from_secs(1)).await;
            body = deed.body(self);
        }
        Asked::Blocked(why)
    }
}

/// Joins the facts of all guards with this outcome.
fn facts(plan: &Value, outcome: &str) -> String {
    let guards = plan["guards"].as_array().into_iter().flatten();
    let facts: Vec<&str> = guards.filter(|guard| guard["outcome"] == outcome).filter_map(|guard| guard["fact"].as_str()).collect();
    facts.join(" ")
}

/// Lists the guards, steps and writes that are in only one of the plans.
fn difference(one: &Value, other: &Value) -> String {
    let parts = |plan: &Value| {
        let parts = ["guards", "steps", "writes"].into_iter().flat_map(|part| plan[part].as_array().cloned().unwrap_or_default());
        parts.map(|part| part.to_string()).collect::<Vec<_>>()
    };
    let (one, other) = (parts(one), parts(other));
    let only =
        |these: &[String], those: &[String]| these.iter().filter(|part| !those.contains(part)).cloned().collect::<Vec<_>>().join(" ");
    format!("- {} + {}", only(&one, &other), only(&other, &one))
}
