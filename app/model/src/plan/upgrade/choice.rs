//! Which version: those that are offered, with what each would mean.

use serde::{Deserialize, Serialize};

use super::{VersionChange, change};
use crate::{EnsembleStatus, action::create::VersionOffer};

/// One version on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpgradeChoice {
    /// ZooKeeper's version.
    pub version: String,
    /// Its image.
    pub image: String,
    /// What it would mean.
    pub change: VersionChange,
}

impl UpgradeChoice {
    /// What an offer would mean for an ensemble that comes from this version.
    pub fn of(status: &EnsembleStatus, from: Option<&str>, offer: &VersionOffer) -> Self {
        let change = change(status, from, &offer.version, &offer.image);
        Self { version: offer.version.clone(), image: offer.image.clone(), change }
    }
}
