//! Group roles last only while the identity provider keeps confirming the user.

use menagerie_core::config::Config;
use menagerie_model::{access::AccountId, timestamp::HOUR};
use menagerie_view::access::{oidc::GroupRuleForm, token::TokenForm};
use serde_json::json;
use sqlx::{Executor, PgPool, migrate::Migrator};

use crate::support::{
    actor,
    environment::repository,
    kube::offline_cluster,
    postgres::TestDatabase,
    process::free_address,
    provider::SECRET,
    test_server::{TestServer, config},
    users::{ApiClient, signed_in_user},
};

async fn start_with_oidc(database: &TestDatabase) -> TestServer {
    // There is no session to renew, so the provider is never contacted.
    let oidc = json!({
        "issuer": format!("http://{}", free_address()),
        "client_id": "menagerie",
        "client_secret": SECRET,
    });
    let oidc = Some(serde_json::from_value(oidc).unwrap());
    TestServer::start(Config { oidc, ..config(&database.url(), vec![offline_cluster()]) }).await
}

/// Returns a database at an older schema with the user `mei`, whom the provider last confirmed a
/// week ago as a member of `ops`.
async fn database_with_absent_user(schema: i64) -> (TestDatabase, String) {
    let database = TestDatabase::without_schema().await;
    let owner = PgPool::connect(&database.url()).await.unwrap();
    Migrator::new(repository("migrations")).await.unwrap().run_to(schema, &owner).await.unwrap();
    let add = "with added as (
            insert into account (id, name, kind, created_at) values (gen_random_uuid(), 'mei', 'person', now()) returning id
        )
        insert into identity (issuer, subject, account, groups, claims, seen_at)
        select 'provider', 'mei', id, '{ops}', '{}', now() - interval '7 days' from added returning account::text";
    let account = sqlx::query_scalar(add).fetch_one(&database.pool).await.unwrap();
    (database, account)
}

async fn add_token(server: &TestServer, account: &str, role: &str) -> ApiClient {
    let form = TokenForm {
        name: role.into(),
        role: role.into(),
        scope: "*".into(),
        days: "365".into(),
        account: account.into(),
    };
    let (_, token) =
        server.app.services.access().create_token(&actor::admin("admin"), &form).await.unwrap();
    ApiClient::new(&server.url, &token.secret)
}

async fn grant_to_ops(server: &TestServer, role: &str) {
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let form = GroupRuleForm { group: "ops".into(), role: role.into(), scope: "*".into() };
    let rule = services.access().add_group_rule(&admin, &form).await.unwrap();
    services.access().set_group_rule_enabled(&admin, &rule, true).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn token_loses_group_roles_a_day_after_the_last_sign_in() {
    let database = TestDatabase::new().await;
    let server = start_with_oidc(&database).await;
    server.sign_in().await;
    let services = &server.app.services;

    let mut tokens = Vec::new();
    for (name, hours) in [("recent", 23), ("old", 25)] {
        let user = signed_in_user(&server, name, "", "").await;
        let identity = "insert into identity (issuer, subject, account, groups, claims, seen_at)
                        values ('provider', $1, $2::uuid, '{ops}', '{}', now() - $3 * interval '1 hour')";
        sqlx::query(identity)
            .bind(name)
            .bind(&user.id.0)
            .bind(hours)
            .execute(&database.pool)
            .await
            .unwrap();
        tokens.push(add_token(&server, &user.id.0, "viewer").await);
    }
    grant_to_ops(&server, "viewer").await;
    let recent = &tokens[0];
    let old = &tokens[1];

    services.accounts.renew_oidc_sessions().await.unwrap();
    server.wait_until("the old role has expired", async || !old.can_view().await).await;
    assert!(recent.can_view().await);

    database
        .pool
        .execute("update identity set seen_at = now() where subject = 'old'")
        .await
        .unwrap();
    server.wait_until("a sign-in restores the role", async || old.can_view().await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_leaves_an_absent_user_a_day_and_lists_the_tokens_that_will_lose_roles() {
    let (database, account) = database_with_absent_user(42).await;
    database.store.migrate().await.unwrap();
    let server = start_with_oidc(&database).await;
    let services = &server.app.services;
    grant_to_ops(&server, "viewer").await;
    services
        .access()
        .bind_role(&actor::admin("admin"), &AccountId(account.clone()), "auditor", "*")
        .await
        .unwrap();
    let [viewer, auditor] = [
        add_token(&server, &account, "viewer").await,
        add_token(&server, &account, "auditor").await,
    ];
    let may_read_znodes = async || {
        viewer.get("/me").await.1["verbs"].as_array().unwrap().contains(&"znode_read".into())
    };
    let lapse = async |token: &ApiClient| {
        token.get("/tokens").await.1["items"][0]["groupRolesEndAt"].as_str().map(str::to_owned)
    };

    services.accounts.renew_oidc_sessions().await.unwrap();
    services.accounts.refresh().await.unwrap();
    assert!(may_read_znodes().await);
    let [earliest, latest] =
        [23, 25].map(|hours| services.clock.now().plus_ms(hours * HOUR).rfc3339());
    assert!((earliest..latest).contains(&lapse(&viewer).await.unwrap()));
    assert_eq!(lapse(&auditor).await, None, "its role is bound to the account itself");
    let warned_of = services.accounts.tokens_expiring_after_upgrade().await.unwrap();
    assert_eq!(Vec::from_iter(warned_of.iter().map(|token| token.name.as_str())), ["viewer"]);

    database
        .pool
        .execute("update identity set upgraded_at = upgraded_at - interval '25 hours'")
        .await
        .unwrap();
    services.accounts.renew_oidc_sessions().await.unwrap();
    server.wait_until("the role has expired", async || !may_read_znodes().await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn later_upgrade_gives_no_further_day() {
    let (database, account) = database_with_absent_user(60).await;
    database
        .pool
        .execute("update _sqlx_migrations set installed_on = now() - interval '2 days'")
        .await
        .unwrap();
    database.store.migrate().await.unwrap();
    let server = start_with_oidc(&database).await;
    grant_to_ops(&server, "viewer").await;
    let token = add_token(&server, &account, "viewer").await;
    server.app.services.accounts.renew_oidc_sessions().await.unwrap();
    server.wait_until("the role has expired", async || !token.can_view().await).await;
}
