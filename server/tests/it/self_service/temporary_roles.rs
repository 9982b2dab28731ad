//! Roles that expire, and requests for them.

use std::time::Duration;

use menagerie_core::clock::Clock;
use menagerie_model::Timestamp;
use menagerie_view::access::{
    account::AccountForm, oidc::GroupRuleForm, temporary::RoleForm, token::TokenForm,
};
use serde_json::{Value, json};
use sqlx::AssertSqlSafe;

use crate::support::{
    actor,
    events::Events,
    kube::offline_cluster,
    postgres::TestDatabase,
    shell::Shell,
    test_server::{
        TestServer, empty_namespace, shared_ensemble_path, shared_namespace, signed_in_to,
    },
    users::{api_client, signed_in_user},
};

fn for_an_hour(role: &str) -> RoleForm {
    RoleForm { role: role.into(), scope: "*".into(), duration: "1h".into() }
}

async fn count(database: &TestDatabase, rows: &str) -> i64 {
    sqlx::query_scalar(AssertSqlSafe(format!("select count(*) from {rows}")))
        .fetch_one(&database.pool)
        .await
        .unwrap()
}

async fn expire_all_at(database: &TestDatabase, at: Timestamp) {
    let update = sqlx::query(
        "update temporary_binding set expires_at = $1, created_at = created_at - interval '1 hour'",
    );
    update.bind(at.to_datetime()).execute(&database.pool).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn role_expires_on_open_stream_without_postgres() {
    let (server, database) = signed_in_to(shared_namespace().await).await;
    let path = format!("/api/v1{}", shared_ensemble_path(&server).await);
    let services = &server.app.services;
    let mei = signed_in_user(&server, "mei", "", "").await;
    services
        .access()
        .add_binding(&actor::admin("admin"), &mei.id, &for_an_hour("viewer"))
        .await
        .unwrap();
    let mut stream = Events::from_response(mei.get("/api/v1/events/ensembles").await);
    assert_eq!(stream.next_batch().await[0].kind, "ensemble");

    expire_all_at(&database, Clock.now().plus_ms(1_000)).await;
    services.accounts.refresh().await.unwrap();
    services.store.close().await;

    let removal = async {
        while stream.next(Duration::from_secs(10)).await.expect("an event").kind != "gone" {}
    };
    tokio::time::timeout(Duration::from_secs(10), removal)
        .await
        .expect("the stream reports the removal");
    assert_eq!(mei.get(&path).await.status(), 404);
}

#[tokio::test(flavor = "multi_thread")]
async fn temporary_admin_cannot_outlast_the_role() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let mei = signed_in_user(&server, "mei", "", "").await.id;
    let first =
        services.access().list_users(&admin, &Default::default()).await.unwrap().rows.remove(0).id;
    let rule = GroupRuleForm { group: "ops".into(), role: "admin".into(), scope: "*".into() };
    let rule_id = services.access().add_group_rule(&admin, &rule).await.unwrap();
    services.access().add_binding(&admin, &mei, &for_an_hour("admin")).await.unwrap();
    let cx = services.access().context_for(mei.0.parse().unwrap(), None).await.unwrap().unwrap();

    let account = AccountForm {
        name: "ci".into(),
        kind: "service".into(),
        role: "admin".into(),
        scope: "*".into(),
    };
    let token = TokenForm {
        name: "ci".into(),
        role: "admin".into(),
        scope: "*".into(),
        days: "9".into(),
        account: first.0.clone(),
    };
    for result in [
        services.access().bind_role(&cx, &mei, "admin", "*").await.map(drop),
        services.access().add_binding(&cx, &mei, &for_an_hour("admin")).await.map(drop),
        services.access().add_account(&cx, &account).await.map(drop),
        services.access().reset_password(&cx, &first).await.map(drop),
        services.access().set_disabled(&cx, &first, false).await,
        services.access().create_token(&cx, &token).await.map(drop),
        services.access().add_group_rule(&cx, &rule).await.map(drop),
        services.access().set_group_rule_enabled(&cx, &rule_id, true).await,
    ] {
        assert_eq!(result.unwrap_err().kind.into_str(), "temporary_admin");
    }
    assert_eq!(
        services.access().set_disabled(&cx, &first, true).await.unwrap_err().kind.into_str(),
        "last_admin"
    );

    expire_all_at(&database, Clock.now()).await;
    tokio::try_join!(
        services.access().sweep_expired_bindings(),
        services.access().sweep_expired_bindings()
    )
    .unwrap();
    assert_eq!(
        count(&database, "audit_event where action = 'expire_role' and before_state like '%mei%'")
            .await,
        1
    );
    assert_eq!(count(&database, "temporary_binding").await, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn approver_token_may_approve() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let token = api_client(&server, "approver", "*").await;
    assert_eq!(token.get("/me").await.1["verbs"], json!(["view", "znode_read", "approve"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn user_without_roles_gets_requested_role_from_an_administrator() {
    let (server, database) = signed_in_to(empty_namespace()).await;
    let mei = signed_in_user(&server, "mei", "", "").await;
    let request = async |duration: &str| {
        let form = [
            ("role", "editor"),
            ("scope", "test/orders:/config"),
            ("duration", duration),
            ("reason", "INC-7"),
        ];
        TestServer::location(&mei.post("/access/roles", &form).await)
    };
    let rejected = mei.get_text(&request("soon").await).await;
    for text in ["from 1m to 365d", r#"value="soon""#, r#"value="INC-7""#] {
        assert!(rejected.contains(text), "{text}");
    }

    let path = request("2h").await;
    assert_eq!(mei.get(&path).await.status(), 200, "{path}");
    let approve = format!("{path}/approve");
    assert!(matches!(
        api_client(&server, "approver", "*").await.post(&approve, &json!({})).await.0,
        403 | 404
    ));
    let (status, approved) =
        api_client(&server, "admin", "test").await.post(&approve, &json!({})).await;
    assert_eq!(status, 200, "{approved}");

    let me: Value = mei.get("/api/v1/me").await.json().await.unwrap();
    assert_eq!(me["bindings"][0]["scope"], "test/orders:/config");
    assert!(me["bindings"][0]["expiresAt"].is_string());
    assert_eq!(
        count(
            &database,
            "temporary_binding b, change_request r where b.expires_at = \
             r.ended_at + interval '2 hours'"
        )
        .await,
        1
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn command_binds_lists_removes_and_requests_roles() {
    let (server, database) = signed_in_to(empty_namespace()).await;
    signed_in_user(&server, "mei", "admin", "*").await;
    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let (code, message) =
        shell.run(&["roles", "bind", "mei", "editor", "test", "--duration", ""]).await;
    assert!(code != 0 && message.contains("Duration"), "{message}");

    let (_, bound) = shell
        .run(&["roles", "bind", "Mei", "editor", "test", "--duration", "90m", "-o", "json"])
        .await;
    let bound: Value = serde_json::from_str(&bound).unwrap();
    assert!(
        shell.run(&["roles", "list", "mei"]).await.1.contains(bound["expiresAt"].as_str().unwrap())
    );
    assert_eq!(shell.run(&["roles", "remove", bound["id"].as_str().unwrap()]).await.0, 0);
    assert_eq!(count(&database, "temporary_binding").await, 0);

    let request = async |role: &str| {
        shell
            .run(&["roles", "request", role, "test", "--duration", "2h", "--reason", "INC-7"])
            .await
    };
    assert!(request("viewer").await.1.contains("already have"));
    let (code, message) = request("editor").await;
    assert!(
        code == 3 && message.contains("already have"),
        "the account is an editor, although its token isn't: {message}"
    );
    let editor: String =
        sqlx::query_scalar("select id::text from access_binding where role = 'editor'")
            .fetch_one(&database.pool)
            .await
            .unwrap();
    assert_eq!(shell.run(&["roles", "remove", &editor]).await.0, 0);
    assert_eq!(shell.run(&["roles", "bind", "admin", "editor", "test/shop"]).await.0, 0);
    assert_eq!(request("editor").await.0, 8, "no token can have both of the account's roles");
}
