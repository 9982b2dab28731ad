//! An OpenSaola ensemble through its whole owner chain.
//!
//! Menagerie's form creates a `Middleware`. The fake OpenSaola operator turns it into a `ZookeeperCluster`, which the real pravega operator
//! runs. The ensemble is scaled through the `Middleware`'s replica count and restarted leader last, while a client keeps writing.

use std::sync::Arc;

use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Health,
    action::{
        create::{CreateFault, CreateForm, Field, FieldFault},
        pod_template::{PodFault, PodKey},
        setting::{ConfigureForm, SettingFault, SettingKey, TypedSetting},
    },
    ensemble::{
        driver::{DriverKind, Layout},
        finding::Finding,
        owner_trouble::OwnerTrouble,
    },
    error::AppError,
    package::{PackageDeed, PackageObstacle, PackageState},
    plan::{Intent, Step},
};
use menagerie_service::{
    Services,
    package::{Asked, Confirmed, ConfirmedUpdate, Settled},
};
use serde_json::{Value, json};

use crate::{
    create_data::{placed, pods_are_as_typed},
    operation_configure,
    operation_pod_template::{self, wanted},
    support::{
        ensemble::TestEnsemble,
        operations::{admin, ask, ended, scaled, serves, story, succeeded, until},
        packages::{example, platform, tar_gz},
        panel::{TestPanel, config, test_cluster},
        people::program,
        postgres::TestDatabase,
        shell::Shell,
        writer::Writer,
    },
};

fn form(ensemble: &TestEnsemble) -> CreateForm {
    let name = ensemble.name();
    let form = CreateForm {
        driver: "open_saola".into(),
        cluster: name.cluster,
        namespace: name.namespace,
        name: name.name,
        members: "3".into(),
        version: "3.7.2".into(),
        cpu: "0.02".into(),
        memory: "384Mi".into(),
        heap_mb: "96".into(),
        storage: "100Mi".into(),
        review: "yes".into(),
        ..CreateForm::default()
    };
    placed(form, "preferred_hostname")
}

pub fn panel_config(url: &str, ensemble: &TestEnsemble) -> menagerie_core::config::Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.versions.push(menagerie_model::action::create::VersionOffer {
        version: "3.7.2".into(),
        image: "saola.local/middleware/zookeeper:3.7.2".into(),
        driver: DriverKind::OpenSaola,
    });
    config
}

/// Returns the API for a kind in the owner chain, bypassing Menagerie.
pub fn objects(ensemble: &TestEnsemble, group: &str, version: &str, kind: &str) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, kind));
    Api::namespaced_with(ensemble.client.clone(), &ensemble.namespace, &resource)
}

fn middlewares(ensemble: &TestEnsemble) -> Api<DynamicObject> {
    objects(ensemble, "middleware.cn", "v1", "Middleware")
}

async fn annotate(ensemble: &TestEnsemble, annotations: Value) {
    let change = Patch::Merge(json!({"metadata": {"annotations": annotations}}));
    middlewares(ensemble).patch("zk", &PatchParams::default(), &change).await.expect("the Middleware is annotated");
}

pub async fn create(services: &Services, ensemble: &TestEnsemble) {
    let (form, name) = (form(ensemble), ensemble.name());
    let offered = async || {
        let offer = services.get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|c| c.namespaces.contains(&name.namespace) && c.drivers.contains(&DriverKind::OpenSaola))
    };
    until("OpenSaola's package and operator are offered (end2end/stand-in/saola.sh up, operator)", 30, offered).await;

    let misread = CreateForm { name: "1e3".into(), ..form.clone() };
    let fault = CreateFault { field: Field::Name, fault: FieldFault::NotText { value: "1e3".into() } };
    assert_eq!(services.get_create(&admin(), misread).await.unwrap().faults, [fault]);

    let page = services.get_create(&admin(), form.clone()).await.unwrap();
    assert_eq!(page.faults, []);
    let plan = page.plan.expect("a plan");
    let objects: Vec<_> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(objects, [format!("Middleware {}/zk", name.namespace)]);
    let id = services.request_create(&admin(), &form, "a new service", Some(&plan.fingerprint)).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 240).await);
}

/// Asserts that the `Middleware` has a generated password, and its CPU request in millicores.
async fn has_a_password_of_its_own(ensemble: &TestEnsemble) {
    let middleware = middlewares(ensemble).get("zk").await.unwrap();
    let password = middleware.data.pointer("/spec/parameters/sasl/password").and_then(Value::as_str).unwrap();
    assert!(password.len() == 32 && password.chars().all(|c| c.is_ascii_alphanumeric()), "{password}");
    let cpu = middleware.data.pointer("/spec/necessary/resource/zookeeper/requests/cpu");
    assert_eq!(cpu, Some(&json!("20m")), "a fraction would have been read as a number");
}

