//! Triggers that make an owner restart its ensemble, and the reasons why a trigger may have no
//! effect.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{
    Uid,
    ensemble::{driver::RolloutBlocker, member::Member},
};

/// The party that performs a rolling restart.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RestartBy {
    /// Menagerie deletes the pods itself, the leader last.
    #[default]
    #[serde(rename = "panel")]
    #[strum(serialize = "panel")]
    Menagerie,
    /// The owner, through its own restart trigger.
    Owner,
    /// The owner, through a changed pod annotation, if it supports this alternative.
    Annotation,
}

impl RestartBy {
    /// Parses a key. An empty key selects the default.
    pub fn from_key(key: &str) -> Option<Self> {
        if key.is_empty() { Some(RestartBy::Menagerie) } else { key.parse().ok() }
    }
}

/// A write that makes the owner restart its members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RestartTrigger {
    /// `spec.triggerRollingRestart` of pravega's `ZookeeperCluster`, which the operator clears
    /// immediately.
    Flag { cluster: String },
    /// An OpenSaola `MiddlewareAction`. It marks the underlying `ZookeeperCluster`, which only
    /// works if the operator knows the mark.
    Action { middleware: String, cluster: String },
    /// A pod annotation in the parameters of a `Middleware`.
    Parameter { middleware: String },
    /// A pod annotation in the template of a StatefulSet.
    Template { stateful_set: String },
}

impl RestartTrigger {
    /// Returns the target object, as `Kind name`.
    pub fn object(&self) -> String {
        match self {
            RestartTrigger::Flag { cluster } => format!("ZookeeperCluster {cluster}"),
            RestartTrigger::Action { middleware, .. }
            | RestartTrigger::Parameter { middleware } => format!("Middleware {middleware}"),
            RestartTrigger::Template { stateful_set } => format!("StatefulSet {stateful_set}"),
        }
    }

    /// Returns whether the trigger restarts this member.
    pub fn restarts(&self, member: &Member) -> bool {
        match self {
            RestartTrigger::Template { stateful_set } => {
                member.pod.rsplit_once('-').is_some_and(|(set, _)| set == stateful_set)
            }
            _ => true,
        }
    }
}

/// A pod to replace, as it was at planning time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedPod {
    pub pod: String,
    pub uid: Uid,
}

/// The reason why the owner can't be made to restart the ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TriggerBlocker {
    /// The owner has no such trigger.
    #[serde(rename = "not_here")]
    Unsupported,
    /// There is no StatefulSet to recreate the pods.
    NoStatefulSet,
    /// The `Middleware` has no `ZookeeperCluster`.
    NoCluster,
    /// The name is unsafe, because OpenSaola passes it to a shell.
    Name { name: String },
    /// Kubernetes wouldn't replace the pods one at a time.
    #[serde(rename = "held")]
    Rollout(RolloutBlocker),
}

/// Returns whether `name` has only the letters, digits, dashes and dots of a Kubernetes name, none
/// of which is special to a shell.
pub fn is_shell_safe(name: &str) -> bool {
    let is_alphanumeric = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    let has_valid_ends = name.bytes().next().is_some_and(is_alphanumeric)
        && name.bytes().last().is_some_and(is_alphanumeric);
    has_valid_ends && name.bytes().all(|byte| is_alphanumeric(byte) || byte == b'-' || byte == b'.')
}

/// A restart method and its availability.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestartMethod {
    pub by: RestartBy,
    /// The first trigger to write. `None` if Menagerie restarts the members itself.
    pub trigger: Option<RestartTrigger>,
    /// The reason why the trigger would have no effect.
    #[serde(rename = "why_not")]
    pub blocker: Option<TriggerBlocker>,
}

/// A fact about a restart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RestartFact {
    /// Writes stop for about this long during leader election.
    WritesPause { seconds: u16 },
    /// The quorum is lost while any of these pods restarts.
    QuorumStops { pods: Vec<String> },
    /// The ensemble has one member, so it is unavailable during a restart.
    #[serde(rename = "SingleMemberAway")]
    SingleMemberOutage,
    /// The StatefulSet's update strategy is not RollingUpdate; deleting pods still works.
    UpdateStrategy { strategy: String },
    /// Triggering a restart by the owner would have no effect.
    NoTrigger {
        #[serde(rename = "why")]
        reason: TriggerBlocker,
    },
    /// The trigger marks this object, but the upstream operator ignores the mark.
    #[serde(rename = "TriggerUnheard")]
    TriggerIgnored { object: String },
    /// Members restart by ordinal regardless of the leader, which causes up to this many elections.
    LeaderNotLast { elections: u16 },
    /// The owner continues on its own once it has started.
    #[serde(rename = "NotHeldBack")]
    CannotPause,
}
