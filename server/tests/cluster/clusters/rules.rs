//! Ensembles under the rules of a company's cluster: quotas, admission, a mesh and an autoscaler.

mod interference;

use menagerie_core::config::ClusterConfig;
use menagerie_model::{
    actions::{intent::Intent, pod_template::PodKey},
    plan::{Guard, GuardFact, admission::AdmissionFact, preflight::PreflightFact},
    self_service::policy::{PodAllowLists, Policy, PolicyFact},
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;
use serde_json::{Value, json};

use self::interference::{MirrorWebhook, Sidecar};
use crate::{
    actions::{
        pod_template::{list_pods, pod_and_container, pod_form, start_template_change},
        upgrade::{create_on_old_version, server_config, upgrade_to, versions},
    },
    support::{
        creation::{create, create_from_form, form},
        ensemble::TestEnsemble,
        environment::repository,
        identity::{Identity, direct_cluster},
        installed::kubectl,
        operations::{
            admin, assert_succeeded, start_operation, wait_for_end, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
    },
};

fn apply(namespace: &str, object: &Value) {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, object.to_string()).unwrap();
    kubectl(namespace, &["apply", "-f", file.path().to_str().unwrap()]);
}

async fn start(ensemble: &TestEnsemble, cluster: ClusterConfig) -> (TestServer, TestDatabase) {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![cluster])).await;
    let form = form(&ensemble.name(), 1);
    wait_until("a creation can be planned", 60, async || {
        server.app.services.actions().plan_creation(&admin(), &form).await.is_ok()
    })
    .await;
    (server, database)
}

async fn blocker(services: &Services, form: &CreateForm) -> Option<GuardFact> {
    services.actions().plan_creation(&admin(), form).await.unwrap().blocker().cloned()
}

async fn save_policy(
    services: &Services,
    ensemble: &TestEnsemble,
    defaults: &[&str],
    pods: PodAllowLists,
) {
    let pod_defaults = defaults.iter().map(|&line| line.to_owned()).collect();
    let policy = Policy {
        pod_defaults,
        pods,
        ..Policy::new(format!("test/{}", ensemble.namespace).parse().unwrap())
    };
    services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
}

async fn change_template(
    services: &Services,
    ensemble: &TestEnsemble,
    fields: &[(PodKey, &str)],
) -> (Value, Value) {
    let id = start_template_change(services, &ensemble.name(), &pod_form(fields)).await;
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    pod_and_container(&list_pods(ensemble).await[0])
}

#[tokio::test(flavor = "multi_thread")]
async fn policy_defaults_satisfy_a_quota_that_blocks_the_plain_plan() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (namespace, name) = (&ensemble.namespace, ensemble.name());
    kubectl(namespace, &["create", "quota", "team", "--hard=limits.cpu=2"]);
    wait_until("the quota counts", 30, async || {
        kubectl(namespace, &["get", "quota", "team", "-o=jsonpath={.status.used}"]).contains("cpu")
    })
    .await;
    let (server, _database) = start(&ensemble, ensemble.cluster()).await;
    let services = &server.app.services;
    let form = CreateForm { tls: "menagerie".into(), member_sasl: "yes".into(), ..form(&name, 1) };

    let missing =
        AdmissionFact::AmountMissing { quota: "team".into(), resource: "limits.cpu".into() };
    assert_eq!(blocker(services, &form).await, Some(GuardFact::Admission(missing)));
    let defaults = [
        "cpuLimit=2",
        "readOnlyRoot=on",
        "imagePullSecrets=registry, mirror",
        "serviceAccount=zookeeper",
    ];
    save_policy(services, &ensemble, &defaults, PodAllowLists::default()).await;
    assert_eq!(
        blocker(services, &form).await,
        Some(GuardFact::Preflight(PreflightFact::ObjectsMissing {
            objects: vec!["ServiceAccount zookeeper".into()]
        }))
    );
    kubectl(namespace, &["create", "serviceaccount", "zookeeper"]);
    assert_succeeded(&create_from_form(services, &form, "StatefulSet").await);
    wait_until_healthy(services, &name).await;
    let (pod, container) = pod_and_container(&list_pods(&ensemble).await[0]);
    assert_eq!(
        container["resources"],
        json!({
            "requests": {"cpu": "20m", "memory": "256Mi"},
            "limits": {"cpu": "2", "memory": "256Mi"},
        })
    );
    assert_eq!(pod["spec"]["imagePullSecrets"], json!([{"name": "mirror"}, {"name": "registry"}]));
    assert_eq!(pod["spec"]["serviceAccountName"], "zookeeper");
    let writes = kubectl(
        namespace,
        &["exec", "zk-0", "--", "bash", "-c", "touch /tmp/a && touch /var/tmp/a /a 2>&1 || true"],
    );
    assert!(writes.contains("Read-only file system"), "{writes}");

    let too_small = AdmissionFact::QuotaTooSmall {
        quota: "team".into(),
        resource: "limits.cpu".into(),
        needed: "4".into(),
        left: "0".into(),
    };
    let scaling = services.actions().plan(&admin(), &name, &Intent::Scale { to: 3 }).await.unwrap();
    assert_eq!(scaling.blocker(), Some(&GuardFact::Admission(too_small)));

    // The full quota has room for a pod that replaces another, and a LimitRange supplies the limit
    // that is removed.
    let limits = json!([{
        "type": "Container",
        "default": {"cpu": "1500m"},
        "defaultRequest": {"cpu": "10m"},
    }]);
    apply(
        namespace,
        &json!({
            "apiVersion": "v1",
            "kind": "LimitRange",
            "metadata": {"name": "team"},
            "spec": {"limits": limits},
        }),
    );
    let cleared = [
        (PodKey::CpuLimit, ""),
        (PodKey::ServiceAccount, ""),
        (PodKey::ImagePullSecrets, "mirror"),
        (PodKey::ReadOnlyRoot, "off"),
    ];
    let (pod, container) = change_template(services, &ensemble, &cleared).await;
    assert_eq!(
        (&container["resources"]["limits"]["cpu"], &pod["spec"]["serviceAccountName"]),
        (&json!("1500m"), &json!("default"))
    );
    assert_eq!(pod["spec"]["imagePullSecrets"], json!([{"name": "mirror"}]));
    assert!(!pod["spec"].to_string().contains("menagerie-tmp"), "{pod}");
}

