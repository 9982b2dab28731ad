//! Tests of accounts, sign-in, roles and credentials.

mod credentials;
mod credentials_tls;
mod first_sign_in;
mod group_roles;
mod matrix;
mod roles;
mod sign_in;
