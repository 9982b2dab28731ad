//! Messages of the page for objects outside the listed ensembles: retained volumes and hidden StatefulSets.

use menagerie_model::{action::create::KeptVolumes, fleet::object_deed::ObjectDeed};

pub struct ObjectsWords {
    pub title: &'static str,
    pub note: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    pub kept: &'static str,
    pub kept_note: &'static str,
    pub no_kept: &'static str,
    pub volumes_are: fn(&KeptVolumes) -> String,
    pub made: &'static str,
    pub reuse: &'static str,
    pub hidden: &'static str,
    pub hidden_note: &'static str,
    pub no_hidden: &'static str,
    /// Explains why a StatefulSet is hidden: by its label (`true`), or because its pod did not respond like ZooKeeper.
    pub because: fn(bool) -> &'static str,
    pub word: fn(ObjectDeed) -> &'static str,
    pub title_of: fn(ObjectDeed, &str) -> String,
    pub changes: &'static str,
    pub means: fn(ObjectDeed) -> &'static str,
    pub typed: fn(&str) -> String,
    /// The link on an ensemble's page that hides it.
    pub not_one: &'static str,
}
