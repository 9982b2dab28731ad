//! Tests of operator-managed ensembles, using objects recorded from the real operators (pravega
//! v0.2.15, OpenSaola v1.2.0): the ownership chain, the size field, and each stuck state.

use menagerie_model::{
    actions::pod_template::PodKey,
    ensemble::{driver::RolloutBlocker, finding::SkippedBy, operator_problem::UnappliedChange},
};
use serde_json::{Value, json};

use super::*;
use crate::custom::{Custom, CustomKind, Middleware};

const PRAVEGA_SET: &str = include_str!("../../fixtures/pravega/stateful_set.yaml");
const PRAVEGA_READY: &str = include_str!("../../fixtures/pravega/ready.yaml");
const SAOLA_READY: &str = include_str!("../../fixtures/opensaola/ready.yaml");
const SAOLA_CLUSTER: &str = include_str!("../../fixtures/opensaola/cluster.yaml");
const SAOLA_SET: &str = include_str!("../../fixtures/opensaola/stateful_set.yaml");

fn owner<K: CustomKind>(
    driver: DriverKind,
    yaml: &str,
    change: impl FnOnce(&mut Value),
) -> OwnerObject {
    let mut value: Value = serde_saphyr::from_str(yaml).unwrap();
    change(&mut value);
    let custom: Custom<K> = serde_json::from_value::<Custom<K>>(value).unwrap().pruned();
    let api_version = format!("{}/{}", K::GROUP, K::VERSION);
    OwnerObject { driver, kind: K::KIND, api_version, metadata: custom.metadata, body: custom.body }
}

fn cluster(yaml: &str, change: impl FnOnce(&mut Value)) -> OwnerObject {
    owner::<crate::custom::Pravega>(DriverKind::Pravega, yaml, change)
}

fn middleware(yaml: &str, change: impl FnOnce(&mut Value)) -> OwnerObject {
    owner::<Middleware>(DriverKind::OpenSaola, yaml, change)
}

/// Builds an ensemble with a StatefulSet of the given size under the lowest owner.
fn owned_objects(owners: Vec<OwnerObject>, set: Option<(&str, i32)>) -> EnsembleObjects {
    let uid = owners.last().and_then(|owner| owner.metadata.uid.clone()).unwrap();
    let sets = set.map(|(yaml, replicas)| {
        let mut set: StatefulSet = serde_saphyr::from_str(yaml).unwrap();
        set.metadata.owner_references.as_mut().unwrap()[0].uid = uid;
        set.spec.as_mut().unwrap().replicas = Some(replicas);
        StatefulSetObjects {
            stateful_set: Arc::new(set.pruned()),
            pods: vec![],
            claims: vec![],
            services: vec![],
            pod_services: vec![],
            shared_services: vec![],
            events: vec![],
        }
    });
    EnsembleObjects {
        name: owners[0].metadata.name.clone().unwrap(),
        owners,
        related: RelatedObjects::default(),
        is_confirmed: false,
        sets: sets.into_iter().collect(),
    }
}

fn problems(objects: &EnsembleObjects) -> Vec<OperatorProblem> {
    observe_fixture(objects)
        .unwrap()
        .operator_problems
        .into_iter()
        .map(|(problem, _)| problem)
        .collect()
}

fn pravega(yaml: &str, replicas: i32) -> EnsembleObjects {
    owned_objects(vec![cluster(yaml, |_| {})], Some((PRAVEGA_SET, replicas)))
}

#[test]
fn ensemble_is_identified_by_topmost_resource() {
    let ensemble = observe_fixture(&pravega(PRAVEGA_READY, 3)).unwrap();
    assert_eq!(
        (ensemble.driver, ensemble.scaling, ensemble.name.name.as_str()),
        (DriverKind::Pravega, ScalingMethod::Operator, "orders-zk")
    );
    assert_eq!(
        (ensemble.uid.as_str(), ensemble.resource_version.as_str()),
        ("9bd34306-e001-4d3b-a977-11380a030d09", "1549")
    );
    assert_eq!(
        ensemble.chain.iter().map(|layer| layer.kind.as_str()).collect::<Vec<_>>(),
        ["ZookeeperCluster", "StatefulSet"]
    );
    let size = ensemble.size.unwrap();
    assert_eq!(
        (size.path.join("."), size.declared, size.min, size.max),
        ("spec.replicas".to_owned(), Some(3), 3, 7)
    );
    assert!(
        ensemble.is_reconciled && ensemble.operator_problems.is_empty(),
        "{:?}",
        ensemble.operator_problems
    );
    assert_eq!(ensemble.members.len(), 3);
}

