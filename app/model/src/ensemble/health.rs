//! The health level of a verdict. Unknown is a valid result, and pod readiness never counts as health.

use serde::{Deserialize, Serialize};

/// The health of an ensemble, worst first. The fleet page sorts in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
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
    Healthy,
    /// Scaled to zero on purpose.
    Stopped,
}

impl Health {
    /// All levels, worst first.
    pub const ALL: [Health; 6] = [Health::NoQuorum, Health::AtRisk, Health::Degraded, Health::Unknown, Health::Healthy, Health::Stopped];

    /// Returns the key used in URLs and in the database.
    pub const fn key(self) -> &'static str {
        match self {
            Health::NoQuorum => "no_quorum",
            Health::AtRisk => "at_risk",
            Health::Degraded => "degraded",
            Health::Unknown => "unknown",
            Health::Healthy => "serves",
            Health::Stopped => "stopped",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|h| h.key() == key)
    }

    pub const fn needs_attention(self) -> bool {
        matches!(self, Health::NoQuorum | Health::AtRisk | Health::Degraded | Health::Unknown)
    }
}
