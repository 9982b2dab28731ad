use menagerie_model::{
    audit::{AuditAction, AuditResult},
    znode::{
        ZnodePath,
        change::{Keeper, MAX_ZNODES, NoUndo, QuotaLimit, Written, ZnodeDeed, ZnodeFault, ZnodeMode, ZnodeObstacle},
    },
};

use super::{super::znode_change::ZnodeChangeWords, count, problem::path_fault};
use crate::number::bytes;

pub const ZNODE_CHANGE: ZnodeChangeWords = ZnodeChangeWords {
    open: |deed| match deed {
        ZnodeDeed::Create => "Create child",
        ZnodeDeed::Write => "Edit",
        ZnodeDeed::Acl => "Edit ACL",
        ZnodeDeed::Quota => "Edit quota",
        ZnodeDeed::Copy => "Copy",
        ZnodeDeed::Move => "Move or rename",
        ZnodeDeed::Clear => "Delete children",
        ZnodeDeed::Delete => "Delete",
    },
    export: "Export with everything below",
    more: "More actions",
    title: |deed, path| match deed {
        ZnodeDeed::Create => format!("Create a child of {path}"),
        ZnodeDeed::Write => format!("Edit {path}"),
        ZnodeDeed::Acl => format!("Edit the ACL of {path}"),
        ZnodeDeed::Quota => format!("Edit the quota of {path}"),
        ZnodeDeed::Copy => format!("Copy {path}"),
        ZnodeDeed::Move => format!("Move {path}"),
        ZnodeDeed::Clear => format!("Delete children of {path}"),
        ZnodeDeed::Delete => format!("Delete {path}"),
    },
    submit: |deed| match deed {
        ZnodeDeed::Create => "Create",
        ZnodeDeed::Write => "Save",
        ZnodeDeed::Acl => "Save ACL",
        ZnodeDeed::Quota => "Save quota",
        ZnodeDeed::Copy => "Copy",
        ZnodeDeed::Move => "Move",
        ZnodeDeed::Clear => "Delete this batch",
        ZnodeDeed::Delete => "Delete",
    },
    cancel: "Cancel",
    name: "Name",
    name_hint: |parent| format!("Below {parent}."),
    options: "Mode, time to live, ACL",
    mode: "Mode",
    mode_of: |mode| match mode {
        ZnodeMode::Persistent => "Persistent: stays until it is deleted",
        ZnodeMode::Sequential => "Sequential: ZooKeeper appends a growing number to the name",
        ZnodeMode::Container => "Container: deleted by ZooKeeper after its last child",
    },
    ttl: "Time to live, in seconds",
    ttl_hint: "Empty: none. Otherwise ZooKeeper deletes it after this time without changes or children.",
    data: "Data",
    written: "Format",
    written_as: |written| match written {
        Written::Text => "Text",
        Written::Json => "JSON, checked before saving",
        Written::Null => "Text, or null if empty",
        Written::Hex => "Hex",
    },
    most: |most| format!("As much as the ensemble's jute.maxbuffer allows, by default 1 MB. At most {}.", bytes(most)),
    file: "Or upload a file",
    file_hint: "Replaces the text above.",
    file_only: |all| format!("{} is too much to edit here. Upload a file to replace it.", bytes(all)),
    acl: "ACL",
    acl_hint: "One entry per line: scheme:id:permissions, e.g. sasl:kafka:cdrwa or world:anyone:r.",
    acl_of_parent: "Empty: same as the parent.",
    accept_lockout: "Save this ACL even if it locks Menagerie out",
    to: "New path",
    to_hint: "Its parent must exist.",
    limit: |limit| match limit {
        QuotaLimit::Znodes => "Warn above this many znodes",
        QuotaLimit::Bytes => "Warn above this many bytes",
        QuotaLimit::HardBytes => "Reject writes above this many bytes",
        QuotaLimit::HardZnodes => "Reject writes above this many znodes",
    },
    limit_hint: |limit| match limit {
        QuotaLimit::Znodes => "The znode itself counts. Warnings are written to the servers' log.",
        QuotaLimit::Bytes => "E.g. 10M. Only data counts.",
        QuotaLimit::HardBytes | QuotaLimit::HardZnodes => "Needs ZooKeeper 3.7 or later with enforceQuota=true.",
    },
    no_limits: "Leave all fields empty to remove the quota.",
    to_clear: |n| format!("{} left.", count(n, "child", "children")),
    batch: "Batch size",
    batch_hint: "Children go in order of name, each with everything below it. Ephemeral znodes stay, and so do children created from now on.",
    below: "Znodes",
    below_is: |below| {
        let ephemeral = if below.ephemeral == 0 { String::new() } else { format!(", {} of them ephemeral", below.ephemeral) };
        format!("{} with {}{ephemeral}", count(below.count, "znode", "znodes"), bytes(below.bytes))
    },
    below_more: |more| format!("and {} more", super::super::number::thousands(more)),
    with_below: |deed, all| match deed {
        ZnodeDeed::Acl => format!("Also apply it to everything below: {}", count(all, "znode", "znodes")),
        _ => format!("Delete all {}", count(all, "znode", "znodes")),
    },
    skips_ephemeral: |n| format!("{} will be left out: a copy would have no session.", count(n, "ephemeral znode", "ephemeral znodes")),
    kept: |keeper| match keeper {
        Keeper::Session => ["A client holds this znode.", "It is ephemeral: the client relies on it until its session ends."],
        Keeper::Operator => ["An operator keeps this znode.", "It relies on it to manage the ensemble."],
    },
    kept_below: |n| {
        let held = if n == 1 { "A client holds one of these znodes.".into() } else { format!("Clients hold {n} of these znodes.") };
        [held, "They are ephemeral: clients rely on them, and an undo doesn't bring them back.".into()]
    },
    typed: |name| format!("Type “{name}” to confirm"),
    undoable: "You can undo this until someone else changes it.",
    no_undo: |reason| ["This can't be undone.", no_undo(reason)],
    counters_behind: |parents, more| {
        let more = if more == 0 { String::new() } else { format!(" and {more} more") };
        [
            format!("Sequence counters start again at {parents}{more}."),
            "Numbers of sequential znodes would be used twice, which breaks programs such as ClickHouse, Kafka and BookKeeper.".into(),
        ]
    },
    conflict: |version| {
        [
            format!("Not saved: version {version} was written while you were editing."),
            "Your text is kept below. Compare, then choose what to save.".into(),
        ]
    },
    theirs: "Changed in the meantime",
    own: "Your change to the current version",
    unknown_before: "The version you started from is no longer known.",
    merge: "Save both changes",
    discard: "Discard mine",
    changes: "Changes",
    changes_note: "made with Menagerie, here and below",
    changed: |action, result| {
        let done = match action {
            AuditAction::CreateZnode => "Created",
            AuditAction::WriteZnode => "Edited",
            AuditAction::SetZnodeAcl => "ACL changed",
            AuditAction::SetZnodeQuota => "Quota changed",
            AuditAction::CopyZnode => "Copied",
            AuditAction::MoveZnode => "Moved",
            AuditAction::DeleteZnode => "Deleted",
            AuditAction::ImportZnodes => "Imported",
            _ => "Undone",
        };
        match result {
            AuditResult::Done => done.into(),
            AuditResult::Started => format!("{done}: running, or outcome unknown"),
            AuditResult::Refused | AuditResult::Failed => format!("{done}: failed"),
        }
    },
    undo: "Undo",
    undone: "undone",
    by: |name| format!("by {name}"),
};

