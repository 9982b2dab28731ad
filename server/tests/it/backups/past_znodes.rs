//! Access to the znodes in an exact backup, and to rehearsals. The tests pack the backup from the
//! member's folder, because they have no `exec`.

mod bring_back;

use std::{fs, io, path::PathBuf};

use menagerie_backup::{
    BLOCK_BYTES, Files, Keys, LogPosition, Manifest, RemoteFile, Volume, write_backup,
    write_segment,
};
use menagerie_core::{
    config::{BackupConfig, Config},
    context::RequestContext,
};
use menagerie_model::{
    EnsembleName, IntoEnumIterator, Timestamp, Zxid,
    access::Scope,
    backups::{
        BackupBlocker, BackupState,
        exact::{BackupCause, ExactBackup, file_name},
    },
    ensemble::client::{ClientPod, KnownClient},
    error::AppError,
    self_service::policy::{Policy, PolicyAction, Rule},
    timestamp::DAY,
};
use menagerie_store::{LogChain, LogSegment};
use menagerie_view::backups::past::PastQuery;
use serde_json::{Value, json};
use tempfile::TempDir;
use zookeeper_client::{Acl, Acls, AuthId, Client, CreateMode, Permission};

use crate::support::{
    loopback,
    members::{Members, connector},
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config},
    users::{ApiClient, api_client, signed_in_user},
};

struct Fixture {
    server: TestServer,
    database: TestDatabase,
    name: EnsembleName,
    /// Has an identity that Menagerie lacks.
    owner: Client,
    folder: TempDir,
    members: Members,
}

/// The data folder of a server on loopback.
struct LocalVolume(PathBuf);

impl Volume for LocalVolume {
    fn list(&mut self) -> io::Result<Vec<RemoteFile>> {
        let entries = fs::read_dir(self.0.join("version-2"))?
            .chain(fs::read_dir(self.0.join("log/version-2"))?);
        let describe = |entry: fs::DirEntry| {
            Ok(RemoteFile {
                path: entry.path().display().to_string(),
                bytes: entry.metadata()?.len(),
            })
        };
        entries.map(|entry| describe(entry?)).collect()
    }

    fn read(&mut self, path: &str, first_block: u64, blocks: u64) -> io::Result<Vec<u8>> {
        use io::{Read, Seek};
        let mut file = fs::File::open(path)?;
        file.seek(io::SeekFrom::Start(first_block * BLOCK_BYTES))?;
        let mut range = Vec::new();
        file.take(blocks * BLOCK_BYTES).read_to_end(&mut range)?;
        Ok(range)
    }

    fn wait(&mut self) -> bool {
        false
    }
}

impl Fixture {
    /// Starts an ensemble. Only those in `scheduled` get exact backups by themselves, which fail.
    async fn start(scheduled: Vec<Scope>) -> Self {
        Self::start_with(|config| config.backup.exact.ensembles = scheduled).await
    }

    async fn start_with(configure: impl FnOnce(&mut Config)) -> Self {
        let members = Members::start("past", 1, "3.9.7").await;
        let database = TestDatabase::new().await;
        let folder = tempfile::tempdir().unwrap();
        let mut config = config(&database.url(), vec![members.cluster()]);
        config.backup = BackupConfig {
            folder: Some(folder.path().into()),
            ensembles: Vec::new(),
            ..BackupConfig::default()
        };
        configure(&mut config);
        let server = TestServer::start(config).await;
        server.sign_in().await;
        let name = EnsembleName::new("test", members.namespace.clone(), "zk");
        wait_until_healthy(&server.app.services, &name).await;
        let owner = connector()
            .with_auth("digest", b"app:open-sesame")
            .connect(&members.addresses[0].to_string())
            .await
            .unwrap();
        Self { server, database, name, owner, folder, members }
    }

    async fn create(&self, path: &str, data: &[u8], acl: Acls<'_>) {
        self.owner.create(path, data, &CreateMode::Persistent.with_acls(acl)).await.unwrap();
    }

