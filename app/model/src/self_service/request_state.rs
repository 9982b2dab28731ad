//! The states of a change request, and the reasons to refuse an approval.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// The lifecycle state of a request.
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
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RequestState {
    /// Waits for a second person.
    Pending,
    /// Waits for its start. A request that needs no approval begins here.
    Approved,
    /// The operation was recorded, or the direct or bulk change is running.
    Started,
    /// The direct or bulk change was made, or the role granted.
    Done,
    /// The direct or bulk change failed.
    Failed,
    Declined,
    Withdrawn,
    /// Not approved or not started in time.
    Expired,
    /// The approved change no longer matches the ensemble, the policies or the roles.
    Outdated,
}

impl RequestState {
    /// Returns whether the request still waits.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Pending | Self::Approved)
    }
}

/// Why an account with the right role still can't approve a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApprovalRefusal {
    OwnRequest,
    /// One person controls both accounts, having set a password or issued a token.
    SharedControl,
    ServiceAccount,
}
