//! The messages of policies, ceilings and teams.

pub mod onboarding;
pub mod policy;
pub mod policy_editor;
pub mod team;
