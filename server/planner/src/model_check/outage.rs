//! Checks changes without a quorum, from every mix of crashing and waiting members.
//!
//! At any time a crashing member may recover by itself or read newly written settings, those that
//! wait may elect a leader, and Menagerie may lose sight of one.

use std::collections::HashSet;

use menagerie_model::{
    Health, MyId,
    actions::{
        pod_template::{PodChange, PodKey},
        settings::{SettingChange, SettingKey},
    },
    plan::{Plan, Step},
};

use crate::{
    example::{Example, ensemble},
    outage,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Server {
    Crashing,
    Waiting,
    Serving,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Pod {
    server: Server,
    is_new: bool,
    has_change: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct World {
    members: Vec<Pod>,
    /// Whether the ConfigMap has the changed settings for all members.
    are_settings_written: bool,
    /// A server after the change.
    outcome: Server,
    unseen: Option<usize>,
    step: usize,
}

#[derive(Debug, PartialEq, Eq)]
enum Violation {
    QuorumLost,
    UntriedChangeSpread,
}

/// A safeguard that a run does without, to show that the checker would notice.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Disabled {
    Nothing,
    Guards,
    Trial,
    /// Settings on trial are written for all members.
    SeparateFile,
}

impl World {
    fn is_quorum(&self, counts: impl Fn(usize, Server) -> bool) -> bool {
        let counted =
            self.members.iter().enumerate().filter(|(index, pod)| counts(*index, pod.server));
        counted.count() * 2 > self.members.len()
    }

    fn has_quorum(&self) -> bool {
        self.is_quorum(|_, server| server == Server::Serving)
    }

    fn view(&self) -> Example {
        let mut example = ensemble(self.members.len() as MyId);
        for (index, Pod { server, is_new, .. }) in self.members.iter().enumerate() {
            let myid = index as MyId + 1;
            example = match server {
                _ if self.unseen == Some(index) => example.unreachable(myid),
                Server::Crashing => example.down(myid),
                Server::Waiting => example.not_serving(myid),
                Server::Serving => example,
            };
            example = example.update_members(
                |member| member.myid == myid && *is_new,
                |member| member.facts_mut().unwrap().uid = "new".into(),
            );
        }
        let is_seen = |index| self.unseen != Some(index);
        let may_serve =
            self.is_quorum(|index, server| server == Server::Serving || !is_seen(index));
        let serves = self.is_quorum(|index, server| server == Server::Serving && is_seen(index));
        example.status.health = if !may_serve {
            Health::NoQuorum
        } else if serves {
            Health::Degraded
        } else {
            Health::Unknown
        };
        example.status.since = example.status.since.plus_ms(-60_000);
        example
    }

    fn changed(&self, change: impl FnOnce(&mut Self)) -> Self {
        let mut next = self.clone();
        change(&mut next);
        next
    }

    fn events(&self) -> Vec<Self> {
        let indexes = 0..self.members.len();
        let crashing = indexes.clone().filter(|index| {
            self.members[*index].server == Server::Crashing && !self.members[*index].has_change
        });
        let mut next = Vec::new();
        for index in crashing.clone() {
            next.push(self.changed(|world| world.members[index].server = Server::Waiting));
        }
        if self.are_settings_written {
            next.extend(crashing.map(|index| self.changed(|world| world.give_change(index))));
        }
        for unseen in indexes.map(Some).chain([None]) {
            next.push(Self { unseen, ..self.clone() });
        }
        if self.is_quorum(|_, server| server != Server::Crashing) {
            next.push(self.changed(|world| {
                for member in &mut world.members {
                    if member.server == Server::Waiting {
                        member.server = Server::Serving;
                    }
                }
            }));
        }
        next
    }

    fn give_change(&mut self, index: usize) {
        self.members[index].server = self.outcome;
        self.members[index].has_change = true;
    }

    fn has_bad_change_spread(&self) -> bool {
        self.outcome == Server::Crashing
            && self.members.iter().filter(|pod| pod.has_change).count() > 1
    }

    fn replace(&mut self, index: usize) -> Result<(), Violation> {
        let had_quorum = self.has_quorum();
        self.give_change(index);
        self.members[index].is_new = true;
        if had_quorum && !self.has_quorum() { Err(Violation::QuorumLost) } else { Ok(()) }
    }

    /// Returns the world after the engine's next act, or `None` if it waits or has finished.
    fn act(&self, plan: &Plan, disabled: Disabled) -> Result<Option<Self>, Violation> {
        let Some(step) = plan.steps.get(self.step).map(|planned| &planned.step) else {
            return Ok(None);
        };
        let view = self.view();
        let cx = view.context();
        let mut next = Self { step: self.step + 1, ..self.clone() };
        let tries_settings = matches!(step, Step::TrySettings { .. });
        let trial = step.trial().map(|(myid, replaced)| (usize::from(myid) - 1, replaced));
        match (step, trial) {
            (_, Some((index, replaced))) if self.members[index].is_new => {
                let has_loaded =
                    outage::has_loaded(cx.last_good, &view.status.members[index], replaced);
                next.are_settings_written |= tries_settings;
                return Ok((has_loaded || disabled == Disabled::Trial).then_some(next));
            }
            (Step::AwaitServing { .. } | Step::Watch { .. }, _) => {
                return Ok(self.has_quorum().then_some(next));
            }
            _ if disabled != Disabled::Guards && outage::step_blocker(&cx, step).is_some() => {
                return Ok(None);
            }
            (_, Some((index, _))) => {
                next.step = self.step;
                next.are_settings_written |= tries_settings && disabled == Disabled::SeparateFile;
                next.replace(index)?;
            }
            (Step::WriteSettings { .. }, _) => next.are_settings_written = true,
            (Step::ReplacePods { pods }, _) => {
                for (index, member) in view.status.members.iter().enumerate() {
                    if pods.iter().any(|planned| planned.pod == member.pod)
                        && !self.members[index].is_new
                        && !member.state.is_serving()
                    {
                        // The step looks again after each pass that has replaced a pod.
                        next.step = self.step;
                        next.replace(index)?;
                    }
                }
            }
            _ => {}
        }
        Ok(Some(next))
    }
}

fn more_heap(example: &Example) -> Plan {
    example.pod_template(&[PodChange {
        key: PodKey::HeapMb,
        before: Some("128".into()),
        after: Some("512".into()),
    }])
}

fn larger_buffer(example: &Example) -> Plan {
    example.configure(
        &[SettingChange {
            key: SettingKey::MaxBuffer,
            before: None,
            after: Some("4194304".into()),
        }],
        false,
    )
}

/// Returns how many of the reachable states have the operation finished.
fn explore(
    size: usize,
    change: fn(&Example) -> Plan,
    disabled: Disabled,
) -> Result<usize, Violation> {
    let mut finished = 0;
    for (crashing, outcome) in (0..1 << size)
        .flat_map(|crashing| [(crashing, Server::Waiting), (crashing, Server::Crashing)])
    {
        let servers = (0..size).map(|index| {
            if crashing >> index & 1 == 1 { Server::Crashing } else { Server::Waiting }
        });
        let members =
            servers.map(|server| Pod { server, is_new: false, has_change: false }).collect();
        let start = World { members, are_settings_written: false, outcome, unseen: None, step: 0 };
        let view = start.view();
        let plan = outage::plan(&view.context(), change(&view), None);
        assert!(plan.is_for_outage() && plan.blocker().is_none(), "{start:?}");
        let (mut seen, mut open) = (HashSet::new(), vec![start]);
        while let Some(world) = open.pop() {
            if world.has_bad_change_spread() {
                return Err(Violation::UntriedChangeSpread);
            }
            if seen.insert(world.clone()) {
                finished += usize::from(world.step == plan.steps.len());
                open.extend(world.act(&plan, disabled)?.into_iter().chain(world.events()));
            }
        }
    }
    Ok(finished)
}

#[test]
fn change_without_a_quorum_never_spreads_untried_or_costs_a_quorum() {
    for size in [3, 5] {
        for change in [more_heap, larger_buffer] {
            assert!(explore(size, change, Disabled::Nothing).unwrap() > 0);
        }
    }
}

#[test]
fn checker_notices_a_missing_safeguard() {
    assert_eq!(explore(3, more_heap, Disabled::Guards), Err(Violation::QuorumLost));
    assert_eq!(explore(3, more_heap, Disabled::Trial), Err(Violation::UntriedChangeSpread));
    assert_eq!(
        explore(3, larger_buffer, Disabled::SeparateFile),
        Err(Violation::UntriedChangeSpread)
    );
}
