//! Tests of the actions on an ensemble.

mod adopt;
mod bundle;
pub(crate) mod configure;
pub(crate) mod create_data;
mod create_first;
mod expand_volumes;
mod observers;
mod outage;
pub(crate) mod pod_template;
mod reconfig;
pub(crate) mod repair;
mod replace;
mod retained_volumes;
pub(crate) mod security;
mod stop;
mod trigger;
pub(crate) mod upgrade;
mod votes;
