//! Upgrades with the real binary: replicas of different releases never share a database, and its
//! backup is the way back.

use std::{
    net::SocketAddr,
    process::{Command, Stdio},
    time::Duration,
};

use menagerie_store::Store;
use serde_json::json;
use sqlx::{AssertSqlSafe, Connection, Executor, PgConnection};
use tokio::{
    io::{BufReader, Lines},
    process::ChildStderr,
    time::timeout,
};

use crate::support::{
    ensemble::TestEnsemble,
    environment::{self, postgres_programs},
    installed::run_checked,
    kube::offline_cluster,
    operations::wait_until,
    postgres::{TestDatabase, connect_as_application},
    postgres_proxy::PostgresProxy,
    process::{ServerProcess, free_address},
    receivers::{SECRET, Webhook},
    test_server::{client_builder, test_cluster},
    users::ApiClient,
};

const MANUAL: &str = include_str!("../../../../docs/install/upgrades.md");
const EARLIER_REPLICAS: &str = "replicas of an earlier release are connected";
const NEWER_SCHEMA: &str = "the database has schema 9000 of a later release";
/// What a migration of a later release leaves behind.
const LATER_MIGRATION: &str = "insert into _sqlx_migrations
    (version, description, success, checksum, execution_time) values (9000, 'later', true, '', 1)";

/// A server process, with its log.
struct Replica {
    process: ServerProcess,
    listen: SocketAddr,
    log: Lines<BufReader<ChildStderr>>,
}

impl Replica {
    fn start(database_url: &str) -> Self {
        Self::start_with(database_url, "")
    }

    fn start_with(database_url: &str, more_config: &str) -> Self {
        let listen = free_address();
        let config = format!(
            "listen = '{listen}'\ndatabase_url = '{database_url}'\nlog.filter = 'warn'\n\
             clusters = [{{ name = 'test', kubeconfig = '{}' }}]\n{more_config}",
            offline_cluster().kubeconfig.unwrap().display(),
        );
        let mut process = ServerProcess::start_prepared(listen, &config, |command| {
            command.stderr(Stdio::piped())
        });
        let log = process.stderr_lines();
        Self { process, listen, log }
    }

    /// Returns the next line of the log that contains all of these texts.
    async fn wait_for_log(&mut self, texts: &[&str]) -> String {
        loop {
            let line = timeout(Duration::from_secs(120), self.log.next_line()).await;
            let line = line.expect("a line in time").unwrap().expect("the server still runs");
            println!("{line}");
            if texts.iter().all(|text| line.contains(text)) {
                return line;
            }
        }
    }

    async fn answers(&self, path: &str) -> bool {
        let request =
            client_builder().build().unwrap().get(format!("http://{}{path}", self.listen));
        request.send().await.is_ok_and(|response| response.status() == 200)
    }

    async fn wait_until_ready(&self) {
        wait_until("the replica is ready", 60, async || self.answers("/readyz").await).await;
    }

    async fn assert_stops_at_newer_schema(mut self) {
        self.wait_for_log(&["ERROR", NEWER_SCHEMA]).await;
        assert_eq!(self.process.wait_for_exit().await.code(), Some(1));
    }
}

/// Runs the binary, and returns its exit code with all of its output.
fn run(database_url: &str, arguments: &[&str]) -> (i32, String) {
    run_with_env(database_url, arguments, &[])
}

