//! Backups that no present ensemble has made: found in the store by a server with an empty
//! database, or uploaded.

use std::{fs, path::Path, process::Command};

use futures::{StreamExt, stream};
use menagerie_backup::{
    Copied, Files, Folder, Keys, Manifest, Volume, write_backup, write_segment,
};
use menagerie_core::config::{BackupConfig, ExactBackupConfig};
use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    backups::exact::{BackupCause, ExactBackup, file_name},
    timestamp::{HOUR, MINUTE},
};
use menagerie_store::LogChain;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{
    bucket::TestBucket,
    ensemble::TestEnsemble,
    environment::repository,
    kazoo::kazoo,
    kube::offline_cluster,
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    preview::confirm_preview,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client, grant_editor_role},
};

const RELEASED: &str = "end2end/released/exact-b3e042b4/plain/beta/app-kafka/zk/exact";
const BACKUP: &str = "20270101T152602Z.tar.gz";
const GONE: &str = "beta/app-kafka/zk";

/// Copies the released backup and its four segments to where an ensemble of this name has them.
fn place_files(store: &Path, name: &str) {
    let folder = store.join(name);
    fs::create_dir_all(&folder).unwrap();
    assert!(
        Command::new("cp")
            .arg("-r")
            .arg(repository(RELEASED))
            .arg(folder)
            .status()
            .unwrap()
            .success()
    );
}

fn recorded_files() -> Folder {
    Folder(repository("server/datadir/fixtures/recorded/3.9.4/version-2"))
}

fn create_file(store: &TempDir, folder: &str, at: Timestamp) -> fs::File {
    fs::create_dir_all(store.path().join(folder)).unwrap();
    fs::File::create(store.path().join(folder).join(file_name(at, false))).unwrap()
}

/// Writes an unencrypted backup of a recording's first transactions.
fn place_backup(store: &TempDir, name: &EnsembleName, uid: &str, at: Timestamp) -> Copied {
    let files = Files::from(recorded_files().list().unwrap());
    let manifest = Manifest::new(name.to_string(), uid.into(), "zk-0".into(), at);
    let file = create_file(store, &format!("{name}/exact"), at);
    write_backup(
        &mut recorded_files(),
        &files,
        &files.snapshots[0],
        Some(Zxid(5)),
        manifest,
        &Keys::default(),
        file,
    )
    .unwrap()
}

struct Fixture {
    server: TestServer,
    admin: ApiClient,
    shell: Shell,
    database: TestDatabase,
}

impl Fixture {
    async fn start(backup: BackupConfig, ensemble: Option<&TestEnsemble>) -> Self {
        let database = TestDatabase::new().await;
        let mut config = config(
            &database.url(),
            vec![ensemble.map_or_else(offline_cluster, TestEnsemble::cluster)],
        );
        config.backup = BackupConfig { ensembles: Vec::new(), ..backup };
        let server = TestServer::start(config).await;
        server.sign_in().await;
        if let Some(ensemble) = ensemble {
            wait_until_healthy(&server.app.services, &ensemble.name()).await;
        }
        let admin = api_client(&server, "admin", "*").await;
        Self { shell: Shell::new(&server.url, &admin.secret), admin, server, database }
    }

    async fn with_folder(store: &TempDir, ensemble: Option<&TestEnsemble>) -> Self {
        Self::start(
            BackupConfig { folder: Some(store.path().into()), ..BackupConfig::default() },
            ensemble,
        )
        .await
    }

    async fn run(&self, arguments: &[&str]) -> Value {
        let (code, output) =
            self.shell.run(&[&["backups"], arguments, &["-o", "json"]].concat()).await;
        assert_eq!(code, 0, "{arguments:?}: {output}");
        serde_json::from_str(&output).unwrap_or(Value::String(output))
    }

