//! A file that commit b3e042b4 applied, and the one that its `get` then printed, still plan the
//! same things.

use std::{fs, process::Command};

use menagerie_core::config::BackupConfig;
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    environment::repository,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn released_files_plan_every_entry() {
    let database = TestDatabase::new().await;
    let empty = TestEnsemble::empty_namespace(&test_cluster()).await;
    let folder = tempfile::tempdir().unwrap();
    let mut config = config(&database.url(), vec![empty.cluster()]);
    // The files name this version.
    config.versions[0].version = "3.9.4".into();
    config.backup = BackupConfig { folder: Some(folder.path().into()), ..BackupConfig::default() };
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    server
        .wait_until("the cluster is listed", async || {
            admin.get("/clusters").await.1["items"][0]["ready"] == true
        })
        .await;
    // The receiver gets no deliveries, because the test files no request.
    assert_eq!(admin.post("/alert-hosts", &json!({"host": "chat.invalid"})).await.0, 200);
    let scope = format!("test/{}", empty.namespace);
    let run = |verb: &str, text: &str| {
        let file = folder.path().join("shop.yaml");
        fs::write(&file, text.replace("test/shop", &scope)).unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
        command
            .args([verb, "-f"])
            .arg(file)
            .env("MENAGERIE_SERVER", &server.url)
            .env("MENAGERIE_TOKEN", &admin.secret);
        command
            .env("SHOP_HOOK_URL", "https://chat.invalid/hook")
            .env("SHOP_HOOK_SECRET", "a secret for this test");
        let output = tokio::task::block_in_place(|| command.output().unwrap());
        (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    };
    let [written, exported] = ["apply-b3e042b4.yaml", "get-b3e042b4.yaml"]
        .map(|file| fs::read_to_string(repository("end2end/released").join(file)).unwrap());

    // The ensemble itself is only planned, because this tier can't run its pods.
    let (code, output) = run("apply", written.split("ensembles:\n").next().unwrap());
    assert_eq!((code, output.matches(": applied").count()), (Some(0), 3), "{output}");
    for (text, entries) in [(written, &["ensemble", "schedule"][..]), (exported, &["ensemble"])] {
        let (code, output) = run("diff", &text);
        let planned: Vec<String> = entries
            .iter()
            .map(|entry| format!("{entry} {scope}/zk: differs"))
            .chain(["(none) -> 150".into()])
            .collect();
        assert!(
            code == Some(9)
                && planned.iter().all(|line| output.contains(line))
                && !output.contains("ceilings"),
            "{code:?} {output}"
        );
    }
}
