//! The pages of accounts, sign-in, roles and credentials.

pub(super) mod credentials;
mod email;
pub(super) mod login;
pub(super) mod oidc;
pub(super) mod own_roles;
mod password;
pub(super) mod sessions;
pub(super) mod tokens;
pub(super) mod users;
pub(super) mod why;
