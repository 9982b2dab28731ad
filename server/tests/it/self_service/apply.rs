//! `menagerie apply`, `diff` and `get`.

use std::fs;

use serde_json::json;
use tempfile::tempdir;

use crate::support::{
    shell::Shell,
    test_server::{empty_namespace, shared_ensemble_path, shared_namespace, signed_in_to},
    users::api_client,
};

/// The receiver gets no deliveries, because the test files no request.
const TEAM: &str = "\
policies:
  - scope: test/shop
    ceilings: {cpu: 4, memory: 8192Mi}
bindings:
  - {account: Admin, role: approver, scope: test/shop}
  - {group: shop, role: operator, scope: test/shop}
receivers:
  - {name: shop, scope: test/shop, kind: slack, topics: [requests], urlFrom: {file: url.txt}}
";

/// Runs a command on a file with the given text.
async fn run(shell: &Shell, command: &str, text: &str) -> (i32, String) {
    let folder = tempdir().unwrap();
    fs::write(folder.path().join("team.yaml"), text).unwrap();
    fs::write(folder.path().join("url.txt"), "https://chat.invalid/hunter2\n").unwrap();
    shell.run(&[command, "-f", folder.path().to_str().unwrap()]).await
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_writes_once_and_only_from_a_good_file() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    let audit_rows = async || admin.get("/audit").await.1["total"].as_u64().unwrap();

    let before = audit_rows().await;
    let (code, errors) = run(&shell, "apply", &TEAM.replace("Admin", "nobody")).await;
    assert_eq!((code, audit_rows().await), (3, before), "{errors}");
    assert!(
        errors.contains("team.yaml:5: bindings[0].account: ")
            && errors.contains("team.yaml:8: receivers[0].urlFrom: "),
        "{errors}"
    );

    assert_eq!(admin.post("/alert-hosts", &json!({"host": "chat.invalid"})).await.0, 200);
    assert_eq!(run(&shell, "diff", TEAM).await.0, 9);
    let (code, output) = run(&shell, "apply", TEAM).await;
    assert_eq!(
        (code, output.matches(": applied").count(), output.contains("hunter2")),
        (0, 4, false),
        "{output}"
    );

    let applied = audit_rows().await;
    server
        .wait_until("the cluster is listed", async || {
            admin.get("/clusters").await.1["items"][0]["ready"] == true
        })
        .await;
    let (_, exported) = shell.run(&["get", "--scope", "test/shop", "-o", "yaml"]).await;
    for (text, entries) in [("policies: []", 0), (TEAM, 4), (&exported, 4)] {
        let (code, output) = run(&shell, "apply", text).await;
        assert_eq!(
            (code, output.matches(": unchanged").count(), audit_rows().await),
            (0, entries, applied),
            "{output}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn second_apply_files_no_second_request() {
    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let name = shared_ensemble_path(&server).await.replace("/ensembles/", "");
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    let (_, exported) = shell.run(&["get", "ensembles"]).await;
    assert_eq!(run(&shell, "apply", &exported).await, (0, format!("ensemble {name}: unchanged\n")));

    assert_eq!(shell.run(&["policies", "set", "test", "rules.create=needs_approval"]).await.0, 0);
    let file = |members: u16| {
        format!(
            "ensembles: [{{name: {name}-new, version: 3.9.7, members: {members}, pods: {{cpu: \
             50m}}}}]"
        )
    };
    let operator = Shell::new(&server.url, &api_client(&server, "operator", "test").await.secret);
    for (shell, members, expected) in [(&operator, 1, 8), (&shell, 1, 8), (&operator, 3, 3)] {
        let (code, output) = run(shell, "apply", &file(members)).await;
        assert_eq!(code, expected, "{output}");
        assert_eq!(admin.get("/requests").await.1["items"].as_array().unwrap().len(), 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn entries_that_fail_only_together_change_nothing() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    server
        .wait_until("the cluster is listed", async || server.app.services.state.is_listed("test"))
        .await;
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    // The approval keeps a faulty apply from creating ensembles in this shared namespace.
    assert_eq!(
        shell
            .run(&["policies", "set", "test", "rules.create=needs_approval", "ceilings.members=1"])
            .await
            .0,
        0
    );
    let audit_rows = async || admin.get("/audit").await.1["total"].as_u64().unwrap();
    let before = audit_rows().await;
    let ensemble = |name: &str| {
        format!("- {{name: test/default/{name}, version: 3.9.7, members: 1, pods: {{cpu: 50m}}}}\n")
    };
    for (rest, entry, cause) in [
        (ensemble("second").as_str(), "ensembles[1]", "needs 1 more, with 0 left"),
        ("policies: [{scope: test/default, versions: [3.8]}]", "ensembles[0]", "Allowed: 3.8."),
        (
            "schedules: [{ensemble: test/default/first, everyHours: 6, keep: 4}]",
            "schedules[0]",
            "backup.folder",
        ),
    ] {
        let (code, errors) =
            run(&shell, "apply", &format!("ensembles:\n{}{rest}", ensemble("first"))).await;
        assert_eq!((code, audit_rows().await), (3, before), "{errors}");
        assert!(errors.contains(entry) && errors.contains(cause), "{errors}");
    }
    for query in ["dryRun=true", "allowMissing=true"] {
        let request =
            admin.request("PUT", &format!("/ensembles/test/default/first/backup-schedule?{query}"));
        assert_eq!(
            request.json(&json!({"everyHours": 6, "keep": 4})).send().await.unwrap().status(),
            404,
            "{query}"
        );
    }
}
