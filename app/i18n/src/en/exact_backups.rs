use menagerie_model::{
    actions::restore::{RestoreFact, RestoreStep, VolumeContent},
    backups::{
        exact::{Application, BackupCause, ExactBackup},
        past::ChangeSeries,
    },
};
use menagerie_view::backups::past::{PastData, PastWrite};

use super::{count, list, znodes::ZNODES};
use crate::{
    exact_backups::{ExactBackupMessages, WriteKind, format_write},
    number::thousands,
};

pub const EXACT_BACKUPS: ExactBackupMessages = ExactBackupMessages {
    title: "Exact backups",
    hint: "ZooKeeper's own files, as of one transaction",
    off: "They keep versions, zxids, quotas and what ACLs hide. To turn them on, set backup.exact.ensembles in Menagerie's configuration.",
    none_yet: "The first one starts soon after the ensemble is up.",
    lacks_permission: ["Menagerie lacks permission to read the members' files.", "Bind the role menagerie-files in this namespace."],
    back_up: "Make an exact backup",
    summary,
    cause: |cause| match cause {
        BackupCause::Schedule | BackupCause::Request => None,
        BackupCause::Gap => Some("Made after a restore, or after a gap in the logs."),
        BackupCause::Restore => Some("The data that a restore or a recovery found."),
        BackupCause::Found => Some("Found in the store, and verified."),
        BackupCause::Upload => Some("Made from uploaded files."),
    },
    unverified: "Doubtful",
    digest_differs: "Its tree lacks the digest that ZooKeeper logged, on every member that could be read.",
    browse: "Browse",
    older: |n| count(n, "older backup", "older backups"),
    ranges: "Restorable to the second",
    range: |from, until| format!("{} to {}", from.format_utc(), until.format_utc()),
    gap: |from, until| format!("Gap from {} to {}", from.format_utc(), until.format_utc()),
    shipping: "Shipping",
    stalled: "Stalled",
    ended: "Ended",
    choose_target: "Choose the ensemble whose data is replaced. You see the plan first.",
    in_place: "This ensemble",
    other_targets: "Only Menagerie's own ensembles can be restored into. For one that isn't empty, choose Restore in its menu.",
    source: "Backups of",
    source_hint: "An ensemble as cluster/namespace/name.",
    time: "Time",
    point: "Time or zxid",
    last_zxid: |zxid| format!("The last shipped transaction is {zxid}."),
    time_hint: "A backup's time, or a second that the logs cover, in UTC unless it has a zone. Writes from that second on are left out. A zxid, such as 0x300001a2f, is the last write that is kept.",
    nothing_to_restore: "This ensemble has no exact backups. You can name another one.",
    give_up: |pods| format!("Give up the volumes of {pods}"),
    keep_volumes: "Keep all volumes",
    past_title: "Znode history",
    path: "Path",
    past_time_hint: "In UTC. Leave it empty for the latest.",
    show: "Show",
    absent: "The znode didn't exist then.",
    data: |data| match data {
        PastData::Null => "null".into(),
        PastData::Hidden => "Hidden by an ACL or by znodes.secret, or because the znode has been deleted since".into(),
        PastData::Text { start, bytes } if start.len() as u64 == *bytes => (ZNODES.bytes)(*bytes),
        PastData::Text { bytes, .. } => format!("The start of {}", (ZNODES.bytes)(*bytes)),
        PastData::Binary { bytes, .. } => format!("Binary, {}", (ZNODES.bytes)(*bytes)),
    },
    children: "Children",
    children_shown: |shown, all| format!("The first {shown} of {}", count(all, "child", "children")),
    writes: "Writes by any client",
    writes_since: |since| format!("Since {}", since.format_utc()),
    no_writes: "None in this period.",
    earlier: "Earlier writes",
    write,
    unshipped: |wait_s| format!("Later writes aren't shipped yet. The next segment is due in {wait_s} s."),
    series_title: "Changes to this subtree",
    series,
    restore_before: "Restore to just before",
    before: "Before",
    after: "After",
    export: "Download this subtree",
    import: "Bring back…",
    export_hint: "To bring znodes back, you also need the editor role.",
    compare: "Compare with now",
    compared: "Since then",
    then: "Then",
    comparison: |counts| {
        let [changed, deleted, created, same] = [counts.changed, counts.deleted, counts.created, counts.same].map(thousands);
        format!("{changed} changed, {deleted} deleted, {created} created, {same} the same.")
    },
};

fn summary(backup: &ExactBackup) -> String {
    let encrypted = if backup.is_encrypted { ", encrypted" } else { "" };
    format!(
        "{}, {}{encrypted}, zxid {} from {}",
        count(backup.znodes, "znode", "znodes"),
        (ZNODES.bytes)(backup.bytes),
        backup.zxid,
        backup.member
    )
}

