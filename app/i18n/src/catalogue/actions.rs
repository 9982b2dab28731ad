//! The sentences about the actions on an ensemble.

mod admission;
mod adoption;
pub(super) mod configure;
pub(super) mod create;
pub(super) mod data;
pub(super) mod data_at_risk;
pub(super) mod delete;
mod deployment;
pub(super) mod expand_volumes;
pub(super) mod guard;
pub(super) mod names;
pub(super) mod node;
mod outage;
pub(super) mod plan;
pub(super) mod pod_template;
mod preflight;
mod repair;
pub(super) mod replace;
pub(super) mod restart;
pub(super) mod restore;
mod scale;
pub(super) mod security;
pub(super) mod sharing;
mod step;
pub(super) mod stop;
pub(super) mod upgrade;
