//! Tests of change requests and bulk changes.

mod bulk;
mod clients;
mod direct_changes;
mod lifecycle;
