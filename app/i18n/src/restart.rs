//! Messages of the restart page.

use menagerie_model::{ensemble::driver::DriverKind, plan::NoTrigger};

/// Supplements the messages that all plan pages share.
pub struct Restart {
    /// The heading of the choice of restart method.
    pub by: &'static str,
    pub by_note: &'static str,
    pub panel: &'static str,
    pub panel_so: &'static str,
    pub owner: fn(DriverKind) -> &'static str,
    pub owner_so: fn(DriverKind) -> &'static str,
    pub annotation: &'static str,
    pub annotation_so: &'static str,
    /// Explains in one sentence why a method is unavailable.
    pub why_not: fn(&NoTrigger) -> String,
}
