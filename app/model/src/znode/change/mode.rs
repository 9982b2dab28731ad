use serde::{Deserialize, Serialize};

/// How a znode lives. Ephemeral ones end with the session that creates them, and none of Menagerie's lasts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeMode {
    /// Until it is deleted.
    #[default]
    Persistent,
    /// The same, with a growing number after its name.
    Sequential,
    /// Until its last child is gone.
    Container,
}

impl ZnodeMode {
    /// All of them.
    pub const ALL: [ZnodeMode; 3] = [ZnodeMode::Persistent, ZnodeMode::Sequential, ZnodeMode::Container];

    /// The word in forms and requests.
    pub const fn key(self) -> &'static str {
        match self {
            ZnodeMode::Persistent => "persistent",
            ZnodeMode::Sequential => "sequential",
            ZnodeMode::Container => "container",
        }
    }

    /// The mode with that word.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.key() == key)
    }
}
