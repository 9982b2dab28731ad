//! An ensemble run by the real pravega operator.
//!
//! It is created from Menagerie's form, listed under its `ZookeeperCluster`, scaled through that
//! object's replica count and restarted leader last, while a client keeps writing.

use std::time::Duration;

use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams},
};
use menagerie_model::{
    EnsembleName,
    actions::{intent::Intent, pod_template::PodKey, repair::RepairFact, settings::SettingKey},
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        finding::Finding,
        operator_problem::OperatorProblem,
    },
    error::AppError,
    form_field::Field,
    operations::{Condition, FailureReason, OperationState},
    plan::{GuardFact, Step},
};
use menagerie_service::Services;
use menagerie_view::{
    actions::{
        create::CreateForm,
        pod_template::form::PodForm,
        settings::form::{ConfigureForm, SettingInput},
    },
    ensemble::manifest::ManifestQuery,
};
use serde_json::{Value, json};

use crate::{
    actions::{
        configure,
        pod_template::{self, pod_form},
    },
    support::{
        ensemble::TestEnsemble,
        node_label::{label_node, unlabel_during_rollout},
        operations::{
            admin, assert_succeeded, describe_operation, scale_and_wait, start_operation,
            wait_for_end, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        shell::Shell,
        test_server::{TestServer, config, test_cluster},
        users::api_client,
        writer::Writer,
    },
};

/// A version whose image is on no node and in no registry.
const MISSING_VERSION: &str = "3.9.99";

pub fn form(ensemble: &TestEnsemble) -> CreateForm {
    let name = ensemble.name();
    CreateForm {
        driver: "pravega".into(),
        cluster: name.cluster,
        namespace: name.namespace,
        name: name.name,
        members: "3".into(),
        version: "3.8.6".into(),
        cpu: "20m".into(),
        memory: "384Mi".into(),
        heap_mb: "96".into(),
        storage: "100Mi".into(),
        review: true,
        ..CreateForm::default()
    }
}

pub fn server_config(url: &str, ensemble: &TestEnsemble) -> menagerie_core::config::Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.versions.extend(["3.8.6", "3.9.7", MISSING_VERSION].map(|version| {
        menagerie_model::actions::create::VersionOffer {
            version: version.into(),
            image: format!("docker.io/local/pravega-zookeeper:{version}"),
            driver: DriverKind::Pravega,
        }
    }));
    config
}

/// Returns the `ZookeeperCluster` API, bypassing Menagerie.
pub fn clusters(ensemble: &TestEnsemble) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(
        "zookeeper.pravega.io",
        "v1beta1",
        "ZookeeperCluster",
    ));
    Api::namespaced_with(ensemble.client.clone(), &ensemble.namespace, &resource)
}

async fn patch(ensemble: &TestEnsemble, change: Value) {
    clusters(ensemble)
        .patch("zk", &PatchParams::default(), &Patch::Merge(change))
        .await
        .expect("the operator's object is changed");
}

