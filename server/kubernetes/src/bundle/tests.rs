//! Tests the bundle as parsed by the Kubernetes types, and as shown for review.

use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use menagerie_model::actions::create::VolumePolicy;

use super::*;
use crate::{driver, prune::Watched as _};

fn name() -> EnsembleName {
    EnsembleName::new("alpha", "prod", "zk-new")
}

pub(super) fn spec() -> CreateSpec {
    CreateSpec {
        driver: Default::default(),
        members: 3,
        version: "3.9.4".into(),
        image: "docker.io/library/zookeeper:3.9.4".into(),
        cpu: "250m".into(),
        memory: "512Mi".into(),
        heap_mb: 256,
        storage: "1Gi".into(),
        storage_class: None,
        volumes: Default::default(),
        pods: vec![],
        package: None,
        network_policy: true,
        reuses_volumes: false,
        observers: 0,
        settings: Vec::new(),
        security: Default::default(),
    }
}

fn stateful_set() -> StatefulSet {
    let objects = build_objects(&name(), &spec(), &Target::default());
    serde_json::from_value(objects.last().unwrap().value.clone()).unwrap()
}

#[test]
fn argo_cd_neither_prunes_nor_reports_any_object_or_claim() {
    let objects = build_objects(&name(), &spec(), &Target::default());
    let claim = &objects.last().unwrap().value["spec"]["volumeClaimTemplates"][0];
    for object in objects.iter().map(|object| &object.value).chain([claim]) {
        let annotations = &object["metadata"]["annotations"];
        assert_eq!(
            annotations["argocd.argoproj.io/sync-options"], "Prune=false,Delete=false",
            "{object}"
        );
        assert_eq!(
            annotations["argocd.argoproj.io/compare-options"], "IgnoreExtraneous",
            "{object}"
        );
    }
}

#[test]
fn review_lists_objects_in_order_without_secrets() {
    let writes = writes(&name(), &spec(), &Target { creates_namespace: true, ..Target::default() });
    let objects: Vec<_> = writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(
        objects,
        [
            "Namespace prod",
            "Secret prod/zk-new-super",
            "ConfigMap prod/zk-new-start",
            "Service prod/zk-new-headless",
            "Service prod/zk-new-client",
            "PodDisruptionBudget prod/zk-new",
            "NetworkPolicy prod/zk-new",
            "StatefulSet prod/zk-new",
        ]
    );
    let lines: Vec<_> = writes[1].lines.iter().map(|line| format!("{line:?}")).collect();
    assert!(lines.iter().any(|line| line.contains("generated on creation")), "{lines:?}");
}

#[test]
fn review_is_valid_yaml() {
    let writes = writes(&name(), &spec(), &Target::default());
    let text: Vec<_> = writes[4]
        .lines
        .iter()
        .map(|line| match line {
            DiffLine::Added(text) | DiffLine::Same(text) | DiffLine::Removed(text) => text.as_str(),
        })
        .collect();
    let budget: PodDisruptionBudget = serde_saphyr::from_str(&text.join("\n")).unwrap();
    assert_eq!(budget.metadata.name.as_deref(), Some("zk-new"));
    assert!(text.contains(&"  maxUnavailable: 1"), "{text:#?}");
}

#[test]
fn bundle_is_recognised_as_managed_by_menagerie() {
    let mut set = stateful_set().pruned();
    set.metadata.uid = Some("u".into());
    set.metadata.resource_version = Some("1".into());
    let set = driver::StatefulSetObjects {
        stateful_set: set.into(),
        pods: vec![],
        claims: vec![],
        services: vec![],
        pod_services: vec![],
        shared_services: vec![],
        events: vec![],
    };
    let objects = driver::EnsembleObjects {
        name: "zk-new".into(),
        owners: vec![],
        related: driver::RelatedObjects::default(),
        is_confirmed: false,
        sets: vec![set],
    };
    let observed = driver::observe("alpha", &objects, Timestamp::from_ms(0)).unwrap();
    assert_eq!(observed.scaling, ScalingMethod::Menagerie);
    assert_eq!(observed.super_secret.as_deref(), Some("zk-new-super"));
    assert_eq!(
        (observed.replicas, observed.client_port, observed.admin_port),
        (3, 2181, Some(8080))
    );
}

