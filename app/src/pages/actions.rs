//! The pages of the actions on an ensemble.

pub(super) mod configure;
pub(super) mod create;
pub(super) mod delete;
pub(super) mod expand_volumes;
pub(super) mod pod_template;
pub(super) mod recover;
pub(super) mod replace;
pub(super) mod restart;
pub(super) mod restore;
pub(super) mod scale;
pub(super) mod security;
pub(super) mod simple_action;
pub(super) mod upgrade;
