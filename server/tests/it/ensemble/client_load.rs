//! The load of real clients, by REST, page and command. Other tests use the shared ensemble
//! meanwhile.

use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};
use zookeeper_client::{Acls, Client, CreateMode};

use crate::support::{
    members::{Members, connector},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, signed_in_to},
    users::{ApiClient, api_client},
};

struct Fixture {
    server: TestServer,
    _database: TestDatabase,
    admin: ApiClient,
    url: String,
    root: String,
}

impl Fixture {
    async fn new(name: &str) -> Self {
        Self::on(Members::shared().await, name).await
    }

    async fn on(members: &Members, name: &str) -> Self {
        let (server, database) = signed_in_to(members.cluster()).await;
        let url = format!("/ensembles/{}/{}/zk", members.cluster().name, members.namespace);
        let admin = api_client(&server, "admin", "*").await;
        server
            .wait_until("the ensemble is serving", async || {
                admin.get(&url).await.1["health"] == "serves"
            })
            .await;
        Self {
            server,
            _database: database,
            admin,
            url,
            root: format!("/{name}-{:08x}", rand::random::<u32>()),
        }
    }

    fn ensemble(&self) -> &str {
        self.url.trim_start_matches("/ensembles/")
    }

    /// Returns the load of one session.
    async fn load(&self, caller: &ApiClient, client: &Client, params: &str) -> Value {
        let (status, load) = caller
            .get(&format!("{}/clients/load?q={}{params}", self.url, client.session_id()))
            .await;
        assert_eq!(status, 200, "{load}");
        load
    }
}

async fn connect() -> Client {
    connector().connect(&Members::shared().await.addresses[0].to_string()).await.unwrap()
}

async fn create(client: &Client, path: &str, mode: CreateMode) {
    client.create(path, b"", &mode.with_acls(Acls::anyone_all())).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn busy_client_has_a_higher_rate_than_one_with_more_old_requests() {
    let fixture = Fixture::new("heartbeats").await;
    let idle = connect().await;
    join_all((0..3_000).map(|_| idle.check_stat("/"))).await;
    let busy = connect().await;
    create(&busy, &fixture.root, CreateMode::Persistent).await;
    let write = async {
        loop {
            busy.set_data(&fixture.root, &[0; 2_000], None).await.unwrap();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    let check = async {
        let (_, clients) = fixture.admin.get(&format!("{}/clients", fixture.url)).await;
        let figure = |client: &Client, key: &str| {
            let row = clients["items"]
                .as_array()
                .unwrap()
                .iter()
                .find(|row| row["session"] == client.session_id().to_string().as_str());
            row.unwrap()[key].as_f64().unwrap()
        };
        assert!(
            figure(&busy, "rate") > figure(&idle, "rate")
                && figure(&busy, "requests") < figure(&idle, "requests"),
            "{clients}"
        );

        let reader = api_client(
            &fixture.server,
            "viewer",
            &format!("{}:{}", fixture.ensemble(), fixture.root),
        )
        .await;
        let load = fixture.load(&reader, &busy, "").await;
        let [path] = &load["paths"].as_array().unwrap()[..] else { panic!("{load}") };
        let bytes_per_write =
            path["writtenBytes"].as_f64().unwrap() / path["writes"].as_f64().unwrap();
        assert!(
            path["path"] == fixture.root.as_str() && (1_500.0..2_500.0).contains(&bytes_per_write),
            "{path}"
        );

        let session = busy.session_id().to_string();
        let (code, output) = Shell::new(&fixture.server.url, &reader.secret)
            .run(&["top", fixture.ensemble(), "--sessions", "-q", &session])
            .await;
        assert!(
            code == 0 && output.contains(&fixture.root) && output.contains(&session),
            "{output}"
        );
        let page = fixture
            .server
            .get(&format!("{}/clients?q={session}", fixture.url))
            .await
            .text()
            .await
            .unwrap();
        assert!(page.contains(&format!("<span class=\"mono\">{session}")), "{page}");
    };
    tokio::select! {
        () = write => {}
        () = check => {}
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_znodes_are_counted_beyond_those_listed_and_within_roles() {
    let fixture = Fixture::new("mass").await;
    let owner = connect().await;
    let [seen, hidden] = ["seen", "hidden"].map(|name| format!("{}/{name}", fixture.root));
    for path in [&fixture.root, &seen, &hidden] {
        create(&owner, path, CreateMode::Persistent).await;
    }
    let paths: Vec<String> =
        (0..1_200).map(|n| format!("{}/{n}", if n < 5 { &seen } else { &hidden })).collect();
    join_all(paths.iter().map(|path| create(&owner, path, CreateMode::Ephemeral))).await;
    let reader =
        api_client(&fixture.server, "viewer", &format!("{}:{seen}", fixture.ensemble())).await;
    for (caller, count, listed) in [(&fixture.admin, 1_200, 1_000), (&reader, 5, 5)] {
        let is_counted = async || {
            let (_, clients) = caller.get(&format!("{}/clients", fixture.url)).await;
            let row = clients["items"]
                .as_array()
                .unwrap()
                .iter()
                .find(|row| row["session"] == owner.session_id().to_string().as_str())
                .unwrap();
            row["ephemerals"] == count && row["znodes"].as_array().unwrap().len() == listed
        };
        fixture.server.wait_until("the znodes are counted", is_counted).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn holder_of_many_watches_is_named_only_on_request() {
    let members = Members::start("watches", 1, "3.9.7").await;
    let fixture = Fixture::on(&members, "announcements").await;
    let leak = connector().connect(&members.addresses[0].to_string()).await.unwrap();
    let mut watches = Vec::new();
    for batch in 0..25 {
        let paths: Vec<String> =
            (0..1_000).map(|n| format!("{}/task-{batch}-{n}", fixture.root)).collect();
        watches.extend(
            join_all(paths.iter().map(|path| leak.check_and_watch_stat(path)))
                .await
                .into_iter()
                .map(Result::unwrap),
        );
    }
    let held = |load: &Value| load["workloads"][0]["hosts"][0]["sessions"][0]["watches"].clone();

    let load = fixture.load(&fixture.admin, &leak, "").await;
    assert_eq!(
        (&load["watches"], &load["crowdedMembers"], held(&load)),
        (&json!(25_000), &json!(["zk-0"]), Value::Null),
        "{load}"
    );
    let viewer = api_client(&fixture.server, "viewer", "*").await;
    assert_eq!(viewer.get(&format!("{}/clients/load?countWatches=true", fixture.url)).await.0, 403);

    let load = fixture.load(&fixture.admin, &leak, "&countWatches=true").await;
    assert!(held(&load) == 25_000 && load["watchesCountMs"].is_u64(), "{load}");
    assert_eq!(held(&fixture.load(&viewer, &leak, "").await), 25_000);
    let reader =
        api_client(&fixture.server, "viewer", &format!("{}:/elsewhere", fixture.ensemble())).await;
    assert_eq!(held(&fixture.load(&reader, &leak, "").await), Value::Null);
    members.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn own_session_is_labelled() {
    let fixture = Fixture::new("own").await;
    assert_eq!(fixture.admin.get(&format!("{}/znode?path=/", fixture.url)).await.0, 200);
    let (_, load) = fixture.admin.get(&format!("{}/clients/load", fixture.url)).await;
    let last = load["workloads"].as_array().unwrap().last().unwrap();
    assert_eq!(
        (&last["name"], &last["hosts"][0]["sessions"][0]["own"]),
        (&json!("Menagerie"), &json!(true)),
        "{load}"
    );
}