#[test]
fn all_released_bundle_versions_are_recognised() {
    let meta = |version: &str| {
        let mut meta = stateful_set().metadata;
        meta.annotations.as_mut().unwrap().insert(mark::BUNDLE.into(), version.into());
        meta
    };
    assert_eq!(
        ["1", "2", "3"].map(|version| mark::is_managed(&meta(version))),
        [true, true, false]
    );
    assert!(mark::is_managed(&stateful_set().metadata), "the current version is recognised");
}

#[test]
fn probes_use_the_ports_of_probes_java() {
    let container = stateful_set().spec.unwrap().template.spec.unwrap().containers.remove(0);
    let ports = container.ports.unwrap();
    let source = include_str!("Probes.java");
    for (probe, port) in [
        (container.startup_probe, "alive"),
        (container.readiness_probe, "serving"),
        (container.liveness_probe, "alive"),
    ] {
        assert_eq!(probe.unwrap().http_get.unwrap().port, IntOrString::String(port.into()));
        let number =
            ports.iter().find(|entry| entry.name.as_deref() == Some(port)).unwrap().container_port;
        assert!(source.contains(&format!("{}_PORT = {number};", port.to_uppercase())), "{port}");
    }
}

#[test]
fn admin_snapshot_and_restore_are_disabled() {
    let settings =
        build_objects(&name(), &spec(), &Target::default())[0].value["data"]["zoo.cfg"].clone();
    for line in ["admin.snapshot.enabled=false", "admin.restore.enabled=false"] {
        assert!(settings.as_str().unwrap().lines().any(|setting| setting == line), "{line}");
    }
}

#[test]
fn network_policy_can_be_omitted() {
    let policy_count = |network_policy| {
        let objects =
            build_objects(&name(), &CreateSpec { network_policy, ..spec() }, &Target::default());
        objects.iter().filter(|object| object.resource.kind == "NetworkPolicy").count()
    };
    assert_eq!([true, false].map(policy_count), [1, 0]);
}