#[test]
fn middleware_chain_forms_one_ensemble() {
    let objects = owned_objects(
        vec![middleware(SAOLA_READY, |_| {}), cluster(SAOLA_CLUSTER, |_| {})],
        Some((SAOLA_SET, 3)),
    );
    let ensemble = observe_fixture(&objects).unwrap();
    assert_eq!(ensemble.driver, DriverKind::OpenSaola);
    let chain: Vec<_> = ensemble
        .chain
        .iter()
        .map(|layer| (layer.kind.as_str(), layer.summary.as_deref().unwrap_or("–")))
        .collect();
    assert_eq!(
        chain,
        [
            ("Middleware", "Available"),
            ("ZookeeperCluster", "3 of 3 ready"),
            ("StatefulSet", "3 of 3 ready")
        ]
    );
    assert_eq!(ensemble.size.unwrap().path.join("."), "spec.necessary.resource.zookeeper.replicas");
    assert!(ensemble.is_reconciled);
    assert_eq!(problems(&objects), []);
}

#[test]
fn replicas_parameter_overrides_necessary_size() {
    let overriding =
        middleware(SAOLA_READY, |value| value["spec"]["parameters"]["replicas"] = json!(5));
    let size = observe_fixture(&owned_objects(vec![overriding], None)).unwrap().size.unwrap();
    assert_eq!(
        (size.path.join("."), size.declared),
        ("spec.parameters.replicas".to_owned(), Some(5))
    );
}

#[test]
fn scaling_before_metadata_znode_is_reported() {
    let objects = pravega(include_str!("../../fixtures/pravega/scaled_before_record.yaml"), 3);
    let object = "ZookeeperCluster eph".to_owned();
    let reported = problems(&objects);
    assert!(
        reported.contains(&OperatorProblem::SizeNotApplied {
            object: object.clone(),
            declared: 5,
            replicas: 3
        }),
        "{reported:?}"
    );
    assert!(reported.contains(&OperatorProblem::RecordMissing { object: object.clone() }));
    assert!(reported.contains(&OperatorProblem::EphemeralData { object }));
}

#[test]
fn unexplained_unapplied_change_is_reported() {
    let object = || "ZookeeperCluster orders-zk".to_owned();
    let scaled = cluster(PRAVEGA_READY, |value| value["spec"]["replicas"] = json!(5));
    let change = UnappliedChange::Members { declared: 5, replicas: 3 };
    assert_eq!(
        problems(&owned_objects(vec![scaled], Some((PRAVEGA_SET, 3)))),
        [OperatorProblem::NotReconciled { object: object(), change }]
    );
    let upgraded = cluster(PRAVEGA_READY, |value| value["spec"]["image"]["tag"] = json!("0.2.16"));
    let image = |tag: &str| format!("local/pravega-zookeeper:{tag}");
    let change = UnappliedChange::Image { declared: image("0.2.16"), actual: image("0.2.15") };
    assert_eq!(
        problems(&owned_objects(vec![upgraded], Some((PRAVEGA_SET, 3)))),
        [OperatorProblem::NotReconciled { object: object(), change }]
    );
}

