//! A model of the engine's steps for a restore and a recovery, which it takes from the real plans.

use std::collections::HashMap;

use menagerie_model::{
    Member, MyId, Timestamp, Zxid,
    actions::restore::{LastWrite, RestoreStep, VolumeContent},
    backups::exact::Contents,
    plan::{Plan, Step},
};

use super::world::{Pod, Server, Tree, World, Writes};
use crate::{
    example::{Example, ensemble},
    restore::{self, BackupFacts, RestoreInputs},
};

const ALL_WRITES: [Writes; 3] = [Writes::Backup, Writes::Behind, Writes::Current];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bug {
    /// The earlier files are removed although they couldn't be saved.
    RemovesUnsavedData,
    /// Lost members' claims are deleted before there is anything to rebuild from.
    DeletesClaimsFirst,
    /// If a volume can't be saved, an older backup is used instead.
    IgnoresPromise,
    /// A volume that missed the switch starts with its data.
    KeepsMissedVolumes,
    /// An abort leaves the members held.
    NeverReleases,
    GivesNobodyUp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Verify,
    Hold,
    Save,
    Stage,
    Switch,
    AwaitServing,
    Compare,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub is_recovery: bool,
    /// The members that are given up, until they have new volumes.
    pub lost: [bool; 3],
    pub promised: Option<Writes>,
    /// The remaining steps come first.
    phases: [Option<Phase>; 7],
    is_saved: bool,
}

impl Operation {
    fn from_plan(plan: &Plan, is_recovery: bool) -> Option<Self> {
        let promised =
            restore::promised_write(plan).map(|last| ALL_WRITES[last.zxid.0 as usize - 1]);
        let mut lost = [false; 3];
        let mut phases = plan.steps.iter().filter_map(|planned| {
            Some(match &planned.step {
                Step::Restore(RestoreStep::Verify) => Phase::Verify,
                Step::Restore(RestoreStep::Hold { lost: members }) => {
                    members.iter().for_each(|member| lost[usize::from(member.myid) - 1] = true);
                    Phase::Hold
                }
                Step::Restore(RestoreStep::Save) => Phase::Save,
                Step::Restore(RestoreStep::Stage { .. }) => Phase::Stage,
                Step::Restore(RestoreStep::Switch) => Phase::Switch,
                Step::AwaitServing { .. } => Phase::AwaitServing,
                Step::Restore(RestoreStep::Compare) => Phase::Compare,
                Step::Watch { .. } => return None,
                other => unreachable!("no restore has {other:?}"),
            })
        });
        let phases = std::array::from_fn(|_| phases.next());
        plan.blocker().is_none().then_some(Self {
            is_recovery,
            lost,
            promised,
            phases,
            is_saved: false,
        })
    }

    pub const fn has_succeeded(&self) -> bool {
        self.phases[0].is_none()
    }

    pub fn is_holding(&self) -> bool {
        self.phases[0] == Some(Phase::Hold)
    }

    pub fn expects(&self, tree: Tree) -> bool {
        let has_writes = if self.is_recovery {
            Some(tree.writes) >= self.promised
        } else {
            tree.writes == Writes::Backup
        };
        tree.is_restored && has_writes
    }

    fn next(mut self) -> Option<Self> {
        self.phases[0] = None;
        self.phases.rotate_left(1);
        Some(self)
    }
}

pub struct Engine {
    bug: Option<Bug>,
    /// A cache of `requests`.
    allowed: HashMap<World, Vec<Operation>>,
}

impl Engine {
    pub fn new(bug: Option<Bug>) -> Self {
        Self { bug, allowed: HashMap::new() }
    }

    pub fn keeps_missed_volumes(&self) -> bool {
        self.bug == Some(Bug::KeepsMissedVolumes)
    }

    /// Returns the operations whose plans aren't blocked.
    pub fn requests(&mut self, world: &World) -> Vec<Operation> {
        if world.is_switched {
            return Vec::new();
        }
        let choices = if self.bug == Some(Bug::GivesNobodyUp) { 1 } else { 8 };
        self.allowed.entry(*world).or_insert_with(|| plan_all(world, choices)).clone()
    }

