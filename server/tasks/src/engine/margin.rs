//! Detects that the ensemble has disappeared, or another voter is lost, while an operation waits. Changes nothing.

use std::time::Duration;

use menagerie_model::{
    Member, MemberState, MyId,
    ensemble::member::PodFacts,
    operation::Trouble,
    plan,
    plan::{GuardFact, Intent, Step},
};
use tokio::time::Instant;

use super::{halt::Halt, look::Look, run::Run};

/// How long a voter may show no sign of recovery before it counts as lost.
const LOST_AFTER: Duration = Duration::from_secs(20);
/// How long before the step's deadline a recovering voter counts as lost.
///
/// A voter whose pod is being replaced, or that is looking for the leader or syncing, may recover by itself in an unknown time. So it gets
/// nearly the whole step.
const BEFORE_THE_END: Duration = Duration::from_secs(5);
/// How long the ensemble may be missing. A newly opened watch may not have delivered everything yet.
const GONE_AFTER: Duration = Duration::from_secs(10);

/// The voters that may be down during a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Spared {
    Nobody,
    /// The voter that the step acts on.
    One(MyId),
    /// Any one voter at a time, in the operator's order.
    AnyOne,
    /// All voters: the ensemble is being created, stopped, started or restarted by its owner, or it loses its quorum while one member
    /// restarts.
    Everybody,
}

impl Spared {
    pub const fn by(step: &Step) -> Self {
        match step {
            // When two members join a single voter, either may count as a voter before it serves.
            Step::WriteObjects { .. } | Step::AwaitServing { .. } | Step::GrowByOwner { members: ..=3, .. } => Spared::Everybody,
            Step::StopAll { .. } | Step::StartAll { .. } => Spared::Everybody,
            Step::StartMember { myid, .. } => Spared::One(*myid),
            // These steps only touch members that aren't serving.
            Step::PutTemplateBack { .. } | Step::PutSettingsBack { .. } | Step::ReplacePods { .. } => Spared::Everybody,
            Step::ReplaceMember { lost } => Spared::One(lost.myid),
            Step::RestartMember { myid, .. } | Step::GrowByOwner { myid, .. } | Step::ShrinkByOwner { myid, .. } => Spared::One(*myid),
            Step::PutImageBack { .. } | Step::ClearUpgrade { .. } | Step::AwaitRollout { .. } => Spared::AnyOne,
            Step::AwaitPods { .. } | Step::WritePodTemplate { .. } => Spared::AnyOne,
            // The restart can't be held back any more, so pausing would protect no voter.
            Step::TriggerRestart { .. } | Step::AwaitRestart { .. } => Spared::Everybody,
            _ => Spared::Nobody,
        }
    }
}

impl Run<'_> {
    /// Fails the operation if the ensemble has been missing for `GONE_AFTER` although the watch is working.
    pub fn notice_absence(&mut self, is_there: bool) -> Result<(), Halt> {
        let cluster = self.services.clusters.find(&self.name.cluster);
        let knows = cluster.is_some_and(|cluster| cluster.state().ready && cluster.silent_since().is_none());
        if is_there || !knows || self.plan.uid.is_empty() {
            self.absent_since = None;
            return Ok(());
        }
        let since = *self.absent_since.get_or_insert_with(Instant::now);
        if since.elapsed() >= GONE_AFTER { Err(Halt::Failed(Trouble::EnsembleGone)) } else { Ok(()) }
    }

    /// Returns how many voters the plan shows as down during this step, apart from the step's target. The user who confirmed the plan saw
    /// them.
    pub fn known_out(&self) -> u16 {
        let Some(planned) = self.plan.steps.get(self.at) else { return 0 };
        let quorum = planned.during.quorum();
        (quorum.voters - quorum.serving).saturating_sub(u16::from(matches!(Spared::by(&planned.step), Spared::One(_))))
    }

    /// Pauses the operation for a user to investigate if another voter is down and isn't recovering.
    pub fn watch_the_margin(&mut self, look: &Look) -> Result<(), Halt> {
        let step = &self.progress.steps[self.at].step;
        // Without a quorum no member serves. The plan announced that, and the user confirmed it.
        let stops =
            matches!(step, Step::RestartMember { myid, .. } if look.member(*myid).is_some_and(|member| self.plan.stops_for(member)));
        let spared = if stops { Spared::Everybody } else { Spared::by(step) };
        let healed = match &self.plan.intent {
            Intent::Scale { to } => plan::scale::healed(&look.status, *to),
            _ => Vec::new(),
        };
        let mut lost = look.status.members.iter().filter(|member| {
            let is_spared = spared == Spared::Everybody || spared == Spared::One(member.myid) || healed.contains(&member.myid);
            member.votes() && !member.serves_on() && !is_spared
        });
        let Some(lost) = lost.nth(usize::from(self.known_out().max(u16::from(spared == Spared::AnyOne)))) else {
            self.lost_since = None;
            return Ok(());
        };
        if !is_given_up(lost, &mut self.lost_since, self.deadline, Instant::now()) {
            return Ok(());
        }
        self.lost_since = None;
        Err(Halt::Guarded(Trouble::GuardFailed { fact: GuardFact::VoterDown { myid: lost.myid, cause: None } }))
    }
}

