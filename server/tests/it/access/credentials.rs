//! Credentials for ensembles whose ACLs require authentication. Only the users that a credential is
//! meant for can read and write with it.

use menagerie_model::{
    access::{Binding, Role, Scope},
    error::AppError,
    znodes::change::ZnodeBlocker,
};
use menagerie_view::znodes::compare::CompareQuery;
use serde_json::json;

use crate::support::{
    actor,
    credentials::{add, create_protected, read},
    ensemble::{EnsembleOptions, TestEnsemble},
    kube::offline_cluster,
    members::Members,
    operations::wait_until_healthy,
    postgres::TestDatabase,
    test_server::{TestServer, config, shared_ensemble_path, signed_in_to, test_cluster},
    users::{api_client, signed_in_user},
};

#[tokio::test]
async fn credential_is_used_only_for_permitted_roles() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let ensemble = shared_ensemble_path(&server).await;
    let [viewer, editor, admin] = [
        api_client(&server, "viewer", "*").await,
        api_client(&server, "editor", "*").await,
        api_client(&server, "admin", "*").await,
    ];
    let path =
        create_protected(&Members::shared().await.addresses[0].to_string(), "app:open sesame")
            .await;
    let allowed = (200, json!("a secret plan"));
    let denied = (403, json!("znode_denied"));
    assert_eq!(
        [read(&viewer, &ensemble, &path).await, read(&editor, &ensemble, &path).await],
        [denied.clone(), denied.clone()]
    );

    let credential = |password: &str| {
        json!({
            "kind": "digest",
            "name": "app",
            "password": password,
            "scope": "test",
            "usedFor": "znode_write",
        })
    };
    let first = add(&admin, credential("open sesame")).await;
    assert_eq!(
        [read(&viewer, &ensemble, &path).await, read(&editor, &ensemble, &path).await],
        [denied.clone(), allowed.clone()]
    );
    let write_request = json!({"path": path, "version": 0, "text": "another", "reason": "CHG-8"});
    assert_eq!(editor.post(&format!("{ensemble}/znode/write"), &write_request).await.0, 200);

    // Adding the same name again replaces the password, and a wrong password grants no access.
    let second = add(&admin, credential("wrong")).await;
    assert_eq!(read(&editor, &ensemble, &path).await, denied);
    let mut listed = admin.get("/credentials").await.1;
    // Other tests create ensembles meanwhile.
    listed["items"][0].as_object_mut().unwrap().remove("unconfirmed").unwrap();
    assert_eq!(
        listed["items"],
        json!([{
            "id": second,
            "kind": "digest",
            "name": "app",
            "scope": "test",
            "usedFor": "znode_write",
        }])
    );
    assert_eq!(
        admin.request("DELETE", &format!("/credentials/{first}")).send().await.unwrap().status(),
        404
    );
    assert_eq!(
        admin.request("DELETE", &format!("/credentials/{second}")).send().await.unwrap().status(),
        204
    );
    assert_eq!(read(&editor, &ensemble, &path).await, denied);

    let audit = admin.get("/audit").await.1.to_string();
    assert!(
        audit.contains("add_credential")
            && audit.contains("remove_credential")
            && !audit.contains("sesame"),
        "{audit}"
    );
    drop(database);
}

#[tokio::test]
async fn credential_form_error_keeps_input_except_password() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let form = |name: &'static str, scope: &'static str| {
        [
            ("kind", "digest"),
            ("name", name),
            ("password", "open sesame"),
            ("scope", scope),
            ("used_for", "znode_read"),
        ]
    };
    for (name, scope, expected_error) in [
        ("", "test", "Name: Required."),
        ("a:b", "test", "not allowed in a name"),
        ("app", "test:/config", "for whole ensembles"),
        ("app", "tset", "no cluster"),
    ] {
        let response = server.post("/access/credentials", &form(name, scope)).await;
        let location = TestServer::location(&response);
        let page = server.get(&location).await.text().await.unwrap();
        assert!(page.contains(expected_error), "{expected_error}: {location}");
        assert!(
            page.contains(&format!("value=\"{scope}\""))
                && !location.contains("sesame")
                && !page.contains("sesame"),
            "{location}"
        );
    }
    drop(database);
}

const JAAS: &str = "Server { org.apache.zookeeper.server.auth.DigestLoginModule required \
    user_app=\"open sesame\"; };";

