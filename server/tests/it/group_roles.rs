//! Group roles last only while the identity provider keeps confirming the user.

use menagerie_core::config::Config;
use menagerie_model::access::{GroupRuleForm, TokenForm};
use serde_json::json;
use sqlx::Executor;

use crate::support::{
    actor,
    kube::offline_cluster,
    postgres::TestDatabase,
    process::free_address,
    provider::SECRET,
    test_server::{TestServer, config},
    users::{ApiClient, signed_in_user},
};

#[tokio::test(flavor = "multi_thread")]
async fn token_loses_group_roles_a_day_after_the_last_sign_in() {
    let database = TestDatabase::new().await;
    // There is no session to renew, so the provider is never contacted.
    let oidc = json!({ "issuer": format!("http://{}", free_address()), "client_id": "menagerie", "client_secret": SECRET });
    let oidc = Some(serde_json::from_value(oidc).unwrap());
    let server = TestServer::start(Config { oidc, ..config(&database.url(), vec![offline_cluster()]) }).await;
    server.sign_in().await;
    let services = &server.app.services;
    let admin = actor::admin("admin");

    let mut tokens = Vec::new();
    for (name, hours) in [("recent", 23), ("old", 25)] {
        let user = signed_in_user(&server, name, "", "").await;
        let identity = "insert into identity (issuer, subject, account, groups, claims, seen_at)
                        values ('provider', $1, $2::uuid, '{ops}', '{}', now() - $3 * interval '1 hour')";
        sqlx::query(identity).bind(name).bind(&user.id.0).bind(hours).execute(&database.pool).await.unwrap();
        let form = TokenForm { name: name.into(), role: "viewer".into(), scope: "*".into(), days: "365".into(), account: user.id.0 };
        let (_, token) = services.create_token(&admin, &form).await.unwrap();
        tokens.push(ApiClient::new(&server.url, &token.secret));
    }
    let form = GroupRuleForm { group: "ops".into(), role: "viewer".into(), scope: "*".into() };
    let rule = services.add_group_rule(&admin, &form).await.unwrap();
    services.set_group_rule_enabled(&admin, &rule, true).await.unwrap();
    let recent = &tokens[0];
    let old = &tokens[1];

    services.accounts.renew_oidc_sessions().await.unwrap();
    server.wait_until("the old role has expired", async || !old.can_view().await).await;
    assert!(recent.can_view().await);

    database.pool.execute("update identity set seen_at = now() where subject = 'old'").await.unwrap();
    server.wait_until("a sign-in restores the role", async || old.can_view().await).await;
}
