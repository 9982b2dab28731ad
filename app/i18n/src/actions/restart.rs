//! Messages of the restart page.

use menagerie_model::{actions::restart::TriggerBlocker, ensemble::driver::DriverKind};

/// Supplements the messages that all plan pages share.
pub struct RestartMessages {
    /// The heading of the choice of restart method.
    pub method: &'static str,
    pub method_note: &'static str,
    pub server: &'static str,
    pub server_hint: &'static str,
    pub owner: fn(DriverKind) -> &'static str,
    pub owner_hint: fn(DriverKind) -> &'static str,
    pub annotation: &'static str,
    pub annotation_hint: &'static str,
    /// Explains in one sentence why a method is unavailable.
    pub unavailable: fn(&TriggerBlocker) -> String,
}
