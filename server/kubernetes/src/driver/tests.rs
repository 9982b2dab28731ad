//! Driver tests. Each fixture is a StatefulSet as the API server returns it, trimmed to what its
//! test needs.

use std::sync::Arc;

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{PersistentVolumeClaim, Service},
};
use menagerie_model::{
    Timestamp,
    actions::pod_template::AntiAffinity,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        member::PeerType,
        status::KubeEvent,
    },
};
use serde::Deserialize;

use super::*;
use crate::prune::Watched as _;

mod operators;
mod startup;
mod stopped;
mod storage;
mod wild;

#[derive(Deserialize)]
struct Fixture {
    stateful_set: StatefulSet,
    #[serde(default)]
    pods: Vec<Pod>,
    #[serde(default)]
    claims: Vec<PersistentVolumeClaim>,
    #[serde(default)]
    services: Vec<Service>,
}

fn fixture(yaml: &str) -> EnsembleObjects {
    let fixture: Fixture = serde_saphyr::from_str(yaml).unwrap();
    // Prune as the server does, to prove that pruned fields aren't needed.
    let set = StatefulSetObjects {
        stateful_set: Arc::new(fixture.stateful_set.pruned()),
        pods: fixture.pods.into_iter().map(|pod| Arc::new(pod.pruned())).collect(),
        claims: fixture.claims.into_iter().map(|claim| Arc::new(claim.pruned())).collect(),
        services: fixture.services.into_iter().map(|service| Arc::new(service.pruned())).collect(),
        pod_services: vec![],
        shared_services: vec![],
        events: vec![],
    };
    EnsembleObjects {
        name: set.stateful_set.metadata.name.clone().unwrap(),
        owners: vec![],
        related: RelatedObjects::default(),
        is_confirmed: false,
        sets: vec![set],
    }
}

fn plain() -> EnsembleObjects {
    fixture(include_str!("../fixtures/plain.yaml"))
}

fn observe_fixture(objects: &EnsembleObjects) -> Option<ObservedEnsemble> {
    observe("alpha", objects, Timestamp::from_ms(0))
}

fn evidence_facts(ensemble: &ObservedEnsemble) -> Vec<&str> {
    ensemble.evidence.iter().map(|e| e.fact.as_str()).collect()
}

fn relabelled(yaml: &str, value: &str) -> EnsembleObjects {
    let mut objects = fixture(yaml);
    let set = Arc::make_mut(&mut objects.sets[0].stateful_set);
    set.metadata
        .labels
        .get_or_insert_default()
        .insert("menagerie.dev/zookeeper".into(), value.into());
    objects
}

#[test]
fn plain_stateful_set_is_recognised_with_evidence() {
    let ensemble = observe_fixture(&plain()).unwrap();
    assert_eq!(ensemble.name.to_string(), "alpha/prod/zk-a");
    assert_eq!(
        evidence_facts(&ensemble),
        [
            "image docker.io/library/zookeeper:3.9.4",
            "ports 2181, 2888, 3888",
            "env ZOO_SERVERS",
            "command zkServer.sh"
        ]
    );
    assert_eq!(
        (ensemble.driver, ensemble.scaling, ensemble.super_secret),
        (DriverKind::StatefulSet, ScalingMethod::Other, None)
    );
    assert_eq!(ensemble.image.as_deref(), Some("docker.io/library/zookeeper:3.9.4"));
    assert_eq!((ensemble.replicas, ensemble.updated_replicas, ensemble.rolling_out), (3, 1, true));
}

#[test]
fn on_delete_counts_outdated_pods_without_rollout() {
    let mut objects = plain();
    let set = Arc::make_mut(&mut objects.sets[0].stateful_set);
    let strategy = &mut set.spec.as_mut().unwrap().update_strategy.get_or_insert_default();
    strategy.type_ = Some("OnDelete".into());
    strategy.rolling_update = None;
    set.status.as_mut().unwrap().update_revision = Some("zk-a-3".into());
    let ensemble = observe_fixture(&objects).unwrap();
    let with_revision = ensemble
        .members
        .iter()
        .filter(|m| m.facts.as_ref().is_some_and(|facts| facts.revision.is_some()))
        .count();
    assert_eq!((ensemble.rolling_out, usize::from(ensemble.outdated)), (false, with_revision));
    assert!(with_revision > 0);
    assert_eq!(
        observe_fixture(&plain()).unwrap().outdated,
        0,
        "pods in a rolling update don't count as outdated"
    );
}

#[test]
fn zookeeper_clients_are_not_recognised() {
    assert_eq!(observe_fixture(&fixture(include_str!("../fixtures/broker.yaml"))), None);
    assert_eq!(observe_fixture(&fixture(include_str!("../fixtures/exporter.yaml"))), None);
}

