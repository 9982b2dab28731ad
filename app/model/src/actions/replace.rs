//! The member that a replacement or a recovery gives up, and the facts about its data.

use serde::{Deserialize, Serialize};

use crate::{MyId, Uid};

/// The member to replace, as it was at planning time. Objects created later aren't touched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostMember {
    pub myid: MyId,
    pub pod: String,
    /// The pod's UID, if the pod exists.
    pub uid: Option<Uid>,
    /// The data claim, if it exists.
    pub claim: Option<PlannedClaim>,
    /// The transaction log's claim, if separate. A server refuses a log without its snapshots, so
    /// both are deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log_claim: Option<PlannedClaim>,
    /// The pod's node, if it is gone or unreachable.
    pub node: Option<String>,
}

impl LostMember {
    /// Returns the claims that are deleted.
    pub fn claims(&self) -> impl Iterator<Item = &PlannedClaim> {
        self.claim.iter().chain(&self.log_claim)
    }
}

/// A claim to delete, as it was at planning time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedClaim {
    pub name: String,
    pub uid: Uid,
}

/// A fact about the agreement of the members that stay, or about the data of the one that is
/// replaced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AgreementFact {
    /// No difference was seen, but nothing proves that the members that stay agree.
    Unknown,
    /// A difference was seen, and the members that stay aren't proven to agree and to be a
    /// majority.
    Unproven,
    /// The data of these members differs, and no majority has shown which is right.
    Disputed { members: Vec<MyId> },
    /// These PersistentVolumes outlive their claims.
    VolumesRetained { volumes: Vec<String> },
    /// The member's data differs, and would be neither saved nor retained. `volumes` are its
    /// PersistentVolumes.
    DataUnkept { myid: MyId, volumes: Vec<String> },
    /// Like `DataUnkept`, but Menagerie may not read whether the volumes are retained.
    ReclaimPolicyUnread { myid: MyId },
    /// The member's data couldn't be saved.
    SaveFailed { myid: MyId, reason: String },
}

/// A fact about the replacement of a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReplaceFact {
    /// The member to replace is serving.
    MemberServes { myid: MyId },
    /// The member to replace is starting and may serve soon.
    MemberStarts { myid: MyId },
    /// The member has a vote but is beyond the StatefulSet's replicas, so no new pod would be
    /// created.
    #[serde(rename = "MemberUnwanted")]
    MemberScaledAway { myid: MyId, replicas: u16 },
    /// The number of other voters that serve, and the number that a quorum needs.
    OthersServe { serving: u16, needed: u16 },
    /// The member's remaining data is deleted.
    DataReplaced { myid: MyId, claim: Option<String> },
    /// The member's node is gone or unreachable, so nothing confirms that its server has stopped.
    NodeLost { node: String },
}
