//! Validates the input that several subjects share.

pub(crate) mod time;
