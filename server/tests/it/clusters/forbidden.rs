//! Missing Kubernetes permissions are reported before anything is changed, and everything else
//! keeps working.

use menagerie_core::config::Route;
use menagerie_model::{
    Permission,
    actions::{ActionKind, intent::Intent, scheduling::SchedulingFact},
    ensemble::driver::DriverKind,
    error::AppError,
    plan::{Guard, GuardFact, Plan},
};
use menagerie_view::actions::create::CreateForm;

use crate::support::{
    creation::form,
    ensemble::TestEnsemble,
    identity::{Identity, changed_kubeconfig, direct_cluster},
    kube::{TestNamespace, server_kubeconfig, watch_cluster},
    kube_audit::AuditedRequest,
    members::Members,
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    process::{OlderApiServer, older_api_kubeconfig},
    reader::ensemble_name,
    test_server::{TestServer, config, test_cluster},
};

/// Returns the missing Kubernetes permissions that block the plan, if any.
fn missing_permissions(plan: &Plan) -> Vec<String> {
    match plan.blocker() {
        Some(GuardFact::MissingPermissions { missing, .. }) => {
            missing.iter().map(Permission::to_string).collect()
        }
        _ => vec![],
    }
}

async fn get_page(server: &TestServer, path: &str, language: &str) -> String {
    let request =
        server.client.get(format!("{}{path}", server.url)).header("accept-language", language);
    request.send().await.unwrap().text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn read_only_server_reports_missing_permissions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let reader = Identity::new(&ensemble.client, &ensemble.namespace)
        .await
        .with_cluster_role("menagerie-read")
        .await;
    let server = TestServer::start(config(&database.url(), vec![direct_cluster(&reader)])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let plan =
        async |intent: &Intent| services.actions().plan(&admin(), &name, intent).await.unwrap();
    // Until the permissions are loaded, planning tries the first write, which is denied.
    wait_until("the permissions are loaded", 120, async || {
        let abilities =
            services.ensembles().get_ensemble_summary(&admin(), &name).await.unwrap().abilities;
        abilities
            .iter()
            .any(|ability| matches!(ability.blocked_by, Some(GuardFact::MissingPermissions { .. })))
    })
    .await;

    let restart = plan(&Intent::RESTART).await;
    assert_eq!(missing_permissions(&restart), ["delete pods"]);
    let refused = services
        .operations()
        .request(&admin(), &name, Intent::RESTART, "why not", Some(&restart.fingerprint))
        .await
        .unwrap_err()
        .kind;
    assert!(matches!(
        refused,
        AppError::Blocked { fact } if matches!(*fact, GuardFact::MissingPermissions { .. })
    ));
    // Its hand-written server list comes first, because no permission would help with that.
    let mut scale = plan(&Intent::Scale { to: 3 }).await;
    assert!(scale.blocker().is_some_and(GuardFact::is_permanent));
    scale.guards.retain(|guard| !guard.fact.is_permanent());
    assert!(missing_permissions(&scale).contains(&"patch statefulsets.apps".to_owned()));
    let form = CreateForm {
        cluster: "test".into(),
        namespace: name.namespace.clone(),
        name: "zk-new".into(),
        review: true,
        version: "3.9.7".into(),
        ..CreateForm::default()
    };
    let create = services.actions().plan_creation(&admin(), &form).await.unwrap();
    assert!(
        missing_permissions(&create).contains(&"create secrets".to_owned())
            && !missing_permissions(&create).contains(&"create namespaces".to_owned())
    );

    server.sign_in().await;
    let url = format!("/ensembles/test/{}/zk", name.namespace);
    let english =
        format!("Menagerie lacks permission to delete pods in {} on test.", name.namespace);
    assert!(get_page(&server, &format!("{url}/restart"), "en").await.contains(&english));
    assert!(get_page(&server, &url, "en").await.contains(&english), "the ensemble's page says why");
    let chinese = format!("Menagerie 在 test 的 {} 中没有权限：delete pods。", name.namespace);
    assert!(get_page(&server, &format!("{url}/restart"), "zh-CN").await.contains(&chinese));
    assert!(
        !get_page(&server, "/", "en").await.contains("Menagerie lacks permission"),
        "no read permission is missing"
    );

    let refused: Vec<_> = AuditedRequest::by_user(&reader.user())
        .into_iter()
        .filter(AuditedRequest::is_forbidden)
        .collect();
    assert!(refused.is_empty(), "the server sent forbidden requests: {refused:#?}");
    reader.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn forbidden_kinds_are_reported_on_pages() {
    let database = TestDatabase::new().await;
    let name = ensemble_name(Members::shared().await);
    let home = TestEnsemble::empty_namespace(&test_cluster()).await;
    let reader = Identity::new(&home.client, &home.namespace).await.with_partial_read().await;
    let server = TestServer::start(config(&database.url(), vec![direct_cluster(&reader)])).await;
    wait_until_healthy(&server.app.services, &name).await;
    server.sign_in().await;
    let url = format!("/ensembles/test/{}/zk", name.namespace);
    let english = "Menagerie lacks permission to watch poddisruptionbudgets.policy, watch nodes \
        and watch events on test.";
    let chinese = "Menagerie 在 test 上没有权限：watch poddisruptionbudgets.policy、watch nodes 和 \
        watch events。";
    for path in ["/", &url] {
        let text = get_page(&server, path, "en").await;
        assert!(
            text.contains(english) && text.contains("Kubernetes events are not shown."),
            "{path}"
        );
        assert!(get_page(&server, path, "zh-CN").await.contains(chinese), "{path}");
    }
    let cluster_note =
        "missing permissions: watch poddisruptionbudgets.policy, watch nodes and watch events";
    assert!(
        get_page(&server, "/operations", "en").await.contains(cluster_note),
        "the note appears next to the cluster on every page"
    );
    // If nodes can't be read, the plan warns instead of rejecting the selector.
    let form = CreateForm {
        node_selector: "disk=none-has-it".into(),
        name: "zk-new".into(),
        ..form(&home.name(), 1)
    };
    let plan = server.app.services.actions().plan_creation(&admin(), &form).await.unwrap();
    assert!(plan.guards.contains(&Guard::warns(SchedulingFact::NodesNotSeen)), "{:?}", plan.guards);
    reader.remove().await;
}

#[tokio::test]
async fn role_binding_applies_only_in_its_namespace() {
    let env = TestNamespace::new(Route::Auto).await;
    let identity =
        Identity::new(&env.client, &env.namespace).await.with_cluster_role("menagerie-read").await;
    let identity = identity
        .with_namespace_role("menagerie-act")
        .await
        .with_namespace_role("menagerie-secrets")
        .await;
    let identity = identity.with_namespace_role("menagerie-files").await;
    let (cluster, watch_task) =
        watch_cluster(identity.kubeconfig.path().into(), Route::Auto, None).await;
    let missing_in_default = async || {
        Some(cluster.missing_for_action(ActionKind::Restart, DriverKind::StatefulSet, "default"))
            .filter(|missing| !missing.is_empty())
    };
    let missing_elsewhere = env.wait_for("the permissions are loaded", missing_in_default).await;
    assert_eq!(missing_elsewhere, [Permission::new("delete", "", "pods")]);
    for action in ActionKind::ON_MEMBERS {
        assert_eq!(
            cluster.missing_for_action(action, DriverKind::StatefulSet, &env.namespace),
            [],
            "{action:?}"
        );
    }
    let missing_for_new_namespace =
        cluster.missing_for_action(ActionKind::Create, DriverKind::StatefulSet, "not-there-yet");
    assert!(
        missing_for_new_namespace.contains(&Permission::new("create", "", "namespaces")),
        "{missing_for_new_namespace:?}"
    );
    watch_task.abort();
    identity.remove().await;
    env.remove().await;
}

/// Covers Kubernetes 1.33 and older, where a watch's initial list is not streamed.
#[tokio::test]
async fn watches_work_without_streaming_lists() {
    let env = TestNamespace::new(Route::Auto).await;
    env.apply(include_str!("../../fixtures/opted_in.yaml")).await;
    let api_server = OlderApiServer::start().await;
    let file =
        changed_kubeconfig(|kubeconfig| *kubeconfig = older_api_kubeconfig(server_kubeconfig()));
    let (cluster, watch_task) = watch_cluster(file.path().into(), Route::Auto, None).await;
    env.wait_for("the cluster is ready", async || cluster.state().ready.then_some(())).await;
    let now = menagerie_model::Timestamp::from_ms(0);
    assert_eq!(cluster.observe(&env.namespace, "zk-opted", now).len(), 1);
    env.apply(&include_str!("../../fixtures/opted_in.yaml").replace("zk-opted", "zk-later")).await;
    env.wait_for("a later change is observed", async || {
        cluster.observe(&env.namespace, "zk-later", now).pop()
    })
    .await;
    env.wait_for("the package objects are loaded", async || {
        (!cluster.packages().secrets_unreadable).then_some(())
    })
    .await;
    assert_eq!(cluster.forbidden(), []);
    watch_task.abort();
    drop(api_server);
    env.remove().await;
}
