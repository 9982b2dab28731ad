//! Whether answers are fresh enough to take a member away on them: younger than the moment from which one looks, and than the last thing that anybody did
//! to a pod.

use tokio::time::Instant;

use super::{look::Look, run::Run};

/// What was seen of the pods, and since when nothing about them has changed.
pub(super) struct Eyes {
    pods: Option<Vec<(String, Option<String>, bool)>>,
    since: Instant,
}

impl Eyes {
    /// Looks from now on.
    pub fn open() -> Self {
        Self { pods: None, since: Instant::now() }
    }

    /// Whether every member that is counted on has said so since then.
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
