//! Reads servers' logs: as entries for people, and as signs of why a server is unwell.

mod entries;
mod faults;
mod json;
mod known;
mod refusals;
mod secrets;
mod sessions;
mod signs;

pub use self::{
    entries::EntryParser,
    known::{classify, is_from_probe},
    refusals::{RefusedClient, find_refusal},
    secrets::{MASK, mask_secrets},
    sessions::{LoggedSession, find_session},
    signs::{LogScanner, quote},
};
