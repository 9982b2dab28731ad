//! ZooKeeper objects outside the listed ensembles: volumes retained after a deletion, and
//! StatefulSets that are opted out or unconfirmed.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::PersistentVolumeClaim};
use kube::{Api, api::Patch};
use menagerie_model::{EnsembleName, Timestamp, actions::create::RetainedVolumes};
use serde_json::json;

use super::{
    Cluster, WriteError, driver, gather::MAX_ORDINALS, leftovers::INSTANCE, mark,
    write::with_timeout,
};
use crate::write::patch_params;

/// The ensemble that a claim was made for.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct OwnerKey {
    namespace: String,
    name: String,
    /// Whether an operator created its volumes.
    by_operator: bool,
}

/// Claims with their ordinals.
type Claims = Vec<(u16, Arc<PersistentVolumeClaim>)>;

/// A StatefulSet that might run ZooKeeper but isn't listed as an ensemble.
pub struct HiddenStatefulSet {
    pub name: EnsembleName,
    pub image: Option<String>,
    /// Whether a user has labelled it as not ZooKeeper.
    pub is_opted_out: bool,
}

impl Cluster {
    /// Returns the volumes of deleted ensembles.
    pub fn retained_volumes(&self) -> Vec<RetainedVolumes> {
        let mut by_owner: BTreeMap<OwnerKey, Claims> = BTreeMap::new();
        for claim in self.objects.claims.all() {
            if let Some((key, ordinal)) = claim_owner(&claim) {
                by_owner.entry(key).or_default().push((ordinal, claim));
            }
        }
        let mut retained = Vec::new();
        for (owner, claims) in by_owner {
            if self.is_deleted(&owner.namespace, &owner.name) {
                let ensemble = EnsembleName::new(self.name(), owner.namespace, owner.name);
                retained.push(summarise_claims(ensemble, owner.by_operator, claims));
            }
        }
        retained
    }

    /// Returns whether no ensemble of this name is left. After `kubectl delete --cascade=orphan`,
    /// its pods still run on their volumes.
    pub(crate) fn is_deleted(&self, namespace: &str, name: &str) -> bool {
        if self.stateful_set(namespace, name).is_some()
            || !self.objects.owners.find_by_name(namespace, name).is_empty()
        {
            return false;
        }
        let pods = self.objects.pods.numbered(namespace, name, MAX_ORDINALS);
        let has_orphan = pods
            .iter()
            .any(|pod| pod.controller().is_none() && pod.metadata.deletion_timestamp.is_none());
        !has_orphan
    }

    pub fn retained_volumes_for(&self, name: &EnsembleName) -> Option<RetainedVolumes> {
        self.retained_volumes().into_iter().find(|retained| retained.ensemble == *name)
    }

    /// Returns the StatefulSets that a user has opted out, and the candidates that no probe has
    /// confirmed.
    pub fn hidden_stateful_sets(&self) -> Vec<HiddenStatefulSet> {
        let sets = self
            .objects
            .stateful_sets
            .all()
            .into_iter()
            .filter(|set| self.objects.owners.for_stateful_set(set).is_empty());
        sets.filter_map(|set| self.to_hidden(&set)).collect()
    }

    fn to_hidden(&self, set: &StatefulSet) -> Option<HiddenStatefulSet> {
        let is_opted_out = driver::is_opted_out(set);
        let evidence =
            if self.is_confirmed_zookeeper(set) { None } else { driver::candidate_evidence(set) };
        let (_, container) = evidence.unwrap_or_default();
        if !is_opted_out && container.is_none() {
            return None;
        }
        let name = EnsembleName::new(
            self.name(),
            set.metadata.namespace.clone()?,
            set.metadata.name.clone()?,
        );
        let image = container.and_then(|container| container.image.clone());
        Some(HiddenStatefulSet { name, image, is_opted_out })
    }

    /// Labels a StatefulSet as an ensemble or not, which overrides recognition.
    pub async fn set_zookeeper_label(
        &self,
        namespace: &str,
        stateful_set: &str,
        is_ensemble: bool,
    ) -> Result<(), WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let patch = json!({"metadata": {"labels": {mark::IS_ZOOKEEPER: is_ensemble.to_string()}}});
        let params = patch_params(false);
        with_timeout(
            format!("StatefulSet {stateful_set}"),
            sets.patch_metadata(stateful_set, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }
}

fn summarise_claims(
    ensemble: EnsembleName,
    by_operator: bool,
    mut claims: Claims,
) -> RetainedVolumes {
    claims.sort_by_key(|(ordinal, _)| *ordinal);
    let created = claims
        .iter()
        .filter_map(|(_, claim)| claim.metadata.creation_timestamp.as_ref())
        .map(|at| at.0.as_millisecond())
        .min();
    let volumes = claims.iter().filter_map(|(_, claim)| driver::volume_from_claim(claim)).collect();
    RetainedVolumes {
        ensemble,
        volumes,
        created_at: created.map(Timestamp::from_ms),
        by_operator,
        last_size: None,
    }
}

/// Identifies a claim's ensemble and ordinal from its name and labels.
///
/// Kubernetes copies the StatefulSet's selector labels to its claims, and the pravega operator adds
/// its resource's name and UID.
fn claim_owner(claim: &PersistentVolumeClaim) -> Option<(OwnerKey, u16)> {
    let name = claim.metadata.name.as_deref()?;
    let labels = claim.metadata.labels.as_ref()?;
    let (base, ordinal) = name.strip_prefix("data-")?.rsplit_once('-')?;
    let has_label = |key: &str, value: &str| labels.get(key).is_some_and(|label| label == value);
    let by_operator = has_label("app", base) && labels.contains_key("uid");
    let by_chart = has_label("app.kubernetes.io/name", "zookeeper") && has_label(INSTANCE, base);
    let is_known = by_operator || by_chart;
    if !is_known || claim.metadata.deletion_timestamp.is_some() {
        return None;
    }
    let owner = OwnerKey {
        namespace: claim.metadata.namespace.clone()?,
        name: base.to_owned(),
        by_operator,
    };
    Some((owner, ordinal.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn claim(name: &str, labels: &[(&str, &str)]) -> PersistentVolumeClaim {
        let labels: BTreeMap<_, _> = labels.iter().copied().collect();
        serde_json::from_value(
            json!({"metadata": {"name": name, "namespace": "prod", "labels": labels}}),
        )
        .unwrap()
    }

    #[test]
    fn claim_owner_is_derived_from_labels() {
        let owner = |name, labels: &[(&str, &str)]| {
            claim_owner(&claim(name, labels))
                .map(|(owner, ordinal)| (owner.name, owner.by_operator, ordinal))
        };
        let managed = [("app.kubernetes.io/name", "zookeeper"), (INSTANCE, "zk-orders")];
        assert_eq!(owner("data-zk-orders-2", &managed), Some(("zk-orders".into(), false, 2)));
        assert_eq!(
            owner("data-zk-events-0", &[("app", "zk-events"), ("uid", "7")]),
            Some(("zk-events".into(), true, 0))
        );
        assert_eq!(
            owner(
                "data-shop-zookeeper-0",
                &[("app.kubernetes.io/name", "zookeeper"), (INSTANCE, "shop")]
            ),
            None,
            "a chart's naming scheme isn't recognised"
        );
        assert_eq!(
            owner("data-kafka-0", &[("app.kubernetes.io/name", "kafka"), (INSTANCE, "kafka")]),
            None
        );
        assert_eq!(owner("data-zk", &managed), None);
    }
}