#[tokio::test(flavor = "multi_thread")]
async fn priority_class_needs_a_policy_and_the_pod_is_tried_if_permitted() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let namespace = &ensemble.namespace;
    kubectl(
        namespace,
        &["apply", "-f", repository("deploy/kubernetes/admission.yaml").to_str().unwrap()],
    );
    let mut tenant = Identity::new(&ensemble.client, namespace).await;
    for role in ["menagerie-read", "menagerie-act", "menagerie-secrets"] {
        tenant = tenant.with_namespace_role(role).await;
    }
    let (server, _database) = start(
        &ensemble,
        ClusterConfig { namespace: Some(namespace.clone()), ..direct_cluster(&tenant) },
    )
    .await;
    let services = &server.app.services;
    let plain = form(&ensemble.name(), 3);
    let with_class = CreateForm { priority_class: "no-such-class".into(), ..plain.clone() };
    let passes = async |form: &CreateForm, fact| {
        services
            .actions()
            .plan_creation(&admin(), form)
            .await
            .unwrap()
            .guards
            .contains(&Guard::passes(fact))
    };

    let refusal = blocker(services, &with_class).await;
    assert!(
        matches!(
            &refusal,
            Some(GuardFact::Policy(check)) if matches!(check.fact, PolicyFact::NotGranted { .. })
        ),
        "{refusal:?}"
    );
    save_policy(
        services,
        &ensemble,
        &[],
        PodAllowLists {
            priority_classes: Some(vec!["no-such-class".into()]),
            ..Default::default()
        },
    )
    .await;
    assert!(passes(&with_class, AdmissionFact::PodUnchecked).await);

    let tenant = tenant.with_namespace_role("menagerie-admission").await;
    let refusal = blocker(services, &with_class).await;
    assert!(
        matches!(
            &refusal,
            Some(GuardFact::Admission(AdmissionFact::PodRefused { message })) if message.contains("no-such-class")
        ),
        "{refusal:?}"
    );
    assert!(passes(&plain, AdmissionFact::PodAdmitted).await);
    assert!(list_pods(&ensemble).await.is_empty(), "it was a dry run");

    // No Role lets Menagerie watch its namespace, but it can read it.
    let sets_user = async || {
        json!(services.actions().plan_creation(&admin(), &plain).await.unwrap().writes)
            .to_string()
            .contains("runAsUser")
    };
    assert!(sets_user().await);
    kubectl(
        namespace,
        &["annotate", "namespace", namespace, "openshift.io/sa.scc.uid-range=1000650000/10000"],
    );
    assert!(!sets_user().await);
    tenant.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn older_ensemble_gets_http_probes_with_the_class_that_answers_them() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, _database) = start(&ensemble, ensemble.cluster()).await;
    let services = &server.app.services;
    assert_succeeded(&create(services, &ensemble.name(), 1).await);
    let (_, container) = change_template(services, &ensemble, &[(PodKey::ProbeType, "tcp")]).await;
    assert_eq!(container["readinessProbe"]["tcpSocket"]["port"], "serving");
    kubectl(
        &ensemble.namespace,
        &["patch", "configmap", "zk-start", "-p", r#"{"binaryData": {"Probes.class": "b2xk"}}"#],
    );

    let (_, container) = change_template(services, &ensemble, &[(PodKey::ProbeType, "http")]).await;
    let ports = ["startupProbe", "readinessProbe", "livenessProbe"]
        .map(|probe| container[probe]["httpGet"]["port"].clone());
    assert_eq!(ports, ["alive", "serving", "alive"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn sidecar_that_accepts_and_drops_connections_fools_neither_probe_nor_route() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, database) = start(&ensemble, ensemble.cluster()).await;
    assert_succeeded(&create(&server.app.services, &ensemble.name(), 1).await);
    drop(server);
    let _sidecar = Sidecar::start(&ensemble.namespace, &[2181, 8080, 8082]);

    let is_ready = || {
        kubectl(
            &ensemble.namespace,
            &["get", "pod", "zk-0", "-o=jsonpath={.status.containerStatuses[0].ready}"],
        ) == "true"
    };
    wait_until("the readiness probe fails", 60, async || !is_ready()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let serves = async || {
        server
            .app
            .services
            .state
            .statuses
            .find(&ensemble.name())
            .is_some_and(|row| row.status.quorum.serving == 1)
    };
    wait_until("the member is polled through a port-forward", 60, serves).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_completes_where_admission_rewrites_images() {
    for resource in ["statefulsets", "pods"] {
        let database = TestDatabase::new().await;
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let _webhook = MirrorWebhook::start(&ensemble.namespace, resource).await;
        let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
        let (services, name) = (&server.app.services, ensemble.name());
        create_on_old_version(services, &name).await;

        let id = start_operation(services, &name, upgrade_to("3.9.7"))
            .await
            .expect("the plan is not blocked");
        assert_succeeded(&wait_for_end(services, &id, 300).await);
        assert_eq!(versions(services, &name), ["3.9.7"; 3]);
        for pod in list_pods(&ensemble).await {
            assert_eq!(pod_and_container(&pod).1["image"], "local/zookeeper:3.9.7", "{resource}");
        }
    }
}

mod exclusive {
    use menagerie_model::{Timestamp, operations::OperationState};

    use super::*;
    use crate::support::{node_label::label_node, operations::get_operation};

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "makes the node look like one of a pool, which changes the plans of other tests"]
    async fn template_change_waits_for_a_node_that_arrives_late() {
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let namespace = &ensemble.namespace;
        let (server, _database) = start(&ensemble, ensemble.cluster()).await;
        let services = &server.app.services;
        assert_succeeded(&create(services, &ensemble.name(), 3).await);
        kubectl(
            namespace,
            &["label", "nodes", "--all", "--overwrite", "karpenter.sh/nodepool=default"],
        );
        let key = format!("example.org/{namespace}");
        let id = start_template_change(
            services,
            &ensemble.name(),
            &pod_form(&[(PodKey::NodeSelector, &format!("{key}=yes"))]),
        )
        .await;

        // Without a pool, the operation would fail after 20 s.
        let has_waited = async || {
            let pods = list_pods(&ensemble).await;
            let mut unscheduled =
                pods.iter().filter(|pod| pod.spec.as_ref().unwrap().node_name.is_none());
            let created_at = unscheduled
                .next()
                .map(|pod| pod.metadata.creation_timestamp.as_ref().unwrap().0.as_millisecond());
            created_at
                .is_some_and(|at| Timestamp::from_ms(at).seconds_until(services.clock.now()) > 35)
        };
        wait_until("a pod has waited for a node", 120, has_waited).await;
        let state = get_operation(services, &id).await.row.state;
        label_node(&ensemble, &key).await;
        let operation = wait_for_end(services, &id, 240).await;
        kubectl(namespace, &["label", "nodes", "--all", "karpenter.sh/nodepool-"]);
        assert_eq!(state, OperationState::Running);
        assert_succeeded(&operation);
    }
}