#[test]
fn unapplied_pod_fields_are_listed() {
    let fields_after = |change: &dyn Fn(&mut Value)| match &problems(&owned_objects(
        vec![cluster(PRAVEGA_READY, change)],
        Some((PRAVEGA_SET, 3)),
    ))[..]
    {
        [] => Vec::new(),
        [
            OperatorProblem::NotReconciled {
                change: UnappliedChange::PodTemplate { fields }, ..
            },
        ] => fields.clone(),
        other => panic!("{other:?}"),
    };
    assert_eq!(fields_after(&|_| {}), []);
    assert_eq!(
        fields_after(&|value| value["spec"]["pod"]["resources"]["requests"]["cpu"] = json!("70m")),
        [PodKey::Cpu]
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["pod"]["env"] =
            json!([{"name": "ZK_SERVER_HEAP", "value": "128"}])),
        [PodKey::HeapMb]
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["pod"]["nodeSelector"] = json!({"disk": "ssd"})),
        [PodKey::NodeSelector]
    );
    let several = |value: &mut Value| {
        value["spec"]["pod"]["labels"]["team"] = json!("orders");
        value["spec"]["pod"]["annotations"] = json!({"note": "x", "restartTime": "any"});
        value["spec"]["pod"]["tolerations"] = json!([{"key": "dedicated", "operator": "Exists"}]);
    };
    assert_eq!(fields_after(&several), [PodKey::Tolerations, PodKey::Labels, PodKey::Annotations]);
    // A field that was removed from the resource but is still in the template.
    let mut set: Value = serde_saphyr::from_str(PRAVEGA_SET).unwrap();
    set["spec"]["template"]["spec"]["nodeSelector"] = json!({"disk": "ssd"});
    let reported =
        problems(&owned_objects(vec![cluster(PRAVEGA_READY, |_| {})], Some((&set.to_string(), 3))));
    let change = UnappliedChange::PodTemplate { fields: vec![PodKey::NodeSelector] };
    assert_eq!(
        reported,
        [OperatorProblem::NotReconciled { object: "ZookeeperCluster orders-zk".into(), change }]
    );
}

#[test]
fn pravega_skips_acls_unless_fork_enables_them() {
    let startup = |change: &dyn Fn(&mut Value)| {
        observe_fixture(&owned_objects(
            vec![cluster(PRAVEGA_READY, change)],
            Some((PRAVEGA_SET, 3)),
        ))
        .unwrap()
        .startup
    };
    let config = |config: Value| startup(&|value| value["spec"]["config"] = config.clone());
    let fork = startup(&|value| {
        value["spec"]["config"] = json!({"skipACL": "no"});
        value["status"]["conditions"] = json!([]);
    });
    let both = json!({"admin.snapshot.enabled": "false", "admin.restore.enabled": "false"});
    for (actual, skipped, snapshots_open) in [
        (startup(&|_| {}), true, true),
        (config(json!({"additionalConfig": {"skipACL": "no"}})), true, true),
        (config(json!({"additionalConfig": both})), true, false),
        (config(json!({"skipACL": "yes"})), true, false),
        (config(json!({"skipACL": "no"})), true, false),
        (fork, false, false),
    ] {
        assert_eq!(
            (actual.acls_skipped, actual.snapshots_open),
            (skipped.then_some(SkippedBy::Operator), snapshots_open)
        );
    }
    let platform = owned_objects(
        vec![middleware(SAOLA_READY, |_| {}), cluster(SAOLA_CLUSTER, |_| {})],
        Some((SAOLA_SET, 3)),
    );
    assert_eq!(observe_fixture(&platform).unwrap().startup.acls_skipped, Some(SkippedBy::Operator));
}

#[test]
fn ignored_budget_and_settings_are_reported() {
    let mut objects = owned_objects(
        vec![cluster(PRAVEGA_READY, |value| value["spec"]["maxUnavailableReplicas"] = json!(2))],
        Some((PRAVEGA_SET, 3)),
    );
    objects.related.max_unavailable = Some("1".into());
    assert_eq!(
        problems(&objects),
        [OperatorProblem::BudgetIgnored { declared: 2, actual: "1".into() }]
    );
    let extra = cluster(PRAVEGA_READY, |value| {
        value["spec"]["config"]["additionalConfig"] =
            json!({"tickTime": "3000", "serverCnxnFactory": "x"});
    });
    let keys = vec!["tickTime".to_owned()];
    let object = "ZookeeperCluster orders-zk".into();
    assert_eq!(
        problems(&owned_objects(vec![extra], Some((PRAVEGA_SET, 3)))),
        [OperatorProblem::SettingsOverridden { object, keys }]
    );
}

