//! Assembles ensembles from cached objects, without API requests. Finds the topmost supported
//! resource, gathers its objects by owner and name, and passes them to the driver.
//!
//! # Invariants
//!
//! - An ensemble is shown once, at the topmost object that a driver knows.

mod other_workloads;
mod services;

use std::{collections::HashMap, sync::Arc};

use k8s_openapi::{
    api::{
        apps::v1::{StatefulSet, StatefulSetSpec},
        core::v1::PersistentVolumeClaim,
    },
    apimachinery::pkg::util::intstr::IntOrString,
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Timestamp, ensemble::driver::DriverKind};

use super::{
    Cluster,
    driver::{self, EnsembleObjects, RelatedObjects, StatefulSetObjects},
    event_log::Stem,
    owners::OwnerObject,
    pod::{Pod, VolumeKind},
};

/// The number of ordinals that can belong to members, whose IDs go up to 255.
pub(crate) const MAX_ORDINALS: u16 = 256;

/// A chain of owners, topmost first, and the StatefulSets below it.
type OwnerTree = (Vec<OwnerObject>, Vec<Arc<StatefulSet>>);

impl Cluster {
    /// Returns all ensembles, built lazily so that the fleet is never in memory twice.
    ///
    /// Yields nothing until the custom resources have synced, because their StatefulSets would look
    /// foreign.
    pub fn observe_all(&self, now: Timestamp) -> impl Iterator<Item = ObservedEnsemble> {
        let (trees, others) = if self.objects.owners.is_synced() {
            (self.owner_trees(), self.other_workloads(now))
        } else {
            Default::default()
        };
        trees.into_iter().filter_map(move |tree| self.observe_tree(tree, now)).chain(others)
    }

    /// Returns the ensembles with this name. There are several only if different kinds of resource
    /// share it.
    pub fn observe(&self, namespace: &str, name: &str, now: Timestamp) -> Vec<ObservedEnsemble> {
        if !self.objects.owners.is_synced() {
            return Vec::new();
        }
        let owners = self
            .objects
            .owners
            .find_by_name(namespace, name)
            .into_iter()
            .filter(|owner| self.objects.owners.ancestors(&owner.metadata).is_empty());
        let owned = owners.map(|owner| self.tree_under(owner));
        let plain = self
            .stateful_set(namespace, name)
            .filter(|set| self.objects.owners.for_stateful_set(set).is_empty());
        let trees = owned.chain(plain.map(|set| (Vec::new(), vec![set])));
        trees
            .filter_map(|tree| self.observe_tree(tree, now))
            .chain(self.other_workloads_named(namespace, name, now))
            .collect()
    }

    /// Groups the StatefulSets by topmost owner in one pass, then adds the resources that have no
    /// StatefulSet.
    fn owner_trees(&self) -> Vec<OwnerTree> {
        let mut by_top: HashMap<String, OwnerTree> = HashMap::new();
        let mut trees = Vec::new();
        for set in self.all_stateful_sets() {
            let owners = self.objects.owners.for_stateful_set(&set);
            match owners.first().and_then(|top| top.metadata.uid.clone()) {
                Some(uid) => by_top.entry(uid).or_insert_with(|| (owners, Vec::new())).1.push(set),
                None => trees.push((Vec::new(), vec![set])),
            }
        }
        for owner in self.objects.owners.all() {
            let is_known = owner.metadata.uid.as_ref().is_some_and(|uid| by_top.contains_key(uid));
            if !is_known && self.objects.owners.ancestors(&owner.metadata).is_empty() {
                trees.push(self.tree_under(owner));
            }
        }
        trees.extend(by_top.into_values());
        trees
    }

    /// Collects the custom resources and StatefulSets below `top`.
    fn tree_under(&self, top: OwnerObject) -> OwnerTree {
        let namespace = top.metadata.namespace.clone().unwrap_or_default();
        let uid = top.metadata.uid.clone();
        let is_top =
            |owners: &[OwnerObject]| owners.first().is_some_and(|first| first.metadata.uid == uid);
        let mut sets: Vec<_> = self.objects.stateful_sets.in_namespace(&namespace);
        sets.retain(|set| {
            set.metadata.owner_references.is_some()
                && is_top(&self.objects.owners.for_stateful_set(set))
        });
        sets.sort_by(|a, b| a.metadata.name.cmp(&b.metadata.name));
        match sets.first() {
            Some(set) => (self.objects.owners.for_stateful_set(set), sets),
            None => {
                let name = top.metadata.name.clone().unwrap_or_default();
                let children = self.objects.owners.find_by_name(&namespace, &name).into_iter();
                let children = children
                    .filter(|owner| is_top(&self.objects.owners.ancestors(&owner.metadata)));
                (std::iter::once(top.clone()).chain(children).collect(), sets)
            }
        }
    }

    fn observe_tree(&self, (owners, sets): OwnerTree, now: Timestamp) -> Option<ObservedEnsemble> {
        let is_confirmed = owners.is_empty() && self.is_confirmed_zookeeper(sets.first()?);
        if owners.is_empty() && !is_confirmed {
            driver::recognise(sets.first()?)?;
        }
        let top = owners
            .first()
            .map(|owner| &owner.metadata)
            .or(sets.first().map(|set| &set.metadata))?;
        if self.objects.owners.is_orphaned(top) {
            return None;
        }
        let kind = owners.first().map_or(DriverKind::StatefulSet, |owner| owner.driver);
        let name = self.display_name(kind, top.namespace.as_deref()?, top.name.as_deref()?);
        let related = self.related_objects(&owners, &sets);
        let sets = sets.into_iter().filter_map(|set| self.gather(set)).collect();
        let observed = driver::observe(
            self.name(),
            &EnsembleObjects { name, owners, related, is_confirmed, sets },
            now,
        )?;
        Some(ObservedEnsemble { uid: self.ensemble_uid(&observed.uid), ..observed })
    }