pub async fn create(services: &Services, ensemble: &TestEnsemble) {
    let form = form(ensemble);
    let name = ensemble.name();
    let is_offered = async || {
        let offer =
            services.actions().get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|c| {
            c.namespaces.contains(&name.namespace) && c.drivers.contains(&DriverKind::Pravega)
        })
    };
    wait_until("the driver is offered", 30, is_offered).await;
    let page = services.actions().get_create(&admin(), form.clone()).await.unwrap();
    assert_eq!(page.errors, []);
    let plan = page.plan.expect("a plan");
    let objects: Vec<_> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(objects, [format!("ZookeeperCluster {}/zk", name.namespace)]);
    let id = services
        .operations()
        .request_create(&admin(), &form, "a new service", Some(&plan.fingerprint))
        .await
        .expect("the request is accepted")
        .started()
        .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 240).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_lifecycle_goes_through_zookeeper_cluster() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();

    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
    assert_eq!((status.driver, status.scaling), (DriverKind::Pravega, ScalingMethod::Operator));
    let kinds: Vec<_> = status.chain.iter().map(|layer| layer.kind.as_str()).collect();
    assert_eq!(kinds, ["ZookeeperCluster", "StatefulSet"]);
    let manifest = services
        .ensembles()
        .get_manifest(&admin(), &name, &ManifestQuery::default())
        .await
        .expect("the manifest");
    assert!(manifest.yaml.contains("kind: ZookeeperCluster"), "{}", manifest.yaml);
    let writer = Writer::start(&ensemble.client_address().await).await;

    scale_and_wait(services, &name, 5).await;
    scale_and_wait(services, &name, 3).await;
    check_spare_volumes(&server, &ensemble).await;

    let before = ensemble.pod_uids().await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the request is accepted");
    let operation = wait_for_end(services, &id, 240).await;
    assert_succeeded(&operation);
    let restarts: Vec<_> = operation
        .steps
        .iter()
        .filter(|record| matches!(record.step, Step::RestartMember { .. }))
        .collect();
    assert!(
        matches!(restarts.last().unwrap().step, Step::RestartMember { leads: true, .. }),
        "{}",
        describe_operation(&operation)
    );
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    assert!(operation.elections <= 2, "{}", describe_operation(&operation));
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    writer.assert_undisturbed();
    drop(writer);

    // The operator updates its ConfigMap from the `ZookeeperCluster`, but restarts nothing.
    let before = ensemble.pod_uids().await;
    let settings = vec![SettingInput { key: SettingKey::MaxClientCnxns, value: "77".into() }];
    let form = ConfigureForm { inputs: settings, later: true, review: true };
    let id = configure::start_configure(services, &name, &form).await;
    let operation = wait_for_end(services, &id, 120).await;
    assert_succeeded(&operation);
    let check = operation.steps.last().unwrap().checks.last().unwrap();
    assert_eq!(
        (check.condition, check.evidence.as_str()),
        (Condition::SettingsWritten, "maxClientCnxns=77"),
        "{}",
        describe_operation(&operation)
    );
    let cluster = clusters(&ensemble).get("zk").await.expect("the operator's object");
    assert_eq!(cluster.data["spec"]["config"]["maxClientCnxns"], json!(77));
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");

    check_pod_template_change(services, &ensemble).await;

    // The reclaim policy retains the volumes, so the operation deletes them after the
    // `ZookeeperCluster`.
    let id = start_operation(services, &name, Intent::Delete { volumes: true })
        .await
        .expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        0,
        "no volume is left"
    );
    assert_eq!(ensemble.pod_uids().await, [""; 0]);
}

