//! The deeds of this panel: what can be asked for.

pub mod create;
pub mod forms;
pub mod pod_template;
pub mod setting;
pub mod size;

use serde::{Deserialize, Serialize};

/// The deeds of this panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ActionKind {
    /// Makes an ensemble.
    Create,
    /// Changes the number of voters.
    Scale,
    /// Restarts every member, the leader last.
    Restart,
    /// Ends it.
    Delete,
    /// Changes ZooKeeper's version.
    Upgrade,
    /// Gives settings other values.
    Configure,
    /// Changes the pod template: resources, heap, where pods may run, what they are called.
    PodTemplate,
    /// Ends every member and keeps their volumes.
    Stop,
    /// Brings the members of a stopped ensemble back.
    Start,
    /// Puts an ensemble right whose change came to nothing.
    Repair,
    /// Fills a member anew that is lost for good.
    Replace,
}

impl ActionKind {
    /// All of them.
    pub const ALL: [ActionKind; 11] = [
        ActionKind::Create,
        ActionKind::Scale,
        ActionKind::Restart,
        ActionKind::Configure,
        ActionKind::PodTemplate,
        ActionKind::Upgrade,
        ActionKind::Stop,
        ActionKind::Start,
        ActionKind::Repair,
        ActionKind::Replace,
        ActionKind::Delete,
    ];

    /// The word in URLs and in the database.
    pub const fn key(self) -> &'static str {
        match self {
            ActionKind::Create => "create",
            ActionKind::Scale => "scale",
            ActionKind::Restart => "restart",
            ActionKind::Delete => "delete",
            ActionKind::Stop => "stop",
            ActionKind::Start => "start",
            ActionKind::Repair => "repair",
            ActionKind::Replace => "replace",
            ActionKind::Upgrade => "upgrade",
            ActionKind::Configure => "configure",
            ActionKind::PodTemplate => "pod_template",
        }
    }

    /// The deed with that word.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|a| a.key() == key)
    }
}
