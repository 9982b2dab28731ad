//! Finds the triggers that make an ensemble's owner restart the members.

use menagerie_model::{
    actions::restart::{RestartBy, RestartTrigger, TriggerBlocker, is_shell_safe},
    ensemble::driver::{DriverKind, Layer, RolloutBlocker},
};

use crate::context::PlanContext;

/// Returns the triggers to write. If Kubernetes itself performs the restart, there is one for each
/// StatefulSet.
pub(crate) fn triggers(
    cx: &PlanContext<'_>,
    by: RestartBy,
) -> Result<Vec<RestartTrigger>, TriggerBlocker> {
    if cx.is_foreign() {
        return Err(TriggerBlocker::Unsupported);
    }
    let sets: Vec<&Layer> = layers(cx, "StatefulSet").collect();
    let top = match cx.status.chain.first() {
        Some(top) if !sets.is_empty() => top.name.clone(),
        _ => return Err(TriggerBlocker::NoStatefulSet),
    };
    let trigger = match (by, cx.status.driver) {
        (RestartBy::Owner, DriverKind::Pravega) => RestartTrigger::Flag { cluster: top },
        (RestartBy::Owner, DriverKind::OpenSaola) => {
            let cluster = layers(cx, "ZookeeperCluster")
                .next()
                .map(|layer| layer.name.clone())
                .ok_or(TriggerBlocker::NoCluster)?;
            if !is_shell_safe(&top) || !is_shell_safe(&cluster) {
                return Err(TriggerBlocker::Name { name: top });
            }
            RestartTrigger::Action { middleware: top, cluster }
        }
        (RestartBy::Annotation, DriverKind::OpenSaola) => {
            RestartTrigger::Parameter { middleware: top }
        }
        (RestartBy::Owner, DriverKind::StatefulSet | DriverKind::Stackable) => {
            if cx.status.driver == DriverKind::StatefulSet && sets.len() > 1 {
                // Each StatefulSet would stop a member at the same time.
                return Err(TriggerBlocker::Rollout(RolloutBlocker::Parallel {
                    at_once: sets.len().to_string(),
                }));
            }
            check_rollout(cx)?;
            let templates =
                sets.iter().map(|set| RestartTrigger::Template { stateful_set: set.name.clone() });
            return Ok(templates.collect());
        }
        _ => return Err(TriggerBlocker::Unsupported),
    };
    check_rollout(cx)?;
    Ok(vec![trigger])
}

fn check_rollout(cx: &PlanContext<'_>) -> Result<(), TriggerBlocker> {
    match cx.rollout_blocker {
        Some(blocker) => Err(TriggerBlocker::Rollout(blocker.clone())),
        None => Ok(()),
    }
}

fn layers<'a>(cx: &PlanContext<'a>, kind: &'a str) -> impl Iterator<Item = &'a Layer> {
    cx.status.chain.iter().filter(move |layer| layer.kind == kind)
}
