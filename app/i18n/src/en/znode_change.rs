use menagerie_model::{
    audit::{AuditAction, AuditResult},
    requests::direct_change,
    znodes::{
        AclPermission, ZnodePath,
        change::{MAX_ZNODES, NoUndo, QuotaLimit, ZnodeBlocker, ZnodeInputError, ZnodeMode, ZnodeOwner},
    },
};
use menagerie_view::znodes::change::{action::ZnodeAction, form::InputFormat};

use super::{
    super::znode_change::{EDITOR_PHRASES, ZnodeChangeMessages},
    count,
    problem::path_error,
};
use crate::number::{bytes, thousands};

pub const ZNODE_CHANGE: ZnodeChangeMessages = ZnodeChangeMessages {
    open: |action| match action {
        ZnodeAction::Create => "Create child",
        ZnodeAction::Write => "Edit",
        ZnodeAction::Acl => "Edit ACL",
        ZnodeAction::Quota => "Edit quota",
        ZnodeAction::Copy => "Copy",
        ZnodeAction::Move => "Move or rename",
        ZnodeAction::Clear => "Delete children",
        ZnodeAction::Delete => "Delete",
    },
    export: "Export with everything below",
    more: "More actions",
    title: |action, path| match action {
        ZnodeAction::Create => format!("Create a child of {path}"),
        ZnodeAction::Write => format!("Edit {path}"),
        ZnodeAction::Acl => format!("Edit the ACL of {path}"),
        ZnodeAction::Quota => format!("Edit the quota of {path}"),
        ZnodeAction::Copy => format!("Copy {path}"),
        ZnodeAction::Move => format!("Move {path}"),
        ZnodeAction::Clear => format!("Delete children of {path}"),
        ZnodeAction::Delete => format!("Delete {path}"),
    },
    submit: |action| match action {
        ZnodeAction::Create => "Create",
        ZnodeAction::Write => "Save",
        ZnodeAction::Acl => "Save ACL",
        ZnodeAction::Quota => "Save quota",
        ZnodeAction::Copy => "Copy",
        ZnodeAction::Move => "Move",
        ZnodeAction::Clear => "Delete this batch",
        ZnodeAction::Delete => "Delete",
    },
    cancel: "Cancel",
    name: "Name",
    name_hint: |parent| format!("Below {parent}."),
    options: "Mode, time to live, ACL",
    mode: "Mode",
    mode_label: |mode| match mode {
        ZnodeMode::Persistent => "Persistent: stays until it is deleted",
        ZnodeMode::Sequential => "Sequential: ZooKeeper appends a growing number to the name",
        ZnodeMode::Container => "Container: deleted by ZooKeeper after its last child",
    },
    ttl: "Time to live, in seconds",
    ttl_hint: "Empty: none. Otherwise ZooKeeper deletes it after this time without changes or children.",
    data: "Data",
    format: "Format",
    format_label: |format| match format {
        InputFormat::Text => "Text",
        InputFormat::Json => "JSON, checked before saving",
        InputFormat::Null => "Text, or null if empty",
        InputFormat::Hex => "Hex",
    },
    size_limit: |max| format!("As much as the ensemble's jute.maxbuffer allows, by default 1 MB. At most {}.", bytes(max)),
    file: "Or upload a file",
    file_hint: "Replaces the text above.",
    file_only: |total| format!("{} is too much to edit here. Upload a file to replace it.", bytes(total)),
    acl: "ACL",
    acl_hint: "One entry per line: scheme:id:permissions, e.g. sasl:kafka:cdrwa or world:anyone:r.",
    inherit_acl_hint: "Empty: same as the parent.",
    accept_lockout: "Save this ACL even if it locks Menagerie out",
    destination: "New path",
    destination_hint: "Its parent must exist.",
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
    children_left: |n| format!("{} left.", count(n, "child", "children")),
    batch: "Batch size",
    batch_hint: "Children go in order of name, each with everything below it. Ephemeral znodes stay, and so do children created from now on.",
    subtree: "Znodes",
    subtree_summary: |subtree| {
        let ephemeral = if subtree.ephemeral == 0 { String::new() } else { format!(", {} of them ephemeral", subtree.ephemeral) };
        format!("{} with {}{ephemeral}", count(subtree.count, "znode", "znodes"), bytes(subtree.bytes))
    },
    subtree_more: |more| format!("and {} more", thousands(more)),
    subtree_refused: "The ACL can be set for this znode only, not for its subtree.",
    recursive: |action, total| match action {
        ZnodeAction::Acl => format!("Also apply it to everything below: {}", count(total, "znode", "znodes")),
        _ => format!("Delete all {}", count(total, "znode", "znodes")),
    },
    skips_ephemeral: |n| format!("{} will be left out: a copy would have no session.", count(n, "ephemeral znode", "ephemeral znodes")),
    owner_warning: |owner| match owner {
        ZnodeOwner::Session => ["A client holds this znode.", "It is ephemeral: the client relies on it until its session ends."],
        ZnodeOwner::Operator => ["An operator keeps this znode.", "It relies on it to manage the ensemble."],
    },
    ephemeral_warning: |n| {
        let warning = if n == 1 { "A client holds one of these znodes.".into() } else { format!("Clients hold {n} of these znodes.") };
        [warning, "They are ephemeral: clients rely on them, and once deleted they can't be restored.".into()]
    },
    confirm_name: |name| format!("Type “{name}” to confirm"),
    undoable: "You can undo this until someone else changes it.",
    no_undo: |reason| ["This can't be undone.", no_undo(reason)],
    counters_reset: |parents, more| {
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
    their_change: "Changed in the meantime",
    your_change: "Your change to the current version",
    base_unknown: "The version you started from is no longer known.",
    merge: "Save both changes",
    discard: "Discard mine",
    changes: "Changes",
    changes_note: "made with Menagerie, here and below",
    change_label: |action, result| {
        let label = match action {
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
            AuditResult::Done => label.into(),
            AuditResult::Started => format!("{label}: running, or outcome unknown"),
            AuditResult::Refused | AuditResult::Failed => format!("{label}: failed"),
        }
    },
    undo: "Undo",
    undone: "undone",
    by: |name| format!("by {name}"),
    masked_digest_hint: "A digest shown as user:x keeps its password.",
    entry: |number| format!("Entry {number}"),
    scheme: "Scheme",
    add_entry: "Add entry",
    remove_entry: "Remove entry",
    delete_selection: "Delete the selected znodes",
    progress: "Progress",
    edit_in_form: "Replace data or upload a file",
    editor_not_loaded: "The editor could not be loaded.",
    editing_version: |version| format!("Editing version {version}"),
    review: "Review changes",
    confirm_discard: "Discard your unsaved changes?",
    unsaved: "Unsaved changes:",
    your_edit: "Your change",
    unchanged: "The data is unchanged. Saving writes the same bytes as a new version.",
    overwrite: "Overwrite the other change",
    deleted_meanwhile: [
        "This znode was deleted while you were editing.",
        "You can create it again with your text, as a persistent znode with its parent's ACL.",
    ],
    stale_advice: "It changed while this dialog was open. Your input is kept.",
    current_values: "Current values",
    accept_stale: "Continue despite the other change",
    sign_in_advice: "Your input is kept. Sign in in a new tab, then try again.",
    no_reply: ["Menagerie did not respond.", "The change may have been made. Check the znode before you try again."],
    requested: |n| format!("{} filed. Nothing has changed yet.", count(n, "request", "requests")),
    dismiss: "Dismiss",
    done: |action, path| match action {
        Some(ZnodeAction::Create) => format!("Created {path}"),
        Some(ZnodeAction::Write) => format!("Saved {path}"),
        Some(ZnodeAction::Acl) => format!("Saved the ACL of {path}"),
        Some(ZnodeAction::Quota) => format!("Saved the quota of {path}"),
        Some(ZnodeAction::Copy) => format!("Copied to {path}"),
        Some(ZnodeAction::Move) => format!("Moved to {path}"),
        Some(ZnodeAction::Clear) => format!("Deleted a batch of children of {path}"),
        Some(ZnodeAction::Delete) => format!("Deleted {path}"),
        None => format!("Undid the change of {path}"),
    },
    editor_phrases: EDITOR_PHRASES,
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

pub fn blocker(path: &ZnodePath, blocker: ZnodeBlocker) -> (String, String) {
    let advice = |message: String, advice: &str| (message, advice.to_owned());
    match blocker {
        ZnodeBlocker::Changed { version } => advice(format!("{path} has version {version} now."), "Reload it and apply your change again."),
        ZnodeBlocker::Recreated => {
            advice(format!("{path} was deleted and created again since it was read."), "Open it again and review it.")
        }
        ZnodeBlocker::Deleted => {
            advice(format!("{path} has been deleted since the request."), "Review the znodes and request the change again.")
        }
        ZnodeBlocker::Exists => advice(format!("{path} already exists."), "Choose another name."),
        ZnodeBlocker::NoParent => advice(format!("{path} has no parent."), "Create the parent first."),
        ZnodeBlocker::EphemeralParent => advice(format!("{path} can't be created."), "Its parent is ephemeral and can't have children."),
        ZnodeBlocker::NotEmpty { children } => {
            advice(format!("{path} has {}.", count(children, "child", "children")), "Delete everything below it, too, or nothing.")
        }
        ZnodeBlocker::CountChanged { count: total } => {
            advice(format!("Nothing was changed: {path} has {} now.", count(total, "znode", "znodes")), "Review them and confirm again.")
        }
        ZnodeBlocker::TooMany { max } => advice(
            format!("{path} has more than {}.", count(max, "znode", "znodes")),
            "Change smaller parts of it. To delete it, first use Delete children, or menagerie znodes clear.",
        ),
        ZnodeBlocker::TooManyBytes { max } => {
            advice(format!("{path} holds more than {}.", bytes(max)), "Change smaller parts of it, or export and import it.")
        }
        ZnodeBlocker::Reserved => advice(format!("{path} is reserved."), "ZooKeeper keeps its own records below /zookeeper."),
        ZnodeBlocker::IntoOwnSubtree => advice(format!("{path} is inside the znode itself."), "Choose a path outside it."),
        ZnodeBlocker::Owned { by: ZnodeOwner::Session } => advice(format!("A client holds {path}."), "Type its name to confirm."),
        ZnodeBlocker::Owned { by: ZnodeOwner::Operator } => advice(format!("An operator keeps {path}."), "Type its name to confirm."),
        ZnodeBlocker::Unconfirmed => advice(format!("This deletes children of {path}."), "Type its name to confirm."),
        ZnodeBlocker::NothingToClear { skipped: 0 } => advice(format!("{path} has no children."), "Nothing was deleted."),
        ZnodeBlocker::NothingToClear { skipped } => advice(
            format!("{} of {path} can't be deleted this way.", count(skipped, "child", "children")),
            "They are new, or hold ephemeral, unreadable or too many znodes. Open them one by one.",
        ),
        ZnodeBlocker::BadAcl => advice(format!("ZooKeeper rejected the ACL of {path}."), "Check that the servers support its schemes."),
        ZnodeBlocker::HiddenAcl => advice(
            format!("The ACL of {path} can't be read completely."),
            "Menagerie lacks ADMIN permission there, so digests are hidden. To import it, give a substitute ACL (--substitute-acl).",
        ),
        ZnodeBlocker::LocksOut => advice(
            format!("This ACL may lock Menagerie out of {path}."),
            "Without READ and ADMIN it can't undo this. Add an entry for one of its credentials, or confirm below.",
        ),
        ZnodeBlocker::TooLargeToRequest => (
            format!("The change of {path} is too large for a request."),
            format!(
                "Split it into parts of at most {} znodes, {} of them with data, and {}. Or ask an administrator to relax the policy meanwhile.",
                thousands(direct_change::MAX_WRITES as u64),
                thousands(direct_change::MAX_DATA_WRITES as u64),
                bytes(direct_change::MAX_BYTES as u64)
            ),
        ),
        ZnodeBlocker::SecretNeedsKey => advice(
            format!("{path} is secret, so its data can't be stored with a request."),
            "Ask an administrator to configure an encryption key.",
        ),
        ZnodeBlocker::Quota => advice(format!("A quota blocks {path}."), "Raise the quota, or delete something first."),
        ZnodeBlocker::HasQuota => {
            advice(format!("{path} already has a quota."), "ZooKeeper allows one per branch. Change or remove that one.")
        }
        ZnodeBlocker::NoQuota => advice(format!("{path} has no quota."), "Enter a limit to set one."),
        ZnodeBlocker::ReadOnly => advice("The ensemble has no quorum.".into(), "Nothing can be written until it does."),
        ZnodeBlocker::NotOffered => advice(
            format!("The ensemble can't create {path} this way."),
            "Containers need ZooKeeper 3.5, a time to live extendedTypesEnabled=true.",
        ),
        ZnodeBlocker::NoUndoData => advice(
            "This change can't be undone.".into(),
            "The earlier data was too large to store, is configured as secret, is older than 30 days, or is unreadable.",
        ),
        ZnodeBlocker::NoUndo(reason) => {
            advice(format!("Nothing was changed: no undo can be stored. {}", no_undo(reason)), "Confirm again to go on without one.")
        }
        ZnodeBlocker::NotCompleted => advice("This change can't be undone.".into(), "It failed, or its outcome is unknown."),
        ZnodeBlocker::Superseded => advice(format!("{path} was changed again since."), "Edit it instead."),
        ZnodeBlocker::Partial { done, all: total, denied } => (
            format!("Stopped: {done} of {} changed.", count(total, "znode", "znodes")),
            match denied {
                Some(permission) => format!("{} You can undo this part.", denial(&permission.checked_at(path), permission)),
                None => "The next one was changed by someone else, or ZooKeeper refused it. You can undo this part.".into(),
            },
        ),
        ZnodeBlocker::CountersBehind { more } => {
            let [message, advice] = (ZNODE_CHANGE.counters_reset)(path.as_str(), more);
            (format!("The change was made. {message}"), advice)
        }
        ZnodeBlocker::Unknown => advice(
            format!("The connection broke while {path} was changed."),
            "Reload it after half a minute to see whether the change was made.",
        ),
    }
}

pub fn denial(path: &ZnodePath, permission: AclPermission) -> String {
    let action = match permission {
        AclPermission::Read => "read it",
        AclPermission::Write => "write its data",
        AclPermission::Create => "create children",
        AclPermission::Delete => "delete children",
        AclPermission::Admin => "change that ACL",
    };
    format!("The ACL of {path} doesn't allow Menagerie to {action}.")
}

pub fn describe_error(error: &ZnodeInputError) -> String {
    match error {
        ZnodeInputError::Path(path) => path_error(*path),
        ZnodeInputError::Json { line, column } => format!("Invalid JSON at line {line}, column {column}."),
        ZnodeInputError::Hex => "Enter pairs of hexadecimal digits.".into(),
        ZnodeInputError::BatchSize => format!("Enter a number from 1 to {MAX_ZNODES}."),
        ZnodeInputError::Base64 => "Invalid base64.".into(),
        ZnodeInputError::Acl { entry } => format!("“{entry}” is not an ACL entry. Use scheme:id:permissions, e.g. world:anyone:cdrwa."),
        ZnodeInputError::NotADigest => "A digest entry takes a hash, not a password: digest:USER:HASH:cdrwa. To compute it: printf %s USER:PASSWORD | openssl sha1 -binary | base64".into(),
        ZnodeInputError::Line { line, error: None } => format!("Line {line} is not an exported znode."),
        ZnodeInputError::Line { line, error: Some(cause) } => format!("Line {line}: {}", describe_error(cause)),
        ZnodeInputError::Entry { number, error: cause } => format!("Entry {number}: {}", describe_error(cause)),
        ZnodeInputError::File(cause) => super::znode_import::file_error(cause),
        ZnodeInputError::AboveMaxBuffer { path, bytes: total } => format!("{path} has {}, more than the ensemble's jute.maxbuffer allows. Raise that on all members and clients.", bytes(*total)),
        ZnodeInputError::TooLong { bytes: total, max } => format!("{} is too large. The limit is {}.", bytes(*total), bytes(*max)),
    }
}
