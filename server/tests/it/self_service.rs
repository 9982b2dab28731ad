//! Policies, requests and the settings that teams manage themselves.
mod ceilings;
mod direct_changes;

mod policy_rules;

mod account_control;
mod apply;
mod bulk_requests;
mod clusters;
mod command_output;
mod onboarding;
mod receivers;
mod request_clients;
mod request_lifecycle;
mod temporary_roles;
