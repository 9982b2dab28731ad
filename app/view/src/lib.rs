//! The data of each page, forms with their validation, and the parameters of URLs.
//!
//! Services build the pages and check the forms. Nothing here is stored, so a page's fields can
//! change freely. REST has types of its own.
//!
//! This crate runs in the browser too. It performs no I/O and reads no clock. The planner, the
//! engine and the adapters must not depend on it.

pub mod access;
pub mod actions;
pub mod addresses;
pub mod age;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod checkbox;
pub mod clusters;
pub mod ensemble;
pub mod fleet;
pub mod live;
pub mod moves;
pub mod opensaola;
pub mod operations;
pub mod original;
pub mod requests;
pub mod self_service;
pub mod shared;
pub mod tenants;
pub mod timeline;
pub mod znodes;
