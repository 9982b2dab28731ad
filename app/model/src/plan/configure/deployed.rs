//! Settings of a StatefulSet that stays with Helm, Argo CD or Flux.
//!
//! The plan hands out the values to commit, waits until new pods would start with them, and then restarts the members.

use crate::plan::assemble;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{check_risk, check_timing, endangers_data, guards_for};
use crate::{
    action::setting::{SettingChange, SettingKey, SettingValues, SettingsSource},
    plan::{
        DiffLine, Guard, GuardFact, GuardOutcome, Intent, Plan, PlanContext, Step,
        deployment::{self, DEPLOY_S, DeploymentFact},
        restart,
        simulation::QuorumSimulation,
    },
};

const SOURCE: SettingsSource = SettingsSource::Deployer;

/// The settings that a pod template gives its server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeployedSettings {
    /// Normalized, with the defaults of the image and of ZooKeeper filled in.
    pub values: SettingValues,
    /// For each file or variable that holds many entries, a hash of those that aren't among `values`.
    pub others: BTreeMap<String, String>,
}

impl DeployedSettings {
    /// Returns the changes that these settings lack, as `key=value`.
    pub fn pending(&self, changes: &[SettingChange]) -> Vec<String> {
        let pending = changes.iter().filter(|change| !change.is_applied(&self.values, SOURCE));
        pending.map(|change| SOURCE.line(change.key, change.desired_value(SOURCE).unwrap_or_default())).collect()
    }

    /// Names the settings, files and variables in which `deployed` differs beyond the plan.
    pub fn unplanned(&self, deployed: &Self, planned: &[SettingChange]) -> Vec<String> {
        let keys =
            self.changes_to(deployed).into_iter().map(|change| change.key).filter(|key| planned.iter().all(|change| change.key != *key));
        let names = self.others.keys().chain(deployed.others.keys().filter(|name| !self.others.contains_key(*name)));
        let changed = names.filter(|name| self.others.get(*name) != deployed.others.get(*name));
        keys.map(|key| key.key().to_owned()).chain(changed.cloned()).collect()
    }

    /// Returns why restarting the members with `deployed` could cost data or the quorum, whether or not it was planned.
    pub fn blockers(&self, deployed: &Self) -> Vec<GuardFact> {
        let changes = self.changes_to(deployed);
        let guards = changes.iter().filter_map(check_risk).chain(check_timing(SOURCE, &self.values, &changes, None));
        guards.filter(|guard| guard.outcome == GuardOutcome::Blocks).map(|guard| guard.fact).collect()
    }

    /// Takes over the values with which a member with `other` may have written data that these settings couldn't load.
    #[must_use]
    pub fn allowing_data_of(mut self, other: Self) -> Self {
        let lowered = other.changes_to(&self).into_iter().filter(endangers_data);
        self.values.extend(lowered.filter_map(|change| Some((change.key, change.before?))));
        self
    }

    fn changes_to(&self, deployed: &Self) -> Vec<SettingChange> {
        let change = |key| SettingChange { key, before: self.values.get(&key).cloned(), after: deployed.values.get(&key).cloned() };
        SettingKey::ALL.into_iter().map(change).filter(|change| change.before != change.after).collect()
    }
}

/// The inputs of a plan that the service reads from the cluster.
#[derive(Clone, Debug, Default)]
pub struct DeployedInputs {
    pub running: DeployedSettings,
    pub template: DeployedSettings,
    /// The lines to commit, for the changes that the template lacks.
    pub fragment: Vec<String>,
    /// A ConfigMap that was written after a member started, so that `running` may be wrong.
    pub changed_config_map: Option<String>,
}

pub fn applies(cx: &PlanContext<'_>) -> bool {
    cx.adoption.is_none() && deployment::is_deployed(cx.status)
}

