//! Rechecks the plan's guards before every disruptive action.
//!
//! Only poll results newer than the start of the check and the last pod change count. Guards change
//! nothing, and a failing guard pauses the operation.

use std::time::Duration;

use menagerie_model::{
    Member, MemberState, MyId, Quorum, Uid,
    actions::restart::RestartFact,
    operations::{Condition, FailureReason},
    plan::GuardFact,
};
use menagerie_planner::restart;
use tokio::time::Instant;

use super::{
    conditions::{self, check},
    contact::ContactCheck,
    halt::Halt,
    margin,
    run::Run,
    snapshot::Snapshot,
};

/// How long a guard may fail before the operation pauses. Poll results arrive every second, and an
/// election takes a few seconds.
const GRACE_PERIOD: Duration = Duration::from_secs(30);
/// The age beyond which a snapshot is retaken instead of acted on. Saving the evidence may have to
/// wait for Postgres.
pub(super) const MAX_SNAPSHOT_AGE: Duration = Duration::from_secs(2);

/// The member that is about to be removed.
#[derive(Clone, Copy)]
pub(super) enum Target {
    /// No member is being removed yet.
    NoMember,
    Member(MyId),
    /// The plan's first member, according to the current snapshot. In a scaling, it is a voter that
    /// is down and that the scaling heals.
    First,
}

impl Target {
    fn resolve(self, run: &Run<'_>, snapshot: &Snapshot) -> Option<MyId> {
        match self {
            Self::NoMember => None,
            Self::Member(myid) => Some(myid),
            Self::First => restart::current_first_member(&run.plan, &snapshot.status.members)
                .or_else(|| run.healed_voters(snapshot).first().copied()),
        }
    }
}

/// Rechecks the guards before a step that relies on the quorum: it may disrupt the plan's first
/// member, or change who votes.
pub(super) async fn recheck(run: &mut Run<'_>) -> Result<(), Halt> {
    await_pass(run, Target::First).await
}

/// Waits until every guard passes, or pauses the operation.
pub(super) async fn await_pass(run: &mut Run<'_>, target: Target) -> Result<(), Halt> {
    await_passing_snapshot(run, target).await.map(drop)
}

/// Like [`await_pass`], for a step that chooses its pods by the snapshot. A later one might not
/// pass.
pub(super) async fn await_passing_snapshot(
    run: &mut Run<'_>,
    target: Target,
) -> Result<Snapshot, Halt> {
    let mut deadline = Instant::now() + GRACE_PERIOD;
    let may_affect_quorum = !matches!(target, Target::NoMember);
    if may_affect_quorum {
        // The voters and their weights decide the quorum margin and whom the contact check asks, so
        // this comes first. If no member responds, the last known configuration applies.
        run.services.refresh_committed_config(&run.name).await;
    }
    let mut freshness = FreshnessCheck::new();
    let mut contact = ContactCheck::default();
    loop {
        // This can take seconds, so the snapshot that decides is taken after it.
        if may_affect_quorum
            && let Some(earlier) = Snapshot::take(run.state, &run.name, run.clock)
            && contact.refresh(run, &earlier, target.resolve(run, &earlier)).await
        {
            freshness = FreshnessCheck::new();
        }
        let snapshot_at = Instant::now();
        let snapshot = run.snapshot().await?;
        let blocker = match &snapshot {
            Some(snapshot) => first_blocker(run, snapshot, target.resolve(run, snapshot)),
            None => Some(GuardFact::StateUnknown),
        };
        let is_fresh = snapshot.as_ref().is_some_and(|snapshot| freshness.is_fresh(run, snapshot));
        let silent_pods = contact.awaited_pods();
        let evidence = match &snapshot {
            Some(snapshot) => format_evidence(snapshot, &silent_pods),
            None => String::new(),
        };
        let passes = blocker.is_none() && is_fresh && silent_pods.is_empty();
        run.save_checks(vec![check(Condition::GuardsPass, passes, evidence, run.clock.now())])
            .await?;
        match (snapshot, &blocker) {
            (Some(snapshot), _) if passes && snapshot_at.elapsed() < MAX_SNAPSHOT_AGE => {
                return Ok(snapshot);
            }
            // Saving the evidence was slow, so the earlier poll results are stale.
            _ if passes => freshness = FreshnessCheck::new(),
            (Some(snapshot), Some(fact)) if is_transient(fact, &snapshot) => {
                deadline = run.deadline.min(Instant::now() + GRACE_PERIOD)
            }
            (_, None) if !silent_pods.is_empty() => {
                deadline = run.deadline.min(Instant::now() + GRACE_PERIOD)
            }
            _ => {}
        }
        if !passes && Instant::now() >= deadline {
            return Err(Halt::Blocked(FailureReason::GuardFailed {
                fact: blocker.unwrap_or(GuardFact::StateUnknown),
            }));
        }
        run.tick().await?;
    }
}

