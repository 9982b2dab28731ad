//! The sentences about policies, ceilings and teams.

pub(super) mod onboarding;
pub(super) mod policy;
pub(super) mod policy_editor;
pub(super) mod team;
