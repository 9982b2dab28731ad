//! The recorded state of an ensemble. Stored as JSON: new fields need a default, and serialised
//! names must not change.

use serde::{Deserialize, Serialize};

use crate::{
    Health, Maintenance, MemberState, MyId, QuorumBar, Timestamp, Uid, VoterState,
    ensemble::{diagnostics::RunningSettings, finding::Finding},
};

/// An ensemble's state at a point in time, without its counters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastState {
    /// When this state was first observed.
    pub at: Timestamp,
    /// Whether recording had just started, in which case the state might be older than `at`.
    pub is_first: bool,
    pub health: Health,
    #[serde(rename = "underway")]
    pub maintenance: Option<Maintenance>,
    #[serde(rename = "strip")]
    pub quorum_bar: QuorumBar,
    /// The desired number of members.
    pub replicas: u16,
    /// The image in the pod template.
    pub image: Option<String>,
    /// The revision of the pod template.
    pub template: Option<String>,
    /// When Menagerie had last written settings.
    pub settings_at: Option<Timestamp>,
    /// In order of myid.
    pub members: Vec<PastMember>,
    /// Worst first.
    pub findings: Vec<Finding>,
    /// Since when the ensemble had this health. Earlier releases didn't record it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Timestamp>,
    /// Since when each member that didn't serve had been out of service.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub out_since: Vec<(MyId, Timestamp)>,
}

/// A member's state at a point in time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastMember {
    pub myid: MyId,
    pub pod: String,
    /// Whether the member was a voter.
    pub votes: bool,
    pub state: MemberState,
    /// The member's appearance in the quorum bar.
    #[serde(rename = "cell")]
    pub voter_state: VoterState,
    /// The pod's UID. `None` once the pod was deleted.
    pub uid: Option<Uid>,
    pub node: Option<String>,
    /// Number of container restarts.
    pub restarts: u32,
    /// The server's last exit code.
    pub exit_code: Option<i32>,
    /// The last reported version.
    pub version: Option<String>,
    /// The last reported settings.
    #[serde(default)]
    pub settings: RunningSettings,
}
