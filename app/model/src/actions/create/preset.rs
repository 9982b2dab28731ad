//! The sizes and features that the OpenSaola package recommends. A preset only fills in the form,
//! so every value can still be changed.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// A recommended set of sizes.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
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
pub enum Preset {
    /// One member, for data that can be recreated.
    Development,
    /// Three members, which survive the loss of one.
    Production,
}

impl Preset {
    /// Returns members, CPU, memory, heap in MiB and volume size. The heap is half of the memory,
    /// which leaves the rest for buffers and the page cache.
    pub const fn sizes(self) -> [&'static str; 5] {
        match self {
            Preset::Development => ["1", "1", "2Gi", "1024", "20Gi"],
            Preset::Production => ["3", "2", "4Gi", "2048", "50Gi"],
        }
    }
}
