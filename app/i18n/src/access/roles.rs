//! Messages for a user's own roles, roles that expire, and role requests.

use menagerie_model::{Timestamp, access::RoleDuration};

pub struct RoleMessages {
    pub title: &'static str,
    pub none: &'static str,
    pub duration: fn(RoleDuration) -> String,
    pub until: fn(Timestamp) -> String,
    pub optional_duration_hint: &'static str,
    pub request: &'static str,
    pub request_detail: &'static str,
    pub duration_hint: &'static str,
    pub reason_hint: &'static str,
    pub submit: &'static str,
    /// Takes the names of those who can act as the viewer.
    pub controlled_by: fn(&[String]) -> String,
    pub controlled_detail: &'static str,
    pub change_password: &'static str,
    pub review_tokens: &'static str,
}

/// Writes a duration with the given words for days, hours and minutes.
pub(crate) fn format_duration(duration: RoleDuration, units: [&str; 3]) -> String {
    let parts = duration.parts().into_iter().zip(units).filter(|(count, _)| *count > 0);
    parts.map(|(count, unit)| format!("{count} {unit}")).collect::<Vec<_>>().join(" ")
}
