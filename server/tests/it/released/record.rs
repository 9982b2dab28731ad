//! Records a release: fills a database through this build, and saves it with the build's responses
//! in `.local/recording`. `end2end/released/README.md` says what to do with them.

use std::{collections::BTreeMap, fs, net::SocketAddr, process::Command};

use menagerie_core::clock::Clock;
use menagerie_model::timestamp::{DAY, HOUR};
use reqwest::redirect::Policy;
use serde_json::{Value, json};
use sqlx::Executor;
use tempfile::TempDir;
use zookeeper_client::{Acls, CreateMode};

use super::database::{self, Recording};
use crate::support::{
    credentials::add,
    ensemble::TestEnsemble,
    environment::{cluster_client, postgres_programs, repository},
    installed::run_checked,
    kube::server_kubeconfig,
    members::connector,
    operations::wait_until,
    postgres::TestDatabase,
    process::{ServerProcess, free_address},
    receivers::Webhook,
    test_server::{PASSWORD, TestServer, client_builder, test_cluster},
    users::ApiClient,
};

/// What the server is connected to.
struct Environment {
    database: TestDatabase,
    listen: SocketAddr,
    hook: Webhook,
    backups: TempDir,
}

impl Environment {
    async fn start() -> Self {
        Self {
            database: TestDatabase::new().await,
            listen: free_address(),
            hook: Webhook::start(200).await,
            backups: tempfile::tempdir().unwrap(),
        }
    }

    /// Starts the server and waits until it is ready.
    async fn serve(&self, records_history: bool) -> ServerProcess {
        let config = format!(
            r#"
            listen = "{listen}"
            database_url = "{database}"
            encryption_key = "a key for tests, as long as it must be"
            first_admin = {{ name = "admin", password = "{PASSWORD}" }}
            clusters = [{{ name = "test", kubeconfig = "{kubeconfig}" }}]
            session = {{ secure_cookie = false }}
            limits = {{ per_second = 1000, burst = 10000 }}
            operation = {{ steady_s = 2, watch_s = 3 }}
            znodes = {{ measure_daily = false }}
            backup = {{ folder = "{backups}", every_hours = 65535 }}
            history = {{ enabled = {records_history} }}
            alerts = {{ receivers = [{{ name = "hook", kind = "webhook", url = "{hook}" }}] }}
            log = {{ format = "text", filter = "warn" }}
            "#,
            listen = self.listen,
            database = self.database.url(),
            kubeconfig = server_kubeconfig().display(),
            backups = self.backups.path().display(),
            hook = self.hook.url,
        );
        let process = ServerProcess::start_prepared(self.listen, &config, |command| command);
        let client = client_builder().build().unwrap();
        let ready = format!("http://{}/readyz", process.address().await);
        let is_ready =
            async || client.get(&ready).send().await.is_ok_and(|response| response.status() == 200);
        wait_until("the server is ready", 60, is_ready).await;
        process
    }
}

fn create_token(database: &TestDatabase, name: &str, role: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    command.args(["token", "create", name, "--role", role]);
    run_checked(command.env("MENAGERIE_DATABASE_URL", database.url())).trim().to_owned()
}

async fn post(client: &ApiClient, path: &str, body: Value) -> Value {
    let (status, response) = client.post(path, &body).await;
    assert!((200..300).contains(&status), "{path}: {status} {response}");
    response
}

async fn first_item(client: &ApiClient, list: &str) -> Value {
    client.get(list).await.1["items"][0].clone()
}

async fn wait_until_serving(client: &ApiClient, ensemble: &str) {
    wait_until("the ensemble serves", 90, async || {
        client.get(ensemble).await.1["health"] == "serves"
    })
    .await;
}

async fn wait_for_thresholds(client: &ApiClient) {
    wait_until("the thresholds are read", 30, async || {
        !first_item(client, "/alert-thresholds").await.is_null()
    })
    .await;
}

/// Adds a user, a group rule, and the data that only the UI can create. Returns the session cookie
/// of `admin`.
async fn seed_access(url: &str, admin: &ApiClient, ensemble: &str) -> String {
    let request = admin
        .request("POST", "/people")
        .header("idempotency-key", "add-ada")
        .json(&database::add_ada_request());
    request.send().await.unwrap().error_for_status().unwrap();
    let browser = client_builder().redirect(Policy::none()).build().unwrap();
    let form = |path: &str, fields: &[(&str, &str)]| {
        browser.post(format!("{url}{path}")).header("sec-fetch-site", "same-origin").form(fields)
    };
    let signed_in = form("/login", &[("name", "admin"), ("password", PASSWORD), ("next", "/")])
        .send()
        .await
        .unwrap();
    let cookie = signed_in.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap();
    form("/login", &[("name", "nobody"), ("password", "a wrong one"), ("next", "/")])
        .send()
        .await
        .unwrap();
    let view = [("view", database::VIEW), ("query", "?cluster=test"), ("shared", "yes")];
    for request in [
        form("/views", &view),
        form(&format!("{ensemble}/znodes/bookmark"), &[("path", database::BOOKMARK)]),
    ] {
        let response = request.header("cookie", cookie).send().await.unwrap();
        assert!(!TestServer::location(&response).contains("problem"), "{response:?}");
    }
    let rule = json!({"group": "zk-operators", "role": "operator", "scope": "test"});
    post(admin, "/group-rules", rule).await;
    cookie.to_owned()
}

