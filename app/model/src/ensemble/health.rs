//! The health level of a verdict. Unknown is a valid result, and pod readiness never counts as
//! health.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// The health of an ensemble, worst first. The fleet page sorts in this order.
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
pub enum Health {
    /// No leader with a majority: writes are refused.
    NoQuorum,
    /// Serving with fewer voters than intended. Losing one more stops writes.
    AtRisk,
    /// Serving and able to tolerate a failure, but with problems.
    Degraded,
    /// The members couldn't be polled.
    Unknown,
    /// Every voter is serving.
    #[serde(rename = "serves")]
    #[strum(serialize = "serves")]
    Healthy,
    /// Scaled to zero on purpose.
    Stopped,
}

impl Health {
    pub const fn needs_attention(self) -> bool {
        matches!(self, Health::NoQuorum | Health::AtRisk | Health::Degraded | Health::Unknown)
    }
}
