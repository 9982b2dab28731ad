//! TLS, SASL and metrics of Menagerie's own ensembles, checked with clients that share no code with
//! it.

mod certificates;
pub mod clients;
mod faults;
mod other_features;

use menagerie_core::tls::http_client;
use menagerie_model::{
    EnsembleName, OperationId,
    actions::{intent::Intent, security::SecurityFact},
    ensemble::security::Generation,
    plan::GuardFact,
};
use menagerie_service::Services;
use menagerie_view::actions::{create::CreateForm, security::form::SecurityForm};
use serde_json::{Value, json};

use self::clients::{Client, Library};
use crate::support::{
    creation::{self, create_from_form},
    ensemble::TestEnsemble,
    installed::kubectl,
    kazoo::{SessionHolder, kazoo},
    operations::{
        admin, assert_succeeded, scale_and_wait, start_operation, wait_for_end, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

/// An ensemble `zk` that Menagerie has created.
pub struct Fixture {
    server: TestServer,
    ensemble: TestEnsemble,
    name: EnsembleName,
    database: TestDatabase,
}

impl Fixture {
    /// `fields` are added to the create form.
    pub async fn new(members: u16, fields: Value) -> Self {
        let database = TestDatabase::new().await;
        let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
        let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
        let name = ensemble.name();
        let mut form =
            json!(CreateForm { memory: "384Mi".into(), ..creation::form(&name, members) });
        form.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        assert_succeeded(
            &create_from_form(
                &server.app.services,
                &serde_json::from_value(form).unwrap(),
                "StatefulSet",
            )
            .await,
        );
        wait_until_healthy(&server.app.services, &name).await;
        Self { server, ensemble, name, database }
    }

    fn services(&self) -> &Services {
        &self.server.app.services
    }

    pub fn kubectl(&self, arguments: &[&str]) -> String {
        kubectl(&self.name.namespace, arguments)
    }

    fn secret(&self, name: &str, key: &str) -> String {
        self.kubectl(&[
            "get",
            "secret",
            name,
            "-o",
            &format!(r#"go-template={{{{index .data "{key}" | base64decode}}}}"#),
        ])
    }

    /// Returns the user name and password from a user's Secret.
    pub fn login(&self, user: &str, generation: u16) -> (String, String) {
        let secret = Generation(generation).secret("zk", user);
        (self.secret(&secret, "username"), self.secret(&secret, "password"))
    }

    async fn start(&self, intent: Intent) -> OperationId {
        start_operation(self.services(), &self.name, intent).await.unwrap()
    }

    async fn run(&self, intent: Intent) {
        assert_succeeded(&wait_for_end(self.services(), &self.start(intent).await, 400).await);
    }

    async fn change(&self, form: Value) {
        self.run(change(form)).await;
    }

    async fn blocker(&self, form: Value) -> Option<GuardFact> {
        self.services()
            .actions()
            .plan(&admin(), &self.name, &change(form))
            .await
            .unwrap()
            .blocker()
            .cloned()
    }

    async fn hold_session(&self) -> SessionHolder {
        SessionHolder::start(&self.ensemble.client_address().await).await
    }

    pub async fn assert_menagerie_has_access(&self) {
        let (_, config, _) = self
            .services()
            .znodes()
            .znode_data(&admin(), &self.name, "/zookeeper/config")
            .await
            .unwrap();
        assert!(config.starts_with(b"server.1="));
    }

    /// Returns the metrics of the first member.
    pub async fn scrape(&self) -> String {
        let ip = self.kubectl(&["get", "pod/zk-0", "-o", "jsonpath={.status.podIP}"]);
        let client = http_client().no_proxy().build().unwrap();
        client.get(format!("http://{ip}:7000/metrics")).send().await.unwrap().text().await.unwrap()
    }

    async fn overview(&self) -> Value {
        self.server.sign_in().await;
        api_client(&self.server, "admin", "*")
            .await
            .get(&format!("/ensembles/{}/security", self.name))
            .await
            .1
    }
}

fn change(form: Value) -> Intent {
    Intent::Security(Box::new(
        serde_json::from_value::<SecurityForm>(form).unwrap().to_change().unwrap(),
    ))
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_and_sasl_are_turned_on_under_writes_then_required_then_scaled() {
    let fixture = Fixture::new(3, json!({})).await;
    let holder = fixture.hold_session().await;
    let premature = Some(GuardFact::Security(SecurityFact::ClientsCannotHaveMoved));
    let is_blocked =
        async || fixture.blocker(json!({"tls": "menagerie", "plaintext": "no"})).await == premature;
    wait_until("the client keeps the plaintext port open", 30, is_blocked).await;
    fixture.change(json!({"tls": "menagerie", "memberSasl": "yes", "addUsers": "app"})).await;
    let own_sessions_use_tls = async || {
        fixture.assert_menagerie_has_access().await;
        let sessions = fixture
            .services()
            .ensembles()
            .list_clients(&admin(), &fixture.name)
            .await
            .unwrap()
            .sessions;
        let own: Vec<_> = sessions
            .iter()
            .filter(|session| session.is_own)
            .map(|session| session.uses_tls)
            .collect();
        !own.is_empty() && own.iter().all(|uses_tls| *uses_tls == Some(true))
    };
    wait_until("Menagerie's sessions use TLS", 30, own_sessions_use_tls).await;
    let overview = fixture.overview().await;
    assert_eq!(overview["plaintextClients"].as_array().map(Vec::len), Some(1), "{overview}");
    holder.assert_nothing_lost().await;

    fixture.change(json!({"plaintext": "no", "requireSasl": "yes"})).await;
    let plain_address = fixture.ensemble.client_address().await;
    assert!(tokio::net::TcpStream::connect(&plain_address).await.is_err());
    scale_and_wait(fixture.services(), &fixture.name, 5).await;
    scale_and_wait(fixture.services(), &fixture.name, 3).await;
    fixture.assert_menagerie_has_access().await;
    let client = Client::new(&fixture).await;
    for library in [Library::Java, Library::Kazoo] {
        assert!(
            client.list_root(library, Some(&fixture.login("app", 1))).unwrap().contains("held")
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn rotation_overlaps_and_everything_can_be_turned_off() {
    let fixture =
        Fixture::new(3, json!({"tls": "menagerie", "memberSasl": "yes", "addUsers": "app"})).await;
    let address = fixture.ensemble.client_address().await;
    let holder = fixture.hold_session().await;
    kazoo(&address, "/app", &["zk.create(root, b'for app', [make_acl('sasl', 'app', all=True)])"])
        .await;
    let read_as = async |options: String| {
        let connect = format!("other = KazooClient(sys.argv[1], {options})");
        let read = "try: other.start(10); result = other.get(root)[0].decode()\nexcept Exception: \
            result = 'refused'";
        kazoo(&address, "/app", &[&connect, read, "other.stop()"]).await
    };
    let user = |(login, password)| {
        format!(
            "sasl_options={{'mechanism': 'DIGEST-MD5', 'username': '{login}', 'password': \
             '{password}'}}"
        )
    };
    let super_user =
        |secret| format!("auth_data=[('digest', 'super:{}')]", fixture.secret(secret, "password"));
    let old = [user(fixture.login("app", 1)), super_user("zk-super")];

    fixture.change(json!({"rotate": "app, super"})).await;
    let new = [user(fixture.login("app", 2)), super_user("zk-super-2")];
    for options in old.iter().chain(&new) {
        assert_eq!(read_as(options.clone()).await, "for app");
    }
    assert_eq!(
        fixture.blocker(json!({"rotate": "app"})).await,
        Some(GuardFact::Security(SecurityFact::RetireFirst { user: "app".into() }))
    );

    fixture.change(json!({"retire": "app, super"})).await;
    for (old, new) in old.into_iter().zip(new) {
        assert_eq!((read_as(old).await, read_as(new).await), (json!("refused"), json!("for app")));
    }

    fixture.change(json!({"tls": "off", "memberSasl": "no", "removeUsers": "app"})).await;
    assert_eq!(
        fixture.kubectl(&["get", "secrets", "-o", "name"]).trim(),
        "secret/zk-super\nsecret/zk-super-2"
    );
    scale_and_wait(fixture.services(), &fixture.name, 5).await;
    holder.assert_nothing_lost().await;
}
