//! Messages of the page that changes an ensemble's settings.

use menagerie_model::actions::settings::{SettingError, SettingKey};
use menagerie_view::actions::settings::CurrentSetting;

/// Supplements the messages that all plan pages share.
pub struct ConfigureMessages {
    /// The heading, before the ensemble's name.
    pub title: &'static str,
    /// Names the object that stores the settings.
    pub stored_in: fn(&str) -> String,
    /// The heading of a group of fields, as are `clients`, `znodes` and `disk`.
    pub time: &'static str,
    pub time_note: &'static str,
    pub clients: &'static str,
    pub znodes: &'static str,
    pub providers: &'static str,
    pub disk: &'static str,
    /// A setting's meaning, unit and default.
    pub hint: fn(&CurrentSetting) -> String,
    /// The heading of the choice between restarting now and only saving.
    pub when_to_apply: &'static str,
    pub restart_now: &'static str,
    pub restart_now_hint: &'static str,
    pub save_only: &'static str,
    pub save_only_hint: &'static str,
    /// The heading of the summary next to the form.
    pub facts: &'static str,
    pub facts_note: &'static str,
    pub empty_hint: &'static str,
    pub read_at_start: &'static str,
    /// Takes the number of settings that the operator ignores.
    pub ignored: fn(u64) -> String,
    pub review: &'static str,
    pub review_next: &'static str,
    /// Explains why a value is invalid.
    pub error: fn(SettingKey, &SettingError) -> String,
}
