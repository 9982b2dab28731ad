//! Says how a time that was typed without a zone is read.

use menagerie_core::typed_time::TypedTime;
use menagerie_model::Timestamp;

use crate::progress;

/// Prints the time with its zone to standard error, if it was typed without one.
pub fn note_if_assumed(text: &str) {
    if let Some(TypedTime { at, has_zone: false }) = TypedTime::parse(text) {
        progress::note(&format!(
            "note: the time has no zone, so it is read as {}",
            Timestamp::from(at).format_utc()
        ));
    }
}