/// Changes, measures, backs up and restores znodes.
async fn seed_znodes(admin: &ApiClient, editor: &ApiClient, ensemble: &str, target: &TestEnsemble) {
    add(
        admin,
        json!({
            "kind": "digest",
            "name": "app",
            "password": "open sesame",
            "scope": "*",
            "usedFor": "znode_read",
        }),
    )
    .await;
    post(
        editor,
        &format!("{ensemble}/znode/create"),
        json!({"path": database::BOOKMARK, "text": "{\"retries\": 3}", "reason": "CHG-1"}),
    )
    .await;
    post(
        editor,
        &format!("{ensemble}/znode/write"),
        json!({"path": database::BOOKMARK, "text": "重试 5", "version": 0, "reason": "CHG-2"}),
    )
    .await;
    assert_eq!(admin.get(&format!("{ensemble}/znode/usage?path=/")).await.0, 200);
    let backups = format!("{ensemble}/backups");
    wait_until("a backup starts", 60, async || admin.post(&backups, &json!({})).await.0 == 201)
        .await;
    wait_until("the backup is done", 60, async || {
        first_item(admin, &backups).await["state"] == "done"
    })
    .await;
    let restores = format!("{ensemble}/restores");
    post(admin, &restores, json!({"into": target.name().to_string(), "reason": "CHG-3"})).await;
    wait_until("the restore is done", 60, async || {
        first_item(admin, &restores).await["state"] == "done"
    })
    .await;
}

/// Fires and resolves an alert, then adds a mute, a status link and an accepted finding.
async fn seed_alerts(admin: &ApiClient, ensemble: &str) {
    let scope = ensemble.trim_start_matches("/ensembles/");
    let threshold = |limit: u32| {
        json!({
            "scope": scope,
            "rule": "file_descriptors",
            "limit": limit,
            "seconds": 1,
        })
    };
    let find_alert = async |list: &str| {
        let alerts = admin.get(list).await.1["items"].as_array().cloned().unwrap_or_default();
        alerts
            .into_iter()
            .find(|alert| alert["scope"] == scope && alert["rule"] == "file_descriptors")
    };
    post(admin, "/alert-thresholds", threshold(0)).await;
    wait_until("the alert is sent", 120, async || {
        find_alert("/alerts").await.is_some_and(|alert| alert["sentTo"] == json!(["hook"]))
    })
    .await;
    post(
        admin,
        &format!(
            "/alerts/{}/acknowledge",
            find_alert("/alerts").await.unwrap()["id"].as_str().unwrap()
        ),
        json!({}),
    )
    .await;
    post(admin, "/alert-thresholds", threshold(99)).await;
    wait_until("the alert is resolved", 120, async || {
        find_alert("/alerts/resolved").await.is_some()
    })
    .await;
    post(admin, "/alert-mutes", json!({"scope": "test/other", "hours": 4, "reason": "CHG-4"}))
        .await;
    post(admin, &format!("{ensemble}/status-links"), json!({"name": "checkout team", "days": 90}))
        .await;
    post(
        admin,
        &format!("{ensemble}/findings/single_member/accept"),
        json!({"days": 90, "reason": "CHG-5"}),
    )
    .await;
}

