//! Findings and alerts about real clients of a healthy ensemble.

use std::time::Duration;

use menagerie_core::config::AlertsConfig;
use serde_json::{Value, json};
use zookeeper_client::{Acls, Client, CreateMode, Error};

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    kazoo::kazoo,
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
    async fn start(options: EnsembleOptions) -> Self {
        let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
        let database = TestDatabase::new().await;
        let mut config = config(&database.url(), vec![ensemble.cluster()]);
        config.probe.survey_interval_s = 4;
        config.probe.mntr_interval_ms = 1_000;
        config.znodes.measure_daily = true;
        config.alerts = AlertsConfig { enabled: true, receivers: Vec::new() };
        let server = TestServer::start(config).await;
        server.sign_in().await;
        let admin = api_client(&server, "admin", "*").await;
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
        Self { server, ensemble, _database: database, admin }
    }

    fn url(&self) -> String {
        format!("/ensembles/{}", self.ensemble.name())
    }

    async fn connect(&self) -> Client {
        connector().connect(&self.ensemble.client_address().await).await.unwrap()
    }

    async fn find(&self, caller: &ApiClient, kind: &str) -> Option<Value> {
        let (_, ensemble) = caller.get(&self.url()).await;
        ensemble["findings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|finding| finding["kind"] == kind)
            .cloned()
    }

    /// Waits for a finding whose sentence has these words.
    async fn await_finding(&self, kind: &str, words: &str) -> Value {
        let found = async || {
            self.find(&self.admin, kind)
                .await
                .filter(|finding| finding["fact"].as_str().unwrap().contains(words))
        };
        wait_until(&format!("{kind} says {words:?}"), 90, async || found().await.is_some()).await;
        found().await.unwrap()
    }

    async fn await_end(&self, kind: &str) {
        wait_until(&format!("{kind} has ended"), 90, async || {
            self.find(&self.admin, kind).await.is_none()
        })
        .await;
    }
}

fn clues(finding: &Value) -> Vec<Option<&str>> {
    finding["diagnosis"]["evidence"]
        .as_array()
        .unwrap()
        .iter()
        .map(|clue| clue["text"].as_str())
        .collect()
}

