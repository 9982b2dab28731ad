//! Checks that poll results are recent enough to justify removing a member. They must be newer than both the start of the check and the
//! last pod change.

use tokio::time::Instant;

use super::{look::Look, run::Run};

/// The last observed state of the pods, and the time since which it has been unchanged.
pub(super) struct Eyes {
    pods: Option<Vec<(String, Option<String>, bool)>>,
    since: Instant,
}

impl Eyes {
    /// Starts a check that accepts only responses from now on.
    pub fn open() -> Self {
        Self { pods: None, since: Instant::now() }
    }

    /// Returns whether every serving member has confirmed its state since the check started and since the last pod change.
    pub fn are_fresh(&mut self, run: &Run<'_>, look: &Look) -> bool {
        let pod = |member: &menagerie_model::Member| {
            let facts = member.facts.as_ref();
            (member.pod.clone(), facts.map(|facts| facts.uid.clone()), facts.is_some_and(|facts| facts.terminating))
        };
        let pods: Vec<_> = look.status.members.iter().map(pod).collect();
        if self.pods.as_ref().is_some_and(|before| *before != pods) {
            self.since = Instant::now();
        }
        self.pods = Some(pods);
        let counted = look.status.members.iter().filter(|member| member.state.serves()).map(|member| member.pod.clone());
        run.services.present.heard_since(&run.name, counted, self.since)
    }
}
