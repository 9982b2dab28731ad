//! The `ZookeeperCluster` for a new ensemble managed by the pravega operator.
//!
//! Volumes are retained on deletion unless the user chose otherwise. The operator writes defaults
//! for omitted fields back into the object.

use menagerie_model::{
    actions::create::{CreateSpec, VolumePolicy},
    kubernetes::image::split,
};
use serde_json::{Value, json};

use super::Bundle;

/// The image's stop hook waits 30 s for clients before a removed member gives up its vote. With the
/// operator's default grace period of 30 s, the member would be killed first.
pub(super) const GRACE_S: u32 = 90;

/// Without these, the peers keep a restarted member's old address for 30 s while its elections back
/// off to a minute.
const JVM_FLAGS: &str =
    "-Dsun.net.inetaddr.ttl=2 -Dzookeeper.fastleader.maxNotificationInterval=1600";

pub(super) fn body(bundle: &Bundle<'_>) -> Value {
    let spec = bundle.spec;
    let (repository, tag) = split(&spec.image);
    let mut body = json!({"spec": {
        "replicas": spec.members,
        "image": {"repository": repository, "tag": tag, "pullPolicy": "IfNotPresent"},
        "pod": {
            "resources": {
                "requests": {"cpu": spec.cpu, "memory": spec.memory},
                "limits": {"memory": spec.memory},
            },
            // Read by ZooKeeper's own start script (zkEnv.sh), in MiB.
            "env": [
                {"name": "ZK_SERVER_HEAP", "value": spec.heap_mb.to_string()},
                {"name": "SERVER_JVMFLAGS", "value": JVM_FLAGS},
            ],
            "terminationGracePeriodSeconds": GRACE_S,
        },
    }});
    set_storage(&mut body["spec"], spec);
    body
}

/// Configures a volume per member, or an `emptyDir`, of the requested size.
fn set_storage(body: &mut Value, spec: &CreateSpec) {
    if spec.volumes == VolumePolicy::Ephemeral {
        body["storageType"] = json!("ephemeral");
        body["ephemeral"] = json!({"emptydirvolumesource": {"sizeLimit": spec.storage}});
        return;
    }
    let mut volume = json!({
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": spec.storage}},
    });
    if let Some(class) = &spec.storage_class {
        volume["storageClassName"] = json!(class);
    }
    body["storageType"] = json!("persistence");
    body["persistence"] = json!({"reclaimPolicy": spec.volumes.reclaim_policy(), "spec": volume});
}
