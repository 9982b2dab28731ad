//! The versions offered for an upgrade.

use serde::{Deserialize, Serialize};

use super::{VersionChange, classify_change};
use crate::{EnsembleStatus, action::create::VersionOffer};

/// An offered version, and the kind of change that it would be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpgradeChoice {
    pub version: String,
    pub image: String,
    pub change: VersionChange,
}

impl UpgradeChoice {
    /// Classifies an offer for an ensemble that runs version `from`.
    pub fn new(status: &EnsembleStatus, from: Option<&str>, offer: &VersionOffer) -> Self {
        let change = classify_change(status, from, &offer.version, &offer.image);
        Self { version: offer.version.clone(), image: offer.image.clone(), change }
    }
}
