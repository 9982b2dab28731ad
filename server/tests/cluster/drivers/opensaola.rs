//! An OpenSaola ensemble through its whole owner chain.
//!
//! Menagerie's form creates a `Middleware`. The fake OpenSaola operator turns it into a
//! `ZookeeperCluster`, which the real pravega operator runs. The ensemble is scaled through the
//! `Middleware`'s replica count and restarted leader last, while a client keeps writing.

mod parameters;
mod password;

use kube::{
    Api,
    api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Health,
    access::Scope,
    actions::{
        intent::Intent,
        pod_template::{PodFieldError, PodKey},
        settings::{SettingError, SettingKey},
    },
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        finding::Finding,
        operator_problem::OperatorProblem,
    },
    error::AppError,
    form_field::{Field, FieldError, InvalidField},
    opensaola::{PackageAction, PackageBlocker, PackageState},
    plan::Step,
    self_service::policy::{Policy, PolicyAction, Rule},
};
use menagerie_service::{
    Services,
    opensaola::{ChangeOutcome, Confirmation, PackageRequest, UpdateConfirmation},
};
use menagerie_view::actions::{
    create::CreateForm,
    settings::form::{ConfigureForm, SettingInput},
};
use serde_json::{Value, json};

use crate::{
    actions::{
        configure,
        create_data::{assert_pod_options, with_pod_options},
        pod_template::{self, pod_form},
    },
    support::{
        ensemble::TestEnsemble,
        operations::{
            admin, assert_succeeded, describe_operation, scale_and_wait, start_operation,
            wait_for_end, wait_until, wait_until_healthy,
        },
        packages::{example, lock_platform, tar_gz},
        postgres::TestDatabase,
        shell::Shell,
        test_server::{TestServer, config, test_cluster},
        users::{api_client, signed_in_user},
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
        review: true,
        ..CreateForm::default()
    };
    with_pod_options(form, "preferred_hostname")
}

pub fn server_config(url: &str, ensemble: &TestEnsemble) -> menagerie_core::config::Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.versions.push(menagerie_model::actions::create::VersionOffer {
        version: "3.7.2".into(),
        image: "saola.local/middleware/zookeeper:3.7.2".into(),
        driver: DriverKind::OpenSaola,
    });
    config
}

/// Returns the API for a kind in the owner chain, bypassing Menagerie.
pub fn dynamic_api(
    ensemble: &TestEnsemble,
    group: &str,
    version: &str,
    kind: &str,
) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, kind));
    Api::namespaced_with(ensemble.client.clone(), &ensemble.namespace, &resource)
}

fn middlewares(ensemble: &TestEnsemble) -> Api<DynamicObject> {
    dynamic_api(ensemble, "middleware.cn", "v1", "Middleware")
}

async fn annotate(ensemble: &TestEnsemble, annotations: Value) {
    let patch = Patch::Merge(json!({"metadata": {"annotations": annotations}}));
    middlewares(ensemble)
        .patch("zk", &PatchParams::default(), &patch)
        .await
        .expect("the Middleware is annotated");
}

pub async fn create(services: &Services, ensemble: &TestEnsemble) {
    let form = form(ensemble);
    let name = ensemble.name();
    let is_offered = async || {
        let offer =
            services.actions().get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|c| {
            c.namespaces.contains(&name.namespace) && c.drivers.contains(&DriverKind::OpenSaola)
        })
    };
    wait_until(
        "OpenSaola's package and operator are offered (end2end/fake-opensaola/saola.sh up, \
         operator)",
        30,
        is_offered,
    )
    .await;

    let numeric_name = CreateForm { name: "1e3".into(), ..form.clone() };
    let error =
        InvalidField { field: Field::Name, error: FieldError::NotText { value: "1e3".into() } };
    assert_eq!(
        services.actions().get_create(&admin(), numeric_name).await.unwrap().errors,
        [error]
    );

    let page = services.actions().get_create(&admin(), form.clone()).await.unwrap();
    assert_eq!(page.errors, []);
    let plan = page.plan.expect("a plan");
    let objects: Vec<_> = plan.writes.iter().map(|write| write.object.as_str()).collect();
    assert_eq!(objects, [format!("Middleware {}/zk", name.namespace)]);
    let id = services
        .operations()
        .request_create(&admin(), &form, "a new service", Some(&plan.fingerprint))
        .await
        .expect("the request is accepted")
        .started()
        .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 240).await);
}

