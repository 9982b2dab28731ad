//! Messages about the rehearsals of restores.

use menagerie_model::{Timestamp, rehearsal::RehearsalSchedule};

pub struct RehearsalMessages {
    pub title: &'static str,
    pub hint: &'static str,
    pub none_yet: &'static str,
    pub proven: &'static str,
    /// Takes the moment that was restored, and how long that took.
    pub proof: fn(Timestamp, &str) -> String,
    pub follow: &'static str,
    pub failed: &'static str,
    pub details: &'static str,
    /// Takes the temporary ensemble.
    pub leftovers: fn(&str) -> String,
    pub form_title: &'static str,
    pub schedule: fn(&RehearsalSchedule) -> String,
    pub no_schedule: &'static str,
    pub interval_hint: &'static str,
    pub namespace_hint: &'static str,
    pub save: &'static str,
    pub start: &'static str,
}
