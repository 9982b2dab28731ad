//! Runs a build of commit 8ac5f9c alongside the current build on the latest schema, as during a
//! rolling upgrade.
//!
//! With `MENAGERIE_RECORD` set, the test also writes the released build's database and responses to
//! `end2end/released`, for `super::database`.

use std::{collections::BTreeMap, fs, net::SocketAddr, path::PathBuf, process::Command};

use menagerie_core::clock::Clock;
use menagerie_model::timestamp::{DAY, HOUR};
use reqwest::redirect::Policy;
use serde_json::{Value, json};
use sqlx::Executor;
use tempfile::{NamedTempFile, TempDir};
use zookeeper_client::{Acls, CreateMode};

use super::{
    database::{self, Recording, VOLATILE},
    differences, restore_dump,
};
use crate::support::{
    credentials::add,
    ensemble::TestEnsemble,
    environment::{cluster_client, program_path, repository},
    identity::changed_kubeconfig,
    kube::server_kubeconfig,
    members::connector,
    operations::wait_until,
    postgres::TestDatabase,
    process::{OlderApiServer, ServerProcess, free_address, older_api_kubeconfig},
    provider::{Browser, Provider, SECRET},
    receivers::Webhook,
    test_server::{TestServer, client_builder, test_cluster},
    users::ApiClient,
};

const RELEASED: &str = "menagerie-8ac5f9c";

/// The services that both builds are connected to.
struct Environment {
    database: TestDatabase,
    /// The released build's address, which the identity provider redirects to.
    listen: SocketAddr,
    provider: Provider,
    hook: Webhook,
    backups: TempDir,
    kubeconfig: NamedTempFile,
    _api_server: OlderApiServer,
}

impl Environment {
    async fn start() -> Self {
        let database = TestDatabase::without_schema().await;
        let listen = free_address();
        // Only the first release wrote to `ensemble_history`.
        restore_dump(&database, "database-0019.sql.gz");
        database.store.migrate().await.unwrap();
        let hook = Webhook::start(200).await;
        // The released build can't read an API server whose etcd is too old to stream lists, unless
        // that feature is turned off.
        let api_server = OlderApiServer::start().await;
        let kubeconfig = changed_kubeconfig(|config_file| {
            *config_file = older_api_kubeconfig(server_kubeconfig())
        });
        let provider = Provider::start(&format!("http://{listen}")).await;
        Self {
            database,
            listen,
            provider,
            hook,
            backups: tempfile::tempdir().unwrap(),
            kubeconfig,
            _api_server: api_server,
        }
    }

    /// Starts a build and waits until it is ready. With `is_quiet`, it records no history.
    async fn serve(&self, binary: PathBuf, listen: SocketAddr, is_quiet: bool) -> ServerProcess {
        let config = format!(
            r#"
            listen = "{listen}"
            public_url = "http://{public}"
            database_url = "{database}"
            encryption_key = "a key for tests, as long as it must be"
            clusters = [{{ name = "test", kubeconfig = "{kubeconfig}" }}]
            session = {{ secure_cookie = false }}
            limits = {{ per_second = 1000, burst = 10000 }}
            operation = {{ steady_s = 2, watch_s = 3 }}
            znodes = {{ measure_daily = false }}
            backup = {{ folder = "{backups}", every_hours = 65535 }}
            history = {{ enabled = {is_active} }}
            alerts = {{ receivers = [{{ name = "hook", kind = "webhook", url = "{hook}", secret = "{SECRET}" }}] }}
            oidc = {{ issuer = "{issuer}", client_id = "menagerie", client_secret = "{SECRET}", name = "Acme" }}
            log = {{ format = "text", filter = "warn" }}
            "#,
            public = self.listen,
            database = self.database.url(),
            kubeconfig = self.kubeconfig.path().display(),
            backups = self.backups.path().display(),
            is_active = !is_quiet,
            hook = self.hook.url,
            issuer = self.provider.issuer(),
        );
        let process = ServerProcess::start_binary(&binary, listen, &config, &[]);
        let client = client_builder().build().unwrap();
        let ready = format!("http://{}/readyz", process.address().await);
        let is_ready =
            async || client.get(&ready).send().await.is_ok_and(|response| response.status() == 200);
        wait_until("the server is ready", 60, is_ready).await;
        process
    }

