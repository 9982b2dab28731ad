//! Detects that the ensemble has disappeared, or another voter is lost, while an operation waits.
//! Changes nothing.

use std::time::Duration;

use menagerie_model::{
    Member, MemberState, MyId,
    actions::security::SecurityStep,
    ensemble::member::PodFacts,
    operations::FailureReason,
    plan::{GuardFact, Step},
};
use menagerie_planner::scale;
use tokio::time::Instant;

use super::{halt::Halt, run::Run, snapshot::Snapshot};

/// How long a voter may show no sign of recovery before it counts as lost.
const LOST_AFTER: Duration = Duration::from_secs(20);
/// How long before the step's deadline a recovering voter counts as lost.
///
/// A voter whose pod is being replaced, or that is looking for the leader or syncing, may recover
/// by itself in an unknown time. So it gets nearly the whole step.
const DEADLINE_MARGIN: Duration = Duration::from_secs(5);
/// How long the ensemble may be missing. A newly opened watch may not have delivered everything
/// yet.
const GONE_AFTER: Duration = Duration::from_secs(10);

/// The voters that may be down during a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ToleratedOutage {
    NoVoter,
    /// The voter that the step acts on.
    One(MyId),
    /// Any one voter at a time, in the operator's order.
    AnyOne,
    /// All voters: the ensemble is being created, stopped, started or restarted by its owner, or it
    /// loses its quorum while one member restarts.
    All,
}

impl ToleratedOutage {
    pub const fn for_step(step: &Step) -> Self {
        match step {
            // When two members join a single voter, either may count as a voter before it serves.
            Step::WriteObjects { .. }
            | Step::AwaitServing { .. }
            | Step::GrowByOwner { members: ..=3, .. } => ToleratedOutage::All,
            Step::StopAll { .. } | Step::StartAll { .. } | Step::Restore(_) => ToleratedOutage::All,
            Step::TryChange { .. } | Step::TrySettings { .. } | Step::TryWhileStopped { .. } => {
                ToleratedOutage::All
            }
            Step::StartMember { myid, .. } => ToleratedOutage::One(*myid),
            // These steps only touch members that aren't serving.
            Step::RestoreTemplate { .. }
            | Step::RestoreSettings { .. }
            | Step::ReplacePods { .. }
            | Step::RecoverMembers { .. } => ToleratedOutage::All,
            Step::ReplaceMember { lost } => ToleratedOutage::One(lost.myid),
            Step::RestartMember { myid, .. }
            | Step::GrowByOwner { myid, .. }
            | Step::ShrinkByOwner { myid, .. } => ToleratedOutage::One(*myid),
            Step::RestoreImage { .. } | Step::ClearUpgrade { .. } | Step::AwaitRollout { .. } => {
                ToleratedOutage::AnyOne
            }
            Step::AwaitPods { .. }
            | Step::WritePodTemplate { .. }
            | Step::Security(SecurityStep::WritePassword { .. }) => ToleratedOutage::AnyOne,
            // The restart can't be held back any more, so pausing would protect no voter.
            Step::TriggerRestart { .. } | Step::AwaitRestart { .. } => ToleratedOutage::All,
            _ => ToleratedOutage::NoVoter,
        }
    }
}