#[tokio::test(flavor = "multi_thread")]
async fn sasl_ensemble_requires_correct_password() {
    let database = TestDatabase::new().await;
    let zoo_cfg = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n\
        sessionRequireClientSASLAuth=true\nfips-mode=false\n";
    let ensemble = TestEnsemble::with_options(
        &test_cluster(),
        1,
        &EnsembleOptions { zoo_cfg, jaas: JAAS, ..EnsembleOptions::default() },
    )
    .await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let url = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let admin = api_client(&server, "admin", "*").await;
    // On a busy machine, a new server's first sessions take longer than Menagerie waits.
    let read_root = async || {
        server
            .wait_until("the member answers", async || read(&admin, &url, "/").await.0 != 503)
            .await;
        read(&admin, &url, "/").await
    };
    let refused = (403, json!("ensemble_refuses"));
    assert_eq!(read_root().await, refused);
    let credential = |password: &str| {
        json!({
            "kind": "sasl",
            "name": "app",
            "password": password,
            "scope": "*",
            "usedFor": "znode_read",
        })
    };
    add(&admin, credential("wrong")).await;
    assert_eq!(read_root().await, refused);
    add(&admin, credential("open sesame")).await;
    assert_eq!(read_root().await.0, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn path_editor_uses_credential_only_within_scope() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let ensemble = shared_ensemble_path(&server).await;
    let admin = api_client(&server, "admin", "*").await;
    server
        .wait_until("the ensemble is serving", async || {
            admin.get(&ensemble).await.1["health"] == "serves"
        })
        .await;
    let member = Members::shared().await.addresses[0].to_string();
    let own_path = create_protected(&member, "app:sesame").await;
    let other_path = create_protected(&member, "app:sesame").await;
    add(
        &admin,
        json!({
            "kind": "digest",
            "name": "app",
            "password": "sesame",
            "scope": "test",
            "usedFor": "znode_write",
        }),
    )
    .await;
    let mei = signed_in_user(&server, "mei", "viewer", "test").await;
    let response = server
        .post(
            &format!("/access/accounts/{}/bind", mei.id.0),
            &[("role", "editor"), ("scope", &format!("test:{own_path}"))],
        )
        .await;
    assert!(!TestServer::location(&response).contains("problem"));

    assert!(
        mei.get_text(&format!("{ensemble}/znodes?path={own_path}")).await.contains("a secret plan")
    );
    assert_eq!(mei.get(&format!("{ensemble}/znodes?path={other_path}")).await.status(), 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn znode_copy_does_not_leak_credential_hash() {
    let database = TestDatabase::new().await;
    let cluster = test_cluster();
    let (source, target) =
        tokio::join!(TestEnsemble::plain(&cluster, 1), TestEnsemble::plain(&cluster, 1));
    let server = TestServer::start(config(&database.url(), vec![cluster])).await;
    server.sign_in().await;
    let services = &server.app.services;
    for ensemble in [&source, &target] {
        wait_until_healthy(services, &ensemble.name()).await;
    }
    let admin = api_client(&server, "admin", "*").await;
    let scope = format!("test/{}", source.namespace);
    add(
        &admin,
        json!({
            "kind": "digest",
            "name": "fleet",
            "password": "weak",
            "scope": scope,
            "usedFor": "znode_write",
        }),
    )
    .await;
    let znode =
        json!({"path": "/own", "acl": ["auth::cdrwa", "world:anyone:cdrwa"], "reason": "x"});
    let (status, response) = api_client(&server, "editor", "*")
        .await
        .post(&format!("/ensembles/{}/znode/create", source.name()), &znode)
        .await;
    assert_eq!(status, 200, "{response}");

    let roles = [&source, &target]
        .map(|ensemble| Binding { role: Role::Editor, scope: Scope::Ensemble(ensemble.name()) });
    let query = CompareQuery {
        path: "/".into(),
        with: target.name().to_string(),
        other: "/".into(),
        after: String::new(),
    };
    let copy = async |cx| {
        services
            .znodes()
            .copy_compared_znodes(&cx, &source.name(), &query, &["own".into()], "x", None)
            .await
    };
    let refused = copy(actor::with_roles("editor", roles.into())).await.err().unwrap();
    assert!(
        matches!(refused.kind, AppError::ZnodeBlocked { blocker: ZnodeBlocker::HiddenAcl, .. }),
        "{refused:?}"
    );
    let viewer = vec![
        Binding { role: Role::Viewer, scope: Scope::Ensemble(source.name()) },
        Binding { role: Role::Editor, scope: Scope::Ensemble(target.name()) },
    ];
    let acl = ["digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "world:anyone:cdrwa"];
    let znode = json!({"path": "/app", "acl": acl, "reason": "x"});
    assert_eq!(
        api_client(&server, "editor", "*")
            .await
            .post(&format!("/ensembles/{}/znode/create", source.name()), &znode)
            .await
            .0,
        200
    );
    let viewer = actor::with_roles("viewer of the source", viewer);
    let refused = services
        .znodes()
        .copy_compared_znodes(&viewer, &source.name(), &query, &["app".into()], "x", None)
        .await
        .err()
        .unwrap();
    assert!(
        matches!(refused.kind, AppError::ZnodeBlocked { blocker: ZnodeBlocker::HiddenAcl, .. }),
        "{refused:?}"
    );
    copy(actor::with_roles(
        "editor of all",
        vec![Binding { role: Role::Editor, scope: Scope::Everything }],
    ))
    .await
    .unwrap();
}
