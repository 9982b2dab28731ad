//! Measures ensembles from the watch caches: their size now, and after a change.

use menagerie_core::observed::{ObservedEnsemble, ObservedMember};
use menagerie_model::{
    EnsembleKind, EnsembleName,
    access::Scope,
    actions::create::CreateSpec,
    ensemble::member::Volume,
    kubernetes::quantity::Quantity,
    plan::{Plan, Step},
    self_service::{
        capacity::{Allocation, Allocations},
        requirements::Growth,
    },
};

use crate::self_service::PolicyService;

impl PolicyService {
    /// Returns the sizes of the ensembles in a scope, and of the volumes that deleted ones have
    /// left.
    pub(super) fn observed_allocations(&self, scope: &Scope) -> Allocations {
        let ensembles = self.state.all_observed().into_iter().filter(|observed| {
            scope.covers(&observed.name) && counts_against_ceilings(&observed.name)
        });
        let ensembles =
            ensembles.map(|observed| (observed.name.clone(), self.current_allocation(&observed)));
        let clusters =
            self.clusters.iter().filter(|cluster| includes_cluster(scope, cluster.name()));
        let kept = clusters
            .flat_map(|cluster| cluster.retained_volumes())
            .filter(|kept| scope.covers(&kept.ensemble));
        let kept = kept.map(|kept| {
            let storage_bytes = total_bytes(&kept.volumes);
            (kept.ensemble, Allocation { storage_bytes, ..Allocation::default() })
        });
        Allocations::default().with(ensembles).with(kept)
    }

    /// Returns whether every cluster of the scope is listed and reachable.
    pub(super) fn is_usage_current(&self, scope: &Scope) -> bool {
        let mut clusters =
            self.clusters.iter().filter(|cluster| includes_cluster(scope, cluster.name()));
        let is_complete = *scope != Scope::Everything || self.clusters.is_complete();
        is_complete
            && clusters.all(|cluster| {
                self.state.is_listed(cluster.name()) && cluster.unreachable_since().is_none()
            })
    }

    /// Returns the ensemble's size after the plan, or `None` if nothing grows.
    pub(in crate::self_service) fn grown_allocation(&self, plan: &Plan) -> Option<Allocation> {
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
        let target = Allocation::new(
            members,
            &observed.requirements.clone().with_changes(changes),
            self.storage_at(&observed, members),
        );
        (current.union(target) != current).then_some(target)
    }

    fn expanded_allocation(&self, plan: &Plan) -> Option<Allocation> {
        let Step::ExpandClaims { claims, storage } = &plan.steps.first()?.step else { return None };
        let name = &plan.ensemble;
        let wanted = Quantity::parse(storage)?.units();
        let observed = self.state.observed(name)?;
        let template = self.template_bytes(&observed).unwrap_or(0);
        let added_to = |claim: &str| {
            // What a member lacks of its templates' size is counted already.
            let owner = observed.members.iter().find(|member| has_claim(member, claim));
            let counted = owner
                .map_or(0, |member| template.saturating_sub(self.member_storage(name, member)));
            wanted.saturating_sub(self.claimed_bytes(name, claim)).saturating_sub(counted)
        };
        let added = claims.iter().map(|claim| added_to(&claim.name)).fold(0, u64::saturating_add);
        let current = self.current_allocation(&observed);
        (added > 0).then(|| Allocation {
            storage_bytes: current.storage_bytes.saturating_add(added),
            ..current
        })
    }

    /// A reused volume keeps its size, but one that replaces it gets the spec's. The larger counts.
    fn new_allocation(&self, name: &EnsembleName, spec: &CreateSpec) -> Allocation {
        let allocation = Allocation::of_spec(spec);
        let reused = if spec.reuses_volumes {
            self.clusters.find(&name.cluster).and_then(|cluster| cluster.retained_volumes_for(name))
        } else {
            None
        };
        let Some(reused) = reused else { return allocation };
        let template = allocation.storage_bytes / u64::from(spec.replicas().max(1));
        let mounted = reused.volumes.iter().take(spec.replicas().into());
        let added = mounted.map(|volume| template.saturating_sub(total_bytes([volume])));
        Allocation {
            storage_bytes: added.fold(total_bytes(&reused.volumes), u64::saturating_add),
            ..allocation
        }
    }

