//! Actions on ZooKeeper objects that belong to no listed ensemble, and on StatefulSets that are
//! wrongly listed as one.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

/// An action on leftover volumes or on a StatefulSet.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ObjectAction {
    /// Deletes the volumes that an ensemble left behind, with their data.
    Remove,
    /// Shows a StatefulSet as an ensemble.
    Show,
    /// Stops showing a StatefulSet as an ensemble.
    Hide,
}
