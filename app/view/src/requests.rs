//! The pages and forms of change requests.

pub mod bulk;
pub mod changes;
pub mod direct_change;
pub mod page;
pub mod permissions;
