//! Rechecks the plan's guards before every disruptive action.
//!
//! Only poll results newer than the start of the check and the last pod change count. Guards change nothing, and a failing guard pauses the
//! operation.

use std::time::Duration;

use menagerie_model::{
    MyId,
    operation::{Condition, Trouble},
    plan::{GuardFact, restart},
};
use tokio::time::Instant;

use super::{
    conditions::{self, check},
    eyes::Eyes,
    halt::Halt,
    look::Look,
    margin,
    run::Run,
    scale,
};
use crate::committed;

/// How long a guard may fail before the operation pauses. Poll results arrive every second, and an election takes a few seconds.
const PATIENCE: Duration = Duration::from_secs(30);
/// The age beyond which a snapshot is retaken instead of acted on. Saving the evidence may have to wait for Postgres.
const STALE: Duration = Duration::from_secs(2);

/// The member that is about to be removed.
#[derive(Clone, Copy)]
pub(super) enum Target {
    /// No member is being removed yet.
    Nobody,
    Member(MyId),
    /// The plan's first member, according to the current snapshot.
    First,
}

impl Target {
    fn at(self, run: &Run<'_>, look: &Look) -> Option<MyId> {
        match self {
            Self::Nobody => None,
            Self::Member(myid) => Some(myid),
            Self::First => restart::first_now(&run.plan, &look.status.members),
        }
    }
}

/// Rechecks the guards before the operation changes anything.
pub(super) async fn check_again(run: &mut Run<'_>) -> Result<(), Halt> {
    let heals = scale::heals(run).filter(|_| restart::first(&run.plan).is_none());
    pass(run, heals.map_or(Target::First, Target::Member)).await
}

/// Waits until every guard passes, or pauses the operation.
pub(super) async fn pass(run: &mut Run<'_>, target: Target) -> Result<(), Halt> {
    let mut until = Instant::now() + PATIENCE;
    if !matches!(target, Target::Nobody) {
        // The quorum margin depends on the voters and their weights. If no member responds, the last known configuration applies.
        committed::read(run.services, &run.name).await;
    }
    let mut eyes = Eyes::open();
    loop {
        let looked_at = Instant::now();
        let look = run.look().await?;
        let obstacle = match &look {
            Some(look) => obstacle(run, look, target.at(run, look)),
            None => Some(GuardFact::StateUnknown),
        };
        let fresh = look.as_ref().is_some_and(|look| eyes.are_fresh(run, look));
        let evidence = look.as_ref().map_or_else(String::new, figures);
        let passes = obstacle.is_none() && fresh;
        run.keep(vec![check(Condition::GuardsPass, passes, evidence, run.services.clock.now())]).await?;
        if passes {
            if looked_at.elapsed() < STALE {
                return Ok(());
            }
            // Saving the evidence was slow, so the earlier poll results are stale.
            eyes = Eyes::open();
        }
        if obstacle.as_ref().zip(look.as_ref()).is_some_and(|(fact, look)| will_pass(fact, look)) {
            until = run.deadline.min(Instant::now() + PATIENCE);
        }
        if !passes && Instant::now() >= until {
            return Err(Halt::Guarded(Trouble::GuardFailed { fact: obstacle.unwrap_or(GuardFact::StateUnknown) }));
        }
        run.pause().await?;
    }
}

/// Rechecks that the plan is still allowed, for steps that require nothing of the members. A deletion, for example, needs no quorum.
pub(super) async fn allows(run: &mut Run<'_>) -> Result<(), Halt> {
    let until = Instant::now() + PATIENCE;
    loop {
        let look = run.look().await?;
        let obstacle = look.as_ref().map(|look| run.services.obstacle(&look.status, &look.observed, &run.plan.intent));
        match obstacle {
            Some(None) => return Ok(()),
            Some(Some(fact)) => return Err(Halt::Guarded(Trouble::GuardFailed { fact })),
            None if Instant::now() >= until => return Err(Halt::Guarded(Trouble::GuardFailed { fact: GuardFact::StateUnknown })),
            None => run.pause().await?,
        }
    }
}

/// Returns whether the blocker is a voter whose pod is being replaced, as in a node drain. It can't be back before the new pod has started.
fn will_pass(fact: &GuardFact, look: &Look) -> bool {
    matches!(fact, GuardFact::VoterDown { myid, .. } if look.member(*myid).is_some_and(margin::is_being_replaced))
}

/// Returns the first of these guards that fails:
///
/// 1. The plan's own guards.
/// 2. The remaining members keep the quorum, unless the plan announced its loss.
/// 3. The leader counts every voter as synced, unless the target itself isn't serving.
fn obstacle(run: &Run<'_>, look: &Look, target: Option<MyId>) -> Option<GuardFact> {
    let fact = run.services.obstacle(&look.status, &look.observed, &run.plan.intent);
    if fact.is_some() {
        return fact;
    }
    let member = target.and_then(|myid| look.member(myid));
    if let Some(member) = member.filter(|member| look.status.needs(member.myid) && !run.plan.stops_for(member)) {
        return Some(GuardFact::QuorumStops { pods: vec![member.pod.clone()] });
    }
    let heals = member.is_some_and(|member| !member.state.serves());
    let (voters, serving) = look.voters();
    let synced = heals || conditions::synced(look).met;
    (!synced).then_some(GuardFact::AllVotersServe { serving, voters })
}

fn figures(look: &Look) -> String {
    let (voters, serving) = look.voters();
    let leader = look.leader().map_or_else(|| "no leader".to_owned(), |leader| format!("leader {}", leader.myid));
    format!("{serving} of {voters}, {leader}")
}