/// Asserts that the `Middleware` has a generated password, and its CPU request in millicores.
async fn assert_generated_password(ensemble: &TestEnsemble) {
    let middleware = middlewares(ensemble).get("zk").await.unwrap();
    let password =
        middleware.data.pointer("/spec/parameters/sasl/password").and_then(Value::as_str).unwrap();
    assert!(
        password.len() == 32 && password.chars().all(|c| c.is_ascii_alphanumeric()),
        "{password}"
    );
    let cpu = middleware.data.pointer("/spec/necessary/resource/zookeeper/requests/cpu");
    assert_eq!(cpu, Some(&json!("20m")), "a fraction would have been read as a number");
}

#[tokio::test(flavor = "multi_thread")]
async fn opensaola_lifecycle_goes_through_middleware() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();

    create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    assert_generated_password(&ensemble).await;
    assert_pod_options(&ensemble, "preferred").await;
    let statuses: Vec<_> = services
        .state
        .statuses
        .statuses()
        .into_iter()
        .filter(|status| status.name.namespace == name.namespace)
        .collect();
    assert_eq!(statuses.len(), 1, "the ensemble is listed once");
    assert_eq!(
        (statuses[0].driver, statuses[0].scaling),
        (DriverKind::OpenSaola, ScalingMethod::Operator)
    );
    let kinds: Vec<_> = statuses[0].chain.iter().map(|layer| layer.kind.as_str()).collect();
    assert_eq!(kinds, ["Middleware", "ZookeeperCluster", "StatefulSet"]);
    let packages = services.opensaola().list_packages(&admin()).clusters.remove(0).packages;
    assert!(
        packages
            .iter()
            .any(|package| package.state == PackageState::Enabled && package.users.contains(&name)),
        "{packages:?}"
    );
    let writer = Writer::start(&ensemble.client_address().await).await;

    scale_and_wait(services, &name, 5).await;
    let middleware = middlewares(&ensemble).get("zk").await.unwrap();
    assert_eq!(
        middleware.data.pointer("/spec/necessary/resource/zookeeper/replicas"),
        Some(&json!(5))
    );
    scale_and_wait(services, &name, 3).await;
    check_settings_change(services, &ensemble).await;
    check_pod_template_change(services, &ensemble).await;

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
    wait_until("every member has the new settings", 20, async || {
        members_awaiting_settings(services, &ensemble) == 0
    })
    .await;
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());

    drop(writer);
    check_stuck_update(services, &ensemble).await;
    let (old, new) = check_package_update(&server, &ensemble).await;
    let newest = check_requested_update(&server, &ensemble).await;

    let id = start_operation(services, &name, Intent::Delete { volumes: false })
        .await
        .expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    assert!(
        middlewares(&ensemble).get_opt("zk").await.unwrap().is_none()
            && ensemble.pod_uids().await.is_empty()
    );
    assert_eq!(
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.len(),
        5,
        "all volumes are retained, including those of the two removed members"
    );
    for (package, action) in [
        (&old, PackageAction::Enable),
        (&new, PackageAction::Remove),
        (&newest, PackageAction::Remove),
    ] {
        let confirmation =
            Confirmation { reason: "as it was", reviewed_version: None, typed_name: None };
        assert_eq!(
            services
                .opensaola()
                .change_package(
                    &admin(),
                    PackageRequest { cluster: "test", package, action },
                    confirmation
                )
                .await
                .unwrap(),
            ChangeOutcome::Done
        );
    }
}

