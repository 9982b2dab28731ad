//! The CLI's output and exit codes, which scripts depend on.

use menagerie_model::actions::intent::Intent;
use serde_json::Value;

use crate::support::{
    ensemble::TestEnsemble,
    kube::offline_cluster,
    members::Members,
    operations::{wait_for_plan, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, signed_in_to, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn cli_prints_tables_or_json_and_sets_exit_code() {
    let shared = Members::shared().await;
    let (server, _database) = signed_in_to(shared.cluster()).await;
    let name = format!("test/{}/zk", shared.namespace);
    let shell = Shell::new(
        &server.url,
        &api_client(&server, "viewer", &format!("test/{}", shared.namespace)).await.secret,
    );
    server
        .wait_until("the ensemble is serving", async || {
            shell.run(&["ensembles", "get", &name]).await.1.contains(": serves, 3 of 3")
        })
        .await;

    let (code, table) = shell.run(&["ensembles", "list"]).await;
    assert_eq!((code, table.lines().count()), (0, 2), "{table}");
    assert!(table.starts_with(" ENSEMBLE") && table.contains(&name), "{table}");
    let (_, json) = shell.run(&["ensembles", "list", "-o", "json"]).await;
    assert_eq!(serde_json::from_str::<Value>(&json).unwrap()[0]["health"], "serves");
    let (code, details) = shell.run(&["ensembles", "get", &name]).await;
    assert_eq!(
        (code, details.matches("zk-").count() >= 3, details.contains(" MYID  POD")),
        (0, true, true),
        "{details}"
    );
    let (code, znode) = shell.run(&["znodes", "ls", &name, "/zookeeper"]).await;
    assert_eq!((code, znode.contains("config")), (0, true), "{znode}");
    let (code, znode) =
        shell.run(&["znodes", "get", &name, "/zookeeper/config", "-o", "table"]).await;
    assert_eq!((code, znode.starts_with("/zookeeper/config  version ")), (0, true), "{znode}");
    assert_eq!(
        shell.run(&["operations", "list"]).await,
        (0, " ID  WHAT  ENSEMBLE  STATE  STEPS  BY  ASKED\n".to_owned())
    );

    let (code, refused) = shell.run(&["restart", &name, "--reason", "test"]).await;
    assert_eq!((code, refused.contains("(forbidden)")), (3, true), "{refused}");
    let (code, missing) = shell.run(&["ensembles", "get", "test/elsewhere/zk"]).await;
    assert_eq!((code, missing.contains("(no_ensemble)")), (4, true), "{missing}");
    for invalid_args in [
        &["ensembles", "get", "zk"][..],
        &["explode"],
        &["scale", &name],
        &["ensembles", "list", "-o", "xml"],
    ] {
        assert_eq!(shell.run(invalid_args).await.0, 2, "{invalid_args:?}");
    }
    let unreachable = Shell::new("http://127.0.0.1:1", "");
    assert_eq!(unreachable.run(&["ensembles", "list"]).await.0, 6);
    let (code, unknown) = Shell::new(&server.url, "mng_forged").run(&["ensembles", "list"]).await;
    assert_eq!((code, unknown.contains("(token_refused)")), (3, true), "{unknown}");
    let (code, _) = shell.run_piped(&["ensembles", "list"], "true").await;
    assert_eq!(code, 0, "a closed pipe is not a failure");
}

#[tokio::test(flavor = "multi_thread")]
async fn cli_plans_confirms_and_waits_for_operation() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    // A single member can't be restarted until it has reported its data directory.
    wait_for_plan(&server.app.services, &ensemble.name(), &Intent::RESTART).await;
    let name = ensemble.name().to_string();
    let shell = Shell::new(
        &server.url,
        &api_client(&server, "operator", &format!("test/{}", ensemble.namespace)).await.secret,
    );

    let (code, plan) = shell.run(&["plan", "restart", &name]).await;
    let fingerprint = plan.rsplit("--plan ").next().unwrap().trim().to_owned();
    assert_eq!((code, plan.contains("QUORUM DURING")), (0, true), "{plan}");
    let (code, outdated) =
        shell.run(&["restart", &name, "--reason", "test", "--plan", "another"]).await;
    assert_eq!((code, outdated.contains("(plan_outdated)")), (5, true), "{outdated}");
    let (code, no_reason) = shell.run(&["restart", &name, "--plan", &fingerprint]).await;
    assert_eq!((code, no_reason.contains("Field: reason")), (3, true), "{no_reason}");
    let (code, blocked) = shell.run(&["plan", "scale", &name, "--members", "3"]).await;
    assert_eq!(
        (code, blocked.contains("--plan")),
        (3, false),
        "a blocked plan exits with an error, and can't be confirmed: {blocked}"
    );
    let (code, blocked) = shell.run(&["scale", &name, "--members", "3", "--reason", "test"]).await;
    assert_eq!((code, blocked.contains("(blocked)")), (3, true), "{blocked}");

    let (code, started) = shell
        .run(&["restart", &name, "--reason", "CHG-1", "--plan", &fingerprint, "-o", "json"])
        .await;
    let id = serde_json::from_str::<Value>(&started).unwrap()["id"].as_str().unwrap().to_owned();
    assert_eq!(code, 0, "{started}");
    let (code, busy) = shell.run(&["restart", &name, "--reason", "again"]).await;
    assert_eq!((code, busy.contains(&format!("Operation: {id}"))), (5, true), "{busy}");
    let (code, pausing) = shell.run(&["operations", "pause", &id]).await;
    assert_eq!(
        (code, pausing.contains("It will pause") || pausing.contains(": paused")),
        (0, true),
        "{pausing}"
    );
    let (code, paused) = shell.run(&["operations", "wait", &id]).await;
    assert_eq!((code, paused.contains("operations continue")), (7, true), "{paused}");
    let (code, continued) = shell.run(&["operations", "continue", &id]).await;
    assert_eq!(
        (code, continued.contains("It will continue") || !continued.contains(": paused")),
        (0, true),
        "{continued}"
    );
    let (code, timed_out) = shell.run(&["operations", "wait", &id, "--timeout", "0"]).await;
    assert_eq!((code, timed_out.contains("still ")), (7, true), "{timed_out}");
    let (code, finished) = shell.run(&["operations", "wait", &id]).await;
    assert_eq!(
        (code, finished.contains("restart") && finished.contains("succeeded")),
        (0, true),
        "{finished}"
    );
    assert_eq!(
        shell.run(&["operations", "pause", &id]).await.0,
        5,
        "pausing a finished operation is a conflict"
    );
    assert_eq!(shell.run(&["operations", "get", "nothing"]).await.0, 4);

    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    wait_for_plan(&server.app.services, &ensemble.name(), &Intent::RESTART).await;
    let (_, started) = shell.run(&["restart", &name, "--reason", "CHG-2", "-o", "json"]).await;
    let id = serde_json::from_str::<Value>(&started).unwrap()["id"].as_str().unwrap().to_owned();
    assert_eq!(shell.run(&["operations", "abort", &id]).await.0, 0);
    let (code, aborted) = shell.run(&["operations", "wait", &id]).await;
    assert_eq!(
        (code, aborted.contains("aborted")),
        (1, true),
        "an aborted operation is a failure: {aborted}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn watch_prints_changes_until_server_stops() {
    let shared = Members::shared().await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![shared.cluster()])).await;
    server.sign_in().await;
    let token = api_client(&server, "viewer", &format!("test/{}", shared.namespace)).await.secret;
    let mut table = Shell::new(&server.url, &token).spawn(&["ensembles", "watch"]);
    assert!(table.next_line().await.starts_with(&format!("test/{}/zk ", shared.namespace)));
    let mut json = Shell::new(&server.url, &token).spawn(&[
        "ensembles",
        "watch",
        "-o",
        "json",
        "--reconnect",
        "2",
    ]);
    let row: Value = serde_json::from_str(&json.next_line().await).unwrap();
    assert_eq!(
        (row["event"].as_str(), row["namespace"].as_str()),
        (Some("ensemble"), Some(shared.namespace.as_str()))
    );
    drop(server);
    assert_eq!(json.wait().await, 6, "the watch exits if the server stays down");
}