#[tokio::test(flavor = "multi_thread")]
async fn opensaola_lifecycle_goes_through_middleware() {
    let _turn = platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());

    create(services, &ensemble).await;
    serves(services, &name).await;
    has_a_password_of_its_own(&ensemble).await;
    pods_are_as_typed(&ensemble, "preferred").await;
    let here: Vec<_> = services.present.board.statuses().into_iter().filter(|status| status.name.namespace == name.namespace).collect();
    assert_eq!(here.len(), 1, "the ensemble is listed once");
    assert_eq!((here[0].driver, here[0].layout), (DriverKind::OpenSaola, Layout::Operator));
    let kinds: Vec<_> = here[0].chain.iter().map(|layer| layer.kind.as_str()).collect();
    assert_eq!(kinds, ["Middleware", "ZookeeperCluster", "StatefulSet"]);
    let packages = services.list_packages(&admin()).clusters.remove(0).packages;
    assert!(packages.iter().any(|package| package.state == PackageState::Enabled && package.users.contains(&name)), "{packages:?}");
    let writer = Writer::start(&ensemble.client_address().await).await;

    scaled(services, &name, 5).await;
    let size = middlewares(&ensemble).get("zk").await.unwrap();
    assert_eq!(size.data.pointer("/spec/necessary/resource/zookeeper/replicas"), Some(&json!(5)));
    scaled(services, &name, 3).await;
    settings_go_down_the_chain(services, &ensemble).await;
    a_pod_template_goes_down_the_chain(services, &ensemble).await;

    let before = ensemble.pod_uids().await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the request is accepted");
    let operation = ended(services, &id, 240).await;
    succeeded(&operation);
    let restarts: Vec<_> = operation.steps.iter().filter(|record| matches!(record.step, Step::RestartMember { .. })).collect();
    assert!(matches!(restarts.last().unwrap().step, Step::RestartMember { leads: true, .. }), "{}", story(&operation));
    assert!(ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)), "every pod was replaced");
    until("every member has the new settings", 20, async || waiting_for_settings(services, &ensemble) == 0).await;
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());

    drop(writer);
    an_update_that_cannot_be_made_is_named_and_taken_back(services, &ensemble).await;
    let (old, new) = it_is_given_the_package_that_is_enabled(&panel, &ensemble).await;

    let id = ask(services, &name, Intent::Delete { volumes: false }).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 120).await);
    assert!(middlewares(&ensemble).get_opt("zk").await.unwrap().is_none() && ensemble.pod_uids().await.is_empty());
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        5,
        "all volumes are retained, including those of the two removed members"
    );
    for (package, deed) in [(&old, PackageDeed::Enable), (&new, PackageDeed::Remove)] {
        let confirmed = Confirmed { reason: "as it was", seen: None, typed: None };
        assert_eq!(services.change_package(&admin(), Asked { cluster: "test", package, deed }, confirmed).await.unwrap(), Settled::Done);
    }
}

/// Publishes another version of the package and updates the ensemble to it. Nothing else differs, so no member restarts. Returns the old
/// and the new package name.
async fn it_is_given_the_package_that_is_enabled(panel: &TestPanel, ensemble: &TestEnsemble) -> (String, String) {
    let services = &panel.panel.services;
    let (name, before) = (ensemble.name(), ensemble.pod_uids().await);
    let archive = tar_gz(&example("1.3.1-8.0.1"));
    let (check, settled) = services.publish_package(&admin(), "test", archive, ("a newer one", None)).await.expect("the package is valid");
    assert_eq!(settled, Settled::Done);
    let plan = services.plan_package_update(&admin(), &name, None).unwrap();
    assert_eq!((plan.to.as_str(), plan.obstacle.clone()), (check.name.as_str(), None));
    panel.sign_in().await;
    let shell = Shell::new(&panel.url, &program(panel, "admin", "test").await.secret);
    let update = async |flags: &[&str]| shell.says(&[&["package", "update", &name.to_string()], flags].concat()).await;
    let (code, planned) = update(&["--dry-run"]).await;
    assert!(code == 0 && planned.contains(&format!("--plan {}", plan.seen)), "{code} {planned}");
    assert_eq!(update(&["--reason", "the newer one", "--plan", &plan.seen]).await, (0, format!("{} to {}: done\n", plan.from, plan.to)));
    let packages = services.list_packages(&admin()).clusters.remove(0).packages;
    assert!(packages.iter().any(|package| package.name == check.name && package.users.contains(&name)), "{packages:?}");
    assert_eq!(services.plan_package_update(&admin(), &name, None).unwrap().obstacle, Some(PackageObstacle::SamePackage));
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");
    (plan.from, check.name)
}

