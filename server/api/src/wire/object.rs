use menagerie_model::fleet::objects::{HiddenRow, KeptRow, ObjectPlan};
use serde::Serialize;
use utoipa::ToSchema;

/// Something of ZooKeeper that belongs to no ensemble which is listed.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"cluster": "alpha", "namespace": "orders", "name": "zk-old", "kind": "volumes",
    "volumes": ["data-zk-old-0", "data-zk-old-1", "data-zk-old-2"], "members": 3}))]
pub struct OtherObject {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    /// `volumes`: those that a deleted ensemble of this name left; `hidden`: a StatefulSet that is labelled as no ensemble; `unanswered`: one that may run
    /// ZooKeeper and did not answer as a server.
    pub kind: &'static str,
    pub volumes: Vec<String>,
    /// With how many members a new ensemble takes the volumes over (`takeOver`); null where none can.
    pub members: Option<u16>,
}

impl From<KeptRow> for OtherObject {
    fn from(KeptRow { kept, .. }: KeptRow) -> Self {
        let members = kept.members();
        let volumes = kept.volumes.into_iter().map(|volume| volume.claim).collect();
        let name = kept.ensemble;
        Self { cluster: name.cluster, namespace: name.namespace, name: name.name, kind: "volumes", volumes, members }
    }
}

impl From<HiddenRow> for OtherObject {
    fn from(HiddenRow { name, is_labelled, .. }: HiddenRow) -> Self {
        let kind = if is_labelled { "hidden" } else { "unanswered" };
        Self { cluster: name.cluster, namespace: name.namespace, name: name.name, kind, volumes: Vec::new(), members: None }
    }
}

/// What was changed, or would be.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"deed": "remove", "state": "done", "objects": ["data-zk-old-0", "data-zk-old-1", "data-zk-old-2"]}))]
pub struct ObjectChange {
    /// `remove`, `show` or `hide`.
    pub deed: &'static str,
    /// `planned`: nothing was written; `done`.
    pub state: &'static str,
    /// The volumes or StatefulSets.
    pub objects: Vec<String>,
}

impl ObjectChange {
    pub fn of(plan: ObjectPlan, is_done: bool) -> Self {
        Self { deed: plan.deed.key(), state: if is_done { "done" } else { "planned" }, objects: plan.objects }
    }
}