async fn create(client: &Client, path: &str) -> Result<(), Error> {
    client.create(path, b"", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.map(drop)
}

#[tokio::test(flavor = "multi_thread")]
async fn session_with_many_ephemeral_paths_is_named_until_it_deletes_them() {
    let fixture =
        Fixture::start(EnsembleOptions { max_buffer: Some(400_000), ..EnsembleOptions::default() })
            .await;
    let client = fixture.connect().await;
    create(&client, "/consumers").await.unwrap();
    let paths: Vec<String> =
        (0..300).map(|n| format!("/consumers/{n:03}-{}", "q".repeat(781))).collect();
    for path in &paths {
        client
            .create(path, b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
            .await
            .unwrap();
    }

    let finding =
        fixture.await_finding("ephemeral_paths", "300 ephemeral znodes with 240 kB of paths").await;
    assert!(finding["fact"].as_str().unwrap().ends_with("jute.maxbuffer is 400 kB."), "{finding}");
    let [Some(owner), parent] = clues(&finding)[..] else { panic!("{finding}") };
    assert!(
        owner.ends_with(&client.session_id().to_string()) && parent == Some("/consumers"),
        "{finding}"
    );
    assert_eq!(fixture.admin.get(&fixture.url()).await.1["health"], "serves");

    futures::future::try_join_all(paths.iter().map(|path| client.delete(path, None)))
        .await
        .unwrap();
    fixture.await_end("ephemeral_paths").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn quota_is_reported_before_and_while_it_rejects_writes() {
    let fixture = Fixture::start(EnsembleOptions {
        zoo_cfg: "enforceQuota=true",
        ..EnsembleOptions::default()
    })
    .await;
    let client = fixture.connect().await;
    create(&client, "/team-a").await.unwrap();
    let editor = api_client(&fixture.server, "editor", "*").await;
    let quota = json!({ "path": "/team-a", "hardZnodes": 20, "reason": "x" });
    assert_eq!(editor.post(&format!("{}/znode/quota", fixture.url()), &quota).await.0, 200);
    for n in 0..18 {
        create(&client, &format!("/team-a/job-{n}")).await.unwrap();
    }
    let finding = fixture.await_finding("quota", "A quota has 19 of 20 znodes.").await;
    assert_eq!(clues(&finding), [Some("/team-a")]);

    create(&client, "/team-a/last").await.unwrap();
    assert_eq!(create(&client, "/team-a/rejected").await, Err(Error::QuotaExceeded));
    fixture.await_finding("quota", "A quota rejects writes. It has 20 of 20 znodes.").await;
    let alert = async || {
        let (_, alerts) = fixture.admin.get("/alerts").await;
        alerts["items"].as_array().unwrap().iter().find(|alert| alert["rule"] == "quota").cloned()
    };
    wait_until("the alert fires", 90, async || alert().await.is_some()).await;
    assert_eq!(clues(&alert().await.unwrap()), [Some("/team-a")]);

    let neighbour =
        api_client(&fixture.server, "viewer", &format!("{}:/team-b", fixture.ensemble.name()))
            .await;
    assert_eq!(clues(&fixture.find(&neighbour, "quota").await.unwrap()), [None]);
    for path in [fixture.url(), "/alerts".to_owned(), "/findings".to_owned()] {
        assert!(!neighbour.get(&path).await.1.to_string().contains("team-a"), "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn long_list_of_children_leads_to_its_clean_up() {
    let fixture = Fixture::start(EnsembleOptions::default()).await;
    let fill = "for first in range(0, 6_000, 500): t = zk.transaction(); \
        [t.create(f'/queue/{n:0150}') for n in range(first, first + 500)]; t.commit()";
    kazoo(&fixture.ensemble.client_address().await, "/", &["zk.create('/queue')", fill]).await;
    let finding =
        fixture.await_finding("child_list", "6,000 children of one znode takes 924 kB").await;
    assert_eq!(clues(&finding), [Some("/queue")]);

    let editor = api_client(&fixture.server, "editor", "*").await;
    assert_eq!(
        fixture.find(&editor, "child_list").await.unwrap()["diagnosis"]["remedies"][0]["label"],
        "Clean up its children"
    );
    let clear = json!({ "path": "/queue", "confirm": "queue", "keepNewest": 100, "reason": "x" });
    assert_eq!(editor.post(&format!("{}/znode/clear", fixture.url()), &clear).await.0, 200);
    fixture.await_end("child_list").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn jump_of_written_bytes_names_the_path() {
    let fixture = Fixture::start(EnsembleOptions::default()).await;
    let client = fixture.connect().await;
    // A jump needs a calm past, and lasts only for two periods. So calm and storm alternate until
    // one was seen.
    let storms = async {
        for storm in 0..u32::MAX {
            tokio::time::sleep(Duration::from_secs(14)).await;
            let path = format!("/heartbeats-{storm}");
            create(&client, &path).await.unwrap();
            for _ in 0..150 {
                client
                    .set_data(&path, &vec![0; 20_000 * 6_usize.pow(storm.min(2))], None)
                    .await
                    .unwrap();
                tokio::time::sleep(Duration::from_millis(80)).await;
            }
        }
    };
    let names_path = async || {
        let finding = fixture.find(&fixture.admin, "load_jump").await;
        finding.is_some_and(|finding| {
            clues(&finding).into_iter().flatten().any(|clue| clue.starts_with("/heartbeats-"))
        })
    };
    tokio::select! {
        () = storms => {}
        () = wait_until("a jump names the path", 150, names_path) => {}
    }
}

impl Fixture {
    /// Starts a member with so small a heap that a minute of growth supports a forecast. It equals
    /// `ZK_SERVER_HEAP`, or the size would be unknown.
    async fn with_small_heap() -> Self {
        Self::start(EnsembleOptions {
            heap_mb: Some(96),
            zoo_cfg: "maxClientCnxns=0",
            ..EnsembleOptions::default()
        })
        .await
    }

    /// Calls `grow` ten times a second until a finding about growth has these words and this many
    /// clues. Returns that finding.
    async fn grow_until_reported(
        &self,
        words: &str,
        clue_count: usize,
        mut grow: impl AsyncFnMut(u32),
    ) -> Value {
        let growth = async {
            let mut ticks = tokio::time::interval(Duration::from_millis(100));
            for step in 0..u32::MAX {
                ticks.tick().await;
                grow(step).await;
            }
        };
        let mut reported = Value::Null;
        let is_reported = async || {
            reported = self.find(&self.admin, "keeps_growing").await.unwrap_or_default();
            reported["fact"].as_str().is_some_and(|fact| fact.starts_with(words))
                && reported["diagnosis"]["evidence"].as_array().map_or(0, Vec::len) >= clue_count
        };
        let description = format!("a finding says {words:?}");
        tokio::select! {
            () = growth => {}
            () = wait_until(&description, 200, is_reported) => {}
        }
        reported
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn growing_branch_fires_an_alert_and_leads_to_its_clean_up() {
    let fixture = Fixture::with_small_heap().await;
    let at_once = json!({"scope": "*", "rule": "growth", "limit": 7, "seconds": 1});
    assert_eq!(fixture.admin.post("/alert-thresholds", &at_once).await.0, 201);
    let editor = api_client(&fixture.server, "editor", "*").await;
    let client = fixture.connect().await;
    for path in ["/app", "/app/config", "/app/jobs"] {
        create(&client, path).await.unwrap();
    }
    let mode = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
    let mut add_job =
        async |_| _ = client.create("/app/jobs/job-", &[0; 12_000], &mode).await.unwrap();

    let finding = fixture.grow_until_reported("The znodes keep growing", 1, &mut add_job).await;
    assert!(
        finding["fact"].as_str().unwrap().ends_with("could fill a member's heap in about 1 h."),
        "{finding}"
    );
    assert_eq!(clues(&finding), [Some("/app/jobs")]);
    let page = fixture.server.get(&fixture.url()).await.text().await.unwrap();
    assert!(
        page.contains("/znodes/clear?path=%2Fapp%2Fjobs")
            || page.contains("/znodes/clear?path=/app/jobs"),
        "{page}"
    );

    let fires = async || {
        add_job(0).await;
        fixture.admin.get("/alerts").await.1["items"]
            .as_array()
            .unwrap()
            .iter()
            .any(|alert| alert["rule"] == "growth")
    };
    wait_until("the alert fires", 60, fires).await;
    let clear = json!({ "path": "/app/jobs", "confirm": "jobs", "keepNewest": 10, "reason": "x" });
    assert_eq!(editor.post(&format!("{}/znode/clear", fixture.url()), &clear).await.0, 200);
    fixture.await_end("keeps_growing").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn growing_watches_give_the_time_until_the_heap_is_full() {
    let fixture = Fixture::with_small_heap().await;
    let client = fixture.connect().await;
    let mut watchers = Vec::new();
    let leak = async |step| {
        let watches = (0..25).map(|n| client.check_and_watch_stat(&format!("/missing-{step}-{n}")));
        watchers.push(futures::future::try_join_all(watches.collect::<Vec<_>>()).await.unwrap());
    };
    // A member that has this many is asked for their holders only on request.
    let finding = fixture.grow_until_reported("Watches keep growing", 0, leak).await;
    assert!(
        finding["fact"].as_str().unwrap().ends_with("could fill a member's heap in about 1 h."),
        "{finding}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn growing_sessions_name_their_address() {
    let fixture = Fixture::with_small_heap().await;
    let address = fixture.ensemble.client_address().await;
    let connector = connector();
    let mut clients = Vec::new();
    let leak = async |_| {
        clients.extend(
            futures::future::try_join_all((0..2).map(|_| connector.clone().connect(&address)))
                .await
                .unwrap(),
        )
    };
    let finding = fixture.grow_until_reported("Sessions keep growing", 1, leak).await;
    assert!(clues(&finding)[0].is_some_and(|holder| holder.starts_with("127.")), "{finding}");
}

#[tokio::test(flavor = "multi_thread")]
async fn mass_deletion_is_reported_with_its_branch_but_a_drained_queue_is_not() {
    let fixture = Fixture::start(EnsembleOptions::default()).await;
    let address = fixture.ensemble.client_address().await;
    let fill = "for n in range(60):
    zk.create(f'/kafka/topics/t{n}', b'x', makepath=True)
    for _ in range(3): zk.create('/queue/job-', b'x', sequence=True, makepath=True)
zk.create('/kafka/id', b'x')";
    kazoo(&address, "/", &[fill]).await;
    // Nothing shows when the tree has been measured, which takes a poll and a survey interval.
    let settle = async || tokio::time::sleep(Duration::from_secs(12)).await;
    settle().await;
    let drain = "for name in zk.get_children(root): zk.delete(f'{root}/{name}')";
    kazoo(&address, "/queue", &[drain]).await;
    settle().await;
    assert_eq!(fixture.find(&fixture.admin, "mass_deletion").await, None);

    kazoo(&address, "/kafka/topics", &["zk.delete(root, recursive=True)"]).await;
    let finding = fixture.await_finding("mass_deletion", "of 63 znodes were deleted").await;
    assert_eq!(clues(&finding), [Some("/kafka/topics")]);
}
