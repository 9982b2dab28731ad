//! The errors of onboarding a team.

use serde::{Deserialize, Serialize};

/// The reason that a field of a new team is invalid. The messages are in the catalogue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OnboardingError {
    /// The scope has a policy, which onboarding never replaces.
    PolicyExists,
    NoGrants,
    TooManyGrants,
    EmptyName,
    UnknownAccount {
        name: String,
    },
    DisabledAccount {
        name: String,
    },
    ServiceAccountApprover {
        name: String,
    },
}
