//! The audit log: actor, action, target, time, origin and result. It is append-only, and each row
//! is chained to the previous one by a hash.

mod target;
pub mod znode_change;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};
pub use target::AuditTarget;

use crate::{EnsembleName, OperationId, Timestamp};

/// An attempted action. For operations, znodes and backups, the event records the request, whatever
/// its result.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AuditAction {
    /// A sign-in, successful or not.
    SignIn,
    SignOut,
    /// Create an ensemble.
    Create,
    Scale,
    Restart,
    Delete,
    /// Change ZooKeeper settings.
    Configure,
    /// Change the pod template.
    PodTemplate,
    /// Pause a running operation.
    Pause,
    /// Resume a paused operation.
    Continue,
    /// Abort an operation.
    Abort,
    /// File a change request.
    FileRequest,
    ApproveRequest,
    DeclineRequest,
    WithdrawRequest,
    StartRequest,
    /// A change request expired or became outdated, or its direct change ended.
    EndRequest,
    /// Skip maintenance windows and freezes.
    EmergencyOverride,
    /// A request that the caller's roles don't permit. `before` names the verb.
    #[serde(rename = "ask")]
    #[strum(serialize = "ask")]
    AccessDenied,
    AddAccount,
    SetPassword,
    /// Change one's own e-mail address, or whether one gets mail.
    SetEmail,
    DisableAccount,
    EnableAccount,
    BindRole,
    UnbindRole,
    /// A temporary role reached its end.
    ExpireRole,
    /// End a user's web session.
    EndSession,
    CreateToken,
    RevokeToken,
    /// Add a credential for ensembles.
    AddCredential,
    RemoveCredential,
    /// Adds a Kubernetes cluster, or changes its connection.
    SetCluster,
    RemoveCluster,
    /// Begins to copy an ensemble's znodes into another.
    MoveEnsemble,
    /// Rehearses, copies, finishes or cancels such a move.
    ControlMove,
    /// Sets the terms on which an ensemble takes tenants.
    ShareEnsemble,
    CreateTenant,
    ResizeTenant,
    DeleteTenant,
    /// Menagerie brings a tenant's chroot, quota or Secret up to date.
    RefreshTenant,
    /// Adds an ensemble by its address, or changes that.
    SetAddress,
    RemoveAddress,
    /// Adds an entry to the list of addresses at which such ensembles may be.
    AllowAddress,
    DisallowAddress,
    /// Change the ZooKeeper version.
    Upgrade,
    /// Stop every member.
    Stop,
    /// Start a stopped ensemble.
    Start,
    /// Repair an ensemble after a failed change.
    Repair,
    /// Replace a lost member.
    Replace,
    /// Make the members' volumes larger.
    ExpandVolumes,
    Adopt,
    UndoAdoption,
    /// Replace an ensemble's data with that of an exact backup.
    Restore,
    /// Rebuild an ensemble that has lost its quorum.
    Recover,
    /// Change TLS, SASL users or passwords.
    Security,
    /// Menagerie renews a certificate that its CA has issued.
    RenewCertificate,
    /// Publish an OpenSaola package.
    PublishPackage,
    EnablePackage,
    DisablePackage,
    RemovePackage,
    /// Remove a package that failed to install, and enable the previous one.
    HealPackage,
    /// Move an ensemble to another package.
    UpdatePackage,
    CancelPackageUpdate,
    /// Create a `MiddlewareOperator`.
    CreateOperator,
    /// Move an operator to the enabled package.
    UpgradeOperator,
    /// Restore an operator's own field values.
    RestoreOperator,
    RemoveOperator,
    /// Delete the volumes that an ensemble left behind.
    RemoveVolumes,
    /// Mark a StatefulSet as an ensemble.
    ShowEnsemble,
    /// Mark a StatefulSet as not being an ensemble.
    HideEnsemble,
    /// Accept a finding until a given date.
    AcceptFinding,
    /// Withdraw the acceptance of a finding.
    ReopenFinding,
    CreateZnode,
    /// Change a znode's data.
    WriteZnode,
    /// Delete a znode or a subtree.
    DeleteZnode,
    SetZnodeAcl,
    SetZnodeQuota,
    /// Copy a subtree.
    CopyZnode,
    /// Move a subtree.
    MoveZnode,
    /// Create znodes from an export.
    ImportZnodes,
    UndoZnodeChange,
    BackUp,
    RestoreBackup,
    /// Request a member's native snapshot.
    TakeSnapshot,
    /// Download an exact backup or a subtree of one, or read in it what ACLs may hide.
    DownloadBackup,
    /// Add the exact backups that only the store has to the database.
    ScanBackups,
    /// Give the backups of deleted ensembles to the one that has their name.
    AssignBackups,
    /// Delete the backups of deleted ensembles, or an uploaded one.
    DeleteBackups,
    /// Make an exact backup of uploaded files.
    UploadBackup,
    /// Set or reset an ensemble's backup schedule.
    SetBackupSchedule,
    /// Turn an ensemble's backups or shipped logs on or off.
    SetBackupMode,
    /// Begin a rehearsal of a restore. Its operations have rows of their own.
    Rehearse,
    /// Set or remove an ensemble's rehearsal schedule.
    SetRehearsalSchedule,
    AcknowledgeAlert,
    MuteAlerts,
    /// End a mute early.
    UnmuteAlerts,
    /// Override an alert rule's limit or duration.
    SetThreshold,
    RemoveThreshold,
    /// Create or replace the policy of a scope.
    SetPolicy,
    RemovePolicy,
    /// Add or replace a console receiver.
    SaveReceiver,
    RemoveReceiver,
    /// Let console receivers use a host.
    AllowHost,
    RemoveHost,
    /// Send a test notification.
    TestReceiver,
    /// Create a link to a status page.
    CreateStatusLink,
    RevokeStatusLink,
    /// Stands for a stored action that this version doesn't know. It is never written, and comes
    /// last because [`Self::ALL`] omits it.
    Unreadable,
}