    async fn back_up(&self) {
        let services = &self.server.app.services;
        let last = self.owner.set_data("/", b"", None).await.unwrap().mzxid;
        let zxid = Zxid(last.cast_unsigned());
        let uid = services.state.observed(&self.name).unwrap().uid.clone();
        let started = ExactBackup::started(
            services.clock.now().floor_to_second(),
            BackupCause::Request,
            uid.clone(),
        );
        let folder = self.folder.path().join(format!("{}/exact", self.name));
        fs::create_dir_all(&folder).unwrap();
        let file = fs::File::create(folder.join(file_name(started.at, false))).unwrap();
        let mut volume = LocalVolume(loopback::folder(&self.name.namespace).join("zk-0/data"));
        let files = Files::from(volume.list().unwrap());
        let manifest = Manifest::new(self.name.to_string(), uid, "zk-0".into(), started.at);
        write_backup(
            &mut volume,
            &files,
            &files.snapshots[0],
            Some(zxid),
            manifest,
            &Keys::default(),
            file,
        )
        .unwrap();
        assert!(services.store.begin_exact_backup(&self.name, &started, None).await.unwrap());
        let done = ExactBackup { state: BackupState::Done, zxid, ..started };
        assert!(
            services
                .store
                .update_exact_backup(&self.name, &done, services.clock.now())
                .await
                .unwrap()
        );
    }

    /// Ships what `write` does after the backup, as one segment of a closed chain.
    async fn ship_after(&self, write: impl AsyncFnOnce()) {
        let services = &self.server.app.services;
        let backup = services.store.exact_backups(&self.name).await.unwrap().remove(0);
        write().await;
        let last_zxid =
            Zxid(self.owner.set_data("/", b"", None).await.unwrap().mzxid.cast_unsigned());
        let shipped_at = services.clock.now().floor_to_second().plus_ms(1_000);
        let folder = self.folder.path().join(format!("{}/exact/logs", self.name));
        fs::create_dir_all(&folder).unwrap();
        let file = fs::File::create(folder.join(file_name(shipped_at, false))).unwrap();
        let mut volume = LocalVolume(loopback::folder(&self.name.namespace).join("zk-0/data"));
        let from = LogPosition { zxid: backup.zxid, at: None, record: None };
        let manifest = Manifest::new(
            self.name.to_string(),
            backup.ensemble_uid.clone(),
            "zk-0".into(),
            shipped_at,
        );
        let copied =
            write_segment(&mut volume, from, last_zxid, manifest, &Keys::default(), file).unwrap();
        let chain = LogChain {
            id: 0,
            ensemble: self.name.clone(),
            ensemble_uid: backup.ensemble_uid,
            began_at: backup.at,
            covered_until: shipped_at,
            last_zxid,
            last_at: copied.last.at,
            last_member: String::new(),
            last_record: None,
            idle_zxid: Zxid(0),
            is_open: false,
            error: None,
        };
        let segment = LogSegment {
            last_zxid,
            shipped_at,
            is_encrypted: false,
            first_at: copied.first_at.unwrap(),
        };
        assert!(services.store.add_found_logs(&chain, None, &[segment]).await.unwrap());
        wait_until("the segment's second has passed", 5, async || {
            services.clock.now() > shipped_at
        })
        .await;
    }

    async fn history(&self, client: &ApiClient, path: &str) -> (u16, Value) {
        client.get(&format!("/ensembles/{}/exact-backup/znode?path={path}", self.name)).await
    }

    /// Returns the paths of the audited reads, oldest first.
    async fn audited_paths(&self) -> Vec<String> {
        let query = "select after_state::jsonb ->> 'path' from audit_event
            where action = 'download_backup' and after_state is not null order by number";
        sqlx::query_scalar(query).fetch_all(&self.database.pool).await.unwrap()
    }

