//! Checks that the voters that stay are in contact with their leader, which polls can't show in the
//! first seconds of a partition.
//!
//! A silent voter delays a step, but doesn't block it. Once `syncLimit` has passed, a partition
//! shows in the polls. If they still pass, the silence has another cause, and a restart may be its
//! cure.

use std::{collections::BTreeMap, time::Duration};

use futures::future::join_all;
use menagerie_model::MyId;
use menagerie_state::LEADER_LOSS_TIMEOUT_S;
use menagerie_zookeeper::contact::{self, Contact};
use tokio::time::Instant;

use super::{run::Run, snapshot::Snapshot};

/// How long a result is reused.
const MAX_AGE: Duration = Duration::from_secs(2);

/// The results of the latest check, by pod.
#[derive(Default)]
pub(super) struct ContactCheck {
    checked_at: Option<Instant>,
    voters: BTreeMap<String, Voter>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Voter {
    Responded,
    Refused,
    Awaited {
        since: Instant,
    },
    /// It has been silent for the whole wait.
    Overdue,
}

impl ContactCheck {
    /// Opens a session with each serving voter except the target, unless the last result is recent.
    ///
    /// Returns whether the result has changed. Earlier polls are then stale: a member that notices
    /// a partition closes its connections, which ends its silence.
    pub async fn refresh(
        &mut self,
        run: &mut Run<'_>,
        snapshot: &Snapshot,
        target: Option<MyId>,
    ) -> bool {
        if self.checked_at.is_some_and(|checked_at| checked_at.elapsed() < MAX_AGE) {
            return false;
        }
        let contacts = test_voters(run, snapshot, target).await;
        let checked_at = Instant::now();
        let mut has_changed = self.record(contacts, checked_at);
        // The first use of the ensemble's own limit costs a request to Kubernetes.
        if !self.awaited_pods().is_empty() {
            let limit =
                Duration::from_secs(run.steady_period_s(LEADER_LOSS_TIMEOUT_S).await.into());
            has_changed |= self.mark_overdue(checked_at, limit);
        }
        has_changed
    }

    /// Returns the pods that the step must still wait for.
    pub fn awaited_pods(&self) -> Vec<&str> {
        self.voters
            .iter()
            .filter(|(_, voter)| matches!(voter, Voter::Awaited { .. }))
            .map(|(pod, _)| pod.as_str())
            .collect()
    }

    fn record(&mut self, contacts: Vec<(String, Contact)>, now: Instant) -> bool {
        let mut voters = BTreeMap::new();
        for (pod, contact) in contacts {
            let voter = match (contact, self.voters.get(&pod).copied()) {
                (Contact::Responded, _) => Voter::Responded,
                (Contact::Refused, _) => Voter::Refused,
                (Contact::Silent, Some(silent @ (Voter::Awaited { .. } | Voter::Overdue))) => {
                    silent
                }
                (Contact::Silent, _) => Voter::Awaited { since: now },
            };
            voters.insert(pod, voter);
        }
        let has_changed = voters != self.voters;
        *self = Self { checked_at: Some(now), voters };
        has_changed
    }

    /// Ends the wait for each voter that has been silent for `limit`, and returns whether there was
    /// one.
    fn mark_overdue(&mut self, now: Instant, limit: Duration) -> bool {
        let mut has_changed = false;
        for voter in self.voters.values_mut() {
            if matches!(*voter, Voter::Awaited { since } if now >= since + limit) {
                *voter = Voter::Overdue;
                has_changed = true;
            }
        }
        has_changed
    }
}

async fn test_voters(
    run: &Run<'_>,
    snapshot: &Snapshot,
    target: Option<MyId>,
) -> Vec<(String, Contact)> {
    let staying = snapshot.status.members.iter().filter(|member| {
        member.votes() && member.state.is_serving() && Some(member.myid) != target
    });
    let pods: Vec<&String> = staying.map(|member| &member.pod).collect();
    let hosts = run.services.hosts_of(&run.name).await;
    let tested = hosts.hosts.iter().filter(|host| pods.contains(&&host.pod));
    join_all(tested.map(|host| async move { (host.pod.clone(), contact::test(host).await) })).await
}

#[cfg(test)]
mod tests {
    use super::*;

    const WAIT: Duration = Duration::from_secs(30);

    #[test]
    fn each_silent_voter_has_its_own_wait_and_each_change_is_reported() {
        use Contact::{Refused, Responded, Silent};
        let rounds: [(u64, [Contact; 2], bool, &[&str]); 7] = [
            (0, [Silent, Responded], true, &["zk-0"]),
            (10, [Silent, Responded], false, &["zk-0"]),
            (28, [Silent, Silent], true, &["zk-0", "zk-1"]),
            (34, [Silent, Silent], true, &["zk-1"]),
            (40, [Silent, Silent], false, &["zk-1"]),
            (46, [Silent, Refused], true, &[]),
            (52, [Silent, Refused], false, &[]),
        ];
        let (mut check, start) = (ContactCheck::default(), Instant::now());
        for (at_s, [first, second], has_changed, awaited) in rounds {
            let contacts = vec![("zk-0".into(), first), ("zk-1".into(), second)];
            let now = start + Duration::from_secs(at_s);
            assert_eq!(
                check.record(contacts, now) | check.mark_overdue(now, WAIT),
                has_changed,
                "at {at_s} s"
            );
            assert_eq!(check.awaited_pods(), awaited, "at {at_s} s");
        }
    }
}
