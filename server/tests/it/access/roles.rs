//! Users, roles and tokens over HTTP: hidden ensembles are neither listed nor counted, access
//! changes apply immediately, and secrets are shown once.

use futures::StreamExt;
use menagerie_model::audit::{AuditAction, AuditQuery, AuditResult};
use menagerie_view::{
    access::{account::AccountForm, token::TokenForm},
    fleet::FleetQuery,
};
use reqwest::StatusCode;
use tokio::time::{Duration, timeout};

use crate::support::{
    actor,
    kube::offline_cluster,
    members::Members,
    test_server::{TestServer, shared_ensemble_path, signed_in, signed_in_to},
    users::signed_in_user,
};

async fn audit_entries(server: &TestServer, actor: &str) -> Vec<(AuditAction, AuditResult)> {
    let query = AuditQuery { actor: actor.into(), ..AuditQuery::default() };
    let page =
        server.app.services.audit().list_audit(&actor::admin("admin"), &query).await.unwrap();
    page.events.into_iter().map(|event| (event.action, event.result)).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn hidden_ensembles_are_not_listed_or_counted() {
    let (server, _database) = signed_in().await;
    let shared = Members::shared().await;
    shared_ensemble_path(&server).await;
    let mei = signed_in_user(&server, "mei", "viewer", &format!("test/{}", shared.namespace)).await;
    let no_role = signed_in_user(&server, "li", "", "").await;
    let fleet = server
        .app
        .services
        .fleet()
        .list_fleet(&actor::admin("admin"), &FleetQuery::default(), None)
        .unwrap();
    assert!(fleet.tally.all >= 1);
    let scoped_fleet: serde_json::Value =
        mei.get("/ui/list_fleet?query%5Bq%5D=").await.json().await.unwrap();
    assert_eq!(
        (
            scoped_fleet["tally"]["all"].as_u64(),
            scoped_fleet["matched"].as_u64(),
            scoped_fleet["clusters"][0]["ensembles"].as_u64()
        ),
        (Some(1), Some(1), Some(1))
    );
    let empty_fleet: serde_json::Value =
        no_role.get("/ui/list_fleet?query%5Bq%5D=").await.json().await.unwrap();
    assert_eq!(
        (empty_fleet["tally"]["all"].as_u64(), empty_fleet["clusters"].as_array().map(Vec::len)),
        (Some(0), Some(0))
    );
    assert!(!no_role.get_text("/").await.contains(&shared.namespace));
}

#[tokio::test(flavor = "multi_thread")]
async fn removing_binding_updates_open_stream() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let shared = Members::shared().await;
    let scope = format!("test/{}", shared.namespace);
    shared_ensemble_path(&server).await;
    let mei = signed_in_user(&server, "mei", "viewer", &scope).await;
    let mut stream = mei.get("/events/fleet").await.bytes_stream();
    let first = String::from_utf8(stream.next().await.unwrap().unwrap().to_vec()).unwrap();
    assert!(first.contains(&shared.namespace), "{first}");
    let admin = actor::admin("admin");
    let row = server
        .app
        .services
        .access()
        .list_users(&admin, &Default::default())
        .await
        .unwrap()
        .rows
        .into_iter()
        .find(|row| row.name == "mei")
        .unwrap();
    server.app.services.access().unbind_role(&admin, &row.bindings[0].id).await.unwrap();
    let until_empty = async {
        while let Some(Ok(bytes)) = stream.next().await {
            let text = String::from_utf8(bytes.to_vec()).unwrap();
            if text.contains(r#""full":"#) && text.contains(r#""rows":[]"#) {
                return;
            }
        }
        panic!("the stream ended instead of showing the empty fleet");
    };
    timeout(Duration::from_secs(30), until_empty).await.expect("the open page follows the change");
    assert_eq!(mei.get(&format!("/ensembles/{scope}/zk")).await.status(), StatusCode::NOT_FOUND);
}

#[tokio::test(flavor = "multi_thread")]
async fn disabling_account_ends_session_and_stream() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = actor::admin("admin");
    let mei = signed_in_user(&server, "mei", "viewer", "*").await;
    let mut stream = mei.get("/events/panel").await.bytes_stream();
    assert!(stream.next().await.is_some());
    server.app.services.access().set_disabled(&admin, &mei.id, true).await.unwrap();
    let ended = timeout(Duration::from_secs(30), async {
        while stream.next().await.is_some_and(|chunk| chunk.is_ok()) {}
    })
    .await;
    assert!(ended.is_ok(), "the stream of a disabled account ends");
    assert_eq!(TestServer::location(&mei.get("/").await), "/login");
    assert_eq!(mei.get("/ui/get_viewer").await.status(), StatusCode::UNAUTHORIZED);
}

#[tokio::test(flavor = "multi_thread")]
async fn session_ended_by_admin_is_rejected_immediately() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "*").await;
    assert_eq!(mei.get("/").await.status(), StatusCode::OK);
    let query = menagerie_view::access::account::UsersQuery {
        open: mei.id.0.clone(),
        ..Default::default()
    };
    let session = server
        .app
        .services
        .access()
        .list_users(&actor::admin("admin"), &query)
        .await
        .unwrap()
        .sessions
        .remove(0);
    server
        .app
        .services
        .access()
        .end_session(&actor::admin("admin"), &mei.id, &session.key)
        .await
        .unwrap();
    assert_eq!(TestServer::location(&mei.get("/").await), "/login");
}

