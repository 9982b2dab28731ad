//! Messages of the pages that create and change MiddlewareOperators.

use menagerie_model::opensaola::operator::{
    OperatorAction, OperatorBlocker, OperatorOverlap, OperatorWrite, Topology,
};

pub struct OperatorMessages {
    /// The link on the packages page.
    pub link: &'static str,
    pub title: fn(&str) -> String,
    pub location: &'static str,
    pub topology_note: &'static str,
    pub topology: fn(Topology) -> &'static str,
    pub topology_hint: fn(Topology) -> &'static str,
    pub image: &'static str,
    pub image_note: &'static str,
    pub name_hint: &'static str,
    pub namespace_hint: &'static str,
    pub repository_hint: &'static str,
    pub project_hint: &'static str,
    pub watch_hint: &'static str,
    pub watch_all: &'static str,
    pub review: &'static str,
    pub review_next: &'static str,
    pub edit: &'static str,
    /// The text of an action's button or link.
    pub action_label: fn(OperatorAction) -> &'static str,
    pub action_title: fn(OperatorAction, &str) -> String,
    /// Explains an action's effects.
    pub action_detail: fn(OperatorAction) -> &'static str,
    pub write: fn(&OperatorWrite) -> String,
    pub baseline: &'static str,
    pub from: &'static str,
    pub to: &'static str,
    pub overrides: &'static str,
    pub overrides_note: &'static str,
    pub overrides_caption: &'static str,
    pub field: &'static str,
    pub value: &'static str,
    pub blocker: fn(&OperatorBlocker) -> String,
    /// Warns that another operator already watches the new one's namespaces.
    pub overlap: fn(&OperatorOverlap) -> String,
    pub overlap_advice: fn(&OperatorOverlap) -> &'static str,
    /// The state of an inactive operator. Takes the name of the operator that holds the lock.
    pub lock_held_by: fn(&str) -> String,
    pub confirm_name: fn(&str) -> String,
    pub confirm_name_hint: &'static str,
    pub watches: &'static str,
    /// Lists the namespaces that an operator watches.
    pub watched: fn(&[String]) -> String,
    pub unfinished: &'static str,
    /// Takes a requested version that OpenSaola has not applied.
    pub pending_version: fn(&str) -> String,
    /// Confirms a completed action. Takes the action's key in URLs and the operator's name.
    pub done: fn(&str, &str) -> String,
    pub waiting: fn(&str) -> String,
    pub waiting_advice: &'static str,
}
