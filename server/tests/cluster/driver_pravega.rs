//! An ensemble run by the real pravega operator.
//!
//! It is created from Menagerie's form, listed under its `ZookeeperCluster`, scaled through that object's replica count and restarted
//! leader last, while a client keeps writing.

use std::time::Duration;

use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams},
};
use menagerie_model::{
    EnsembleName,
    action::{
        create::{CreateForm, Field},
        pod_template::{PodForm, PodKey},
        setting::{ConfigureForm, SettingKey, TypedSetting},
    },
    ensemble::{
        driver::{DriverKind, Layout},
        finding::Finding,
        owner_trouble::OwnerTrouble,
    },
    error::AppError,
    kubernetes::manifest::ManifestQuery,
    operation::{Condition, OperationState, Trouble},
    plan::{GuardFact, Intent, Step},
};
use menagerie_service::Services;
use serde_json::{Value, json};

use crate::{
    operation_configure,
    operation_pod_template::{self, wanted},
    support::{
        ensemble::TestEnsemble,
        labelled::{label, lost_under_way},
        operations::{admin, ask, ended, scaled, serves, story, succeeded, until},
        panel::{TestPanel, config, test_cluster},
        people::program,
        postgres::TestDatabase,
        writer::Writer,
    },
};

/// A version whose image is on no node and in no registry.
const NOWHERE: &str = "3.9.99";

fn form(ensemble: &TestEnsemble) -> CreateForm {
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
        review: "yes".into(),
        ..CreateForm::default()
    }
}

pub fn panel_config(url: &str, ensemble: &TestEnsemble) -> menagerie_core::config::Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.versions.extend(["3.8.6", "3.9.4", NOWHERE].map(|version| menagerie_model::action::create::VersionOffer {
        version: version.into(),
        image: format!("docker.io/local/pravega-zookeeper:{version}"),
        driver: DriverKind::Pravega,
    }));
    config
}

/// Returns the `ZookeeperCluster` API, bypassing Menagerie.
pub fn clusters(ensemble: &TestEnsemble) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("zookeeper.pravega.io", "v1beta1", "ZookeeperCluster"));
    Api::namespaced_with(ensemble.client.clone(), &ensemble.namespace, &resource)
}

async fn patch(ensemble: &TestEnsemble, change: Value) {
    clusters(ensemble).patch("zk", &PatchParams::default(), &Patch::Merge(change)).await.expect("the operator's object is changed");
}

pub async fn create(services: &Services, ensemble: &TestEnsemble) {
    let (form, name) = (form(ensemble), ensemble.name());
    let offered = async || {
        let offer = services.get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|c| c.namespaces.contains(&name.namespace) && c.drivers.contains(&DriverKind::Pravega))
    };
    until("the driver is offered", 30, offered).await;
    let page = services.get_create(&admin(), form.clone()).await.unwrap();
    assert_eq!(page.faults, []);
    let plan = page.plan.expect("a plan");
    let objects: Vec<_> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(objects, [format!("ZookeeperCluster {}/zk", name.namespace)]);
    let id = services.request_create(&admin(), &form, "a new service", Some(&plan.fingerprint)).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 240).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_lifecycle_goes_through_zookeeper_cluster() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());

    create(services, &ensemble).await;
    serves(services, &name).await;
    let status = services.present.board.find(&name).expect("the ensemble has a status").status;
    assert_eq!((status.driver, status.layout), (DriverKind::Pravega, Layout::Operator));
    let kinds: Vec<_> = status.chain.iter().map(|layer| layer.kind.as_str()).collect();
    assert_eq!(kinds, ["ZookeeperCluster", "StatefulSet"]);
    let whole = services.get_manifest(&admin(), &name, &ManifestQuery::default()).await.expect("the manifest");
    assert!(whole.yaml.contains("kind: ZookeeperCluster"), "{}", whole.yaml);
    let writer = Writer::start(&ensemble.client_address().await).await;

    scaled(services, &name, 5).await;
    scaled(services, &name, 3).await;
    what_is_left_is_shown(&panel, &ensemble).await;

    let before = ensemble.pod_uids().await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the request is accepted");
    let operation = ended(services, &id, 240).await;
    succeeded(&operation);
    let restarts: Vec<_> = operation.steps.iter().filter(|record| matches!(record.step, Step::RestartMember { .. })).collect();
    assert!(matches!(restarts.last().unwrap().step, Step::RestartMember { leads: true, .. }), "{}", story(&operation));
    assert!(ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)), "every pod was replaced");
    assert!(operation.elections <= 2, "{}", story(&operation));
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    writer.assert_undisturbed();
    drop(writer);

    // The operator updates its ConfigMap from the `ZookeeperCluster`, but restarts nothing.
    let before = ensemble.pod_uids().await;
    let typed = vec![TypedSetting { key: SettingKey::MaxClientCnxns, value: "77".into() }];
    let form = ConfigureForm { typed, later: "yes".into(), review: "yes".into() };
    let id = operation_configure::asked(services, &name, &form).await;
    let operation = ended(services, &id, 120).await;
    succeeded(&operation);
    let evidence = operation.steps.last().unwrap().checks.last().unwrap();
    assert_eq!(
        (evidence.condition, evidence.evidence.as_str()),
        (Condition::SettingsWritten, "maxClientCnxns=77"),
        "{}",
        story(&operation)
    );
    let declared = clusters(&ensemble).get("zk").await.expect("the operator's object");
    assert_eq!(declared.data["spec"]["config"]["maxClientCnxns"], json!(77));
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");

    the_operator_replaces_the_pods_for_another_template(services, &ensemble).await;

    // The reclaim policy retains the volumes, so the operation deletes them after the `ZookeeperCluster`.
    let id = ask(services, &name, Intent::Delete { volumes: true }).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 120).await);
    assert_eq!(ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(), 0, "no volume is left");
    assert_eq!(ensemble.pod_uids().await, [""; 0]);
}