    async fn fail(&self, arguments: &[&str]) -> String {
        let (code, output) = self.shell.run(&[&["backups"], arguments].concat()).await;
        assert_ne!(code, 0, "{arguments:?}: {output}");
        output
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_database_finds_the_backups_and_logs_in_a_bucket() {
    let bucket = TestBucket::start().await;
    let archive = menagerie_integrations::archive::from_config(&bucket.config).unwrap().unwrap();
    let logs = fs::read_dir(repository(RELEASED).join("logs"))
        .unwrap()
        .map(|log| format!("logs/{}", log.unwrap().file_name().display()));
    for file in logs.chain([BACKUP.to_owned()]) {
        let content =
            stream::iter([Ok(fs::read(repository(RELEASED).join(&file)).unwrap().into())]).boxed();
        archive.put(&format!("{GONE}/exact/{file}"), content).await.unwrap();
    }
    let exact =
        ExactBackupConfig { ensembles: vec!["*".parse().unwrap()], ..ExactBackupConfig::default() };
    let fixture = Fixture::start(BackupConfig { exact, ..bucket.config.clone() }, None).await;
    let is_scanned =
        async || fixture.admin.get("/backup-store/scans").await.1["items"][0]["state"] == "done";
    wait_until("the server has scanned the store unasked", 120, is_scanned).await;

    let backup = &fixture.run(&["list", GONE]).await[0];
    let listed = ["cause", "ownership", "zxid", "znodes", "matchesDigest"]
        .map(|field| backup[field].clone());
    assert_eq!(
        listed,
        [json!("found"), json!("earlier"), json!("0x100000065"), json!(79), json!(true)]
    );
    let range = json!({
        "from": "2027-01-01T15:26:03Z",
        "until": "2027-01-01T15:30:03Z",
        "lastZxid": "0x200000103",
        "open": false,
        "error": null,
    });
    assert_eq!(fixture.run(&["ranges", GONE]).await, json!([range]));
    // The recursive delete began late in the second before the one that the parent's history shows.
    let history = fixture
        .run(&["history", GONE, "/kafka/brokers/topics", "--at", "2027-01-01T15:29:03Z"])
        .await;
    let series = &history["series"][0];
    assert_eq!(
        (&history["writes"][0]["at"], &series["beganAt"]),
        (&json!("2027-01-01T15:29:02Z"), &json!("2027-01-01T15:29:01Z")),
        "{history}"
    );
    assert_eq!(series["before"], "0x2000000a5", "{history}");
    let again = fixture.run(&["scan"]).await;
    assert_eq!(
        ["backups", "segments", "skipped"].map(|count| again[count].as_u64()),
        [Some(0); 3],
        "{again}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_scan_needs_to_list_the_bucket() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name().to_string();
    let bucket = TestBucket::start().await;
    let (config, _proxy) = bucket.without_listing().await;
    let fixture = Fixture::start(config, Some(&ensemble)).await;

    let message = fixture.fail(&["scan"]).await;
    assert!(message.contains("could not list") && message.contains("AccessDenied"), "{message}");
    fixture.server.app.services.backups().archive().unwrap().check().await.unwrap();
    let backup = fixture.run(&["upload", &name, recorded_files().0.to_str().unwrap()]).await;
    let at = backup["at"].as_str().unwrap();
    assert_eq!(
        fixture.run(&["history", &name, "/app/secret", "--at", at]).await["version"]["text"],
        "s3cret"
    );
    fixture.run(&["delete-upload", &name, at]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn scan_names_a_damaged_file_and_covers_nothing_behind_it() {
    let store = tempfile::tempdir().unwrap();
    place_files(store.path(), GONE);
    let segment = store.path().join(GONE).join("exact/logs/20270101T152802Z.tar.gz");
    let whole = fs::read(&segment).unwrap();
    fs::write(&segment, &whole[..whole.len() - 5]).unwrap();
    let fixture = Fixture::with_folder(&store, None).await;

    let message = fixture.fail(&["scan"]).await;
    assert!(
        message.contains("skipped files: 3") && message.contains("logs/20270101T152802Z.tar.gz: "),
        "{message}"
    );
    assert_eq!(fixture.run(&["ranges", GONE]).await[0]["until"], "2027-01-01T15:27:01Z");
    fs::write(&segment, whole).unwrap();
    assert_eq!(fixture.run(&["scan", "beta/app-kafka"]).await["segments"], 3);
    let ranges = fixture.run(&["ranges", GONE]).await;
    assert_eq!(
        (ranges.as_array().unwrap().len(), &ranges[0]["lastZxid"]),
        (1, &json!("0x200000103")),
        "{ranges}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn scan_adds_what_an_older_dump_of_the_database_lacks() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name();
    let store = tempfile::tempdir().unwrap();
    // Shipping is off, so its next turn would close the chain.
    let exact = ExactBackupConfig { ship_every_s: u16::MAX, ..ExactBackupConfig::default() };
    let fixture = Fixture::start(
        BackupConfig { folder: Some(store.path().into()), exact, ..BackupConfig::default() },
        Some(&ensemble),
    )
    .await;
    let services = &fixture.server.app.services;
    let uid = services.lookup().status_of(&name).unwrap().uid.clone();
    let now = services.clock.now().floor_to_second();
    let dumped_at = now.plus_ms(-HOUR);
    let last = place_backup(&store, &name, &uid, dumped_at).last;
    let manifest =
        Manifest::new(name.to_string(), uid.clone(), "zk-0".into(), now.plus_ms(-2 * MINUTE));
    let file = create_file(&store, &format!("{name}/exact/logs"), manifest.taken_at);
    write_segment(&mut recorded_files(), last.clone(), Zxid(9), manifest, &Keys::default(), file)
        .unwrap();
    // The dump has the backup as running, and a chain that is still open.
    services
        .store
        .begin_exact_backup(
            &name,
            &ExactBackup::started(dumped_at, BackupCause::Schedule, uid.clone()),
            None,
        )
        .await
        .unwrap();
    services.store.sweep_backups(now).await.unwrap();
    let chain = LogChain {
        id: 0,
        ensemble: name.clone(),
        ensemble_uid: uid,
        began_at: dumped_at,
        covered_until: dumped_at,
        last_zxid: last.zxid,
        last_at: last.at,
        last_member: "zk-0".into(),
        last_record: None,
        idle_zxid: Zxid(0),
        is_open: true,
        error: None,
    };
    services.store.open_log_chain(&chain).await.unwrap();

    let scan = fixture.run(&["scan"]).await;
    assert_eq!(["backups", "segments"].map(|count| scan[count].as_u64()), [Some(1); 2], "{scan}");
    assert_eq!(services.store.log_chains(&name).await.unwrap()[0].last_zxid, Zxid(9));
    assert_eq!(fixture.run(&["list", &name.to_string()]).await[0]["state"], "done");
    let message = fixture.fail(&["history", &name.to_string(), "/", "--at", &now.rfc3339()]).await;
    assert!(
        message.contains("aren't shipped yet") && message.contains("The next segment is due"),
        "{message}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn backups_of_a_deleted_ensemble_are_found_and_deleted_once_confirmed() {
    let store = tempfile::tempdir().unwrap();
    place_files(store.path(), GONE);
    let fixture = Fixture::with_folder(&store, None).await;
    fixture.run(&["scan"]).await;
    let listed = &fixture.run(&["earlier"]).await[0];
    assert_eq!(
        (&listed["ensemble"], &listed["mayStillRun"]),
        (&json!(GONE), &json!(true)),
        "its cluster isn't configured"
    );
    for page in ["/objects", "/search?q=app-kafka"] {
        assert!(
            fixture
                .server
                .get(page)
                .await
                .text()
                .await
                .unwrap()
                .contains(&format!("/ensembles/{GONE}/backups")),
            "{page}"
        );
    }

    for count in ["0", "2"] {
        assert!(
            fixture
                .fail(&["delete-earlier", GONE, "--count", count, "--reason", "CHG-1"])
                .await
                .contains("--count 1")
        );
    }
    assert!(store.path().join(GONE).join("exact").join(BACKUP).exists());
    let deleted = fixture
        .server
        .post(
            &format!("/ensembles/{GONE}/backups/delete-earlier"),
            &[("count", " 1"), ("reason", "CHG-1")],
        )
        .await;
    assert_eq!(TestServer::location(&deleted), "/objects");
    let left = Command::new("find").arg(store.path()).args(["-type", "f"]).output().unwrap().stdout;
    assert_eq!(
        (String::from_utf8(left).unwrap(), fixture.run(&["earlier"]).await),
        (String::new(), json!([]))
    );
    // Its clients may still be running.
    assert_eq!(
        fixture
            .database
            .store
            .highest_epoch(&EnsembleName::new("beta", "app-kafka", "zk"))
            .await
            .unwrap(),
        2
    );
    assert_eq!(
        fixture.admin.get("/audit?action=delete_backups").await.1["items"][0]["reason"],
        "CHG-1"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn scan_tells_running_and_unseen_ensembles_from_deleted_ones() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let store = tempfile::tempdir().unwrap();
    let exact = ExactBackupConfig {
        key: Some("dGhpcyBpcyBvbmx5IGZvciB0aGUgdGVzdHMgaGVyZQ==".into()),
        ..ExactBackupConfig::default()
    };
    let fixture = Fixture::start(
        BackupConfig { folder: Some(store.path().into()), exact, ..BackupConfig::default() },
        Some(&ensemble),
    )
    .await;
    let services = &fixture.server.app.services;
    let uid = services.lookup().status_of(&ensemble.name()).unwrap().uid.clone();
    let deleted = EnsembleName::new("test", &ensemble.namespace, "deleted");
    for name in [
        &ensemble.name(),
        &deleted,
        &EnsembleName::new("test", "unwatched", "zk"),
        &EnsembleName::new("unknown", "orders", "zk"),
    ] {
        place_backup(&store, name, &uid, services.clock.now().floor_to_second());
    }

    let message = fixture.fail(&["scan"]).await;
    assert!(
        message.contains("skipped files: 1")
            && message.contains("names the ensemble that runs now"),
        "{message}"
    );
    let listed = fixture.run(&["earlier"]).await;
    assert_eq!(listed.as_array().unwrap().len(), 3, "{listed}");
    for earlier in listed.as_array().unwrap() {
        assert_eq!(earlier["mayStillRun"], earlier["ensemble"] != deleted.to_string(), "{earlier}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn found_backups_reach_a_new_ensemble_only_by_assignment() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name().to_string();
    let store = tempfile::tempdir().unwrap();
    place_files(store.path(), &name);
    let fixture = Fixture::with_folder(&store, Some(&ensemble)).await;
    fixture.run(&["scan"]).await;
    let team = api_client(&fixture.server, "admin", &format!("test/{}", ensemble.namespace)).await;
    let path = |rest: &str| format!("/ensembles/{name}/{rest}");

    assert_eq!(team.get(&path("exact-backups")).await.1["items"], json!([]));
    assert_eq!(team.get("/backup-store/earlier-backups").await.1["items"], json!([]));
    assert_eq!(team.post(&path("earlier-backups/assign"), &json!({})).await.0, 403);
    fixture.run(&["assign", &name]).await;
    assert_eq!(team.get(&path("exact-backups")).await.1["items"][0]["ownership"], "assigned");
    assert_eq!(team.get(&path("exact-backup/znode?path=/app")).await.1["childCount"], 9);
    assert!(
        fixture
            .fail(&["delete-earlier", &name, "--count", "1", "--reason", "CHG-2"])
            .await
            .contains("no such backup")
    );

    let deletion = json!({"count": 1, "assigned": true, "reason": "CHG-2"});
    assert_eq!(team.post(&path("earlier-backups/delete"), &deletion).await.0, 403);
    assert!(
        fixture
            .server
            .get(&path("backups"))
            .await
            .text()
            .await
            .unwrap()
            .contains(r#"name="assigned""#)
    );
    fixture
        .run(&["delete-earlier", &name, "--assigned", "--count", "1", "--reason", "CHG-2"])
        .await;
    let left = Command::new("find").arg(store.path()).args(["-type", "f"]).output().unwrap().stdout;
    assert_eq!(String::from_utf8(left).unwrap(), "");
}

/// Makes the reading of backups fail once an upload is being recorded as done, and that recording
/// too.
const FAIL_AFTER_UPLOAD_SQL: &str = "
    create sequence failures;
    create function fail_recording() returns trigger language plpgsql security definer as $$
    begin perform nextval('failures'); raise 'injected failure'; end $$;
    create trigger fail_recording before update on exact_backup for each row when (new.state = 'done') execute function fail_recording();
    create function may_read() returns boolean language plpgsql security definer as $$
    begin if (select is_called from failures) then raise 'injected failure'; end if; return true; end $$;
    create policy fail_reading on exact_backup using (may_read());
    alter table exact_backup enable row level security, force row level security";

#[tokio::test(flavor = "multi_thread")]
async fn upload_is_kept_if_the_database_may_have_recorded_it() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name().to_string();
    let store = tempfile::tempdir().unwrap();
    let fixture = Fixture::with_folder(&store, Some(&ensemble)).await;
    sqlx::raw_sql(FAIL_AFTER_UPLOAD_SQL).execute(&fixture.database.pool).await.unwrap();

    fixture.fail(&["upload", &name, recorded_files().0.to_str().unwrap()]).await;
    let has_ended = async || {
        fixture.admin.get("/audit?action=upload_backup&result=failed").await.1["items"][0]
            .is_object()
    };
    wait_until("the upload has failed", 60, has_ended).await;
    assert_eq!(fs::read_dir(store.path().join(&name).join("exact")).unwrap().count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn uploaded_folder_becomes_a_verified_backup_until_it_is_deleted() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let name = ensemble.name().to_string();
    let store = tempfile::tempdir().unwrap();
    let fixture = Fixture::start(
        BackupConfig { folder: Some(store.path().into()), ..BackupConfig::default() },
        Some(&ensemble),
    )
    .await;
    let recording = repository("server/datadir/fixtures/recorded/3.9.4");

    let snapshot_only = tempfile::tempdir().unwrap();
    fs::copy(recording.join("version-2/snapshot.35"), snapshot_only.path().join("snapshot.35"))
        .unwrap();
    // This one is whole, but must not stand in for the other.
    fs::copy(recording.join("version-2/snapshot.0"), snapshot_only.path().join("snapshot.0"))
        .unwrap();
    let snapshot_only = snapshot_only.path().to_str().unwrap();
    assert!(fixture.fail(&["upload", &name, snapshot_only]).await.contains("--without-logs"));
    // Clients wrote while this snapshot was written.
    assert!(
        fixture
            .fail(&["upload", &name, snapshot_only, "--without-logs"])
            .await
            .contains("the logs end at 0x35")
    );
    assert_eq!(
        fs::read_dir(store.path().join(&name).join("exact")).unwrap().count(),
        0,
        "a scan would accept the file"
    );

    let backup = fixture.run(&["upload", &name, recording.to_str().unwrap()]).await;
    let znodes = fs::read_to_string(recording.join("client.tsv")).unwrap().lines().count();
    let listed =
        ["cause", "ownership", "znodes", "matchesDigest"].map(|field| backup[field].clone());
    assert_eq!(listed, [json!("upload"), json!("assigned"), json!(znodes), json!(true)]);
    let at = backup["at"].as_str().unwrap();
    assert_eq!(
        fixture.run(&["history", &name, "/app/secret", "--at", at]).await["version"]["text"],
        "s3cret"
    );

    // The queue's deletes are older than the three snapshots that an upload takes.
    let early = tempfile::tempdir().unwrap();
    for file in ["snapshot.0", "log.1", "log.36", "log.78", "log.b9"] {
        fs::copy(recording.join("version-2").join(file), early.path().join(file)).unwrap();
    }
    let second = fixture.run(&["upload", &name, early.path().to_str().unwrap()]).await;
    let of = second["at"].as_str().unwrap();
    let history = fixture.run(&["history", &name, "/queue", "--at", of, "--kind", "delete"]).await;
    let deletion = &history["series"][0];
    assert_eq!([&deletion["deletes"], &deletion["restorable"]], [&json!(2), &json!(true)]);
    let found = ["znodes", "deletions", recording.to_str().unwrap(), "/queue"];
    let before = deletion["before"].as_str().unwrap();
    assert!(fixture.shell.run(&found).await.1.contains(&format!("--until {before}")));
    grant_editor_role(&fixture.server).await;
    let choice = [("point", before), ("backup", of), ("one_path", "yes"), ("path", "/queue")];
    let preview = fixture.server.post(&format!("/ensembles/{name}/backups/preview"), &choice).await;
    let preview = format!("{}{}", fixture.server.url, TestServer::location(&preview));
    confirm_preview(&fixture.server.client, &preview).await;
    let is_back = ["result = zk.exists(root) is not None"];
    let address = ensemble.client_address().await;
    assert_eq!(kazoo(&address, "/queue/n-0000000003", &is_back).await, true);

    let upload = ["upload", &name, recording.to_str().unwrap()];
    fixture.run(&upload).await;
    let refusal = fixture.fail(&upload).await;
    assert!(refusal.contains("can have 3 uploads"), "{refusal}");
    fixture.run(&["delete-upload", &name, at]).await;
    let listed = fixture.run(&["list", &name]).await;
    assert!(listed.as_array().unwrap().len() == 2 && !listed.to_string().contains(at), "{listed}");
}