#[test]
fn ignored_volume_size_is_reported() {
    let mut objects = owned_objects(
        vec![cluster(PRAVEGA_READY, |value| {
            value["spec"]["persistence"]["spec"]["resources"]["requests"]["storage"] = json!("2Gi");
        })],
        Some((PRAVEGA_SET, 3)),
    );
    let claim = json!({
        "metadata": {"name": "data-orders-zk-0"},
        "spec": {"resources": {"requests": {"storage": "1Gi"}}},
    });
    objects.sets[0].claims = vec![Arc::new(serde_json::from_value(claim).unwrap())];
    assert_eq!(
        problems(&objects),
        [OperatorProblem::VolumeSizeIgnored { declared: "2Gi".into(), actual: "1Gi".into() }]
    );
}

#[test]
fn same_volume_size_in_other_unit_is_not_reported() {
    let owner = cluster(PRAVEGA_READY, |value| {
        value["spec"]["persistence"]["spec"]["resources"]["requests"]["storage"] = json!("1024Mi")
    });
    let mut objects = owned_objects(vec![owner], Some((PRAVEGA_SET, 3)));
    let claim = json!({
        "metadata": {"name": "data-orders-zk-0"},
        "spec": {"resources": {"requests": {"storage": "1Gi"}}},
    });
    objects.sets[0].claims = vec![Arc::new(serde_json::from_value(claim).unwrap())];
    assert!(problems(&objects).is_empty());
}

/// Builds a `Middleware` with its `ZookeeperCluster` and StatefulSet.
fn chain(parent: impl FnOnce(&mut Value), child: impl FnOnce(&mut Value)) -> EnsembleObjects {
    owned_objects(
        vec![middleware(SAOLA_READY, parent), cluster(SAOLA_CLUSTER, child)],
        Some((SAOLA_SET, 3)),
    )
}

#[test]
fn drift_from_middleware_reports_both_values() {
    let fields_after = |change: &dyn Fn(&mut Value)| {
        let reported = problems(&chain(|_| {}, change));
        let edited = reported.into_iter().find_map(|problem| match problem {
            OperatorProblem::Drifted { object, parent, fields } => Some((object, parent, fields)),
            _ => None,
        });
        edited.map(|(object, parent, fields)| {
            assert_eq!(
                (object.as_str(), parent.as_str()),
                ("ZookeeperCluster orders", "Middleware orders")
            );
            fields
                .into_iter()
                .map(|f| format!("{} {} {}", f.field, f.declared, f.actual))
                .collect::<Vec<_>>()
                .join(", ")
        })
    };
    assert_eq!(fields_after(&|_| {}), None);
    assert_eq!(
        fields_after(&|value| value["spec"]["replicas"] = json!(5)).as_deref(),
        Some("replicas 3 5")
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["config"]["syncLimit"] = json!(9)).as_deref(),
        Some("config.syncLimit 5 9")
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["image"]["tag"] = json!("3.9.4")).as_deref(),
        Some("image.tag 3.7.2 3.9.4")
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["image"]["tag"] = json!("3.7.2-2")),
        None,
        "another build of the same version"
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["pod"]["resources"]["requests"]["cpu"] = json!("1"))
            .as_deref(),
        Some("cpu 50m 1")
    );
    assert_eq!(
        fields_after(&|value| value["spec"]["sasl"] = Value::Null),
        None,
        "the operator drops this field on every write"
    );
    let propagating = problems(&chain(
        |value| value["status"]["observedGeneration"] = json!(8),
        |value| value["spec"]["replicas"] = json!(5),
    ));
    assert!(
        !propagating.iter().any(|problem| matches!(problem, OperatorProblem::Drifted { .. })),
        "{propagating:?}"
    );
}