fn write(write: &PastWrite) -> String {
    let done = match WriteKind::choose(write) {
        WriteKind::Created => "Created",
        WriteKind::Deleted => "Deleted",
        WriteKind::AclSet => "ACL changed",
        WriteKind::Written => "Written",
    };
    write.session.as_ref().map_or_else(|| format!("{done} by ZooKeeper"), |session| format!("{done} by session {session}"))
}

fn series(series: &ChangeSeries) -> String {
    let session = &series.session;
    match series.deletes {
        0 => format!("Session {session} made {}", count(series.changes, "change", "changes")),
        deletes if deletes == series.changes => format!("Session {session} deleted {}", count(deletes, "znode", "znodes")),
        deletes => {
            format!("Session {session} made {} changes, with {}", thousands(series.changes), count(deletes, "deletion", "deletions"))
        }
    }
}

pub fn guard(fact: &RestoreFact) -> String {
    match fact {
        RestoreFact::Unsupported => "Only Menagerie's own ensembles can have their files replaced.".into(),
        RestoreFact::NoStore => "No folder or bucket for backups is configured.".into(),
        RestoreFact::NeedsExec => "Menagerie lacks permission to run commands in the pods.".into(),
        RestoreFact::HasQuorum => "The ensemble has a quorum.".into(),
        RestoreFact::MemberUnavailable { pod, .. } => format!("{pod} can't run with its volume."),
        RestoreFact::MemberNotLost { pod } => format!("{pod} is running, so its volume isn't lost."),
        RestoreFact::ClaimsDeleted { claims } => format!("Deletes {}, with any writes that only they have.", list(claims)),
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Data(last) } => {
            format!("{pod} has the writes up to {}.", format_write(*last))
        }
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Empty } => format!("{pod} has no data."),
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Unread } => format!("The volume of {pod} can't be read yet."),
        RestoreFact::BackupHolds { last: Some(last) } => format!("The exact backups have the writes up to {}.", format_write(*last)),
        RestoreFact::BackupHolds { last: None } => "There is no exact backup.".into(),
        RestoreFact::NothingLeft => "No volume and no exact backup has data.".into(),
        RestoreFact::WritesMayBeLost { after } => format!("Writes after {} may be lost.", format_write(*after)),
        RestoreFact::WritesUndone { after } => format!("All writes since {} are undone.", after.format_utc()),
        RestoreFact::DataReplaced { source } => format!("All znodes are replaced with those of {source}."),
        RestoreFact::SessionsClosed => "Every session expires, and its ephemeral znodes are deleted.".into(),
        RestoreFact::Application(Application::BookKeeper) => "BookKeeper loses its newer ledgers, and gives their IDs to new ones.".into(),
        RestoreFact::Application(Application::Kafka) => "Kafka's brokers may have newer topics and leader epochs.".into(),
        RestoreFact::Application(Application::ClickHouse) => "ClickHouse's replicas may have newer parts.".into(),
        RestoreFact::Application(Application::Solr) => "Solr's nodes may have newer collections and replicas.".into(),
        RestoreFact::Application(Application::HBase) => "HBase's servers may have newer regions and replication queues.".into(),
        RestoreFact::NeedsSetting { key, value } => format!("The data needs {}={value}.", key.key()),
        RestoreFact::AclSchemes { schemes } => format!("ACLs in the backup use {}.", list(schemes)),
        RestoreFact::DigestDiffers => "The backup lacks the digest that ZooKeeper logged.".into(),
        RestoreFact::StopsAt { last } => format!("Keeps the writes up to {}.", format_write(*last)),
        RestoreFact::WithinSeries { session, before: Some(zxid) } => {
            format!("This point is within a series of changes that session {session} began after zxid {zxid}.")
        }
        RestoreFact::WithinSeries { session, before: None } => {
            format!("This point is within a long series of changes by session {session}.")
        }
        RestoreFact::ClockWentBack => "The leader's clock went back, so some writes with earlier times are left out.".into(),
        RestoreFact::LogsUnread => "The logs around this point could not be read. It may lie within a series of changes.".into(),
        RestoreFact::NoLaterLogs => {
            "No shipped log follows this backup, so it is unknown whether it lies within a series of changes.".into()
        }
        RestoreFact::MembersDiffer { members } => format!("The data differs on these members: {}.", list(members)),
        RestoreFact::TtlZnodes { count: 0 } => "The restored tree may have TTL znodes.".into(),
        RestoreFact::TtlZnodes { count: znodes } => format!("The backup has {}.", count(*znodes, "TTL znode", "TTL znodes")),
        RestoreFact::NotLoadable { pod, message } => format!("ZooKeeper in {pod} can't load the restored files: {message}"),
    }
}

