//! Missing Kubernetes permissions are reported before anything is changed, and everything else keeps working.

use menagerie_core::config::Route;
use menagerie_model::{
    Permission,
    action::{ActionKind, create::CreateForm},
    ensemble::driver::DriverKind,
    error::AppError,
    plan::{Guard, GuardFact, Intent, Plan},
};

use crate::support::{
    asked::Asked,
    ensemble::TestEnsemble,
    identity::{Identity, changed_kubeconfig, directly},
    kube::{Site, panel_kubeconfig, watched},
    made::form,
    operations::{admin, serves, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    process::{OlderApiServer, over_port_6444},
};

/// Returns the missing Kubernetes permissions that block the plan, if any.
fn lacks(plan: &Plan) -> Vec<String> {
    match plan.obstacle() {
        Some(GuardFact::PanelMayNot { missing, .. }) => missing.iter().map(Permission::to_string).collect(),
        _ => vec![],
    }
}

async fn page(panel: &TestPanel, path: &str, language: &str) -> String {
    let request = panel.client.get(format!("{}{path}", panel.url)).header("accept-language", language);
    request.send().await.unwrap().text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn read_only_server_reports_missing_permissions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let reader = Identity::new(&ensemble.client, &ensemble.namespace).await.may("menagerie-read").await;
    let panel = TestPanel::start(config(&database.url(), vec![directly(&reader)])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    serves(services, &name).await;
    let plan = async |intent: &Intent| services.plan(&admin(), &name, intent).await.unwrap();
    // Until the permissions are loaded, planning tries the first write, which is denied.
    until("the permissions are loaded", 120, async || {
        let abilities = services.get_ensemble(&admin(), &name).await.unwrap().abilities;
        abilities.iter().any(|ability| matches!(ability.blocked_by, Some(GuardFact::PanelMayNot { .. })))
    })
    .await;

    let restart = plan(&Intent::RESTART).await;
    assert_eq!(lacks(&restart), ["delete pods"]);
    let refused = services.request(&admin(), &name, Intent::RESTART, "why not", Some(&restart.fingerprint)).await.unwrap_err().kind;
    assert!(matches!(refused, AppError::Blocked { fact } if matches!(*fact, GuardFact::PanelMayNot { .. })));
    assert!(lacks(&plan(&Intent::Scale { to: 3 }).await).contains(&"patch statefulsets.apps".to_owned()));
    let form = CreateForm {
        cluster: "test".into(),
        namespace: name.namespace.clone(),
        name: "zk-new".into(),
        review: "yes".into(),
        version: "3.9.4".into(),
        ..CreateForm::default()
    };
    let create = services.plan_creation(&admin(), &form).await.unwrap();
    assert!(lacks(&create).contains(&"create secrets".to_owned()) && !lacks(&create).contains(&"create namespaces".to_owned()));

    panel.sign_in().await;
    let address = format!("/ensembles/test/{}/zk", name.namespace);
    let english = format!("Menagerie lacks permission to delete pods in {} on test.", name.namespace);
    assert!(page(&panel, &format!("{address}/restart"), "en").await.contains(&english));
    assert!(page(&panel, &address, "en").await.contains(&english), "the ensemble's page says why");
    let chinese = format!("Menagerie 在 test 的 {} 中没有权限：delete pods。", name.namespace);
    assert!(page(&panel, &format!("{address}/restart"), "zh-CN").await.contains(&chinese));
    assert!(!page(&panel, "/", "en").await.contains("Menagerie lacks permission"), "no read permission is missing");

    let refused: Vec<_> = Asked::all(&reader.user()).into_iter().filter(Asked::refused).collect();
    assert!(refused.is_empty(), "the server sent forbidden requests: {refused:#?}");
    reader.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn forbidden_kinds_are_reported_on_pages() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let reader = Identity::new(&ensemble.client, &ensemble.namespace).await.may_read_a_part().await;
    let panel = TestPanel::start(config(&database.url(), vec![directly(&reader)])).await;
    serves(&panel.panel.services, &ensemble.name()).await;
    panel.sign_in().await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let english = "Menagerie lacks permission to watch poddisruptionbudgets.policy, watch nodes and watch events on test.";
    let chinese = "Menagerie 在 test 上没有权限：watch poddisruptionbudgets.policy、watch nodes 和 watch events。";
    for path in ["/", &address] {
        let text = page(&panel, path, "en").await;
        assert!(text.contains(english) && text.contains("Kubernetes events are not shown."), "{path}");
        assert!(page(&panel, path, "zh-CN").await.contains(chinese), "{path}");
    }
    let beside = "missing permissions: watch poddisruptionbudgets.policy, watch nodes and watch events";
    assert!(page(&panel, "/operations", "en").await.contains(beside), "the note appears next to the cluster on every page");
    // If nodes can't be read, the plan warns instead of rejecting the selector.
    let form = CreateForm { node_selector: "disk=none-has-it".into(), name: "zk-new".into(), ..form(&ensemble.name(), 1) };
    let plan = panel.panel.services.plan_creation(&admin(), &form).await.unwrap();
    assert!(plan.guards.contains(&Guard::warns(GuardFact::NodesNotSeen)), "{:?}", plan.guards);
    reader.remove().await;
}

#[tokio::test]
async fn role_binding_applies_only_in_its_namespace() {
    let site = Site::new(Route::Auto).await;
    let here = Identity::new(&site.client, &site.namespace).await.may("menagerie-read").await;
    let here = here.may_here("menagerie-act").await.may_here("menagerie-secrets").await;
    let (cluster, watching) = watched(here.kubeconfig.path().into(), Route::Auto, None).await;
    let lacking =
        async || Some(cluster.missing(ActionKind::Restart, DriverKind::StatefulSet, "default")).filter(|missing| !missing.is_empty());
    let elsewhere = site.until("the permissions are loaded", lacking).await;
    assert_eq!(elsewhere, [Permission::of("delete", "", "pods")]);
    for action in ActionKind::ALL {
        assert_eq!(cluster.missing(action, DriverKind::StatefulSet, &site.namespace), [], "{action:?}");
    }
    let nowhere = cluster.missing(ActionKind::Create, DriverKind::StatefulSet, "not-there-yet");
    assert!(nowhere.contains(&Permission::of("create", "", "namespaces")), "{nowhere:?}");
    watching.abort();
    here.remove().await;
    site.remove().await;
}

/// Covers Kubernetes 1.33 and older, where a watch's initial list is not streamed.
#[tokio::test]
async fn watches_work_without_streaming_lists() {
    let site = Site::new(Route::Auto).await;
    site.write(include_str!("../fixtures/opted_in.yaml")).await;
    let older = OlderApiServer::start().await;
    let file = changed_kubeconfig(|access| *access = over_port_6444(panel_kubeconfig()));
    let (cluster, watching) = watched(file.path().into(), Route::Auto, None).await;
    site.until("the cluster is ready", async || cluster.state().ready.then_some(())).await;
    let now = menagerie_model::Timestamp::from_ms(0);
    assert_eq!(cluster.observe(&site.namespace, "zk-opted", now).len(), 1);
    site.write(&include_str!("../fixtures/opted_in.yaml").replace("zk-opted", "zk-later")).await;
    site.until("a later change is observed", async || cluster.observe(&site.namespace, "zk-later", now).pop()).await;
    site.until("the package objects are loaded", async || (!cluster.packages().is_unread).then_some(())).await;
    assert_eq!(cluster.forbidden(), []);
    watching.abort();
    drop(older);
    site.remove().await;
}