#[test]
fn pods_get_the_digest_but_not_the_password() {
    let text = serde_json::to_string(&stateful_set()).unwrap();
    assert!(text.contains(r#""key":"digest""#));
    assert!(!text.contains("password"));
}

#[test]
fn selectors_match_member_labels() {
    let set = stateful_set();
    let labels = set.spec.unwrap().template.metadata.unwrap().labels.unwrap();
    for object in build_objects(&name(), &spec(), &Target::default()) {
        let selector = object
            .value
            .pointer("/spec/selector/matchLabels")
            .or(object.value.pointer("/spec/selector"));
        for (key, value) in selector.and_then(Value::as_object).into_iter().flatten() {
            assert_eq!(
                labels.get(key).map(String::as_str),
                value.as_str(),
                "{} of {}",
                key,
                object.display_name()
            );
        }
    }
}

#[test]
fn storage_class_is_set_only_if_chosen() {
    let class = |spec: &CreateSpec| {
        let object = build_objects(&name(), spec, &Target::default()).pop().unwrap();
        object.value.pointer("/spec/volumeClaimTemplates/0/spec/storageClassName").cloned()
    };
    assert_eq!(class(&spec()), None);
    assert_eq!(
        class(&CreateSpec { storage_class: Some("fast".into()), ..spec() }),
        Some(json!("fast"))
    );
}

#[test]
fn volume_policy_is_set_for_each_driver() {
    let value_at = |spec: CreateSpec, path: &str| {
        build_objects(&name(), &spec, &Target::default())
            .iter()
            .rev()
            .find_map(|object| object.value.pointer(path).cloned())
    };
    let retention = |volumes| {
        value_at(CreateSpec { volumes, ..spec() }, "/spec/persistentVolumeClaimRetentionPolicy")
    };
    assert_eq!(
        retention(VolumePolicy::Retain),
        Some(json!({"whenDeleted": "Retain", "whenScaled": "Retain"}))
    );
    assert_eq!(
        retention(VolumePolicy::Delete),
        Some(json!({"whenDeleted": "Delete", "whenScaled": "Retain"})),
        "scaling keeps every volume"
    );
    let pravega = |volumes, path: &str| {
        value_at(CreateSpec { driver: DriverKind::Pravega, volumes, ..spec() }, path)
    };
    assert_eq!(
        pravega(VolumePolicy::Delete, "/spec/persistence/reclaimPolicy"),
        Some(json!("Delete"))
    );
    assert_eq!(pravega(VolumePolicy::Ephemeral, "/spec/storageType"), Some(json!("ephemeral")));
    assert_eq!(
        pravega(VolumePolicy::Ephemeral, "/spec/ephemeral/emptydirvolumesource/sizeLimit"),
        Some(json!("1Gi"))
    );
    assert_eq!(
        pravega(VolumePolicy::Ephemeral, "/spec/persistence"),
        None,
        "the operator prefers persistence if both are set"
    );
    let platform = |volumes| {
        value_at(
            CreateSpec { volumes, ..opensaola_spec() },
            "/spec/parameters/persistence/reclaimPolicy",
        )
    };
    assert_eq!(
        [VolumePolicy::Retain, VolumePolicy::Delete].map(platform),
        [Some(json!("Retain")), Some(json!("Delete"))]
    );
}

fn opensaola_spec() -> CreateSpec {
    CreateSpec {
        driver: DriverKind::OpenSaola,
        version: "3.7.2".into(),
        image: "registry:443/middleware/zookeeper:3.7.2".into(),
        storage_class: Some("standard".into()),
        package: Some(menagerie_model::actions::create::platform::Package {
            name: "zookeeper-1.3.1".into(),
            version: "1.3.1".into(),
            operator: "zookeeper-operator-standard".into(),
        }),
        ..spec()
    }
}

#[test]
fn middleware_sets_package_and_resources() {
    let object = build_objects(&name(), &opensaola_spec(), &Target::default()).remove(0);
    let text = |path: &str| object.value.pointer(path).and_then(Value::as_str).unwrap_or_default();
    assert_eq!(text("/metadata/labels/middleware.cn~1packagename"), "zookeeper-1.3.1");
    assert_eq!(text("/spec/operatorBaseline/name"), "zookeeper-operator-standard");
    assert_eq!(text("/spec/necessary/repository"), "registry:443/middleware");
    let zookeeper = object.value.pointer("/spec/necessary/resource/zookeeper").unwrap();
    assert_eq!(
        *zookeeper,
        json!({
            "replicas": 3,
            "requests": {"cpu": "250m", "memory": "512Mi"},
            "limits": {"cpu": "1", "memory": "512Mi"},
            "volume": {"size": "1Gi", "storageClass": "standard"},
        })
    );
}

#[test]
fn middleware_password_is_not_in_the_review() {
    let password = |object: &BundleObject| {
        object
            .value
            .pointer("/spec/parameters/sasl/password")
            .and_then(Value::as_str)
            .unwrap()
            .to_owned()
    };
    let mut object = build_objects(&name(), &opensaola_spec(), &Target::default()).remove(0);
    let placeholder = password(&object);
    opensaola::set_random_password(&mut object);
    assert!(password(&object).len() == 32 && password(&object) != placeholder);
    let review = format!("{:?}", writes(&name(), &opensaola_spec(), &Target::default()));
    assert!(
        review.contains("generated on creation") && !review.contains(&password(&object)),
        "{review}"
    );
}

#[test]
fn pod_settings_are_applied_for_each_driver() {
    use menagerie_model::actions::pod_template::{PodChange, PodKey};
    let set = |key, after: &str| PodChange { key, before: None, after: Some(after.to_owned()) };
    let pods = vec![
        set(PodKey::NodeSelector, "disk=ssd"),
        set(PodKey::Tolerations, "dedicated=zk:NoSchedule"),
        set(PodKey::AntiAffinity, "required_hostname"),
        set(PodKey::Labels, "team=orders"),
    ];
    let object = |driver| {
        build_objects(
            &name(),
            &CreateSpec { driver, pods: pods.clone(), ..spec() },
            &Target::default(),
        )
        .pop()
        .unwrap()
        .value
    };
    let required = "requiredDuringSchedulingIgnoredDuringExecution";
    let set_spec = object(DriverKind::StatefulSet)["spec"].take();
    let template = &set_spec["template"];
    let pod = &set_spec["template"]["spec"];
    assert_eq!(
        (&pod["nodeSelector"], &template["metadata"]["labels"]["team"]),
        (&json!({"disk": "ssd"}), &json!("orders"))
    );
    assert_eq!(
        template["metadata"]["labels"][mark::MANAGED_BY],
        json!(mark::MANAGER),
        "existing labels are kept"
    );
    let anti_affinity = &pod["affinity"]["podAntiAffinity"];
    assert_eq!(
        (anti_affinity.as_object().unwrap().len(), &anti_affinity[required][0]["topologyKey"]),
        (1, &json!("kubernetes.io/hostname"))
    );
    assert_eq!(pod["containers"][0]["name"], json!("zookeeper"));
    let pravega = object(DriverKind::Pravega)["spec"]["pod"].take();
    assert_eq!(
        (&pravega["labels"], &pravega["env"][0]["name"]),
        (&json!({"team": "orders"}), &json!("ZK_SERVER_HEAP"))
    );
    assert_eq!(
        pravega["affinity"]["podAntiAffinity"][required][0]["labelSelector"]["matchLabels"],
        json!({"app": "zk-new"})
    );
    let group = object(DriverKind::Stackable)["spec"]["servers"]["roleGroups"]["default"].take();
    assert_eq!(
        (&group["config"]["affinity"]["nodeSelector"], &group["replicas"]),
        (&json!({"disk": "ssd"}), &json!(3))
    );
    assert_eq!(group["podOverrides"]["spec"]["tolerations"][0]["key"], json!("dedicated"));
}

#[test]
fn apply_uses_strict_field_validation() {
    for dry_run in [true, false] {
        let params = apply::params(dry_run);
        assert!(
            matches!(params.field_validation, Some(kube::api::ValidationDirective::Strict))
                && params.dry_run == dry_run,
            "{params:?}"
        );
    }
}

#[test]
fn pravega_grace_period_outlasts_stop_hook() {
    let object =
        |spec: &CreateSpec| build_objects(&name(), spec, &Target::default()).remove(0).value;
    let pravega = object(&CreateSpec { driver: DriverKind::Pravega, ..spec() });
    assert_eq!(pravega.pointer("/spec/pod/terminationGracePeriodSeconds"), Some(&json!(90)));
    assert_eq!(
        object(&opensaola_spec()).pointer("/spec/parameters/pod/terminationGracePeriodSeconds"),
        Some(&json!(90))
    );
}

#[test]
fn pravega_members_get_short_dns_cache_and_election_backoff() {
    let object = build_objects(
        &name(),
        &CreateSpec { driver: DriverKind::Pravega, ..spec() },
        &Target::default(),
    )
    .pop()
    .unwrap()
    .value;
    let variable = &object["spec"]["pod"]["env"][1];
    assert_eq!(variable["name"], "SERVER_JVMFLAGS");
    let flags = variable["value"].as_str().unwrap();
    assert!(
        flags.contains("inetaddr.ttl=2") && flags.contains("maxNotificationInterval=1600"),
        "{flags}"
    );
}