#[test]
fn middleware_reports_missing_package_and_restart_flag() {
    let mut objects = chain(|_| {}, |_| {});
    objects.related.missing_package = Some("zookeeper-1.3.1-1.0.1".into());
    let object = || "Middleware orders".to_owned();
    assert_eq!(
        problems(&objects),
        [OperatorProblem::PackageGone {
            object: object(),
            package: "zookeeper-1.3.1-1.0.1".into()
        }]
    );
    let restarting =
        chain(|value| value["spec"]["parameters"]["triggerRollingRestart"] = json!(true), |_| {});
    assert_eq!(
        problems(&restarting),
        [OperatorProblem::RestartsAtEveryChange { object: object() }]
    );
    let cleared =
        chain(|value| value["spec"]["parameters"]["triggerRollingRestart"] = json!(false), |_| {});
    assert_eq!(problems(&cleared), []);
}

#[test]
fn recreated_cluster_reports_stale_metadata_znode() {
    let recreated = chain(
        |_| {},
        |value| {
            value["metadata"]["uid"] = json!("another");
            value["status"] = json!({
                "replicas": 3,
                "readyReplicas": 3,
                "conditions": [{"type": "PodsReady", "status": "False"}],
            });
        },
    );
    assert_eq!(
        problems(&recreated),
        [OperatorProblem::RecordConflict { object: "ZookeeperCluster orders".into() }]
    );
}

#[test]
fn stale_metadata_znode_differs_from_missing_one() {
    let stuck =
        problems(&pravega(include_str!("../../fixtures/pravega/record_in_the_way.yaml"), 3));
    assert!(
        stuck.contains(&OperatorProblem::RecordConflict {
            object: "ZookeeperCluster keep-zk".into()
        }),
        "{stuck:?}"
    );
    let creating = problems(&pravega(include_str!("../../fixtures/pravega/creating.yaml"), 3));
    assert_eq!(
        creating,
        [OperatorProblem::RecordMissing { object: "ZookeeperCluster orders-zk".into() }]
    );
}

#[test]
fn failed_upgrade_differs_from_running_one() {
    let in_progress = problems(&pravega(include_str!("../../fixtures/pravega/upgrading.yaml"), 3));
    assert!(
        matches!(&in_progress[..], [OperatorProblem::Upgrading { to: Some(_), .. }, ..]),
        "{in_progress:?}"
    );
    let failed = problems(&pravega(include_str!("../../fixtures/pravega/upgrade_failed.yaml"), 1));
    let reason = "UpgradeFailed: progress deadline exceeded".to_owned();
    assert!(
        failed.contains(&OperatorProblem::UpgradeFailed {
            object: "ZookeeperCluster upg".into(),
            reason
        }),
        "{failed:?}"
    );
}

#[test]
fn opensaola_refusal_includes_its_message() {
    let reported = problems(&owned_objects(
        vec![middleware(include_str!("../../fixtures/opensaola/refused.yaml"), |_| {})],
        None,
    ));
    assert!(
        matches!(
            &reported[..],
            [OperatorProblem::Refused { reason, .. }, OperatorProblem::NoStatefulSet { .. }] if reason.contains("replicas")
        ),
        "{reported:?}"
    );
}

#[test]
fn update_to_missing_package_is_stuck() {
    let reported = problems(&owned_objects(
        vec![middleware(include_str!("../../fixtures/opensaola/update_stuck.yaml"), |_| {})],
        None,
    ));
    assert!(
        reported.iter().any(|problem| matches!(problem, OperatorProblem::UpdateStuck { .. })),
        "{reported:?}"
    );
}

#[test]
fn default_password_is_reported_but_not_cached() {
    let exposed =
        cluster(SAOLA_CLUSTER, |value| value["spec"]["sasl"]["password"] = json!("Hc@Cloud01"));
    assert!(!format!("{:?}", exposed.body).contains("Hc@Cloud01"));
    let reported = problems(&owned_objects(vec![exposed], Some((SAOLA_SET, 3))));
    assert_eq!(
        reported,
        [OperatorProblem::DefaultPassword {
            object: "ZookeeperCluster orders".into(),
            grants_access: None
        }]
    );
}

