//! The pages of the fleet as a whole.

pub(super) mod installation;
pub(super) mod list;
pub(super) mod object;
pub(super) mod objects;
pub(super) mod search;
pub(super) mod views;
pub(super) mod what_if;
