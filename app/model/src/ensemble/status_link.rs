//! The status page for an ensemble's consumers, and the links that give access to it.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// A link, without its secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatusLink {
    pub id: String,
    /// The intended audience.
    pub name: String,
    /// The user who created the link.
    pub by: String,
    /// The expiry time.
    pub until: Timestamp,
}
