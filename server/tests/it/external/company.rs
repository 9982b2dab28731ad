//! OpenID Connect against a real provider: sign-in, group rules, session renewal, key rotation and sign-out.

use std::time::Duration;

use menagerie_core::{
    clock::Clock,
    config::{Config, OidcConfig},
};
use menagerie_integrations::company::Company;
use menagerie_model::access::{AccountId, CompanyQuery, GroupRuleForm, PeopleQuery};

use crate::support::{
    actor,
    members::Members,
    operations::until,
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    process::free,
    provider::{Browser, Provider, SECRET},
};

async fn panel_with(renew_s: u32) -> (TestPanel, Provider, TestDatabase) {
    let (database, listen) = (TestDatabase::new().await, free());
    let url = format!("http://{listen}");
    let provider = Provider::start(&url).await;
    let oidc: OidcConfig = serde_json::from_value(serde_json::json!({
        "issuer": provider.issuer(), "client_id": "menagerie", "client_secret": SECRET, "name": "Acme", "renew_s": renew_s,
    }))
    .unwrap();
    let all = Config { listen, public_url: Some(url), oidc: Some(oidc), ..config(&database.url(), vec![test_cluster()]) };
    let panel = TestPanel::start(all).await;
    panel.sign_in().await;
    (panel, provider, database)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_user_gets_roles_from_enforced_group_rules() {
    let shared = Members::shared().await;
    let (panel, _provider, _database) = panel_with(600).await;
    let (services, admin) = (&panel.panel.services, actor::admin("admin"));
    let mei = Browser::new(&panel.url);
    let door = mei.get("/login?next=%2Faudit").await.text().await.unwrap();
    assert!(door.contains("Sign in with Acme") && door.contains("/login/company?next=%2Faudit"), "{door}");
    assert_eq!(mei.sign_in("/operations").await, "/operations");
    let ensemble = format!("/ensembles/test/{}/zk", shared.namespace);
    assert_eq!(mei.get(&ensemble).await.status(), 404, "a group alone grants nothing");

    let page = services.get_company(&admin, &CompanyQuery::default()).await.unwrap();
    let came = &page.people[0];
    assert_eq!((came.name.as_str(), came.groups.as_slice()), ("mei", &["staff".to_owned(), "zk-operators".into()][..]));
    assert!(came.claims.contains("mei@acme.example"), "{}", came.claims);
    let form = GroupRuleForm { group: "zk-operators".into(), role: "operator".into(), scope: format!("test/{}", shared.namespace) };
    let rule = services.add_group_rule(&admin, &form).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 404, "a rule on trial grants nothing");
    let shown = panel.get("/access/company").await.text().await.unwrap();
    assert!(shown.contains("Rules on trial would add: operator") && shown.contains("zk-operators"), "{shown}");

    services.enforce_group_rule(&admin, &rule, true).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 200, "the rule applies immediately");
    let people = services.list_people(&admin, &PeopleQuery { q: "mei".into(), ..PeopleQuery::default() }).await.unwrap();
    assert_eq!(people.rows[0].bindings[0].group.as_deref(), Some("zk-operators"));
    services.remove_group_rule(&admin, &rule).await.unwrap();
    assert_eq!(mei.get(&ensemble).await.status(), 404);

    // Sign-out goes through the provider, which would otherwise sign in this browser's next user as Mei.
    let out = mei.post("/logout").await;
    assert_eq!(TestPanel::leads_to(&out), "/login?left=company");
    let kept =
        out.headers().get_all("set-cookie").into_iter().find_map(|cookie| cookie.to_str().unwrap().strip_prefix("menagerie_company="));
    let replica = Company::of(&services.config, Clock).unwrap().unwrap();
    assert!(replica.leave(kept.unwrap().split(';').next().unwrap()).await.is_some(), "sign-out works on a newly started replica");
    let leave = TestPanel::leads_to(&mei.get("/login/company/leave").await);
    assert!(leave.contains("/logout?") && leave.contains("id_token_hint=") && leave.contains("post_logout_redirect_uri="), "{leave}");

    let AccountId(account) = people.rows[0].id.clone();
    services.set_disabled(&admin, &AccountId(account), true).await.unwrap();
    assert!(Browser::new(&panel.url).sign_in("/").await.contains("problem=account_disabled"));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_sign_in_is_bound_to_browser_and_own_account() {
    let (panel, _provider, _database) = panel_with(600).await;
    let (services, admin) = (&panel.panel.services, actor::admin("admin"));
    let local = menagerie_model::access::AccountForm { name: "Mei".into(), kind: "person".into(), role: "admin".into(), scope: "*".into() };
    services.add_account(&admin, &local).await.unwrap();
    let (mei, other) = (Browser::new(&panel.url), Browser::new(&panel.url));
    let back = mei.way_back("/").await;
    assert!(TestPanel::leads_to(&other.get(&back).await).contains("problem=sign_in_forgotten"));
    assert_eq!(TestPanel::leads_to(&mei.get(&back).await), "/");
    assert!(TestPanel::leads_to(&mei.get(&back).await).contains("problem=sign_in_forgotten"), "the callback works only once");
    assert!(TestPanel::leads_to(&mei.get("/login/company/back?error=access_denied").await).contains("problem=sign_in_forgotten"));
    let people = services.list_people(&admin, &PeopleQuery { q: "mei".into(), ..PeopleQuery::default() }).await.unwrap();
    let names: Vec<_> = people.rows.iter().map(|row| (row.name.as_str(), row.bindings.len())).collect();
    assert_eq!(names, [("Mei", 1), ("mei (2)", 0)], "no roles are inherited from an account with the same name");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs dex: `make test-external`"]
async fn oidc_session_survives_outage_but_not_revocation() {
    let (panel, mut provider, _database) = panel_with(1).await;
    let mei = Browser::new(&panel.url);
    assert_eq!(mei.sign_in("/").await, "/");
    let is_in = async || mei.get("/operations").await.status() == 200;
    provider.stop();
    assert!(
        Browser::new(&panel.url).get("/login/company").await.headers()["location"].to_str().unwrap().starts_with(&provider.issuer()),
        "the provider's metadata is cached"
    );
    tokio::time::sleep(Duration::from_secs(12)).await;
    let trouble = || panel.panel.services.accounts.company().unwrap().trouble();
    panel.until("a request to the provider fails", async || trouble().is_some_and(|trouble| trouble.contains("no response"))).await;
    assert!(is_in().await, "the session survives while the provider is down");

    // The provider restarts with new keys and no record of the session.
    provider.again().await;
    until("the user is signed out", 90, async || !is_in().await).await;
    assert_eq!(mei.sign_in("/").await, "/", "new keys are fetched");
    assert!(is_in().await);
}
