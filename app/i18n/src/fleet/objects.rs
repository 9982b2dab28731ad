//! Messages of the page for objects outside the listed ensembles: retained volumes and hidden
//! StatefulSets.

use menagerie_model::actions::create::RetainedVolumes;
use menagerie_view::fleet::object_action::ObjectAction;

pub struct ObjectMessages {
    pub title: &'static str,
    pub note: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    pub retained: &'static str,
    pub retained_note: &'static str,
    pub no_retained: &'static str,
    pub volume_summary: fn(&RetainedVolumes) -> String,
    pub created: &'static str,
    pub reuse: &'static str,
    pub hidden: &'static str,
    pub hidden_note: &'static str,
    pub no_hidden: &'static str,
    /// Explains why a StatefulSet is hidden: by its label (`true`), or because its pod did not
    /// respond like ZooKeeper.
    pub hidden_reason: fn(bool) -> &'static str,
    pub action_label: fn(ObjectAction) -> &'static str,
    pub action_title: fn(ObjectAction, &str) -> String,
    pub changes: &'static str,
    pub action_detail: fn(ObjectAction) -> &'static str,
    pub confirm_name: fn(&str) -> String,
    /// The link on an ensemble's page that hides it.
    pub hide_link: &'static str,
}