#[test]
fn label_overrides_recognition() {
    let broker =
        observe_fixture(&relabelled(include_str!("../fixtures/broker.yaml"), "true")).unwrap();
    assert_eq!(evidence_facts(&broker), ["label menagerie.dev/zookeeper=true", "port 2181"]);
    assert_eq!(observe_fixture(&relabelled(include_str!("../fixtures/plain.yaml"), "false")), None);
}

#[test]
fn unknown_controller_makes_ensemble_foreign() {
    let ensemble = observe_fixture(&fixture(include_str!("../fixtures/owned.yaml"))).unwrap();
    assert_eq!(ensemble.driver, DriverKind::Foreign);
    let chain: Vec<_> = ensemble
        .chain
        .iter()
        .map(|layer| (layer.kind.as_str(), layer.name.as_str(), layer.is_watched))
        .collect();
    assert_eq!(chain, [("ZookeeperCluster", "zk-op", false), ("StatefulSet", "zk-op", true)]);
    assert!(evidence_facts(&ensemble).contains(&"owner ZookeeperCluster zk-op"));
    assert_eq!(ensemble.admin_port, Some(8081));
    assert!(!ensemble.rolling_out);
}

#[test]
fn members_match_pods_by_ordinal_and_owner() {
    let ensemble = observe_fixture(&plain()).unwrap();
    let members: Vec<_> = ensemble
        .members
        .iter()
        .map(|m| (m.myid, m.pod.as_str(), m.facts.as_ref().map(|f| f.uid.as_str())))
        .collect();
    assert_eq!(
        members,
        [(1, "zk-a-0", Some("pod-0")), (2, "zk-a-1", None), (3, "zk-a-2", Some("pod-2"))]
    );
    let types: Vec<_> = ensemble.members.iter().map(|m| m.peer_type).collect();
    assert_eq!(types, [PeerType::Participant, PeerType::Participant, PeerType::Observer]);
}

#[test]
fn surplus_pod_is_an_undesired_member() {
    let mut objects = plain();
    Arc::make_mut(&mut objects.sets[0].stateful_set).spec.as_mut().unwrap().replicas = Some(2);
    let ensemble = observe_fixture(&objects).unwrap();
    assert_eq!(
        ensemble.members.iter().map(|m| m.is_desired).collect::<Vec<_>>(),
        [true, true, false]
    );
    assert_eq!(spare_claims(&ensemble), ["data-zk-a-3"]);
}

#[test]
fn running_pod_has_no_failure_reason() {
    let ensemble = observe_fixture(&plain()).unwrap();
    let facts = ensemble.members[0].facts.clone().unwrap();
    assert!(facts.ready && facts.reason.is_none() && !facts.terminating);
    assert_eq!(
        (facts.restarts, facts.ip.as_deref(), facts.node.as_deref()),
        (2, Some("10.0.0.7"), Some("node-1"))
    );
    assert_eq!(facts.started_at.unwrap().format_time(), "14:00:05");
    assert_eq!(facts.revision.as_deref(), Some("zk-a-2"));
}

#[test]
fn crashing_pod_reports_last_termination() {
    let facts = observe_fixture(&plain()).unwrap().members[2].facts.clone().unwrap();
    assert_eq!(facts.reason.as_deref(), Some("CrashLoopBackOff"));
    assert_eq!(facts.message.as_deref(), Some("Error, exit code 1: no space left on device"));
}

#[test]
fn pending_pod_reports_scheduling_or_mount_error() {
    let reason_for = |status: Value, events: Vec<KubeEvent>| {
        let mut objects = plain();
        Arc::make_mut(&mut objects.sets[0].pods[0]).status =
            serde_json::from_value(status).unwrap();
        objects.sets[0].events = events.into_iter().map(Arc::new).collect();
        let facts =
            observe_fixture(&objects).unwrap().members[0].facts.as_deref().cloned().unwrap();
        (facts.reason.unwrap_or_default(), facts.message.unwrap_or_default())
    };
    let unschedulable = serde_json::json!({
        "phase": "Pending",
        "conditions": [{
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "message": "0/1 nodes are available",
        }],
    });
    assert_eq!(
        reason_for(unschedulable, vec![]),
        ("Unschedulable".into(), "0/1 nodes are available".into())
    );
    let creating = serde_json::json!({
        "phase": "Pending",
        "containerStatuses": [{
            "name": "server",
            "ready": false,
            "restartCount": 0,
            "image": "i",
            "imageID": "i",
            "state": {"waiting": {"reason": "ContainerCreating"}},
        }],
    });
    let at = |ms: i64| Timestamp::from_ms(1_795_442_400_000 + ms);
    let event = |reason: &str, at| KubeEvent {
        warning: true,
        reason: reason.into(),
        message: "no such volume".into(),
        object: "Pod zk-a-0".into(),
        count: 1,
        at,
    };
    assert_eq!(
        reason_for(creating.clone(), vec![event("FailedMount", at(5_000))]),
        ("FailedMount".into(), "no such volume".into())
    );
    assert_eq!(
        reason_for(creating, vec![event("FailedMount", at(-5_000))]).0,
        "",
        "events of the previous pod are ignored"
    );
}

