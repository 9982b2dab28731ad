//! What is there of ZooKeeper beside the ensembles that are shown.

use menagerie_model::{action::create::KeptVolumes, fleet::object_deed::ObjectDeed};

/// Its words.
pub struct ObjectsWords {
    pub title: &'static str,
    pub note: &'static str,
    /// On the way to it.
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
    /// Why it is not shown: by its label, or because its pod did not answer.
    pub because: fn(bool) -> &'static str,
    pub word: fn(ObjectDeed) -> &'static str,
    pub title_of: fn(ObjectDeed, &str) -> String,
    pub changes: &'static str,
    pub means: fn(ObjectDeed) -> &'static str,
    pub typed: fn(&str) -> String,
    /// On an ensemble's page.
    pub not_one: &'static str,
}
