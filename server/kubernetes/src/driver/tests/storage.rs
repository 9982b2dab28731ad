//! Tests that locate the data and transaction log in common storage layouts.

use k8s_openapi::{
    api::core::v1::PersistentVolumeClaim, apimachinery::pkg::apis::meta::v1::Time, jiff,
};
use menagerie_core::observed::Directories;
use menagerie_model::ensemble::storage::{Storage, StorageLocation};
use serde_json::{Value, json};

use super::*;

#[derive(Deserialize)]
struct Case {
    shape: String,
    #[serde(rename = "unasked")]
    before_poll: [String; 2],
    #[serde(rename = "tells")]
    reported_dirs: Option<[String; 2]>,
    #[serde(rename = "asked")]
    after_poll: Option<[String; 2]>,
    #[serde(flatten)]
    parts: Value,
}

fn cases() -> Vec<Case> {
    serde_saphyr::from_str(include_str!("../../fixtures/storage.yaml")).unwrap()
}

/// Builds a StatefulSet with this layout, and the pod that Kubernetes would create.
fn build_objects(parts: &Value) -> EnsembleObjects {
    let part = |name: &str, default: Value| parts.get(name).cloned().unwrap_or(default);
    let ports = json!([{"containerPort": 2181}, {"containerPort": 2888}, {"containerPort": 3888}]);
    let mut server = json!({
        "name": "zk",
        "image": parts["image"],
        "ports": ports,
        "volumeMounts": part("mounts", json!([])),
    });
    for key in ["command", "env", "envFrom"] {
        server[key] = part(key, Value::Null);
    }
    let templates = part("templates", json!([]));
    let templates: Vec<&str> =
        templates.as_array().unwrap().iter().filter_map(Value::as_str).collect();
    let selector = parts.get("node").map(|node| json!({"kubernetes.io/hostname": node}));
    let mut pod = json!({
        "containers": [server],
        "volumes": part("volumes", json!([])),
        "nodeSelector": selector,
    });
    let set = json!({
        "metadata": {
            "name": "zk",
            "namespace": "prod",
            "uid": "set-1",
            "resourceVersion": "1",
            "labels": {"app": "zookeeper"},
        },
        "spec": {
            "replicas": 1,
            "selector": {},
            "serviceName": "zk",
            "template": {"spec": pod},
            "volumeClaimTemplates": templates.iter().map(|name| json!({"metadata": {"name": name}})).collect::<Vec<_>>(),
        },
    });
    let claim_volume = |name: &&str| {
        json!({
            "name": name,
            "persistentVolumeClaim": {"claimName": format!("{name}-zk-0")},
        })
    };
    pod["volumes"].as_array_mut().unwrap().extend(templates.iter().map(claim_volume));
    let owner = json!({
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "name": "zk",
        "uid": "set-1",
        "controller": true,
    });
    let pod = json!({
        "metadata": {
            "name": "zk-0",
            "namespace": "prod",
            "uid": "pod-0",
            "ownerReferences": [owner],
        },
        "spec": pod,
    });
    let claims: Vec<Value> = templates
        .iter()
        .map(|name| json!({"metadata": {"name": format!("{name}-zk-0")}}))
        .collect();
    fixture(&json!({"stateful_set": set, "pods": [pod], "claims": claims}).to_string())
}

fn describe_location(location: &StorageLocation) -> String {
    match location {
        StorageLocation::Claim { claim, deleting: false } => claim.clone(),
        StorageLocation::Claim { claim, deleting: true } => format!("{claim}, being deleted"),
        StorageLocation::External => "outside".into(),
        StorageLocation::Node => "node".into(),
        StorageLocation::Pod => "pod".into(),
        StorageLocation::Unknown => "unknown".into(),
    }
}

fn describe_storage(storage: &Storage) -> [String; 2] {
    [describe_location(&storage.data), describe_location(&storage.log)]
}

#[test]
fn data_and_log_are_located_in_common_layouts() {
    for case in cases() {
        let ensemble = observe_fixture(&build_objects(&case.parts)).unwrap();
        let mounts = &ensemble.members[0].mounts;
        assert_eq!(describe_storage(&mounts.storage(None)), case.before_poll, "{}", case.shape);
        if let Some([data, log]) = &case.reported_dirs {
            let storage = mounts.storage(Some(&Directories::new(data, log)));
            assert_eq!(
                Some(describe_storage(&storage)),
                case.after_poll,
                "{}, after polling",
                case.shape
            );
        }
    }
}

#[test]
fn terminating_claim_is_marked_as_deleting() {
    let mut objects = build_objects(&cases().remove(3).parts);
    let claim: &mut PersistentVolumeClaim = Arc::make_mut(&mut objects.sets[0].claims[0]);
    claim.metadata.deletion_timestamp = Some(Time(jiff::Timestamp::UNIX_EPOCH));
    let member = &observe_fixture(&objects).unwrap().members[0];
    assert_eq!(describe_storage(&member.mounts.storage(None))[0], "data-zk-0, being deleted");
    assert!(member.volume.as_ref().is_some_and(|volume| volume.deleting));
}

#[test]
fn member_volume_is_the_data_claim() {
    let mut parts = cases().remove(3).parts;
    parts["templates"] = json!(["listener", "data"]);
    let member = &observe_fixture(&build_objects(&parts)).unwrap().members[0];
    assert_eq!(member.volume.as_ref().map(|volume| volume.claim.as_str()), Some("data-zk-0"));
    assert_eq!(member.mounts.other_claims, ["listener-zk-0"]);
}

#[test]
fn managed_ensemble_has_known_data_directory() {
    let parts = json!({
        "image": "any/image:1",
        "command": ["run"],
        "templates": ["data"],
        "mounts": [{"name": "data", "mountPath": "/data"}],
    });
    let mut managed = build_objects(&parts);
    let meta = &mut Arc::make_mut(&mut managed.sets[0].stateful_set).metadata;
    meta.labels.get_or_insert_default().insert(mark::MANAGED_BY.into(), mark::MANAGER.into());
    meta.annotations
        .get_or_insert_default()
        .insert(mark::BUNDLE.into(), mark::BUNDLE_VERSION.into());
    let storage = observe_fixture(&managed).unwrap().members[0].mounts.storage(None);
    assert_eq!(describe_storage(&storage), ["data-zk-0", "data-zk-0"]);
    assert_eq!(
        observe_fixture(&build_objects(&parts)).unwrap().members[0]
            .mounts
            .storage(None)
            .is_durable(),
        None,
        "unknown for an unrecognised image"
    );
}
