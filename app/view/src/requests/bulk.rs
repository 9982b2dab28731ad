//! The form and the pages of a bulk change.

pub mod form;
pub mod page;