#[tokio::test(flavor = "multi_thread")]
async fn cli_generates_completions_and_verifies_audit() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    let shell = Shell::new(&server.url, "");
    for name in ["bash", "zsh", "fish"] {
        let (code, script) = shell.run(&["completion", name]).await;
        assert_eq!(
            (code, script.contains("menagerie") && script.contains("ensembles")),
            (0, true),
            "{name}"
        );
    }
    let (code, _) = shell.run_piped(&["completion", "bash"], "bash -n").await;
    assert_eq!(code, 0, "bash can parse the script");

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("menagerie.toml");
    let toml = format!("database_url = '{}'\n[[clusters]]\nname = 'test'\n", database.url());
    std::fs::write(&file, toml).unwrap();
    let verify = ["audit", "verify", "--config", file.to_str().unwrap()];
    let (code, verified) = shell.run(&verify).await;
    assert_eq!((code, verified.starts_with("verified: ")), (0, true), "{verified}");
    sqlx::query("alter table audit_event disable trigger all")
        .execute(&database.pool)
        .await
        .unwrap();
    sqlx::query("update audit_event set actor = 'nobody' where number = 1")
        .execute(&database.pool)
        .await
        .unwrap();
    let (code, broken) = shell.run(&verify).await;
    assert_eq!((code, broken.contains("broken at row 1")), (1, true), "{broken}");
    assert_eq!(shell.run(&["audit", "verify", "--config", "/nowhere.toml"]).await.0, 2);
}
