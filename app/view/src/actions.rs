//! The forms and plan pages of the actions on an ensemble.

pub mod create;
mod errors;
pub mod expand_volumes;
pub mod input;
pub mod pages;
pub mod pod_template;
pub mod restore;
pub mod security;
pub mod settings;
