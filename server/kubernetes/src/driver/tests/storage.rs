//! Tests that locate the data and transaction log in common storage layouts.

use k8s_openapi::{api::core::v1::PersistentVolumeClaim, apimachinery::pkg::apis::meta::v1::Time, jiff};
use menagerie_core::observed::Directories;
use menagerie_model::ensemble::storage::{Place, Storage};
use serde_json::{Value, json};

use super::*;

#[derive(Deserialize)]
struct Shape {
    shape: String,
    unasked: [String; 2],
    tells: Option<[String; 2]>,
    asked: Option<[String; 2]>,
    #[serde(flatten)]
    parts: Value,
}

fn shapes() -> Vec<Shape> {
    serde_saphyr::from_str(include_str!("../../fixtures/storage.yaml")).unwrap()
}

/// Builds a StatefulSet with this layout, and the pod that Kubernetes would create.
fn of(parts: &Value) -> Gathered {
    let part = |name: &str, none: Value| parts.get(name).cloned().unwrap_or(none);
    let ports = json!([{"containerPort": 2181}, {"containerPort": 2888}, {"containerPort": 3888}]);
    let mut server = json!({"name": "zk", "image": parts["image"], "ports": ports, "volumeMounts": part("mounts", json!([]))});
    for key in ["command", "env", "envFrom"] {
        server[key] = part(key, Value::Null);
    }
    let templates = part("templates", json!([]));
    let templates: Vec<&str> = templates.as_array().unwrap().iter().filter_map(Value::as_str).collect();
    let selector = parts.get("node").map(|node| json!({"kubernetes.io/hostname": node}));
    let mut pod = json!({"containers": [server], "volumes": part("volumes", json!([])), "nodeSelector": selector});
    let set = json!({
        "metadata": {"name": "zk", "namespace": "prod", "uid": "set-1", "resourceVersion": "1", "labels": {"app": "zookeeper"}},
        "spec": {
            "replicas": 1, "selector": {}, "serviceName": "zk", "template": {"spec": pod},
            "volumeClaimTemplates": templates.iter().map(|name| json!({"metadata": {"name": name}})).collect::<Vec<_>>(),
        },
    });
    let named = |name: &&str| json!({"name": name, "persistentVolumeClaim": {"claimName": format!("{name}-zk-0")}});
    pod["volumes"].as_array_mut().unwrap().extend(templates.iter().map(named));
    let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "zk", "uid": "set-1", "controller": true});
    let pod = json!({"metadata": {"name": "zk-0", "namespace": "prod", "uid": "pod-0", "ownerReferences": [owner]}, "spec": pod});
    let claims: Vec<Value> = templates.iter().map(|name| json!({"metadata": {"name": format!("{name}-zk-0")}})).collect();
    fixture(&json!({"stateful_set": set, "pods": [pod], "claims": claims}).to_string())
}

fn word(place: &Place) -> String {
    match place {
        Place::Claim { claim, deleting: false } => claim.clone(),
        Place::Claim { claim, deleting: true } => format!("{claim}, being deleted"),
        Place::Outside => "outside".into(),
        Place::Node => "node".into(),
        Place::Pod => "pod".into(),
        Place::Unknown => "unknown".into(),
    }
}

fn words(storage: &Storage) -> [String; 2] {
    [word(&storage.data), word(&storage.log)]
}

#[test]
fn data_and_log_are_located_in_common_layouts() {
    for shape in shapes() {
        let seen = seen(&of(&shape.parts)).unwrap();
        let mounts = &seen.members[0].mounts;
        assert_eq!(words(&mounts.storage(None)), shape.unasked, "{}", shape.shape);
        if let Some([data, log]) = &shape.tells {
            let told = mounts.storage(Some(&Directories::new(data, log)));
            assert_eq!(Some(words(&told)), shape.asked, "{}, after polling", shape.shape);
        }
    }
}

#[test]
fn terminating_claim_is_marked_as_deleting() {
    let mut gathered = of(&shapes().remove(3).parts);
    let claim: &mut PersistentVolumeClaim = Arc::make_mut(&mut gathered.sets[0].claims[0]);
    claim.metadata.deletion_timestamp = Some(Time(jiff::Timestamp::UNIX_EPOCH));
    let member = &seen(&gathered).unwrap().members[0];
    assert_eq!(words(&member.mounts.storage(None))[0], "data-zk-0, being deleted");
    assert!(member.volume.as_ref().is_some_and(|volume| volume.deleting));
}

#[test]
fn member_volume_is_the_data_claim() {
    let mut parts = shapes().remove(3).parts;
    parts["templates"] = json!(["listener", "data"]);
    let member = &seen(&of(&parts)).unwrap().members[0];
    assert_eq!(member.volume.as_ref().map(|volume| volume.claim.as_str()), Some("data-zk-0"));
    assert_eq!(member.mounts.beside, ["listener-zk-0"]);
}

#[test]
fn managed_ensemble_has_known_data_directory() {
    let parts =
        json!({"image": "any/image:1", "command": ["run"], "templates": ["data"], "mounts": [{"name": "data", "mountPath": "/data"}]});
    let mut ours = of(&parts);
    let meta = &mut Arc::make_mut(&mut ours.sets[0].stateful_set).metadata;
    meta.labels.get_or_insert_default().insert(mark::MANAGED_BY.into(), mark::MANAGER.into());
    meta.annotations.get_or_insert_default().insert(mark::BUNDLE.into(), mark::BUNDLE_VERSION.into());
    let storage = seen(&ours).unwrap().members[0].mounts.storage(None);
    assert_eq!(words(&storage), ["data-zk-0", "data-zk-0"]);
    assert_eq!(seen(&of(&parts)).unwrap().members[0].mounts.storage(None).lasts(), None, "unknown for an unrecognised image");
}
