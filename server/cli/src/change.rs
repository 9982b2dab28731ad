//! Changes of ensembles as they are typed: what shall be so, and how it is confirmed.

use clap::{Args, Subcommand, ValueEnum};

use super::Create;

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
    /// Change settings.
    Configure(Configure),
    /// Change the pod template.
    PodTemplate(PodTemplate),
}

/// A change of size.
#[derive(Args, Debug)]
pub struct Scale {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The number of voters.
    #[arg(long)]
    pub members: u16,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A restart.
#[derive(Args, Debug)]
pub struct Restart {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// Who restarts the members.
    #[arg(long, value_enum, default_value_t)]
    pub by: By,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Who restarts the members.
#[derive(ValueEnum, Clone, Copy, Debug, Default)]
pub enum By {
    /// Menagerie, leader last.
    #[default]
    Panel,
    /// The operator or Kubernetes, by its own trigger.
    Owner,
    /// The operator, by an annotation of the pods.
    Annotation,
}

impl By {
    /// The word in a request.
    pub const fn word(self) -> &'static str {
        match self {
            By::Panel => "panel",
            By::Owner => "owner",
            By::Annotation => "annotation",
        }
    }
}

/// A stop.
#[derive(Args, Debug)]
pub struct Stop {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A start.
#[derive(Args, Debug)]
pub struct Start {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A deletion.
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

/// A change of version.
#[derive(Args, Debug)]
pub struct Upgrade {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// One of the configured versions.
    pub version: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A repair.
#[derive(Args, Debug)]
pub struct Repair {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// Replacing a lost member.
#[derive(Args, Debug)]
pub struct Replace {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// Its `myid`.
    pub member: u8,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A change of settings.
#[derive(Args, Debug)]
pub struct Configure {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `key=value` with the key of zoo.cfg; `key=` restores the default.
    #[arg(required = true, value_parser = setting)]
    pub settings: Vec<(String, Option<String>)>,
    /// Write the settings without restarting members.
    #[arg(long)]
    pub later: bool,
    #[command(flatten)]
    pub confirm: Confirm,
}

/// A change of the pod template.
#[derive(Args, Debug)]
pub struct PodTemplate {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `field=value`: cpu, memory, heapMb, nodeSelector, tolerations, antiAffinity, labels, annotations, logLevel; `\n` between lines.
    #[arg(required = true, value_parser = setting)]
    pub fields: Vec<(String, Option<String>)>,
    #[command(flatten)]
    pub confirm: Confirm,
}

pub(super) fn setting(text: &str) -> Result<(String, Option<String>), String> {
    let (key, value) = text.split_once('=').ok_or_else(|| format!("`{text}` is not key=value"))?;
    Ok((key.to_owned(), (!value.is_empty()).then(|| value.to_owned())))
}

/// How a change is confirmed.
#[derive(Args, Debug)]
pub struct Confirm {
    /// The reason, kept in the audit.
    #[arg(long, default_value = "")]
    pub reason: String,
    /// Confirm only the plan with this fingerprint.
    #[arg(long)]
    pub plan: Option<String>,
    /// Wait until the operation has ended.
    #[arg(long)]
    pub wait: bool,
}
