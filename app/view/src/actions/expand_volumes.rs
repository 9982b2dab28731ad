//! The form and the page that expand volumes.

use crate::checkbox;
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{
        expand_volumes::{ClaimState, VolumePurpose},
        intent::Intent,
    },
    form_field::{Field, InvalidField},
    plan::{GuardFact, Plan},
};
use serde::{Deserialize, Serialize};

use super::create::check::{MIN_STORAGE, check_quantity};

/// The form, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ExpandForm {
    /// The new size of each volume.
    pub storage: String,
    pub volume: VolumePurpose,
    /// Whether the plan is asked for.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl ExpandForm {
    pub fn for_review(volume: VolumePurpose, storage: &str) -> Self {
        Self { storage: storage.to_owned(), volume, review: true }
    }

    pub fn to_intent(&self) -> Result<Intent, InvalidField> {
        let (storage, _) = check_quantity(&self.storage, MIN_STORAGE)
            .map_err(|error| InvalidField { field: Field::Storage, error })?;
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
    use menagerie_model::form_field::FieldError;

    use super::*;

    #[test]
    fn size_must_be_a_quantity_with_a_plausible_unit() {
        let check = |storage| {
            ExpandForm::for_review(VolumePurpose::Log, storage)
                .to_intent()
                .map_err(|invalid| invalid.error)
        };
        assert_eq!(
            check(" 1.5Ti "),
            Ok(Intent::ExpandVolumes { volume: VolumePurpose::Log, storage: "1.5Ti".into() })
        );
        assert_eq!(check(""), Err(FieldError::Missing));
        assert_eq!(check("20 GB"), Err(FieldError::NotAQuantity { value: "20 GB".into() }));
        for storage in ["20", "500m"] {
            assert_eq!(check(storage), Err(FieldError::TooSmall { min: "64Mi".into() }));
        }
    }
}
