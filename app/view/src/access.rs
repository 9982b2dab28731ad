//! The pages and forms of accounts, roles, tokens and credentials.

pub mod account;
pub mod credential;
pub mod email;
pub mod explain;
pub mod oidc;
pub mod one_time_secret;
pub mod temporary;
pub mod token;
pub mod viewer;
