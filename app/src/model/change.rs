//! What is asked for: who may ask, what a change would do, the steps in which it is carried out, and what became of it. It knows no page.

pub mod access;
pub mod action;
pub mod alert;
pub mod audit;
pub mod create;
pub mod object_deed;
pub mod operation;
pub mod package;
pub mod plan;
pub mod pod_template;
pub mod setting;
pub mod size;
pub mod znode_change;
