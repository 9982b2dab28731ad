//! The pages of one ensemble.

pub(super) mod clients;
pub(super) mod logs;
pub(super) mod manifest;
pub(super) mod overview;
pub(super) mod settings;
#[cfg(feature = "ssr")]
pub(super) mod status;
pub(super) mod status_links;
pub(super) mod writes;