const fn no_undo(reason: NoUndo) -> &'static str {
    match reason {
        NoUndo::TooLarge => "An undo holds at most 5,000 znodes and 4 MB. Export them first if you may need them.",
        NoUndo::Secret => "The path is configured as secret, so its data is never stored.",
        NoUndo::Unreadable => "An ACL hides data or digests from Menagerie.",
        NoUndo::NothingDeleted => "Clients deleted or changed these znodes first, so there is nothing to bring back.",
        NoUndo::Ephemeral => "Ephemeral znodes don't come back.",
    }
}

pub fn obstacle(path: &ZnodePath, obstacle: ZnodeObstacle) -> (String, String) {
    let so = |what: String, so: &str| (what, so.to_owned());
    match obstacle {
        ZnodeObstacle::Changed { version } => so(format!("{path} has version {version} now."), "Reload it and apply your change again."),
        ZnodeObstacle::Recreated => so(format!("{path} was deleted and created again since it was read."), "Open it again and review it."),
        ZnodeObstacle::Exists => so(format!("{path} already exists."), "Choose another name."),
        ZnodeObstacle::NoParent => so(format!("{path} has no parent."), "Create the parent first."),
        ZnodeObstacle::EphemeralParent => so(format!("{path} can't be created."), "Its parent is ephemeral and can't have children."),
        ZnodeObstacle::NotEmpty { children } => {
            so(format!("{path} has {}.", count(children, "child", "children")), "Delete everything below it, too, or nothing.")
        }
        ZnodeObstacle::Others { count: all } => {
            so(format!("Nothing was changed: {path} has {} now.", count(all, "znode", "znodes")), "Review them and confirm again.")
        }
        ZnodeObstacle::TooMany { most } => so(
            format!("{path} has more than {}.", count(most, "znode", "znodes")),
            "Change smaller parts of it. To delete it, first use Delete children, or menagerie znodes clear.",
        ),
        ZnodeObstacle::TooManyBytes { most } => {
            so(format!("{path} holds more than {}.", bytes(most)), "Change smaller parts of it, or export and import it.")
        }
        ZnodeObstacle::Reserved => so(format!("{path} is reserved."), "ZooKeeper keeps its own records below /zookeeper."),
        ZnodeObstacle::Within => so(format!("{path} is inside the znode itself."), "Choose a path outside it."),
        ZnodeObstacle::Kept { by: Keeper::Session } => so(format!("A client holds {path}."), "Type its name to confirm."),
        ZnodeObstacle::Kept { by: Keeper::Operator } => so(format!("An operator keeps {path}."), "Type its name to confirm."),
        ZnodeObstacle::Unconfirmed => so(format!("This deletes children of {path}."), "Type its name to confirm."),
        ZnodeObstacle::NothingToClear { skipped: 0 } => so(format!("{path} has no children."), "Nothing was deleted."),
        ZnodeObstacle::NothingToClear { skipped } => so(
            format!("{} of {path} can't be deleted this way.", count(skipped, "child", "children")),
            "They are new, or hold ephemeral, unreadable or too many znodes. Open them one by one.",
        ),
        ZnodeObstacle::BadAcl => so(format!("ZooKeeper rejected the ACL of {path}."), "Check that the servers support its schemes."),
        ZnodeObstacle::HiddenAcl => so(
            format!("The ACL of {path} can't be read completely."),
            "Menagerie lacks ADMIN permission there, so digests are hidden. To import it, give a substitute ACL (--substitute-acl).",
        ),
        ZnodeObstacle::LocksOut => so(
            format!("This ACL may lock Menagerie out of {path}."),
            "Without READ and ADMIN it can't undo this. Add an entry for one of its credentials, or confirm below.",
        ),
        ZnodeObstacle::Quota => so(format!("A quota blocks {path}."), "Raise the quota, or delete something first."),
        ZnodeObstacle::HasQuota => {
            so(format!("{path} already has a quota."), "ZooKeeper allows one per branch. Change or remove that one.")
        }
        ZnodeObstacle::NoQuota => so(format!("{path} has no quota."), "Enter a limit to set one."),
        ZnodeObstacle::ReadOnly => so("The ensemble has no quorum.".into(), "Nothing can be written until it does."),
        ZnodeObstacle::NotOffered => so(
            format!("The ensemble can't create {path} this way."),
            "Containers need ZooKeeper 3.5, a time to live extendedTypesEnabled=true.",
        ),
        ZnodeObstacle::NotKept => so(
            "This change can't be undone.".into(),
            "The earlier data was too large to store, is configured as secret, is older than 30 days, or is unreadable.",
        ),
        ZnodeObstacle::NoUndo(reason) => {
            so(format!("Nothing was changed: no undo can be stored. {}", no_undo(reason)), "Confirm again to go on without one.")
        }
        ZnodeObstacle::NotCompleted => so("This change can't be undone.".into(), "It failed, or its outcome is unknown."),
        ZnodeObstacle::Superseded => so(format!("{path} was changed again since."), "Edit it instead."),
        ZnodeObstacle::Partly { done, all } => (
            format!("Stopped: {done} of {} changed.", count(all, "znode", "znodes")),
            "The next one was changed by someone else, or its ACL refused. You can undo this part.".into(),
        ),
        ZnodeObstacle::CountersBehind { more } => {
            let [what, so] = (ZNODE_CHANGE.counters_behind)(path.as_str(), more);
            (format!("The change was made. {what}"), so)
        }
        ZnodeObstacle::Unknown => so(
            format!("The connection broke while {path} was changed."),
            "Reload it after half a minute to see whether the change was made.",
        ),
    }
}

