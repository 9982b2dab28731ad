//! The use cases of the actions on an ensemble.

pub mod create;
mod input;
pub mod plan;
pub mod pod_template;
mod security;
pub mod settings;
mod takeover;

subject! {
    /// The use cases of planning the actions on an ensemble.
    ActionService, actions
}
