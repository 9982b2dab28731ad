//! Znode backups: they run automatically, once across all replicas, and can be restored.

mod gaps;
mod ownership;

use std::fs;

use menagerie_core::config::BackupConfig;
use menagerie_model::{
    EnsembleName, Timestamp,
    backups::{Backup, BackupState},
};
use menagerie_store::{BackupClaim, Store};
use serde_json::json;
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Permission};

use crate::support::{
    bucket::TestBucket,
    ensemble::{EnsembleOptions, TestEnsemble},
    members::connector,
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn scheduled_backup_can_be_downloaded_and_imported() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let [admin, editor] =
        [api_client(&server, "admin", "*").await, api_client(&server, "editor", "*").await];
    let credential = json!({
        "kind": "digest",
        "name": "app",
        "password": "open-sesame",
        "scope": "*",
        "usedFor": "znode_write",
    });
    assert_eq!(admin.post("/credentials", &credential).await.0, 201);

    let owner = connector()
        .with_auth("digest", b"app:open-sesame")
        .connect(&ensemble.client_address().await)
        .await
        .unwrap();
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let restricted = CreateMode::Persistent.with_acls(Acls::creator_all());
    for (path, data, options) in [
        ("/app", "", &open),
        ("/app/secret", "plan", &restricted),
        ("/app/secret/below", "\u{1}ü", &restricted),
    ] {
        owner.create(path, data.as_bytes(), options).await.unwrap();
    }
    owner
        .create("/app/alive", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();

    // Start a second replica that has the backup volume.
    let mut with_volume = config(&database.url(), vec![ensemble.cluster()]);
    with_volume.backup =
        BackupConfig { folder: Some(folder.path().into()), ..BackupConfig::default() };
    let replica = TestServer::start(with_volume).await;
    replica.sign_in().await;
    let url = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let admin = admin.with_url(&replica.url);
    let latest = async || admin.get(&format!("{url}/backups")).await.1["items"][0].clone();
    wait_until("there is a backup", 180, async || latest().await["state"] == "done").await;
    assert_eq!(
        (&latest().await["znodes"], &latest().await["denied"]),
        (&json!(4), &json!(0)),
        "the root and the persistent znodes"
    );
    replica
        .wait_until("the page links to the backup", async || {
            replica.get(&url).await.text().await.unwrap().contains("/backup?at=")
        })
        .await;
    assert_eq!(
        editor.with_url(&replica.url).get(&format!("{url}/backup")).await.0,
        403,
        "a backup holds ACL-protected data"
    );

    let file = folder.path().join("downloaded");
    let response = admin.request("GET", &format!("{url}/backup")).send().await.unwrap();
    assert!(response.headers()["content-disposition"].to_str().unwrap().ends_with(".gz\""));
    fs::write(&file, response.bytes().await.unwrap()).unwrap();
    for path in ["/app/secret/below", "/app/secret", "/app/alive", "/app"] {
        owner.delete(path, None).await.unwrap();
    }
    let name = format!("test/{}/zk", ensemble.namespace);
    let shell = Shell::new(&replica.url, &editor.secret);
    let (code, output) = shell
        .run(&["znodes", "import", &name, file.to_str().unwrap(), "--reason", "restore"])
        .await;
    assert!(
        code == 0 && output.starts_with("created 3, replaced 0, unchanged 1"),
        "{code} {output}"
    );
    assert_eq!(owner.get_data("/app/secret/below").await.unwrap().0, "\u{1}ü".as_bytes());
    let anonymous = connector().connect(&ensemble.client_address().await).await.unwrap();
    assert!(anonymous.get_data("/app/secret").await.is_err(), "the ACL was restored too");

    // ZooKeeper's own snapshot works if the root is open. A restricted root needs a credential that
    // the caller may use.
    let snapshot = async || admin.request("GET", &format!("{url}/snapshot")).send().await.unwrap();
    let download = snapshot().await;
    assert!(
        download.headers()["content-disposition"].to_str().unwrap().contains("\"snapshot.1000000"),
        "{download:?}"
    );
    let download = download.bytes().await.unwrap();
    assert!(
        download.starts_with(b"ZKSN")
            && String::from_utf8_lossy(&download).contains("/app/secret/below")
    );
    owner.set_acl("/", &Acls::creator_all(), None).await.unwrap();
    assert!(snapshot().await.text().await.unwrap().contains("doesn't allow a snapshot"));
    let credential = json!({
        "kind": "digest",
        "name": "app",
        "password": "open-sesame",
        "scope": "test",
        "usedFor": "admin",
    });
    assert_eq!(admin.post("/credentials", &credential).await.0, 201);
    replica
        .wait_until("the credential allows a snapshot", async || snapshot().await.status() == 200)
        .await;
    assert!(admin.get("/audit").await.1.to_string().contains("take_snapshot"));
}

#[tokio::test]
async fn backup_claim_is_exclusive_until_abandoned() {
    let database = TestDatabase::new().await;
    let store = Store::connect_lazy(&database.url().into()).unwrap();
    let name = EnsembleName::new("alpha", "orders", "zk");
    let at = |minutes: i64| Timestamp::from_ms(1_795_442_537_000 + minutes * 60_000);
    let claim = |slot_ms, minutes| BackupClaim {
        name: name.clone(),
        uid: "uid".into(),
        slot_ms,
        at: at(minutes),
    };
    let backup = |state, minutes| Backup {
        state,
        znodes: 4,
        bytes: 200,
        ensemble_uid: Some("uid".into()),
        ..Backup::started(at(minutes))
    };
    let begin = async |slot_ms, minutes| {
        store.begin_backup(&claim(slot_ms, minutes), at(minutes - 10)).await.unwrap()
    };
    assert_eq!([begin(1, 0).await, begin(1, 1).await, begin(1, 11).await], [true, false, true]);
    let record = async |slot_ms, minutes, state| {
        store
            .update_backup(&claim(slot_ms, minutes), at(minutes), &backup(state, minutes))
            .await
            .unwrap()
    };
    assert!(!record(1, 0, BackupState::Done).await, "another replica holds the claim");
    assert!(record(1, 11, BackupState::Failed { reason: "no space".into() }).await);
    assert!(!begin(1, 12).await && begin(1, 22).await, "a failed backup is retried after a delay");
    assert!(record(1, 22, BackupState::Done).await && !begin(1, 99).await);

    for slot_ms in 2..=4 {
        assert!(
            begin(slot_ms, slot_ms * 100).await
                && record(slot_ms, slot_ms * 100, BackupState::Done).await
        );
    }
    assert_eq!(
        store.backups(&name).await.unwrap().iter().map(|stored| stored.at).collect::<Vec<_>>(),
        [at(400), at(300), at(200), at(22)]
    );
    for old in [at(22), at(200)] {
        store.remove_backup(&name, old).await.unwrap();
    }
    let stored = store.backups(&name).await.unwrap();
    assert_eq!(stored.iter().map(|stored| stored.at).collect::<Vec<_>>(), [at(400), at(300)]);
    assert_eq!(
        store.newest_backups().await.unwrap(),
        [(name.clone(), 4, backup(BackupState::Done, 400))]
    );

    assert!(begin(5, 500).await);
    for (minutes, state) in [(502, "running"), (504, "failed")] {
        store.sweep_backups(at(minutes)).await.unwrap();
        assert_eq!(
            store.backups(&name).await.unwrap()[0].state.into_str(),
            state,
            "a stalled backup eventually fails"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn bucket_restore_needs_empty_target_and_is_verified() {
    let no_snapshots =
        EnsembleOptions { zoo_cfg: "admin.snapshot.enabled=false\n", ..EnsembleOptions::default() };
    let old = TestEnsemble::plain(&test_cluster(), 1).await;
    let new = TestEnsemble::with_options(&test_cluster(), 1, &no_snapshots).await;
    let database = TestDatabase::new().await;
    let bucket = TestBucket::start().await;
    let from = old.name().to_string();
    let into = new.name().to_string();
    let mut config = config(&database.url(), vec![test_cluster()]);
    config.backup = BackupConfig {
        keep: 1,
        every_hours: u16::MAX,
        ensembles: vec![from.parse().unwrap()],
        ..bucket.config.clone()
    };
    let server = TestServer::start(config).await;
    server.sign_in().await;
    for name in [old.name(), new.name()] {
        wait_until_healthy(&server.app.services, &name).await;
    }
    let client = connector().connect(&old.client_address().await).await.unwrap();
    let mut writes = client.new_multi_writer();
    for path in ["/zookeeper-operator".to_owned(), "/app".to_owned()]
        .into_iter()
        .chain((0..4_000).map(|n| format!("/app/{n}")))
    {
        writes
            .add_create(
                &path,
                path.as_bytes(),
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .unwrap();
    }
    writes.commit().await.unwrap();

    let admin = api_client(&server, "admin", "*").await;
    let backups_url = format!("/ensembles/{from}/backups");
    let mut timestamps = Vec::new();
    for _ in 0..2 {
        wait_until("a backup begins", 120, async || {
            admin.post(&backups_url, &json!({})).await.0 == 201
        })
        .await;
        let is_only_backup = |all: &[Backup]| {
            matches!(all, [Backup { state: BackupState::Done, znodes: 4_003, .. }])
        };
        wait_until("only the new backup remains", 120, async || {
            is_only_backup(&database.store.backups(&old.name()).await.unwrap())
        })
        .await;
        timestamps.push(database.store.backups(&old.name()).await.unwrap()[0].at);
    }
    let archive = server.app.services.backups().archive().unwrap();
    assert!(
        archive.get(&format!("{from}/{}", Backup::file_name(timestamps[0]))).await.is_err(),
        "the old file was deleted with its row"
    );
    let refused = admin.get(&format!("/ensembles/{into}/snapshot")).await.1;
    assert!(refused.to_string().contains("Snapshots are turned off"), "{refused}");

    let source_admin = api_client(&server, "admin", &from).await;
    assert_eq!(
        source_admin
            .post(&format!("/ensembles/{from}/restores"), &json!({"into": into, "reason": "x"}))
            .await
            .0,
        404
    );
    let shell = Shell::new(&server.url, &admin.secret);
    let restore = async |into: &str| {
        shell.run(&["znodes", "restore", &from, into, "--reason", "rehearsal"]).await
    };
    let (code, output) = restore(&from).await;
    assert!(code == 5 && output.contains("is not empty"), "{code} {output}");
    let target = connector().connect(&new.client_address().await).await.unwrap();
    let no_children = Acl::new(Permission::READ | Permission::ADMIN, AuthId::anyone());
    target.set_acl("/", &[no_children], None).await.unwrap();
    let (code, output) = restore(&into).await;
    assert!(code == 1 && output.contains("could not change znode /app"), "{code} {output}");
    target.set_acl("/", &Acls::anyone_all(), None).await.unwrap();
    target
        .create("/app", b"theirs", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    // Simulate a restore that failed after its first write, and a client that has since changed
    // that znode. The retry keeps and reports the change.
    sqlx::query("update restore set written = 1").execute(&database.pool).await.unwrap();
    assert_eq!(restore(&into).await.0, 1);
    let page = server.get(&backups_url).await.text().await.unwrap();
    assert!(
        page.contains("Different from the backup: 1 znode. Identical: 4,001 znodes."),
        "{page}"
    );
    assert_eq!(target.get_data("/app/3999").await.unwrap().0, b"/app/3999");
    assert_eq!(
        target.check_stat("/zookeeper-operator").await.unwrap(),
        None,
        "operator metadata is not restored"
    );
    let repeated = server
        .post(&format!("{backups_url}/restore"), &[("into", &into), ("reason", "again")])
        .await;
    assert!(
        server
            .get(&TestServer::location(&repeated))
            .await
            .text()
            .await
            .unwrap()
            .contains("is not empty")
    );
}
