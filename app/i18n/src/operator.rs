//! Messages of the pages that create and change MiddlewareOperators.

use menagerie_model::package::operator::{ActsToo, OperatorDeed, OperatorObstacle, OperatorWrite, Topology};

pub struct OperatorWords {
    /// The link on the packages page.
    pub link: &'static str,
    pub title: fn(&str) -> String,
    pub place: &'static str,
    pub topology_note: &'static str,
    pub topology: fn(Topology) -> &'static str,
    pub topology_means: fn(Topology) -> &'static str,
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
    pub word: fn(OperatorDeed) -> &'static str,
    pub title_of: fn(OperatorDeed, &str) -> String,
    /// Explains an action's effects.
    pub means: fn(OperatorDeed) -> &'static str,
    pub write: fn(&OperatorWrite) -> String,
    pub baseline: &'static str,
    pub from: &'static str,
    pub to: &'static str,
    pub own: &'static str,
    pub own_note: &'static str,
    pub own_caption: &'static str,
    pub field: &'static str,
    pub value: &'static str,
    pub obstacle: fn(&OperatorObstacle) -> String,
    /// Warns that another operator already watches the new one's namespaces.
    pub beside: fn(&ActsToo) -> String,
    pub beside_so: fn(&ActsToo) -> &'static str,
    /// The state of an inactive operator. Takes the name of the operator that holds the lock.
    pub waits_for: fn(&str) -> String,
    pub typed: fn(&str) -> String,
    pub typed_hint: &'static str,
    pub watches: &'static str,
    /// Lists the namespaces that an operator watches.
    pub watched: fn(&[String]) -> String,
    pub unfinished: &'static str,
    /// Takes a requested version that OpenSaola has not applied.
    pub asked: fn(&str) -> String,
    /// Confirms a completed action. Takes the action's key in URLs and the operator's name.
    pub done: fn(&str, &str) -> String,
    pub waiting: fn(&str) -> String,
    pub waiting_so: &'static str,
}