#[test]
fn pod_requirements_come_from_template() {
    let requirements = observe_fixture(&plain()).unwrap().requirements;
    let tolerations: Vec<String> =
        requirements.tolerations.iter().map(ToString::to_string).collect();
    assert_eq!(
        (requirements.selector["disk"].as_str(), tolerations.join(", ").as_str()),
        ("ssd", "dedicated=zk:NoSchedule, *:NoExecute for 60s")
    );
    assert_eq!(
        (requirements.cpu.as_deref(), requirements.memory.as_deref()),
        (Some("250m"), Some("1Gi")),
        "the request defaults to the limit"
    );
    assert_eq!(
        requirements.anti_affinity,
        Some(AntiAffinity::RequiredHostname),
        "the other term selects other pods"
    );
}

fn spare_claims(ensemble: &ObservedEnsemble) -> Vec<&str> {
    ensemble.spare_volumes.iter().map(|spare| spare.volume.claim.as_str()).collect()
}

#[test]
fn spare_volume_reports_pod_and_origin() {
    let mut objects = plain();
    let at = |ms| {
        Some(k8s_openapi::apimachinery::pkg::apis::meta::v1::Time(
            k8s_openapi::jiff::Timestamp::from_millisecond(ms).unwrap(),
        ))
    };
    Arc::make_mut(&mut objects.sets[0].stateful_set).metadata.creation_timestamp = at(2_000);
    let last = objects.sets[0]
        .claims
        .iter_mut()
        .find(|claim| claim.metadata.name.as_deref() == Some("data-zk-a-3"))
        .unwrap();
    Arc::make_mut(last).metadata.creation_timestamp = at(1_000);
    let ensemble = observe_fixture(&objects).unwrap();
    let spare = &ensemble.spare_volumes[0];
    assert_eq!((spare.pod.as_str(), spare.members, spare.is_inherited), ("zk-a-3", Some(4), true));
    assert_eq!(spare.created_at, Some(Timestamp::from_ms(1_000)));
}

#[test]
fn volumes_are_matched_by_claim_name() {
    let ensemble = observe_fixture(&plain()).unwrap();
    let volume = |i: usize| {
        ensemble.members[i]
            .volume
            .as_ref()
            .map(|v| (v.claim.as_str(), v.phase.as_str(), v.size.as_deref()))
    };
    assert_eq!(volume(0), Some(("data-zk-a-0", "Bound", Some("2Gi"))));
    assert_eq!(volume(1), Some(("data-zk-a-1", "Pending", Some("1Gi"))));
    assert_eq!(volume(2), None);
    assert_eq!(spare_claims(&ensemble), ["data-zk-a-3"]);
}

#[test]
fn client_endpoint_prefers_cluster_ip_service() {
    let ensemble = observe_fixture(&plain()).unwrap();
    assert_eq!(ensemble.client_endpoint.as_deref(), Some("zk-a-clients.prod.svc:12181"));
    assert_eq!((ensemble.client_port, ensemble.admin_port), (2181, Some(8080)));
}

#[test]
fn pruning_drops_secret_env_values() {
    assert!(!format!("{:?}", plain().sets[0].stateful_set).contains("hunter2"));
}

#[test]
fn non_controller_owner_appears_in_chain() {
    let mut objects = plain();
    let owner = serde_json::json!([{
        "apiVersion": "kafka.strimzi.io/v1beta2",
        "kind": "Kafka",
        "name": "reed",
        "uid": "k",
        "controller": false,
    }]);
    Arc::make_mut(&mut objects.sets[0].stateful_set).metadata.owner_references =
        Some(serde_json::from_value(owner).unwrap());
    let ensemble = observe_fixture(&objects).unwrap();
    assert_eq!(
        (ensemble.driver, ensemble.chain[0].kind.as_str(), ensemble.chain[0].name.as_str()),
        (DriverKind::Foreign, "Kafka", "reed")
    );
}

#[test]
fn colocated_containers_exclude_sidecars() {
    let mut objects = plain();
    let pod = Arc::make_mut(&mut objects.sets[0].stateful_set)
        .spec
        .as_mut()
        .unwrap()
        .template
        .spec
        .as_mut()
        .unwrap();
    for (name, image) in [
        ("broker", "cp-kafka:7.9"),
        ("metrics", "x:1"),
        ("istio-proxy", "proxyv2:1"),
        ("tail", "fluent-bit:3"),
        ("catalog", "x:1"),
    ] {
        pod.containers.push(Container {
            name: name.into(),
            image: Some(image.into()),
            ..Container::default()
        });
    }
    assert_eq!(observe_fixture(&objects).unwrap().colocated, ["broker", "catalog"]);
}
