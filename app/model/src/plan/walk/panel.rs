//! A model of Menagerie, which accepts requests and runs operations one effect at a time.
//!
//! Like the real engine, it rechecks the guards before each destructive effect.

use super::{
    super::{GuardFact, GuardOutcome, example::Example},
    deed::{Act, Deed},
    server::{Pod, Template},
    sight::Sight,
    world::World,
};
use crate::{MyId, Quorum};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub deed: Deed,
    /// The remaining effects, in order.
    left: Vec<Act>,
    /// Whether the first effect has been applied and is being awaited.
    has_begun: bool,
    /// The members whose restart stops the ensemble, which the user accepted with the plan.
    pub stops: Vec<MyId>,
}

/// The engine under test. Disabling parts of it reproduces known bugs.
#[derive(Clone, Copy)]
pub struct Panel {
    pub without: fn(&GuardFact) -> bool,
    /// Selects the actions that users can't request.
    pub lacks: fn(Deed) -> bool,
    pub fault: Option<Fault>,
}

/// Bugs that can't be modelled by ignoring a guard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Voters are counted without their weights.
    CountsHeads,
    /// Voters without a pod are not counted.
    CountsPods,
    /// Each vote is changed in a separate `reconfig`.
    VotesOneByOne,
    /// Servers are promoted without checking that they still run.
    TrustsJoiners,
    /// Poll results are used although a pod has changed since.
    TrustsOldAnswers,
    /// Volumes are deleted without checking whether a member uses them now.
    TrustsOldPlans,
    /// The votes of servers that were killed before giving them up are never removed.
    LeavesVotes,
    /// Stuck pods that block an operator's rollout are never deleted.
    LeavesPods,
    /// The template is never rolled back.
    KeepsTemplate,
}

impl Panel {
    pub const WHOLE: Self = Self { without: |_| false, lacks: |_| false, fault: None };

    /// Returns the world as this engine sees it, which differs if a bug miscounts the voters.
    pub fn sees(&self, mut world: World) -> World {
        match self.fault {
            Some(Fault::CountsHeads) => world.weights = &[],
            Some(Fault::CountsPods) => world.servers.iter_mut().for_each(|server| server.votes &= server.pod != Pod::Missing),
            _ => {}
        }
        world
    }

    /// Returns the actions that users may request, each with the operation that it starts.
    pub fn asked(&self, sight: &Sight, seen: &Example) -> Vec<(Deed, Operation)> {
        let is_offered = |(deed, obstacle): &&(Deed, Option<GuardFact>)| !(self.lacks)(*deed) && obstacle.as_ref().is_none_or(self.without);
        sight.obstacles.iter().filter(is_offered).filter_map(|(deed, _)| Some((*deed, self.begun(*deed, seen)?))).collect()
    }

    fn begun(&self, deed: Deed, seen: &Example) -> Option<Operation> {
        let plan = deed.plan(seen);
        if plan.guards.iter().any(|guard| guard.outcome == GuardOutcome::Blocks && !(self.without)(&guard.fact)) {
            return None;
        }
        let stops = seen.status.members.iter().filter(|member| plan.stops_for(member)).map(|member| member.myid).collect();
        let left = plan.steps.iter().filter_map(|planned| deed.act(&planned.step)).flat_map(|act| self.split(act)).collect();
        Some(Operation { deed, left, has_begun: false, stops })
    }

    fn split(&self, act: Act) -> Vec<Act> {
        match (self.fault, act) {
            (Some(Fault::VotesOneByOne), Act::GiveVotes(all)) => all.into_iter().map(|one| Act::GiveVotes(vec![one])).collect(),
            (Some(Fault::LeavesVotes), Act::TakeVotes(_)) | (Some(Fault::KeepsTemplate), Act::WriteTemplate(Template::Proven)) => vec![],
            (_, act) => vec![act],
        }
    }

    /// Advances the operation based on `view`. Returns `None` while it is waiting or a guard blocks it.
    pub fn goes_on(&self, world: &World, operation: &Operation, sight: &Sight) -> Option<(World, Option<Operation>)> {
        let Some(act) = operation.left.first() else { return Some((world.clone(), None)) };
        if !operation.has_begun {
            let next = self.passes(sight, operation, act).then(|| act.begun(world))?;
            let begun = next.is_some().then(|| Operation { has_begun: true, ..operation.clone() });
            return Some((next.unwrap_or_else(|| world.clone()), begun));
        }
        let only_waits = self.fault == Some(if matches!(act, Act::Tell(_)) { Fault::LeavesVotes } else { Fault::LeavesPods });
        if let Some(next) = act.helped(world).filter(|_| !only_waits && self.passes(sight, operation, act)) {
            return Some((next, Some(operation.clone())));
        }
        let left = act.is_done(&sight.world)?.then(|| operation.left[1..].to_vec());
        Some((world.clone(), left.map(|left| Operation { left, has_begun: false, ..operation.clone() })))
    }

    fn passes(&self, sight: &Sight, operation: &Operation, act: &Act) -> bool {
        let runs = |id: &MyId| sight.world.servers[usize::from(*id) - 1].pod == Pod::Runs;
        let is_ours = |at: usize| at < sight.world.wanted || sight.world.servers[at].votes;
        let Quorum { voters, serving } = sight.quorum;
        let more = match act {
            Act::AwaitServing | Act::AwaitPods | Act::AwaitRestart | Act::StopMember(_) => return true,
            Act::DeleteVolume(_) if self.fault == Some(Fault::TrustsOldPlans) => return true,
            Act::DeleteVolume(at) if is_ours(*at) => return false,
            Act::GiveVotes(all) if self.fault != Some(Fault::TrustsJoiners) && !all.iter().all(runs) => return false,
            // A serving member is only stopped if the others have a quorum without it and none of them is down.
            Act::Restart(id) | Act::ReplaceMember(id) if sight.decisive.contains(id) && !operation.stops.contains(id) => {
                Some(GuardFact::QuorumStops { pods: vec![] })
            }
            Act::Restart(id) | Act::ReplaceMember(id) if runs(id) && serving < voters => {
                Some(GuardFact::AllVotersServe { serving, voters })
            }
            _ => None,
        };
        sight.obstacle(operation.deed).into_iter().chain(&more).all(self.without)
    }
}
