//! A model of Menagerie, which accepts requests and runs operations one effect at a time.
//!
//! Like the real engine, it rechecks the guards before each destructive effect.

use menagerie_model::{
    MyId, Quorum,
    actions::restart::RestartFact,
    plan::{GuardFact, GuardOutcome},
};

use super::{
    super::example::Example,
    action::{Action, Effect},
    server::{Pod, Template},
    view::View,
    world::World,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub action: Action,
    /// The remaining effects, in order.
    remaining: Vec<Effect>,
    /// Whether the first effect has been applied and is being awaited.
    has_begun: bool,
    /// The members whose restart stops the ensemble, which the user accepted with the plan.
    pub accepted_outages: Vec<MyId>,
}

/// The engine under test. Disabling parts of it reproduces known bugs.
#[derive(Clone, Copy)]
pub struct Engine {
    pub ignores_guard: fn(&GuardFact) -> bool,
    /// Selects the actions that users can't request.
    pub omits_action: fn(Action) -> bool,
    /// Off in most searches, because it adds a plan per member to every world.
    pub restarts_single_members: bool,
    /// Off in most searches, because the layouts that an adoption refuses aren't modelled.
    pub adopts: bool,
    /// Off in most searches, because its rounds repeat the states of a template change three times.
    pub changes_security: bool,
    /// Off in most searches, because it multiplies the sizes.
    pub has_observers: bool,
    /// Off in most searches, because the owners there have no such action.
    pub waits_for_others: bool,
    /// Off in most searches, because it only deletes pods that are down anyway.
    pub expands_volumes: bool,
    /// Off in most searches, because it repeats the states of a template change.
    pub upgrades: bool,
    pub bug: Option<Bug>,
}

/// Bugs that can't be modelled by ignoring a guard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bug {
    /// Voters are counted without their weights.
    IgnoresWeights,
    /// Voters without a pod are not counted.
    CountsPods,
    /// Each vote is changed in a separate `reconfig`.
    VotesOneByOne,
    /// Servers are promoted without checking that they still run.
    TrustsJoiners,
    /// Poll results are used although a pod has changed since.
    TrustsStalePolls,
    /// Volumes are deleted without checking whether a member uses them now.
    TrustsStalePlans,
    /// The votes of servers that were killed before giving them up are never removed.
    LeavesVotes,
    /// Stuck pods that block an operator's rollout are never deleted.
    LeavesPods,
    /// The template is never rolled back.
    KeepsTemplate,
    /// A pod whose disk was full is deleted without checking that its server is still down.
    TrustsFullDisks,
}

impl Engine {
    pub const CORRECT: Self = Self {
        ignores_guard: |_| false,
        omits_action: |_| false,
        restarts_single_members: false,
        adopts: false,
        changes_security: false,
        has_observers: false,
        waits_for_others: false,
        expands_volumes: false,
        upgrades: false,
        bug: None,
    };

    pub fn offers(&self, action: Action) -> bool {
        let is_enabled = match action {
            Action::RestartMember(_) => self.restarts_single_members,
            Action::Adopt(_) | Action::UndoAdoption => self.adopts,
            Action::Security(_) => self.changes_security,
            Action::Deploy(_) | Action::RotatePassword => self.waits_for_others,
            Action::ExpandVolumes => self.expands_volumes,
            Action::Upgrade(_) => self.upgrades,
            Action::Observers(..) => self.has_observers,
            _ => true,
        };
        is_enabled && !(self.omits_action)(action)
    }

    /// Returns the world as this engine sees it, which differs if a bug miscounts the voters.
    pub fn perceive(&self, mut world: World) -> World {
        match self.bug {
            Some(Bug::IgnoresWeights) => world.weights = &[],
            Some(Bug::CountsPods) => world
                .servers
                .iter_mut()
                .for_each(|server| server.votes &= server.pod != Pod::Missing),
            _ => {}
        }
        world
    }

    /// Returns the actions that users may request, each with the operation that it starts.
    pub fn allowed_operations(&self, view: &View, example: &Example) -> Vec<(Action, Operation)> {
        view.blockers
            .iter()
            .filter(|(_, blocker)| blocker.as_ref().is_none_or(self.ignores_guard))
            .filter_map(|(action, _)| Some((*action, self.start(*action, example)?)))
            .collect()
    }

