//! Messages about changing znodes: the action menu, the forms and the change history.

use menagerie_model::{
    audit::{AuditAction, AuditResult},
    znodes::change::{NoUndo, QuotaLimit, ZnodeMode, ZnodeOwner},
};
use menagerie_view::znodes::change::{
    action::ZnodeAction, form::InputFormat, summary::SubtreeSummary,
};

use crate::Explained;

pub struct ZnodeChangeMessages {
    /// The text of the link to an action's page.
    pub open: fn(ZnodeAction) -> &'static str,
    pub export: &'static str,
    /// The label of the menu of further actions.
    pub more: &'static str,
    pub title: fn(ZnodeAction, &str) -> String,
    /// The button that performs the action.
    pub submit: fn(ZnodeAction) -> &'static str,
    pub cancel: &'static str,
    pub name: &'static str,
    /// Takes the parent's path.
    pub name_hint: fn(&str) -> String,
    /// The heading of the advanced options.
    pub options: &'static str,
    pub mode: &'static str,
    pub mode_label: fn(ZnodeMode) -> &'static str,
    pub ttl: &'static str,
    pub ttl_hint: &'static str,
    pub data: &'static str,
    pub format: &'static str,
    pub format_label: fn(InputFormat) -> &'static str,
    /// Takes the maximum data size in bytes.
    pub size_limit: fn(u64) -> String,
    pub file: &'static str,
    pub file_hint: &'static str,
    /// Shown for data that is too large to edit in the form. Takes its size in bytes.
    pub file_only: fn(u64) -> String,
    pub acl: &'static str,
    pub acl_hint: &'static str,
    pub inherit_acl_hint: &'static str,
    pub accept_lockout: &'static str,
    pub destination: &'static str,
    pub destination_hint: &'static str,
    /// The label of the field for a quota limit.
    pub limit: fn(QuotaLimit) -> &'static str,
    pub limit_hint: fn(QuotaLimit) -> &'static str,
    pub no_limits: &'static str,
    /// The heading of the subtree that the action affects.
    pub subtree: &'static str,
    pub subtree_summary: fn(&SubtreeSummary) -> String,
    /// Takes the number of znodes that aren't listed.
    pub subtree_more: fn(u64) -> String,
    pub subtree_refused: &'static str,
    /// The label of the checkbox that extends the action to the subtree. Takes its number of
    /// znodes.
    pub recursive: fn(ZnodeAction, u64) -> String,
    pub skips_ephemeral: fn(u64) -> String,
    pub owner_warning: fn(ZnodeOwner) -> Explained,
    /// Takes the number of ephemeral znodes in the subtree.
    pub ephemeral_warning: fn(u64) -> Explained<String>,
    pub confirm_name: fn(&str) -> String,
    pub undoable: &'static str,
    pub no_undo: fn(NoUndo) -> Explained,
    /// Warns that sequence counters restart. Takes the first affected parents and the number of
    /// further ones.
    pub counters_reset: fn(&str, u64) -> Explained<String>,
    /// Reports a concurrent write. Takes the znode's new version.
    pub conflict: fn(i32) -> Explained<String>,
    pub their_change: &'static str,
    pub your_change: &'static str,
    pub base_unknown: &'static str,
    pub merge: &'static str,
    pub discard: &'static str,
    /// The heading of the change history.
    pub changes: &'static str,
    pub changes_note: &'static str,
    pub change_label: fn(AuditAction, AuditResult) -> String,
    pub undo: &'static str,
    pub undone: &'static str,
    /// Names the user who made a change.
    pub by: fn(&str) -> String,
    pub add_login: &'static str,
    pub login: LoginLabels,
    pub login_rights: LoginRights,
    pub login_hint: &'static str,
    pub masked_digest_hint: &'static str,
    /// Names a row of an ACL by its number.
    pub entry: fn(usize) -> String,
    pub scheme: &'static str,
    pub add_entry: &'static str,
    pub remove_entry: &'static str,
    pub delete_selection: &'static str,
    pub progress: &'static str,
    pub edit_in_form: &'static str,
    pub editor_not_loaded: &'static str,
    pub editing_version: fn(&str) -> String,
    pub review: &'static str,
    pub confirm_discard: &'static str,
    pub unsaved: &'static str,
    pub your_edit: &'static str,
    pub unchanged: &'static str,
    pub overwrite: &'static str,
    pub deleted_meanwhile: Explained,
    pub stale_advice: &'static str,
    pub current_values: &'static str,
    pub accept_stale: &'static str,
    pub sign_in_advice: &'static str,
    pub no_reply: Explained,
    /// Accepts that a large change may turn out to have no undo.
    pub accept_loss: &'static str,
    /// Links to the operation of a change that hasn't ended yet.
    pub running: &'static str,
    pub rest_waits: Explained,
    pub requested: fn(u64) -> String,
    pub dismiss: &'static str,
    /// Reports a change, or an undo if the action is `None`. Takes the resulting path.
    pub done: fn(Option<ZnodeAction>, &str) -> String,
    /// The editor's English phrases, each with its translation.
    pub editor_phrases: &'static [(&'static str, &'static str)],
}

pub struct LoginRights {
    pub all: &'static str,
    pub change: &'static str,
    pub read: &'static str,
}

/// The fields of a new digest entry.
pub struct LoginLabels {
    pub user: &'static str,
    pub password: &'static str,
    pub permissions: &'static str,
}