impl Run<'_> {
    /// Fails the operation if the ensemble has been missing for `GONE_AFTER` although the watch is
    /// working.
    pub fn check_exists(&mut self, exists: bool) -> Result<(), Halt> {
        let cluster = self.clusters.find(&self.name.cluster);
        let is_watch_current = cluster
            .is_some_and(|cluster| cluster.state().ready && cluster.unreachable_since().is_none());
        if exists || !is_watch_current || self.plan.uid.is_empty() {
            self.absent_since = None;
            return Ok(());
        }
        let since = *self.absent_since.get_or_insert_with(Instant::now);
        if since.elapsed() >= GONE_AFTER {
            Err(Halt::Failed(FailureReason::EnsembleGone))
        } else {
            Ok(())
        }
    }

    /// Returns how many voters the plan shows as down during this step, apart from the step's
    /// target. The user who confirmed the plan saw them.
    pub fn planned_down_voters(&self) -> u16 {
        let Some(planned) = self.plan.steps.get(self.step_index) else { return 0 };
        let quorum = planned.during.quorum();
        (quorum.voters - quorum.serving).saturating_sub(u16::from(matches!(
            ToleratedOutage::for_step(&planned.step),
            ToleratedOutage::One(_)
        )))
    }

    /// Returns the voters that are down and that this operation removes or brings back, if it is a
    /// scaling.
    pub fn healed_voters(&self, snapshot: &Snapshot) -> Vec<MyId> {
        self.plan
            .intent
            .target_voters()
            .map(|to| scale::fixed_by_scaling(&snapshot.status, to))
            .unwrap_or_default()
    }

    /// Pauses the operation for a user to investigate if another voter is down and isn't
    /// recovering.
    pub fn check_quorum_margin(&mut self, snapshot: &Snapshot) -> Result<(), Halt> {
        let step = &self.progress.steps[self.step_index].step;
        // Without a quorum no member serves. The plan announced that, and the user confirmed it.
        let loses_quorum = matches!(
            step,
            Step::RestartMember { myid, .. } if snapshot.member(*myid).is_some_and(|member| self.plan.expects_outage_for(member))
        );
        let tolerated =
            if loses_quorum { ToleratedOutage::All } else { ToleratedOutage::for_step(step) };
        let healed = self.healed_voters(snapshot);
        let mut lost = snapshot.status.members.iter().filter(|member| {
            let is_tolerated = tolerated == ToleratedOutage::All
                || tolerated == ToleratedOutage::One(member.myid)
                || healed.contains(&member.myid);
            member.votes() && !member.keeps_serving() && !is_tolerated
        });
        let Some(lost) = lost.nth(usize::from(
            self.planned_down_voters().max(u16::from(tolerated == ToleratedOutage::AnyOne)),
        )) else {
            self.lost_since = None;
            return Ok(());
        };
        if !should_give_up(lost, &mut self.lost_since, self.deadline, Instant::now()) {
            return Ok(());
        }
        self.lost_since = None;
        Err(Halt::Blocked(FailureReason::GuardFailed {
            fact: GuardFact::VoterDown { myid: lost.myid, cause: None },
        }))
    }
}

/// Returns whether the member's pod is terminating, or its replacement is pending or starting, as
/// after a drain.
pub(super) fn is_being_replaced(member: &Member) -> bool {
    let is_in_transition =
        |pod: &PodFacts| pod.terminating || pod.phase == "Pending" && pod.reason.is_none();
    member.state == MemberState::Starting || member.facts.as_deref().is_some_and(is_in_transition)
}

/// Returns whether to stop waiting for a voter that is down. `since` tracks when it stopped showing
/// signs of recovery.
fn should_give_up(
    member: &Member,
    since: &mut Option<Instant>,
    deadline: Instant,
    now: Instant,
) -> bool {
    let is_recovering = is_being_replaced(member) || member.state == MemberState::NotServing;
    *since = if is_recovering { None } else { since.or(Some(now)) };
    now + DEADLINE_MARGIN >= deadline || since.is_some_and(|since| now >= since + LOST_AFTER)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::{
        super::conditions::tests::snapshot,
        MemberState::{Down, Follower, NotServing, Starting, Unknown},
        *,
    };

    /// Returns the second of a 300 s step at which the wait for a voter ends. Each phase starts
    /// with its duration in seconds.
    fn given_up_after(phases: &[(u64, MemberState, &PodFacts)]) -> Option<u64> {
        let member = snapshot().status.members[2].clone();
        let started_at = Instant::now();
        let mut since = None;
        let seconds = phases.iter().flat_map(|(seconds, state, pod)| {
            (0..*seconds).map(move |_| (*state, Some(Arc::new((*pod).clone()))))
        });
        let at = |second| started_at + Duration::from_secs(second);
        (0..).zip(seconds).find_map(|(second, (state, facts))| {
            should_give_up(
                &Member { state, facts, ..member.clone() },
                &mut since,
                at(300),
                at(second),
            )
            .then_some(second)
        })
    }

    #[test]
    fn down_voter_is_awaited_only_while_recovering() {
        let running = PodFacts { phase: "Running".into(), ..PodFacts::default() };
        let terminating = PodFacts { terminating: true, ..running.clone() };
        let pending = PodFacts { phase: "Pending".into(), ..PodFacts::default() };
        let unschedulable = PodFacts { reason: Some("Unschedulable".into()), ..pending.clone() };
        let drained = [
            (5, Follower, &terminating),
            (25, Down, &terminating),
            (40, Down, &pending),
            (30, Starting, &running),
        ];
        let slow_to_join =
            [(5, Unknown, &running), (30, NotServing, &running), (5, Unknown, &running)];
        assert_eq!(given_up_after(&[&drained[..], &slow_to_join].concat()), None);
        assert_eq!(given_up_after(&[(300, Unknown, &running)]), Some(20));
        assert_eq!(
            given_up_after(&[(30, Down, &terminating), (270, Down, &unschedulable)]),
            Some(50)
        );
        assert_eq!(
            given_up_after(&[(10, Down, &running), (10, Starting, &running)].repeat(15)),
            Some(295)
        );
    }
}
