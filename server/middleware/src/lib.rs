//! What every HTTP request passes through before its handler: the listener, the request log, authentication and limits.
//!
//! This crate must not depend on the pages or on an adapter.

pub mod guard;
pub mod limits;
pub mod listener;
pub mod session;
pub mod trace;
