//! The pages and forms of alerts, their rules and their receivers.

pub mod forms;
pub mod list;
pub mod page;
pub mod receiver;
