//! The pages and forms of policies and teams.

pub mod onboarding;
pub mod policy_check;
pub mod policy_form;
pub mod policy_preview;
pub mod team;