/// Restarts the ensemble, then creates and completes an OpenSaola action.
async fn seed_operations(admin: &ApiClient, ensemble: &str) {
    let restart = format!("{ensemble}/restart");
    wait_until("a restart starts", 60, async || {
        admin.post(&restart, &json!({"reason": "CHG-6"})).await.0 == 202
    })
    .await;
    wait_until("the restart succeeds", 120, async || {
        first_item(admin, "/operations").await["state"] == "succeeded"
    })
    .await;
    let action = crate::support::packages::create_action("zookeeper-1.0.0").await;
    let status = [
        "patch",
        "middlewareaction",
        &action,
        "-n",
        "middleware-operator",
        "--subresource=status",
        "--type=merge",
    ];
    assert!(
        cluster_client("kubectl")
            .args(status)
            .args(["-p", r#"{"status": {"state": "Available"}}"#])
            .status()
            .unwrap()
            .success()
    );
}

async fn empty_tables(database: &TestDatabase) -> Vec<String> {
    database::row_counts(database)
        .await
        .into_iter()
        .filter(|(_, rows)| *rows == 0)
        .map(|(table, _)| table)
        .collect()
}

/// Lists the REST paths that return stored rows.
async fn rest_paths(admin: &ApiClient, ensemble: &str) -> Vec<String> {
    let lists = [
        "/people",
        "/tokens",
        "/group-rules",
        "/credentials",
        "/audit/chain",
        "/operations?limit=200",
        "/platform/actions",
    ];
    let alerts = ["/alerts/resolved", "/alert-deliveries", "/alert-mutes", "/alert-thresholds"];
    let mut paths: Vec<String> = lists.into_iter().chain(alerts).map(str::to_owned).collect();
    let now = Clock.now();
    let ensemble_paths =
        ["backups", "restores", "status-links", database::TIMELINE, "znode/changes?path=/"]
            .map(str::to_owned);
    let series = [2 * HOUR, 3 * DAY, 9 * DAY]
        .map(|age| format!("series?range=1h&at={}", now.plus_ms(-age).rfc3339()));
    paths.extend(ensemble_paths.into_iter().chain(series).map(|path| format!("{ensemble}/{path}")));
    let mut audit = Some("/audit".to_owned());
    while let Some(page) = audit {
        audit = admin.get(&page).await.1["next"]
            .as_str()
            .map(|cursor| format!("/audit?cursor={cursor}"));
        paths.push(page);
    }
    for operation in admin.get("/operations?limit=200").await.1["items"].as_array().unwrap() {
        paths.push(format!("/operations/{}", operation["id"].as_str().unwrap()));
    }
    paths
}

async fn fetch_all(admin: &ApiClient, paths: &[String]) -> BTreeMap<String, Value> {
    let mut responses = BTreeMap::new();
    for path in paths {
        let (status, response) = admin.get(path).await;
        assert_eq!(status, 200, "{path}: {response}");
        responses.insert(path.clone(), database::in_stable_order(path, response));
    }
    responses
}

fn save(database: &TestDatabase, recording: &Recording) {
    let folder = repository(".local/recording");
    fs::create_dir_all(&folder).unwrap();
    let [dump, answers] = ["database.sql", "answers.json"].map(|name| folder.join(name));
    fs::write(&answers, serde_json::to_string_pretty(recording).unwrap()).unwrap();
    let mut pg_dump = Command::new(postgres_programs().join("pg_dump"));
    run_checked(pg_dump.args(["--no-owner", "--file"]).arg(&dump).arg(database.url()));
    run_checked(Command::new("gzip").args(["-9", "--force", "--no-name"]).args([dump, answers]));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "writes a recording: `end2end/tiers/fast.sh record`"]
async fn record_database_and_responses() {
    let env = Environment::start().await;
    let source = TestEnsemble::plain(&test_cluster(), 1).await;
    let target = TestEnsemble::plain(&test_cluster(), 1).await;
    let url = format!("http://{}", env.listen);
    let ensemble = format!("/ensembles/{}", source.name());

    let server = env.serve(true).await;
    // The first administrator is created only while there is no account.
    let has_accounts = async || env.database.store.has_accounts().await.unwrap();
    wait_until("the administrator exists", 30, has_accounts).await;
    let token = create_token(&env.database, "heir", "admin");
    let admin = ApiClient::new(&url, &token);
    let editor = ApiClient::new(&url, &create_token(&env.database, "writer", "editor"));
    wait_until_serving(&admin, &ensemble).await;
    wait_until_serving(&admin, &format!("/ensembles/{}", target.name())).await;
    let client = connector().connect(&source.client_address().await).await.unwrap();
    client
        .create("/config", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let cookie = seed_access(&url, &admin, &ensemble).await;
    seed_znodes(&admin, &editor, &ensemble, &target).await;
    seed_alerts(&admin, &ensemble).await;
    seed_operations(&admin, &ensemble).await;
    wait_until("metrics are recorded", 120, async || {
        !empty_tables(&env.database).await.contains(&"series_0".into())
    })
    .await;

    // The server downsamples these copies into the coarser tables at its next start.
    drop(server);
    let copies = "insert into series (tier, ensemble, starts_at, ends_at, packed)
         select 0, ensemble, starts_at - age, ends_at - age, packed
                  from series, unnest('{2 hours,72 hours,216 hours}'::interval[]) as age
                  where tier = 0";
    env.database.pool.execute(copies).await.unwrap();
    let server = env.serve(true).await;
    wait_until("the copies are downsampled", 120, async || {
        !empty_tables(&env.database).await.contains(&"series_3".into())
    })
    .await;
    drop(server);

    let _server = env.serve(false).await;
    wait_until_serving(&admin, &ensemble).await;
    wait_for_thresholds(&admin).await;
    let paths = rest_paths(&admin, &ensemble).await;
    let answers = fetch_all(&admin, &paths).await;
    let recording = Recording {
        at: Clock.now(),
        namespace: source.namespace.clone(),
        token,
        password: PASSWORD.to_owned(),
        cookie,
        answers,
    };
    save(&env.database, &recording);
    println!("These tables are empty: {:?}", empty_tables(&env.database).await);
}
