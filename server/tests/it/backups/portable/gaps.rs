//! Backups and restores report what is missing, and good backups outlive bad ones.

use std::time::Duration;

use menagerie_core::config::ClusterConfig;
use serde_json::Value;
use tempfile::TempDir;

use super::*;
use crate::support::{
    actor,
    kazoo::kazoo,
    users::{ApiClient, signed_in_user},
};

/// An ensemble that is backed up only on request, keeping one backup.
struct Source {
    ensemble: TestEnsemble,
    server: TestServer,
    admin: ApiClient,
    folder: TempDir,
    database: TestDatabase,
}

impl Source {
    async fn start(tree: &[&str], options: &EnsembleOptions) -> Self {
        Self::start_watching(tree, options, |_| test_cluster()).await
    }

    /// Starts a source whose server sees no other ensemble.
    async fn start_alone(tree: &[&str]) -> Self {
        Self::start_watching(tree, &EnsembleOptions::default(), TestEnsemble::cluster).await
    }

    async fn start_watching(
        tree: &[&str],
        options: &EnsembleOptions,
        cluster: fn(&TestEnsemble) -> ClusterConfig,
    ) -> Self {
        let database = TestDatabase::new().await;
        let folder = tempfile::tempdir().unwrap();
        let ensemble = TestEnsemble::with_options(&test_cluster(), 1, options).await;
        let mut config = config(&database.url(), vec![cluster(&ensemble)]);
        let ensembles = vec![ensemble.name().to_string().parse().unwrap()];
        config.backup = BackupConfig {
            folder: Some(folder.path().into()),
            keep: 1,
            every_hours: u16::MAX,
            ensembles,
            ..BackupConfig::default()
        };
        let server = TestServer::start(config).await;
        server.sign_in().await;
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
        kazoo(&ensemble.client_address().await, "/", tree).await;
        let admin = api_client(&server, "admin", "*").await;
        Self { ensemble, server, admin, folder, database }
    }

    fn backups_url(&self) -> String {
        format!("/ensembles/{}/backups", self.ensemble.name())
    }

    async fn backups(&self) -> Vec<Value> {
        self.admin.get(&self.backups_url()).await.1["items"].as_array().unwrap().clone()
    }

    async fn back_up(&self) -> Value {
        wait_until("a backup begins", 120, async || {
            self.admin.post(&self.backups_url(), &json!({})).await.0 == 201
        })
        .await;
        wait_until("the backup ends", 120, async || self.backups().await[0]["state"] != "running")
            .await;
        self.backups().await.remove(0)
    }

    async fn run_cli(&self, verb: &str, arguments: &[&str]) -> (i32, String) {
        let name = self.ensemble.name().to_string();
        Shell::new(&self.server.url, &self.admin.secret)
            .run(&[&["znodes", verb, &name], arguments].concat())
            .await
    }

    /// Starts an empty ensemble, and returns it with its name.
    async fn start_target(&self) -> (TestEnsemble, String) {
        let target = TestEnsemble::plain(&test_cluster(), 1).await;
        wait_until_healthy(&self.server.app.services, &target.name()).await;
        let name = target.name().to_string();
        (target, name)
    }

