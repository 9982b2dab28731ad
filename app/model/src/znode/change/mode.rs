use serde::{Deserialize, Serialize};

/// The create mode of a znode. Ephemeral modes aren't offered, because Menagerie's sessions are short-lived.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeMode {
    /// Exists until it is deleted.
    #[default]
    Persistent,
    /// Persistent, with an increasing counter appended to its name.
    Sequential,
    /// Exists until its last child is deleted.
    Container,
}

impl ZnodeMode {
    pub const ALL: [ZnodeMode; 3] = [ZnodeMode::Persistent, ZnodeMode::Sequential, ZnodeMode::Container];

    /// Returns the value used in forms and requests.
    pub const fn key(self) -> &'static str {
        match self {
            ZnodeMode::Persistent => "persistent",
            ZnodeMode::Sequential => "sequential",
            ZnodeMode::Container => "container",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.key() == key)
    }
}
