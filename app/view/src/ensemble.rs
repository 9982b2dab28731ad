//! The pages of one ensemble.

pub mod client;
pub mod client_load;
pub mod connect;
pub mod logs;
pub mod manifest;
pub mod page;
pub mod report;
pub mod settings;
pub mod status_link;
pub mod writes;