/// Checks that the page and REST list the volumes that the operator retains after scaling down, and
/// how to delete them.
async fn check_spare_volumes(server: &TestServer, ensemble: &TestEnsemble) {
    server.sign_in().await;
    let url = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let ci = api_client(server, "viewer", &format!("test/{}", ensemble.namespace)).await;
    let (status, body) = ci.get(&url).await;
    let spare = |key: &str| {
        body["spareVolumes"]
            .as_array()
            .unwrap()
            .iter()
            .map(|spare| spare[key].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        (status, spare("claim"), spare("members")),
        (200, vec![json!("data-zk-3"), json!("data-zk-4")], vec![json!(4), json!(5)]),
        "{body}"
    );
    assert!(
        spare("usedAgain")[0].as_str().unwrap().contains("Menagerie deletes it before scaling"),
        "{body}"
    );
    let page = server.get(&url).await.text().await.unwrap();
    let command = format!(
        "kubectl --namespace {} delete persistentvolumeclaim data-zk-3 data-zk-4",
        ensemble.namespace
    );
    assert!(page.contains(&command), "{page}");
}

/// Changes the pod template through the `ZookeeperCluster`, and verifies the result on every pod.
///
/// An unschedulable template stops the rollout at the first pod, and a corrected template resumes
/// it.
async fn check_pod_template_change(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let apply = async |form: &PodForm| {
        let id = pod_template::start_template_change(services, &name, form).await;
        wait_for_end(services, &id, 240).await
    };
    let error = services
        .actions()
        .plan_input(&admin(), &name, pod_form(&[(PodKey::LogLevel, "DEBUG")]))
        .await
        .unwrap_err();
    assert!(
        matches!(error.kind, AppError::Invalid { field: Field::Pod(PodKey::LogLevel), .. }),
        "{:?}",
        error.kind
    );

    let before = ensemble.pod_uids().await;
    let form = pod_form(&[
        (PodKey::HeapMb, "104"),
        (PodKey::Labels, "team=orders"),
        (PodKey::Tolerations, "dedicated=zk:NoSchedule"),
        (PodKey::AntiAffinity, "preferred_zone"),
    ]);
    let operation = apply(&form).await;
    assert_succeeded(&operation);
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced: {}",
        describe_operation(&operation)
    );
    for pod in pod_template::list_pods(ensemble).await {
        let (pod, container) = pod_template::pod_and_container(&pod);
        let heap = json!({"name": "ZK_SERVER_HEAP", "value": "104"});
        assert!(container["env"].as_array().unwrap().contains(&heap), "{}", container["env"]);
        assert_eq!(
            (&pod["metadata"]["labels"]["team"], &pod["metadata"]["labels"]["app"]),
            (&json!("orders"), &json!("zk"))
        );
    }

    let before = ensemble.pod_uids().await;
    let key = format!("example.org/{}", ensemble.namespace);
    label_node(ensemble, &key).await;
    let form = pod_form(&[(PodKey::NodeSelector, &format!("{key}=yes"))]);
    let (operation, ()) = tokio::join!(apply(&form), unlabel_during_rollout(ensemble, &key));
    let is_expected = |failure: &FailureReason| {
        matches!(
            failure,
            FailureReason::PodUnschedulable { pod, .. } if pod == "zk-2"
        )
    };
    assert!(
        operation.failure.as_ref().is_some_and(is_expected),
        "{}",
        describe_operation(&operation)
    );
    let untouched = ensemble.pod_uids().await.iter().filter(|uid| before.contains(uid)).count();
    assert_eq!(untouched, 2, "the others were not touched");
    let operation = apply(&pod_form(&[(PodKey::NodeSelector, "")])).await;
    assert_succeeded(&operation);
    wait_until_healthy(services, &name).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn template_change_reaches_failing_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    // Break the lowest ordinal. Kubernetes starts with the highest, and replaces no pod while any
    // is not Ready.
    let bad_image = json!({
        "spec": {"containers": [{"name": "zookeeper", "image": "127.0.0.1:1/zookeeper:no-such"}]},
    });
    ensemble
        .pods()
        .patch("zk-0", &PatchParams::default(), &Patch::Strategic(bad_image))
        .await
        .expect("its pod is changed");
    let is_down = async || {
        services.state.statuses.find(&name).is_some_and(|row| row.status.quorum.serving == 2)
    };
    wait_until("the member is down", 60, is_down).await;

    let form = pod_form(&[(PodKey::HeapMb, "104")]);
    let id = pod_template::start_template_change(services, &name, &form).await;
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    wait_until_healthy(services, &name).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unpullable_image_is_reported_and_blocks_changes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;

    patch(&ensemble, json!({"spec": {"image": {"tag": "no-such"}}})).await;
    let is_upgrading = |fact: &GuardFact| {
        matches!(fact, GuardFact::OperatorProblem { problem: OperatorProblem::Upgrading { .. } })
    };
    let is_blocked = async |intent: &Intent| {
        let plan = services.actions().plan(&admin(), &name, intent).await.unwrap();
        plan.guards.iter().any(|guard| is_upgrading(&guard.fact))
    };
    wait_until("the upgrade is seen", 30, async || {
        is_blocked(&Intent::RESTART).await && is_blocked(&Intent::Scale { to: 5 }).await
    })
    .await;
    let is_reported = async || {
        let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
        status.findings.iter().any(|finding| matches!(finding, Finding::ImagePullFailed { .. }))
    };
    wait_until("the missing image is reported", 60, is_reported).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_upgrade_is_verified_on_pods() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let upgrade_to =
        |version: &str| Intent::Upgrade { version: version.into(), image: String::new() };

    let id = start_operation(services, &name, upgrade_to("3.9.7"))
        .await
        .expect("the request is accepted");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
    let versions: Vec<_> = status
        .members
        .iter()
        .filter_map(|member| Some(member.srvr.as_ref()?.value.version.clone()))
        .collect();
    assert_eq!(versions, ["3.9.7"; 3], "{}", describe_operation(&operation));

    let id = start_operation(services, &name, upgrade_to(MISSING_VERSION))
        .await
        .expect("the plan has only warnings");
    let operation = wait_for_end(services, &id, 180).await;
    assert_eq!(operation.row.state, OperationState::Failed, "{}", describe_operation(&operation));
    let is_expected = |failure: &FailureReason| {
        matches!(
            failure,
            FailureReason::ImageNotPulled { pod, reason, .. } if pod == "zk-2" && reason == "ImagePullBackOff"
        )
    };
    assert!(
        operation.failure.as_ref().is_some_and(is_expected),
        "{}",
        describe_operation(&operation)
    );
}

