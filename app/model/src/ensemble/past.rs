//! An ensemble as it was. This is stored as JSON: fields may be added with a default, and none is renamed.

use serde::{Deserialize, Serialize};

use crate::{
    Cell, Health, MemberState, MyId, Strip, Timestamp, Underway,
    ensemble::{finding::Finding, survey::RunningSettings},
};

/// All but its counters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastState {
    /// When it was first seen so.
    pub at: Timestamp,
    /// Whether recording had just begun: then it may have been so for longer.
    pub is_first: bool,
    /// The one word.
    pub health: Health,
    /// What was done to it on purpose.
    pub underway: Option<Underway>,
    /// The strip.
    pub strip: Strip,
    /// Members that were wanted.
    pub replicas: u16,
    /// The image in its pod template.
    pub image: Option<String>,
    /// The revision of that template.
    pub template: Option<String>,
    /// When Menagerie had last written settings.
    pub settings_at: Option<Timestamp>,
    /// In order of myid.
    pub members: Vec<PastMember>,
    /// Worst first.
    pub findings: Vec<Finding>,
}

/// A member as it was.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastMember {
    /// Its id.
    pub myid: MyId,
    /// Its pod's name.
    pub pod: String,
    /// Whether it voted.
    pub votes: bool,
    /// What it did.
    pub state: MemberState,
    /// How it was drawn.
    pub cell: Cell,
    /// The pod's unique id, until it was deleted.
    pub uid: Option<String>,
    /// Where it ran.
    pub node: Option<String>,
    /// Restarts of its container.
    pub restarts: u32,
    /// The code with which the server had ended.
    pub exit_code: Option<i32>,
    /// The version that it had told last.
    pub version: Option<String>,
    /// The settings that it had told last.
    #[serde(default)]
    pub settings: RunningSettings,
}
