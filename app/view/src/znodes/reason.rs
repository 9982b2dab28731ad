//! How a form asks for the reason of a change to znodes.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReasonPrompt {
    pub is_optional: bool,
    /// The reason that the user has just given for another change in this ensemble. May be empty.
    pub last: String,
}
