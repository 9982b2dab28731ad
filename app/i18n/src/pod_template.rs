//! Messages of the page that changes the pod template.

use menagerie_model::action::pod_template::{PodFault, PodHome, PodKey, PodObject, PresentPod, PresentVolume};

/// Supplements the messages that all plan pages share.
pub struct PodTemplate {
    /// The heading, before the ensemble's name.
    pub title: &'static str,
    /// Names the object that stores the template.
    pub stands_in: fn(&PodObject) -> String,
    /// The heading of a group of fields, as are `scheduling`, `metadata` and `log`.
    pub resources: &'static str,
    pub resources_note: &'static str,
    pub placing: &'static str,
    pub placing_note: &'static str,
    pub marks: &'static str,
    pub marks_note: &'static str,
    pub log: &'static str,
    /// The heading of the volume, which is read-only.
    pub volume: &'static str,
    pub volume_is: fn(&PresentVolume) -> String,
    pub volume_why: fn(PodHome) -> &'static str,
    /// A field's label. Its `hint` gives its purpose, or the reason that it cannot be changed.
    pub label: fn(PodKey) -> &'static str,
    pub hint: fn(&PresentPod) -> String,
    /// The label of one of a field's options.
    pub choice: fn(PodKey, &str) -> String,
    /// The heading of the summary next to the form.
    pub facts: &'static str,
    pub facts_note: &'static str,
    pub restarts: fn(PodHome) -> &'static str,
    pub reserved: &'static str,
    /// Used in the form that creates an ensemble.
    pub optional: &'static str,
    pub more: &'static str,
    pub usual: &'static str,
    pub review: &'static str,
    pub review_next: &'static str,
    /// Explains why a value is invalid.
    pub fault: fn(&PodFault) -> String,
}
