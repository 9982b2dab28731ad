//! The guards of the plan, looked at again before every disruptive act, with fresh eyes: no answer counts that is older than the look, or than the last
//! thing that anybody did to a pod. They change nothing; one that does not pass pauses the operation.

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

/// For so long a guard may fail without meaning it: answers come every second, and an election takes a few.
const PATIENCE: Duration = Duration::from_secs(30);
/// What was seen is acted on within this time, or looked at once more: the record may have to wait for Postgres.
const STALE: Duration = Duration::from_secs(2);

/// The member that is about to be taken away.
#[derive(Clone, Copy)]
pub(super) enum Target {
    /// Nobody yet.
    Nobody,
    /// This one.
    Member(MyId),
    /// The first one of the plan, as things are at the look.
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

/// Looks once more before anything is done.
pub(super) async fn check_again(run: &mut Run<'_>) -> Result<(), Halt> {
    let heals = scale::heals(run).filter(|_| restart::first(&run.plan).is_none());
    pass(run, heals.map_or(Target::First, Target::Member)).await
}

/// Waits until every guard passes, or pauses the operation.
pub(super) async fn pass(run: &mut Run<'_>, target: Target) -> Result<(), Halt> {
    let mut until = Instant::now() + PATIENCE;
    if !matches!(target, Target::Nobody) {
        // Who votes, and how much each counts, is what the margin is made of. Without an answer what was read before stands.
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
            // The record had to wait, and what members said before it did is old.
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

/// Looks once more whether the plan would still be allowed, where nothing is asked of the members: a deletion needs no quorum.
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

/// A voter whose pod is being replaced cannot be back before the next one has started: somebody drains its node.
fn will_pass(fact: &GuardFact, look: &Look) -> bool {
    matches!(fact, GuardFact::VoterDown { myid, .. } if look.member(*myid).is_some_and(margin::is_being_replaced))
}

/// The first guard in the way: those of the plan; that the quorum stays with those who remain, unless the plan said that it goes; and, unless a member
/// that does not serve is the very target, that the leader counts every voter as synced.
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