/// Checks that pod template changes reach the pods, which the pravega operator replaces. Values that OpenSaola's templates could misread
/// are rejected.
async fn a_pod_template_goes_down_the_chain(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let refused =
        services.plan_pod_template(&admin(), &name, &wanted(&[(PodKey::Annotations, "note={{ .Globe.Name }}")])).await.unwrap_err();
    let fault = FieldFault::Pod(PodFault::NotForTemplates { value: "{{ .Globe.Name }}".into() });
    assert_eq!(refused.kind, AppError::Invalid { field: Field::Pod(PodKey::Annotations), fault });

    let before = ensemble.pod_uids().await;
    let form = wanted(&[
        (PodKey::Cpu, "25m"),
        (PodKey::HeapMb, "104"),
        (PodKey::Labels, "team=payments"),
        (PodKey::Annotations, "example.org/note=true"),
        (PodKey::Tolerations, "dedicated=zk:NoExecute"),
    ]);
    let id = operation_pod_template::asked(services, &name, &form).await;
    let operation = ended(services, &id, 240).await;
    succeeded(&operation);
    assert!(ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)), "every pod was replaced");
    for pod in operation_pod_template::pods(ensemble).await {
        let (pod, container) = operation_pod_template::server(&pod);
        assert_eq!(container["resources"]["requests"]["cpu"], json!("25m"));
        let (labels, annotations) = (&pod["metadata"]["labels"], &pod["metadata"]["annotations"]);
        assert_eq!((&labels["team"], &labels["middleware"]), (&json!("payments"), &json!("zookeeper")), "the package's labels remain");
        assert_eq!(annotations["example.org/note"], json!("true"));
    }
    let stays = services.plan_pod_template(&admin(), &name, &wanted(&[(PodKey::Labels, "")])).await.unwrap_err();
    let fault = FieldFault::Pod(PodFault::Stays { line: "team=payments".into() });
    assert_eq!(stays.kind, AppError::Invalid { field: Field::Pod(PodKey::Labels), fault });
    // A list is replaced as a whole, so it can be emptied.
    let form = wanted(&[(PodKey::Tolerations, "")]);
    let id = operation_pod_template::asked(services, &name, &form).await;
    succeeded(&ended(services, &id, 240).await);
}

/// Checks that OpenSaola's parameters reach the members' ConfigMap and stay pending until the next restart.
async fn settings_go_down_the_chain(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let form = |settings: &[(SettingKey, &str)]| ConfigureForm {
        typed: settings.iter().map(|(key, value)| TypedSetting { key: *key, value: (*value).to_owned() }).collect(),
        later: "yes".into(),
        review: "yes".into(),
    };
    // The package's schema drops this setting.
    let dropped = services.plan_configure(&admin(), &name, &form(&[(SettingKey::MaxClientCnxns, "77")])).await.unwrap_err();
    let field = Field::Setting(SettingKey::MaxClientCnxns);
    assert_eq!(dropped.kind, AppError::Invalid { field, fault: FieldFault::Setting(SettingFault::Ignored) });

    let form = form(&[(SettingKey::SyncLimit, "12"), (SettingKey::PurgeInterval, "24")]);
    let id = operation_configure::asked(services, &name, &form).await;
    succeeded(&ended(services, &id, 120).await);
    let middleware = middlewares(ensemble).get("zk").await.unwrap();
    let config = middleware.data.pointer("/spec/parameters/config").unwrap();
    assert_eq!((&config["syncLimit"], &config["autoPurgePurgeInterval"]), (&json!(12), &json!(24)));
    until("the settings are reported as pending", 20, async || waiting_for_settings(services, ensemble) == 3).await;
}

fn waiting_for_settings(services: &Services, ensemble: &TestEnsemble) -> u16 {
    let status = services.present.board.find(&ensemble.name()).expect("the ensemble has a status").status;
    let waiting = |finding: &Finding| if let Finding::SettingsWait { waiting, .. } = finding { Some(*waiting) } else { None };
    status.findings.iter().find_map(waiting).unwrap_or_default()
}

/// Checks that a stuck update is reported and can be cancelled. Until then OpenSaola ignores all other changes, but the members keep
/// serving.
async fn an_update_that_cannot_be_made_is_named_and_taken_back(services: &Arc<Services>, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let named = || {
        let status = services.present.board.find(&name).expect("the ensemble has a status").status;
        let is_stuck = |finding: &Finding| match finding {
            Finding::Owner { trouble: OwnerTrouble::UpdateStuck { version, .. }, .. } => version == "7.7.7",
            _ => false,
        };
        (status.findings.iter().any(is_stuck), status.quorum.serving)
    };
    annotate(ensemble, json!({"middleware.cn/update": "7.7.7"})).await;
    until("the stuck update is reported", 40, async || named() == (true, 3)).await;
    assert_eq!(middlewares(ensemble).get("zk").await.unwrap().data["status"]["state"], "Unavailable", "as with the real OpenSaola");
    let plan = services.plan_package_update(&admin(), &name, None).unwrap();
    assert_eq!((plan.asked.as_deref(), plan.obstacle.clone()), (Some("7.7.7"), None));
    let back = ConfirmedUpdate { takes_back: true, reason: "a mistake", seen: Some(&plan.seen) };
    assert_eq!(services.update_package(&admin(), &name, back).await.unwrap(), Settled::Done);
    until("the ensemble is healthy again", 20, async || {
        services.present.board.find(&name).is_some_and(|row| row.status.health == Health::Serves)
    })
    .await;
}
