//! Group roles last only while the identity provider keeps confirming the user.

use menagerie_core::config::Config;
use menagerie_model::access::{GroupRuleForm, TokenForm};
use serde_json::json;
use sqlx::Executor;

use crate::support::{
    actor,
    panel::{TestPanel, config, empty_namespace},
    people::{Program, somebody},
    postgres::TestDatabase,
    process::free,
    provider::SECRET,
};

#[tokio::test(flavor = "multi_thread")]
async fn token_loses_group_roles_a_day_after_the_last_sign_in() {
    let database = TestDatabase::new().await;
    // There is no session to renew, so the provider is never contacted.
    let oidc = json!({ "issuer": format!("http://{}", free()), "client_id": "menagerie", "client_secret": SECRET });
    let oidc = Some(serde_json::from_value(oidc).unwrap());
    let panel = TestPanel::start(Config { oidc, ..config(&database.url(), vec![empty_namespace()]) }).await;
    panel.sign_in().await;
    let services = &panel.panel.services;
    let admin = actor::admin("admin");

    let mut tokens = Vec::new();
    for (name, hours) in [("recent", 23), ("old", 25)] {
        let person = somebody(&panel, name, "", "").await;
        let identity = "insert into identity (issuer, subject, account, groups, claims, seen_at)
                        values ('provider', $1, $2::uuid, '{ops}', '{}', now() - $3 * interval '1 hour')";
        sqlx::query(identity).bind(name).bind(&person.id.0).bind(hours).execute(&database.pool).await.unwrap();
        let form = TokenForm { name: name.into(), role: "viewer".into(), scope: "*".into(), days: "365".into(), account: person.id.0 };
        let (_, token) = services.create_token(&admin, &form).await.unwrap();
        tokens.push(Program::with(&panel.url, &token.secret));
    }
    let form = GroupRuleForm { group: "ops".into(), role: "viewer".into(), scope: "*".into() };
    let rule = services.add_group_rule(&admin, &form).await.unwrap();
    services.enforce_group_rule(&admin, &rule, true).await.unwrap();
    let (recent, old) = (&tokens[0], &tokens[1]);

    services.accounts.renew_company().await.unwrap();
    panel.until("the old role has expired", async || !old.can_view().await).await;
    assert!(recent.can_view().await);

    database.pool.execute("update identity set seen_at = now() where subject = 'old'").await.unwrap();
    panel.until("a sign-in restores the role", async || old.can_view().await).await;
}
