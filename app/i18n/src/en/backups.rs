use menagerie_model::backups::{BackupBlocker, BackupState, Restore};

use super::{
    super::backups::{BackupMessages, RestoreOutcome, format_period},
    count,
};

pub const BACKUPS: BackupMessages = BackupMessages {
    title: "Backups",
    schedule: |hours, retained| format!("Backed up every {hours} h, keeping {}.", count(retained, "backup", "backups")),
    schedule_title: "Schedule",
    custom_schedule: "Set for this ensemble",
    default_schedule: "From the configuration file",
    interim_schedule: "Until a schedule is chosen",
    choose_schedule: "Choose a backup schedule.",
    earlier_schedule: |hours, retained| {
        format!(
            "An earlier ensemble of this name was backed up every {hours} h, keeping {retained}. Until an administrator chooses, Menagerie combines that schedule with the default. Administrators of the cluster can restore the earlier backups."
        )
    },
    use_earlier: "Use the earlier schedule",
    interval_hint: "An interval that divides 24 counts from 00:00 UTC.",
    keep_hint: "Older ones are removed after the next successful backup.",
    save_schedule: "Save schedule",
    use_default: "Use the default",
    file_schedule: |hours, retained| format!("Default from the configuration file (read-only): every {hours} h, keeping {retained}."),
    confirm_deletion: |backups| format!("Remove {} as new ones are made", count(backups, "stored backup", "stored backups")),
    back_up: "Back up now",
    snapshot: "Download a snapshot",
    refresh: "Refresh",
    none: "No backups",
    none_yet: "The first one starts soon after the ensemble is up.",
    disabled: "To turn them on, set backup.folder or backup.s3 in Menagerie's configuration.",
    stored: "Portable backups",
    state: |state| match state {
        BackupState::Running => "Running",
        BackupState::Done => "Done",
        BackupState::Failed { .. } => "Failed",
    },
    incomplete: "Incomplete",
    precedes_drop: "Kept longer, because the next backup holds much less or is incomplete.",
    restore: "Restore and compare",
    restore_title: "Restore",
    newest_is_empty: "The newest backup is nearly empty.",
    restore_with_data: "Restore the last one with data",
    newest: "Newest backup",
    total_size: "Total size",
    restore_hint: "A backup is restored only into an empty ensemble, so you can rehearse this at any time.",
    source: "Backup",
    target: "Into",
    no_target: "There is no empty ensemble that you administer.",
    create: "Create an ensemble",
    restores: "Recent restores",
    restore_summary: |at, actor| format!("Backup of {at}, restored by {actor}"),
    result,
    denied: |n| format!("The backup lacks {} that ACLs kept back.", count(n, "branch", "branches")),
    substituted: |n| format!("{} got the substitute ACL.", count(n, "znode", "znodes")),
    no_counters: "This backup has no sequence counters, so numbers of sequential znodes may be used twice.",
    bookkeeper_warning: [
        "This backup holds BookKeeper's metadata.",
        "Bookies that switch to it delete all ledgers that are newer than the backup.",
    ],
    substitute: "Substitute ACL",
    substitute_hint: "Only where digests are hidden: these entries replace them. One per line, e.g. sasl:kafka:cdrwa.",
    compare: "Compare with the original",
    switch_hint: "Writes after the backup are lost. To switch, restart the clients with this address:",
};

fn result(restore: &Restore) -> String {
    let znodes = |n: u64| count(n, "znode", "znodes");
    match RestoreOutcome::choose(restore) {
        RestoreOutcome::Running { compared } => format!("{} written, {} compared.", znodes(restore.written), znodes(compared)),
        RestoreOutcome::Identical => format!("Identical to the backup: {}.", znodes(restore.same)),
        RestoreOutcome::HasGaps => {
            format!("Restored {}, but not everything is as in the original.", znodes(restore.same))
        }
        RestoreOutcome::Different => {
            format!("Different from the backup: {}. Identical: {}.", znodes(restore.different), znodes(restore.same))
        }
        RestoreOutcome::Failed { reason } => format!("Stopped after {}: {reason}. Restore it again to continue.", znodes(restore.written)),
    }
}

