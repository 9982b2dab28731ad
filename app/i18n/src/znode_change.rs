//! Messages about changing znodes: the action menu, the forms and the change history.

use menagerie_model::{
    audit::{AuditAction, AuditResult},
    znode::change::{Below, Keeper, NoUndo, QuotaLimit, Written, ZnodeDeed, ZnodeMode},
};

pub struct ZnodeChangeWords {
    /// The text of the link to an action's page.
    pub open: fn(ZnodeDeed) -> &'static str,
    pub export: &'static str,
    /// The label of the menu of further actions.
    pub more: &'static str,
    pub title: fn(ZnodeDeed, &str) -> String,
    /// The button that performs the action.
    pub submit: fn(ZnodeDeed) -> &'static str,
    pub cancel: &'static str,
    pub name: &'static str,
    pub name_hint: fn(&str) -> String,
    /// The heading of the advanced options.
    pub options: &'static str,
    pub mode: &'static str,
    pub mode_of: fn(ZnodeMode) -> &'static str,
    pub ttl: &'static str,
    pub ttl_hint: &'static str,
    pub data: &'static str,
    pub written: &'static str,
    pub written_as: fn(Written) -> &'static str,
    /// Takes the maximum data size in bytes.
    pub most: fn(u64) -> String,
    pub file: &'static str,
    pub file_hint: &'static str,
    /// Shown for data that is too large to edit in the form. Takes its size in bytes.
    pub file_only: fn(u64) -> String,
    pub acl: &'static str,
    pub acl_hint: &'static str,
    pub acl_of_parent: &'static str,
    pub accept_lockout: &'static str,
    pub to: &'static str,
    pub to_hint: &'static str,
    /// The label of the field for a quota limit.
    pub limit: fn(QuotaLimit) -> &'static str,
    pub limit_hint: fn(QuotaLimit) -> &'static str,
    pub no_limits: &'static str,
    pub to_clear: fn(u64) -> String,
    pub batch: &'static str,
    pub batch_hint: &'static str,
    /// The heading of the subtree that the action affects.
    pub below: &'static str,
    pub below_is: fn(&Below) -> String,
    pub below_more: fn(u64) -> String,
    pub with_below: fn(ZnodeDeed, u64) -> String,
    pub skips_ephemeral: fn(u64) -> String,
    pub kept: fn(Keeper) -> [&'static str; 2],
    /// Takes the number of ephemeral znodes in the subtree.
    pub kept_below: fn(u64) -> [String; 2],
    pub typed: fn(&str) -> String,
    pub undoable: &'static str,
    pub no_undo: fn(NoUndo) -> [&'static str; 2],
    /// Warns that sequence counters restart. Takes the first affected parents and the number of further ones.
    pub counters_behind: fn(&str, u64) -> [String; 2],
    /// Reports a concurrent write. Takes the znode's new version.
    pub conflict: fn(i32) -> [String; 2],
    pub theirs: &'static str,
    pub own: &'static str,
    pub unknown_before: &'static str,
    pub merge: &'static str,
    pub discard: &'static str,
    /// The heading of the change history.
    pub changes: &'static str,
    pub changes_note: &'static str,
    pub changed: fn(AuditAction, AuditResult) -> String,
    pub undo: &'static str,
    pub undone: &'static str,
    pub by: fn(&str) -> String,
}
