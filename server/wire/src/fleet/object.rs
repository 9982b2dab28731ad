//! Kubernetes objects that are not listed as ensembles, and changes to them.

use menagerie_view::fleet::{
    object_action::ObjectAction,
    objects::{HiddenRow, ObjectPlan, RetainedRow},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ChangeState, actions::plan::PolicyDecision};

/// A ZooKeeper object that belongs to no listed ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "name": "zk-old",
        "kind": "volumes",
        "volumes": ["data-zk-old-0", "data-zk-old-1", "data-zk-old-2"],
        "members": 3
    })
)]
pub struct OtherObject {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    /// The kind of object.
    ///
    /// - `volumes`: volumes left by a deleted ensemble of this name.
    /// - `hidden`: a StatefulSet labelled as not being an ensemble.
    /// - `unanswered`: a StatefulSet that might run ZooKeeper, but did not respond as a ZooKeeper
    ///   server.
    #[schema(value_type = String)]
    pub kind: OtherObjectKind,
    pub volumes: Vec<String>,
    /// The number of members that a new ensemble needs to reuse the volumes (`takeOver`); null if
    /// they cannot be reused.
    pub members: Option<u16>,
}

/// Why an object belongs to no listed ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OtherObjectKind {
    Volumes,
    Hidden,
    Unanswered,
}

impl From<RetainedRow> for OtherObject {
    fn from(RetainedRow { retained, .. }: RetainedRow) -> Self {
        let members = retained.members();
        let volumes = retained.volumes.into_iter().map(|volume| volume.claim).collect();
        let name = retained.ensemble;
        Self {
            cluster: name.cluster,
            namespace: name.namespace,
            name: name.name,
            kind: OtherObjectKind::Volumes,
            volumes,
            members,
        }
    }
}

impl From<HiddenRow> for OtherObject {
    fn from(HiddenRow { name, is_labelled, .. }: HiddenRow) -> Self {
        let kind = if is_labelled { OtherObjectKind::Hidden } else { OtherObjectKind::Unanswered };
        Self {
            cluster: name.cluster,
            namespace: name.namespace,
            name: name.name,
            kind,
            volumes: Vec::new(),
            members: None,
        }
    }
}

/// A planned or completed change to an object.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "deed": "remove",
        "state": "done",
        "objects": ["data-zk-old-0", "data-zk-old-1", "data-zk-old-2"]
    })
)]
pub struct ObjectChange {
    /// `remove`, `show` or `hide`.
    #[schema(value_type = String)]
    pub deed: ObjectAction,
    /// `planned` (nothing was written) or `done`.
    #[schema(value_type = String)]
    pub state: ChangeState,
    /// The volumes or StatefulSets.
    pub objects: Vec<String>,
    /// What the policies say, in a dry run. Absent without a policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub policy: Option<PolicyDecision>,
}

impl ObjectChange {
    pub fn from_plan(plan: ObjectPlan, is_done: bool) -> Self {
        Self {
            deed: plan.action,
            state: if is_done { ChangeState::Done } else { ChangeState::Planned },
            objects: plan.objects,
            policy: plan.policy.map(PolicyDecision::from),
        }
    }
}
