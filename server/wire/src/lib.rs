//! The request and response types of the REST API, shared by the server and the command.
//!
//! They are separate from the model, so that additions to it don't leak into the API. Lists are a
//! [`Page`], and errors a [`Problem`]. This crate must not depend on the services or on an HTTP
//! framework.
//!
//! Field names are camelCase. In a response, a time is a [`Time`], and a closed set is an enum: the
//! model's, unless that carries data. The OpenAPI document describes both as strings, because a
//! generated client would break on a value that a later release adds. Requests keep their text, so
//! that the service can name the field that is wrong. So do the kinds of problems, findings and
//! causes: most releases add some, and the command must report those of any server.

mod access;
mod actions;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod clusters;
mod date_time;
pub mod declared;
mod ensemble;
mod fleet;
pub mod language;
mod moves;
mod opensaola;
mod operations;
mod page;
mod problem;
pub mod requests;
mod self_service;
mod stream;
mod tenants;
mod timeline;
mod znodes;

pub use access::credential::{ConfirmCredential, Credential, NewCredential};
pub use access::group_rule::{Created, GroupRule, NewGroupRule};
pub use access::user::{
    Account, Email, NewAccount, NewBinding, NewPassword, NewRoleRequest, Session,
};
pub use access::{Binding, Me, NewToken, Secret, Token};
pub use actions::create::NewEnsemble;
pub use actions::plan::{
    GuardResult, LastRun, ObjectDiff, Plan, PlanStep, PolicyDecision, PolicyRule, PolicyTiming,
};
pub use actions::pod_template::{PodField, PodTemplate};
pub use actions::security::{ChangeSecurity, Password, Security};
pub use actions::settings::{Setting, Settings};
pub use actions::{
    ChangePodTemplate, Configure, Confirm, Delete, ExpandVolumes, FieldValue, ReplaceMember,
    Restart, RestartStrategy, ScaleTo, SettingValue, UpgradeTo,
};
pub use addresses::{Address, AllowedAddress, SaveAddress};
pub use alerts::receiver::{AllowedHost, Delivery, Receiver, ReceiverPreview, ReceiverSettings};
pub use alerts::{Alert, AlertRule, Mute, NewMute, NewThreshold, Threshold};
pub use audit::{AuditChain, AuditEvent};
pub use backups::exact::{ExactBackup, Recover, RestoreRange, RestoreTo};
pub use backups::mode::{BackupMode, BackupModeStatus};
pub use backups::past::{
    ChangeSeries, PastComparison, PastDifference, PastVersion, PastWrite, PastZnode,
};
pub use backups::rehearsal::{
    Rehearsal, RehearsalSchedule, RehearsalState, Rehearse, SetRehearsalSchedule,
};
pub use backups::schedule::{BackupSchedule, BackupScheduleStatus};
pub use backups::stored::{DeleteEarlierBackups, EarlierBackups, NewStoreScan, StoreScan};
pub use backups::{Backup, JobState, NewRestore, Restore};
pub use clusters::connection::{ClusterConnection, ConfigSource, SaveClusterConnection};
pub use clusters::{Cluster, NoAccessCause, Offer, OfferedCluster};
pub use date_time::Time;
pub use ensemble::client::{Client, SessionClient};
pub use ensemble::client_load::{ClientFigures, ClientLoad};
pub use ensemble::diagnosis::{Clue, Diagnosis, Remedy, report_text};
pub use ensemble::log::{LogEntry, Logs};
pub use ensemble::manifest::Manifest;
pub use ensemble::member::Member;
pub use ensemble::objects::{Deployer, KubeEvent, Layer, SpareVolume};
pub use ensemble::writes::{WriteCount, Writes};
pub use ensemble::{Ability, Ensemble, EnsembleRow, Finding};
pub use fleet::finding::{FindingKind, FoundIn};
pub use fleet::object::{ObjectChange, OtherObject, OtherObjectKind};
pub use moves::{ConnectedClients, Move, MoveCheck, MoveMethod, MovePlan, NewMove, TimedCopy};
pub use opensaola::{
    ChangePackage, ChangeState, ConfirmPackage, FieldOverride, NewOperator, OperatorChange,
    Package, PackageChange, PackageChangeKind, PackageCheck, PackageError, PackageUpdate,
    PackageUser, PackageWrite, PlatformAction, PlatformOperator, ReplacedPackage,
};
pub use operations::{Evidence, FailureKind, Operation, OperationRow, Step};
pub use page::Page;
pub use problem::Problem;
pub use requests::direct_change::{DirectChange, DirectPreview, RequestedWrite};
pub use requests::{
    ChangeRequest, RecordedDecision, RequestCause, RequestDecision, RequestPreview,
};
pub use self_service::onboarding::{NewTeam, OnboardedTeam, TeamPreview};
pub use self_service::policy::{
    Policy, PolicyCeilings, PolicyDifference, PolicyPods, PolicyPreview, SavePolicy, StoredPolicy,
};
pub use self_service::team::{EnsembleUsage, ResourceUsage, TeamUsage, UsageState};
pub use stream::StreamEvent;
pub use tenants::sharing::{
    IsolationCheck, IsolationOutcome, SharedEnsemble, Sharing, SharingTerms,
};
pub use tenants::{
    CloseZnodes, DeleteTenant, NewTenant, ResizeTenant, Tenant, TenantChange, TenantQuota,
    TenantUsage, ZnodesClosed,
};
pub use timeline::{EntryKind, Series, SeriesLine, Timeline, TimelineEntry};
pub use znodes::change::{
    ChildrenCleared, ChildrenToClear, Subtree, ZnodeChangeResult, ZnodeChangeRow,
};
pub use znodes::quota::{SetZnodeQuota, ZnodeQuota};
pub use znodes::record::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodeUpload, ZnodesImported};
pub use znodes::request::{
    ClearZnode, CopyZnode, CreateZnode, DeleteZnode, SetZnodeAcl, UndoZnodeChange, WriteZnode,
};
pub use znodes::usage::{WideZnode, ZnodeBranch, ZnodeUsage};
pub use znodes::{AclEntry, Child, Data, Stat, Znode, ZnodeDifference, ZnodeHit};

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[cfg(test)]
mod tests;
