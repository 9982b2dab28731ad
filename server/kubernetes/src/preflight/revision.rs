//! Compares the template of a running pod with the one it will be recreated from. Kubernetes stores
//! both as ControllerRevisions.

use k8s_openapi::api::apps::v1::{ControllerRevision, StatefulSet};
use kube::Api;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    ensemble::member::PodFacts,
    kubernetes::image::may_stand_for,
    plan::{DiffLine, preflight::TemplateChange},
};
use serde_json::Value;

use super::{GET_REVISIONS, try_request};
use crate::{Cluster, driver::stateful_set::is_generation_unobserved, template_diff::diff_lines};

const DATALESS_VOLUME_KINDS: [&str; 4] = ["configMap", "secret", "projected", "downwardAPI"];

impl Cluster {
    /// Returns how the recreated pod will differ. Returns `None` if it won't, or if the controller
    /// hasn't observed the template yet.
    pub(super) async fn template_change(
        &self,
        observed: &ObservedEnsemble,
        set: &StatefulSet,
        pod: &str,
        facts: &PodFacts,
    ) -> Option<TemplateChange> {
        let namespace = &observed.name.namespace;
        let current = facts.revision.as_ref()?;
        let next = next_revision(set, pod)?;
        if *current == next {
            return None;
        }
        if self.missing_permissions(&[GET_REVISIONS], namespace).is_empty() {
            let revisions = Api::namespaced(self.client.clone(), namespace);
            let before = read_template(&revisions, current).await;
            let after = read_template(&revisions, &next).await;
            if let (Some(before), Some(after)) = (before, after) {
                return diff_templates(&before, &after, facts.image.as_deref());
            }
        }
        // If the revisions can't be read, report what the cached objects show.
        let newest = set.status.as_ref().and_then(|status| status.update_revision.as_ref());
        let mut change = TemplateChange::default();
        if newest == Some(&next) && facts.image != observed.image {
            change.image = facts.image.clone().zip(observed.image.clone());
        }
        Some(change)
    }
}

async fn read_template(revisions: &Api<ControllerRevision>, name: &str) -> Option<Value> {
    let revision =
        try_request(format!("ControllerRevision {name}"), revisions.get_opt(name)).await??;
    revision.data?.0.pointer("/spec/template").cloned()
}

/// Returns the revision that the StatefulSet controller will use (see its
/// `newVersionedStatefulSetPod`).
///
/// That is the current revision for a pod below the partition or not yet reached by a rollout, and
/// otherwise the update revision.
fn next_revision(set: &StatefulSet, pod: &str) -> Option<String> {
    let spec = set.spec.as_ref()?;
    let status = set.status.as_ref()?;
    if is_generation_unobserved(set) {
        return None;
    }
    let ordinal: i32 = pod.rsplit_once('-')?.1.parse().ok()?;
    let start = spec.ordinals.as_ref().and_then(|ordinals| ordinals.start).unwrap_or_default();
    let strategy = spec.update_strategy.as_ref();
    let on_delete = strategy.and_then(|strategy| strategy.type_.as_deref()) == Some("OnDelete");
    let partition = strategy.and_then(|strategy| strategy.rolling_update.as_ref()?.partition);
    let current_count = partition.unwrap_or_else(|| status.current_replicas.unwrap_or_default());
    let uses_current = !on_delete && ordinal < start + current_count;
    if uses_current { status.current_revision.clone() } else { status.update_revision.clone() }
}

/// Diffs two templates line by line, returning `None` if they are equal. `image` is the running
/// pod's ZooKeeper image.
fn diff_templates(before: &Value, after: &Value, image: Option<&str>) -> Option<TemplateChange> {
    let lines: Vec<DiffLine> = diff_lines(before, after, |name| format!("[{name}]"))
        .into_iter()
        .take(TemplateChange::MAX_LINES)
        .collect();
    if lines.is_empty() {
        return None;
    }
    Some(TemplateChange {
        lines,
        image: image
            .and_then(|image| Some((image.to_owned(), changed_image(before, after, image)?))),
        volumes: data_volumes(before) != data_volumes(after),
    })
}

/// Returns the new image of the container that runs `image`, if it changes.
fn changed_image(before: &Value, after: &Value, image: &str) -> Option<String> {
    let earlier = array(&before["spec"], "containers");
    let server = earlier.iter().find(|container| container["image"] == image).or_else(|| {
        earlier.iter().find(|container| {
            container["image"].as_str().is_some_and(|declared| may_stand_for(image, declared))
        })
    })?;
    let successor = array(&after["spec"], "containers")
        .iter()
        .find(|container| container["name"] == server["name"])?;
    let next = successor["image"].as_str()?;
    (server["image"] != next).then(|| next.to_owned())
}

