//! The admin subcommands of the real binary, configured only through environment variables.

use std::process::Command;

use crate::support::{
    kube,
    postgres::TestDatabase,
    test_server::{TestServer, config},
};

/// Runs the binary and returns its exit code and output: stderr for code 2, otherwise stdout.
fn run(url: &str, arguments: &[&str]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    let output = command.args(arguments).env("MENAGERIE_DATABASE_URL", url).output().unwrap();
    let code = output.status.code().unwrap();
    let text = if code == 2 { output.stderr } else { output.stdout };
    (code, String::from_utf8(text).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn migrate_and_token_create_bootstrap_empty_database() {
    let database = TestDatabase::without_schema().await;
    let url = database.url();
    let (code, text) = run(&url, &["migrate"]);
    assert!(code == 0 && text.starts_with("applied migrations 1 to "), "{text}");
    assert!(run(&url, &["migrate"]).1.starts_with("up to date"));

    let create = ["token", "create", "ci", "--role", "operator", "--days", "30"];
    let (code, secret) = run(&url, &create);
    assert!(code == 0 && secret.starts_with("mng_") && secret.lines().count() == 1, "{secret}");
    let (code, text) = run(&url, &create);
    assert!(code == 2 && text.contains("has a token of that name"), "{text}");
    let (code, text) = run(&url, &["token", "create", "ci", "--role", "king"]);
    assert!(code == 2 && text.contains("Role"), "{text}");

    let server = TestServer::start(config(&url, Vec::new())).await;
    let get = async |path: &str| {
        server
            .client
            .get(format!("{}{path}", server.url))
            .bearer_auth(secret.trim())
            .send()
            .await
            .unwrap()
    };
    assert_eq!(get("/api/v1/ensembles").await.status(), 200);
    let verified = run(&url, &["audit", "verify"]);
    assert!(verified.0 == 0 && verified.1.contains("verified: 4 rows"), "{verified:?}");
    let (code, text) = run(&url, &["token", "create", "Admin"]);
    assert!(
        code == 2 && text.contains("a user's name"),
        "the server still created the first administrator: {text}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn token_create_grants_a_role_only_with_its_token() {
    let database = TestDatabase::new().await;
    let create = |role| run(&database.url(), &["token", "create", "ci", "--role", role]).0;
    let roles = async || {
        sqlx::query_scalar::<_, String>("select role from access_binding order by role")
            .fetch_all(&database.pool)
            .await
            .unwrap()
    };
    assert_eq!([create("admin"), create("editor")], [0, 2]);
    assert_eq!(roles().await, ["admin"]);

    sqlx::query("update access_token set revoked_at = created_at")
        .execute(&database.pool)
        .await
        .unwrap();
    assert_eq!(create("editor"), 0);
    assert_eq!(roles().await, ["admin", "editor"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn check_reports_database_and_cluster_status() {
    let database = TestDatabase::without_schema().await;
    let kubeconfig = kube::server_kubeconfig().display().to_string();
    let check = |url: &str, second_kubeconfig: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
        command.arg("check").env("MENAGERIE_DATABASE_URL", url);
        command
            .env("MENAGERIE_CLUSTERS__0__NAME", "test")
            .env("MENAGERIE_CLUSTERS__0__KUBECONFIG", &kubeconfig);
        command
            .env("MENAGERIE_CLUSTERS__1__NAME", "other")
            .env("MENAGERIE_CLUSTERS__1__KUBECONFIG", second_kubeconfig);
        let output = command.output().unwrap();
        (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
    };
    let (code, text) = check(&database.url(), &kubeconfig);
    assert_eq!(code, 0, "{text}");
    for part in [
        "PostgreSQL",
        "migrations are missing",
        "no users yet",
        "cluster test",
        "reachable and readable",
        "all are allowed",
        "members' files",
    ] {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
    let (code, text) = check("postgres://nobody@127.0.0.1:1/none", "/none/such");
    assert_eq!(code, 1, "{text}");
    assert!(
        text.contains("127.0.0.1:1") && text.contains("refused") && text.contains("/none/such"),
        "{text}"
    );
}
