//! The endpoints of policies, ceilings and teams.

pub(crate) mod policies;
pub(crate) mod teams;
