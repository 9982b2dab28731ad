//! Checks that poll results are recent enough to justify removing a member. They must be newer than both the start of the check and the
//! last pod change.

use tokio::time::Instant;

use super::{run::Run, snapshot::Snapshot};

/// The last observed state of the pods, and the time since which it has been unchanged.
pub(super) struct FreshnessCheck {
    pods: Option<Vec<(String, Option<String>, bool)>>,
    since: Instant,
}

impl FreshnessCheck {
    /// Starts a check that accepts only responses from now on.
    pub fn new() -> Self {
        Self { pods: None, since: Instant::now() }
    }

    /// Returns whether every serving member has confirmed its state since the check started and since the last pod change.
    pub fn is_fresh(&mut self, run: &Run<'_>, snapshot: &Snapshot) -> bool {
        let pod = |member: &menagerie_model::Member| {
            let facts = member.facts.as_ref();
            (member.pod.clone(), facts.map(|facts| facts.uid.clone()), facts.is_some_and(|facts| facts.terminating))
        };
        let pods: Vec<_> = snapshot.status.members.iter().map(pod).collect();
        if self.pods.as_ref().is_some_and(|before| *before != pods) {
            self.since = Instant::now();
        }
        self.pods = Some(pods);
        let serving_pods = snapshot.status.members.iter().filter(|member| member.state.is_serving()).map(|member| member.pod.clone());
        run.services.state.all_serving_since(&run.name, serving_pods, self.since)
    }
}
