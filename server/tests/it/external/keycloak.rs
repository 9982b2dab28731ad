//! Sign-in with a real Keycloak, configured as docs/install/single-sign-on.md describes it.

use menagerie_core::config::Config;
use menagerie_view::access::oidc::{GroupRuleForm, OidcQuery};
use serde_json::json;

use crate::support::{
    actor,
    keycloak::Realm,
    operations::wait_until,
    postgres::TestDatabase,
    process::free_address,
    provider::{Browser, SECRET},
    test_server::{TestServer, config, test_cluster},
    users::ApiClient,
};

const GROUP: &str = "zk-operators";
/// The default limit of ingress-nginx on the size of response headers.
const MAX_HEADER_BYTES: usize = 4_096;
/// A renewal that gets no response is retried only after a minute.
const RENEWAL_TIMEOUT_S: u64 = 75;

/// A server with a rule that gives `GROUP` the viewer role, and the signed-in user Mei.
struct Fixture {
    server: TestServer,
    realm: Realm,
    mei: Browser,
    _database: TestDatabase,
}

impl Fixture {
    /// Signs in Mei as a member of `GROUP` only. She may use offline tokens, as Keycloak users can
    /// by default.
    async fn new() -> Self {
        Self::with_user(&[GROUP.into()], &["offline_access"]).await
    }

    async fn with_user(groups: &[String], roles: &[&str]) -> Self {
        let database = TestDatabase::new().await;
        let listen = free_address();
        let url = format!("http://{listen}");
        let realm = Realm::create(&url, groups, roles).await;
        let oidc = json!({
            "issuer": realm.issuer(),
            "client_id": "menagerie",
            "client_secret": SECRET,
            "renew_s": 1,
        });
        let oidc = Some(serde_json::from_value(oidc).unwrap());
        let server = TestServer::start(Config {
            listen,
            public_url: Some(url),
            oidc,
            ..config(&database.url(), vec![test_cluster()])
        })
        .await;
        server.sign_in().await;

        let admin = actor::admin("admin");
        let form = GroupRuleForm { group: GROUP.into(), role: "viewer".into(), scope: "*".into() };
        let rule = server.app.services.access().add_group_rule(&admin, &form).await.unwrap();
        server.app.services.access().set_group_rule_enabled(&admin, &rule, true).await.unwrap();

        let mei = Browser::new(&server.url);
        assert_eq!(mei.sign_in("/operations").await, "/operations");
        Self { server, realm, mei, _database: database }
    }

    async fn has_session(&self) -> bool {
        self.mei.get("/operations").await.status() == 200
    }

    /// Creates an API token as Mei, with the role from her group.
    async fn create_token(&self) -> ApiClient {
        let form = [("name", "script"), ("role", "viewer"), ("scope", "*"), ("days", "365")];
        let page = self.mei.post_form("/access/tokens", &form).await.text().await.unwrap();
        let (_, secret) = page
            .split_once("class=\"secret\"")
            .and_then(|(_, rest)| rest.split_once('>'))
            .expect("a secret is shown");
        let token = ApiClient::new(&self.server.url, secret.split('<').next().unwrap());
        assert!(token.can_view().await);
        token
    }

    /// Signs out through the UI, and checks that Keycloak then asks for the password again.
    async fn sign_out(&self) {
        let response = self.mei.post("/logout").await;
        assert_eq!(TestServer::location(&response), "/login?left=company");
        assert!(header_bytes(&response) < MAX_HEADER_BYTES);
        assert!(!self.has_session().await);
        assert_eq!(self.realm.events("REVOKE_GRANT").await, 1);
        assert_eq!(self.realm.client_sessions().await, 0);

        let response = self.mei.get("/login/company/leave").await;
        assert!(header_bytes(&response) < MAX_HEADER_BYTES);
        assert_eq!(self.mei.finish_sign_out(response).await, "/login");
        assert!(self.mei.needs_password().await);
    }
}

fn header_bytes(response: &reqwest::Response) -> usize {
    response
        .headers()
        .iter()
        .map(|(name, value)| name.as_str().len() + value.len() + ": \r\n".len())
        .sum()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn roles_follow_groups_at_each_renewal() {
    let fixture = Fixture::new().await;
    let token = fixture.create_token().await;
    fixture.realm.remove_user_from_groups().await;
    fixture.server.wait_until("the role is gone", async || !token.can_view().await).await;
    assert_eq!(fixture.realm.client_sessions().await, 1);
    assert_eq!(fixture.mei.get("/access/tokens").await.status(), 200, "she stays signed in");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn sign_out_revokes_token_and_ends_keycloak_session() {
    let fixture = Fixture::new().await;
    assert_eq!(fixture.realm.client_sessions().await, 1);
    assert!(!fixture.mei.needs_password().await);
    fixture.sign_out().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_with_300_groups_signs_in_and_out() {
    let groups: Vec<String> = (1..300)
        .map(|number| format!("department-of-something-long-{number:03}"))
        .chain([GROUP.into()])
        .collect();
    let fixture = Fixture::with_user(&groups, &["offline_access"]).await;
    let page = fixture
        .server
        .app
        .services
        .access()
        .get_oidc(&actor::admin("admin"), &OidcQuery::default())
        .await
        .unwrap();
    assert_eq!((page.users[0].name.as_str(), &page.users[0].groups), ("mei", &groups));
    fixture.create_token().await;
    fixture.sign_out().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_signed_out_in_keycloak_loses_session_and_group_roles() {
    let fixture = Fixture::new().await;
    let token = fixture.create_token().await;
    fixture.realm.sign_out_user().await;
    wait_until("the session has ended", RENEWAL_TIMEOUT_S, async || !fixture.has_session().await)
        .await;
    fixture.server.wait_until("the role is gone", async || !token.can_view().await).await;

    assert_eq!(fixture.mei.sign_in("/").await, "/");
    assert!(token.can_view().await, "the next sign-in restores the role");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_disabled_in_keycloak_loses_session_and_group_roles() {
    let fixture = Fixture::new().await;
    let token = fixture.create_token().await;
    fixture.realm.disable_user().await;
    wait_until("the session has ended", RENEWAL_TIMEOUT_S, async || !fixture.has_session().await)
        .await;
    fixture.server.wait_until("the role is gone", async || !token.can_view().await).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Keycloak: `make test-all PARTS=keycloak`"]
async fn user_without_offline_access_signs_in_and_is_renewed() {
    let fixture = Fixture::with_user(&[GROUP.into()], &[]).await;
    let token = fixture.create_token().await;
    fixture.realm.remove_user_from_groups().await;
    fixture
        .server
        .wait_until("a renewal has removed the role", async || !token.can_view().await)
        .await;
    assert_eq!(fixture.realm.client_sessions().await, 1);
}
