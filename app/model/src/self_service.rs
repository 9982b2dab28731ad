//! The rules under which teams change their ensembles: policies, ceilings and approvals.

pub mod capacity;
pub mod onboarding;
pub mod policy;
pub mod request_state;
pub mod requirements;
