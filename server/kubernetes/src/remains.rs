//! ZooKeeper objects outside the listed ensembles: volumes retained after a deletion, and StatefulSets that are opted out or unconfirmed.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::core::v1::PersistentVolumeClaim;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_model::{EnsembleName, Timestamp, action::create::KeptVolumes};
use serde_json::json;

use super::{Cluster, WriteError, driver, left_behind::INSTANCE, mark, write::within};

/// An ensemble's namespace and name, and whether an operator created its volumes.
type Whose = (String, String, bool);
/// Claims with their ordinals.
type Claims = Vec<(u16, Arc<PersistentVolumeClaim>)>;

/// A StatefulSet that might run ZooKeeper but isn't listed as an ensemble.
pub struct Unshown {
    pub name: EnsembleName,
    pub image: Option<String>,
    /// Whether a user has labelled it as not ZooKeeper.
    pub is_labelled: bool,
}

impl Cluster {
    /// Returns the volumes of deleted ensembles.
    pub fn kept_volumes(&self) -> Vec<KeptVolumes> {
        let mut found: BTreeMap<Whose, Claims> = BTreeMap::new();
        for claim in self.objects.claims.all() {
            if let Some((key, ordinal)) = owner(&claim) {
                found.entry(key).or_default().push((ordinal, claim));
            }
        }
        let is_gone = |space: &str, base: &str| {
            self.objects.stateful_sets.find(space, base).is_none() && self.objects.owners.named(space, base).is_empty()
        };
        let found = found.into_iter().filter(|((space, base, _), _)| is_gone(space, base));
        found.map(|((space, base, by_operator), claims)| kept(EnsembleName::new(self.name(), space, base), by_operator, claims)).collect()
    }

    pub fn kept_of(&self, name: &EnsembleName) -> Option<KeptVolumes> {
        self.kept_volumes().into_iter().find(|kept| kept.ensemble == *name)
    }

    /// Returns the StatefulSets that a user has opted out, and the candidates that no probe has confirmed.
    pub fn unshown(&self) -> Vec<Unshown> {
        let sets = self.objects.stateful_sets.all().into_iter().filter(|set| self.objects.owners.of_set(set).is_empty());
        let unshown = |set: Arc<k8s_openapi::api::apps::v1::StatefulSet>| {
            let is_labelled = driver::is_refused(&set);
            let (_, container) = driver::doubt(&set).filter(|_| !self.says_zookeeper(&set)).unwrap_or_default();
            let name = EnsembleName::new(self.name(), set.metadata.namespace.clone()?, set.metadata.name.clone()?);
            let image = container.and_then(|container| container.image.clone());
            (is_labelled || container.is_some()).then_some(Unshown { name, image, is_labelled })
        };
        sets.filter_map(unshown).collect()
    }

    /// Labels a StatefulSet as an ensemble or not, which overrides recognition.
    pub async fn declare(&self, namespace: &str, stateful_set: &str, is_ensemble: bool) -> Result<(), WriteError> {
        let sets: Api<k8s_openapi::api::apps::v1::StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let patch = json!({"metadata": {"labels": {mark::IS_ZOOKEEPER: is_ensemble.to_string()}}});
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        within(format!("StatefulSet {stateful_set}"), sets.patch_metadata(stateful_set, &params, &Patch::Merge(&patch))).await.map(drop)
    }
}

fn kept(ensemble: EnsembleName, by_operator: bool, mut claims: Claims) -> KeptVolumes {
    claims.sort_by_key(|(ordinal, _)| *ordinal);
    let made = claims.iter().filter_map(|(_, claim)| claim.metadata.creation_timestamp.as_ref()).map(|at| at.0.as_millisecond()).min();
    let volumes = claims.iter().filter_map(|(_, claim)| driver::volume_of(claim)).collect();
    KeptVolumes { ensemble, volumes, made: made.map(Timestamp::from_ms), by_operator, last_size: None }
}

/// Identifies a claim's ensemble and ordinal from its name and labels.
///
/// Kubernetes copies the StatefulSet's selector labels to its claims, and the pravega operator adds its resource's name and UID.
fn owner(claim: &PersistentVolumeClaim) -> Option<(Whose, u16)> {
    let (name, labels) = (claim.metadata.name.as_deref()?, claim.metadata.labels.as_ref()?);
    let (base, ordinal) = name.strip_prefix("data-")?.rsplit_once('-')?;
    let is = |key: &str, value: &str| labels.get(key).is_some_and(|label| label == value);
    let by_operator = is("app", base) && labels.contains_key("uid");
    let is_known = by_operator || is("app.kubernetes.io/name", "zookeeper") && is(INSTANCE, base);
    let place = ((claim.metadata.namespace.clone()?, base.to_owned(), by_operator), ordinal.parse().ok()?);
    (is_known && claim.metadata.deletion_timestamp.is_none()).then_some(place)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn claim(name: &str, labels: &[(&str, &str)]) -> PersistentVolumeClaim {
        let labels: BTreeMap<_, _> = labels.iter().copied().collect();
        serde_json::from_value(json!({"metadata": {"name": name, "namespace": "prod", "labels": labels}})).unwrap()
    }

    #[test]
    fn claim_owner_is_derived_from_labels() {
        let found = |name, labels: &[(&str, &str)]| {
            owner(&claim(name, labels)).map(|((_, base, by_operator), ordinal)| (base, by_operator, ordinal))
        };
        let ours = [("app.kubernetes.io/name", "zookeeper"), (INSTANCE, "zk-orders")];
        assert_eq!(found("data-zk-orders-2", &ours), Some(("zk-orders".into(), false, 2)));
        assert_eq!(found("data-zk-events-0", &[("app", "zk-events"), ("uid", "7")]), Some(("zk-events".into(), true, 0)));
        assert_eq!(
            found("data-shop-zookeeper-0", &[("app.kubernetes.io/name", "zookeeper"), (INSTANCE, "shop")]),
            None,
            "a chart's naming scheme isn't recognised"
        );
        assert_eq!(found("data-kafka-0", &[("app.kubernetes.io/name", "kafka"), (INSTANCE, "kafka")]), None);
        assert_eq!(found("data-zk", &ours), None);
    }
}
