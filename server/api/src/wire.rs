//! Request and response types. They are separate from the model, so that additions to it don't leak into the API.
//!
//! Field names are camelCase, times are RFC 3339 in UTC, and enum values are the model's keys.

mod access;
mod action;
mod alert;
mod audit;
mod backup;
mod client;
mod cluster;
mod credential;
mod ensemble;
mod finding;
mod group_rule;
mod log;
mod manifest;
mod member;
mod object;
mod operation;
mod package;
mod page;
mod plan;
mod pod_template;
mod problem;
mod receiver;
mod setting;
mod stream;
mod timeline;
mod user;
mod znode;
mod znode_change;
mod znode_quota;
mod znode_record;
mod znode_request;
mod znode_usage;

pub(super) use access::{Binding, Me, NewToken, Secret, Token};
pub(super) use action::{
    ChangePodTemplate, Configure, Confirm, Delete, FieldValue, NewEnsemble, ReplaceMember, Restart, ScaleTo, SettingValue, UpgradeTo,
};
pub(super) use alert::{Alert, AlertRule, Mute, NewMute, NewThreshold, Threshold};
pub(super) use audit::{AuditChain, AuditEvent};
pub(super) use backup::{Backup, NewRestore, Restore};
pub(super) use client::Client;
pub(super) use cluster::{Cluster, Offer};
pub(super) use credential::{ConfirmCredential, Credential, NewCredential};
pub(super) use ensemble::{Ensemble, EnsembleRow, KubeEvent};
pub(super) use finding::FindingKind;
pub(super) use group_rule::{Created, GroupRule, NewGroupRule};
pub(super) use log::Logs;
pub(super) use manifest::Manifest;
pub(super) use member::{Member, variant_name};
pub(super) use object::{ObjectChange, OtherObject};
pub(super) use operation::{Operation, OperationRow};
pub(super) use package::{
    ChangePackage, ConfirmPackage, NewOperator, OperatorChange, Package, PackageChange, PackageCheck, PackageUpdate, PlatformAction,
    PlatformOperator,
};
pub(super) use page::Page;
pub(super) use plan::Plan;
pub(super) use pod_template::PodTemplate;
pub use problem::Problem;
pub(super) use receiver::{Delivery, Receiver};
pub(super) use setting::Settings;
pub(super) use stream::StreamEvent;
pub(super) use timeline::{Series, Timeline};
pub(super) use user::{Account, NewAccount, NewBinding, NewPassword, Session};
pub(super) use znode::{Child, Znode, ZnodeDifference, ZnodeHit};
pub(super) use znode_change::{ChildrenCleared, ZnodeChangeResult, ZnodeChangeRow};
pub(super) use znode_quota::SetZnodeQuota;
pub(super) use znode_record::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodesImported};
pub(super) use znode_request::{ClearZnode, CopyZnode, CreateZnode, DeleteZnode, SetZnodeAcl, UndoZnodeChange, WriteZnode};
pub(super) use znode_usage::ZnodeUsage;
