//! The tasks for accounts, sign-in, roles and credentials.

pub mod cache;
pub mod oidc;
