//! Plans a deletion.
//!
//! The top-level object is deleted first, and the members with it. The auxiliary objects that
//! Menagerie created follow, and finally the volumes, if requested. A broken ensemble can be
//! deleted, so member health isn't checked.
//!
//! # Invariants
//!
//! - A deletion removes no auxiliary object that others created.
//! - It is blocked if volumes that should be retained would be deleted. A new ensemble can reuse
//!   retained volumes.

use menagerie_model::{
    actions::{delete::DeleteFact, intent::Intent},
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        operator_problem::OperatorProblem,
        storage::Termination,
    },
    kubernetes::object::ObjectRef,
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{context::PlanContext, data_loss, guards, simulation::QuorumSimulation};
use crate::assemble;

/// Time from the deletion until the last pod is gone (measured: 3.9 s for pravega's object; a
/// server exits within half a second).
const TERMINATE_S: u16 = 15;
/// Time to delete the auxiliary objects, or a claim without a pod.
const CLEANUP_S: u16 = 2;

const STATEFUL_SET: &str = "StatefulSet";

/// Plans a deletion. With `volumes`, the data is deleted too.
pub fn plan(cx: &PlanContext<'_>, volumes: bool) -> Plan {
    let mut guards = preconditions(cx);
    let claims = claims(cx);
    guards.extend(guards::clients(cx));
    guards.extend(check_data(cx, volumes, &claims));
    let simulated = simulate(cx, volumes, &claims).finish();
    assemble(cx, Intent::Delete { volumes }, guards, simulated)
}

/// Returns the reason why the ensemble can't be deleted, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::new();
    guards.extend(guards::managed_by_other(cx));
    if let Some(objects) = separate_stateful_sets(cx) {
        guards.push(Guard::blocks(DeleteFact::SeveralObjects { objects }));
    }
    guards.extend(guards::missing_permissions(&cx.status.name, cx.missing));
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_deletion));
    guards.extend(guards::no_other_operation(cx));
    guards
}

/// Checks that data is only deleted on request.
///
/// Without `volumes`, blocks if Kubernetes or an operator would delete the volumes anyway, or if
/// the data isn't on a volume.
fn check_data(cx: &PlanContext<'_>, volumes: bool, claims: &[String]) -> Vec<Guard> {
    if volumes {
        if claims.is_empty() {
            return Vec::new();
        }
        return vec![Guard::warns(DeleteFact::VolumesDeleted { claims: claims.to_vec() })];
    }
    if let Some(object) = cx.deletes_volumes_on_delete {
        return vec![Guard::blocks(DeleteFact::VolumesNotRetained { object: object.to_owned() })];
    }
    let is_ephemeral = cx
        .problems
        .iter()
        .any(|(problem, _)| matches!(problem, OperatorProblem::EphemeralData { .. }));
    let mut guards = data_loss::guards(
        cx,
        if is_ephemeral { Termination::DeleteEphemeral } else { Termination::Delete },
    );
    guards.extend(data_loss::retained_volumes(cx, &guards));
    guards
}

/// Returns the members' claims, including those without data, and the claims left by former
/// members.
fn claims(cx: &PlanContext<'_>) -> Vec<String> {
    let data_claims = cx
        .status
        .members
        .iter()
        .filter_map(|member| member.volume.as_ref())
        .map(|volume| &volume.claim);
    let other_claims = cx.status.members.iter().flat_map(|member| &member.storage.other_claims);
    let mut claims: Vec<String> =
        data_claims.chain(other_claims).chain(cx.spare_claims()).cloned().collect();
    claims.sort_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    claims.dedup();
    claims
}

fn simulate(cx: &PlanContext<'_>, volumes: bool, claims: &[String]) -> QuorumSimulation {
    let mut sim = QuorumSimulation::new(cx);
    let namespace = &cx.status.name.namespace;
    let object = top_object(cx);
    let title = format!("{} {namespace}/{}", object.kind, object.name);
    if let Some(finalizer) = cx.orphaned_finalizer {
        sim.push(
            Step::RemoveFinalizer { object: object.clone(), finalizer: finalizer.to_owned() },
            1,
        );
        let lines = vec![
            DiffLine::Same("metadata:".into()),
            DiffLine::Same("  finalizers:".into()),
            DiffLine::Removed(format!("    - {finalizer}")),
        ];
        sim.record_write(title.clone(), lines);
    }
    sim.remove_all(Step::DeleteObject { object, stateful_sets: stateful_sets(cx) }, TERMINATE_S);
    sim.record_write(title, DiffLine::deletion(&cx.status.uid));
    if cx.status.scaling == ScalingMethod::Menagerie || cx.adoption.is_some() {
        sim.push(Step::DeleteAuxiliary { secret: volumes }, CLEANUP_S);
        let mut kinds = vec!["ConfigMap", "Service", "PodDisruptionBudget"];
        if volumes {
            kinds.push("Secret");
        }
        sim.record_write(
            format!("{namespace}/{}", cx.status.name.name),
            kinds.into_iter().map(|kind| DiffLine::Removed(kind.to_owned())).collect(),
        );
    }
    if volumes {
        for claim in claims.iter() {
            sim.push(Step::DeleteVolume { claim: claim.clone() }, CLEANUP_S);
            let line = DiffLine::Removed(format!("name: {claim}"));
            sim.record_write(format!("PersistentVolumeClaim {namespace}/{claim}"), vec![line]);
        }
    }
    sim
}

/// Returns the object that the user declares: the first in the owner chain that Menagerie reads.
fn top_object(cx: &PlanContext<'_>) -> ObjectRef {
    match cx.status.chain.first() {
        Some(layer) => ObjectRef {
            api_version: layer.api_version.clone(),
            kind: layer.kind.clone(),
            name: layer.name.clone(),
        },
        None => ObjectRef {
            api_version: "apps/v1".into(),
            kind: STATEFUL_SET.into(),
            name: cx.stateful_set.to_owned(),
        },
    }
}

/// Returns the StatefulSets if the ensemble has several and they have no common owner.
fn separate_stateful_sets(cx: &PlanContext<'_>) -> Option<Vec<String>> {
    let sets = stateful_sets(cx);
    (cx.status.driver == DriverKind::StatefulSet && sets.len() > 1)
        .then(|| sets.iter().map(|set| format!("{STATEFUL_SET} {set}")).collect())
}

/// Returns the StatefulSets whose pods the deletion waits for.
fn stateful_sets(cx: &PlanContext<'_>) -> Vec<String> {
    cx.status
        .chain
        .iter()
        .filter(|layer| layer.kind == STATEFUL_SET)
        .map(|layer| layer.name.clone())
        .collect()
}

#[cfg(test)]
mod tests;
