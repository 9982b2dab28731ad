//! Recognition tests on real-world deployments. Each file in `tests/wild/` states the expected
//! result in its first lines.

use std::{collections::BTreeSet, path::Path};

use serde_json::{Value, json};

use super::*;

/// The workloads in each file that are recognised without a probe. A Deployment is checked through
/// a pod built from its template.
const EXPECTED: [(&str, &[&str]); 32] = [
    ("bare-pods", &["tundra-1", "tundra-2", "tundra-3"]),
    ("clickhouse-keeper", &[]),
    ("company-image", &["maple-zk"]),
    ("config-map-missing", &["larch"]),
    ("confluent-one-port", &["lagoon"]),
    ("data-beside-volume", &["cobalt"]),
    ("data-in-pod", &["amber"]),
    ("data-on-named-claim", &["birch"]),
    ("deployment-a-member", &["sorrel-1", "sorrel-2", "sorrel-3"]),
    ("groups", &["ember"]),
    ("ids-swapped", &["poplar"]),
    ("image-gone", &["iris"]),
    ("kafka-with-sidecar", &["yarrow"]),
    ("leader-serves-no", &["garnet"]),
    ("members-never-meet", &["hazel"]),
    ("myid-from-zero", &["juniper"]),
    ("not-backup", &[]),
    ("not-exporter", &[]),
    ("not-kafka", &[]),
    ("not-zkui", &[]),
    ("nothing-but-an-image", &[]),
    ("observers-apart", &["indigo", "indigo-readers"]),
    ("official-one-port", &["nectar-coordination"]),
    ("one-statefulset-a-member", &["fjord-1", "fjord-2", "fjord-3"]),
    ("pulsar-like", &["kelp-zookeeper"]),
    ("scaled-to-one", &["willow"]),
    ("solrcloud-above-pravega", &[]),
    ("strimzi-podset", &["quartz-zookeeper"]),
    ("strimzi-statefulset", &["reed-zookeeper"]),
    ("tls-only", &["violet"]),
    ("two-statefulsets", &["grove-far", "grove-near"]),
    ("weighted-voters", &["dune"]),
];

fn objects(file: &Path) -> Vec<Value> {
    let text = std::fs::read_to_string(file).unwrap();
    // Kubernetes reads YAML 1.1, in which a number with a leading 0 is octal.
    text.replace("defaultMode: 0755", "defaultMode: 493")
        .split("\n---\n")
        .map(|object| serde_saphyr::from_str(object).unwrap())
        .collect()
}

/// Returns the workload's name if the object is recognised as ZooKeeper.
fn recognised_name(object: &Value) -> Option<String> {
    let name = object["metadata"]["name"].as_str()?.to_owned();
    let pod = |value: Value| {
        Some(serde_json::from_value::<Pod>(value).unwrap())
            .filter(is_zookeeper_pod)
            .map(Pod::pruned)
    };
    match object["kind"].as_str()? {
        "StatefulSet" => {
            let set: StatefulSet = serde_json::from_value(object.clone()).unwrap();
            recognise(&set.pruned()).map(|_| name)
        }
        "Pod" => workload_name(&pod(object.clone())?),
        "Deployment" => {
            let mut template = object["spec"]["template"].clone();
            template["metadata"]["labels"]["pod-template-hash"] = "5d9".into();
            template["metadata"]["name"] = format!("{name}-5d9-x7").into();
            let owner = serde_json::json!({
                "apiVersion": "apps/v1",
                "kind": "ReplicaSet",
                "name": format!("{name}-5d9"),
                "uid": "rs",
                "controller": true,
            });
            template["metadata"]["ownerReferences"] = Value::Array(vec![owner]);
            workload_name(&pod(template)?)
        }
        _ => None,
    }
}

fn files() -> Vec<std::path::PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/wild");
    let mut paths: Vec<_> =
        std::fs::read_dir(folder).unwrap().map(|file| file.unwrap().path()).collect();
    paths.retain(|file| file.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    paths
}

#[test]
fn only_inconclusive_workloads_are_candidates() {
    let sets = files()
        .iter()
        .flat_map(|file| objects(file))
        .filter(|object| object["kind"] == "StatefulSet")
        .collect::<Vec<_>>();
    let sets = sets
        .into_iter()
        .map(|object| serde_json::from_value::<StatefulSet>(object).unwrap().pruned());
    let candidates: Vec<String> = sets
        .filter(|set| candidate_evidence(set).is_some())
        .filter_map(|set| set.metadata.name)
        .collect();
    assert_eq!(candidates, ["depot"]);
    let pods = files().into_iter().flat_map(|file| objects(&file)).filter_map(
        |object| match object["kind"].as_str()? {
            "Pod" => Some(object),
            "Deployment" => Some(object["spec"]["template"].clone()),
            _ => None,
        },
    );
    let pods = pods.map(|object| serde_json::from_value::<Pod>(object).unwrap());
    let candidates: Vec<_> = pods.filter(is_candidate_pod).map(|pod| pod.metadata.name).collect();
    assert_eq!(candidates, [None; 0], "none of these pods is a candidate");
}

#[test]
fn image_only_pod_is_shown_after_probe() {
    let pod = json!({
        "metadata": {"name": "den", "namespace": "wild", "uid": "p1"},
        "spec": {"containers": [{"name": "server", "image": "registry.example/zookeeper:3.9"}]},
        "status": {"phase": "Running", "podIP": "10.0.0.7"},
    });
    let pod = serde_json::from_value::<Pod>(pod).unwrap();
    assert!(is_candidate_pod(&pod) && !is_zookeeper_pod(&pod) && pod.is_relevant());
    let observe_pod = |is_confirmed| {
        let workload = Workload {
            name: "den".into(),
            pods: vec![Arc::new(pod.clone().pruned())],
            claims: vec![],
            services: vec![],
            is_confirmed,
        };
        observe_workload("alpha", &workload, "den", Timestamp::from_ms(0))
    };
    assert_eq!(observe_pod(false), None);
    let evidence: Vec<String> =
        observe_pod(true).unwrap().evidence.into_iter().map(|evidence| evidence.fact).collect();
    assert_eq!(evidence, ["answers srvr", "image registry.example/zookeeper:3.9"]);
}

#[test]
fn recognition_finds_exactly_the_servers() {
    let actual: Vec<(String, Vec<String>)> = files()
        .iter()
        .map(|file| {
            let names: BTreeSet<String> =
                objects(file).iter().filter_map(recognised_name).collect();
            (file.file_stem().unwrap().to_string_lossy().into_owned(), names.into_iter().collect())
        })
        .collect();
    let expected: Vec<(String, Vec<String>)> = EXPECTED
        .iter()
        .map(|(file, names)| {
            ((*file).to_owned(), names.iter().map(|name| (*name).to_owned()).collect())
        })
        .collect();
    assert_eq!(actual, expected);
}