/// Checks that the page and REST list the volumes that the operator retains after scaling down, and how to delete them.
async fn what_is_left_is_shown(panel: &TestPanel, ensemble: &TestEnsemble) {
    panel.sign_in().await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let ci = program(panel, "viewer", &format!("test/{}", ensemble.namespace)).await;
    let (status, shown) = ci.get(&address).await;
    let spare = |key: &str| shown["spareVolumes"].as_array().unwrap().iter().map(|spare| spare[key].clone()).collect::<Vec<_>>();
    assert_eq!(
        (status, spare("claim"), spare("members")),
        (200, vec![json!("data-zk-3"), json!("data-zk-4")], vec![json!(4), json!(5)]),
        "{shown}"
    );
    assert!(spare("usedAgain")[0].as_str().unwrap().contains("Menagerie deletes it before scaling"), "{shown}");
    let page = panel.get(&address).await.text().await.unwrap();
    let command = format!("kubectl --namespace {} delete persistentvolumeclaim data-zk-3 data-zk-4", ensemble.namespace);
    assert!(page.contains(&command), "{page}");
}

/// Changes the pod template through the `ZookeeperCluster`, and verifies the result on every pod.
///
/// An unschedulable template stops the rollout at the first pod, and a corrected template resumes it.
async fn the_operator_replaces_the_pods_for_another_template(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let changed = async |form: &PodForm| {
        let id = operation_pod_template::asked(services, &name, form).await;
        ended(services, &id, 240).await
    };
    let refused = services.plan_pod_template(&admin(), &name, &wanted(&[(PodKey::LogLevel, "DEBUG")])).await.unwrap_err();
    assert!(matches!(refused.kind, AppError::Invalid { field: Field::Pod(PodKey::LogLevel), .. }), "{:?}", refused.kind);

    let before = ensemble.pod_uids().await;
    let form = wanted(&[
        (PodKey::HeapMb, "104"),
        (PodKey::Labels, "team=orders"),
        (PodKey::Tolerations, "dedicated=zk:NoSchedule"),
        (PodKey::AntiAffinity, "preferred_zone"),
    ]);
    let operation = changed(&form).await;
    succeeded(&operation);
    assert!(ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)), "every pod was replaced: {}", story(&operation));
    for pod in operation_pod_template::pods(ensemble).await {
        let (pod, container) = operation_pod_template::server(&pod);
        let heap = json!({"name": "ZK_SERVER_HEAP", "value": "104"});
        assert!(container["env"].as_array().unwrap().contains(&heap), "{}", container["env"]);
        assert_eq!((&pod["metadata"]["labels"]["team"], &pod["metadata"]["labels"]["app"]), (&json!("orders"), &json!("zk")));
    }

    let before = ensemble.pod_uids().await;
    let key = format!("example.org/{}", ensemble.namespace);
    label(ensemble, &key).await;
    let form = wanted(&[(PodKey::NodeSelector, &format!("{key}=yes"))]);
    let (operation, ()) = tokio::join!(changed(&form), lost_under_way(ensemble, &key));
    let named = |trouble: &Trouble| matches!(trouble, Trouble::PodNotPlaced { pod, .. } if pod == "zk-2");
    assert!(operation.trouble.as_ref().is_some_and(named), "{}", story(&operation));
    let kept = ensemble.pod_uids().await.iter().filter(|uid| before.contains(uid)).count();
    assert_eq!(kept, 2, "the others were not touched");
    let operation = changed(&wanted(&[(PodKey::NodeSelector, "")])).await;
    succeeded(&operation);
    serves(services, &name).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn template_change_reaches_failing_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    create(services, &ensemble).await;
    serves(services, &name).await;
    // Break the lowest ordinal. Kubernetes starts with the highest, and replaces no pod while any is not Ready.
    let bad = json!({"spec": {"containers": [{"name": "zookeeper", "image": "127.0.0.1:1/zookeeper:no-such"}]}});
    ensemble.pods().patch("zk-0", &PatchParams::default(), &Patch::Strategic(bad)).await.expect("its pod is changed");
    let is_out = async || services.present.board.find(&name).is_some_and(|row| row.status.quorum.serving == 2);
    until("the member is down", 60, is_out).await;

    let form = wanted(&[(PodKey::HeapMb, "104")]);
    let id = operation_pod_template::asked(services, &name, &form).await;
    succeeded(&ended(services, &id, 240).await);
    serves(services, &name).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unpullable_image_is_reported_and_blocks_changes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    create(services, &ensemble).await;
    serves(services, &name).await;

    patch(&ensemble, json!({"spec": {"image": {"tag": "no-such"}}})).await;
    let upgrading = |fact: &GuardFact| matches!(fact, GuardFact::OwnerTroubled { trouble: OwnerTrouble::Upgrading { .. } });
    let blocked = async |intent: &Intent| {
        let plan = services.plan(&admin(), &name, intent).await.unwrap();
        plan.guards.iter().any(|guard| upgrading(&guard.fact))
    };
    until("the upgrade is seen", 30, async || blocked(&Intent::RESTART).await && blocked(&Intent::Scale { to: 5 }).await).await;
    let named = async || {
        let status = services.present.board.find(&name).expect("the ensemble has a status").status;
        status.findings.iter().any(|finding| matches!(finding, Finding::ImageGone { .. }))
    };
    until("the missing image is reported", 60, named).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_upgrade_is_verified_on_pods() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    create(services, &ensemble).await;
    serves(services, &name).await;
    let to = |version: &str| Intent::Upgrade { version: version.into(), image: String::new() };

    let id = ask(services, &name, to("3.9.4")).await.expect("the request is accepted");
    let operation = ended(services, &id, 300).await;
    succeeded(&operation);
    let status = services.present.board.find(&name).expect("the ensemble has a status").status;
    let answered: Vec<_> = status.members.iter().filter_map(|member| Some(member.srvr.as_ref()?.value.version.clone())).collect();
    assert_eq!(answered, ["3.9.4"; 3], "{}", story(&operation));

    let id = ask(services, &name, to(NOWHERE)).await.expect("the plan has only warnings");
    let operation = ended(services, &id, 180).await;
    assert_eq!(operation.row.state, OperationState::Failed, "{}", story(&operation));
    let named =
        |trouble: &Trouble| matches!(trouble, Trouble::ImageNotPulled { pod, reason, .. } if pod == "zk-2" && reason == "ImagePullBackOff");
    assert!(operation.trouble.as_ref().is_some_and(named), "{}", story(&operation));
}

