//! Policies, requests and the settings that teams manage themselves.
mod ceilings;

mod policy_rules;

mod account_control;
mod apply;
mod apply_race;
mod clusters;
mod command_output;
mod onboarding;
mod receivers;
mod temporary_roles;
