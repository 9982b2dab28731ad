use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

/// The create mode of a znode. Ephemeral modes aren't offered, because Menagerie's sessions are
/// short-lived.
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
pub enum ZnodeMode {
    /// Exists until it is deleted.
    #[default]
    Persistent,
    /// Persistent, with an increasing counter appended to its name.
    Sequential,
    /// Exists until its last child is deleted.
    Container,
}
