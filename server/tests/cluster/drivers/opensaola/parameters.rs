//! The package's version, pod parameters and monitoring objects, checked on the pods with kubectl.

use menagerie_model::{
    actions::create::VersionOffer, kubernetes::object::Presence, operations::FailureReason,
};
use menagerie_view::ensemble::manifest::ManifestQuery;

use super::*;
use crate::{
    actions::pod_template,
    support::{
        environment::cluster_client,
        installed::{install_kind, kubectl},
        kazoo::kazoo,
    },
};

#[tokio::test(flavor = "multi_thread")]
async fn parameters_and_versions_reach_the_pods_and_a_failed_upgrade_is_repaired() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let offering = async |image: &str| {
        let mut config = server_config(&database.url(), &ensemble);
        config.versions.push(VersionOffer {
            version: "3.7.1".into(),
            image: image.into(),
            driver: DriverKind::OpenSaola,
        });
        TestServer::start(config).await
    };
    let run = async |services: &Services, intent| {
        wait_for_end(services, &start_operation(services, &name, intent).await.unwrap(), 400).await
    };
    let upgrade = |version: &str| Intent::Upgrade { version: version.into(), image: String::new() };

    let server = offering("saola.local/missing/zookeeper:3.7.1-2").await;
    let services = &server.app.services;
    create(services, &ensemble).await;
    let address = ensemble.client_address().await;
    kazoo(&address, "/kept", &["zk.create(root, b'yes')"]).await;
    for kind in ["ServiceMonitor", "PrometheusRule"] {
        install_kind("monitoring.coreos.com", kind);
    }
    check_pod_parameters(services, &ensemble).await;
    check_monitoring(services, &ensemble).await;
    let failed = run(services, upgrade("3.7.1")).await;
    assert!(
        matches!(failed.failure, Some(FailureReason::ImageNotPulled { .. })),
        "{}",
        describe_operation(&failed)
    );
    assert_succeeded(&run(services, Intent::Repair).await);
    drop(server);

    let server = offering("saola.local/middleware/zookeeper:3.7.1-2").await;
    wait_until_healthy(&server.app.services, &name).await;
    for (version, tag) in [("3.7.1", ":3.7.1-2"), ("3.7.2", ":3.7.2")] {
        assert_succeeded(&run(&server.app.services, upgrade(version)).await);
        assert_eq!(
            kubectl(
                &name.namespace,
                &["get", "pods", "-o", "jsonpath={.items[*].spec.containers[0].image}"]
            )
            .matches(tag)
            .count(),
            3
        );
    }
    assert_eq!(kazoo(&address, "/kept", &["result = zk.get(root)[0].decode()"]).await, "yes");
}

#[tokio::test(flavor = "multi_thread")]
async fn change_that_opensaola_cannot_apply_fails_with_its_message() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    create(services, &ensemble).await;
    let pods = ensemble.pod_uids().await;
    deny_cpu_limit(&ensemble.namespace, "1500m");

    let id = pod_template::start_template_change(
        services,
        &ensemble.name(),
        &pod_form(&[(PodKey::CpuLimit, "1.5")]),
    )
    .await;
    let failed = wait_for_end(services, &id, 60).await;
    let Some(FailureReason::OwnerIdle { problem: OperatorProblem::Refused { reason, .. } }) =
        &failed.failure
    else {
        panic!("{}", describe_operation(&failed))
    };
    assert!(reason.contains("too much CPU"), "{reason}");
    assert_eq!(ensemble.pod_uids().await, pods);
    kubectl(
        "default",
        &[
            "delete",
            "validatingadmissionpolicy,validatingadmissionpolicybinding",
            &ensemble.namespace,
        ],
    );
}