    fn current_allocation(&self, observed: &ObservedEnsemble) -> Allocation {
        let members = member_count(observed);
        Allocation::new(members, &observed.requirements, self.storage_at(observed, members))
    }

    /// Returns the storage of the ensemble with this many members.
    ///
    /// Each member counts at least as much as the claim templates, which decide the size of a new
    /// or a replaced volume. Without templates, a member that finds no volume counts as much as the
    /// largest one.
    fn storage_at(&self, observed: &ObservedEnsemble, members: u16) -> u64 {
        let spare = &observed.spare_volumes;
        // The volumes of a pod that is being scaled away are already among the spare ones.
        let staying = observed
            .members
            .iter()
            .filter(|member| spare.iter().all(|spare| spare.pod != member.pod));
        let sizes: Vec<u64> = staying
            .map(|member| self.member_storage(&observed.name, member))
            .filter(|bytes| *bytes > 0)
            .collect();
        let reused: Vec<u64> = (1..=members)
            .map(|size| spare_bytes_at(observed, size))
            .filter(|bytes| *bytes > 0)
            .collect();
        let missing = usize::from(members).saturating_sub(sizes.len() + reused.len());
        let template = self.template_bytes(observed);
        let added =
            template.or(sizes.iter().max().copied()).unwrap_or(0).saturating_mul(missing as u64);
        let below_template =
            sizes.iter().chain(&reused).map(|bytes| template.unwrap_or(0).saturating_sub(*bytes));
        let in_spare = total_bytes(spare.iter().map(|spare| &spare.volume));
        sizes
            .iter()
            .copied()
            .chain(below_template)
            .chain([added, in_spare])
            .fold(0, u64::saturating_add)
    }

    fn template_bytes(&self, observed: &ObservedEnsemble) -> Option<u64> {
        let name = &observed.name;
        self.clusters
            .find(&name.cluster)?
            .template_bytes(&name.namespace, observed.stateful_set.as_deref()?)
    }

    fn member_storage(&self, name: &EnsembleName, member: &ObservedMember) -> u64 {
        let data = member
            .volume
            .as_ref()
            .map_or(0, |volume| self.claimed_bytes(name, &volume.claim).max(total_bytes([volume])));
        member
            .mounts
            .other_claims
            .iter()
            .map(|claim| self.claimed_bytes(name, claim))
            .fold(data, u64::saturating_add)
    }

    fn claimed_bytes(&self, name: &EnsembleName, claim: &str) -> u64 {
        self.clusters
            .find(&name.cluster)
            .and_then(|cluster| cluster.claimed_bytes(&name.namespace, claim))
            .unwrap_or_default()
    }
}

/// Returns the most members that are declared anywhere. An operator may not have caught up, and a
/// stopped ensemble may start at any time.
fn member_count(observed: &ObservedEnsemble) -> u16 {
    let declared = observed.size.as_ref().and_then(|size| size.declared);
    let stopped = observed.stopped.as_ref().map(|stopped| stopped.members);
    declared.max(stopped).unwrap_or_default().max(observed.replicas)
}

fn has_claim(member: &ObservedMember, claim: &str) -> bool {
    member
        .volume
        .iter()
        .map(|volume| &volume.claim)
        .chain(&member.mounts.other_claims)
        .any(|own| own == claim)
}

fn total_bytes<'a>(volumes: impl IntoIterator<Item = &'a Volume>) -> u64 {
    volumes
        .into_iter()
        .filter_map(|volume| Quantity::parse(volume.size.as_deref()?))
        .map(Quantity::units)
        .fold(0, u64::saturating_add)
}

fn includes_cluster(scope: &Scope, cluster: &str) -> bool {
    let [named, ..] = scope.parts();
    named.is_none_or(|named| named == cluster)
}

fn counts_against_ceilings(name: &EnsembleName) -> bool {
    match name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => true,
        EnsembleKind::ByAddress => false,
    }
}

/// Returns the size of the spare volumes that the member which makes up this size would reuse.
fn spare_bytes_at(observed: &ObservedEnsemble, size: u16) -> u64 {
    let reusable = observed
        .spare_volumes
        .iter()
        .filter(|spare| spare.members == Some(size) && !spare.volume.deleting);
    total_bytes(reusable.map(|spare| &spare.volume))
}
