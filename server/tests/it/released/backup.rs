//! A backup file written by commit 8ac5f9c can still be restored and imported.

use std::{fs, io::Read};

use base64::{Engine, engine::general_purpose::STANDARD};
use flate2::read::GzDecoder;
use menagerie_core::{clock::Clock, config::BackupConfig};
use menagerie_model::{
    EnsembleName, Uid,
    backups::{Backup, BackupState},
};
use menagerie_store::BackupClaim;
use serde_json::Value;
use zookeeper_client::{Acl, AuthId, Permission};

use crate::support::{
    ensemble::TestEnsemble,
    environment::repository,
    members::{Members, connector},
    operations::wait_until_healthy,
    postgres::TestDatabase,
    reader::ensemble_name,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

const FILE: &str = "end2end/released/backup-8ac5f9c.jsonl.gz";
const ZNODES: usize = 331;

/// Checks every line of the backup against the ensemble, using an independent client.
async fn assert_matches_backup(ensemble: &TestEnsemble) {
    let mut text = String::new();
    GzDecoder::new(fs::File::open(repository(FILE)).unwrap()).read_to_string(&mut text).unwrap();
    assert_eq!(text.lines().count(), ZNODES);
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    for line in text.lines() {
        let znode: Value = serde_json::from_str(line).unwrap();
        let path = znode["path"].as_str().unwrap();
        let data = match znode["text"].as_str() {
            Some(text) => text.as_bytes().to_vec(),
            None => STANDARD.decode(znode["base64"].as_str().unwrap()).unwrap(),
        };
        assert_eq!(client.get_data(path).await.unwrap().0, data, "{path}");
        assert_eq!(znode["acl"], serde_json::json!(["world:anyone:cdrwa"]), "{path}");
        assert_eq!(
            client.get_acl(path).await.unwrap().0,
            [Acl::new(Permission::ALL, AuthId::anyone())],
            "{path}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn released_backup_is_restored_from_the_archive() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let old = ensemble_name(Members::shared().await);
    let new = TestEnsemble::plain(&test_cluster(), 1).await;
    place_backup(&database, folder.path(), &old).await;
    let mut config = config(&database.url(), vec![test_cluster()]);
    // Match no ensemble, so that no new backup replaces the old one.
    let ensembles = vec!["test/none".parse().unwrap()];
    config.backup =
        BackupConfig { folder: Some(folder.path().into()), ensembles, ..BackupConfig::default() };
    let server = TestServer::start(config).await;
    server.sign_in().await;
    for name in [old.clone(), new.name()] {
        wait_until_healthy(&server.app.services, &name).await;
    }

    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let (code, output) = shell
        .run(&["znodes", "restore", &old.to_string(), &new.name().to_string(), "--reason", "test"])
        .await;
    assert!(code == 0 && output.contains("has no sequence counters"), "{code} {output}");
    assert_matches_backup(&new).await;
}

/// Copies the backup to where that release stored it, and inserts its database row.
async fn place_backup(database: &TestDatabase, folder: &std::path::Path, name: &EnsembleName) {
    let at = Clock.now().floor_to_second();
    let file = folder.join(name.to_string()).join(Backup::file_name(at));
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    let bytes = fs::copy(repository(FILE), file).unwrap();
    let claim = BackupClaim { name: name.clone(), uid: Uid::default(), slot_ms: 0, at };
    assert!(database.store.begin_backup(&claim, at).await.unwrap());
    let backup =
        Backup { state: BackupState::Done, znodes: ZNODES as u64, bytes, ..Backup::started(at) };
    assert!(database.store.update_backup(&claim, at, &backup).await.unwrap());
    sqlx::query("update backup set ensemble_uid = null").execute(&database.pool).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn released_backup_is_imported_by_the_command() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;

    let shell = Shell::new(&server.url, &api_client(&server, "editor", "*").await.secret);
    let file = repository(FILE);
    let (code, output) = shell
        .run(&[
            "znodes",
            "import",
            &ensemble.name().to_string(),
            file.to_str().unwrap(),
            "--reason",
            "test",
        ])
        .await;
    assert_eq!(code, 0, "{output}");
    assert_matches_backup(&ensemble).await;
}
