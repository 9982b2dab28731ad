//! Arguments of the subcommands that change an ensemble.

pub(crate) mod create;
pub(crate) mod security;

use clap::{Args, Subcommand, ValueEnum};
use menagerie_wire::RestartStrategy;

use super::{Create, Security, requests::Schedule};

/// A change to plan.
#[derive(Subcommand, Debug)]
pub enum Change {
    /// Create an ensemble.
    Create(Create),
    /// Change the number of voters.
    Scale(Scale),
    /// Restart all members.
    Restart(Restart),
    /// Stop all members.
    Stop(Stop),
    /// Start a stopped ensemble.
    Start(Start),
    /// Delete an ensemble.
    Delete(Delete),
    /// Upgrade ZooKeeper.
    Upgrade(Upgrade),
    /// Repair after a failed change.
    Repair(Repair),
    /// Replace a lost member.
    Replace(Replace),
    /// Expand the members' volumes.
    ExpandVolumes(ExpandVolumes),
    /// Restore from an exact backup.
    Restore(Restore),
    /// Recover from a lost quorum.
    Recover(Recover),
    /// Change TLS, SASL users or passwords.
    Security(Security),
    /// Make a plain or Helm-made StatefulSet one of Menagerie's own.
    Adopt(Adopt),
    /// Take an unfinished adoption back.
    UndoAdoption(Adopt),
    /// Change settings.
    Configure(Configure),
    /// Change the pod template.
    PodTemplate(PodTemplate),
}

/// Arguments of `scale`.
#[derive(Args, Debug)]
pub struct Scale {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The number of voters.
    #[arg(long)]
    pub members: u16,
    /// The number of observers. Without this option, it is kept.
    #[arg(long)]
    pub observers: Option<u16>,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `restart`.
#[derive(Args, Debug)]
pub struct Restart {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The restart method.
    #[arg(long, value_enum, default_value_t)]
    pub by: RestartMethod,
    /// Restart only the member with this `myid`.
    #[arg(long)]
    pub member: Option<u8>,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// The restart method.
#[derive(ValueEnum, Clone, Copy, Debug, Default)]
pub enum RestartMethod {
    /// Menagerie, leader last.
    #[default]
    Panel,
    /// The operator or Kubernetes, through its own trigger.
    Owner,
    /// The operator, triggered by a pod annotation.
    Annotation,
}

impl From<RestartMethod> for RestartStrategy {
    fn from(method: RestartMethod) -> Self {
        match method {
            RestartMethod::Panel => Self::Panel,
            RestartMethod::Owner => Self::Owner,
            RestartMethod::Annotation => Self::Annotation,
        }
    }
}

/// Arguments of `stop`.
#[derive(Args, Debug)]
pub struct Stop {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `start`.
#[derive(Args, Debug)]
pub struct Start {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `delete`.
#[derive(Args, Debug)]
pub struct Delete {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// Also delete the volumes with all data.
    #[arg(long)]
    pub volumes: bool,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `upgrade`.
#[derive(Args, Debug)]
pub struct Upgrade {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// One of the configured versions.
    pub version: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `repair`.
#[derive(Args, Debug)]
pub struct Repair {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `adopt` and `undo-adoption`.
#[derive(Args, Debug)]
pub struct Adopt {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `replace`.
#[derive(Args, Debug)]
pub struct Replace {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The member's `myid`.
    pub member: u8,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `expand-volumes`.
#[derive(Args, Debug)]
pub struct ExpandVolumes {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The new size of each volume, such as `20Gi`.
    pub storage: String,
    /// Expand the separate volumes of the transaction log instead of the data volumes.
    #[arg(long)]
    pub log: bool,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `restore`.
#[derive(Args, Debug)]
pub struct Restore {
    /// The ensemble whose data is replaced: `cluster/namespace/name`.
    pub ensemble: String,
    /// A backup's time, or one that the logs cover, as `backups list` and `backups ranges` show them. Without a zone, it is in UTC.
    /// Or the zxid of the last write to keep, such as 0x300001a2f.
    #[arg(long, value_name = "TIME|ZXID")]
    pub to: String,
    /// For a zxid that several ensembles of that name have had: the time of any backup of the one that is meant.
    #[arg(long, value_name = "TIME")]
    pub backup: Option<String>,
    /// The ensemble that was backed up, if it is another one.
    #[arg(long, value_name = "ENSEMBLE")]
    pub from: Option<String>,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `recover`.
#[derive(Args, Debug)]
pub struct Recover {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The `myid` of each member whose pod can't run, such as `2,3`. Their volumes are deleted.
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    pub lost: Vec<u8>,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `configure`.
#[derive(Args, Debug)]
pub struct Configure {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `key=value` with a zoo.cfg key; `key=` restores the default.
    #[arg(required = true, value_parser = parse_key_value)]
    pub settings: Vec<(String, Option<String>)>,
    /// Write the settings without restarting members.
    #[arg(long)]
    pub later: bool,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Arguments of `pod-template`.
#[derive(Args, Debug)]
pub struct PodTemplate {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `field=value`: cpu, memory, heapMb, nodeSelector, tolerations, antiAffinity, labels, annotations, logLevel, logFormat, jvmOptions,
    /// nodeAffinity, zoneSpread, cpuLimit, imagePullSecrets, priorityClass, serviceAccount, readOnlyRoot, probeType, logCollection,
    /// livenessProbe, readinessProbe; `\n` between lines.
    #[arg(required = true, value_parser = parse_key_value)]
    pub fields: Vec<(String, Option<String>)>,
    #[command(flatten)]
    pub confirm: Confirm,
}

pub(super) fn parse_key_value(text: &str) -> Result<(String, Option<String>), String> {
    let (key, value) = text.split_once('=').ok_or_else(|| format!("`{text}` is not key=value"))?;
    Ok((key.to_owned(), (!value.is_empty()).then(|| value.to_owned())))
}

/// Options for confirming a change.
#[derive(Args, Debug)]
pub struct Confirm {
    /// The reason for the audit log.
    #[arg(long, default_value = "")]
    pub reason: String,
    /// Confirm only the plan with this fingerprint.
    #[arg(long)]
    pub plan: Option<String>,
    #[command(flatten)]
    pub schedule: Schedule,
    /// Wait until the operation has ended, also through its approval and its start time.
    #[arg(long)]
    pub wait: bool,
}