#[test]
fn stuck_deletion_reports_finalizer() {
    let deleting = cluster(PRAVEGA_READY, |value| {
        value["metadata"]["deletionTimestamp"] = json!("2026-11-23T12:00:00Z")
    });
    let mut objects = owned_objects(vec![deleting], Some((PRAVEGA_SET, 3)));
    assert_eq!(problems(&objects), []);
    objects.sets[0].pods = plain().sets.remove(0).pods;
    let finalizer = "cleanUpZookeeperPVC".to_owned();
    assert_eq!(
        problems(&objects),
        [OperatorProblem::DeletionHangs { object: "ZookeeperCluster orders-zk".into(), finalizer }]
    );
}

#[test]
fn fork_conditions_are_parsed() {
    let fork = cluster(PRAVEGA_READY, |value| {
        value["status"]["k8sConditions"] =
            json!([{"type": "Error", "status": "True", "reason": "NoSpace", "message": "disk"}]);
        value["status"]["conditions"] = json!([{
            "name": "orders-zk-0",
            "type": "leader",
            "status": "Running",
            "instanceIP": "10.0.0.1",
        }]);
        value["status"]["phase"] = json!("Running");
    });
    let ensemble = observe_fixture(&owned_objects(vec![fork], Some((PRAVEGA_SET, 3)))).unwrap();
    assert_eq!(ensemble.chain[0].summary.as_deref(), Some("Running"));
    assert!(
        matches!(
            &ensemble.operator_problems[..],
            [(OperatorProblem::Failing { reason, .. }, _)] if reason == "NoSpace: disk"
        ),
        "{:?}",
        ensemble.operator_problems
    );
}

#[test]
fn stopped_stackable_cluster_keeps_member_count() {
    let zk = |stopped: bool| {
        let spec = json!({
            "clusterOperation": {"stopped": stopped},
            "servers": {"roleGroups": {"default": {"replicas": 3}}},
        });
        let zk = json!({
            "metadata": {
                "name": "zk-metrics",
                "namespace": "prod",
                "uid": "s",
                "resourceVersion": "3",
            },
            "spec": spec,
        });
        let owner =
            owner::<crate::custom::Stackable>(DriverKind::Stackable, &zk.to_string(), |_| {});
        observe_fixture(&owned_objects(
            vec![owner],
            Some((PRAVEGA_SET, if stopped { 0 } else { 3 })),
        ))
        .unwrap()
    };
    let stopped = zk(true);
    assert_eq!(
        stopped.stopped.map(|stopped| (stopped.members, stopped.is_recorded)),
        Some((3, true))
    );
    assert_eq!(zk(false).stopped, None);
    let pravega = observe_fixture(&owned_objects(
        vec![cluster(PRAVEGA_READY, |_| {})],
        Some((PRAVEGA_SET, 0)),
    ))
    .unwrap();
    assert_eq!(pravega.stopped, None, "an operator's StatefulSet at zero replicas is an accident");
}

#[test]
fn stackable_role_groups_form_one_ensemble() {
    let zk = json!({
        "metadata": {"name": "zk-metrics", "namespace": "prod", "uid": "s", "resourceVersion": "3"},
        "spec": {
            "servers": {"roleGroups": {"default": {"replicas": 2}, "remote": {"replicas": 1}}},
        },
        "status": {
            "conditions": [{
                "type": "Available",
                "status": "True",
                "message": "all roles are available",
            }],
        },
    });
    let owner = owner::<crate::custom::Stackable>(DriverKind::Stackable, &zk.to_string(), |_| {});
    let mut objects = owned_objects(vec![owner], Some((PRAVEGA_SET, 2)));
    let mut second: StatefulSet = (*objects.sets[0].stateful_set).clone();
    second.metadata.name = Some("zk-metrics-server-remote".into());
    let spec = second.spec.as_mut().unwrap();
    spec.replicas = Some(1);
    let offset = json!([{"name": "MYID_OFFSET", "value": "10"}]);
    spec.template.spec.as_mut().unwrap().containers[0].env =
        serde_json::from_value(offset).unwrap();
    objects.sets.push(StatefulSetObjects {
        stateful_set: second.into(),
        pods: vec![],
        claims: vec![],
        services: vec![],
        pod_services: vec![],
        shared_services: vec![],
        events: vec![],
    });
    let ensemble = observe_fixture(&objects).unwrap();
    assert_eq!((ensemble.driver, ensemble.replicas), (DriverKind::Stackable, 3));
    let members: Vec<_> =
        ensemble.members.iter().map(|member| (member.myid, member.pod.as_str())).collect();
    assert_eq!(
        members,
        [(1, "orders-zk-0"), (2, "orders-zk-1"), (10, "zk-metrics-server-remote-0")]
    );
    assert_eq!(ensemble.size.unwrap().declared, None, "two role groups have no single size");
}

