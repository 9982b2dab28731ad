//! Asking for a deed: first what it would do, then just that.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{Deed, Player};

/// What came of it.
pub enum Asked {
    /// The operation's id.
    Begun(String),
    /// What is in the way.
    Blocked(String),
}

/// What changes between reading a plan and confirming it is read again, so many times.
const TRIES: u8 = 4;
/// How a plan warns of a release that loses writes by itself.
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
                self.site.story.tell(self.word, format!("what differs: {}", difference(&plan, &next)));
            }
            // The members go on meanwhile: another plan may be the right one by now.
            sleep(Duration::from_secs(1)).await;
            body = deed.body(self);
        }
        Asked::Blocked(why)
    }
}

/// Every fact of that outcome.
fn facts(plan: &Value, outcome: &str) -> String {
    let guards = plan["guards"].as_array().into_iter().flatten();
    let facts: Vec<&str> = guards.filter(|guard| guard["outcome"] == outcome).filter_map(|guard| guard["fact"].as_str()).collect();
    facts.join(" ")
}

/// What stands in one plan and not in the other.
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
