//! The pages and forms of backups.

pub mod page;
pub mod past;
pub mod protection;
pub mod rehearsal;
pub mod restore;
pub mod schedule;
pub mod stored;