    fn start(&self, action: Action, example: &Example) -> Option<Operation> {
        let plan = action.plan(example);
        if plan.guards.iter().any(|guard| {
            guard.outcome == GuardOutcome::Blocks && !(self.ignores_guard)(&guard.fact)
        }) {
            return None;
        }
        let accepted_outages = example
            .status
            .members
            .iter()
            .filter(|member| plan.expects_outage_for(member))
            .map(|member| member.myid)
            .collect();
        let remaining = plan
            .steps
            .iter()
            .filter_map(|planned| action.effect(&planned.step))
            .flat_map(|effect| self.apply_bug(effect))
            .collect();
        Some(Operation { action, remaining, has_begun: false, accepted_outages })
    }

    fn apply_bug(&self, effect: Effect) -> Vec<Effect> {
        match (self.bug, effect) {
            (Some(Bug::VotesOneByOne), Effect::GiveVotes(myids)) => {
                myids.into_iter().map(|myid| Effect::GiveVotes(vec![myid])).collect()
            }
            (Some(Bug::LeavesVotes), Effect::TakeVotes(_))
            | (Some(Bug::KeepsTemplate), Effect::WriteTemplate(Template::Verified)) => {
                vec![]
            }
            (_, effect) => vec![effect],
        }
    }

    /// Advances the operation based on `view`. Returns `None` while it is waiting or a guard blocks
    /// it.
    pub fn advance(
        &self,
        world: &World,
        operation: &Operation,
        view: &View,
    ) -> Option<(World, Option<Operation>)> {
        let Some(effect) = operation.remaining.first() else { return Some((world.clone(), None)) };
        if !operation.has_begun {
            if !self.guards_pass(view, operation, effect) {
                return None;
            }
            return Some(match self.narrow(effect, view).apply(world) {
                Some(next) => (next, Some(Operation { has_begun: true, ..operation.clone() })),
                None => (world.clone(), None),
            });
        }
        let only_waits = match effect {
            Effect::SetOperatorSize(_) => self.bug == Some(Bug::LeavesVotes),
            _ => self.bug == Some(Bug::LeavesPods),
        };
        if let Some(next) = effect.unblock(world)
            && !only_waits
            && self.guards_pass(view, operation, effect)
        {
            return Some((next, Some(operation.clone())));
        }
        let has_succeeded = effect.is_done(&view.world)?;
        if !has_succeeded {
            return Some((world.clone(), None));
        }
        let remaining = operation.remaining[1..].to_vec();
        Some((world.clone(), Some(Operation { remaining, has_begun: false, ..operation.clone() })))
    }

    /// Leaves out the pods that the engine decides not to delete when it looks at them again.
    fn narrow(&self, effect: &Effect, view: &View) -> Effect {
        match effect {
            Effect::SkipBackOff(members) if self.bug != Some(Bug::TrustsFullDisks) => {
                Effect::SkipBackOff(
                    members
                        .iter()
                        .copied()
                        .filter(|ordinal| view.backing_off.contains(ordinal))
                        .collect(),
                )
            }
            _ => effect.clone(),
        }
    }

    fn guards_pass(&self, view: &View, operation: &Operation, effect: &Effect) -> bool {
        let runs = |id: &MyId| view.world.servers[usize::from(*id) - 1].pod == Pod::Running;
        let is_in_use =
            |ordinal: usize| ordinal < view.world.replicas || view.world.servers[ordinal].votes;
        let Quorum { voters, serving } = view.quorum;
        let extra = match effect {
            Effect::AwaitServing
            | Effect::AwaitPods
            | Effect::AwaitRestart
            | Effect::StopMember(_) => return true,
            Effect::DeleteVolume(_) if self.bug == Some(Bug::TrustsStalePlans) => return true,
            Effect::DeleteVolume(ordinal) if is_in_use(*ordinal) => return false,
            Effect::GiveVotes(myids)
                if self.bug != Some(Bug::TrustsJoiners) && !myids.iter().all(runs) =>
            {
                return false;
            }
            // A serving member is only stopped if the others have a quorum without it and none of
            // them is down.
            Effect::Restart(id) | Effect::ReplaceMember(id)
                if view.critical_voters.contains(id)
                    && !operation.accepted_outages.contains(id) =>
            {
                Some(GuardFact::Restart(RestartFact::QuorumStops { pods: vec![] }))
            }
            Effect::Restart(id) | Effect::ReplaceMember(id) if runs(id) && serving < voters => {
                Some(GuardFact::AllVotersServe { serving, voters })
            }
            _ => None,
        };
        view.blocker(operation.action).into_iter().chain(&extra).all(self.ignores_guard)
    }
}
