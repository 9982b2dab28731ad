//! The form that expands an ensemble's volumes, and the claims that it shows.

use serde::{Deserialize, Serialize};
use strum::VariantArray;

use super::create::{MIN_STORAGE, check_quantity};
use crate::{
    EnsembleName, Timestamp,
    form_field::{Field, InvalidField},
    kubernetes::quantity::Quantity,
    plan::{GuardFact, Intent, Plan},
    variants::variants,
};

/// One of a member's volumes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, VariantArray)]
#[serde(rename_all = "snake_case")]
pub enum VolumePurpose {
    #[default]
    Data,
    /// The transaction log, if it has a claim of its own.
    Log,
}

impl VolumePurpose {
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    pub const fn key(self) -> &'static str {
        match self {
            Self::Data => "data",
            Self::Log => "log",
        }
    }
}

/// A member's PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimState {
    pub name: String,
    pub uid: String,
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
        self.capacity.as_deref().is_some_and(|capacity| Quantity::parse(capacity) < Quantity::parse(storage))
    }

    /// Returns whether an earlier expansion is unfinished.
    pub fn is_growing(&self) -> bool {
        self.is_below(&self.requested)
    }
}

/// Proposes the largest size if a volume is below it, as a new member's may be, and otherwise twice that size.
pub fn proposed_size(claims: &[ClaimState], purpose: VolumePurpose) -> Option<String> {
    let claims = || claims.iter().filter(|claim| claim.purpose == purpose);
    let largest = claims().filter_map(|claim| claim.capacity.as_deref()).max_by_key(|capacity| Quantity::parse(capacity))?;
    if claims().any(|claim| claim.is_below(largest)) { Some(largest.to_owned()) } else { doubled(largest) }
}

/// Doubles a size, and rounds it up to whole GiB.
pub fn doubled(size: &str) -> Option<String> {
    Some(format!("{}Gi", Quantity::parse(size)?.mib().div_ceil(512).max(1)))
}

/// The form, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ExpandForm {
    /// The new size of each volume.
    pub storage: String,
    pub volume: VolumePurpose,
    /// Asks for the plan unless it is empty.
    pub review: String,
}

impl ExpandForm {
    pub fn for_review(volume: VolumePurpose, storage: &str) -> Self {
        Self { storage: storage.to_owned(), volume, review: "yes".into() }
    }

    pub fn to_intent(&self) -> Result<Intent, InvalidField> {
        let (storage, _) = check_quantity(&self.storage, MIN_STORAGE).map_err(|error| InvalidField { field: Field::Storage, error })?;
        Ok(Intent::ExpandVolumes { volume: self.volume, storage })
    }
}

/// The data of the page that expands volumes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExpandPage {
    pub name: EnsembleName,
    pub claims: Vec<ClaimState>,
    pub form: ExpandForm,
    pub error: Option<InvalidField>,
    /// The reason to show in place of the form.
    pub blocked_by: Option<GuardFact>,
    pub plan: Option<Plan>,
    pub now: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::form_field::FieldError;

    #[test]
    fn size_must_be_a_quantity_with_a_plausible_unit() {
        let check = |storage| ExpandForm::for_review(VolumePurpose::Log, storage).to_intent().map_err(|invalid| invalid.error);
        assert_eq!(check(" 1.5Ti "), Ok(Intent::ExpandVolumes { volume: VolumePurpose::Log, storage: "1.5Ti".into() }));
        assert_eq!(check(""), Err(FieldError::Missing));
        assert_eq!(check("20 GB"), Err(FieldError::NotAQuantity { value: "20 GB".into() }));
        for storage in ["20", "500m"] {
            assert_eq!(check(storage), Err(FieldError::TooSmall { min: "64Mi".into() }));
        }
    }
}