/// Adds an admission policy that accepts the `Middleware`, but not the `ZookeeperCluster` that
/// OpenSaola makes of it.
fn deny_cpu_limit(namespace: &str, limit: &str) {
    let object = |kind, spec| {
        json!({
            "apiVersion": "admissionregistration.k8s.io/v1",
            "kind": kind,
            "metadata": {"name": namespace},
            "spec": spec,
        })
    };
    let rule = json!({
        "apiGroups": ["zookeeper.pravega.io"],
        "apiVersions": ["*"],
        "operations": ["UPDATE"],
        "resources": ["zookeeperclusters"],
    });
    let policy = json!({
        "matchConstraints": {
            "resourceRules": [rule],
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        },
        "validations": [{
            "expression": format!(
                "object.spec.?pod.?resources.?limits.?cpu.orValue('') != '{limit}'",
            ),
            "message": "too much CPU",
        }],
    });
    let binding = json!({"policyName": namespace, "validationActions": ["Deny"]});
    let items = [
        object("ValidatingAdmissionPolicy", policy),
        object("ValidatingAdmissionPolicyBinding", binding),
    ];
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())
        .unwrap();
    kubectl("default", &["apply", "-f", file.path().to_str().unwrap()]);
    // The API server loads the policy in the background.
    let patch = json!({"spec": {"pod": {"resources": {"limits": {"cpu": limit}}}}}).to_string();
    let is_denied = |_| {
        let arguments = [
            "-n",
            namespace,
            "patch",
            "zookeepercluster/zk",
            "--dry-run=server",
            "--type=merge",
            "-p",
            &patch,
        ];
        String::from_utf8_lossy(&cluster_client("kubectl").args(arguments).output().unwrap().stderr)
            .contains("too much CPU")
    };
    assert!((0..300).any(is_denied), "the policy never took effect");
}

async fn check_pod_parameters(services: &Services, ensemble: &TestEnsemble) {
    let change = async |fields: &[(PodKey, &str)]| {
        let id = pod_template::start_template_change(services, &ensemble.name(), &pod_form(fields))
            .await;
        assert_succeeded(&wait_for_end(services, &id, 400).await);
    };
    let field = |path: &str| {
        kubectl(
            &ensemble.namespace,
            &["get", "pod/zk-0", "-o", &format!("jsonpath={{.spec.{path}}}")],
        )
    };
    let command_line =
        || kubectl(&ensemble.namespace, &["exec", "zk-0", "--", "cat", "/proc/1/cmdline"]);
    change(&[
        (PodKey::CpuLimit, "1.5"),
        (PodKey::JvmOptions, "-Xss512k -XX:MaxDirectMemorySize=48m"),
        (PodKey::NodeAffinity, "kubernetes.io/os=linux\r\nspot notin (true,1)"),
        (PodKey::LogCollection, "stdout"),
        (PodKey::LivenessProbe, "failureThreshold: 12"),
        (PodKey::ReadinessProbe, "initialDelaySeconds=0\nperiodSeconds=3\nfailureThreshold=10"),
    ])
    .await;
    assert_eq!(field("containers[0].resources.limits.cpu"), "1500m");
    assert_eq!(field("containers[0].livenessProbe.failureThreshold"), "12");
    assert_eq!(field("containers[0].readinessProbe.periodSeconds"), "3");
    let variables = field("containers[0].env[*].name");
    assert!(
        variables.contains("middlewarestdout") && !variables.contains("middlewarelogstash"),
        "{variables}"
    );
    assert!(
        field("affinity.nodeAffinity").contains("linux") && command_line().contains("-Xss512k")
    );

    change(&[(PodKey::JvmOptions, ""), (PodKey::NodeAffinity, ""), (PodKey::LogCollection, "off")])
        .await;
    assert!(
        !field("affinity.nodeAffinity").contains("linux") && !command_line().contains("-Xss512k")
    );
    assert!(!field("containers[0].env[*].name").contains("aliyun"));
}

async fn check_monitoring(services: &Services, ensemble: &TestEnsemble) {
    let query = |kind: &str| ManifestQuery { kind: kind.into(), object: "zk".into() };
    let manifest = async |kind| {
        services.ensembles().get_manifest(&admin(), &ensemble.name(), &query(kind)).await
    };
    assert!(manifest("ServiceMonitor").await.unwrap().yaml.contains("tcp-metrics"));
    assert!(manifest("PrometheusRule").await.unwrap().yaml.contains("alert:"));

    kubectl(
        &ensemble.namespace,
        &[
            "patch",
            "prometheusrule/zk",
            "--type=merge",
            "-p",
            r#"{"metadata": {"ownerReferences": null}}"#,
        ],
    );
    assert!(
        matches!(manifest("PrometheusRule").await.unwrap_err().kind, AppError::NoObject { .. }),
        "it isn't the ensemble's any more"
    );
    assert_eq!(manifest("Middleware").await.unwrap().monitoring[1].1, Presence::Missing);
}
