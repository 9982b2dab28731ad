//! A new secret, which is shown only in the response to the request that created it.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The plain text of a new token or password.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OneTimeSecret {
    /// The token's or the account's name.
    pub name: String,
    pub secret: String,
}

/// Omits the secret.
impl fmt::Debug for OneTimeSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OneTimeSecret").field("name", &self.name).finish_non_exhaustive()
    }
}