/// Writes the `UpgradeFailed` condition that the operator was observed to write after ten minutes.
/// From then on the operator ignores all changes.
async fn mark_upgrade_failed(ensemble: &TestEnsemble) {
    let cluster = clusters(ensemble).get("zk").await.expect("the operator's object");
    let mut conditions = cluster.data["status"]["conditions"].clone();
    for condition in conditions
        .as_array_mut()
        .expect("its conditions")
        .iter_mut()
        .filter(|condition| condition["type"] == "Error")
    {
        condition["status"] = json!("True");
        condition["reason"] = json!("UpgradeFailed");
        condition["message"] = json!("progress deadline exceeded");
    }
    let patch = Patch::Merge(json!({"status": {"conditions": conditions}}));
    clusters(ensemble)
        .patch_status("zk", &PatchParams::default(), &patch)
        .await
        .expect("its status");
}

fn has_operator_problem(
    services: &Services,
    name: &EnsembleName,
    predicate: fn(&OperatorProblem) -> bool,
) -> bool {
    let status = services.state.statuses.find(name).expect("the ensemble has a status").status;
    status
        .findings
        .iter()
        .any(|finding| matches!(finding, Finding::Owner { problem, .. } if predicate(problem)))
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_upgrade_repair_replaces_only_stuck_pod() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let blocker = async || {
        services.actions().plan(&admin(), &name, &Intent::Repair).await.unwrap().blocker().cloned()
    };
    wait_until("there is nothing to repair", 20, async || {
        blocker().await == Some(GuardFact::Repair(RepairFact::NothingToRepair))
    })
    .await;
    let before = ensemble.pod_uids().await;

    patch(&ensemble, json!({"spec": {"image": {"tag": "no-such"}}})).await;
    wait_until("the stuck upgrade can be rolled back", 90, async || blocker().await.is_none())
        .await;
    mark_upgrade_failed(&ensemble).await;
    let is_upgrade_failure =
        |problem: &OperatorProblem| matches!(problem, OperatorProblem::UpgradeFailed { .. });
    wait_until("the failed upgrade is reported", 20, async || {
        has_operator_problem(services, &name, is_upgrade_failure)
    })
    .await;
    // Restoring the tag, which a user would try first, has no effect because the operator has
    // stopped reconciling.
    patch(&ensemble, json!({"spec": {"image": {"tag": "3.8.6"}}})).await;
    tokio::time::sleep(Duration::from_secs(35)).await;
    let image = ensemble
        .stateful_sets()
        .get("zk")
        .await
        .unwrap()
        .spec
        .unwrap()
        .template
        .spec
        .unwrap()
        .containers[0]
        .image
        .clone();
    assert_eq!(image.as_deref(), Some("docker.io/local/pravega-zookeeper:no-such"));
    let writer = Writer::start(&ensemble.client_address().await).await;

    let id =
        start_operation(services, &name, Intent::Repair).await.expect("the plan has only warnings");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    let after = ensemble.pod_uids().await;
    assert_eq!(
        (&after[..2], after.len()),
        (&before[..2], 3),
        "serving members were not touched\n{}",
        describe_operation(&operation)
    );
    let cluster = clusters(&ensemble).get("zk").await.expect("the operator's object");
    let status = |kind: &str| {
        let conditions = cluster.data["status"]["conditions"].as_array().unwrap();
        conditions
            .iter()
            .find(|condition| condition["type"] == kind)
            .map(|condition| condition["status"].clone())
    };
    assert_eq!(
        (status("Error"), status("Upgrading"), status("PodsReady")),
        (Some(json!("False")), Some(json!("False")), Some(json!("True")))
    );
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    assert!(!has_operator_problem(services, &name, is_upgrade_failure));
    // The operator is reconciling again: it adds its finalizer when the reclaim policy changes.
    check_deletion_with_stale_finalizer(services, &ensemble).await;
}