    async fn new_admin(&self, name: &str) -> RequestContext {
        let account = signed_in_user(&self.server, name, "admin", "*").await.id;
        self.server
            .app
            .services
            .access()
            .context_for(account.0.parse().unwrap(), None)
            .await
            .unwrap()
            .unwrap()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn viewer_gets_no_data_of_a_znode_that_was_deleted_or_recreated() {
    let fixture = Fixture::start(Vec::new()).await;
    for path in ["/kept", "/closed", "/deleted", "/recreated"] {
        fixture.create(path, b"hunter2", Acls::anyone_all()).await;
    }
    fixture.back_up().await;
    for path in ["/closed", "/deleted", "/recreated"] {
        fixture.owner.set_acl(path, &Acls::creator_all(), None).await.unwrap();
    }
    for path in ["/deleted", "/recreated"] {
        fixture.owner.delete(path, None).await.unwrap();
    }
    fixture.create("/recreated", b"", Acls::anyone_all()).await;

    let viewer = api_client(&fixture.server, "viewer", "*").await;
    assert_eq!(fixture.history(&viewer, "/kept").await.1["version"]["text"], "hunter2");
    assert_eq!(fixture.history(&viewer, "/closed").await.0, 403);
    for path in ["/deleted", "/recreated"] {
        let (_, history) = fixture.history(&viewer, path).await;
        assert!(
            history["version"]["hidden"] == true && !history.to_string().contains("hunter2"),
            "{history}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn read_is_audited_if_only_an_administrator_could_make_it() {
    let fixture = Fixture::start(Vec::new()).await;
    for path in ["/open", "/closed-later", "/deleted"] {
        fixture.create(path, b"hunter2", Acls::anyone_all()).await;
    }
    fixture.create("/closed", b"hunter2", Acls::creator_all()).await;
    fixture.back_up().await;
    fixture.owner.set_acl("/closed-later", &Acls::creator_all(), None).await.unwrap();
    fixture.owner.delete("/deleted", None).await.unwrap();

    let admin = api_client(&fixture.server, "admin", "*").await;
    for path in ["/open", "/closed", "/closed-later", "/deleted"] {
        assert_eq!(fixture.history(&admin, path).await.1["version"]["text"], "hunter2", "{path}");
    }
    assert_eq!(fixture.history(&admin, "/never").await.0, 200);
    assert_eq!(
        admin.get(&format!("/ensembles/{}/exact-backup/compare?path=/", fixture.name)).await.0,
        200
    );
    assert_eq!(fixture.audited_paths().await, ["/closed", "/closed-later", "/deleted", "/"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn history_lists_only_the_start_of_a_large_acl() {
    let fixture = Fixture::start(Vec::new()).await;
    let reader = |name: String| {
        Acl::new(
            Permission::READ,
            AuthId::new("digest", &format!("{name}:xQJmxLMiHGwaqBvst5y6rkB6HQs=")),
        )
    };
    let readers = (0..2_000)
        .map(|number| format!("user{number}"))
        .chain(["é".repeat(100_000)])
        .rev()
        .map(reader);
    let acl: Vec<Acl> =
        [Acl::new(Permission::ALL, AuthId::anyone())].into_iter().chain(readers).collect();
    fixture.create("/shared", b"", Acls::new(&acl)).await;
    fixture.back_up().await;

    let (_, history) =
        fixture.history(&api_client(&fixture.server, "viewer", "*").await, "/shared").await;
    assert!(history.to_string().len() < 4_000, "{} bytes", history.to_string().len());
    let version = &history["version"];
    assert_eq!(version["acl"][0], "world:anyone:cdrwa");
    assert_eq!(
        version["acl"].as_array().unwrap().len() as u64 + version["moreAcl"].as_u64().unwrap(),
        2_002
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn acl_with_a_character_above_u_ffff_is_read_live_and_from_a_backup() {
    let fixture = Fixture::start(Vec::new()).await;
    let reader = Acl::new(
        Permission::READ,
        AuthId::new("digest", "\u{20bb7}田:xQJmxLMiHGwaqBvst5y6rkB6HQs="),
    );
    fixture
        .create("/shared", b"", Acls::new(&[Acl::new(Permission::ALL, AuthId::anyone()), reader]))
        .await;
    fixture.back_up().await;

    let editor = api_client(&fixture.server, "editor", "*").await;
    let shell = Shell::new(&fixture.server.url, &editor.secret);
    // An export is what a portable backup holds.
    let (code, export) = shell.run(&["znodes", "export", &fixture.name.to_string(), "/"]).await;
    assert!(
        code == 0 && export.contains("digest:\u{20bb7}田:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r"),
        "{export}"
    );
    let (_, history) = fixture.history(&editor, "/shared").await;
    assert_eq!(history["version"]["acl"][1], "digest:\u{20bb7}田:x:r", "{history}");
}

#[tokio::test(flavor = "multi_thread")]
async fn stalled_exports_delay_no_history() {
    let fixture = Fixture::start(Vec::new()).await;
    for number in 0..8 {
        fixture.create(&format!("/large{number}"), &vec![b'x'; 500_000], Acls::anyone_all()).await;
    }
    fixture.back_up().await;
    let services = &fixture.server.app.services;
    let query = PastQuery::default();
    let [mei, ann] = [fixture.new_admin("mei").await, fixture.new_admin("ann").await];
    let _unread = [
        services.backups().export_past_znodes(&mei, &fixture.name, &query).await.unwrap(),
        services.backups().export_past_znodes(&ann, &fixture.name, &query).await.unwrap(),
    ];
    for reader in [admin(), mei] {
        assert_eq!(
            services
                .backups()
                .get_past_znode(&reader, &fixture.name, &query)
                .await
                .unwrap()
                .child_count,
            9
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn rehearsal_is_refused_under_every_rule_that_one_of_its_operations_meets() {
    let fixture = Fixture::start(vec![Scope::Everything]).await;
    let services = &fixture.server.app.services;
    for action in PolicyAction::iter() {
        let policy = Policy {
            rules: [(action, Rule::NeedsApproval)].into(),
            ..Policy::new(Scope::Everything)
        };
        services.self_service().save_policy(&admin(), policy, None, "production").await.unwrap();
        let blocker = match action {
            PolicyAction::Scale
            | PolicyAction::PodTemplate
            | PolicyAction::Upgrade
            | PolicyAction::Start
            | PolicyAction::Repair
            | PolicyAction::Replace => BackupBlocker::NoBackup,
            _ => BackupBlocker::RehearsalRestricted,
        };
        let error = services.rehearsals().rehearse(&admin(), &fixture.name, "").await.unwrap_err();
        assert_eq!(error.kind, AppError::BackupBlocked { blocker }, "{action:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn recorded_sessions_keep_their_first_address_and_end_with_their_retention() {
    let database = TestDatabase::new().await;
    let (store, uid) = (&database.store, "uid".into());
    let client = |address: &str, user: Option<&str>| KnownClient {
        address: Some(address.into()),
        user: user.map(Into::into),
        ..KnownClient::default()
    };
    let day = |n| Timestamp::from_ms(n * DAY);
    store
        .save_client_sessions(
            &uid,
            &[(-1, client("10.0.0.1", None)), (2, client("10.0.0.2", None))].into(),
            day(1),
        )
        .await
        .unwrap();
    store
        .save_client_sessions(&uid, &[(-1, client("10.0.0.9", Some("app")))].into(), day(5))
        .await
        .unwrap();
    store.sweep_client_sessions(day(32)).await.unwrap();
    assert_eq!(
        store.client_sessions(&uid, &[-1, 2]).await.unwrap(),
        [(-1, client("10.0.0.1", Some("app")))].into()
    );
    assert!(store.client_sessions(&"other".into(), &[-1]).await.unwrap().is_empty());

    store
        .save_client_sessions(
            &uid,
            &(10..20_010).map(|id| (id, client("10.0.0.3", None))).collect(),
            day(6),
        )
        .await
        .unwrap();
    store.trim_client_sessions(&uid).await.unwrap();
    assert_eq!(
        store.client_sessions(&uid, &[-1, 10]).await.unwrap().into_keys().collect::<Vec<_>>(),
        [10]
    );

    let pod = ClientPod {
        namespace: "shop".into(),
        name: "api-0".into(),
        node: None,
        workload: None,
        created_at: None,
    };
    let in_pod = |address| KnownClient { pod: Some(pod.clone()), ..client(address, None) };
    store
        .save_client_sessions(
            &uid,
            &[(10, in_pod("10.0.0.3")), (11, in_pod("10.0.0.4"))].into(),
            day(7),
        )
        .await
        .unwrap();
    assert_eq!(store.touch_client_sessions(&uid, &[10, 11], day(7)).await.unwrap(), [10]);
}

#[tokio::test(flavor = "multi_thread")]
async fn history_names_the_client_of_a_session_that_has_ended() {
    let fixture = Fixture::start_with(|config| {
        config.probe.survey_interval_s = 1;
        config.probe.mntr_interval_ms = 500;
    })
    .await;
    let services = &fixture.server.app.services;
    let uid = services.lookup().status_of(&fixture.name).unwrap().uid.clone();
    let admin = api_client(&fixture.server, "admin", "*").await;
    let writer = connector().connect(&fixture.members.addresses[0].to_string()).await.unwrap();
    let session = writer.session_id();
    writer
        .create("/lock", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let is_recorded =
        async || !services.store.client_sessions(&uid, &[session.0]).await.unwrap().is_empty();
    wait_until("the session is recorded", 60, is_recorded).await;
    fixture.back_up().await;
    fixture
        .ship_after(async || {
            assert_eq!(writer.set_data("/lock", b"1", None).await.unwrap().version, 1)
        })
        .await;
    drop(writer);

    let (_, history) = fixture.history(&admin, "/lock").await;
    assert_eq!(history["writes"][0]["session"], session.to_string(), "{history}");
    let client = &history["clients"][session.to_string()];
    assert!(
        client["address"].as_str().unwrap().starts_with("127.") && client["own"] == false,
        "{history}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn shipped_writes_are_counted_only_within_the_roles() {
    let fixture = Fixture::start(Vec::new()).await;
    for path in ["/team", "/team/queue", "/other"] {
        fixture.create(path, b"", Acls::anyone_all()).await;
    }
    fixture.create("/vault", b"", Acls::creator_all()).await;
    fixture.back_up().await;
    let write = async || {
        for n in 0..150 {
            fixture.create(&format!("/team/queue/item-{n:03}"), b"x", Acls::anyone_all()).await;
        }
        fixture.owner.set_data("/other", &[0; 9_994], None).await.unwrap();
        fixture.owner.delete("/missing", None).await.unwrap_err();
        fixture.create("/vault/token", b"", Acls::anyone_all()).await;
    };
    fixture.ship_after(write).await;
    let admin = api_client(&fixture.server, "admin", "*").await;
    let team = api_client(&fixture.server, "viewer", &format!("{}:/team", fixture.name)).await;
    let to = fixture.server.app.services.clock.now().rfc3339();
    let get = async |client: &ApiClient, path: &str| loop {
        let (code, writes) =
            client.get(&format!("/ensembles/{}/writes?path={path}&to={to}", fixture.name)).await;
        if writes["readUntil"].is_null() {
            break (code, writes);
        }
    };
    let row = |path: &str, writes: u64, bytes: u64| {
        json!({
            "path": path,
            "example": null,
            "count": {"writes": writes, "bytes": bytes},
        })
    };

    let (_, all) = get(&admin, "/").await;
    assert_eq!(
        all["children"],
        json!([row("/other", 1, 10_000), row("/team", 150, 3_150), row("/vault", 1, 12)]),
        "{all}"
    );
    assert_eq!(
        (&all["kinds"]["failed"]["writes"], &all["clients"][0]["name"]),
        (&json!(1), &Value::Null),
        "{all}"
    );
    assert_eq!(all["gaps"][0]["from"], all["from"], "no log has the time before the backup: {all}");
    let (_, own) = get(&team, "/").await;
    assert_eq!(
        (&own["children"], &own["total"]["writes"]),
        (&json!([row("/team", 150, 3_150)]), &json!(150)),
        "{own}"
    );
    assert_eq!(get(&team, "/other").await.0, 404);
    assert_eq!(get(&team, "/team/queue").await.1["children"][0]["path"], "/team/queue/item-*");
    assert_eq!(
        get(&team, "/team/queue/item-140").await.1["total"],
        json!({"writes": 1, "bytes": 21})
    );

    let (_, closed) = get(&api_client(&fixture.server, "viewer", "*").await, "/vault").await;
    assert_eq!(
        (&closed["children"], &closed["childrenHidden"]),
        (&json!([]), &json!(true)),
        "{closed}"
    );
    assert_eq!(get(&admin, "/vault").await.1["children"][0]["path"], "/vault/token");
    assert_eq!(fixture.audited_paths().await, ["/vault"]);
}
