//! The use cases of policies, ceilings and teams.

mod capacity;
mod onboarding;
pub mod policy;
mod policy_pages;

subject! {
    /// The use cases of policies, ceilings and teams.
    PolicyService, self_service
}
