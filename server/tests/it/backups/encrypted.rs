//! With a key, portable backups are encrypted too.

use std::{fs, io::Read, path::PathBuf};

use flate2::read::GzDecoder;
use menagerie_core::config::BackupConfig;
use serde_json::json;

use super::fixture::{Fixture, SOURCE, download};
use crate::support::{
    kazoo::kazoo,
    machines::Machines,
    operations::wait_until,
    shell::Shell,
    test_server::{TestServer, config},
    users::api_client,
};

const KEY: &str = "Zm9yIHRlc3RzIG9ubHksIGFuZCBsb25nIGVub3VnaA==";
/// Random data doesn't compress, so the file has several encrypted chunks.
const TREE: [&str; 3] = [
    "import os",
    "zk.create('/db', b'password=hunter2')",
    "zk.create('/random', os.urandom(200_000))",
];

fn stored_files(fixture: &Fixture) -> Vec<PathBuf> {
    fs::read_dir(fixture.store().join(SOURCE)).unwrap().map(|entry| entry.unwrap().path()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn portable_backup_is_unreadable_in_the_store_and_opens_with_the_key() {
    let (fixture, target) = tokio::join!(
        Fixture::start(|config| config.backup.exact.key = Some(KEY.into())),
        Machines::start("3.9.7", 1)
    );
    kazoo(&fixture.machine.connect_string(), "/", &TREE).await;
    fixture.back_up(SOURCE).await;
    for file in stored_files(&fixture) {
        let mut readable = fs::read(&file).unwrap();
        drop(GzDecoder::new(&readable.clone()[..]).read_to_end(&mut readable));
        assert!(!String::from_utf8_lossy(&readable).contains("hunter2"), "{}", file.display());
    }
    assert!(download(&fixture.admin, SOURCE).await.contains("hunter2"));

    let into = fixture.add("new", &target).await;
    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    let (code, output) =
        shell.run(&["znodes", "restore", SOURCE, &into, "--reason", "a test"]).await;
    assert_eq!(code, 0, "{output}");
    let read = [
        "import hashlib",
        "result = [hashlib.sha256(zk.get(path)[0]).hexdigest() for path in ['/db', '/random']]",
    ];
    let expected = kazoo(&fixture.machine.connect_string(), "/", &read).await;
    assert_eq!(kazoo(&target.connect_string(), "/", &read).await, expected);

    // Without the database, the file and the key are enough.
    kazoo(&target.connect_string(), "/", &["zk.delete('/db')", "zk.delete('/random')"]).await;
    let stored = stored_files(&fixture)
        .into_iter()
        .filter(|file| file.extension().is_some_and(|end| end == "enc"))
        .max()
        .unwrap();
    let stored = stored.to_str().unwrap();
    let [key, cut, plain] =
        ["key", "cut", "plain"].map(|name| fixture.folder.path().join(name).display().to_string());
    fs::write(&key, KEY).unwrap();
    fs::write(&cut, &fs::read(stored).unwrap()[..100_000]).unwrap();
    let editor =
        Shell::new(&fixture.server.url, &api_client(&fixture.server, "editor", "*").await.secret);
    let (code, output) =
        editor.run(&["znodes", "import", &into, stored, "--reason", "a test"]).await;
    assert!(code != 0 && output.contains("backups decrypt"), "{code} {output}");
    assert_ne!(shell.run(&["backups", "decrypt", &cut, &plain, "--key-file", &key]).await.0, 0);
    assert!(!fs::exists(&plain).unwrap());
    assert_eq!(shell.run(&["backups", "decrypt", stored, &plain, "--key-file", &key]).await.0, 0);
    assert_eq!(editor.run(&["znodes", "import", &into, &plain, "--reason", "a test"]).await.0, 0);
    assert_eq!(kazoo(&target.connect_string(), "/", &read).await, expected);

    // Whoever can write to the store can't pass off a plain file as the backup.
    fs::copy(&plain, stored).unwrap();
    let at = fixture.admin.get(&format!("/ensembles/{SOURCE}/backups")).await.1["items"]
        .as_array()
        .unwrap()
        .clone();
    let at = at
        .iter()
        .filter_map(|backup| backup["at"].as_str())
        .find(|at| stored.contains(&at.replace([':', '-'], "")))
        .unwrap();
    assert_ne!(fixture.admin.get(&format!("/ensembles/{SOURCE}/backup?at={at}")).await.0, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn new_key_keeps_earlier_backups_readable_and_a_mode_working() {
    let fixture = Fixture::start(|config| config.backup.ensembles.clear()).await;
    kazoo(&fixture.machine.connect_string(), "/", &TREE).await;
    let mode = fixture
        .admin
        .request("PUT", &format!("/ensembles/{SOURCE}/backup-mode"))
        .json(&json!({"mode": "scheduled"}));
    assert_eq!(mode.send().await.unwrap().status(), 200);
    fixture.back_up(SOURCE).await;

    let mut with_key = config(&fixture.database.url(), Vec::new());
    with_key.backup = BackupConfig {
        folder: Some(fixture.store()),
        ensembles: Vec::new(),
        ..BackupConfig::default()
    };
    with_key.backup.exact.key = Some(KEY.into());
    let server = TestServer::start(with_key).await;
    let fixture = Fixture { admin: fixture.admin.with_url(&server.url), server, ..fixture };
    wait_until("the ensemble serves", 120, async || {
        fixture.admin.get(&format!("/ensembles/{SOURCE}")).await.1["health"] == "serves"
    })
    .await;
    assert!(download(&fixture.admin, SOURCE).await.contains("hunter2"));
    fixture.back_up(SOURCE).await;
    assert!(
        stored_files(&fixture).iter().any(|file| file.to_string_lossy().ends_with(".jsonl.gz.enc"))
    );
}
