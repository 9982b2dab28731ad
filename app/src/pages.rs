//! The pages by subject. Each page has one module, with its own components in submodules. A page
//! requests its data, subscribes to its event stream and composes components.

mod access;
mod actions;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod clusters;
mod ensemble;
mod fleet;
mod help;
mod lazy;
mod moves;
mod not_found;
mod opensaola;
mod operations;
mod requests;
mod self_service;
mod tenants;
mod timeline;
mod znodes;

pub use lazy::Page;
pub use not_found::NotFound;
// No link leads to the status page and it has no scripts, so the browser never renders it.
#[cfg(feature = "ssr")]
use ensemble::status::Status;
#[cfg(not(feature = "ssr"))]
use not_found::NotFound as Status;
