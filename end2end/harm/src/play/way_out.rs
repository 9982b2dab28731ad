//! Recovers an ensemble from any state, using only Menagerie's actions. Like a user, it first tries to undo the last change.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::{Asked, Deed, Player};
use crate::{Outcome, clock::At, eyes::State};

/// Allows for the status of operators, which lags by 30 seconds.
const PATIENCE: Duration = Duration::from_secs(90);
const ROUNDS: u8 = 5;

impl Player {
    /// Tries remedies in turn and returns whether the ensemble recovered. The caller must pause faults.
    pub async fn way_out(&mut self) -> Outcome<bool> {
        let (site, word) = (self.site.clone(), self.word);
        let mut done = Vec::new();
        while done.len() < usize::from(ROUNDS) {
            let quorum = site.eyes.with(|seen| seen.has_quorum(&self.namespace, At::now()));
            let Some((deed, id)) = self.offered(&done).await? else {
                let state =
                    site.eyes.with(|seen| seen.present(&self.namespace)).into_iter().map(|(name, _, _, state)| format!("{name} {state:?}"));
                let why = format!("no action can recover the ensemble ({}); already tried: {done:?}", state.collect::<Vec<_>>().join(", "));
                if quorum {
                    site.story.violation(word, self.number, why);
                } else {
                    site.story.say(word, format!("without a quorum {why}"));
                }
                return Ok(false);
            };
            // A recovery is never interrupted.
            let state = self.follow(&id, &deed, None).await?;
            self.became(&deed, &state).await?;
            done.push(deed);
            if !self.there || self.until_well(Duration::from_secs(60)).await {
                return Ok(true);
            }
        }
        site.story.violation(word, self.number, format!("the available actions did not recover the ensemble: {done:?}"));
        Ok(false)
    }

    /// Starts the first untried remedy that isn't blocked. Returns `None` if all stay blocked until the timeout.
    async fn offered(&mut self, done: &[Deed]) -> Outcome<Option<(Deed, String)>> {
        let end = Instant::now() + PATIENCE;
        loop {
            let mut blocked = Vec::new();
            for deed in self.remedies().into_iter().filter(|deed| !done.contains(deed)) {
                match self.ask(&deed).await {
                    Asked::Begun(id) => return Ok(Some((deed, id))),
                    Asked::Blocked(why) => blocked.push(format!("{deed:?}: {why}")),
                }
            }
            if Instant::now() > end {
                self.site.story.tell(self.word, format!("all remedies are blocked:\n      {}", blocked.join("\n      ")));
                return Ok(None);
            }
            sleep(Duration::from_secs(4)).await;
        }
    }

    /// Returns the actions that a user would try, in order.
    fn remedies(&self) -> Vec<Deed> {
        let members = self.site.eyes.with(|seen| seen.present(&self.namespace));
        let lost =
            members.iter().filter(|(.., state)| *state != State::Serves).filter_map(|(name, ..)| name.rsplit('-').next()?.parse().ok());
        let undone = match self.last {
            Some(Deed::Upgrade(_)) => Some(Deed::Upgrade(self.version)),
            Some(Deed::Configure(_)) => Some(Deed::Configure(self.connections)),
            Some(Deed::Heap(_)) => Some(Deed::Heap(self.heap)),
            _ => None,
        };
        let first = [Some(Deed::Repair), undone, Some(Deed::Scale(self.size)), Some(Deed::Restart("panel"))];
        let last = [Deed::Scale(if self.size == 3 { 5 } else { 3 }), Deed::Start];
        first.into_iter().flatten().chain(lost.map(|ordinal: usize| Deed::Replace(ordinal + 1))).chain(last).collect()
    }
}
