//! Assembles ensembles from cached objects, without API requests. Finds the topmost supported resource, gathers its objects by owner and
//! name, and passes them to the driver.

mod beside;
mod loose;
mod services;

use std::{collections::HashMap, sync::Arc};

use k8s_openapi::api::{
    apps::v1::{StatefulSet, StatefulSetSpec},
    core::v1::PersistentVolumeClaim,
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Timestamp, ensemble::driver::DriverKind};

use super::{
    Cluster,
    driver::{self, Gathered, GatheredSet},
    event_log::Stem,
    owners::OwnerObject,
    pod::{Pod, VolumeKind},
};

/// The number of ordinals to look up by name. Member IDs go up to 255, and lookups are cheaper than scanning every pod in the cluster.
const ORDINALS: u16 = 256;

/// A chain of owners, topmost first, and the StatefulSets below it.
type Family = (Vec<OwnerObject>, Vec<Arc<StatefulSet>>);

impl Cluster {
    /// Returns all ensembles, built lazily so that the fleet is never in memory twice.
    ///
    /// Yields nothing until the custom resources have synced, because their StatefulSets would look foreign.
    pub fn observe_all(&self, now: Timestamp) -> impl Iterator<Item = ObservedEnsemble> {
        let (families, loose) = if self.objects.owners.settled() { (self.families(), self.loose(now)) } else { Default::default() };
        families.into_iter().filter_map(move |family| self.observed(family, now)).chain(loose)
    }

    /// Returns the ensembles with this name. There are several only if different kinds of resource share it.
    pub fn observe(&self, namespace: &str, name: &str, now: Timestamp) -> Vec<ObservedEnsemble> {
        if !self.objects.owners.settled() {
            return Vec::new();
        }
        let owners =
            self.objects.owners.named(namespace, name).into_iter().filter(|owner| self.objects.owners.above(&owner.metadata).is_empty());
        let owned = owners.map(|owner| self.family_under(owner));
        let plain = self.objects.stateful_sets.find(namespace, name).filter(|set| self.objects.owners.of_set(set).is_empty());
        let families = owned.chain(plain.map(|set| (Vec::new(), vec![set])));
        families.filter_map(|family| self.observed(family, now)).chain(self.loose_named(namespace, name, now)).collect()
    }

    /// Groups the StatefulSets by topmost owner in one pass, then adds the resources that have no StatefulSet.
    fn families(&self) -> Vec<Family> {
        let mut by_top: HashMap<String, Family> = HashMap::new();
        let mut families = Vec::new();
        for set in self.objects.stateful_sets.all() {
            let owners = self.objects.owners.of_set(&set);
            match owners.first().and_then(|top| top.metadata.uid.clone()) {
                Some(uid) => by_top.entry(uid).or_insert_with(|| (owners, Vec::new())).1.push(set),
                None => families.push((Vec::new(), vec![set])),
            }
        }
        for owner in self.objects.owners.all() {
            let known = owner.metadata.uid.as_ref().is_some_and(|uid| by_top.contains_key(uid));
            if !known && self.objects.owners.above(&owner.metadata).is_empty() {
                families.push(self.family_under(owner));
            }
        }
        families.extend(by_top.into_values());
        families
    }

    /// Collects the custom resources and StatefulSets below `top`.
    fn family_under(&self, top: OwnerObject) -> Family {
        let namespace = top.metadata.namespace.clone().unwrap_or_default();
        let uid = top.metadata.uid.clone();
        let is_top = |owners: &[OwnerObject]| owners.first().is_some_and(|first| first.metadata.uid == uid);
        let mut sets: Vec<_> = self.objects.stateful_sets.within(&namespace);
        sets.retain(|set| set.metadata.owner_references.is_some() && is_top(&self.objects.owners.of_set(set)));
        sets.sort_by(|a, b| a.metadata.name.cmp(&b.metadata.name));
        match sets.first() {
            Some(set) => (self.objects.owners.of_set(set), sets),
            None => {
                let name = top.metadata.name.clone().unwrap_or_default();
                let below = self.objects.owners.named(&namespace, &name).into_iter();
                let below = below.filter(|owner| is_top(&self.objects.owners.above(&owner.metadata)));
                (std::iter::once(top.clone()).chain(below).collect(), sets)
            }
        }
    }