pub fn fault(wrong: &ZnodeFault) -> String {
    match wrong {
        ZnodeFault::Path(fault) => path_fault(*fault),
        ZnodeFault::Json { line, column } => format!("Invalid JSON at line {line}, column {column}."),
        ZnodeFault::Hex => "Enter pairs of hexadecimal digits.".into(),
        ZnodeFault::BatchSize => format!("Enter a number from 1 to {MAX_ZNODES}."),
        ZnodeFault::Base64 => "Invalid base64.".into(),
        ZnodeFault::Acl { entry } => format!("“{entry}” is not an ACL entry. Use scheme:id:permissions, e.g. world:anyone:cdrwa."),
        ZnodeFault::NotADigest => "A digest entry takes a hash, not a password: digest:USER:HASH:cdrwa. To compute it: printf %s USER:PASSWORD | openssl sha1 -binary | base64".into(),
        ZnodeFault::Line { line, fault: None } => format!("Line {line} is not an exported znode."),
        ZnodeFault::Line { line, fault: Some(why) } => format!("Line {line}: {}", fault(why)),
        ZnodeFault::Entry { number, fault: why } => format!("Entry {number}: {}", fault(why)),
        ZnodeFault::File(why) => super::znode_import::file_fault(why),
        ZnodeFault::AboveMaxBuffer { path, bytes: all } => format!("{path} has {}, more than the ensemble's jute.maxbuffer allows. Raise that on all members and clients.", bytes(*all)),
        ZnodeFault::TooLong { bytes: all, most } => format!("{} is too large. The limit is {}.", bytes(*all), bytes(*most)),
    }
}
