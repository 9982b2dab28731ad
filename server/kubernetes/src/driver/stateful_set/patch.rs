//! The patches for a StatefulSet: its image, a stop or start, and a restart by its controller.

use k8s_openapi::api::apps::v1::StatefulSet;
use menagerie_model::Timestamp;
use serde_json::{Value, json};

use super::is_on_delete;
use crate::{driver::pod_template::read::CONTAINER, mark};

/// The annotation that `kubectl rollout restart` writes.
const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";

/// A command to stop or start an ensemble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopCommand {
    /// Scales to zero, and records the member count, the time and the user.
    Stop { members: u16, at: Timestamp, by: String },
    /// Scales back up to `members`.
    Start { members: u16 },
    /// Runs only the first member of a stopped StatefulSet, or stops it again. The member count
    /// stays recorded.
    Trial { members: u16, is_running: bool },
}

/// Returns the update strategy that leaves pod replacement to Menagerie, since Kubernetes can't
/// restart followers first and the leader last.
///
/// A `partition` wouldn't work: a deleted pod below it comes back with the old template.
pub(crate) fn on_delete_strategy() -> Value {
    // The API server rejects `OnDelete` while `rollingUpdate` is set.
    json!({"type": "OnDelete", "rollingUpdate": null})
}

/// Like [`image_patch`], and also labels the StatefulSet with the version.
pub(crate) fn upgrade_patch(image: &str, version: &str) -> Value {
    let mut patch = image_patch(image);
    patch["metadata"] = json!({"labels": {"app.kubernetes.io/version": version}});
    patch
}

/// Builds the strategic merge patch that gives a StatefulSet an image.
pub(crate) fn image_patch(image: &str) -> Value {
    json!({"spec": {
        "updateStrategy": on_delete_strategy(),
        "template": {"spec": {"containers": [{"name": CONTAINER, "image": image}]}},
    }})
}

pub(crate) fn template_image(set: &StatefulSet) -> Option<&str> {
    set.spec
        .as_ref()?
        .template
        .spec
        .as_ref()?
        .containers
        .iter()
        .find(|container| container.name == CONTAINER)?
        .image
        .as_deref()
}

pub(crate) fn has_image(set: &StatefulSet, image: &str) -> bool {
    template_image(set) == Some(image) && is_on_delete(set)
}

/// Sets the replicas and annotations in one patch, so that a stopped ensemble always has the member
/// count needed to start it.
pub(crate) fn stop_patch(command: &StopCommand) -> Value {
    let annotations = |members: Value, at: Value, by: Value| {
        json!({
            mark::STOPPED_MEMBERS: members,
            mark::STOPPED_AT: at,
            mark::STOPPED_BY: by,
        })
    };
    match command {
        StopCommand::Stop { members, at, by } => {
            let annotations =
                annotations(json!(members.to_string()), json!(at.rfc3339()), json!(by));
            json!({"metadata": {"annotations": annotations}, "spec": {"replicas": 0}})
        }
        StopCommand::Trial { members, is_running } => {
            json!({
                "metadata": {"annotations": {mark::STOPPED_MEMBERS: members.to_string()}},
                "spec": {"replicas": u16::from(*is_running)},
            })
        }
        StopCommand::Start { members } => {
            json!({
                "metadata": {"annotations": annotations(Value::Null, Value::Null, Value::Null)},
                "spec": {"replicas": members},
            })
        }
    }
}

pub(crate) fn restart_patch(at: Timestamp) -> Value {
    json!({"spec": {"template": {"metadata": {"annotations": {RESTARTED_AT: at.rfc3339()}}}}})
}

pub(crate) fn is_restarted_at(set: &StatefulSet, at: Timestamp) -> bool {
    let annotations =
        set.spec.as_ref().and_then(|spec| spec.template.metadata.as_ref()?.annotations.as_ref());
    annotations.and_then(|annotations| annotations.get(RESTARTED_AT)) == Some(&at.rfc3339())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stateful_set_patch_sets_image_and_on_delete() {
        let patch = upgrade_patch("zookeeper:3.9.4", "3.9.4");
        assert_eq!(
            patch["spec"]["updateStrategy"],
            json!({"type": "OnDelete", "rollingUpdate": null})
        );
        assert_eq!(
            patch["spec"]["template"]["spec"]["containers"],
            json!([{"name": "zookeeper", "image": "zookeeper:3.9.4"}])
        );
        assert_eq!(patch["metadata"], json!({"labels": {"app.kubernetes.io/version": "3.9.4"}}));
    }

    #[test]
    fn written_check_requires_image_and_strategy() {
        let set = |image: &str, strategy: &str| -> StatefulSet {
            let containers = json!([
                {"name": "agent", "image": "agent:1"},
                {"name": "zookeeper", "image": image},
            ]);
            serde_json::from_value(json!({
                "spec": {
                    "selector": {},
                    "serviceName": "x",
                    "updateStrategy": {"type": strategy},
                    "template": {"spec": {"containers": containers}},
                },
            }))
            .unwrap()
        };
        assert!(has_image(&set("zookeeper:3.9.4", "OnDelete"), "zookeeper:3.9.4"));
        assert!(!has_image(&set("zookeeper:3.9.4", "RollingUpdate"), "zookeeper:3.9.4"));
        assert!(!has_image(&set("zookeeper:3.8.4", "OnDelete"), "zookeeper:3.9.4"));
    }

    #[test]
    fn start_removes_stop_annotations() {
        let stop = StopCommand::Stop {
            members: 3,
            at: Timestamp::from_ms(1_795_442_537_000),
            by: "mei".into(),
        };
        let patch = stop_patch(&stop);
        assert_eq!(
            (&patch["spec"], &patch["metadata"]["annotations"][mark::STOPPED_MEMBERS]),
            (&json!({"replicas": 0}), &json!("3"))
        );
        let start_patch = stop_patch(&StopCommand::Start { members: 3 });
        assert_eq!(start_patch["spec"], json!({"replicas": 3}));
        assert!(
            start_patch["metadata"]["annotations"]
                .as_object()
                .unwrap()
                .values()
                .all(Value::is_null),
            "null removes the annotations"
        );
    }
}