pub fn blocker(blocker: BackupBlocker) -> (String, String) {
    let (message, advice) = match blocker {
        BackupBlocker::DeletesBackups { count: backups, oldest, newest } => {
            let period = format_period(oldest, newest);
            let advice = format!("Nothing was changed. Confirm it in the form, or with --delete-backups {backups} (REST: deleteBackups).");
            return (format!("This schedule removes {}: {period}.", count(backups, "stored backup", "stored backups")), advice);
        }
        BackupBlocker::NotShippedYet { wait_s } => {
            return ("The logs of that time aren't shipped yet.".into(), format!("The next segment is due in {wait_s} s. Try again then."));
        }
        BackupBlocker::DeletionUnconfirmed { count: backups } => {
            let advice = format!("Nothing was deleted. Confirm that number in the form, or with --count {backups} (REST: count).");
            return (format!("This deletes {} for good.", count(backups, "backup", "backups")), advice);
        }
        BackupBlocker::BadUpload { fault } => return super::stored_backups::upload_fault(fault),
        BackupBlocker::SeveralEnsembles => {
            ("That fits several ensembles that have had this name.", "Name a backup of the one that you mean with --backup (REST: backup).")
        }
        BackupBlocker::InUse => ("An operation or a request needs these backups.", "Try again when it has ended."),
        BackupBlocker::ClusterUnlisted => {
            ("Menagerie can't tell which ensembles of this cluster are deleted.", "Try again when the cluster can be reached.")
        }
        BackupBlocker::Off => (
            "Backups are not set up for this ensemble.",
            "Set backup.folder or backup.s3 in Menagerie's configuration, and check backup.ensembles.",
        ),
        BackupBlocker::Running => ("Another backup or restore is running.", "Wait until it has finished."),
        BackupBlocker::NoBackup => {
            ("There is no such backup.", "Choose one from the list. For those of a deleted ensemble, ask an administrator of the cluster.")
        }
        BackupBlocker::Unreadable => ("The backup's file can't be read.", "Run menagerie check to test the folder or bucket."),
        BackupBlocker::NoTarget => {
            ("The ensemble to restore into can't be read.", "Name it as cluster/namespace/name, and wait until it is healthy.")
        }
        BackupBlocker::NeedsCredential => {
            ("The ensemble to restore into requires sign-in.", "Add or confirm a credential for it under Access, ZooKeeper credentials.")
        }
        BackupBlocker::NotEmpty => {
            ("The ensemble to restore into is not empty.", "Create a new ensemble, or download the backup and import it.")
        }
        BackupBlocker::NewestIsEmpty => {
            ("The newest backup is nearly empty, unlike an earlier one.", "Name the backup to restore with --at (REST: at).")
        }
        BackupBlocker::NeedsAcl => ("Digests are hidden in ACLs of this backup.", "Give a substitute ACL to replace them."),
        BackupBlocker::NoSnapshots => {
            ("No member provided a snapshot.", "Snapshots need ZooKeeper 3.9.4 or newer with a reachable AdminServer.")
        }
        BackupBlocker::SnapshotsOff => {
            ("Snapshots are turned off on this ensemble.", "Use a backup, or restrict the ACL of / and set admin.snapshot.enabled=true.")
        }
        BackupBlocker::SnapshotDenied => (
            "The ACL of / doesn't allow a snapshot.",
            "Add a digest credential with all permissions on / under Access, ZooKeeper credentials.",
        ),
        BackupBlocker::SnapshotTooSoon => ("The member has just written a snapshot.", "Try again in a few minutes."),
        BackupBlocker::ExactOff => {
            ("Exact backups are not set up for this ensemble.", "Set backup.exact.ensembles in Menagerie's configuration.")
        }
        BackupBlocker::NotCovered => {
            ("No exact backup has that time or zxid, and the shipped logs do not cover it.", "Choose a time from the backups page.")
        }
        BackupBlocker::UnknownKey => {
            ("The backup is encrypted with a key that Menagerie doesn't have.", "Add that key as another line of backup.exact.key_file.")
        }
        BackupBlocker::RehearsalRunning => ("The last rehearsal hasn't ended.", "The backups page shows what it waits for."),
        BackupBlocker::RehearsalRestricted => (
            "A policy of that namespace restricts creating, restarting, restoring or deleting an ensemble.",
            "A rehearsal can't wait for approvals. Choose a namespace where those actions and custom sizes are free.",
        ),
        BackupBlocker::ReadTooSlow => (
            "Reading the backup and its logs took too long.",
            "Choose a smaller subtree or a time closer to a backup, or restore into a new ensemble and look there.",
        ),
        BackupBlocker::TooManyChanges => {
            ("Too many of these znodes have changed since the backup.", "Choose a smaller subtree, or a time closer to a backup.")
        }
    };
    (message.into(), advice.into())
}
