//! Checks changes to a stopped ensemble: whichever of them are bad, and wherever each ends, a start
//! uses only what a member has loaded.

use menagerie_model::{
    actions::{
        last_good::LastKnownGood,
        pod_template::{PodChange, PodKey},
        settings::{SettingChange, SettingKey},
    },
    plan::Step,
};

use crate::{context::PlanContext, example::ensemble, outage, start};

const MAX_CHANGES: usize = 3;
const GOOD: &str = "10";
const BAD: &str = "11";

#[derive(Clone, Debug)]
struct World {
    /// Its revisions end in their value.
    record: LastKnownGood,
    setting: &'static str,
}

impl World {
    fn can_load(&self) -> bool {
        self.setting == GOOD
            && self.record.newest.as_ref().is_some_and(|revision| revision.ends_with(GOOD))
    }

    /// Returns the world after each step of a change. `is_trial_trusted` lets a trial pass whether
    /// or not its member loads the data.
    fn change(&self, is_setting: bool, value: &'static str, is_trial_trusted: bool) -> Vec<Self> {
        let example = ensemble(3).stopped(true);
        let setting = [SettingChange {
            key: SettingKey::InitLimit,
            before: Some(self.setting.into()),
            after: Some(value.into()),
        }];
        let heap = [PodChange {
            key: PodKey::HeapMb,
            before: Some("128".into()),
            after: Some("512".into()),
        }];
        let ordinary = if is_setting {
            example.configure(&setting, false)
        } else {
            example.pod_template(&heap)
        };
        let plan = outage::plan(
            &PlanContext { last_good: &self.record, ..example.context() },
            ordinary,
            None,
        );
        assert!(plan.is_for_outage() && plan.blocker().is_none(), "{self:?}");
        let (mut world, mut reached) = (self.clone(), Vec::new());
        for planned in &plan.steps {
            match planned.step {
                Step::WriteSettings { .. } => {
                    (world.record.settings, world.setting) =
                        (world.record.merge_settings(&setting), value)
                }
                Step::WritePodTemplate { .. } => {
                    world.record.newest =
                        world.record.newest.map(|revision| format!("{revision}-{value}"))
                }
                Step::TryWhileStopped { .. } if world.can_load() || is_trial_trusted => {
                    world.record.recorded.clone_from(&world.record.newest);
                    world.record.settings.clear();
                }
                _ => continue,
            }
            reached.push(world.clone());
        }
        reached
    }

    fn starts_with_what_loads(&self) -> bool {
        let example = ensemble(3).stopped(true);
        let revert = |change: &SettingChange| SettingChange {
            key: change.key,
            before: change.after.clone(),
            after: change.before.clone(),
        };
        let reverts: Vec<SettingChange> = self.record.settings.iter().map(revert).collect();
        let mut world = self.clone();
        for planned in
            start::plan(&PlanContext { last_good: &self.record, ..example.context() }, &reverts)
                .steps
        {
            match planned.step {
                Step::RestoreTemplate { revision, .. } => world.record.newest = Some(revision),
                Step::RestoreSettings { changes, .. } => {
                    world.setting =
                        if changes[0].after.as_deref() == Some(GOOD) { GOOD } else { BAD }
                }
                Step::StartAll { .. } => return world.can_load(),
                _ => {}
            }
        }
        false
    }
}

fn explore(is_trial_trusted: bool) -> Vec<World> {
    let record = LastKnownGood {
        newest: Some(GOOD.into()),
        recorded: Some(GOOD.into()),
        ..LastKnownGood::default()
    };
    let mut worlds = vec![World { record, setting: GOOD }];
    for _ in 0..MAX_CHANGES {
        for world in worlds.clone() {
            let other_setting = if world.setting == GOOD { BAD } else { GOOD };
            let changes = [(true, other_setting), (false, GOOD), (false, BAD)];
            worlds.extend(
                changes.into_iter().flat_map(|(is_setting, value)| {
                    world.change(is_setting, value, is_trial_trusted)
                }),
            );
        }
    }
    worlds
}

#[test]
fn start_never_gives_all_members_an_untried_change() {
    for world in explore(false) {
        assert!(world.starts_with_what_loads(), "{world:?}");
    }
}

#[test]
fn checker_notices_a_trial_that_proves_nothing() {
    assert!(!explore(true).iter().all(World::starts_with_what_loads));
}