/// Returns the volumes and mounts that can hold data.
fn data_volumes(template: &Value) -> Vec<&Value> {
    let spec = &template["spec"];
    let volumes = array(spec, "volumes");
    let mounts =
        array(spec, "containers").iter().flat_map(|container| array(container, "volumeMounts"));
    mounts.chain(volumes).filter(|entry| !is_dataless(volumes, &entry["name"])).collect()
}

fn is_dataless(volumes: &[Value], name: &Value) -> bool {
    volumes
        .iter()
        .filter(|volume| volume["name"] == *name)
        .any(|volume| DATALESS_VOLUME_KINDS.iter().any(|kind| !volume[*kind].is_null()))
}

fn array<'a>(object: &'a Value, key: &str) -> &'a [Value] {
    object[key].as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn set(strategy: Value) -> StatefulSet {
        let spec = json!({
            "serviceName": "zk",
            "selector": {},
            "template": {},
            "updateStrategy": strategy,
        });
        let status = json!({
            "replicas": 3,
            "currentReplicas": 2,
            "observedGeneration": 2,
            "currentRevision": "old",
            "updateRevision": "new",
        });
        serde_json::from_value(
            json!({"metadata": {"name": "zk", "generation": 2}, "spec": spec, "status": status}),
        )
        .unwrap()
    }

    #[test]
    fn next_revision_matches_the_controller() {
        let rolling = |partition: Value| {
            json!({
                "type": "RollingUpdate",
                "rollingUpdate": {"partition": partition},
            })
        };
        for (strategy, expected) in [
            (json!({"type": "OnDelete"}), ["new", "new", "new"]),
            (rolling(json!(null)), ["old", "old", "new"]),
            (rolling(json!(0)), ["new", "new", "new"]),
            (rolling(json!(1)), ["old", "new", "new"]),
            (rolling(json!(3)), ["old", "old", "old"]),
        ] {
            let revisions = ["zk-0", "zk-1", "zk-2"]
                .map(|pod| next_revision(&set(strategy.clone()), pod).unwrap());
            assert_eq!(revisions, expected, "{strategy}");
        }
        let mut unobserved = set(json!({"type": "OnDelete"}));
        unobserved.metadata.generation = Some(3);
        assert_eq!(next_revision(&unobserved, "zk-0"), None);
    }

    fn template(image: &str, volume: Value, password: &str) -> Value {
        json!({
            "$patch": "replace",
            "metadata": {"labels": {"app": "zk"}},
            "spec": {
                "containers": [
                    {"name": "exporter", "image": "exporter:1"},
                    {
                        "name": "zookeeper",
                        "image": image,
                        "env": [{"name": "PASSWORD", "value": password}],
                        "volumeMounts": [
                            {"name": "data", "mountPath": "/data"},
                            {"name": "config", "mountPath": "/conf"},
                        ],
                    },
                ],
                "volumes": [{"name": "config", "configMap": {"name": "zk"}}, volume],
            },
        })
    }

    #[test]
    fn template_diff_lists_changes_and_hides_secrets() {
        let scratch = || json!({"name": "scratch", "emptyDir": {}});
        let before = template("zookeeper:3.8.4", scratch(), "alpha");
        assert_eq!(diff_templates(&before, &before.clone(), None), None);

        let upgraded = diff_templates(
            &before,
            &template("zookeeper:3.9.4", scratch(), "alpha"),
            Some("zookeeper:3.8.4"),
        )
        .unwrap();
        assert_eq!(upgraded.image, Some(("zookeeper:3.8.4".into(), "zookeeper:3.9.4".into())));
        let path = "spec.containers[zookeeper].image";
        let lines = [
            DiffLine::Removed(format!("{path}: zookeeper:3.8.4")),
            DiffLine::Added(format!("{path}: zookeeper:3.9.4")),
        ];
        assert_eq!((&upgraded.lines[..], upgraded.volumes), (&lines[..], false));

        let moved = diff_templates(
            &before,
            &template(
                "zookeeper:3.8.4",
                json!({"name": "scratch", "hostPath": {"path": "/x"}}),
                "alpha",
            ),
            None,
        );
        assert!(moved.unwrap().volumes);
        let secret = diff_templates(
            &before,
            &template("zookeeper:3.8.4", scratch(), "beta"),
            Some("zookeeper:3.8.4"),
        )
        .unwrap();
        assert_eq!((secret.image.clone(), secret.volumes, secret.lines.len()), (None, false, 2));
        assert!(
            !format!("{secret:?}").contains("alpha") && !format!("{secret:?}").contains("beta"),
            "{secret:?}"
        );
    }
}