#[tokio::test(flavor = "multi_thread")]
async fn last_admin_cannot_be_unbound_or_disabled() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = actor::admin("admin");
    let users = server.app.services.access().list_users(&admin, &Default::default()).await.unwrap();
    let last_admin = &users.rows[0];
    for result in [
        server
            .app
            .services
            .access()
            .unbind_role(&admin, &last_admin.bindings[0].id)
            .await
            .map(drop),
        server.app.services.access().set_disabled(&admin, &last_admin.id, true).await,
    ] {
        assert_eq!(result.unwrap_err().kind.into_str(), "last_admin");
    }
    let mei = signed_in_user(&server, "mei", "admin", "*").await;
    server.app.services.access().set_disabled(&admin, &last_admin.id, true).await.unwrap();
    assert_eq!(mei.get("/access").await.status(), StatusCode::OK);
}

#[tokio::test(flavor = "multi_thread")]
async fn scoped_admin_binds_roles_only_within_scope() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let jonas = signed_in_user(&server, "jonas", "admin", "test/orders").await;
    let mei = signed_in_user(&server, "mei", "viewer", "*").await;
    let bind_url = format!("/access/accounts/{}/bind", mei.id.0);
    let redirect_of = |response| TestServer::location(&response);
    assert!(
        !redirect_of(
            jonas.post(&bind_url, &[("role", "operator"), ("scope", "test/orders/zk")]).await
        )
        .contains("problem=")
    );
    for scope in ["test", "*", "test/search"] {
        let response =
            redirect_of(jonas.post(&bind_url, &[("role", "operator"), ("scope", scope)]).await);
        assert!(response.contains("problem=forbidden"), "{scope}: {response}");
    }
    let page = jonas.get_text("/access").await;
    assert!(
        page.contains("test/orders/zk") && !page.contains("· everything"),
        "bindings outside the scope are not shown"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_refusals_are_audited_once() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "*").await;
    for _ in 0..5 {
        assert_eq!(mei.get("/audit").await.status(), StatusCode::FORBIDDEN);
    }
    server
        .wait_until("the refusal is recorded", async || {
            audit_entries(&server, "mei")
                .await
                .contains(&(AuditAction::AccessDenied, AuditResult::Refused))
        })
        .await;
    assert_eq!(
        audit_entries(&server, "mei")
            .await
            .iter()
            .filter(|(action, _)| *action == AuditAction::AccessDenied)
            .count(),
        1
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn token_secret_is_shown_once_and_not_stored() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let response = server
        .post(
            "/access/tokens",
            &[("name", "ci"), ("role", "viewer"), ("scope", "*"), ("days", "30")],
        )
        .await;
    let page = response.text().await.unwrap();
    let secret: String = page
        .split("mng_")
        .nth(1)
        .map(|rest| format!("mng_{}", rest.chars().take(43).collect::<String>()))
        .expect("the secret is shown");
    assert!(page.matches(&secret).count() >= 1);
    assert!(
        !server.get("/access/tokens").await.text().await.unwrap().contains(&secret),
        "not shown a second time"
    );
    let rows = server.app.services.access().list_tokens(&actor::admin("admin")).await.unwrap().rows;
    assert_eq!((rows[0].name.as_str(), rows[0].hint.as_str()), ("ci", &secret[..8]));
    let stored: i64 = sqlx::query_scalar(
        "select count(*) from access_token t where t::text like '%' || $1 || '%'",
    )
    .bind(&secret[8..])
    .fetch_one(&database.pool)
    .await
    .unwrap();
    assert_eq!(stored, 0);
    let duplicate = server
        .post(
            "/access/tokens",
            &[("name", "ci"), ("role", "viewer"), ("scope", "*"), ("days", "30")],
        )
        .await;
    assert!(
        TestServer::location(&duplicate).contains("problem=invalid"),
        "active tokens have unique names"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_access_form_names_field_and_keeps_input() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    for (form, field) in [
        ([("name", ""), ("kind", "person"), ("role", "viewer"), ("scope", "*")], "Name"),
        ([("name", "mei"), ("kind", "robot"), ("role", "viewer"), ("scope", "*")], "Kind"),
        ([("name", "mei"), ("kind", "person"), ("role", "viewer"), ("scope", "a/b/c/d")], "Scope"),
        ([("name", "mei"), ("kind", "person"), ("role", "viewer"), ("scope", "orders")], "Scope"),
        ([("name", "Admin"), ("kind", "person"), ("role", "viewer"), ("scope", "*")], "Name"),
    ] {
        let redirect = TestServer::location(&server.post("/access", &form).await);
        let page = server.get(&redirect).await;
        assert_eq!(page.status(), StatusCode::UNPROCESSABLE_ENTITY, "{field}");
        let text = page.text().await.unwrap();
        assert!(text.contains(&format!("{field}:")), "{field}");
        assert!(
            text.contains(&format!("value=\"{}\"", form[3].1)),
            "the input is preserved: {field}"
        );
    }
    let form = AccountForm { name: "ci".into(), kind: "service".into(), ..Default::default() };
    let (id, secret) =
        server.app.services.access().add_account(&actor::admin("admin"), &form).await.unwrap();
    assert!(secret.is_none(), "a service account has no password");
    let too_long = TokenForm {
        name: "x".into(),
        role: "viewer".into(),
        scope: "*".into(),
        days: "366".into(),
        account: id.0,
    };
    assert_eq!(
        server
            .app
            .services
            .access()
            .create_token(&actor::admin("admin"), &too_long)
            .await
            .unwrap_err()
            .kind
            .into_str(),
        "invalid"
    );
}