    /// Returns the object's name. If a kind with higher precedence already uses it, appends the
    /// driver after a separator that no Kubernetes name contains.
    fn display_name(&self, kind: DriverKind, namespace: &str, name: &str) -> String {
        let is_taken = self.objects.owners.find_by_name(namespace, name).into_iter().any(|owner| {
            owner.driver < kind
                && self.objects.owners.ancestors(&owner.metadata).is_empty()
                && !self.owns_set_named(&owner, name)
        });
        if is_taken { kind.qualified_name(name) } else { name.to_owned() }
    }

    /// Returns whether `owner` owns the StatefulSet with this name, which makes the two one
    /// ensemble.
    fn owns_set_named(&self, owner: &OwnerObject, name: &str) -> bool {
        let namespace = owner.metadata.namespace.as_deref().unwrap_or_default();
        let set = self.objects.stateful_sets.find(namespace, name);
        set.is_some_and(|set| {
            self.objects
                .owners
                .for_stateful_set(&set)
                .iter()
                .any(|ancestor| ancestor.metadata.uid == owner.metadata.uid)
        })
    }

    fn gather(&self, stateful_set: Arc<StatefulSet>) -> Option<StatefulSetObjects> {
        let namespace = stateful_set.metadata.namespace.clone()?;
        let name = stateful_set.metadata.name.clone()?;
        let spec = stateful_set.spec.as_ref()?;
        let start = spec
            .ordinals
            .as_ref()
            .and_then(|o| o.start)
            .and_then(|start| u16::try_from(start).ok())
            .unwrap_or_default();
        let end = start.saturating_add(MAX_ORDINALS);
        let templates = spec
            .volume_claim_templates
            .iter()
            .flatten()
            .filter_map(|claim| claim.metadata.name.as_deref());
        let stems: Vec<String> = templates.map(|template| format!("{template}-{name}")).collect();

        let mut pods = self.objects.pods.numbered(&namespace, &name, end);
        self.attach_to_stand_in(&stateful_set, &mut pods);
        let mut claims: Vec<_> = stems
            .iter()
            .flat_map(|stem| self.objects.claims.numbered(&namespace, stem, end))
            .collect();
        let named_claims = self.named_claims(spec, &namespace, &pods);
        claims.extend(
            named_claims
                .into_iter()
                .filter(|claim| !stems.iter().any(|stem| is_from_template(claim, stem))),
        );
        let mut event_stems =
            vec![Stem { namespace: namespace.clone(), is_claim: false, name: name.clone() }];
        event_stems.extend(stems.iter().map(|stem| Stem {
            namespace: namespace.clone(),
            is_claim: true,
            name: stem.clone(),
        }));
        let events = self.objects.events.newest(&event_stems);
        let (services, pod_services) = self.services(&stateful_set, &namespace, &pods);
        let shared_services = self.shared_services(&stateful_set, &namespace, &services);
        Some(StatefulSetObjects {
            stateful_set,
            pods,
            claims,
            services,
            pod_services,
            shared_services,
            events,
        })
    }

    /// Returns the claims that the template or a pod references directly.
    fn named_claims(
        &self,
        spec: &StatefulSetSpec,
        namespace: &str,
        pods: &[Arc<Pod>],
    ) -> Vec<Arc<PersistentVolumeClaim>> {
        let template_volumes = spec
            .template
            .spec
            .iter()
            .flat_map(|pod| pod.volumes.iter().flatten().map(VolumeKind::from_volume));
        let pod_volumes =
            pods.iter().flat_map(|pod| pod.spec.volumes.iter().map(|volume| volume.kind.clone()));
        let mut names: Vec<String> =
            template_volumes.chain(pod_volumes).filter_map(VolumeKind::into_claim).collect();
        names.sort_unstable();
        names.dedup();
        names.iter().filter_map(|name| self.objects.claims.find(namespace, name)).collect()
    }

    /// Looks up objects outside the ownership chain: the package and the PodDisruptionBudget.
    fn related_objects(&self, owners: &[OwnerObject], sets: &[Arc<StatefulSet>]) -> RelatedObjects {
        let top = owners.first().filter(|top| top.driver == DriverKind::OpenSaola);
        let meta = sets.first().map(|set| &set.metadata);
        let budget = meta.and_then(|meta| {
            self.objects.budgets.find(meta.namespace.as_deref()?, meta.name.as_deref()?)
        });
        let max = budget.and_then(|budget| budget.spec.as_ref()?.max_unavailable.clone());
        RelatedObjects {
            missing_package: top.and_then(|top| self.missing_package(&top.metadata)),
            max_unavailable: max.map(|max| match max {
                IntOrString::Int(max) => max.to_string(),
                IntOrString::String(max) => max,
            }),
        }
    }
}

/// Returns whether the claim's name matches a claim template.
fn is_from_template(claim: &PersistentVolumeClaim, stem: &str) -> bool {
    let ordinal =
        claim.metadata.name.as_deref().and_then(|name| name.strip_prefix(stem)?.strip_prefix('-'));
    ordinal.is_some_and(|ordinal| ordinal.parse::<u16>().is_ok())
}
