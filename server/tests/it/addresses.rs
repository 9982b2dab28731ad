//! Ensembles outside Kubernetes, on real servers of every release.

mod incidents;
mod management;
mod trees;
mod visibility;

use serde_json::{Value, json};

use crate::support::{
    kazoo::kazoo,
    loopback::ServerConfig,
    machines::{Machines, allow, save_address},
    postgres::TestDatabase,
    test_server::{TestServer, config},
    users::{ApiClient, api_client},
};

const ENSEMBLE: &str = "/ensembles/by_address/vm/zk";
const HEALTHY: &str = "serves";

/// A server without any cluster.
struct Fixture {
    server: TestServer,
    admin: ApiClient,
    database: TestDatabase,
}

impl Fixture {
    async fn new() -> Self {
        Self::with_config(|_| {}).await
    }

    async fn with_config(change: impl FnOnce(&mut menagerie_core::config::Config)) -> Self {
        let database = TestDatabase::new().await;
        let mut config = config(&database.url(), Vec::new());
        change(&mut config);
        let server = TestServer::start(config).await;
        server.sign_in().await;
        Self { admin: api_client(&server, "admin", "*").await, server, database }
    }

    /// Replaces the server with another on the same database.
    async fn restart(&mut self, change: impl FnOnce(&mut menagerie_core::config::Config)) {
        self.server.stop();
        let mut config = config(&self.database.url(), Vec::new());
        change(&mut config);
        self.server = TestServer::start(config).await;
        self.server.sign_in().await;
        self.admin = self.admin.with_url(&self.server.url);
    }

    async fn add(&self, body: Value) {
        let (status, saved) = save_address(&self.admin, "zk", &body).await;
        assert_eq!(status, 200, "{saved}");
    }

    /// Returns the ensemble with its members as soon as it meets the condition.
    async fn wait_for(&self, condition: impl Fn(&Value) -> bool) -> Value {
        let mut ensemble = Value::Null;
        for _ in 0..900 {
            ensemble = self.admin.get(ENSEMBLE).await.1;
            ensemble["members"] =
                self.admin.get(&format!("{ENSEMBLE}/members")).await.1["items"].take();
            if condition(&ensemble) {
                return ensemble;
            }
            tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        }
        panic!("the ensemble stayed {ensemble:#}");
    }

    async fn wait_for_health(&self, health: &str) -> Value {
        self.wait_for(|ensemble| ensemble["health"] == health).await
    }

    async fn wait_for_finding(&self, text: &str) -> Value {
        self.wait_for(|ensemble| ensemble["findings"].to_string().contains(text)).await
    }

    async fn read(&self, path: &str) -> Value {
        let (status, znode) = self.admin.get(&format!("{ENSEMBLE}/znode?path={path}")).await;
        if status == 200 { znode["data"]["text"].clone() } else { znode["kind"].clone() }
    }
}

/// Adds three servers, compares what Menagerie says with what they say, and loses them one by one.
async fn follow_release(version: &str) {
    let (fixture, mut machines) = tokio::join!(Fixture::new(), Machines::start(version, 3));
    allow(&fixture.admin, &machines.subnet()).await;
    // Before 3.5, no configuration lists the members.
    let ordinals: &[u8] = if version.starts_with("3.4") { &[2, 0, 1] } else { &[1] };
    let hosts: Vec<String> =
        ordinals.iter().map(|ordinal| machines.address(*ordinal).ip().to_string()).collect();
    fixture.add(json!({"connectString": format!(" zk://{} ", hosts.join(" , "))})).await;

    let ensemble = fixture.wait_for_health(HEALTHY).await;
    assert_eq!(
        (&ensemble["driver"], &ensemble["version"], &ensemble["voters"]),
        (&json!("address"), &json!(version), &json!(3))
    );
    let mut followers = Vec::new();
    for (ordinal, member) in (0..).zip(ensemble["members"].as_array().unwrap()) {
        let expected = json!([
            ordinal + 1,
            machines.address(ordinal).to_string(),
            machines.mode(ordinal).await,
            null,
            null
        ]);
        assert_eq!(
            json!([
                member["myid"],
                member["pod"],
                member["state"],
                member["ready"],
                member["restarts"]
            ]),
            expected
        );
        followers.extend((member["state"] == "follower").then_some(ordinal));
    }
    kazoo(&machines.connect_string(), "/app", &["zk.create(root, b'theirs')"]).await;
    fixture
        .server
        .wait_until("the znode is read", async || fixture.read("/app").await == "theirs")
        .await;
    let editor = api_client(&fixture.server, "editor", "*").await;
    let (status, created) = editor
        .post(&format!("{ENSEMBLE}/znode/create"), &json!({"path": "/ours", "reason": "a test"}))
        .await;
    assert!(status < 300, "{created}");
    let (status, copied) = editor
        .post(
            &format!("{ENSEMBLE}/znode/move"),
            &json!({"path": "/app", "to": "/ours/app", "reason": "a test"}),
        )
        .await;
    assert!(status < 300, "{copied}");
    let read = ["result = [zk.get(root)[0].decode(), zk.exists('/app')]"];
    assert_eq!(
        kazoo(&machines.connect_string(), "/ours/app", &read).await,
        json!(["theirs", null])
    );

    machines.kill(followers[0]);
    let ensemble = fixture
        .wait_for_finding(&format!("{} refuses connections", machines.address(followers[0])))
        .await;
    assert_eq!(ensemble["health"], "at_risk");
    assert!(!ensemble["findings"].to_string().contains("kubectl"), "{ensemble:#}");
    machines.kill(followers[1]);
    fixture.wait_for_health("no_quorum").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn members_with_ids_above_255_are_found_from_one_host() {
    let ids = [256, 1001, 40_000];
    let machines = Machines::spawn_with_ids(&ids, |_| ServerConfig {
        version: "3.9.7".into(),
        files: Default::default(),
        jvm_flags: Vec::new(),
    });
    let (fixture, ()) = tokio::join!(Fixture::new(), machines.wait_until_serving());
    allow(&fixture.admin, &machines.subnet()).await;
    fixture.add(json!({"connectString": machines.address(1).to_string()})).await;

    let ensemble = fixture.wait_for_health(HEALTHY).await;
    let members: Vec<Value> = ensemble["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| json!([member["myid"], member["pod"]]))
        .collect();
    let expected: Vec<Value> = (0..)
        .zip(ids)
        .map(|(ordinal, id)| json!([id, machines.address(ordinal).to_string()]))
        .collect();
    assert_eq!(members, expected);
}

macro_rules! releases {
    ($($name:ident: $version:literal,)*) => {$(
        #[tokio::test(flavor = "multi_thread")]
        async fn $name() {
            follow_release($version).await;
        }
    )*};
}

releases! {
    release_3_4_is_followed: "3.4.14",
    release_3_5_is_followed: "3.5.10",
    release_3_6_is_followed: "3.6.4",
    release_3_7_is_followed: "3.7.2",
    release_3_8_is_followed: "3.8.6",
    release_3_9_is_followed: "3.9.7",
}