fn run_with_env(
    database_url: &str,
    arguments: &[&str],
    variables: &[(&str, &str)],
) -> (i32, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_menagerie"))
        .args(arguments)
        .env("MENAGERIE_DATABASE_URL", database_url)
        .env("MENAGERIE_CLUSTERS__0__NAME", "test")
        .env("MENAGERIE_CLUSTERS__0__KUBECONFIG", offline_cluster().kubeconfig.unwrap())
        .envs(variables.iter().copied())
        .output()
        .unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

/// Returns the schema and all rows, as `pg_dump` prints them.
fn contents(database: &TestDatabase) -> String {
    let dump = run_checked(Command::new(postgres_programs().join("pg_dump")).arg(database.url()));
    // These lines have a random key.
    dump.lines().filter(|line| !line.contains("restrict ")).collect::<Vec<_>>().join("\n")
}

async fn schema(database: &TestDatabase) -> i64 {
    database.store.latest_applied_migration().await.unwrap().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn new_replicas_wait_unready_until_the_earlier_one_is_gone() {
    let database = TestDatabase::at_schema(72).await;
    let before = contents(&database);
    let earlier = connect_as_application(&database.url(), "menagerie").await;

    let mut replicas = [Replica::start(&database.url()), Replica::start(&database.url())];
    for replica in &mut replicas {
        replica.wait_for_log(&[EARLIER_REPLICAS, "`menagerie` as role menagerie"]).await;
    }
    // Long enough for a replica to read the accounts, if it could.
    for _ in 0..30 {
        assert!(replicas[0].answers("/healthz").await && !replicas[0].answers("/readyz").await);
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    assert!(contents(&database) == before, "a waiting replica changed the database");

    earlier.close().await.unwrap();
    for replica in &replicas {
        replica.wait_until_ready().await;
    }
    assert_eq!(schema(&database).await, Store::latest_known_migration());
}

/// The replica without Postgres starts later, so its alert is due after any of the waiting one.
#[tokio::test(flavor = "multi_thread")]
async fn waiting_replica_leaves_alerting_to_the_earlier_one() {
    let database = TestDatabase::at_schema(72).await;
    let _earlier = connect_as_application(&database.url(), "menagerie").await;
    let start = |database_url: &str, webhook: &Webhook| {
        let receiver = format!("name = 'a', url = '{}', secret = '{SECRET}'", webhook.url);
        Replica::start_with(database_url, &format!("alerts.receivers = [{{ {receiver} }}]"))
    };
    let (of_waiting, of_cut_off) = (Webhook::start(200).await, Webhook::start(200).await);

    let mut waiting = start(&database.url(), &of_waiting);
    waiting.wait_for_log(&[EARLIER_REPLICAS]).await;
    let _cut_off = start(&format!("postgres://menagerie@{}/none", free_address()), &of_cut_off);

    wait_until("the replica without Postgres says so", 180, async || {
        of_cut_off.alerts().iter().any(|alert| alert["rule"] == "database")
    })
    .await;
    assert_eq!(of_waiting.states(), [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_refuse_to_migrate_under_an_earlier_replica_of_any_role() {
    let database = TestDatabase::at_schema(72).await;
    let previous = format!("menagerie schema {}", Store::latest_known_migration() - 1);
    for (role, name) in [("postgres", "menagerie"), ("menagerie", &previous)] {
        let earlier = connect_as_application(&database.url_for_role(role), name).await;
        for command in [&["migrate"][..], &["token", "create", "ci"]] {
            let (code, text) = run(&database.url(), command);
            assert_eq!(code, 2, "{text}");
            assert!(text.contains(EARLIER_REPLICAS), "{text}");
            assert!(text.contains(&format!("`{name}` as role {role}")), "{text}");
        }
        earlier.close().await.unwrap();
    }
    assert_eq!(schema(&database).await, 72);
}

#[tokio::test(flavor = "multi_thread")]
async fn other_sessions_and_other_databases_block_no_migration() {
    let database = TestDatabase::at_schema(72).await;
    let other_database = TestDatabase::without_schema().await;
    let mut sessions = vec![connect_as_application(&other_database.url(), "menagerie").await];
    for name in ["psql", "pg_dump", "menagerie-backup", ""] {
        sessions.push(connect_as_application(&database.url(), name).await);
    }

    let (code, text) = run(&database.url(), &["migrate"]);

    assert!(code == 0 && text.starts_with("applied migrations 73 to "), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn replica_and_commands_stop_at_a_newer_schema() {
    let database = TestDatabase::new().await;
    database.pool.execute(LATER_MIGRATION).await.unwrap();
    let before = contents(&database);

    Replica::start(&database.url()).assert_stops_at_newer_schema().await;
    for command in [&["migrate"][..], &["token", "create", "ci"], &["serve", "--dry-run"]] {
        let (code, text) = run(&database.url(), command);
        assert!(code != 0 && text.contains(NEWER_SCHEMA), "{command:?}: {text}");
    }
    let (code, text) = run(&database.url(), &["check"]);
    assert!(code == 1 && text.contains(NEWER_SCHEMA), "{text}");

    assert!(contents(&database) == before, "the database was changed");
}

#[tokio::test(flavor = "multi_thread")]
async fn replica_that_was_cut_off_stops_at_the_schema_it_returns_to() {
    let database = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&database.url());
    let replica = Replica::start(&proxy.url());
    replica.wait_until_ready().await;

    proxy.cut().await;
    database.pool.execute(LATER_MIGRATION).await.unwrap();
    proxy.restore();

    replica.assert_stops_at_newer_schema().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn connected_replica_stops_at_a_newer_schema() {
    let database = TestDatabase::new().await;
    let replica = Replica::start(&database.url());
    replica.wait_until_ready().await;

    database.pool.execute(LATER_MIGRATION).await.unwrap();

    replica.assert_stops_at_newer_schema().await;
}

/// Later releases rely on the lock's key and on the connection's name.
#[tokio::test(flavor = "multi_thread")]
async fn replica_that_connects_during_a_later_migration_runs_no_query() {
    let database = TestDatabase::new().await;
    let mut migration = PgConnection::connect(&database.url()).await.unwrap();
    let lock = format!("select pg_advisory_lock({})", i64::from_be_bytes(*b"mng-schm"));
    migration.execute(AssertSqlSafe(lock)).await.unwrap();

    let replica = Replica::start(&database.url());
    let is_waiting = "select exists (select from pg_stat_activity
        where datname = current_database() and application_name = $1 and wait_event = 'advisory')";
    let name = format!("menagerie schema {}", Store::latest_known_migration());
    wait_until("the replica waits for the lock", 60, async || {
        sqlx::query_scalar(is_waiting).bind(&name).fetch_one(&database.pool).await.unwrap()
    })
    .await;
    assert!(!replica.answers("/readyz").await);
    migration.execute(LATER_MIGRATION).await.unwrap();
    migration.close().await.unwrap();

    replica.assert_stops_at_newer_schema().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn dry_run_passes_beside_an_earlier_replica_and_changes_nothing() {
    let database = TestDatabase::released("database-0072.sql.gz").await;
    let _earlier = connect_as_application(&database.url(), "menagerie").await;
    let before = contents(&database);

    let (code, text) = run(&database.url(), &["serve", "--dry-run"]);

    assert!(code == 0 && text.contains("migrate schema 72 to "), "{text}");
    assert!(contents(&database) == before, "the database was changed");
}

#[tokio::test(flavor = "multi_thread")]
async fn dry_run_fails_where_a_replica_would_not_become_ready() {
    let database = TestDatabase::at_schema(72).await;
    let dry_run = |url: &str, variables| run_with_env(url, &["serve", "--dry-run"], variables);
    let url = database.url();
    let assert_fails = |(code, text): (i32, String), cause: &str| {
        assert!(code != 0 && text.contains(cause), "{cause}: {text}");
    };

    assert_fails(dry_run(&url, &[("MENAGERIE_SESSION__IDLE_MINUTES", "soon")]), "idle_minutes");
    assert_fails(dry_run(&url, &[("MENAGERIE_ENCRYPTION_KEY_FILE", "/none/such")]), "/none/such");
    assert_fails(dry_run(&database.url_for_role("nobody_here"), &[]), "nobody_here");
    let other_build = "update _sqlx_migrations set checksum = '' where version = 72";
    database.pool.execute(other_build).await.unwrap();
    assert_fails(dry_run(&url, &[]), "migration 72");
    let nowhere = free_address().to_string();
    assert_fails(dry_run(&format!("postgres://menagerie@{nowhere}/none"), &[]), &nowhere);
}

/// Starts a server for the ensemble, and returns a client that sees it serving.
async fn serve(database: &TestDatabase, ensemble: &TestEnsemble) -> (ServerProcess, ApiClient) {
    let server = ServerProcess::start(&database.url(), &ensemble.cluster());
    let (code, token) = run(&database.url(), &["token", "create", "ci", "--role", "admin"]);
    assert_eq!(code, 0, "{token}");
    let client = ApiClient::new(&format!("http://{}", server.address().await), token.trim());
    let path = format!("/ensembles/{}", ensemble.name());
    wait_until("the ensemble serves", 90, async || client.get(&path).await.1["health"] == "serves")
        .await;
    (server, client)
}

/// This build begins the operation, and its rows are then moved to the released schema.
#[tokio::test(flavor = "multi_thread")]
async fn operation_resumes_after_a_migration_and_restarts_no_member_twice() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let database = TestDatabase::new().await;
    let (mut server, client) = serve(&database, &ensemble).await;
    let pods_before = ensemble.pod_uids().await;
    let restart = format!("/ensembles/{}/restart", ensemble.name());
    wait_until("the restart starts", 60, async || {
        client.post(&restart, &json!({"reason": "CHG-1"})).await.0 == 202
    })
    .await;
    let mut restarted = None;
    wait_until("a member has a new pod", 120, async || {
        restarted = ensemble.pod_uids().await.into_iter().find(|uid| !pods_before.contains(uid));
        restarted.is_some()
    })
    .await;
    assert!(server.terminate().success());
    assert_eq!(database.store.open_operations().await.unwrap().len(), 1);

    // The released schema lacks these columns, and a restart doesn't need them.
    for column in ["locked_host", "locked_subtrees", "account", "token", "retry_at"] {
        let drop = format!("alter table operation drop column {column} cascade");
        database.pool.execute(AssertSqlSafe(drop)).await.unwrap();
    }
    let released = TestDatabase::at_schema(72).await;
    let copy = r#"pg_dump --data-only --table=operation --table=audit_event "$1" |
        psql --quiet --variable=ON_ERROR_STOP=1 "$2""#;
    run_checked(postgres_shell(copy).args([database.url(), released.url()]));
    let (_server, client) = serve(&released, &ensemble).await;

    wait_until("the restart succeeds", 180, async || {
        client.get("/operations").await.1["items"][0]["state"] == "succeeded"
    })
    .await;
    let pods = ensemble.pod_uids().await;
    assert!(pods.contains(&restarted.unwrap()), "a member was restarted twice");
    assert!(pods.iter().all(|uid| !pods_before.contains(uid)), "a member wasn't restarted");
    assert_eq!(run(&released.url(), &["audit", "verify"]).0, 0);
}

/// Returns a command for a script that calls the programs of Postgres.
fn postgres_shell(script: &str) -> Command {
    let script = format!("PATH='{}':$PATH\n{script}", postgres_programs().display());
    let mut shell = Command::new("bash");
    shell.args(["-euo", "pipefail", "-c", &script, "bash"]);
    shell
}

/// Returns the manual's block of commands that contains this text.
fn commands_in_manual(text: &str) -> &'static str {
    let blocks = MANUAL.split("```sh\n").skip(1);
    blocks.filter_map(|rest| rest.split("```").next()).find(|block| block.contains(text)).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn way_back_of_the_manual_restores_the_released_database() {
    let database = TestDatabase::released("database-0072.sql.gz").await;
    let folder = tempfile::tempdir().unwrap();
    let follow_manual = |text: &str| {
        run_checked(
            postgres_shell(commands_in_manual(text))
                .current_dir(&folder)
                .env("MENAGERIE_DATABASE_URL", database.url())
                .env("ADMIN_URL", environment::database_url()),
        )
    };
    let before = contents(&database);
    let audit_before = run(&database.url(), &["audit", "verify"]);

    follow_manual("--file=before-upgrade.dump");
    assert_eq!(run(&database.url(), &["token", "create", "after-upgrade"]).0, 0);
    follow_manual("pg_restore");

    assert!(contents(&database) == before, "the restored database differs");
    assert_eq!(run(&database.url(), &["audit", "verify"]), audit_before);
    let (code, text) = run(&database.url(), &["migrate"]);
    assert!(code == 0 && text.starts_with("applied migrations 73 to "), "a second try: {text}");
}
