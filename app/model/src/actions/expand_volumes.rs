//! The form that expands an ensemble's volumes, and the claims that it shows.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use crate::{Uid, kubernetes::quantity::Quantity};

/// The claim template of Menagerie's own StatefulSets.
pub const DATA_TEMPLATE: &str = "data";

/// One of a member's volumes.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, EnumIter, IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum VolumePurpose {
    #[default]
    Data,
    /// The transaction log, if it has a claim of its own.
    Log,
}

/// A member's PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimState {
    pub name: String,
    pub uid: Uid,
    pub purpose: VolumePurpose,
    pub requested: String,
    /// `None` if the claim isn't bound, or is being deleted.
    pub capacity: Option<String>,
    pub storage_class: Option<String>,
    /// `None` if Menagerie can't see the StorageClass.
    pub allows_expansion: Option<bool>,
}

impl ClaimState {
    /// Returns whether the volume exists and is smaller than `storage`.
    pub fn is_below(&self, storage: &str) -> bool {
        self.capacity
            .as_deref()
            .is_some_and(|capacity| Quantity::parse(capacity) < Quantity::parse(storage))
    }

    /// Returns whether an earlier expansion is unfinished.
    pub fn is_growing(&self) -> bool {
        self.is_below(&self.requested)
    }
}

/// Proposes the largest size if a volume is below it, as a new member's may be, and otherwise twice
/// that size.
pub fn proposed_size(claims: &[ClaimState], purpose: VolumePurpose) -> Option<String> {
    let claims = || claims.iter().filter(|claim| claim.purpose == purpose);
    let largest = claims()
        .filter_map(|claim| claim.capacity.as_deref())
        .max_by_key(|capacity| Quantity::parse(capacity))?;
    if claims().any(|claim| claim.is_below(largest)) {
        Some(largest.to_owned())
    } else {
        doubled(largest)
    }
}

/// Doubles a size, and rounds it up to whole GiB.
pub fn doubled(size: &str) -> Option<String> {
    Some(format!("{}Gi", Quantity::parse(size)?.mib().div_ceil(512).max(1)))
}

/// A result of checking an expansion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExpansionFact {
    /// No member has a claim for this volume.
    NoClaims { volume: VolumePurpose },
    /// The claims have no StorageClass, or one without `allowVolumeExpansion`.
    ClassForbids { class: Option<String> },
    /// No volume is smaller than `storage`.
    NothingToGrow { storage: String },
    /// These claims aren't bound, or are being deleted.
    ClaimsSkipped { claims: Vec<String> },
    /// The claims together need more than a ResourceQuota has left.
    QuotaTooSmall { quota: String, needed_bytes: u64, free_bytes: u64 },
    /// A volume can't shrink again.
    Irreversible { added_bytes: u64 },
    /// New claims still get the size in the StatefulSet's template.
    TemplateKept,
    /// The template keeps its size, because Kubernetes would refuse to recreate the StatefulSet.
    TemplateRefused { message: String },
}

/// A claim to expand, as it was at planning time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrowingClaim {
    pub name: String,
    pub uid: Uid,
    pub requested: String,
}

impl GrowingClaim {
    /// Returns whether the claim's `current` request must be set to `storage`.
    ///
    /// Lowering a request is the way out of an expansion that the provider can't fulfil, but only a
    /// request that the plan showed is lowered.
    pub fn needs_write(&self, current: &str, storage: &str) -> bool {
        let [current, planned, wanted] = [current, &self.requested, storage].map(Quantity::parse);
        current < wanted || (current > wanted && current == planned)
    }
}
