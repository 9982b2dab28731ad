//! Znode backups: they run automatically, once across all replicas, and can be restored.

mod gaps;
mod ownership;

use std::fs;

use menagerie_core::config::BackupConfig;
use menagerie_model::{
    EnsembleName, Timestamp,
    backup::{Backup, BackupState},
};
use menagerie_store::{Claim, Store};
use serde_json::json;
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Permission};

use crate::support::{
    bucket::TestBucket,
    ensemble::{Shape, TestEnsemble},
    members::connector,
    operations::{serves, until},
    panel::{TestPanel, config, test_cluster},
    people::program,
    postgres::TestDatabase,
    shell::Shell,
};

#[tokio::test(flavor = "multi_thread")]
async fn scheduled_backup_can_be_downloaded_and_imported() {
    let (database, folder) = (TestDatabase::new().await, tempfile::tempdir().unwrap());
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    serves(&panel.panel.services, &ensemble.name()).await;
    let [admin, editor] = [program(&panel, "admin", "*").await, program(&panel, "editor", "*").await];
    let credential = json!({"kind": "digest", "name": "app", "password": "open-sesame", "scope": "*", "usedFor": "znode_write"});
    assert_eq!(admin.post("/credentials", &credential).await.0, 201);

    let owner = connector().with_auth("digest", b"app:open-sesame").connect(&ensemble.client_address().await).await.unwrap();
    let (open, closed) = (CreateMode::Persistent.with_acls(Acls::anyone_all()), CreateMode::Persistent.with_acls(Acls::creator_all()));
    for (path, data, options) in [("/app", "", &open), ("/app/secret", "plan", &closed), ("/app/secret/below", "\u{1}ü", &closed)] {
        owner.create(path, data.as_bytes(), options).await.unwrap();
    }
    owner.create("/app/alive", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();

    // Start a second replica that has the backup volume.
    let mut with_volume = config(&database.url(), vec![ensemble.cluster()]);
    with_volume.backup = BackupConfig { folder: Some(folder.path().into()), ..BackupConfig::default() };
    let replica = TestPanel::start(with_volume).await;
    replica.sign_in().await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let admin = admin.at(&replica.url);
    let listed = async || admin.get(&format!("{address}/backups")).await.1["items"][0].clone();
    until("there is a backup", 180, async || listed().await["state"] == "done").await;
    assert_eq!((&listed().await["znodes"], &listed().await["denied"]), (&json!(4), &json!(0)), "the root and the persistent znodes");
    replica.until("the page links to the backup", async || replica.get(&address).await.text().await.unwrap().contains("/backup?at=")).await;
    assert_eq!(editor.at(&replica.url).get(&format!("{address}/backup")).await.0, 403, "a backup holds ACL-protected data");

    let file = folder.path().join("downloaded");
    let answer = admin.ask("GET", &format!("{address}/backup")).send().await.unwrap();
    assert!(answer.headers()["content-disposition"].to_str().unwrap().ends_with(".gz\""));
    fs::write(&file, answer.bytes().await.unwrap()).unwrap();
    for path in ["/app/secret/below", "/app/secret", "/app/alive", "/app"] {
        owner.delete(path, None).await.unwrap();
    }
    let (name, shell) = (format!("test/{}/zk", ensemble.namespace), Shell::new(&replica.url, &editor.secret));
    let (code, said) = shell.says(&["znodes", "import", &name, file.to_str().unwrap(), "--reason", "restore"]).await;
    assert!(code == 0 && said.starts_with("created 3, replaced 0, unchanged 1"), "{code} {said}");
    assert_eq!(owner.get_data("/app/secret/below").await.unwrap().0, "\u{1}ü".as_bytes());
    let stranger = connector().connect(&ensemble.client_address().await).await.unwrap();
    assert!(stranger.get_data("/app/secret").await.is_err(), "the ACL was restored too");

    // ZooKeeper's own snapshot works if the root is open. A restricted root needs a credential that the caller may use.
    let snapshot = async || admin.ask("GET", &format!("{address}/snapshot")).send().await.unwrap();
    let taken = snapshot().await;
    assert!(taken.headers()["content-disposition"].to_str().unwrap().contains("\"snapshot.1000000"), "{taken:?}");
    let taken = taken.bytes().await.unwrap();
    assert!(taken.starts_with(b"ZKSN") && String::from_utf8_lossy(&taken).contains("/app/secret/below"));
    owner.set_acl("/", &Acls::creator_all(), None).await.unwrap();
    assert!(snapshot().await.text().await.unwrap().contains("doesn't allow a snapshot"));
    let credential = json!({"kind": "digest", "name": "app", "password": "open-sesame", "scope": "test", "usedFor": "admin"});
    assert_eq!(admin.post("/credentials", &credential).await.0, 201);
    replica.until("the credential allows a snapshot", async || snapshot().await.status() == 200).await;
    assert!(admin.get("/audit").await.1.to_string().contains("take_snapshot"));
}

#[tokio::test]
async fn backup_claim_is_exclusive_until_abandoned() {
    let database = TestDatabase::new().await;
    let store = Store::connect_lazy(&database.url().into()).unwrap();
    let name = EnsembleName::new("alpha", "orders", "zk");
    let at = |minutes: i64| Timestamp::from_ms(1_795_442_537_000 + minutes * 60_000);
    let claim = |span, minutes| Claim { name: name.clone(), uid: "uid".into(), span, at: at(minutes) };
    let backup = |state, minutes| Backup { state, znodes: 4, bytes: 200, ensemble_uid: Some("uid".into()), ..Backup::begun(at(minutes)) };
    let begun = async |span, minutes| store.begin_backup(&claim(span, minutes), at(minutes - 10)).await.unwrap();
    assert_eq!([begun(1, 0).await, begun(1, 1).await, begun(1, 11).await], [true, false, true]);
    let noted = async |span, minutes, state| store.note_backup(&claim(span, minutes), at(minutes), &backup(state, minutes)).await.unwrap();
    assert!(!noted(1, 0, BackupState::Done).await, "another replica holds the claim");
    assert!(noted(1, 11, BackupState::Failed { why: "no space".into() }).await);
    assert!(!begun(1, 12).await && begun(1, 22).await, "a failed backup is retried after a delay");
    assert!(noted(1, 22, BackupState::Done).await && !begun(1, 99).await);

    for span in 2..=4 {
        assert!(begun(span, span * 100).await && noted(span, span * 100, BackupState::Done).await);
    }
    assert_eq!(store.backups(&name).await.unwrap().iter().map(|kept| kept.at).collect::<Vec<_>>(), [at(400), at(300), at(200), at(22)]);
    for old in [at(22), at(200)] {
        store.forget_backup(&name, old).await.unwrap();
    }
    let kept = store.backups(&name).await.unwrap();
    assert_eq!(kept.iter().map(|kept| kept.at).collect::<Vec<_>>(), [at(400), at(300)]);
    assert_eq!(store.newest_backups().await.unwrap(), [(name.clone(), 4, backup(BackupState::Done, 400))]);

    assert!(begun(5, 500).await);
    for (minutes, state) in [(502, "running"), (504, "failed")] {
        store.sweep_backups(at(minutes)).await.unwrap();
        assert_eq!(store.backups(&name).await.unwrap()[0].state.key(), state, "a stalled backup eventually fails");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn bucket_restore_needs_empty_target_and_is_verified() {
    let no_snapshots = Shape { zoo_cfg: "admin.snapshot.enabled=false\n", ..Shape::default() };
    let (old, new) = (TestEnsemble::plain(&test_cluster(), 1).await, TestEnsemble::shaped(&test_cluster(), 1, &no_snapshots).await);
    let (database, bucket) = (TestDatabase::new().await, TestBucket::start().await);
    let (from, into) = (old.name().to_string(), new.name().to_string());
    let mut config = config(&database.url(), vec![test_cluster()]);
    config.backup = BackupConfig { keep: 1, every_hours: u16::MAX, ensembles: vec![from.parse().unwrap()], ..bucket.config.clone() };
    let panel = TestPanel::start(config).await;
    panel.sign_in().await;
    for name in [old.name(), new.name()] {
        serves(&panel.panel.services, &name).await;
    }
    let client = connector().connect(&old.client_address().await).await.unwrap();
    let mut writes = client.new_multi_writer();
    for path in ["/zookeeper-operator".to_owned(), "/app".to_owned()].into_iter().chain((0..4_000).map(|n| format!("/app/{n}"))) {
        writes.add_create(&path, path.as_bytes(), &CreateMode::Persistent.with_acls(Acls::anyone_all())).unwrap();
    }
    writes.commit().await.unwrap();

    let (admin, backups) = (program(&panel, "admin", "*").await, format!("/ensembles/{from}/backups"));
    let mut made = Vec::new();
    for _ in 0..2 {
        until("a backup begins", 120, async || admin.post(&backups, &json!({})).await.0 == 201).await;
        let is_alone = |all: &[Backup]| matches!(all, [Backup { state: BackupState::Done, znodes: 4_003, .. }]);
        until("only the new backup remains", 120, async || is_alone(&database.store.backups(&old.name()).await.unwrap())).await;
        made.push(database.store.backups(&old.name()).await.unwrap()[0].at);
    }
    let archive = panel.panel.services.archive.as_ref().unwrap();
    assert!(archive.get(&format!("{from}/{}", Backup::file(made[0]))).await.is_err(), "the old file was deleted with its row");
    let refused = admin.get(&format!("/ensembles/{into}/snapshot")).await.1;
    assert!(refused.to_string().contains("Snapshots are turned off"), "{refused}");

    let of_one = program(&panel, "admin", &from).await;
    assert_eq!(of_one.post(&format!("/ensembles/{from}/restores"), &json!({"into": into, "reason": "x"})).await.0, 404);
    let shell = Shell::new(&panel.url, &admin.secret);
    let restore = async |into: &str| shell.says(&["znodes", "restore", &from, into, "--reason", "rehearsal"]).await;
    let (code, said) = restore(&from).await;
    assert!(code == 5 && said.contains("is not empty"), "{code} {said}");
    let target = connector().connect(&new.client_address().await).await.unwrap();
    let no_children = Acl::new(Permission::READ | Permission::ADMIN, AuthId::anyone());
    target.set_acl("/", &[no_children], None).await.unwrap();
    let (code, said) = restore(&into).await;
    assert!(code == 1 && said.contains("could not change znode /app"), "{code} {said}");
    target.set_acl("/", &Acls::anyone_all(), None).await.unwrap();
    target.create("/app", b"theirs", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.unwrap();
    // Simulate a restore that failed after its first write, and a client that has since changed that znode. The retry keeps and reports the
    // change.
    sqlx::query("update restore set written = 1").execute(&database.pool).await.unwrap();
    assert_eq!(restore(&into).await.0, 1);
    let page = panel.get(&backups).await.text().await.unwrap();
    assert!(page.contains("Different from the backup: 1 znode. Identical: 4,001 znodes."), "{page}");
    assert_eq!(target.get_data("/app/3999").await.unwrap().0, b"/app/3999");
    assert_eq!(target.check_stat("/zookeeper-operator").await.unwrap(), None, "operator metadata is not restored");
    let again = panel.post(&format!("{backups}/restore"), &[("into", &into), ("reason", "again")]).await;
    assert!(panel.get(&TestPanel::leads_to(&again)).await.text().await.unwrap().contains("is not empty"));
}