/// Writes the `UpgradeFailed` condition that the operator was observed to write after ten minutes. From then on the operator ignores all
/// changes.
async fn given_up(ensemble: &TestEnsemble) {
    let cluster = clusters(ensemble).get("zk").await.expect("the operator's object");
    let mut conditions = cluster.data["status"]["conditions"].clone();
    for condition in conditions.as_array_mut().expect("its conditions").iter_mut().filter(|condition| condition["type"] == "Error") {
        condition["status"] = json!("True");
        condition["reason"] = json!("UpgradeFailed");
        condition["message"] = json!("progress deadline exceeded");
    }
    let patch = Patch::Merge(json!({"status": {"conditions": conditions}}));
    clusters(ensemble).patch_status("zk", &PatchParams::default(), &patch).await.expect("its status");
}

fn trouble(services: &Services, name: &EnsembleName, is_it: fn(&OwnerTrouble) -> bool) -> bool {
    let status = services.present.board.find(name).expect("the ensemble has a status").status;
    status.findings.iter().any(|finding| matches!(finding, Finding::Owner { trouble, .. } if is_it(trouble)))
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_upgrade_repair_replaces_only_stuck_pod() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    create(services, &ensemble).await;
    serves(services, &name).await;
    let obstacle = async || services.plan(&admin(), &name, &Intent::Repair).await.unwrap().obstacle().cloned();
    until("there is nothing to repair", 20, async || obstacle().await == Some(GuardFact::NothingToRepair)).await;
    let before = ensemble.pod_uids().await;

    patch(&ensemble, json!({"spec": {"image": {"tag": "no-such"}}})).await;
    until("the stuck upgrade can be rolled back", 90, async || obstacle().await.is_none()).await;
    given_up(&ensemble).await;
    let failed = |trouble: &OwnerTrouble| matches!(trouble, OwnerTrouble::UpgradeFailed { .. });
    until("the failed upgrade is reported", 20, async || trouble(services, &name, failed)).await;
    // Restoring the tag, which a user would try first, has no effect because the operator has stopped reconciling.
    patch(&ensemble, json!({"spec": {"image": {"tag": "3.8.6"}}})).await;
    tokio::time::sleep(Duration::from_secs(35)).await;
    let template = ensemble.stateful_sets().get("zk").await.unwrap().spec.unwrap().template.spec.unwrap().containers[0].image.clone();
    assert_eq!(template.as_deref(), Some("docker.io/local/pravega-zookeeper:no-such"));
    let writer = Writer::start(&ensemble.client_address().await).await;

    let id = ask(services, &name, Intent::Repair).await.expect("the plan has only warnings");
    let operation = ended(services, &id, 300).await;
    succeeded(&operation);
    let after = ensemble.pod_uids().await;
    assert_eq!((&after[..2], after.len()), (&before[..2], 3), "serving members were not touched\n{}", story(&operation));
    let cluster = clusters(&ensemble).get("zk").await.expect("the operator's object");
    let status = |kind: &str| {
        let conditions = cluster.data["status"]["conditions"].as_array().unwrap();
        conditions.iter().find(|condition| condition["type"] == kind).map(|condition| condition["status"].clone())
    };
    assert_eq!(
        (status("Error"), status("Upgrading"), status("PodsReady")),
        (Some(json!("False")), Some(json!("False")), Some(json!("True")))
    );
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    assert!(!trouble(services, &name, failed));
    // The operator is reconciling again: it adds its finalizer when the reclaim policy changes.
    volumes_that_were_to_go_and_shall_stay_keep_no_deletion_from_ending(services, &ensemble).await;
}

/// Checks that a deletion finishes after the policy changes from `Delete` to `Retain`. The operator leaves its finalizer in place but
/// ignores it from then on.
async fn volumes_that_were_to_go_and_shall_stay_keep_no_deletion_from_ending(services: &Services, ensemble: &TestEnsemble) {
    let finalizers = async || clusters(ensemble).get("zk").await.expect("the ZookeeperCluster").metadata.finalizers.unwrap_or_default();
    let policy = |policy: &str| json!({"spec": {"persistence": {"reclaimPolicy": policy}}});
    patch(ensemble, policy("Delete")).await;
    until("the operator sets its finalizer", 60, async || finalizers().await == ["cleanUpZookeeperPVC"]).await;
    patch(ensemble, policy("Retain")).await;
    let name = ensemble.name();
    let delete = Intent::Delete { volumes: false };
    let seen = async || {
        let plan = services.plan(&admin(), &name, &delete).await.unwrap();
        plan.obstacle().is_none() && plan.steps.iter().any(|planned| matches!(planned.step, Step::RemoveFinalizer { .. }))
    };
    until("the plan removes the finalizer", 20, seen).await;
    let id = ask(services, &name, delete.clone()).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 120).await);
    assert_eq!(ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(), 3, "the volumes are retained");
}
