//! The forms, steps and facts of a restore from an exact backup, and of the recovery from a lost
//! quorum.

use serde::{Deserialize, Serialize};

use super::settings::SettingKey;
use crate::{
    EnsembleName, MyId, Permission, Timestamp, Zxid, actions::replace::LostMember,
    backups::exact::Application,
};

/// A step of a restore or a recovery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum RestoreStep {
    /// Check the guards again, and replay the backup.
    Verify,
    /// Recreate every pod, except those of `lost`, so that it waits instead of starting its server.
    Hold { lost: Vec<LostMember> },
    /// Back up the volume with the newest write.
    Save,
    /// Give the lost members new volumes. Put the files beside the data on every volume, with a
    /// server list that has these voters. Have the ensemble's own image load them.
    Stage { voters: Vec<MyId> },
    /// Tell all members at once to switch to those files and start.
    Switch,
    /// Compare what ZooKeeper has loaded with the backup. Then remove the earlier data, if it was
    /// saved.
    Compare,
}

impl RestoreStep {
    /// Returns whether the members are held after this step, and would return with their earlier
    /// data.
    pub const fn leaves_members_held(&self) -> bool {
        matches!(self, Self::Hold { .. } | Self::Save | Self::Stage { .. })
    }
}

/// The newest write in a copy of the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LastWrite {
    pub zxid: Zxid,
    /// `None` if only a snapshot has it.
    pub at: Option<Timestamp>,
}

/// The content of a member's volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VolumeContent {
    Data(LastWrite),
    Empty,
    /// Its container doesn't run. It is read once the pod is held.
    Unread,
}

impl VolumeContent {
    pub const fn last_write(self) -> Option<LastWrite> {
        if let Self::Data(last) = self { Some(last) } else { None }
    }
}

/// A finding of the plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RestoreFact {
    /// The ensemble isn't one of Menagerie's own.
    Unsupported,
    /// No folder or bucket can take the data that is there now.
    NoStore,
    /// Menagerie lacks permission to run commands in the pods.
    NeedsExec,
    /// The ensemble has a quorum, so there is nothing to recover.
    HasQuorum,
    /// The member's pod can't run, or its volume would go with it.
    MemberUnavailable {
        myid: MyId,
        pod: String,
    },
    /// A member that is to be given up runs, so its volume can be read.
    MemberNotLost {
        pod: String,
    },
    ClaimsDeleted {
        claims: Vec<String>,
    },
    VolumeHolds {
        pod: String,
        content: VolumeContent,
    },
    /// The end of the newest backup and its shipped logs, if there is one.
    BackupHolds {
        last: Option<LastWrite>,
    },
    /// Neither a volume nor a backup has data.
    NothingLeft,
    /// Later writes than this may have been on the lost volumes only.
    WritesMayBeLost {
        after: LastWrite,
    },
    /// The ensemble goes back to this time.
    WritesUndone {
        after: Timestamp,
    },
    /// The ensemble gets the data of another one.
    DataReplaced {
        source: EnsembleName,
    },
    SessionsClosed,
    Application(Application),
    /// The data needs at least this value.
    NeedsSetting {
        key: SettingKey,
        value: String,
    },
    /// ACLs name identities that the target must be able to authenticate.
    AclSchemes {
        schemes: Vec<String>,
    },
    /// The backup lacks the digest that ZooKeeper logged.
    DigestDiffers,
    /// A restore to a zxid keeps this write and none after it.
    ///
    /// It is a warning, because plans and requests both store those. A release that would ignore
    /// the zxid then can't read either.
    StopsAt {
        last: LastWrite,
    },
    /// The point keeps the first changes of a session's series, but not the last.
    WithinSeries {
        session: String,
        /// The last transaction before the series, if its beginning was seen.
        before: Option<Zxid>,
    },
    /// Writes after the point have times before it.
    ClockWentBack,
    /// The log segments around the point couldn't be read, so neither of the last two can be ruled
    /// out.
    LogsUnread,
    /// The point is a backup that no shipped log follows, so a series may have gone on after it.
    NoLaterLogs,
    /// The data of these members was seen to differ, so one saved copy doesn't stand for all.
    MembersDiffer {
        members: Vec<MyId>,
    },
    /// ZooKeeper deletes those whose time has run out since the backup. The count is 0 if it wasn't
    /// recorded, or the logs add some.
    TtlZnodes {
        count: u64,
    },
    /// The ensemble's image, with its settings, refused the staged files.
    NotLoadable {
        pod: String,
        message: String,
    },
}

/// Runs commands in a member's container. It has a role of its own.
pub const EXEC: Permission = Permission::new("get", "", "pods/exec");