#[test]
fn unapplied_ephemeral_scaling_reports_lost_metadata() {
    let scaled = cluster(PRAVEGA_READY, |value| {
        value["spec"]["replicas"] = json!(5);
        value["spec"]["storageType"] = json!("Ephemeral");
    });
    let lost = OperatorProblem::RecordLost {
        object: "ZookeeperCluster orders-zk".into(),
        declared: 5,
        replicas: 3,
    };
    let reported = problems(&owned_objects(vec![scaled], Some((PRAVEGA_SET, 3))));
    assert!(reported.contains(&lost), "{reported:?}");
    assert!(
        !reported.iter().any(|problem| matches!(problem, OperatorProblem::NotReconciled { .. })),
        "reported only once"
    );
}

#[test]
fn finalizer_is_stale_when_volumes_are_retained() {
    let stale = |storage: &str, policy: &str| {
        let owner = cluster(PRAVEGA_READY, |value| {
            value["spec"]["storageType"] = json!(storage);
            value["spec"]["persistence"]["reclaimPolicy"] = json!(policy);
        });
        driver(owner.driver).stale_finalizer(&owner)
    };
    assert_eq!(stale("persistence", "Retain"), Some("cleanUpZookeeperPVC".into()));
    assert_eq!(stale("persistence", "Delete"), None, "the operator handles it");
    assert_eq!(stale("ephemeral", "Retain"), None, "the operator handles it for ephemeral storage");
}

#[test]
fn update_strategy_determines_rollout_hold() {
    let hold = |strategy: Value| {
        let mut value: Value = serde_saphyr::from_str(PRAVEGA_SET).unwrap();
        value["spec"]["updateStrategy"] = strategy;
        let set = serde_json::to_string(&value).unwrap();
        let objects = owned_objects(vec![cluster(PRAVEGA_READY, |_| {})], Some((&set, 3)));
        observe_fixture(&objects).unwrap().rollout_blocker
    };
    assert_eq!(hold(json!({"type": "RollingUpdate"})), None);
    assert_eq!(
        hold(
            json!({"type": "RollingUpdate", "rollingUpdate": {"partition": 0, "maxUnavailable": 1}})
        ),
        None
    );
    assert_eq!(hold(json!({"type": "OnDelete"})), Some(RolloutBlocker::OnDelete));
    assert_eq!(
        hold(json!({"rollingUpdate": {"partition": 2}})),
        Some(RolloutBlocker::Partition { from: 2 })
    );
    assert_eq!(
        hold(json!({"rollingUpdate": {"maxUnavailable": "50%"}})),
        Some(RolloutBlocker::Parallel { at_once: "50%".into() })
    );
}

#[test]
fn rollout_without_readiness_probe_is_flagged() {
    let hold = |replicas: i32, change: fn(&mut Value)| {
        let mut value: Value = serde_saphyr::from_str(PRAVEGA_SET).unwrap();
        value["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = Value::Null;
        change(&mut value["spec"]);
        let set = serde_json::to_string(&value).unwrap();
        observe_fixture(&owned_objects(
            vec![cluster(PRAVEGA_READY, |_| {})],
            Some((&set, replicas)),
        ))
        .unwrap()
        .rollout_blocker
    };
    assert_eq!(hold(3, |_| {}), Some(RolloutBlocker::NoReadinessProbe));
    assert_eq!(
        hold(3, |spec| spec["minReadySeconds"] = json!(30)),
        None,
        "minReadySeconds delays the rollout"
    );
    assert_eq!(hold(1, |_| {}), None, "there is no next pod");
}