/// Plans the change. The error of `inputs` says why the settings can't be read.
pub fn plan(cx: &PlanContext<'_>, changes: &[SettingChange], later: bool, inputs: &Result<DeployedInputs, DeploymentFact>) -> Plan {
    let mut guards = guards_for(cx, changes, later);
    let mut sim = QuorumSimulation::new(cx);
    let changed = inputs.as_ref().ok().and_then(|inputs| inputs.changed_config_map.clone());
    guards.extend(changed.map(|name| Guard::warns(GuardFact::Deployment(DeploymentFact::ConfigMapChanged { name }))));
    match inputs {
        Err(fact) => guards = vec![Guard::blocks(GuardFact::Deployment(fact.clone()))],
        Ok(_) if changes.is_empty() => {}
        Ok(inputs) => {
            guards.extend(check_timing(SOURCE, &inputs.running.values, changes, cx.status.data_size));
            guards.extend(simulate_deployment(&mut sim, cx, changes, inputs));
            if !later {
                restart::simulate_all(&mut sim, cx);
                sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
            }
        }
    }
    assemble(cx, Intent::Configure { changes: changes.to_vec(), later }, guards, sim.finish())
}

/// Adds the wait, and returns the reminder to deploy the values if that is still to do.
fn simulate_deployment(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    changes: &[SettingChange],
    inputs: &DeployedInputs,
) -> Option<Guard> {
    let settings = inputs.template.pending(changes);
    sim.push(Step::Recheck, 1);
    let step = Step::AwaitSettings { before: inputs.running.clone(), replicas: cx.status.replicas };
    sim.push(step, if settings.is_empty() { 1 } else { DEPLOY_S });
    let deployer = cx.status.deployer.as_ref().filter(|_| !settings.is_empty())?;
    sim.record_write(deployer.to_string(), inputs.fragment.iter().cloned().map(DiffLine::Added).collect());
    Some(Guard::warns(GuardFact::Deployment(DeploymentFact::AwaitsSettings { settings })))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        action::setting::zoo_cfg,
        plan::{
            configure::SettingRisk,
            example::{Example, ensemble},
        },
    };

    fn settings(text: &str) -> DeployedSettings {
        DeployedSettings { values: zoo_cfg::read(text), others: BTreeMap::new() }
    }

    fn sync_limit() -> [SettingChange; 1] {
        [SettingChange { key: SettingKey::SyncLimit, before: Some("5".into()), after: Some("8".into()) }]
    }

    fn plan_for(example: &Example, template: &str) -> Plan {
        let inputs = DeployedInputs {
            running: settings("syncLimit=5"),
            template: settings(template),
            fragment: vec!["syncLimit: 8".into()],
            changed_config_map: None,
        };
        plan(&example.context(), &sync_limit(), false, &Ok(inputs))
    }

    #[test]
    fn rolling_update_blocks_the_change() {
        let plan = plan_for(&ensemble(3).deployed_by_helm(), "syncLimit=5");
        assert_eq!(plan.blocker(), Some(&GuardFact::Deployment(DeploymentFact::NeedsOnDelete)));
    }

    #[test]
    fn members_restart_whether_or_not_the_values_are_deployed_yet() {
        for (template, hands_out_values) in [("syncLimit=5", true), ("syncLimit=8", false)] {
            let plan = plan_for(&ensemble(3).deployed_by_helm().on_delete(), template);
            assert_eq!(plan.blocker(), None);
            assert_eq!(plan.writes.iter().any(|write| write.object == "Helm release shop"), hands_out_values);
            assert_eq!(plan.steps.iter().filter(|planned| matches!(planned.step, Step::RestartMember { .. })).count(), 3);
        }
    }

    #[test]
    fn other_settings_and_lost_flags_are_unplanned() {
        let before = DeployedSettings { others: [("JVMFLAGS".into(), "1f".into())].into(), ..settings("syncLimit=5\nsnapCount=100") };
        assert_eq!(before.unplanned(&settings("syncLimit=8\nsnapCount=200"), &sync_limit()), ["snapCount", "JVMFLAGS"]);
    }

    #[test]
    fn largest_buffer_of_any_member_counts() {
        let running = settings("syncLimit=5\njute.maxbuffer=1048575").allowing_data_of(settings("syncLimit=8\njute.maxbuffer=4000000"));
        assert_eq!(running, settings("syncLimit=5\njute.maxbuffer=4000000"));
    }

    #[test]
    fn deployment_that_loses_two_flags_has_both_blockers() {
        let blockers = settings("jute.maxbuffer=4000000\nextendedTypesEnabled=true").blockers(&settings("jute.maxbuffer=1048575"));
        for risk in [SettingRisk::MaxBufferLowered, SettingRisk::TtlZnodesDeleted] {
            assert!(blockers.contains(&GuardFact::Setting(risk)), "{blockers:?}");
        }
    }
}
