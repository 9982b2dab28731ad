//! Messages of change requests: the list, a request's page, and the fields that schedule a change.

pub mod bulk;
pub mod direct_change;

use menagerie_model::{
    Timestamp,
    requests::{Cause, ChangeRequest, StartTime, Subject},
    self_service::request_state::RequestState,
};
use menagerie_view::requests::{page::RequestView, permissions::RequestAction};

use crate::Explained;

pub struct RequestMessages {
    pub title: &'static str,
    /// The label of the links to the lists of changes.
    pub kinds: &'static str,
    pub no_changes: Explained,
    pub other_changes: &'static str,
    pub whole_inbox: &'static str,
    pub change_count: fn(u64) -> String,
    pub filter: &'static str,
    pub request_role: &'static str,
    pub clear_filter: &'static str,
    pub no_match: Explained,
    pub newest: &'static str,
    pub status: &'static str,
    pub change: &'static str,
    pub scope: &'static str,
    pub reason: &'static str,
    pub requested_by: &'static str,
    pub requested_at: &'static str,
    pub details: &'static str,
    pub start: &'static str,
    pub expires: &'static str,
    pub ended: &'static str,
    pub approved_by: &'static str,
    pub declined_by: &'static str,
    pub withdrawn_by: &'static str,
    pub overridden_by: &'static str,
    pub id: &'static str,
    pub values: &'static str,
    pub unset: &'static str,
    pub open_operation: &'static str,
    pub unavailable: &'static str,
    pub new_warning: &'static str,
    pub accepts_warnings: &'static str,
    pub role_note: &'static str,
    pub decide: &'static str,
    pub comment: &'static str,
    pub policy: &'static str,
    pub needs_approval: Explained,
    pub submit: &'static str,
    pub schedule: &'static str,
    pub start_at: &'static str,
    pub start_at_hint: &'static str,
    pub time_zone: &'static str,
    pub emergency: &'static str,
    pub emergency_reason: &'static str,
    pub emergency_hint: &'static str,
    pub view: fn(RequestView) -> &'static str,
    pub empty: fn(RequestView) -> Explained,
    pub count: fn(u64) -> String,
    /// The requested change, without its scope: `Scale to 5 voters`.
    pub subject: fn(&Subject) -> String,
    /// Where the change applies. It spells out `*`, which an approver could overlook.
    pub target: fn(&ChangeRequest) -> String,
    pub state: fn(RequestState) -> &'static str,
    /// Says what happens next, or what became of the change.
    pub outlook: fn(&ChangeRequest) -> String,
    pub cause: fn(&Cause) -> String,
    pub start_time: fn(StartTime) -> String,
    /// Announces that a change will wait. Takes the next opening, if there is one.
    pub waits: fn(Option<Timestamp>) -> Explained<String>,
    pub action: fn(RequestAction) -> &'static str,
    /// Says what an action does, and whether it needs a comment.
    pub action_hint: fn(RequestAction) -> &'static str,
}