    fn observed(&self, (owners, sets): Family, now: Timestamp) -> Option<ObservedEnsemble> {
        let says_so = owners.is_empty() && self.says_zookeeper(sets.first()?);
        if owners.is_empty() && !says_so {
            driver::recognise(sets.first()?)?;
        }
        let top = owners.first().map(|owner| &owner.metadata).or(sets.first().map(|set| &set.metadata))?;
        if self.objects.owners.is_bereft(top) {
            return None;
        }
        let kind = owners.first().map_or(DriverKind::StatefulSet, |owner| owner.driver);
        let name = self.name_of(kind, top.namespace.as_deref()?, top.name.as_deref()?);
        let beside = self.beside(&owners, &sets);
        let sets = sets.into_iter().filter_map(|set| self.gather(set)).collect();
        driver::observe(self.name(), &Gathered { name, owners, beside, says_so, sets }, now)
    }

    /// Returns the object's name. If a kind with higher precedence already uses it, appends the driver after a separator that no Kubernetes
    /// name contains.
    fn name_of(&self, kind: DriverKind, namespace: &str, name: &str) -> String {
        let earlier = self.objects.owners.named(namespace, name).into_iter().any(|owner| {
            owner.driver < kind && self.objects.owners.above(&owner.metadata).is_empty() && !self.owns_set_named(&owner, name)
        });
        if earlier { kind.set_apart(name) } else { name.to_owned() }
    }

    /// Returns whether `owner` owns the StatefulSet with this name, which makes the two one ensemble.
    fn owns_set_named(&self, owner: &OwnerObject, name: &str) -> bool {
        let namespace = owner.metadata.namespace.as_deref().unwrap_or_default();
        let set = self.objects.stateful_sets.find(namespace, name);
        set.is_some_and(|set| self.objects.owners.of_set(&set).iter().any(|above| above.metadata.uid == owner.metadata.uid))
    }

    fn gather(&self, stateful_set: Arc<StatefulSet>) -> Option<GatheredSet> {
        let namespace = stateful_set.metadata.namespace.clone()?;
        let name = stateful_set.metadata.name.clone()?;
        let spec = stateful_set.spec.as_ref()?;
        let start = spec.ordinals.as_ref().and_then(|o| o.start).and_then(|start| u16::try_from(start).ok()).unwrap_or_default();
        let ordinals = || 0..start.saturating_add(ORDINALS);
        let templates = spec.volume_claim_templates.iter().flatten().filter_map(|claim| claim.metadata.name.as_deref());
        let stems: Vec<String> = templates.map(|template| format!("{template}-{name}")).collect();
        let named = |stem: &str, ordinal: u16| format!("{stem}-{ordinal}");

        let pods = ordinals().filter_map(|i| self.objects.pods.find(&namespace, &named(&name, i))).collect::<Vec<_>>();
        let claim = |stem: &String, i| self.objects.claims.find(&namespace, &named(stem, i));
        let mut claims: Vec<_> = stems.iter().flat_map(|stem| ordinals().filter_map(move |i| claim(stem, i))).collect();
        let named_claims = self.named_claims(spec, &namespace, &pods);
        claims.extend(named_claims.into_iter().filter(|claim| !stems.iter().any(|stem| is_of(claim, stem))));
        let mut log = vec![Stem { namespace: namespace.clone(), claim: false, name: name.clone() }];
        log.extend(stems.iter().map(|stem| Stem { namespace: namespace.clone(), claim: true, name: stem.clone() }));
        let events = self.objects.events.newest(&log);
        let (services, own_services) = self.services(&stateful_set, &namespace, &pods);
        let shared_services = self.shared(&stateful_set, &namespace, &services);
        Some(GatheredSet { stateful_set, pods, claims, services, own_services, shared_services, events })
    }

    /// Returns the claims that the template or a pod references directly.
    fn named_claims(&self, spec: &StatefulSetSpec, namespace: &str, pods: &[Arc<Pod>]) -> Vec<Arc<PersistentVolumeClaim>> {
        let of_template = spec.template.spec.iter().flat_map(|pod| pod.volumes.iter().flatten().map(VolumeKind::of));
        let of_pods = pods.iter().flat_map(|pod| pod.spec.volumes.iter().map(|volume| volume.kind.clone()));
        let mut names: Vec<String> = of_template.chain(of_pods).filter_map(VolumeKind::claim).collect();
        names.sort_unstable();
        names.dedup();
        names.iter().filter_map(|name| self.objects.claims.find(namespace, name)).collect()
    }
}

/// Returns whether the claim's name matches a claim template.
fn is_of(claim: &PersistentVolumeClaim, stem: &str) -> bool {
    let ordinal = claim.metadata.name.as_deref().and_then(|name| name.strip_prefix(stem)?.strip_prefix('-'));
    ordinal.is_some_and(|ordinal| ordinal.parse::<u16>().is_ok())
}
