use menagerie_model::backups::stored::{StoreScan, UploadFault};
use menagerie_view::backups::stored::EarlierBackups;

use super::{count, znodes::ZNODES};
use crate::stored_backups::StoredBackupMessages;

pub const STORED_BACKUPS: StoredBackupMessages = StoredBackupMessages {
    title: "Backups of deleted ensembles",
    hint: "Kept until you delete them",
    none: "No deleted ensemble has left backups.",
    summary,
    open: "Open backups",
    of_earlier: "Of a deleted ensemble of this name.",
    assigned: "Of a deleted ensemble, and assigned to this one.",
    earlier: |backups| format!("Only the cluster's administrators see the {} of deleted ensembles.", count(backups, "backup", "backups")),
    may_still_run: "The ensemble may still run: its cluster, namespace or StatefulSet isn't watched, or can't be reached.",
    backup: "A backup of the deleted ensemble",
    assign: "Assign to this ensemble",
    assign_hint: "This ensemble's users can then read all exact backups of that one, and its administrators can restore them. That can't be taken back.",
    count: "Number of backups",
    count_hint: |backups| format!("Type {backups} to confirm. Their shipped logs are deleted too, and nothing can be brought back."),
    reason: "Reason",
    delete: "Delete these backups",
    assigned_title: "Assigned backups",
    scan_title: "Scan the store",
    scan_hint: "Verifies and lists the exact backups that the database lacks",
    scope: "Scope",
    scope_hint: "* for everything, or a cluster, cluster/namespace or cluster/namespace/name.",
    scan: "Scan",
    scan_result,
    upload_title: "Upload a server's files",
    folder: "The version-2 folder",
    folder_hint: "From ZooKeeper 3.4.14 or later. Stop the clients first, and take it from the leader. It becomes an exact backup that you can restore.",
    log_folder: "The version-2 folder in dataLogDir",
    log_folder_hint: "Only if the server keeps its transaction logs apart.",
    without_logs: "There are no logs. Accept the loss of writes after the snapshot.",
    upload: "Upload",
    delete_upload: "Delete",
};

fn summary(earlier: &EarlierBackups) -> String {
    let recreated = if earlier.is_recreated { " Another ensemble has this name now." } else { "" };
    let backups = count(earlier.count, "backup", "backups");
    format!("{backups}, {}. The newest is of {}.{recreated}", (ZNODES.bytes)(earlier.bytes), earlier.newest.format_utc())
}

fn scan_result(scan: &StoreScan) -> String {
    let added = format!("Added {} and {}.", count(scan.backups, "backup", "backups"), count(scan.segments, "log segment", "log segments"));
    if scan.skipped == 0 { added } else { format!("{added} Skipped {}.", count(scan.skipped, "file", "files")) }
}

pub fn upload_fault(fault: UploadFault) -> (String, String) {
    let (message, advice) = match fault {
        UploadFault::TooLarge { max_mib } => {
            let advice = "Leave out older snapshots and the logs before them, or raise backup.max_mib.";
            return (format!("The files have more than {max_mib} MiB."), advice.into());
        }
        UploadFault::TooMany { max } => return (format!("An ensemble can have {max} uploads."), "Delete one of them first.".into()),
        UploadFault::NoSnapshot => (
            "The files include no snapshot.",
            "Choose the version-2 folder in the server's dataDir. ZooKeeper 3.4 writes its first snapshot when it restarts.",
        ),
        UploadFault::NoLogs => (
            "The files include no transaction logs, so the writes after the snapshot would be lost.",
            "Add the version-2 folder in the server's dataLogDir, or accept that in the form or with --without-logs (REST: withoutLogs).",
        ),
        UploadFault::SeveralServers => {
            ("The files are from more than one server.", "Upload those of a single server, preferably the leader.")
        }
        UploadFault::Unreadable => ("The upload broke off, or isn't a tar archive.", "Send it again."),
    };
    (message.into(), advice.into())
}
