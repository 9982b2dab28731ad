//! Messages of the page that shows a Kubernetes object as YAML.

use menagerie_model::Timestamp;

pub struct ManifestWords {
    pub objects: &'static str,
    pub yaml: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    /// The link's label for screen readers. Takes the object's kind and name.
    pub open_of: fn(&str, &str) -> String,
    /// Takes the time at which the object was read, and its resource version.
    pub read: fn(Timestamp, &str) -> String,
    pub concealed: &'static str,
}
