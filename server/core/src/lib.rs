//! Core.

pub mod clock;
pub mod config;
pub mod context;
pub mod error;
pub mod import_file;
pub mod observed;
pub mod seal;