/// Rechecks that the plan is still allowed, for steps that require nothing of the members. A
/// deletion, for example, needs no quorum.
pub(super) async fn ensure_allowed(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.plan.is_for_outage() {
        // It has guards of its own, and members that crash are unknown for moments.
        return await_pass(run, Target::NoMember).await;
    }
    let deadline = Instant::now() + GRACE_PERIOD;
    loop {
        let snapshot = run.snapshot().await?;
        let blocker = snapshot.as_ref().map(|snapshot| {
            run.services.blocker(&snapshot.status, &snapshot.observed, &run.plan.intent)
        });
        match blocker {
            Some(None) => return Ok(()),
            Some(Some(fact)) => return Err(Halt::Blocked(FailureReason::GuardFailed { fact })),
            None if Instant::now() >= deadline => {
                return Err(Halt::Blocked(FailureReason::GuardFailed {
                    fact: GuardFact::StateUnknown,
                }));
            }
            None => run.tick().await?,
        }
    }
}

/// Returns whether the blocker is a voter whose pod is being replaced, as in a node drain. It can't
/// be back before the new pod has started.
fn is_transient(fact: &GuardFact, snapshot: &Snapshot) -> bool {
    let GuardFact::VoterDown { myid, .. } = fact else { return false };
    snapshot.member(*myid).is_some_and(margin::is_being_replaced)
}

/// Returns the first of these guards that fails:
///
/// 1. The plan's own guards.
/// 2. The remaining members keep the quorum, unless the plan announced its loss.
/// 3. The leader counts every voter as synced, unless the target itself isn't serving.
fn first_blocker(run: &Run<'_>, snapshot: &Snapshot, target: Option<MyId>) -> Option<GuardFact> {
    if run.plan.is_for_outage() {
        let step = &run.progress.steps[run.step_index].step;
        return run.services.outage_blocker(
            &snapshot.status,
            &snapshot.observed,
            &run.plan.intent,
            step,
        );
    }
    let fact = run.services.blocker(&snapshot.status, &snapshot.observed, &run.plan.intent);
    if fact.is_some() {
        return fact;
    }
    let member = target.and_then(|myid| snapshot.member(myid));
    if let Some(member) = member
        && snapshot.status.is_critical(member.myid)
        && !run.plan.expects_outage_for(member)
    {
        return Some(GuardFact::Restart(RestartFact::QuorumStops {
            pods: vec![member.pod.clone()],
        }));
    }
    let is_target_down = member.is_some_and(|member| !member.state.is_serving());
    let Quorum { voters, serving } = snapshot.status.quorum;
    let synced = is_target_down || conditions::synced(snapshot).met;
    if synced { None } else { Some(GuardFact::AllVotersServe { serving, voters }) }
}

fn format_evidence(snapshot: &Snapshot, silent_pods: &[&str]) -> String {
    let Quorum { voters, serving } = snapshot.status.quorum;
    let leader = match snapshot.leader() {
        Some(leader) => format!("leader {}", leader.myid),
        None => "no leader".to_owned(),
    };
    let silence = if silent_pods.is_empty() {
        String::new()
    } else {
        format!(", no session with {}", silent_pods.join(", "))
    };
    format!("{serving} of {voters}, {leader}{silence}")
}

#[derive(PartialEq)]
struct PodState {
    name: String,
    uid: Option<Uid>,
    is_terminating: bool,
}

impl PodState {
    fn of(member: &Member) -> Self {
        let facts = member.facts.as_deref();
        Self {
            name: member.pod.clone(),
            uid: facts.map(|facts| facts.uid.clone()),
            is_terminating: facts.is_some_and(|facts| facts.terminating),
        }
    }
}

/// The last observed state of the pods, and the time since which it has been unchanged.
struct FreshnessCheck {
    pods: Option<Vec<PodState>>,
    since: Instant,
}

impl FreshnessCheck {
    /// Starts a check that accepts only responses from now on.
    fn new() -> Self {
        Self { pods: None, since: Instant::now() }
    }

    /// Returns whether every serving member has confirmed its state since the check started and
    /// since the last pod change.
    fn is_fresh(&mut self, run: &Run<'_>, snapshot: &Snapshot) -> bool {
        let pods: Vec<_> = snapshot.status.members.iter().map(PodState::of).collect();
        if self.pods.as_ref().is_some_and(|before| *before != pods) {
            self.since = Instant::now();
        }
        self.pods = Some(pods);
        let serving_pods = snapshot
            .status
            .members
            .iter()
            .filter(|member| member.state.is_serving())
            .map(|member| member.pod.clone());
        // Without a quorum, those that wait are the ones that could have formed one since.
        let waiting_pods = snapshot
            .status
            .members
            .iter()
            .filter(|member| run.plan.is_for_outage() && member.state == MemberState::NotServing)
            .map(|member| member.pod.as_str());
        let since = run.clock.now().plus_ms(-(self.since.elapsed().as_millis() as i64));
        run.state.all_serving_since(&run.name, serving_pods, self.since)
            && run.state.all_waiting_since(&run.name, waiting_pods, since)
    }
}