impl AuditAction {
    /// All actions that can be recorded.
    pub const ALL: [Self; Self::VARIANTS.len() - 1] = {
        assert!(
            matches!(Self::VARIANTS.last(), Some(Self::Unreadable)),
            "`Unreadable` must be the last variant"
        );
        *Self::VARIANTS.first_chunk().expect("one variant is left out")
    };

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|a| a.into_str() == key)
    }
}

/// The outcome of an audited action.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AuditResult {
    /// No outcome has been recorded yet.
    Started,
    Done,
    /// Refused by a rule or a guard: nothing was changed.
    Refused,
    /// Attempted without success.
    Failed,
}

/// An audit event. An action and its outcome are stored as two rows but shown as one event.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AuditEvent {
    /// The position in the chain.
    pub number: i64,
    /// When the intent was recorded.
    pub at: Timestamp,
    /// When the outcome was recorded.
    pub ended_at: Option<Timestamp>,
    /// The user's name, or the name that was entered if no user was signed in.
    pub actor: String,
    pub action: AuditAction,
    pub ensemble: Option<EnsembleName>,
    pub result: AuditResult,
    /// The reason that the user gave.
    pub reason: Option<String>,
    /// The error code, if the action was refused or failed.
    pub refusal: Option<String>,
    /// The client's address.
    pub origin: String,
    /// The request ID, as it appears in the log.
    pub request_id: String,
    /// The operation that the action started.
    pub operation: Option<OperationId>,
    /// The previous state as JSON. Never contains secrets.
    pub before: Option<String>,
    /// The requested or resulting state as JSON. Never contains secrets.
    pub after: Option<String>,
    /// SHA-256 of this row, chained to the row before, as hex.
    pub hash: String,
    /// The API token that was used, as its name and hint.
    pub token: Option<String>,
}

/// The filter of the audit log, as typed. The store parses it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct AuditQuery {
    /// Part of a user's name; empty for all.
    pub actor: String,
    /// `cluster/namespace/name` or a part of it; empty for all. In double quotes, it must match
    /// exactly.
    pub ensemble: String,
    /// The key of an action; empty for all.
    pub action: String,
    /// The key of a result; empty for all.
    pub result: String,
    /// Not before, RFC 3339 or a date; empty for no bound.
    pub since: String,
    /// Not after, RFC 3339 or a date; empty for no bound.
    pub until: String,
    /// The pagination cursor: only rows with a smaller number are returned.
    pub before: String,
    /// The number of the expanded row.
    pub open: String,
    /// [`VERIFY_CHAIN`] to verify the hash chain; empty otherwise.
    pub check: String,
}

/// The result of verifying the entire hash chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChainStatus {
    /// All records are present, in order and unmodified.
    #[serde(rename = "whole")]
    Intact { records: i64, last_hash: String },
    /// A record is missing or modified.
    Broken {
        /// The number of the first such record.
        number: i64,
    },
    /// The chain is too long to verify within a page request.
    TooLong,
}
