//! The admin subcommands of the real binary, configured only through environment variables.

use std::process::Command;

use crate::support::{
    kube,
    panel::{TestPanel, config},
    postgres::TestDatabase,
};

/// Runs the binary and returns its exit code and output: stderr for code 2, otherwise stdout.
fn run(url: &str, arguments: &[&str]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    let ended = command.args(arguments).env("MENAGERIE_DATABASE_URL", url).output().unwrap();
    let code = ended.status.code().unwrap();
    let said = if code == 2 { ended.stderr } else { ended.stdout };
    (code, String::from_utf8(said).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn migrate_and_token_create_bootstrap_empty_database() {
    let database = TestDatabase::without_schema().await;
    let url = database.url();
    let (code, said) = run(&url, &["migrate"]);
    assert!(code == 0 && said.starts_with("applied migrations 1 to "), "{said}");
    assert!(run(&url, &["migrate"]).1.starts_with("up to date"));

    let create = ["token", "create", "ci", "--role", "operator", "--days", "30"];
    let (code, secret) = run(&url, &create);
    assert!(code == 0 && secret.starts_with("mng_") && secret.lines().count() == 1, "{secret}");
    let (code, said) = run(&url, &create);
    assert!(code == 2 && said.contains("has a token of that name"), "{said}");
    let (code, said) = run(&url, &["token", "create", "ci", "--role", "king"]);
    assert!(code == 2 && said.contains("Role"), "{said}");

    let panel = TestPanel::start(config(&url, Vec::new())).await;
    let ask = async |address: &str| panel.client.get(format!("{}{address}", panel.url)).bearer_auth(secret.trim()).send().await.unwrap();
    assert_eq!(ask("/api/v1/ensembles").await.status(), 200);
    let verified = run(&url, &["audit", "verify"]);
    assert!(verified.0 == 0 && verified.1.contains("verified: 4 rows"), "{verified:?}");
    let (code, said) = run(&url, &["token", "create", "Admin"]);
    assert!(code == 2 && said.contains("a user's name"), "the server still created the first administrator: {said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn check_reports_database_and_cluster_status() {
    let database = TestDatabase::without_schema().await;
    let kubeconfig = kube::panel_kubeconfig().display().to_string();
    let check = |url: &str, second: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
        command.arg("check").env("MENAGERIE_DATABASE_URL", url);
        command.env("MENAGERIE_CLUSTERS__0__NAME", "test").env("MENAGERIE_CLUSTERS__0__KUBECONFIG", &kubeconfig);
        command.env("MENAGERIE_CLUSTERS__1__NAME", "other").env("MENAGERIE_CLUSTERS__1__KUBECONFIG", second);
        let ended = command.output().unwrap();
        (ended.status.code().unwrap(), String::from_utf8(ended.stdout).unwrap())
    };
    let (code, said) = check(&database.url(), &kubeconfig);
    assert_eq!(code, 0, "{said}");
    for part in ["PostgreSQL", "migrations are missing", "no users yet", "cluster test", "reachable and readable", "all are allowed"] {
        assert!(said.contains(part), "no `{part}` in:\n{said}");
    }
    let (code, said) = check("postgres://nobody@127.0.0.1:1/none", "/none/such");
    assert_eq!(code, 1, "{said}");
    assert!(said.contains("127.0.0.1:1") && said.contains("refused") && said.contains("/none/such"), "{said}");
}
