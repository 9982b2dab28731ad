//! Sign-in with a real Keycloak, configured as docs/install.md describes it.

use menagerie_core::config::Config;
use menagerie_model::access::{CompanyQuery, GroupRuleForm};
use serde_json::json;

use crate::support::{
    actor,
    keycloak::Realm,
    operations::until,
    panel::{TestPanel, config, test_cluster},
    people::Program,
    postgres::TestDatabase,
    process::free,
    provider::{Browser, SECRET},
};

const GROUP: &str = "zk-operators";
/// The default limit of ingress-nginx on the size of response headers.
const MAX_HEADER_BYTES: usize = 4_096;
/// A renewal that gets no response is retried only after a minute.
const RENEWAL_TIMEOUT_S: u64 = 75;

/// A server with a rule that gives `GROUP` the viewer role, and the signed-in user Mei.
struct SignedIn {
    panel: TestPanel,
    realm: Realm,
    mei: Browser,
    _database: TestDatabase,
}

impl SignedIn {
    /// Signs in Mei as a member of `GROUP` only. She may use offline tokens, as Keycloak users can by default.
    async fn new() -> Self {
        Self::with(&[GROUP.into()], &["offline_access"]).await
    }

    async fn with(groups: &[String], roles: &[&str]) -> Self {
        let database = TestDatabase::new().await;
        let listen = free();
        let url = format!("http://{listen}");
        let realm = Realm::create(&url, groups, roles).await;
        let oidc = json!({ "issuer": realm.issuer(), "client_id": "menagerie", "client_secret": SECRET, "renew_s": 1 });
        let oidc = Some(serde_json::from_value(oidc).unwrap());
        let panel = TestPanel::start(Config { listen, public_url: Some(url), oidc, ..config(&database.url(), vec![test_cluster()]) }).await;
        panel.sign_in().await;

        let admin = actor::admin("admin");
        let form = GroupRuleForm { group: GROUP.into(), role: "viewer".into(), scope: "*".into() };
        let rule = panel.panel.services.add_group_rule(&admin, &form).await.unwrap();
        panel.panel.services.enforce_group_rule(&admin, &rule, true).await.unwrap();

        let mei = Browser::new(&panel.url);
        assert_eq!(mei.sign_in("/operations").await, "/operations");
        Self { panel, realm, mei, _database: database }
    }

    async fn has_session(&self) -> bool {
        self.mei.get("/operations").await.status() == 200
    }

    /// Creates an API token as Mei, with the role from her group.
    async fn create_token(&self) -> Program {
        let form = [("name", "script"), ("role", "viewer"), ("scope", "*"), ("days", "365")];
        let page = self.mei.post_form("/access/tokens", &form).await.text().await.unwrap();
        let (_, secret) = page.split_once("class=\"secret\"").and_then(|(_, rest)| rest.split_once('>')).expect("a secret is shown");
        let token = Program::with(&self.panel.url, secret.split('<').next().unwrap());
        assert!(token.can_view().await);
        token
    }

    /// Signs out through the UI, and checks that Keycloak then asks for the password again.
    async fn sign_out(&self) {
        let response = self.mei.post("/logout").await;
        assert_eq!(TestPanel::leads_to(&response), "/login?left=company");
        assert!(header_bytes(&response) < MAX_HEADER_BYTES);
        assert!(!self.has_session().await);
        assert_eq!(self.realm.events("REVOKE_GRANT").await, 1);
        assert_eq!(self.realm.client_sessions().await, 0);

        let response = self.mei.get("/login/company/leave").await;
        assert!(header_bytes(&response) < MAX_HEADER_BYTES);
        assert_eq!(self.mei.finish_sign_out(response).await, "/login");
        assert!(self.mei.is_asked_for_password().await);
    }
}

fn header_bytes(response: &reqwest::Response) -> usize {
    response.headers().iter().map(|(name, value)| name.as_str().len() + value.len() + ": \r\n".len()).sum()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn roles_follow_groups_at_each_renewal() {
    let test = SignedIn::new().await;
    let token = test.create_token().await;
    test.realm.remove_user_from_groups().await;
    test.panel.until("the role is gone", async || !token.can_view().await).await;
    assert_eq!(test.realm.client_sessions().await, 1);
    assert_eq!(test.mei.get("/access/tokens").await.status(), 200, "she stays signed in");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn sign_out_revokes_token_and_ends_keycloak_session() {
    let test = SignedIn::new().await;
    assert_eq!(test.realm.client_sessions().await, 1);
    assert!(!test.mei.is_asked_for_password().await);
    test.sign_out().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_with_300_groups_signs_in_and_out() {
    let groups: Vec<String> = (1..300).map(|number| format!("department-of-something-long-{number:03}")).chain([GROUP.into()]).collect();
    let test = SignedIn::with(&groups, &["offline_access"]).await;
    let page = test.panel.panel.services.get_company(&actor::admin("admin"), &CompanyQuery::default()).await.unwrap();
    assert_eq!((page.people[0].name.as_str(), &page.people[0].groups), ("mei", &groups));
    test.create_token().await;
    test.sign_out().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_signed_out_in_keycloak_loses_session_and_group_roles() {
    let test = SignedIn::new().await;
    let token = test.create_token().await;
    test.realm.sign_out_user().await;
    until("the session has ended", RENEWAL_TIMEOUT_S, async || !test.has_session().await).await;
    test.panel.until("the role is gone", async || !token.can_view().await).await;

    assert_eq!(test.mei.sign_in("/").await, "/");
    assert!(token.can_view().await, "the next sign-in restores the role");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_disabled_in_keycloak_loses_session_and_group_roles() {
    let test = SignedIn::new().await;
    let token = test.create_token().await;
    test.realm.disable_user().await;
    until("the session has ended", RENEWAL_TIMEOUT_S, async || !test.has_session().await).await;
    test.panel.until("the role is gone", async || !token.can_view().await).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_without_offline_access_signs_in_and_is_renewed() {
    let test = SignedIn::with(&[GROUP.into()], &[]).await;
    let token = test.create_token().await;
    test.realm.remove_user_from_groups().await;
    test.panel.until("a renewal has removed the role", async || !token.can_view().await).await;
    assert_eq!(test.realm.client_sessions().await, 1);
}
