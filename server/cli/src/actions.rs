//! The subcommands that change an ensemble.

pub(crate) mod create;
pub(crate) mod security;
pub(crate) mod submit;

use std::collections::BTreeMap;

use clap::{Args, Subcommand, ValueEnum};
use menagerie_wire::{self as wire, FieldValue, RestartStrategy, SettingValue};

use self::{create::Create, security::Security, submit::Submitter};
use super::{Failure, Output, client::ApiClient, requests::Schedule, zone};

/// A change to start, or to plan.
#[derive(Subcommand, Debug)]
pub enum Change {
    /// Create an ensemble.
    Create(Create),
    /// Change the number of voters.
    Scale(Scale),
    /// Restart all members, leader last.
    Restart(Restart),
    /// Stop all members and keep the volumes. The ensemble is unavailable until it is started.
    Stop(Simple),
    /// Start a stopped ensemble.
    Start(Simple),
    /// Delete an ensemble. Its volumes are kept unless --volumes is given.
    Delete(Delete),
    /// Upgrade ZooKeeper.
    Upgrade(Upgrade),
    /// Roll back a change that failed at its first member to what the healthy members run.
    Repair(Simple),
    /// Replace a permanently lost member. The new member syncs its data from the others.
    Replace(Replace),
    /// Expand the members' volumes while they are in use.
    ExpandVolumes(ExpandVolumes),
    /// Replace all data with that of an exact backup, or of a second in its shipped logs. The
    /// present data is saved first.
    Restore(Restore),
    /// Rebuild an ensemble that has lost its quorum for good, from the most recent volume or exact
    /// backup.
    Recover(Recover),
    /// Change TLS, SASL users or passwords, in rounds of restarts.
    Security(Security),
    /// Make a plain or Helm-made StatefulSet one of Menagerie's own.
    Adopt(Simple),
    /// Take an unfinished adoption back.
    UndoAdoption(Simple),
    /// Change settings and restart the members, leader last.
    Configure(Configure),
    /// Change the pod template and recreate all pods.
    PodTemplate(PodTemplate),
}

impl Change {
    /// Starts the change, or shows its plan.
    pub(super) async fn submit(
        &self,
        client: &ApiClient,
        output: Output,
        is_dry_run: bool,
    ) -> Result<(), Failure> {
        let actions = Submitter { client, output, is_dry_run };
        match self {
            Self::Create(args) => {
                let (reason, plan) = actions.confirmation(&args.confirm);
                actions
                    .post(
                        &["ensembles"],
                        &format!("create {}", args.ensemble),
                        &args.body(reason, plan)?,
                        &args.confirm,
                    )
                    .await
            }
            Self::Scale(args) => {
                let body = |reason, plan| wire::ScaleTo {
                    members: args.members,
                    observers: args.observers,
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "scale", &args.confirm, body).await
            }
            Self::Restart(args) => {
                let body = |reason, plan| wire::Restart {
                    by: args.by.into(),
                    member: args.member,
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "restart", &args.confirm, body).await
            }
            Self::Stop(args) => actions.submit_simple(args, "stop").await,
            Self::Start(args) => actions.submit_simple(args, "start").await,
            Self::Delete(args) => {
                let body = |reason, plan| wire::Delete { volumes: args.volumes, reason, plan };
                actions.submit(&args.ensemble, "delete", &args.confirm, body).await
            }
            Self::Upgrade(args) => {
                let body =
                    |reason, plan| wire::UpgradeTo { version: args.version.clone(), reason, plan };
                actions.submit(&args.ensemble, "upgrade", &args.confirm, body).await
            }
            Self::Repair(args) => actions.submit_simple(args, "repair").await,
            Self::Adopt(args) => actions.submit_simple(args, "adopt").await,
            Self::UndoAdoption(args) => actions.submit_simple(args, "undo-adoption").await,
            Self::Replace(args) => {
                let body = |reason, plan| wire::ReplaceMember { member: args.member, reason, plan };
                actions.submit(&args.ensemble, "replace", &args.confirm, body).await
            }
            Self::ExpandVolumes(args) => {
                let body = |reason, plan| wire::ExpandVolumes {
                    storage: args.storage.clone(),
                    log: args.log,
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "expand-volumes", &args.confirm, body).await
            }
            Self::Restore(args) => {
                zone::note_if_assumed(&args.to);
                let body = |reason, plan| wire::RestoreTo {
                    source: args.from.clone().unwrap_or_default(),
                    time: args.to.clone(),
                    backup: args.backup.clone().unwrap_or_default(),
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "restore", &args.confirm, body).await
            }
            Self::Recover(args) => {
                actions
                    .submit(&args.ensemble, "recover", &args.confirm, |reason, plan| {
                        wire::Recover { lost: args.lost.clone(), reason, plan }
                    })
                    .await
            }
            Self::Security(args) => {
                actions
                    .submit(&args.ensemble, "security", &args.confirm, |reason, plan| {
                        args.body(reason, plan)
                    })
                    .await
            }
            Self::Configure(args) => {
                let body = |reason, plan| wire::Configure {
                    settings: setting_values(args),
                    later: args.later,
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "configure", &args.confirm, body).await
            }
            Self::PodTemplate(args) => {
                let body = |reason, plan| wire::ChangePodTemplate {
                    fields: field_values(args),
                    reason,
                    plan,
                };
                actions.submit(&args.ensemble, "pod-template", &args.confirm, body).await
            }
        }
    }
}

fn setting_values(args: &Configure) -> BTreeMap<String, SettingValue> {
    args.settings
        .iter()
        .map(|(key, value)| {
            (key.clone(), value.clone().map_or(SettingValue::Default, SettingValue::Text))
        })
        .collect()
}

/// Expands `\n` in the values, because line breaks are awkward to type in a shell.
fn field_values(args: &PodTemplate) -> BTreeMap<String, FieldValue> {
    let unescape = |value: &str| FieldValue::Text(value.replace("\\n", "\n"));
    args.fields
        .iter()
        .map(|(key, value)| (key.clone(), value.as_deref().map_or(FieldValue::Nothing, unescape)))
        .collect()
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
    pub member: Option<u16>,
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

/// Arguments of an action without parameters.
#[derive(Args, Debug)]
pub struct Simple {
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

/// Arguments of `replace`.
#[derive(Args, Debug)]
pub struct Replace {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The member's `myid`.
    pub member: u16,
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
    /// A backup's time, or one that the logs cover, as `backups list` and `backups ranges` show
    /// them. Without a zone, it is in UTC. Or the zxid of the last write to keep, such as
    /// 0x300001a2f.
    #[arg(long, value_name = "TIME|ZXID")]
    pub to: String,
    /// For a zxid that several ensembles of that name have had: the time of any backup of the one
    /// that is meant.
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
    pub lost: Vec<u16>,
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
    /// `field=value`: cpu, memory, heapMb, nodeSelector, tolerations, antiAffinity, labels,
    /// annotations, logLevel, logFormat, jvmOptions, nodeAffinity, zoneSpread, cpuLimit,
    /// imagePullSecrets, priorityClass, serviceAccount, readOnlyRoot, probeType, logCollection,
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
