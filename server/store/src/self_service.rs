//! The queries for policies, ceilings and teams.

pub(crate) mod capacity;
pub(crate) mod onboarding;
pub(crate) mod policy;