    async fn serve_released(&self, is_quiet: bool) -> ServerProcess {
        self.serve(program_path(RELEASED), self.listen, is_quiet).await
    }
}

/// Creates a token with the released build's CLI.
fn create_token(database: &TestDatabase, name: &str, role: &str) -> String {
    let mut command = Command::new(program_path(RELEASED));
    let output = command
        .args(["token", "create", name, "--role", role])
        .env("MENAGERIE_DATABASE_URL", database.url())
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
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

/// Adds a local user, an OIDC user, and the data that only the UI can create. Returns the password
/// and session cookie of `ada`.
async fn seed_access(url: &str, admin: &ApiClient, ensemble: &str) -> (String, String) {
    let request = admin
        .request("POST", "/people")
        .header("idempotency-key", "add-ada")
        .json(&database::add_ada_request());
    let ada: Value =
        request.send().await.unwrap().error_for_status().unwrap().json().await.unwrap();
    let password = ada["secret"].as_str().unwrap();
    let browser = client_builder().redirect(Policy::none()).build().unwrap();
    let form = |path: &str, fields: &[(&str, &str)]| {
        browser.post(format!("{url}{path}")).header("sec-fetch-site", "same-origin").form(fields)
    };
    let signed_in = form("/login", &[("name", "ada"), ("password", password), ("next", "/")])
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
    let rule = post(
        admin,
        "/group-rules",
        json!({"group": "zk-operators", "role": "operator", "scope": "test"}),
    )
    .await;
    post(admin, &format!("/group-rules/{}/enforce", rule["id"].as_str().unwrap()), json!({})).await;
    assert_eq!(Browser::new(url).sign_in("/").await, "/");
    (password.to_owned(), cookie.to_owned())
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

/// Lists the empty tables that have rows in the released database. The released build can't fill
/// those of later migrations.
async fn unfilled_released_tables(database: &TestDatabase) -> Vec<String> {
    let (released, _) = database::restore_and_migrate().await;
    let may_be_empty = empty_tables(&released).await;
    empty_tables(database).await.into_iter().filter(|table| !may_be_empty.contains(table)).collect()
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

fn record(database: &TestDatabase, recording: &Recording) {
    let folder = repository("end2end/released");
    fs::write(
        folder.join(database::RESPONSES).with_extension(""),
        serde_json::to_string_pretty(recording).unwrap(),
    )
    .unwrap();
    let pg_dump = fs::read_link(program_path("psql")).unwrap().with_file_name("pg_dump");
    let mut dump = Command::new(pg_dump);
    assert!(
        dump.args(["--no-owner", "--file"])
            .arg(folder.join(database::DUMP).with_extension(""))
            .arg(database.url())
            .status()
            .unwrap()
            .success()
    );
    let files =
        [database::RESPONSES, database::DUMP].map(|file| folder.join(file).with_extension(""));
    assert!(
        Command::new("gzip")
            .args(["-9", "--force", "--no-name"])
            .args(files)
            .status()
            .unwrap()
            .success()
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a build of commit 8ac5f9c, and dex: `make test-all PARTS=released`"]
async fn released_and_current_builds_agree_on_shared_database() {
    let env = Environment::start().await;
    let source = TestEnsemble::plain(&test_cluster(), 1).await;
    let target = TestEnsemble::plain(&test_cluster(), 1).await;
    let url = format!("http://{}", env.listen);
    let ensemble = format!("/ensembles/{}", source.name());
    let token = create_token(&env.database, "heir", "admin");
    let admin = ApiClient::new(&url, &token);
    let editor = ApiClient::new(&url, &create_token(&env.database, "writer", "editor"));

    let released = env.serve_released(false).await;
    wait_until_serving(&admin, &ensemble).await;
    wait_until_serving(&admin, &format!("/ensembles/{}", target.name())).await;
    let client = connector().connect(&source.client_address().await).await.unwrap();
    client
        .create("/config", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let (password, cookie) = seed_access(&url, &admin, &ensemble).await;
    seed_znodes(&admin, &editor, &ensemble, &target).await;
    seed_alerts(&admin, &ensemble).await;
    seed_operations(&admin, &ensemble).await;
    wait_until("metrics are recorded", 120, async || {
        !empty_tables(&env.database).await.contains(&"series_0".into())
    })
    .await;

    // The released build downsamples these copies into the coarser tables at its next start.
    drop(released);
    let copies = "insert into series (tier, ensemble, starts_at, ends_at, packed)
         select 0, ensemble, starts_at - age, ends_at - age, packed
                  from series, unnest('{2 hours,72 hours,216 hours}'::interval[]) as age
                  where tier = 0";
    env.database.pool.execute(copies).await.unwrap();
    let released = env.serve_released(false).await;
    wait_until("the copies are downsampled", 120, async || {
        !empty_tables(&env.database).await.contains(&"series_3".into())
    })
    .await;
    drop(released);
    assert_eq!(unfilled_released_tables(&env.database).await, [""; 0]);

    let _released = env.serve_released(true).await;
    wait_until_serving(&admin, &ensemble).await;
    wait_for_thresholds(&admin).await;
    let paths = rest_paths(&admin, &ensemble).await;
    let released_responses = fetch_all(&admin, &paths).await;
    if std::env::var_os("MENAGERIE_RECORD").is_some() {
        let at = Clock.now();
        let namespace = source.namespace.clone();
        let responses = released_responses.clone();
        record(
            &env.database,
            &Recording { at, namespace, token, password, cookie, answers: responses },
        );
    }

    let listen = free_address();
    let _current = env.serve(env!("CARGO_BIN_EXE_menagerie").into(), listen, true).await;
    let current = admin.with_url(&format!("http://{listen}"));
    wait_until_serving(&current, &ensemble).await;
    wait_for_thresholds(&current).await;
    assert_eq!(
        differences(
            &json!(released_responses),
            &json!(fetch_all(&current, &paths).await),
            VOLATILE
        ),
        [""; 0]
    );

    // The reverse direction: the current build writes, and the released build reads and undoes the
    // change.
    let write =
        json!({"path": database::BOOKMARK, "text": "today", "version": 1, "reason": "CHG-7"});
    let change = post(
        &editor.with_url(&format!("http://{listen}")),
        &format!("{ensemble}/znode/write"),
        write,
    )
    .await;
    post(&editor, &format!("{ensemble}/znode/undo"), json!({"number": change["number"]})).await;
    let client = connector().connect(&source.client_address().await).await.unwrap();
    assert_eq!(client.get_data(database::BOOKMARK).await.unwrap().0, "重试 5".as_bytes());
    post(&current, "/alert-mutes", json!({"scope": "test/third", "hours": 1, "reason": "CHG-8"}))
        .await;
    seed_operations(&current, &ensemble).await;
    let paths = rest_paths(&current, &ensemble).await;
    let has_both_mutes =
        async |client: &ApiClient| client.get("/alert-mutes").await.1["total"] == 2;
    wait_until("the released build has read the new mute", 30, async || {
        has_both_mutes(&admin).await
    })
    .await;
    let released_responses = fetch_all(&admin, &paths).await;
    let current_responses = fetch_all(&current, &paths).await;
    assert_eq!(
        differences(&json!(released_responses), &json!(current_responses), VOLATILE),
        [""; 0]
    );
}