    async fn page(&self) -> String {
        self.server.get(&self.backups_url()).await.text().await.unwrap()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_backups_do_not_evict_last_with_data() {
    let source =
        Source::start_alone(&["for n in range(9): zk.create(f'/app/{n}', makepath=True)"]).await;
    let good = source.back_up().await;
    kazoo(&source.ensemble.client_address().await, "/", &["zk.delete('/app', recursive=True)"])
        .await;
    for _ in 0..3 {
        assert_eq!(source.back_up().await["znodes"], 1);
    }
    wait_until("the old empty backups are gone", 60, async || source.backups().await.len() == 2)
        .await;
    let retained = source.backups().await.remove(1);
    assert_eq!(
        [&retained["at"], &retained["znodes"], &retained["precedesDrop"]],
        [&good["at"], &json!(11), &json!(true)]
    );
    assert_eq!(
        fs::read_dir(source.folder.path().join(source.ensemble.name().to_string()))
            .unwrap()
            .count(),
        2
    );

    // The emptied ensemble is a target like any other.
    let name = source.ensemble.name().to_string();
    let (code, output) = source.run_cli("restore", &[&name, "--reason", "x"]).await;
    assert!(code == 5 && output.contains("--at"), "{code} {output}");
    wait_until("the page offers the backup with data", 60, async || {
        source.page().await.contains("Restore the last one with data")
    })
    .await;
    assert_eq!(
        source
            .run_cli("restore", &[&name, "--at", good["at"].as_str().unwrap(), "--reason", "x"])
            .await
            .0,
        0
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn incomplete_backup_is_flagged_and_needs_substitute_acl() {
    let tree = [
        "zk.create('/shared', b'x', acl=[make_acl('world', 'anyone', read=True), \
         make_digest_acl('app', 'pw', all=True)])",
        "zk.create('/closed', acl=[make_digest_acl('app', 'pw', all=True)])",
    ];
    let source = Source::start(&tree, &EnsembleOptions::default()).await;
    let backup = source.back_up().await;
    assert_eq!(
        [&backup["complete"], &backup["denied"], &backup["hiddenDigests"]],
        [&json!(false), &json!(1), &json!(1)]
    );
    assert!(source.run_cli("backups", &[]).await.1.contains("incomplete"));
    assert!(source.page().await.contains("digests are hidden in 1 ACL"));
    let services = &source.server.app.services;
    services.backups().refresh_backups().await.unwrap();
    assert!(matches!(
        &services.backups().last_backups()[..],
        [last] if !last.is_complete && last.complete_at.is_none()
    ));

    // Simulate a row that an earlier release stored.
    sqlx::query("update backup set denied = 0, hidden_digests = 0, is_checked = false")
        .execute(&source.database.pool)
        .await
        .unwrap();
    services.backups().check_older_backups(None).await.unwrap();
    let checked = source.backups().await.remove(0);
    assert_eq!([&checked["complete"], &checked["hiddenDigests"]], [&json!(false), &json!(1)]);
    sqlx::query("update backup set denied = 1").execute(&source.database.pool).await.unwrap();

    let (target, into) = source.start_target().await;
    let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
    assert!(code == 5 && output.contains("substitute ACL"), "{code} {output}");
    let (code, output) = source
        .run_cli("restore", &[&into, "--substitute-acl", "ip:10.0.0.0/8:cdrwa", "--reason", "x"])
        .await;
    assert!(code == 1 && output.contains("denied access to 1 branch"), "{code} {output}");
    let read_script = "result = [zk.get('/shared')[0].decode()] + [f'{entry.id.id} {entry.perms}' \
        for entry in zk.get_acls('/shared')[0]]";
    assert_eq!(
        kazoo(&target.client_address().await, "/", &[read_script]).await,
        json!(["x", "anyone 1", "10.0.0.0/8 31"])
    );
    let page = source.page().await;
    assert!(
        page.contains("1 znode got the substitute ACL")
            && !page.contains("Identical")
            && !page.contains("To switch"),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_keeps_counters_null_data_and_narrow_acls() {
    let tree = [
        "for _ in range(40): zk.delete(zk.create('/blocks/block-', sequence=True, makepath=True))",
        "zk.create('/null', None)",
        "zk.create('/fixed/a/b ', b'x', makepath=True)",
        "for path in ['/fixed/a', '/fixed']: zk.set_acls(path, [make_acl('world', 'anyone', \
         read=True), make_acl('ip', '10.0.0.1')])",
    ];
    let source = Source::start(&tree, &EnsembleOptions::default()).await;
    assert_eq!(source.back_up().await["complete"], true);
    let (target, into) = source.start_target().await;
    assert_eq!(
        source.run_cli("restore", &[&into, "--reason", "x"]).await,
        (0, format!("{into}: 6 znodes as in the backup, 0 different\n"))
    );
    let read_script = [
        "result = [repr((zk.get(path)[0], zk.get_acls(path)[0], sorted(zk.get_children(path)))) \
         for path in ['/', '/null', '/fixed', '/fixed/a', '/fixed/a/b ']]",
        "result.append(zk.create('/blocks/block-', sequence=True))",
    ];
    let restored = kazoo(&target.client_address().await, "/", &read_script).await;
    assert_eq!(restored, kazoo(&source.ensemble.client_address().await, "/", &read_script).await);
    assert_eq!(restored[5], "/blocks/block-0000000040");
    assert!(source.page().await.contains("Identical to the backup: 6 znodes."));
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_keeps_the_versions_that_clickhouse_and_kafka_depend_on() {
    let tree = [
        "for table, versions in [('/ch/altered', [2, 3]), ('/ch/closed', [1]), ('/ch/new', [0])]:",
        "    zk.create(table + '/metadata', b'columns', makepath=True)",
        "    for _ in range(max(versions)): zk.set(table + '/metadata', b'columns')",
        "    for replica, version in enumerate(versions): \
         zk.create(f'{table}/replicas/{replica}/metadata_version', b'%d' % version, makepath=True)",
        "zk.create('/brokers/seqid', makepath=True); zk.set('/brokers/seqid', b''); \
         zk.set('/brokers/seqid', b'')",
        "for path in ['/ch/closed/metadata', '/brokers/seqid']: zk.set_acls(path, \
         [make_acl('world', 'anyone', read=True)])",
    ];
    let source = Source::start(&tree, &EnsembleOptions::default()).await;
    source.back_up().await;
    let (target, into) = source.start_target().await;
    let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
    assert_eq!(code, 0, "{output}");
    let read = [
        "paths = [f'/ch/{table}/metadata' for table in ['altered', 'closed', 'new']] + \
         ['/brokers/seqid']",
        "result = [[zk.get(path)[0].decode(), zk.exists(path).version, [entry.perms for entry in \
         zk.get_acls(path)[0]]] for path in paths]",
    ];
    let expected =
        json!([["columns", 3, [31]], ["columns", 1, [1]], ["columns", 0, [31]], ["", 2, [1]]]);
    assert_eq!(kazoo(&target.client_address().await, "/", &read).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_writes_nothing_to_incompatible_target() {
    let zoo_cfg = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n";
    let options =
        EnsembleOptions { zoo_cfg, max_buffer: Some(4_000_000), ..EnsembleOptions::default() };
    let source =
        Source::start(&["zk.create('/a')", "zk.create('/large', bytes(1_400_000))"], &options)
            .await;
    let (target, into) = source.start_target().await;
    let secure = [
        "zk.set('/large', b'')",
        "zk.create('/kafka', acl=[make_acl('world', 'anyone', read=True), make_acl('sasl', \
         'kafka', all=True)])",
    ];
    for (change, cause) in [(&[][..], "/large takes 1400"), (&secure[..], "rejects `sasl` ACLs")] {
        kazoo(&source.ensemble.client_address().await, "/", change).await;
        source.back_up().await;
        let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
        assert!(code == 1 && output.contains(cause), "{code} {output}");
        assert_eq!(
            kazoo(&target.client_address().await, "/", &["result = zk.get_children('/')"]).await,
            json!(["zookeeper"])
        );
    }
    // Those attempts wrote nothing, so what is there now belongs to clients.
    kazoo(&target.client_address().await, "/", &["zk.create('/in-use')"]).await;
    let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
    assert!(code == 5 && output.contains("empty"), "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_interrupted_after_acls_resumes_as_identical() {
    let source = Source::start(
        &["zk.create('/closed', b'x', acl=[make_digest_acl('app', 'sesame', all=True)])"],
        &EnsembleOptions::default(),
    )
    .await;
    let scope = source.ensemble.name().to_string();
    let credential = json!({
        "kind": "digest",
        "name": "app",
        "password": "sesame",
        "scope": scope,
        "usedFor": "admin",
    });
    assert_eq!(source.admin.post("/credentials", &credential).await.0, 201);
    assert_eq!(source.back_up().await["complete"], true);
    let (target, into) = source.start_target().await;
    let identical = (0, format!("{into}: 2 znodes as in the backup, 0 different\n"));
    assert_eq!(source.run_cli("restore", &[&into, "--reason", "x"]).await, identical);

    let address = target.client_address().await;
    for interim_changes in [&[][..], &["zk.delete('/closed')", "zk.create('/other')"]] {
        sqlx::query("update restore set state = 'failed', why = 'stopped'")
            .execute(&source.database.pool)
            .await
            .unwrap();
        kazoo(&address, "/", interim_changes).await;
        assert_eq!(source.run_cli("restore", &[&into, "--reason", "x"]).await, identical);
        assert_eq!(
            kazoo(
                &address,
                "/",
                &["zk.add_auth('digest', 'app:sesame')", "result = zk.get('/closed')[0].decode()"]
            )
            .await,
            "x"
        );
    }
    // The same failure, but in an earlier ensemble that had the target's name.
    sqlx::query("update restore set state = 'failed', why = 'stopped', target_uid = 'other'")
        .execute(&source.database.pool)
        .await
        .unwrap();
    assert_eq!(source.run_cli("restore", &[&into, "--reason", "x"]).await.0, 5);
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_excludes_target_that_requires_sign_in() {
    let source =
        Source::start(&["for n in range(9): zk.create(f'/{n}')"], &EnsembleOptions::default())
            .await;
    let restore_form = format!(
        "{}?restore={}",
        source.backups_url(),
        source.back_up().await["at"].as_str().unwrap()
    );
    let zoo_cfg = "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n\
        sessionRequireClientSASLAuth=true\n";
    let jaas = r#"Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="sesame"; };"#;
    let target = TestEnsemble::with_options(
        &test_cluster(),
        1,
        &EnsembleOptions { zoo_cfg, jaas, ..EnsembleOptions::default() },
    )
    .await;
    wait_until_healthy(&source.server.app.services, &target.name()).await;
    let into = target.name().to_string();
    let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
    assert!(code == 5 && output.contains("requires sign-in"), "{code} {output}");

    let team_admin =
        signed_in_user(&source.server, "team", "admin", &source.ensemble.name().to_string()).await;
    let services = &source.server.app.services;
    wait_until("the target looks empty", 120, async || {
        services.state.statuses.find(&target.name()).is_some_and(|row| row.status.znodes.is_some())
    })
    .await;
    services
        .access()
        .bind_role(&actor::admin("admin"), &team_admin.id, "admin", &into)
        .await
        .unwrap();
    // Retry, because the page still offers an ensemble that is slow to respond.
    wait_until("no target is offered", 60, async || {
        team_admin.get_text(&restore_form).await.contains("There is no empty ensemble")
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_restore_does_not_resume_into_live_data() {
    let source = Source::start_alone(&["zk.create('/a')"]).await;
    source.back_up().await;
    let into = source.ensemble.name().to_string();
    let address = source.ensemble.client_address().await;
    kazoo(
        &address,
        "/",
        &[
            "zk.delete('/a')",
            "zk.set_acls('/', [make_acl('world', 'anyone', read=True, admin=True)])",
        ],
    )
    .await;
    assert_eq!(source.run_cli("restore", &[&into, "--reason", "x"]).await.0, 1);
    kazoo(
        &address,
        "/",
        &["zk.set_acls('/', [make_acl('world', 'anyone', all=True)])", "zk.create('/in-use')"],
    )
    .await;
    let (code, output) = source.run_cli("restore", &[&into, "--reason", "x"]).await;
    assert!(code == 5 && output.contains("empty"), "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_writes_nothing_after_a_concurrent_write() {
    let source = Source::start_alone(&["zk.create('/a')"]).await;
    source.back_up().await;
    let into = source.ensemble.name().to_string();
    let client = connector().connect(&source.ensemble.client_address().await).await.unwrap();
    client.delete("/a", None).await.unwrap();
    let open = Acls::anyone_all();
    let pool = source.database.pool.clone();

    // The lock holds the restore between its check that the target is empty and its first write.
    let mut lock = pool.begin().await.unwrap();
    sqlx::query("lock table restore in share mode").execute(&mut *lock).await.unwrap();
    let interference = tokio::spawn(async move {
        let waiting = "select exists (select from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock' and query like 'insert into restore%')";
        while !sqlx::query_scalar::<_, bool>(waiting).fetch_one(&pool).await.unwrap() {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        client.create("/in-use", b"", &CreateMode::Persistent.with_acls(open)).await.unwrap();
        lock.rollback().await.unwrap();
        client
    });
    let arguments = [into.as_str(), "--reason", "x"];
    let (code, output) = source.run_cli("restore", &arguments).await;
    assert_eq!(code, 1, "{output}");

    assert_eq!(interference.await.unwrap().check_stat("/a").await.unwrap(), None);
    let (code, output) = source.run_cli("restore", &arguments).await;
    assert!(code == 5 && output.contains("empty"), "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_restore_does_not_resume_into_refilled_target() {
    let source =
        Source::start(&["for n in range(9): zk.create(f'/{n}')"], &EnsembleOptions::default())
            .await;
    source.back_up().await;
    let (target, into) = source.start_target().await;
    let restore = async || source.run_cli("restore", &[&into, "--reason", "x"]).await;
    let execute =
        async |sql: &'static str| sqlx::query(sql).execute(&source.database.pool).await.unwrap();
    assert_eq!(restore().await.0, 0);
    execute("update restore set state = 'failed', why = 'stopped'").await;
    kazoo(&target.client_address().await, "/", &["for n in range(9): zk.delete(f'/{n}')"]).await;
    assert_eq!(restore().await.0, 0);
    execute("update restore set ensemble = 'other' where state = 'done'").await;
    let (code, output) = restore().await;
    assert!(code == 5 && output.contains("empty"), "{code} {output}");
}
