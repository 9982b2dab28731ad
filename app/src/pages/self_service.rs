//! The pages of policies, ceilings and teams.

pub(super) mod policies;
pub(super) mod teams;