    /// Returns each possible next move, with `None` if it ends the operation. Any step may also
    /// fail or be aborted.
    pub fn advance(
        &mut self,
        world: &World,
        operation: Operation,
    ) -> Vec<(World, Option<Operation>)> {
        let Some(phase) = operation.phases[0] else { return vec![(*world, None)] };
        let kept = (0..3).filter(|ordinal| !operation.lost[*ordinal]);
        let are_held = kept.clone().all(|ordinal| world.servers[ordinal].is(Pod::Held));
        let mut moves = vec![(self.release(*world), None)];
        match phase {
            Phase::Verify => moves.push((*world, operation.next())),
            Phase::Hold if !world.is_held => {
                let is_allowed = self.requests(world).iter().any(|allowed| {
                    allowed.is_recovery == operation.is_recovery && allowed.lost == operation.lost
                });
                if is_allowed {
                    moves.push((World { is_held: true, ..*world }, Some(operation)));
                }
            }
            Phase::Hold if are_held => moves.push((*world, operation.next())),
            Phase::Hold => {
                for ordinal in kept.filter(|ordinal| world.servers[*ordinal].is(Pod::Running)) {
                    let deleted = Server { pod: Pod::Missing, ..world.servers[ordinal] };
                    moves.push((world.with_server(ordinal, deleted), Some(operation)));
                }
            }
            Phase::Save if are_held => {
                let newest = kept
                    .filter_map(|ordinal| world.servers[ordinal].data)
                    .map(|tree| tree.writes)
                    .max();
                moves.push((
                    World { saved: world.saved.max(newest), ..*world },
                    Operation { is_saved: true, ..operation }.next(),
                ));
                // The files may turn out to be damaged.
                moves.push((*world, operation.next()));
            }
            Phase::Stage if are_held => moves.extend(self.stage(world, operation)),
            Phase::Switch => moves
                .push((World { is_held: false, is_switched: true, ..*world }, operation.next())),
            Phase::AwaitServing
                if world.served().is_some()
                    && world.servers.iter().all(|server| server.is(Pod::Running)) =>
            {
                moves.push((*world, operation.next()));
            }
            Phase::Compare if world.served().is_some_and(|tree| tree.is_restored) => {
                let mut next = *world;
                if operation.is_saved || self.bug == Some(Bug::RemovesUnsavedData) {
                    for server in next.servers.iter_mut().filter(|server| server.is_available()) {
                        server.set_aside = None;
                    }
                }
                moves.push((next, operation.next()));
            }
            Phase::Save | Phase::Stage | Phase::AwaitServing | Phase::Compare => {}
        }
        moves
    }

    fn stage(&self, world: &World, mut operation: Operation) -> Option<(World, Option<Operation>)> {
        let source = if operation.is_recovery { world.stored() } else { Some(Writes::Backup) };
        let keeps_promise = source.is_some() && source >= operation.promised;
        match operation.lost.iter().position(|is_lost| *is_lost) {
            Some(ordinal)
                if (keeps_promise || self.bug == Some(Bug::DeletesClaimsFirst))
                    && !world.servers[ordinal].is_available() =>
            {
                operation.lost[ordinal] = false;
                Some((world.with_server(ordinal, Server::EMPTY), Some(operation)))
            }
            None if keeps_promise || source.is_some() && self.bug == Some(Bug::IgnoresPromise) => {
                Some((
                    World {
                        servers: world.servers.map(|server| Server { staged: source, ..server }),
                        ..*world
                    },
                    operation.next(),
                ))
            }
            _ => None,
        }
    }

    fn release(&self, mut world: World) -> World {
        world.is_held &= self.bug == Some(Bug::NeverReleases);
        if !world.is_switched {
            for server in world.servers.iter_mut().filter(|server| server.is_available()) {
                server.staged = None;
            }
        }
        world
    }
}

/// Plans the restore, and a recovery for each number below `choices`, whose bits are the members
/// that it gives up.
fn plan_all(world: &World, choices: u8) -> Vec<Operation> {
    let example = observe(world);
    let cx = example.context();
    let mut operations = Vec::new();
    if world.has_backup {
        let backup = inputs(world, Some(Writes::Backup));
        let plan =
            restore::plan(&cx, &example.status.name, Timestamp::from_ms(0), None, true, &backup);
        operations.extend(Operation::from_plan(&plan, false));
    }
    for choice in 0..choices {
        let lost: Vec<MyId> = (1..=3).filter(|myid| choice >> (myid - 1) & 1 == 1).collect();
        let plan = restore::plan_recovery(&cx, &lost, true, &inputs(world, world.stored()));
        operations.extend(Operation::from_plan(&plan, true));
    }
    operations
}

fn observe(world: &World) -> Example {
    let mut example = ensemble(3);
    for (myid, server) in (1..).zip(&world.servers) {
        example = match server.pod {
            _ if !server.is_reachable => example.unschedulable(myid),
            Pod::Missing => example.down(myid).update_members(
                |member| member.myid == myid,
                |member: &mut Member| member.facts = None,
            ),
            Pod::Running if world.served().is_some() => example,
            Pod::Running | Pod::Held => example.not_serving(myid),
        };
    }
    example
}

fn last_write(writes: Writes) -> LastWrite {
    LastWrite { zxid: Zxid(writes as u64 + 1), at: None }
}

fn content(server: &Server) -> VolumeContent {
    match server.data {
        _ if !server.is_available() => VolumeContent::Unread,
        Some(tree) => VolumeContent::Data(last_write(tree.writes)),
        None => VolumeContent::Empty,
    }
}

fn inputs(world: &World, backup: Option<Writes>) -> RestoreInputs {
    RestoreInputs {
        backup: backup.map(|writes| BackupFacts {
            last: last_write(writes),
            bytes: 0,
            contents: Contents::default(),
            matches_digest: Some(true),
            is_own: true,
        }),
        volumes: (1..).zip(world.servers.iter().map(content)).collect(),
        ..RestoreInputs::default()
    }
}