pub const fn guard_note(fact: &RestoreFact) -> &'static str {
    match fact {
        RestoreFact::Unsupported => "Restore into a new ensemble instead, or adopt this one first.",
        RestoreFact::NoStore => "The present data is saved there first. Set backup.folder or backup.s3 in Menagerie's configuration.",
        RestoreFact::NeedsExec => "Bind the role menagerie-files in this namespace.",
        RestoreFact::HasQuorum => "To rebuild a single member, replace it.",
        RestoreFact::MemberUnavailable { .. } => {
            "Get its pod to run. If its volume is gone for good, replace the member, or without a quorum give it up in a recovery (--lost)."
        }
        RestoreFact::MemberNotLost { .. } => "Leave it out of the lost members. Its data may be the most recent.",
        RestoreFact::ClaimsDeleted { .. } => {
            "If their nodes or disks can come back, wait for that instead: the quorum then returns with every write."
        }
        RestoreFact::VolumeHolds { content: VolumeContent::Unread, .. } => {
            "It is read once its pod is held, and used if it is the most recent."
        }
        RestoreFact::VolumeHolds { .. } | RestoreFact::BackupHolds { .. } => "",
        RestoreFact::NothingLeft => "Create a new ensemble, and restore a portable backup into it.",
        RestoreFact::WritesMayBeLost { .. } => {
            "A volume can also end in writes that clients never saw confirmed. If this write can't be saved, the recovery fails and deletes nothing."
        }
        RestoreFact::WritesUndone { .. } | RestoreFact::DataReplaced { .. } => "The present data is saved as an exact backup first.",
        RestoreFact::SessionsClosed => {
            "Locks and leaderships are released. Restart every client that doesn't open a new session automatically."
        }
        RestoreFact::Application(Application::BookKeeper) => {
            "Keep its writers stopped until every bookie's garbage collection has deleted those ledgers, or new ones return old entries. To keep them, stop the bookies first."
        }
        RestoreFact::Application(Application::Kafka) => "Stop them first, and start them afterwards. Newer topics are lost.",
        RestoreFact::Application(Application::ClickHouse) => "Their tables can become read-only until you run SYSTEM RESTORE REPLICA.",
        RestoreFact::Application(Application::Solr) => "Stop them first. A node can delete the cores that the restored state doesn't list.",
        RestoreFact::Application(Application::HBase) => "Restart all of them afterwards, and check replication.",
        RestoreFact::NeedsSetting { .. } => "Configure this ensemble with it first.",
        RestoreFact::AclSchemes { .. } => "This ensemble must authenticate the same identities, or their znodes stay closed.",
        RestoreFact::DigestDiffers => "The member may have had other data than the leader. Prefer another backup.",
        RestoreFact::StopsAt { .. } => "Every later write is left out.",
        RestoreFact::WithinSeries { .. } => {
            "Its subtree comes back partly changed. To leave out the whole series, restore to the zxid before it, which the znode history shows."
        }
        RestoreFact::ClockWentBack => "To choose the last write exactly, restore to a zxid.",
        RestoreFact::MembersDiffer { .. } => {
            "One volume is saved: that of a diverged member only if no other has data. The present files stay on the volumes that are kept, in version-2.before-ID."
        }
        RestoreFact::NoLaterLogs => "If a client was deleting a subtree at that time, choose an earlier backup.",
        RestoreFact::LogsUnread => "Plan again to retry. The restore verifies the logs that it needs before it stops a member.",
        RestoreFact::TtlZnodes { .. } => {
            "Their time has kept running. ZooKeeper deletes the expired ones that have no children within a minute, and containers that become empty."
        }
        RestoreFact::NotLoadable { .. } => {
            "No data was replaced. Give the ensemble the heap and the settings that the data needs, and try again."
        }
    }
}

pub const fn step(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => "Check again, and read the backup",
        RestoreStep::Hold { .. } => "Stop every server, and hold its pod",
        RestoreStep::Save => "Save the present data",
        RestoreStep::Stage { .. } => "Put the files on every volume, and have ZooKeeper load them",
        RestoreStep::Switch => "Switch all members to them",
        RestoreStep::Compare => "Compare the result with the backup",
    }
}

pub const fn step_note(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => "Nothing is stopped unless the store takes files and the backup is whole.",
        RestoreStep::Hold { .. } => "The pods are recreated and wait, so that their volumes can be written.",
        RestoreStep::Save => "As an exact backup of the volume with the newest write.",
        RestoreStep::Stage { .. } => "Beside the present data. After a failure or an abort up to here, the members start with that.",
        RestoreStep::Switch => "In a new epoch. A volume that comes back later sets its data aside.",
        RestoreStep::Compare => "Data, ACLs and every stat field. Then the earlier files are removed, if they were saved.",
    }
}

pub fn failure(reason: &str, has_switched: bool) -> String {
    let state = if has_switched {
        "The members run with the restored files. Their earlier data is in an exact backup, and in version-2.before-* on the volumes."
    } else {
        "The members keep their earlier data."
    };
    format!("The restore failed: {reason}. {state}")
}
