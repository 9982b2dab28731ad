//! The pages and forms of change requests.

pub mod bulk;
pub mod direct_change;
pub mod page;
pub mod permissions;