/// Publishes another version of the package and updates the ensemble to it. Nothing else differs,
/// so no member restarts. Returns the old and the new package name.
async fn check_package_update(server: &TestServer, ensemble: &TestEnsemble) -> (String, String) {
    let services = &server.app.services;
    let name = ensemble.name();
    let before = ensemble.pod_uids().await;
    let archive = tar_gz(&example("1.3.1-8.0.1"));
    let (check, outcome) = services
        .opensaola()
        .publish_package(&admin(), "test", archive, "a newer one", None)
        .await
        .expect("the package is valid");
    assert_eq!(outcome, ChangeOutcome::Done);
    let plan = services.opensaola().plan_package_update(&admin(), &name, None).unwrap();
    assert_eq!((plan.to.as_str(), plan.blocker.clone()), (check.name.as_str(), None));
    server.sign_in().await;
    let shell = Shell::new(&server.url, &api_client(server, "admin", "test").await.secret);
    let update = async |flags: &[&str]| {
        shell.run(&[&["package", "update", &name.to_string()], flags].concat()).await
    };
    let (code, output) = update(&["--dry-run"]).await;
    assert!(
        code == 0 && output.contains(&format!("--plan {}", plan.observed_version)),
        "{code} {output}"
    );
    assert_eq!(
        update(&["--reason", "the newer one", "--plan", &plan.observed_version]).await,
        (0, format!("{} to {}: done\n", plan.from, plan.to))
    );
    let packages = services.opensaola().list_packages(&admin()).clusters.remove(0).packages;
    assert!(
        packages.iter().any(|package| package.name == check.name && package.users.contains(&name)),
        "{packages:?}"
    );
    assert_eq!(
        services.opensaola().plan_package_update(&admin(), &name, None).unwrap().blocker,
        Some(PackageBlocker::SamePackage)
    );
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");
    (plan.from, check.name)
}

/// Updates the package again, under a policy that requires approval for upgrades. Returns the new
/// package name.
async fn check_requested_update(server: &TestServer, ensemble: &TestEnsemble) -> String {
    let services = &server.app.services;
    let name = ensemble.name();
    let archive = tar_gz(&example("1.3.1-8.0.2"));
    let (package, _) = services
        .opensaola()
        .publish_package(&admin(), "test", archive, "the newest", None)
        .await
        .expect("the package is valid");
    let policy = Policy {
        rules: [(PolicyAction::Upgrade, Rule::NeedsApproval)].into(),
        ..Policy::new(Scope::Ensemble(name.clone()))
    };
    services.self_service().save_policy(&admin(), policy, None, "production").await.unwrap();
    let client = api_client(server, "operator", "test").await;
    let shell = Shell::new(&server.url, &client.secret);
    let (code, output) =
        shell.run(&["package", "update", &name.to_string(), "--reason", "the newest"]).await;
    assert_eq!(code, 8, "{output}");
    let current = || services.opensaola().plan_package_update(&admin(), &name, None).unwrap();
    assert!(
        current().from != package.name && !current().is_pending(),
        "nothing is written before the approval"
    );

    let request = format!(
        "/requests/{}",
        client.get("/requests?view=open").await.1["items"][0]["id"].as_str().unwrap()
    );
    let approver = signed_in_user(server, "mei", "approver", "test").await;
    assert_eq!(
        TestServer::location(&approver.post(&format!("{request}/approve"), &[]).await),
        request
    );
    wait_until("the request is done", 60, async || client.get(&request).await.1["state"] == "done")
        .await;
    assert_eq!(current().from, package.name);
    package.name
}

/// Checks that pod template changes reach the pods, which the pravega operator replaces. Values
/// that OpenSaola's templates could misread are rejected.
async fn check_pod_template_change(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let template_error = services
        .actions()
        .plan_input(&admin(), &name, pod_form(&[(PodKey::Annotations, "note={{ .Globe.Name }}")]))
        .await
        .unwrap_err();
    let error =
        FieldError::Pod(PodFieldError::TemplateUnsafe { value: "{{ .Globe.Name }}".into() });
    assert_eq!(
        template_error.kind,
        AppError::Invalid { field: Field::Pod(PodKey::Annotations), error }
    );

    let before = ensemble.pod_uids().await;
    let form = pod_form(&[
        (PodKey::Cpu, "25m"),
        (PodKey::HeapMb, "104"),
        (PodKey::Labels, "team=payments"),
        (PodKey::Annotations, "example.org/note=true"),
        (PodKey::Tolerations, "dedicated=zk:NoExecute"),
    ]);
    let id = pod_template::start_template_change(services, &name, &form).await;
    let operation = wait_for_end(services, &id, 240).await;
    assert_succeeded(&operation);
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    for pod in pod_template::list_pods(ensemble).await {
        let (pod, container) = pod_template::pod_and_container(&pod);
        assert_eq!(container["resources"]["requests"]["cpu"], json!("25m"));
        let labels = &pod["metadata"]["labels"];
        let annotations = &pod["metadata"]["annotations"];
        assert_eq!(
            (&labels["team"], &labels["middleware"]),
            (&json!("payments"), &json!("zookeeper")),
            "the package's labels remain"
        );
        assert_eq!(annotations["example.org/note"], json!("true"));
    }
    let label_error = services
        .actions()
        .plan_input(&admin(), &name, pod_form(&[(PodKey::Labels, "")]))
        .await
        .unwrap_err();
    let error = FieldError::Pod(PodFieldError::NotRemovable { line: "team=payments".into() });
    assert_eq!(label_error.kind, AppError::Invalid { field: Field::Pod(PodKey::Labels), error });
    // A list is replaced as a whole, so it can be emptied.
    let form = pod_form(&[(PodKey::Tolerations, "")]);
    let id = pod_template::start_template_change(services, &name, &form).await;
    assert_succeeded(&wait_for_end(services, &id, 240).await);
}