/// Returns whether the member's pod is terminating, or its replacement is pending or starting, as after a drain.
pub(super) fn is_being_replaced(member: &Member) -> bool {
    let is_in_between = |pod: &PodFacts| pod.terminating || pod.phase == "Pending" && pod.reason.is_none();
    member.state == MemberState::Starting || member.facts.as_ref().is_some_and(is_in_between)
}

/// Returns whether to stop waiting for a voter that is down. `since` tracks when it stopped showing signs of recovery.
fn is_given_up(member: &Member, since: &mut Option<Instant>, deadline: Instant, now: Instant) -> bool {
    let is_coming = is_being_replaced(member) || member.state == MemberState::NotServing;
    *since = if is_coming { None } else { since.or(Some(now)) };
    now + BEFORE_THE_END >= deadline || since.is_some_and(|since| now >= since + LOST_AFTER)
}

#[cfg(test)]
mod tests {
    use MemberState::{Down, Follower, NotServing, Starting, Unknown};

    use super::{super::conditions::tests::look, *};

    /// Returns the second of a 300 s step at which the wait for a voter ends. Each phase starts with its duration in seconds.
    fn given_up_after(story: &[(u64, MemberState, &PodFacts)]) -> Option<u64> {
        let (member, began, mut since) = (look().status.members[2].clone(), Instant::now(), None);
        let seconds = story.iter().flat_map(|(seconds, state, pod)| (0..*seconds).map(move |_| (*state, Some((*pod).clone()))));
        let at = |second| began + Duration::from_secs(second);
        (0..).zip(seconds).find_map(|(second, (state, facts))| {
            is_given_up(&Member { state, facts, ..member.clone() }, &mut since, at(300), at(second)).then_some(second)
        })
    }

    #[test]
    fn down_voter_is_awaited_only_while_recovering() {
        let running = PodFacts { phase: "Running".into(), ..PodFacts::default() };
        let ending = PodFacts { terminating: true, ..running.clone() };
        let pending = PodFacts { phase: "Pending".into(), ..PodFacts::default() };
        let unplaced = PodFacts { reason: Some("Unschedulable".into()), ..pending.clone() };
        let drained = [(5, Follower, &ending), (25, Down, &ending), (40, Down, &pending), (30, Starting, &running)];
        let slow_to_join = [(5, Unknown, &running), (30, NotServing, &running), (5, Unknown, &running)];
        assert_eq!(given_up_after(&[&drained[..], &slow_to_join].concat()), None);
        assert_eq!(given_up_after(&[(300, Unknown, &running)]), Some(20));
        assert_eq!(given_up_after(&[(30, Down, &ending), (270, Down, &unplaced)]), Some(50));
        assert_eq!(given_up_after(&[(10, Down, &running), (10, Starting, &running)].repeat(15)), Some(295));
    }
}
