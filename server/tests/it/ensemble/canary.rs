//! The sessions that check whether real members serve clients.

use std::time::Duration;

use menagerie_model::{EnsembleStatus, Health};
use serde_json::json;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    members::connector,
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client},
};

struct Fixture {
    server: TestServer,
    ensemble: TestEnsemble,
    _database: TestDatabase,
    admin: ApiClient,
}

impl Fixture {
    async fn start(members: u16, options: EnsembleOptions) -> Self {
        let ensemble = TestEnsemble::with_options(&test_cluster(), members, &options).await;
        let database = TestDatabase::new().await;
        let mut config = config(&database.url(), vec![ensemble.cluster()]);
        config.probe.canary_interval_s = 1;
        config.probe.mntr_interval_ms = 1_000;
        let server = TestServer::start(config).await;
        server.sign_in().await;
        let admin = api_client(&server, "admin", "*").await;
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
        Self { server, ensemble, _database: database, admin }
    }

    fn status(&self) -> EnsembleStatus {
        (*self.server.app.services.lookup().status_of(&self.ensemble.name()).unwrap()).clone()
    }

    /// Returns the number of transactions in the current epoch.
    fn transactions(&self) -> u32 {
        self.status()
            .members
            .iter()
            .filter_map(|member| member.srvr.as_ref())
            .map(|srvr| srvr.value.zxid.counter())
            .max()
            .unwrap()
    }

    async fn await_sessions(&self, count: u32) {
        let target = self.transactions() + 2 * count;
        wait_until("the canary has opened more sessions", 90, async || {
            self.transactions() >= target
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_member_gets_a_session_that_writes_nothing_and_counts_as_no_load() {
    let fixture = Fixture::start(3, EnsembleOptions::default()).await;
    let has_latencies = async || {
        fixture.status().members.iter().all(|member| member.diagnostics.canary_latency.is_some())
    };
    wait_until("every member has served the canary", 90, has_latencies).await;
    let connects = || {
        let members = fixture.status().members;
        members
            .iter()
            .map(|member| member.mntr.as_ref().unwrap().value.load.activity.unwrap().connects)
            .sum::<u64>()
    };
    fixture.await_sessions(3).await;
    let before = connects();
    fixture.await_sessions(6).await;
    assert_eq!((connects(), fixture.status().health), (before, Health::Healthy));

    let client = connector().connect(&fixture.ensemble.client_address().await).await.unwrap();
    wait_until("a client's session counts", 60, async || connects() == before + 1).await;
    let (children, root) = client.get_children("/").await.unwrap();
    assert_eq!((children, root.mzxid), (vec!["zookeeper".to_owned()], 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn member_that_answers_polls_but_grants_no_session_changes_the_health() {
    // The server grants 12 sessions, and gets no more tokens.
    let jvm_flags = "-Dzookeeper.connection_throttle_tokens=12 \
        -Dzookeeper.connection_throttle_fill_time=3600000";
    let fixture =
        Fixture::start(1, EnsembleOptions { jvm_flags, ..EnsembleOptions::default() }).await;
    wait_until("the health has changed", 120, async || fixture.status().health == Health::AtRisk)
        .await;

    let (_, ensemble) = fixture.admin.get(&format!("/ensembles/{}", fixture.ensemble.name())).await;
    let finding = &ensemble["findings"][0];
    let seen = json!([finding["kind"], finding["diagnosis"]["evidence"][0]["text"]]);
    assert_eq!(seen, json!(["clients_unserved", "createSession: refused"]), "{ensemble}");
    let connector = connector().with_fail_eagerly().with_session_timeout(Duration::from_secs(4));
    assert!(connector.connect(&fixture.ensemble.client_address().await).await.is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_login_leaves_the_health_alone() {
    let jaas = r#"Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="open-sesame"; };"#;
    let zoo_cfg = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n\
        sessionRequireClientSASLAuth=true";
    let fixture = Fixture::start(
        1,
        EnsembleOptions {
            jaas,
            zoo_cfg,
            jvm_flags: "-Dzookeeper.fips-mode=false",
            ..EnsembleOptions::default()
        },
    )
    .await;
    fixture.await_sessions(4).await;
    let status = fixture.status();
    assert_eq!(
        (status.health, status.members[0].diagnostics.canary_latency),
        (Health::Healthy, None)
    );

    let credential = json!({
        "kind": "sasl",
        "name": "app",
        "password": "open-sesame",
        "scope": "*",
        "usedFor": "znode_read",
    });
    let (code, body) = fixture.admin.post("/credentials", &credential).await;
    assert_eq!(code, 201, "{body}");
    wait_until("the canary logs in", 90, async || {
        fixture.status().members[0].diagnostics.canary_latency.is_some()
    })
    .await;
}
