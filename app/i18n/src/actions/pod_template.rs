//! Messages of the page that changes the pod template.

use menagerie_model::actions::pod_template::{PodFieldError, PodKey, PodObject, PodTemplateSource};
use menagerie_view::actions::pod_template::{CurrentPodField, CurrentVolume};

/// Supplements the messages that all plan pages share.
pub struct PodTemplateMessages {
    /// The heading, before the ensemble's name.
    pub title: &'static str,
    /// Names the object that stores the template.
    pub stored_in: fn(&PodObject) -> String,
    /// The heading of a group of fields, as are `scheduling`, `metadata` and `log`.
    pub resources: &'static str,
    pub resources_note: &'static str,
    pub scheduling: &'static str,
    pub scheduling_note: &'static str,
    pub metadata: &'static str,
    pub metadata_note: &'static str,
    pub log: &'static str,
    pub probes: &'static str,
    pub identity: &'static str,
    /// The heading of the volume, which is read-only.
    pub volume: &'static str,
    pub volume_text: fn(&CurrentVolume) -> String,
    pub volume_note: &'static str,
    /// A field's label. Its `hint` gives its purpose, or the reason that it cannot be changed.
    pub label: fn(PodKey) -> &'static str,
    pub hint: fn(&CurrentPodField) -> String,
    /// The label of one of a field's options.
    pub choice: fn(PodKey, &str) -> String,
    /// The heading of the summary next to the form.
    pub facts: &'static str,
    pub facts_note: &'static str,
    pub restarts: fn(PodTemplateSource) -> &'static str,
    pub reserved: &'static str,
    /// Used in the form that creates an ensemble.
    pub optional: &'static str,
    pub more: &'static str,
    pub default_choice: &'static str,
    pub review: &'static str,
    pub review_next: &'static str,
    /// Explains why a value is invalid.
    pub error: fn(&PodFieldError) -> String,
}
