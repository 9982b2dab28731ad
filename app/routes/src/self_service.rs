//! The URLs of policies, ceilings and teams.

pub mod policies;
pub mod teams;
