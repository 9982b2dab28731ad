//! The request and response types of the REST API, shared by the server and the command.
//!
//! They are separate from the model, so that additions to it don't leak into the API. Lists are a
//! [`Page`], and errors a [`Problem`]. This crate must not depend on the services or on an HTTP
//! framework.
//!
//! Field names are camelCase, times are RFC 3339 in UTC, and enum values are the model's keys.
//!
//! The command must work with older servers, so a field that is added to a released type needs
//! care:
//!
//! - In a request, give it `skip_serializing_if`, because servers reject unknown fields.
//! - In a response, give it `#[serde(default)]`, or make it an `Option` if the default would
//!   mislead. `#[schema(required = true)]` keeps it required in the OpenAPI document.

mod access;
mod actions;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod clusters;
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
pub use actions::plan::{GuardResult, LastRun, ObjectDiff, Plan, PlanStep, PolicyDecision};
pub use actions::pod_template::{PodField, PodTemplate};
pub use actions::security::{ChangeSecurity, Password, Security};
pub use actions::settings::{Setting, Settings};
pub use actions::{
    ChangePodTemplate, Configure, Confirm, Delete, ExpandVolumes, FieldValue, NewEnsemble,
    ReplaceMember, Restart, RestartStrategy, ScaleTo, SettingValue, UpgradeTo,
};
pub use addresses::{Address, AllowedAddress, SaveAddress};
pub use alerts::receiver::{AllowedHost, Delivery, Receiver, ReceiverPreview, ReceiverSettings};
pub use alerts::{Alert, AlertRule, Mute, NewMute, NewThreshold, Threshold};
pub use audit::{AuditChain, AuditEvent};
pub use backups::exact::{
    ChangeSeries, ExactBackup, PastComparison, PastDifference, PastVersion, PastWrite, PastZnode,
    Recover, RestoreRange, RestoreTo,
};
pub use backups::mode::{BackupMode, BackupModeStatus};
pub use backups::rehearsal::{Rehearsal, RehearsalSchedule, Rehearse, SetRehearsalSchedule};
pub use backups::schedule::{BackupSchedule, BackupScheduleStatus};
pub use backups::stored::{DeleteEarlierBackups, EarlierBackups, NewStoreScan, StoreScan};
pub use backups::{Backup, NewRestore, Restore};
pub use clusters::connection::{ClusterConnection, SaveClusterConnection};
pub use clusters::{Cluster, Offer, OfferedCluster};
pub use ensemble::client::{Client, SessionClient};
pub use ensemble::client_load::{ClientFigures, ClientLoad};
pub use ensemble::diagnosis::{Clue, Diagnosis, Remedy, report_text};
pub use ensemble::log::{LogEntry, Logs};
pub use ensemble::manifest::Manifest;
pub use ensemble::member::{Member, variant_name};
pub use ensemble::writes::{WriteCount, Writes};
pub use ensemble::{
    Ability, Deployer, Ensemble, EnsembleRow, Finding, KubeEvent, Layer, SpareVolume,
};
pub use fleet::finding::{FindingKind, FoundIn};
pub use fleet::object::{ObjectChange, OtherObject};
pub use moves::{ConnectedClients, Move, MoveCheck, MovePlan, NewMove, TimedCopy};
pub use opensaola::{
    ChangePackage, ConfirmPackage, FieldOverride, NewOperator, OperatorChange, Package,
    PackageChange, PackageCheck, PackageError, PackageUpdate, PackageUser, PackageWrite,
    PlatformAction, PlatformOperator, ReplacedPackage,
};
pub use operations::{Evidence, Operation, OperationRow, Step};
pub use page::Page;
pub use problem::Problem;
pub use requests::direct_change::{DirectChange, DirectPreview, RequestedWrite};
pub use requests::{
    ChangeRequest, RecordedDecision, RequestCause, RequestDecision, RequestPreview, RequestState,
};
pub use self_service::onboarding::{NewTeam, OnboardedTeam, TeamPreview};
pub use self_service::policy::{
    Policy, PolicyCeilings, PolicyDifference, PolicyPods, PolicyPreview, SavePolicy, StoredPolicy,
};
pub use self_service::team::{EnsembleUsage, ResourceUsage, TeamUsage};
pub use stream::StreamEvent;
pub use tenants::{
    CloseZnodes, DeleteTenant, IsolationCheck, NewTenant, ResizeTenant, SharedEnsemble, Sharing,
    SharingTerms, Tenant, TenantChange, TenantQuota, TenantUsage, ZnodesClosed,
};
pub use timeline::{Series, SeriesLine, Timeline, TimelineEntry};
pub use znodes::change::{
    ChildrenCleared, ChildrenToClear, Subtree, ZnodeChangeResult, ZnodeChangeRow,
};
pub use znodes::quota::{SetZnodeQuota, ZnodeQuota};
pub use znodes::record::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodesImported};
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
