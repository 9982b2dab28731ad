//! Whether a new ensemble stores its data on volumes, and whether they outlive it.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

use crate::ensemble::driver::DriverKind;

/// Where an ensemble's data is stored, and for how long.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum VolumePolicy {
    /// On volumes that stay when the ensemble is deleted.
    #[default]
    Retain,
    /// On volumes that are deleted with the ensemble.
    Delete,
    /// In the pods. Each copy is lost with its pod, and all data is lost if all pods are gone at
    /// once.
    Ephemeral,
}

impl VolumePolicy {
    /// Returns the policies that `driver` supports. The OpenSaola package always uses volumes, and
    /// the Stackable operator never deletes one.
    pub const fn supported_by(driver: DriverKind) -> &'static [VolumePolicy] {
        match driver {
            DriverKind::Pravega => Self::VARIANTS,
            DriverKind::StatefulSet | DriverKind::OpenSaola => {
                &[VolumePolicy::Retain, VolumePolicy::Delete]
            }
            DriverKind::Stackable
            | DriverKind::Foreign
            | DriverKind::Address
            | DriverKind::Tenant => &[VolumePolicy::Retain],
        }
    }

    /// Returns the name of the policy in the pravega operator and in StatefulSets.
    pub const fn reclaim_policy(self) -> &'static str {
        match self {
            VolumePolicy::Retain => "Retain",
            VolumePolicy::Delete | VolumePolicy::Ephemeral => "Delete",
        }
    }
}
