//! The sizes of PersistentVolumeClaims, from the watch cache.

use k8s_openapi::api::core::v1::PersistentVolumeClaim;
use menagerie_model::{
    actions::expand_volumes::{ClaimState, VolumePurpose},
    kubernetes::quantity::Quantity,
};

use super::Cluster;

impl Cluster {
    /// Returns a claim's capacity, or its request if that is larger. An unfinished expansion can
    /// complete at any time.
    pub fn claimed_bytes(&self, namespace: &str, name: &str) -> Option<u64> {
        let claim = self.objects.claims.find(namespace, name)?;
        [requested(&claim), capacity(&claim)]
            .into_iter()
            .flatten()
            .filter_map(Quantity::parse)
            .max()
            .map(Quantity::units)
    }

    /// Returns what the claims of one new pod of a StatefulSet would request together, or `None` if
    /// it has no claim template.
    pub fn template_bytes(&self, namespace: &str, stateful_set: &str) -> Option<u64> {
        let set = self.stateful_set(namespace, stateful_set)?;
        let templates = set.spec.as_ref()?.volume_claim_templates.as_ref()?;
        templates
            .iter()
            .filter_map(requested)
            .filter_map(Quantity::parse)
            .map(Quantity::units)
            .reduce(u64::saturating_add)
    }

    pub fn claim_state(
        &self,
        namespace: &str,
        name: &str,
        purpose: VolumePurpose,
    ) -> Option<ClaimState> {
        let claim = self.objects.claims.find(namespace, name)?;
        let storage_class =
            claim.spec.as_ref()?.storage_class_name.clone().filter(|class| !class.is_empty());
        let is_bound =
            claim.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Bound"));
        Some(ClaimState {
            name: name.to_owned(),
            uid: claim.metadata.uid.clone()?.into(),
            purpose,
            requested: requested(&claim)?.to_owned(),
            capacity: if is_bound && claim.metadata.deletion_timestamp.is_none() {
                capacity(&claim).map(str::to_owned)
            } else {
                None
            },
            allows_expansion: storage_class
                .as_deref()
                .map_or(Some(false), |class| self.allows_expansion(class)),
            storage_class,
        })
    }

    fn allows_expansion(&self, class: &str) -> Option<bool> {
        let class = self
            .objects
            .storage_classes
            .all()
            .into_iter()
            .find(|other| other.metadata.name.as_deref() == Some(class))?;
        Some(class.allow_volume_expansion == Some(true))
    }
}

pub(crate) fn requested(claim: &PersistentVolumeClaim) -> Option<&str> {
    Some(&claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref()?.get("storage")?.0)
}

pub(crate) fn capacity(claim: &PersistentVolumeClaim) -> Option<&str> {
    Some(&claim.status.as_ref()?.capacity.as_ref()?.get("storage")?.0)
}
