//! The types of policies, ceilings and teams.

pub(crate) mod onboarding;
pub(crate) mod policy;
pub(crate) mod team;