/// Checks that a deletion finishes after the policy changes from `Delete` to `Retain`. The operator
/// leaves its finalizer in place but ignores it from then on.
async fn check_deletion_with_stale_finalizer(services: &Services, ensemble: &TestEnsemble) {
    let finalizers = async || {
        clusters(ensemble)
            .get("zk")
            .await
            .expect("the ZookeeperCluster")
            .metadata
            .finalizers
            .unwrap_or_default()
    };
    let policy = |policy: &str| json!({"spec": {"persistence": {"reclaimPolicy": policy}}});
    patch(ensemble, policy("Delete")).await;
    wait_until("the operator sets its finalizer", 60, async || {
        finalizers().await == ["cleanUpZookeeperPVC"]
    })
    .await;
    patch(ensemble, policy("Retain")).await;
    let name = ensemble.name();
    let delete = Intent::Delete { volumes: false };
    let removes_finalizer = async || {
        let plan = services.actions().plan(&admin(), &name, &delete).await.unwrap();
        plan.blocker().is_none()
            && plan.steps.iter().any(|planned| matches!(planned.step, Step::RemoveFinalizer { .. }))
    };
    wait_until("the plan removes the finalizer", 20, removes_finalizer).await;
    let id =
        start_operation(services, &name, delete.clone()).await.expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        3,
        "the volumes are retained"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_creates_exports_and_changes_zookeeper_cluster() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    server.sign_in().await;
    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let name = ensemble.name().to_string();
    let file = tempfile::NamedTempFile::new().unwrap();
    let run = async |arguments: &[&str], text: &str| {
        std::fs::write(file.path(), text).unwrap();
        shell.run(&[arguments, &["-f", file.path().to_str().unwrap()]].concat()).await
    };
    let apply = async |text: &str, result: &str| {
        let (code, output) = run(&["apply", "--wait", "--timeout", "300"], text).await;
        assert!(
            code == 0 && output.contains(&format!("ensemble {name}: {result}")),
            "{code} {output}"
        );
        clusters(&ensemble).get("zk").await.unwrap().data["spec"].clone()
    };
    let declared = format!(
        "ensembles:
  - name: {name}
    version: 3.8.6
    pods: {{cpu: 20m, memory: 384Mi, heapMb: 96, labels: {{team: orders}}}}
    settings: {{maxClientCnxns: 77}}
    onCreate: {{driver: pravega, storage: 100Mi}}
"
    );
    wait_until("the creation can be planned", 30, async || run(&["diff"], &declared).await.0 == 9)
        .await;
    let created = apply(&declared, "applied").await;
    assert_eq!(
        (&created["replicas"], &created["config"]["maxClientCnxns"]),
        (&json!(3), &json!(77))
    );

    // The operator has written its defaults and its own labels into the object by now.
    let (_, exported) = shell.run(&["get", "ensembles", "-o", "yaml"]).await;
    assert!(exported.contains("driver: pravega"), "{exported}");
    for text in [&declared, &exported] {
        assert_eq!(run(&["diff"], text).await, (0, String::new()), "{text}");
        assert_eq!(apply(text, "unchanged").await, created);
    }

    let edited = exported.replace("team: orders", "team: shop").replace("members: 3", "members: 5");
    wait_until("the changes can be planned", 60, async || run(&["diff"], &edited).await.0 == 9)
        .await;
    let changed = apply(&edited, "applied").await;
    assert_eq!(
        (&changed["replicas"], &changed["pod"]["labels"]["team"]),
        (&json!(5), &json!("shop"))
    );
    assert_eq!(run(&["diff"], &edited).await, (0, String::new()));

    let (code, output) = shell
        .run(&["delete", &name, "--volumes", "--reason", "done", "--wait", "--timeout", "120"])
        .await;
    assert_eq!(code, 0, "{output}");
}