/// Checks that OpenSaola's parameters reach the members' ConfigMap and stay pending until the next
/// restart.
async fn check_settings_change(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let form = |settings: &[(SettingKey, &str)]| ConfigureForm {
        inputs: settings
            .iter()
            .map(|(key, value)| SettingInput { key: *key, value: (*value).to_owned() })
            .collect(),
        later: true,
        review: true,
    };
    // The package's schema drops this setting.
    let error = services
        .actions()
        .plan_input(&admin(), &name, form(&[(SettingKey::MaxClientCnxns, "77")]))
        .await
        .unwrap_err();
    let field = Field::Setting(SettingKey::MaxClientCnxns);
    assert_eq!(
        error.kind,
        AppError::Invalid { field, error: FieldError::Setting(SettingError::Ignored) }
    );

    let form = form(&[(SettingKey::SyncLimit, "12"), (SettingKey::PurgeInterval, "24")]);
    let id = configure::start_configure(services, &name, &form).await;
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    let middleware = middlewares(ensemble).get("zk").await.unwrap();
    let config = middleware.data.pointer("/spec/parameters/config").unwrap();
    assert_eq!((&config["syncLimit"], &config["autoPurgePurgeInterval"]), (&json!(12), &json!(24)));
    wait_until("the settings are reported as pending", 20, async || {
        members_awaiting_settings(services, ensemble) == 3
    })
    .await;
}

fn members_awaiting_settings(services: &Services, ensemble: &TestEnsemble) -> u16 {
    let status =
        services.state.statuses.find(&ensemble.name()).expect("the ensemble has a status").status;
    let waiting = |finding: &Finding| {
        if let Finding::SettingsPending { waiting, .. } = finding { Some(*waiting) } else { None }
    };
    status.findings.iter().find_map(waiting).unwrap_or_default()
}

/// Checks that a stuck update is reported and can be cancelled. Until then OpenSaola ignores all
/// other changes, but the members keep serving.
async fn check_stuck_update(services: &Services, ensemble: &TestEnsemble) {
    let name = ensemble.name();
    let stuck_and_serving = || {
        let status = services.state.statuses.find(&name).expect("the ensemble has a status").status;
        let is_stuck = |finding: &Finding| match finding {
            Finding::Owner { problem: OperatorProblem::UpdateStuck { version, .. }, .. } => {
                version == "7.7.7"
            }
            _ => false,
        };
        (status.findings.iter().any(is_stuck), status.quorum.serving)
    };
    annotate(ensemble, json!({"middleware.cn/update": "7.7.7"})).await;
    wait_until("the stuck update is reported", 40, async || stuck_and_serving() == (true, 3)).await;
    assert_eq!(
        middlewares(ensemble).get("zk").await.unwrap().data["status"]["state"],
        "Unavailable",
        "as with the real OpenSaola"
    );
    let plan = services.opensaola().plan_package_update(&admin(), &name, None).unwrap();
    assert_eq!((plan.pending_version.as_deref(), plan.blocker.clone()), (Some("7.7.7"), None));
    let cancellation = UpdateConfirmation {
        cancel: true,
        reason: "a mistake",
        reviewed_version: Some(&plan.observed_version),
    };
    assert_eq!(
        services.opensaola().update_package(&admin(), &name, cancellation).await.unwrap().started(),
        Some(ChangeOutcome::Done)
    );
    wait_until("the ensemble is healthy again", 20, async || {
        services.state.statuses.find(&name).is_some_and(|row| row.status.health == Health::Healthy)
    })
    .await;
}
