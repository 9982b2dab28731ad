//! Credentials for ensembles whose ACLs require authentication. Only the users that a credential is meant for can read and write with it.

use menagerie_model::{
    access::{Binding, Role, Scope},
    error::AppError,
    znode::{change::ZnodeObstacle, compare::CompareQuery},
};
use serde_json::json;

use crate::support::{
    actor,
    credentials::{add, guarded, read},
    ensemble::{Shape, TestEnsemble},
    members::Members,
    operations::serves,
    panel::{TestPanel, config, empty_namespace, known, signed_in_to, test_cluster},
    people::{program, somebody},
    postgres::TestDatabase,
};

#[tokio::test]
async fn credential_is_used_only_for_permitted_roles() {
    let (panel, database) = signed_in_to(Members::shared().await.cluster()).await;
    let ensemble = known(&panel).await;
    let [viewer, editor, admin] =
        [program(&panel, "viewer", "*").await, program(&panel, "editor", "*").await, program(&panel, "admin", "*").await];
    let path = guarded(&Members::shared().await.addresses[0].to_string(), "app:open sesame").await;
    let (open, closed) = ((200, json!("a secret plan")), (403, json!("znode_denied")));
    assert_eq!([read(&viewer, &ensemble, &path).await, read(&editor, &ensemble, &path).await], [closed.clone(), closed.clone()]);

    let credential =
        |password: &str| json!({"kind": "digest", "name": "app", "password": password, "scope": "test", "usedFor": "znode_write"});
    let first = add(&admin, credential("open sesame")).await;
    assert_eq!([read(&viewer, &ensemble, &path).await, read(&editor, &ensemble, &path).await], [closed.clone(), open.clone()]);
    let written = json!({"path": path, "version": 0, "text": "another", "reason": "CHG-8"});
    assert_eq!(editor.post(&format!("{ensemble}/znode/write"), &written).await.0, 200);

    // Adding the same name again replaces the password, and a wrong password grants no access.
    let second = add(&admin, credential("wrong")).await;
    assert_eq!(read(&editor, &ensemble, &path).await, closed);
    let mut listed = admin.get("/credentials").await.1;
    // Other tests create ensembles meanwhile.
    listed["items"][0].as_object_mut().unwrap().remove("unconfirmed").unwrap();
    assert_eq!(listed["items"], json!([{"id": second, "kind": "digest", "name": "app", "scope": "test", "usedFor": "znode_write"}]));
    assert_eq!(admin.ask("DELETE", &format!("/credentials/{first}")).send().await.unwrap().status(), 404);
    assert_eq!(admin.ask("DELETE", &format!("/credentials/{second}")).send().await.unwrap().status(), 204);
    assert_eq!(read(&editor, &ensemble, &path).await, closed);

    let told = admin.get("/audit").await.1.to_string();
    assert!(told.contains("add_credential") && told.contains("remove_credential") && !told.contains("sesame"), "{told}");
    drop(database);
}

#[tokio::test]
async fn credential_form_error_keeps_input_except_password() {
    let (panel, database) = signed_in_to(empty_namespace()).await;
    let form = |name: &'static str, scope: &'static str| {
        [("kind", "digest"), ("name", name), ("password", "open sesame"), ("scope", scope), ("used_for", "znode_read")]
    };
    for (name, scope, wrong) in [
        ("", "test", "Name: Required."),
        ("a:b", "test", "not allowed in a name"),
        ("app", "test:/config", "for whole ensembles"),
        ("app", "tset", "no cluster"),
    ] {
        let answer = panel.post("/access/credentials", &form(name, scope)).await;
        let back = TestPanel::leads_to(&answer);
        let page = panel.get(&back).await.text().await.unwrap();
        assert!(page.contains(wrong), "{wrong}: {back}");
        assert!(page.contains(&format!("value=\"{scope}\"")) && !back.contains("sesame") && !page.contains("sesame"), "{back}");
    }
    drop(database);
}

const JAAS: &str = "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app=\"open sesame\"; };";

