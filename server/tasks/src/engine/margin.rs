//! What may not happen while an operation waits: the ensemble vanishes, or another voter is lost. Nothing is changed here.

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

/// A voter that shows no sign of coming back for longer than this is lost.
const LOST_AFTER: Duration = Duration::from_secs(20);
/// One whose pod is being replaced, or that looks for the leader or copies its data, may come back by itself, and nobody knows how long that takes: it has
/// all the time of the step but this.
const BEFORE_THE_END: Duration = Duration::from_secs(5);
/// A watch that was just opened may not have told everything yet.
const GONE_AFTER: Duration = Duration::from_secs(10);

/// Voters that a step may find not serving.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Spared {
    /// None of them.
    Nobody,
    /// The one that the step takes away.
    One(MyId),
    /// Any one at a time, as its operator goes about it.
    AnyOne,
    /// All: the ensemble is being made, stopped or started, or restarted by somebody else, or it stops while one member restarts.
    Everybody,
}

impl Spared {
    /// Whom a step takes away.
    pub const fn by(step: &Step) -> Self {
        match step {
            // From one voter two join, of which either may be counted before it serves.
            Step::WriteObjects { .. } | Step::AwaitServing { .. } | Step::GrowByOwner { members: ..=3, .. } => Spared::Everybody,
            Step::StopAll { .. } | Step::StartAll { .. } => Spared::Everybody,
            Step::StartMember { myid, .. } => Spared::One(*myid),
            // Only what does not serve is touched.
            Step::PutTemplateBack { .. } | Step::PutSettingsBack { .. } | Step::ReplacePods { .. } => Spared::Everybody,
            Step::ReplaceMember { lost } => Spared::One(lost.myid),
            Step::RestartMember { myid, .. } | Step::GrowByOwner { myid, .. } | Step::ShrinkByOwner { myid, .. } => Spared::One(*myid),
            Step::PutImageBack { .. } | Step::ClearUpgrade { .. } | Step::AwaitRollout { .. } => Spared::AnyOne,
            Step::AwaitPods { .. } | Step::WritePodTemplate { .. } => Spared::AnyOne,
            // Nobody holds it back any more: to stop watching would help no voter.
            Step::TriggerRestart { .. } | Step::AwaitRestart { .. } => Spared::Everybody,
            _ => Spared::Nobody,
        }
    }
}

impl Run<'_> {
    /// An ensemble that is to be changed and is not there for a while, by a watch that works, is gone.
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

    /// How many voters the plan drew as out during this step, besides the one that it takes away: whoever confirmed it saw them.
    pub fn known_out(&self) -> u16 {
        let Some(planned) = self.plan.steps.get(self.at) else { return 0 };
        let quorum = planned.during.quorum();
        (quorum.voters - quorum.serving).saturating_sub(u16::from(matches!(Spared::by(&planned.step), Spared::One(_))))
    }

    /// Another voter that is lost and does not come back by itself: nothing more is done until a person has looked.
    pub fn watch_the_margin(&mut self, look: &Look) -> Result<(), Halt> {
        let step = &self.progress.steps[self.at].step;
        // Without a quorum nobody serves: so it was said, and confirmed.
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

/// Whether its pod is ending, or the next one is being set up or starts, as after a drain.
pub(super) fn is_being_replaced(member: &Member) -> bool {
    let is_in_between = |pod: &PodFacts| pod.terminating || pod.phase == "Pending" && pod.reason.is_none();
    member.state == MemberState::Starting || member.facts.as_ref().is_some_and(is_in_between)
}

/// Whether a voter that is out is no longer waited for. `since` keeps when its last sign of coming back ended.
fn is_given_up(member: &Member, since: &mut Option<Instant>, deadline: Instant, now: Instant) -> bool {
    let is_coming = is_being_replaced(member) || member.state == MemberState::NotServing;
    *since = if is_coming { None } else { since.or(Some(now)) };
    now + BEFORE_THE_END >= deadline || since.is_some_and(|since| now >= since + LOST_AFTER)
}

#[cfg(test)]
mod tests {
    use MemberState::{Down, Follower, NotServing, Starting, Unknown};

    use super::{super::conditions::tests::look, *};

    /// The second at which a voter is given up that goes through these states, each for so many seconds, in a step of 300 s.
    fn given_up_after(story: &[(u64, MemberState, &PodFacts)]) -> Option<u64> {
        let (member, began, mut since) = (look().status.members[2].clone(), Instant::now(), None);
        let seconds = story.iter().flat_map(|(seconds, state, pod)| (0..*seconds).map(move |_| (*state, Some((*pod).clone()))));
        let at = |second| began + Duration::from_secs(second);
        (0..).zip(seconds).find_map(|(second, (state, facts))| {
            is_given_up(&Member { state, facts, ..member.clone() }, &mut since, at(300), at(second)).then_some(second)
        })
    }

    #[test]
    fn a_voter_that_is_drained_is_waited_for_and_one_that_stays_away_is_not() {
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
