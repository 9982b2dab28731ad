//! The subcommands for policies, ceilings and teams.

pub(crate) mod policies;
pub(crate) mod teams;
