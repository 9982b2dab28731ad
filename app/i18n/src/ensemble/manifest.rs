//! Messages of the page that shows a Kubernetes object as YAML.

use menagerie_model::{Timestamp, kubernetes::object::Presence};

pub struct ManifestMessages {
    pub objects: &'static str,
    pub yaml: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    /// The link's label for screen readers. Takes the object's kind and name.
    pub open_label: fn(&str, &str) -> String,
    /// Takes the time at which the object was read, and its resource version.
    pub read_at: fn(Timestamp, &str) -> String,
    pub redaction_note: &'static str,
    /// The heading of the objects for Prometheus, and the text of links to it.
    pub monitoring: &'static str,
    pub presence: fn(Presence) -> &'static str,
}
