//! OpenID Connect against a real provider: sign-in, group rules, session renewal, key rotation and
//! sign-out.

use std::time::Duration;

use menagerie_core::{
    clock::Clock,
    config::{Config, OidcConfig},
};
use menagerie_integrations::oidc::OidcProvider;
use menagerie_model::access::AccountId;
use menagerie_view::access::{
    account::UsersQuery,
    oidc::{GroupRuleForm, OidcQuery},
};

use crate::support::{
    actor,
    members::Members,
    operations::wait_until,
    postgres::TestDatabase,
    process::free_address,
    provider::{Browser, Provider, SECRET},
    test_server::{TestServer, config, test_cluster},
};

async fn start_server(renew_s: u32) -> (TestServer, Provider, TestDatabase) {
    let database = TestDatabase::new().await;
    let listen = free_address();
    let url = format!("http://{listen}");
    let provider = Provider::start(&url).await;
    let oidc: OidcConfig = serde_json::from_value(serde_json::json!({
        "issuer": provider.issuer(),
        "client_id": "menagerie",
        "client_secret": SECRET,
        "name": "Acme",
        "renew_s": renew_s,
    }))
    .unwrap();
    let server_config = Config {
        listen,
        public_url: Some(url),
        oidc: Some(oidc),
        ..config(&database.url(), vec![test_cluster()])
    };
    let server = TestServer::start(server_config).await;
    server.sign_in().await;
    (server, provider, database)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_user_gets_roles_from_enforced_group_rules() {
    let shared = Members::shared().await;
    let (server, _provider, _database) = start_server(600).await;
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let mei = Browser::new(&server.url);
    let login_page = mei.get("/login?next=%2Faudit").await.text().await.unwrap();
    assert!(
        login_page.contains("Sign in with Acme")
            && login_page.contains("/login/company?next=%2Faudit"),
        "{login_page}"
    );
    assert_eq!(mei.sign_in("/operations").await, "/operations");
    let ensemble = format!("/ensembles/test/{}/zk", shared.namespace);
    assert_eq!(mei.get(&ensemble).await.status(), 404, "a group alone grants nothing");

    let page = services.access().get_oidc(&admin, &OidcQuery::default()).await.unwrap();
    let user = &page.users[0];
    assert_eq!(
        (user.name.as_str(), user.groups.as_slice()),
        ("mei", &["staff".to_owned(), "zk-operators".into()][..])
    );
    assert!(user.claims.contains("mei@acme.example"), "{}", user.claims);
    let form = GroupRuleForm {
        group: "zk-operators".into(),
        role: "operator".into(),
        scope: format!("test/{}", shared.namespace),
    };
    let rule = services.access().add_group_rule(&admin, &form).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 404, "a rule on trial grants nothing");
    let html = server.get("/access/company").await.text().await.unwrap();
    assert!(
        html.contains("Rules on trial would add: operator") && html.contains("zk-operators"),
        "{html}"
    );

    services.access().set_group_rule_enabled(&admin, &rule, true).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 200, "the rule applies immediately");
    let users = services
        .access()
        .list_users(&admin, &UsersQuery { q: "mei".into(), ..UsersQuery::default() })
        .await
        .unwrap();
    assert_eq!(users.rows[0].bindings[0].group.as_deref(), Some("zk-operators"));
    services.access().remove_group_rule(&admin, &rule).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 404);

    // Sign-out goes through the provider, which would otherwise sign in this browser's next user as
    // Mei.
    let logout = mei.post("/logout").await;
    assert_eq!(TestServer::location(&logout), "/login?left=company");
    let oidc_cookie = logout
        .headers()
        .get_all("set-cookie")
        .into_iter()
        .find_map(|cookie| cookie.to_str().unwrap().strip_prefix("menagerie_company="));
    let replica = OidcProvider::from_config(&services.config, Clock).unwrap().unwrap();
    assert!(
        replica.logout_url(oidc_cookie.unwrap().split(';').next().unwrap()).await.is_some(),
        "sign-out works on a newly started replica"
    );
    let logout_url = TestServer::location(&mei.get("/login/company/leave").await);
    assert!(
        logout_url.contains("/logout?")
            && logout_url.contains("id_token_hint=")
            && logout_url.contains("post_logout_redirect_uri="),
        "{logout_url}"
    );

    let AccountId(account) = users.rows[0].id.clone();
    services.access().set_disabled(&admin, &AccountId(account), true).await.unwrap();
    assert!(Browser::new(&server.url).sign_in("/").await.contains("problem=account_disabled"));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_sign_in_is_bound_to_browser_and_own_account() {
    let (server, _provider, _database) = start_server(600).await;
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let local = menagerie_view::access::account::AccountForm {
        name: "Mei".into(),
        kind: "person".into(),
        role: "admin".into(),
        scope: "*".into(),
    };
    services.access().add_account(&admin, &local).await.unwrap();
    let mei = Browser::new(&server.url);
    let other = Browser::new(&server.url);
    let callback_url = mei.authorize("/").await;
    assert!(
        TestServer::location(&other.get(&callback_url).await).contains("problem=sign_in_forgotten")
    );
    assert_eq!(TestServer::location(&mei.get(&callback_url).await), "/");
    assert!(
        TestServer::location(&mei.get(&callback_url).await).contains("problem=sign_in_forgotten"),
        "the callback works only once"
    );
    assert!(
        TestServer::location(&mei.get("/login/company/back?error=access_denied").await)
            .contains("problem=sign_in_forgotten")
    );
    let users = services
        .access()
        .list_users(&admin, &UsersQuery { q: "mei".into(), ..UsersQuery::default() })
        .await
        .unwrap();
    let names: Vec<_> =
        users.rows.iter().map(|row| (row.name.as_str(), row.bindings.len())).collect();
    assert_eq!(
        names,
        [("Mei", 1), ("mei (2)", 0)],
        "no roles are inherited from an account with the same name"
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_session_survives_outage_but_not_revocation() {
    let (server, mut provider, _database) = start_server(1).await;
    let mei = Browser::new(&server.url);
    assert_eq!(mei.sign_in("/").await, "/");
    let is_signed_in = async || mei.get("/operations").await.status() == 200;
    provider.stop();
    assert!(
        Browser::new(&server.url).get("/login/company").await.headers()["location"]
            .to_str()
            .unwrap()
            .starts_with(&provider.issuer()),
        "the provider's metadata is cached"
    );
    tokio::time::sleep(Duration::from_secs(12)).await;
    let failure = || server.app.services.accounts.oidc().unwrap().last_failure();
    server
        .wait_until("a request to the provider fails", async || {
            failure().is_some_and(|failure| failure.contains("no response"))
        })
        .await;
    assert!(is_signed_in().await, "the session survives while the provider is down");

    // The provider restarts with new keys and no record of the session.
    provider.restart().await;
    wait_until("the user is signed out", 90, async || !is_signed_in().await).await;
    assert_eq!(mei.sign_in("/").await, "/", "new keys are fetched");
    assert!(is_signed_in().await);
}
