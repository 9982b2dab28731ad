//! Changes of znodes: their menu, the page that makes one, and the list of those that were made.

use menagerie_model::{
    audit::{AuditAction, AuditResult},
    znode::change::{Below, Keeper, NoUndo, QuotaLimit, Written, ZnodeDeed, ZnodeMode},
};

/// Their words.
pub struct ZnodeChangeWords {
    /// On the way to the page.
    pub open: fn(ZnodeDeed) -> &'static str,
    pub export: &'static str,
    /// What else can be done.
    pub more: &'static str,
    pub title: fn(ZnodeDeed, &str) -> String,
    /// On the button that does it.
    pub submit: fn(ZnodeDeed) -> &'static str,
    pub cancel: &'static str,
    pub name: &'static str,
    pub name_hint: fn(&str) -> String,
    /// What few need.
    pub options: &'static str,
    pub mode: &'static str,
    pub mode_of: fn(ZnodeMode) -> &'static str,
    pub ttl: &'static str,
    pub ttl_hint: &'static str,
    pub data: &'static str,
    pub written: &'static str,
    pub written_as: fn(Written) -> &'static str,
    /// The most that fits.
    pub most: fn(u64) -> String,
    pub file: &'static str,
    pub file_hint: &'static str,
    /// Data that is too long to be typed.
    pub file_only: fn(u64) -> String,
    pub acl: &'static str,
    pub acl_hint: &'static str,
    pub acl_of_parent: &'static str,
    pub accept_lockout: &'static str,
    pub to: &'static str,
    pub to_hint: &'static str,
    /// The field of a limit of a quota.
    pub limit: fn(QuotaLimit) -> &'static str,
    pub limit_hint: fn(QuotaLimit) -> &'static str,
    pub no_limits: &'static str,
    /// The number of children.
    pub to_clear: fn(u64) -> String,
    pub batch: &'static str,
    pub batch_hint: &'static str,
    /// What stands below it, and what happens to it.
    pub below: &'static str,
    pub below_is: fn(&Below) -> String,
    pub below_more: fn(u64) -> String,
    pub with_below: fn(ZnodeDeed, u64) -> String,
    pub skips_ephemeral: fn(u64) -> String,
    pub kept: fn(Keeper) -> [&'static str; 2],
    /// Of a subtree so many are held by clients.
    pub kept_below: fn(u64) -> [String; 2],
    pub typed: fn(&str) -> String,
    pub undoable: &'static str,
    pub no_undo: fn(NoUndo) -> [&'static str; 2],
    /// The first parents, and how many more there are.
    pub counters_behind: fn(&str, u64) -> [String; 2],
    /// Somebody else wrote.
    pub conflict: fn(i32) -> [String; 2],
    pub theirs: &'static str,
    pub own: &'static str,
    pub unknown_before: &'static str,
    pub merge: &'static str,
    pub discard: &'static str,
    /// The list of changes.
    pub changes: &'static str,
    pub changes_note: &'static str,
    pub changed: fn(AuditAction, AuditResult) -> String,
    pub undo: &'static str,
    pub undone: &'static str,
    pub by: fn(&str) -> String,
}
