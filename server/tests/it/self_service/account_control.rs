//! The accounts that can act as another one, and so don't count as its second person.

use menagerie_core::clock::Clock;
use menagerie_model::{
    access::AccountId,
    audit::AuditAction::{AddAccount, CreateToken, SetPassword},
};
use menagerie_store::{AuditIntent, AuditOutcome};
use menagerie_view::access::{account::AccountForm, token::TokenForm};
use serde_json::json;
use sqlx::{Executor, PgPool, migrate::Migrator};

use crate::support::{
    actor,
    environment::repository,
    kube::offline_cluster,
    postgres::TestDatabase,
    test_server::{PASSWORD, signed_in_to},
};

async fn controllers(database: &TestDatabase, name: &str) -> Vec<String> {
    let id = sqlx::query_scalar("select id from account where name = $1")
        .bind(name)
        .fetch_one(&database.pool)
        .await
        .unwrap();
    database
        .store
        .controllers(id, Clock.now())
        .await
        .unwrap()
        .into_iter()
        .map(|(_, name)| name)
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn control_lasts_until_password_and_tokens_are_replaced() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let services = &server.app.services;
    let account = |name: &str, kind: &str| AccountForm {
        name: name.into(),
        kind: kind.into(),
        role: "admin".into(),
        scope: "*".into(),
    };
    let token = |id: &AccountId| TokenForm {
        name: "t".into(),
        role: "admin".into(),
        scope: "*".into(),
        days: "1".into(),
        account: id.0.clone(),
    };
    let admin = database.store.find_account("admin").await.unwrap().unwrap().id;
    let admin = services.access().context_for(admin, None).await.unwrap().unwrap();
    let (mei_id, password) =
        services.access().add_account(&admin, &account("mei", "person")).await.unwrap();
    let password = password.unwrap().secret;
    let mei =
        services.access().context_for(mei_id.0.parse().unwrap(), None).await.unwrap().unwrap();
    services
        .access()
        .change_password(&mei, password.clone().into(), password.clone().into())
        .await
        .unwrap();
    assert_eq!(controllers(&database, "mei").await, ["admin"], "the password is the same");

    let (ci, _) = services.access().add_account(&admin, &account("ci", "service")).await.unwrap();
    services.access().create_token(&mei, &token(&ci)).await.unwrap();
    assert_eq!(controllers(&database, "ci").await, ["admin", "mei"]);

    let (early_token, _) = services.access().create_token(&mei, &token(&mei_id)).await.unwrap();
    services.access().change_password(&mei, password.into(), PASSWORD.into()).await.unwrap();
    assert_eq!(
        controllers(&database, "mei").await,
        ["admin"],
        "either of them may have created the token"
    );
    services.access().revoke_token(&mei, &early_token).await.unwrap();
    assert_eq!(services.access().controllers(mei.account()).await.unwrap(), [mei.account()]);
    assert!(
        services
            .access()
            .context_for(mei.account(), early_token.0.parse().ok())
            .await
            .unwrap()
            .is_none()
    );
}

#[tokio::test]
async fn migration_reads_controllers_from_the_audit() {
    let database = TestDatabase::without_schema().await;
    let owner = PgPool::connect(&database.url()).await.unwrap();
    Migrator::new(repository("migrations")).await.unwrap().run_to(50, &owner).await.unwrap();
    let rows = "insert into account (id, name, kind, password_hash, created_at)
            select gen_random_uuid(), name, 'person', '$argon2id$', now() from unnest(array['admin', 'mei', 'li', 'ana']) name;
        insert into account (id, name, kind, created_at) values (gen_random_uuid(), 'ci', 'service', now());
        insert into access_token (id, account, name, secret_hash, hint, role, created_at, expires_at)
            select gen_random_uuid(), id, 't', sha256(name::bytea), 'mng_', 'viewer', now(), now() + interval '1 day'
            from account where name in ('li', 'ana', 'ci')";
    database.pool.execute(rows).await.unwrap();
    let now = Clock.now();
    let intent = |by: &str, action, account: &str| {
        AuditIntent::new(&actor::admin(by), action, now)
            .with_change(None, Some(json!({ "account": account, "token": "t", "hint": "mng_" })))
    };
    for (by, action, account) in [
        ("admin", AddAccount, "mei"),
        ("admin", AddAccount, "li"),
        ("li", SetPassword, "li"),
        ("li", CreateToken, "li"),
        ("admin", AddAccount, "ana"),
        ("ana", CreateToken, "ana"),
        ("ana", SetPassword, "ana"),
        ("admin", AddAccount, "ci"),
        ("li", CreateToken, "ci"),
        ("admin", AddAccount, "not valid as jsonb: \0"),
    ] {
        database
            .store
            .record_audit(&intent(by, action, account), &AuditOutcome::done(now))
            .await
            .unwrap();
    }
    database.store.record_refused(&intent("mei", AddAccount, "li"), "invalid").await.unwrap();

    database.store.migrate().await.unwrap();
    for (account, expected) in
        [("admin", ""), ("mei", "admin"), ("li", ""), ("ana", "admin"), ("ci", "li")]
    {
        assert_eq!(controllers(&database, account).await.join(" "), expected, "{account}");
    }
    let query = "select issuer.name || ' for ' || a.name from issued_password p
        join account issuer on issuer.id = p.issuer join account a on a.id = p.account order by 1";
    let issued: Vec<String> = sqlx::query_scalar(query).fetch_all(&database.pool).await.unwrap();
    assert_eq!(issued, ["admin for ana", "admin for li", "admin for mei"]);
}
