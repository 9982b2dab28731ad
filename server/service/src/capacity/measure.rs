//! Measures ensembles from the watch caches: their size now, and after a change.

use menagerie_core::observed::{ObservedEnsemble, ObservedMember};
use menagerie_model::{
    EnsembleName,
    access::Scope,
    action::create::CreateSpec,
    capacity::{Allocation, Allocations},
    ensemble::member::Volume,
    kubernetes::quantity::Quantity,
    plan::{Growth, Plan, Step},
};

use crate::Services;

impl Services {
    /// Returns the sizes of the ensembles in a scope, and of the volumes that deleted ones have left.
    pub(super) fn observed_allocations(&self, scope: &Scope) -> Allocations {
        let ensembles = self.state.all_observed().into_iter().filter(|observed| scope.covers(&observed.name));
        let ensembles = ensembles.map(|observed| (observed.name.clone(), self.current_allocation(&observed)));
        let clusters = self.clusters.iter().filter(|cluster| includes_cluster(scope, cluster.name()));
        let kept = clusters.flat_map(|cluster| cluster.retained_volumes()).filter(|kept| scope.covers(&kept.ensemble));
        let kept = kept.map(|kept| (kept.ensemble, Allocation { storage_bytes: total_bytes(&kept.volumes), ..Allocation::default() }));
        Allocations::default().with(ensembles).with(kept)
    }

    /// Returns whether every cluster of the scope is listed and reachable.
    pub(super) fn is_usage_current(&self, scope: &Scope) -> bool {
        let mut clusters = self.clusters.iter().filter(|cluster| includes_cluster(scope, cluster.name()));
        let is_complete = *scope != Scope::Everything || self.clusters.is_complete();
        is_complete && clusters.all(|cluster| self.state.is_listed(cluster.name()) && cluster.unreachable_since().is_none())
    }

    /// Returns the ensemble's size after the plan, or `None` if nothing grows.
    pub(super) fn grown_allocation(&self, plan: &Plan) -> Option<Allocation> {
        let (members, changes) = match plan.intent.requirements().growth {
            Growth::None => return None,
            Growth::NewEnsemble(spec) => return Some(self.new_allocation(&plan.ensemble, spec)),
            Growth::Volumes => return self.expanded_allocation(plan),
            Growth::Members(members) => (Some(members), [].as_slice()),
            Growth::Pods(changes) => (None, changes),
        };
        let observed = self.state.observed(&plan.ensemble)?;
        let current = self.current_allocation(&observed);
        let members = members.unwrap_or_else(|| member_count(&observed));
        let target = Allocation::new(members, &observed.requirements.clone().with_changes(changes), self.storage_at(&observed, members));
        (current.union(target) != current).then_some(target)
    }

    fn expanded_allocation(&self, plan: &Plan) -> Option<Allocation> {
        let Step::ExpandClaims { claims, storage } = &plan.steps.first()?.step else { return None };
        let name = &plan.ensemble;
        let wanted = Quantity::parse(storage)?.units();
        let added = claims.iter().map(|claim| wanted.saturating_sub(self.claimed_bytes(name, &claim.name))).fold(0, u64::saturating_add);
        let current = self.current_allocation(&*self.state.observed(name)?);
        (added > 0).then(|| Allocation { storage_bytes: current.storage_bytes.saturating_add(added), ..current })
    }

    /// Reused volumes keep their size, whatever the spec asks for.
    fn new_allocation(&self, name: &EnsembleName, spec: &CreateSpec) -> Allocation {
        let allocation = Allocation::of_spec(spec);
        let reused =
            self.clusters.find(&name.cluster).filter(|_| spec.reuses_volumes).and_then(|cluster| cluster.retained_volumes_for(name));
        reused.map_or(allocation, |reused| Allocation { storage_bytes: total_bytes(&reused.volumes), ..allocation })
    }

    fn current_allocation(&self, observed: &ObservedEnsemble) -> Allocation {
        let members = member_count(observed);
        Allocation::new(members, &observed.requirements, self.storage_at(observed, members))
    }

    /// Returns the storage of the ensemble with this many members. A member that finds no volume gets as much as the largest one has.
    fn storage_at(&self, observed: &ObservedEnsemble, members: u16) -> u64 {
        let spare = &observed.spare_volumes;
        // The volumes of a pod that is being scaled away are already among the spare ones.
        let staying = observed.members.iter().filter(|member| spare.iter().all(|spare| spare.pod != member.pod));
        let sizes: Vec<u64> = staying.map(|member| self.member_storage(&observed.name, member)).filter(|bytes| *bytes > 0).collect();
        let reused = (1..=members).filter(|size| spare.iter().any(|spare| spare.members == Some(*size) && !spare.volume.deleting)).count();
        let missing = usize::from(members).saturating_sub(sizes.len() + reused);
        let added = sizes.iter().max().map_or(0, |largest| largest.saturating_mul(missing as u64));
        sizes.into_iter().chain([added, total_bytes(spare.iter().map(|spare| &spare.volume))]).fold(0, u64::saturating_add)
    }

    fn member_storage(&self, name: &EnsembleName, member: &ObservedMember) -> u64 {
        let data = member.volume.as_ref().map_or(0, |volume| self.claimed_bytes(name, &volume.claim).max(total_bytes([volume])));
        member.mounts.other_claims.iter().map(|claim| self.claimed_bytes(name, claim)).fold(data, u64::saturating_add)
    }

    fn claimed_bytes(&self, name: &EnsembleName, claim: &str) -> u64 {
        self.clusters.find(&name.cluster).and_then(|cluster| cluster.claimed_bytes(&name.namespace, claim)).unwrap_or_default()
    }
}

/// Returns the most members that are declared anywhere. An operator may not have caught up, and a stopped ensemble may start at any time.
fn member_count(observed: &ObservedEnsemble) -> u16 {
    let declared = observed.size.as_ref().and_then(|size| size.declared);
    let stopped = observed.stopped.as_ref().map(|stopped| stopped.members);
    declared.max(stopped).unwrap_or_default().max(observed.replicas)
}

fn total_bytes<'a>(volumes: impl IntoIterator<Item = &'a Volume>) -> u64 {
    volumes.into_iter().filter_map(|volume| Quantity::parse(volume.size.as_deref()?)).map(Quantity::units).fold(0, u64::saturating_add)
}

fn includes_cluster(scope: &Scope, cluster: &str) -> bool {
    let [named, ..] = scope.parts();
    named.is_none_or(|named| named == cluster)
}
