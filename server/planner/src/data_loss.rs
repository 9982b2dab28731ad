//! Checks whether an action would destroy the last copy of the data, or all copies at once.
//!
//! Every plan that terminates pods runs this check, whether Menagerie or an owner terminates them.
//!
//! # Invariants
//!
//! - A volume that is being deleted counts as lost.

use menagerie_model::{
    actions::delete::DeleteFact,
    ensemble::{
        driver::DriverKind,
        member::Member,
        storage::{DataAtRisk, StorageLocation, Termination, VolatileStorage},
    },
    plan::{Guard, GuardFact},
};

use super::context::PlanContext;

/// Checks what this kind of termination would do to the data.
pub(crate) fn guards(cx: &PlanContext<'_>, termination: Termination) -> Vec<Guard> {
    pods_at_risk(cx.status.members.iter())
        .into_iter()
        .map(|(storage, pods)| check_storage(cx, termination, storage, pods))
        .collect()
}

fn check_storage(
    cx: &PlanContext<'_>,
    termination: Termination,
    storage: VolatileStorage,
    pods: Vec<String>,
) -> Guard {
    let is_single = cx.voters().count() <= 1 || is_quorum_alone(cx, &pods);
    let is_unknown = storage == VolatileStorage::Unknown;
    // Unknown storage can be tolerated with several members, but is too much of a risk with a
    // single one.
    let is_replicated = match termination {
        Termination::Rolling => !is_single,
        Termination::RollingOnReady
        | Termination::Delete
        | Termination::DeleteEphemeral
        | Termination::Shrink => is_unknown && !is_single,
        Termination::Stop => false,
    };
    let is_intended =
        termination == Termination::DeleteEphemeral && storage == VolatileStorage::InPods;
    let fact = GuardFact::DataAtRisk(DataAtRisk { pods, storage, termination, is_replicated });
    if !is_replicated && !is_intended {
        Guard::blocks(fact)
    } else if is_unknown && termination == Termination::Rolling {
        Guard::passes(fact)
    } else {
        Guard::warns(fact)
    }
}

/// Returns whether one of these pods outweighs all other voters. It could elect itself with no
/// data, as a single member would.
fn is_quorum_alone(cx: &PlanContext<'_>, pods: &[String]) -> bool {
    let Some(weights) = &cx.status.weights else { return false };
    cx.status
        .members
        .iter()
        .any(|member| pods.contains(&member.pod) && weights.has_quorum(&[member.myid]))
}

/// Checks the replacement of pods that can't start. That loses no data, unless a claim's deletion
/// is waiting for the pod to go.
pub(crate) fn check_stuck_pods(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = guards(cx, Termination::Rolling);
    guards.retain(|guard| match &guard.fact {
        GuardFact::DataAtRisk(at_risk) => is_on_deleted_volumes(&at_risk.storage),
        _ => false,
    });
    guards
}

fn is_on_deleted_volumes(storage: &VolatileStorage) -> bool {
    matches!(storage, VolatileStorage::OnDeletedVolumes { .. })
}

/// Like `check_stuck_pods`, for non-serving members that are replaced together. The others must
/// form a quorum, because a quorum has every write.
pub(crate) fn check_replaced_pods<'a>(
    cx: &PlanContext<'_>,
    members: impl Iterator<Item = &'a Member>,
) -> Vec<Guard> {
    let members: Vec<&Member> = members.collect();
    let is_replicated = members.iter().all(|member| cx.status.has_quorum_without(member.myid));
    let mut guards = Vec::new();
    for (storage, pods) in pods_at_risk(members.into_iter()) {
        if !is_on_deleted_volumes(&storage) {
            continue;
        }
        let termination = Termination::Rolling;
        let fact = GuardFact::DataAtRisk(DataAtRisk { pods, storage, termination, is_replicated });
        guards.push(if is_replicated { Guard::warns(fact) } else { Guard::blocks(fact) });
    }
    guards
}

