//! The panel: what it lets people ask for, and an operation, one act after the other. Before each that takes something away it looks again, as the engine does.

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
    /// What is left to do, the next one first.
    left: Vec<Act>,
    /// The first is done, and its effect waited for.
    has_begun: bool,
    /// Members of whom the plan said that the ensemble stops while they restart, and somebody confirmed it.
    pub stops: Vec<MyId>,
}

/// A panel that lacks some of its guards is a panel with a fault that was found once.
#[derive(Clone, Copy)]
pub struct Panel {
    pub without: fn(&GuardFact) -> bool,
    /// Deeds that nobody can ask for.
    pub lacks: fn(Deed) -> bool,
    pub fault: Option<Fault>,
}

/// Faults that were in no guard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Voters are counted, and not what they weigh.
    CountsHeads,
    /// Voters without a pod are not counted.
    CountsPods,
    /// Each vote changes by a `reconfig` of its own.
    VotesOneByOne,
    /// Votes are given to whoever was there a while ago.
    TrustsJoiners,
    /// Answers count that are older than what was done to a pod since.
    TrustsOldAnswers,
    /// Volumes are deleted without asking whose they are by now.
    TrustsOldPlans,
    /// Nobody takes the votes of servers that were killed before they gave them up.
    LeavesVotes,
    /// Nobody takes pods away that cannot start, before which their operator makes no new one.
    LeavesPods,
    /// No template is put back.
    KeepsTemplate,
}

impl Panel {
    pub const WHOLE: Self = Self { without: |_| false, lacks: |_| false, fault: None };

    /// The world as it looks to a panel that counts its voters wrongly.
    pub fn sees(&self, mut world: World) -> World {
        match self.fault {
            Some(Fault::CountsHeads) => world.weights = &[],
            Some(Fault::CountsPods) => world.servers.iter_mut().for_each(|server| server.votes &= server.pod != Pod::Missing),
            _ => {}
        }
        world
    }

    /// What people may ask for, and what is begun then.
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

    /// What an operation does next, by what the panel sees: nothing while it waits or a guard holds it.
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
            // Whoever serves is taken away only while the others do without it, and none of them is out.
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
