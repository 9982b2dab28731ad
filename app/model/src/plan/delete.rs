//! Plans a deletion.
//!
//! The top-level object is deleted first, and the members with it. The auxiliary objects that Menagerie created follow, and finally the
//! volumes, if requested. A broken ensemble can be deleted, so member health isn't checked.

use super::{
    DiffLine, Guard, GuardFact, Intent, Plan, Situation, Step,
    copies::{self, Ending},
    guards,
    rehearsal::Rehearsal,
};
use crate::{
    ensemble::{
        driver::{DriverKind, Layer, Layout},
        owner_trouble::OwnerTrouble,
    },
    kubernetes::manifest::ObjectRef,
};

/// Time from the deletion until the last pod is gone (measured: 3.9 s for pravega's object; a server exits within half a second).
const GONE_S: u16 = 15;
/// Time to delete the auxiliary objects, or a claim without a pod.
const BESIDE_S: u16 = 2;

const STATEFUL_SET: &str = "StatefulSet";

/// Plans a deletion. With `volumes`, the data is deleted too.
pub fn plan(s: &Situation<'_>, volumes: bool) -> Plan {
    let mut guards = conditions(s);
    let claims = claims(s);
    guards.extend(guards::clients(s));
    guards.extend(data(s, volumes, &claims));
    let rehearsed = rehearse(s, volumes, &claims).end();
    Plan::new(s, Intent::Delete { volumes }, guards, rehearsed)
}

/// Returns the reason why the ensemble can't be deleted, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let several = several(s).map(|objects| Guard::blocks(GuardFact::SeveralObjects { objects }));
    let unfit = guards::owners_well(s, OwnerTrouble::blocks_deletion);
    [guards::managed_by_other(s), several, may].into_iter().flatten().chain(unfit).chain(guards::no_other_operation(s)).collect()
}

/// Checks that data is only deleted on request.
///
/// Without `volumes`, blocks if Kubernetes or an operator would delete the volumes anyway, or if the data isn't on a volume.
fn data(s: &Situation<'_>, volumes: bool, claims: &[String]) -> Vec<Guard> {
    if volumes {
        let deleted = (!claims.is_empty()).then(|| Guard::warns(GuardFact::VolumesDeleted { claims: claims.to_vec() }));
        return deleted.into_iter().collect();
    }
    if let Some(object) = s.volumes_go_by {
        return vec![Guard::blocks(GuardFact::VolumesNotKept { object: object.to_owned() })];
    }
    let is_declared = s.troubles.iter().any(|(trouble, _)| matches!(trouble, OwnerTrouble::EphemeralData { .. }));
    let mut guards = copies::guards(s, if is_declared { Ending::DeleteEphemeral } else { Ending::Delete });
    guards.extend(copies::kept(s, &guards));
    guards
}

/// Returns the members' claims, including those without data, and the claims left by former members.
fn claims(s: &Situation<'_>) -> Vec<String> {
    let of_members = s.status.members.iter().filter_map(|member| member.volume.as_ref()).map(|volume| &volume.claim);
    let beside = s.status.members.iter().flat_map(|member| &member.storage.beside);
    let mut claims: Vec<String> = of_members.chain(beside).chain(s.spare_claims()).cloned().collect();
    claims.sort_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    claims.dedup();
    claims
}

fn rehearse(s: &Situation<'_>, volumes: bool, claims: &[String]) -> Rehearsal {
    let mut thought = Rehearsal::of(s);
    let namespace = &s.status.name.namespace;
    let object = top(s);
    let title = format!("{} {namespace}/{}", object.kind, object.name);
    if let Some(finalizer) = s.idle_finalizer {
        thought.quiet(Step::RemoveFinalizer { object: object.clone(), finalizer: finalizer.to_owned() }, 1);
        let lines = vec![
            DiffLine::Same("metadata:".into()),
            DiffLine::Same("  finalizers:".into()),
            DiffLine::Removed(format!("    - {finalizer}")),
        ];
        thought.writes(title.clone(), lines);
    }
    thought.end_all(Step::DeleteObject { object, stateful_sets: stateful_sets(s) }, GONE_S);
    thought.writes(title, vec![DiffLine::Removed(format!("uid: {}", s.status.uid))]);
    if s.status.layout == Layout::Menagerie {
        thought.quiet(Step::DeleteBeside { secret: volumes }, BESIDE_S);
        let beside = ["ConfigMap", "Service", "PodDisruptionBudget"].into_iter().chain(volumes.then_some("Secret"));
        thought.writes(format!("{namespace}/{}", s.status.name.name), beside.map(|kind| DiffLine::Removed(kind.to_owned())).collect());
    }
    for claim in claims.iter().filter(|_| volumes) {
        thought.quiet(Step::DeleteVolume { claim: claim.clone() }, BESIDE_S);
        let line = DiffLine::Removed(format!("name: {claim}"));
        thought.writes(format!("PersistentVolumeClaim {namespace}/{claim}"), vec![line]);
    }
    thought
}

/// Returns the object that the user declares: the first in the owner chain that Menagerie reads.
fn top(s: &Situation<'_>) -> ObjectRef {
    let object = |layer: &Layer| ObjectRef { api_version: layer.api_version.clone(), kind: layer.kind.clone(), name: layer.name.clone() };
    let plain = || ObjectRef { api_version: "apps/v1".into(), kind: STATEFUL_SET.into(), name: s.stateful_set.to_owned() };
    s.status.chain.first().map_or_else(plain, object)
}

/// Returns the StatefulSets if the ensemble has several and they have no common owner.
fn several(s: &Situation<'_>) -> Option<Vec<String>> {
    let sets = stateful_sets(s);
    (s.status.driver == DriverKind::StatefulSet && sets.len() > 1).then(|| sets.iter().map(|set| format!("{STATEFUL_SET} {set}")).collect())
}

/// Returns the StatefulSets whose pods the deletion waits for.
fn stateful_sets(s: &Situation<'_>) -> Vec<String> {
    s.status.chain.iter().filter(|layer| layer.kind == STATEFUL_SET).map(|layer| layer.name.clone()).collect()
}

#[cfg(test)]
mod tests;