/// Checks scaling to `to` members.
///
/// Scaling down deletes the volumes of the removed members, so if a durable copy exists, a
/// remaining member must have one. The Stackable operator also restarts all members whenever the
/// size changes.
pub(crate) fn check_scaling(cx: &PlanContext<'_>, to: u16) -> Vec<Guard> {
    let (staying, leaving): (Vec<&Member>, Vec<&Member>) =
        cx.status.members.iter().partition(|member| cx.status.position(member.myid) <= to);
    let mut checks = if cx.status.driver == DriverKind::Stackable {
        guards(cx, Termination::RollingOnReady)
    } else {
        Vec::new()
    };
    if has_durable_copy(&leaving) && !has_durable_copy(&staying) {
        for (storage, pods) in pods_at_risk(staying.into_iter()) {
            if storage != VolatileStorage::Unknown {
                checks.push(Guard::blocks(GuardFact::DataAtRisk(DataAtRisk {
                    pods,
                    storage,
                    termination: Termination::Shrink,
                    is_replicated: false,
                })));
            }
        }
    }
    checks
}

fn has_durable_copy(members: &[&Member]) -> bool {
    members.iter().any(|member| member.storage.is_durable() == Some(true))
}

/// Returns a passing guard that lists the retained volumes, unless one of `guards` reports data
/// loss.
pub(crate) fn retained_volumes(cx: &PlanContext<'_>, guards: &[Guard]) -> Option<Guard> {
    let loses_data = guards.iter().any(
        |guard| matches!(&guard.fact, GuardFact::DataAtRisk(at_risk) if !at_risk.is_replicated),
    );
    let members = &cx.status.members;
    let volumes = members
        .iter()
        .filter_map(|member| member.volume.as_ref())
        .filter(|volume| !volume.deleting)
        .map(|volume| &volume.claim);
    let all = volumes
        .chain(members.iter().flat_map(|member| member.storage.active_claims()))
        .chain(cx.spare_claims());
    let mut claims: Vec<String> = all.cloned().collect();
    claims.sort_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    claims.dedup();
    if loses_data || claims.is_empty() {
        return None;
    }
    Some(Guard::passes(DeleteFact::VolumesRetained { claims }))
}

/// Groups the pods whose data would or might be lost by their kind of storage.
fn pods_at_risk<'a>(
    members: impl Iterator<Item = &'a Member>,
) -> Vec<(VolatileStorage, Vec<String>)> {
    let mut groups: Vec<(VolatileStorage, Vec<String>)> = Vec::new();
    for member in members {
        let Some(storage) = volatile_storage(member) else { continue };
        let kind = std::mem::discriminant(&storage);
        let group = groups.iter_mut().find(|(other, _)| std::mem::discriminant(other) == kind);
        match (group, storage) {
            (
                Some((VolatileStorage::OnDeletedVolumes { claims }, pods)),
                VolatileStorage::OnDeletedVolumes { claims: more },
            ) => {
                claims.extend(more);
                pods.push(member.pod.clone());
            }
            (Some((_, pods)), _) => pods.push(member.pod.clone()),
            (None, storage) => groups.push((storage, vec![member.pod.clone()])),
        }
    }
    groups.sort();
    groups
}

/// Returns where the member's data is at risk, or `None` if its storage is durable or it has no
/// data yet.
fn volatile_storage(member: &Member) -> Option<VolatileStorage> {
    let has_run = member.facts.as_ref().is_some_and(|facts| facts.phase != "Pending");
    match member.storage.least_durable() {
        _ if member.storage.is_durable() == Some(true) || member.facts.is_none() => None,
        StorageLocation::Claim { .. } => {
            let mut claims: Vec<String> = member.storage.deleting_claims().cloned().collect();
            claims.dedup();
            Some(VolatileStorage::OnDeletedVolumes { claims })
        }
        StorageLocation::Pod => has_run.then_some(VolatileStorage::InPods),
        StorageLocation::Node => has_run.then_some(VolatileStorage::OnNodes),
        // A member that has never responded may have no data, and can't be queried about it.
        StorageLocation::Unknown | StorageLocation::External => {
            member.srvr.is_some().then_some(VolatileStorage::Unknown)
        }
    }
}

#[cfg(test)]
mod tests;
