//! Settings of a StatefulSet that stays with Helm, Argo CD or Flux.
//!
//! The plan hands out the values to commit, waits until new pods would start with them, and then
//! restarts the members.

use menagerie_model::{
    actions::{deployment::DeploymentFact, intent::Intent, settings::SettingChange},
    plan::{
        DiffLine, Guard, Plan, Step,
        deployed_settings::{DeployedSettings, SOURCE},
        setting_timing::check_timing,
    },
};

use super::guards_for;
use crate::{
    assemble,
    context::PlanContext,
    deployment::{self, DEPLOY_S},
    restart,
    simulation::QuorumSimulation,
};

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
pub fn plan(
    cx: &PlanContext<'_>,
    changes: &[SettingChange],
    later: bool,
    inputs: &Result<DeployedInputs, DeploymentFact>,
) -> Plan {
    let mut guards = guards_for(cx, changes, later);
    let mut sim = QuorumSimulation::new(cx);
    let changed = inputs.as_ref().ok().and_then(|inputs| inputs.changed_config_map.clone());
    guards.extend(changed.map(|name| Guard::warns(DeploymentFact::ConfigMapChanged { name })));
    match inputs {
        Err(fact) => guards = vec![Guard::blocks(fact.clone())],
        Ok(_) if changes.is_empty() => {}
        Ok(inputs) => {
            guards.extend(check_timing(
                SOURCE,
                &inputs.running.values,
                changes,
                cx.status.data_size,
            ));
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
    if settings.is_empty() {
        return None;
    }
    let deployer = cx.status.deployer.as_ref()?;
    sim.record_write(
        deployer.to_string(),
        inputs.fragment.iter().cloned().map(DiffLine::Added).collect(),
    );
    Some(Guard::warns(DeploymentFact::AwaitsSettings { settings }))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use menagerie_model::{
        actions::settings::{SettingKey, SettingRisk, zoo_cfg},
        plan::GuardFact,
    };

    use super::*;
    use crate::example::{Example, ensemble};

    fn settings(text: &str) -> DeployedSettings {
        DeployedSettings { values: zoo_cfg::read(text), others: BTreeMap::new() }
    }

    fn sync_limit() -> [SettingChange; 1] {
        [SettingChange {
            key: SettingKey::SyncLimit,
            before: Some("5".into()),
            after: Some("8".into()),
        }]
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
            assert_eq!(
                plan.writes.iter().any(|write| write.object == "Helm release shop"),
                hands_out_values
            );
            assert_eq!(
                plan.steps
                    .iter()
                    .filter(|planned| matches!(planned.step, Step::RestartMember { .. }))
                    .count(),
                3
            );
        }
    }

    #[test]
    fn other_settings_and_lost_flags_are_unplanned() {
        let before = DeployedSettings {
            others: [("JVMFLAGS".into(), "1f".into())].into(),
            ..settings("syncLimit=5\nsnapCount=100")
        };
        assert_eq!(
            before.unplanned(&settings("syncLimit=8\nsnapCount=200"), &sync_limit()),
            ["snapCount", "JVMFLAGS"]
        );
    }

    #[test]
    fn largest_buffer_of_any_member_counts() {
        let running = settings("syncLimit=5\njute.maxbuffer=1048575")
            .allowing_data_of(settings("syncLimit=8\njute.maxbuffer=4000000"));
        assert_eq!(running, settings("syncLimit=5\njute.maxbuffer=4000000"));
    }

    #[test]
    fn deployment_that_loses_two_flags_has_both_blockers() {
        let blockers = settings("jute.maxbuffer=4000000\nextendedTypesEnabled=true")
            .blockers(&settings("jute.maxbuffer=1048575"));
        for risk in [SettingRisk::MaxBufferLowered, SettingRisk::TtlZnodesDeleted] {
            assert!(blockers.contains(&GuardFact::Setting(risk)), "{blockers:?}");
        }
    }
}