#[tokio::test(flavor = "multi_thread")]
async fn sasl_ensemble_requires_correct_password() {
    let database = TestDatabase::new().await;
    let zoo_cfg = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nsessionRequireClientSASLAuth=true\n";
    let ensemble = TestEnsemble::shaped(&test_cluster(), 1, &Shape { zoo_cfg, jaas: JAAS, ..Shape::default() }).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    serves(&panel.panel.services, &ensemble.name()).await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let admin = program(&panel, "admin", "*").await;
    let refused = (403, json!("ensemble_refuses"));
    assert_eq!(read(&admin, &address, "/").await, refused);
    let credential = |password: &str| json!({"kind": "sasl", "name": "app", "password": password, "scope": "*", "usedFor": "znode_read"});
    add(&admin, credential("wrong")).await;
    assert_eq!(read(&admin, &address, "/").await, refused);
    add(&admin, credential("open sesame")).await;
    assert_eq!(read(&admin, &address, "/").await.0, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn path_editor_uses_credential_only_within_scope() {
    let (panel, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let ensemble = known(&panel).await;
    let admin = program(&panel, "admin", "*").await;
    panel.until("the ensemble is serving", async || admin.get(&ensemble).await.1["health"] == "serves").await;
    let member = Members::shared().await.addresses[0].to_string();
    let (own, other) = (guarded(&member, "app:sesame").await, guarded(&member, "app:sesame").await);
    add(&admin, json!({"kind": "digest", "name": "app", "password": "sesame", "scope": "test", "usedFor": "znode_write"})).await;
    let mei = somebody(&panel, "mei", "viewer", "test").await;
    let bound = panel.post(&format!("/access/accounts/{}/bind", mei.id.0), &[("role", "editor"), ("scope", &format!("test:{own}"))]).await;
    assert!(!TestPanel::leads_to(&bound).contains("problem"));

    assert!(mei.read(&format!("{ensemble}/znodes?path={own}")).await.contains("a secret plan"));
    assert_eq!(mei.get(&format!("{ensemble}/znodes?path={other}")).await.status(), 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn znode_copy_does_not_leak_credential_hash() {
    let (database, cluster) = (TestDatabase::new().await, test_cluster());
    let (source, target) = tokio::join!(TestEnsemble::plain(&cluster, 1), TestEnsemble::plain(&cluster, 1));
    let panel = TestPanel::start(config(&database.url(), vec![cluster])).await;
    panel.sign_in().await;
    let services = &panel.panel.services;
    for ensemble in [&source, &target] {
        serves(services, &ensemble.name()).await;
    }
    let admin = program(&panel, "admin", "*").await;
    let scope = format!("test/{}", source.namespace);
    add(&admin, json!({"kind": "digest", "name": "fleet", "password": "weak", "scope": scope, "usedFor": "znode_write"})).await;
    let znode = json!({"path": "/own", "acl": ["auth::cdrwa", "world:anyone:cdrwa"], "reason": "x"});
    let (status, answer) = program(&panel, "editor", "*").await.post(&format!("/ensembles/{}/znode/create", source.name()), &znode).await;
    assert_eq!(status, 200, "{answer}");

    let roles = [&source, &target].map(|ensemble| Binding { role: Role::Editor, scope: Scope::Ensemble(ensemble.name()) });
    let query = CompareQuery { path: "/".into(), with: target.name().to_string(), other: "/".into(), after: String::new() };
    let copy = async |cx| services.carry_znodes(&cx, &source.name(), (&query, &["own".into()]), "x").await;
    let refused = copy(actor::with_roles("editor", roles.into())).await.err().unwrap();
    assert!(matches!(refused.kind, AppError::ZnodeBlocked { obstacle: ZnodeObstacle::HiddenAcl, .. }), "{refused:?}");
    let viewer = vec![
        Binding { role: Role::Viewer, scope: Scope::Ensemble(source.name()) },
        Binding { role: Role::Editor, scope: Scope::Ensemble(target.name()) },
    ];
    let acl = ["digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "world:anyone:cdrwa"];
    let znode = json!({"path": "/app", "acl": acl, "reason": "x"});
    assert_eq!(program(&panel, "editor", "*").await.post(&format!("/ensembles/{}/znode/create", source.name()), &znode).await.0, 200);
    let viewer = actor::with_roles("viewer of the source", viewer);
    let refused = services.carry_znodes(&viewer, &source.name(), (&query, &["app".into()]), "x").await.err().unwrap();
    assert!(matches!(refused.kind, AppError::ZnodeBlocked { obstacle: ZnodeObstacle::HiddenAcl, .. }), "{refused:?}");
    copy(actor::with_roles("editor of all", vec![Binding { role: Role::Editor, scope: Scope::Everything }])).await.unwrap();
}
