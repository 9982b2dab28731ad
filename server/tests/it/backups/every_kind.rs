//! Every kind of ensemble gets the backups that its status promises, or an alert.

use std::net::SocketAddr;

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api,
    api::{Patch, PatchParams, PostParams},
};
use menagerie_model::{
    EnsembleName,
    access::Scope,
    backups::{
        BackupState,
        exact::{BackupCause, ExactBackup},
    },
    timestamp::HOUR,
};
use serde_json::json;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional},
    net::{TcpListener, TcpStream},
    task::JoinSet,
};
use tokio_util::task::AbortOnDropHandle;

use super::fixture::{Fixture, SOURCE, download};
use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    kazoo::kazoo,
    machines::save_address,
    operations::{wait_until, wait_until_healthy},
    test_server::test_cluster,
};

const TENANT_USER: &str = "tenant-0123456789";
const JAAS: &str = "Server { org.apache.zookeeper.server.auth.DigestLoginModule required \
    user_tenant-0123456789=\"sesame\"; };";
const SASL: &str =
    "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nfips-mode=false\n";

/// An ensemble in Kubernetes, a tenant on it, one by address, and one that answers no four-letter
/// commands. Each has the znode `/order`.
struct EveryKind {
    names: [String; 4],
    fixture: Fixture,
    _host: TestEnsemble,
    _proxy: AbortOnDropHandle<()>,
}

impl EveryKind {
    async fn start(has_working_store: bool) -> Self {
        let options = EnsembleOptions { zoo_cfg: SASL, jaas: JAAS, ..EnsembleOptions::default() };
        let host = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
        let create_order = ["zk.create('/order', b'paid')"];
        // Before the server starts, or its only backup of the period could come first.
        wait_until("the host has an address", 60, async || !host.client_address().await.is_empty())
            .await;
        kazoo(&host.client_address().await, "/", &create_order).await;
        let fixture = Fixture::start(|config| {
            config.clusters = vec![host.cluster()];
            config.alerts.enabled = true;
            if !has_working_store {
                std::fs::write(config.backup.folder.as_ref().unwrap(), "no folder").unwrap();
            }
        })
        .await;
        kazoo(&fixture.machine.connect_string(), "/", &create_order).await;
        wait_until_healthy(&fixture.server.app.services, &host.name()).await;
        let tenant = add_tenant(&fixture, &host).await;
        let (address, proxy) = drop_commands(fixture.machine.address(0)).await;
        assert_eq!(
            save_address(&fixture.admin, "silent", &json!({"connectString": address.to_string()}))
                .await
                .0,
            200
        );
        let names = [
            host.name().to_string(),
            tenant.to_string(),
            SOURCE.to_owned(),
            "by_address/vm/silent".to_owned(),
        ];
        Self { names, fixture, _host: host, _proxy: proxy }
    }
}

/// Leaves what sharing the ensemble and creating a tenant would. Those need real pods.
async fn add_tenant(fixture: &Fixture, host: &TestEnsemble) -> EnsembleName {
    let lines = [
        &format!("acl = [make_acl('sasl', '{TENANT_USER}', all=True)]"),
        "zk.create(root + '/order', b'paid', makepath=True)",
        "for path in [root + '/order', root]: zk.set_acls(path, acl)",
    ];
    kazoo(&host.client_address().await, "/tenants/cart", &lines).await;
    let secret = json!({
        "metadata": {"name": format!("zk-user-{TENANT_USER}-1")},
        "stringData": {"password": "sesame"},
    });
    let secrets = Api::<Secret>::namespaced(host.client.clone(), &host.namespace);
    secrets.create(&PostParams::default(), &serde_json::from_value(secret).unwrap()).await.unwrap();
    let security = json!({"users": {TENANT_USER: {"current": 1}}});
    let pod =
        json!({"metadata": {"annotations": {"menagerie.dev/security": security.to_string()}}});
    let set = json!({
        "metadata": {
            "labels": {"app.kubernetes.io/managed-by": "menagerie"},
            "annotations": {"menagerie.dev/bundle": "2"},
        },
        "spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}, "template": pod},
    });
    let set = host
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(set))
        .await
        .unwrap();
    host.pods().patch("zk-0", &PatchParams::default(), &Patch::Merge(pod)).await.unwrap();

    let name = EnsembleName::tenant("test", &host.namespace, "cart");
    let rows = "with host as (
            insert into shared_ensemble (uid, cluster, namespace, name, teams, default_znodes, default_bytes, max_znodes, max_bytes,
                spare_logins, login_salt)
            values ($1, 'test', $2, 'zk', '{}', 100, 10000, 100, 10000, 1, gen_random_uuid()))
        insert into tenant (uid, cluster, namespace, name, host_uid, chroot, sasl_user, quota_znodes, quota_bytes, stage, adopts, created_at)
        values ('cart', 'test', $2, $3, $1, '/tenants/cart', $4, 100, 10000, 'ready', false, now())";
    let rows = sqlx::query(rows)
        .bind(set.metadata.uid.unwrap())
        .bind(&host.namespace)
        .bind(&name.name)
        .bind(TENANT_USER);
    rows.execute(&fixture.database.pool).await.unwrap();
    name
}

/// Passes on only sessions, as some managed services do. It listens on another port of the server's
/// address.
async fn drop_commands(server: SocketAddr) -> (SocketAddr, AbortOnDropHandle<()>) {
    let listener = TcpListener::bind((server.ip(), 0)).await.unwrap();
    let address = listener.local_addr().unwrap();
    let serve = async move {
        let mut connections = JoinSet::new();
        while let Ok((mut client, _)) = listener.accept().await {
            connections.spawn(async move {
                let first = client.read_u8().await?;
                if first.is_ascii_lowercase() {
                    return Ok(());
                }
                let mut server = TcpStream::connect(server).await?;
                server.write_u8(first).await?;
                copy_bidirectional(&mut client, &mut server).await.map(drop)
            });
        }
    };
    (address, AbortOnDropHandle::new(tokio::spawn(serve)))
}

#[tokio::test(flavor = "multi_thread")]
async fn scheduled_backup_reaches_every_kind_of_ensemble() {
    let all = EveryKind::start(true).await;
    for name in &all.names {
        all.fixture.wait_for_backup(name).await;
        let backup = download(&all.fixture.admin, name).await;
        assert!(backup.contains(r#"{"path":"/order","text":"paid""#), "{name}: {backup}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn overdue_backup_raises_an_alert_for_every_kind_of_ensemble() {
    let mut all = EveryKind::start(false).await;
    all.names.sort();
    let fixture = &all.fixture;
    let (status, threshold) = fixture
        .admin
        .post("/alert-thresholds", &json!({"scope": "*", "rule": "backup_overdue", "seconds": 1}))
        .await;
    assert_eq!(status, 201, "{threshold}");
    let overdue = async || {
        let alerts = crate::support::alerts::items(&fixture.admin, "/alerts").await;
        let alerts = alerts.iter().filter(|alert| alert["rule"] == "backup_overdue");
        let mut scopes: Vec<String> =
            alerts.map(|alert| alert["scope"].as_str().unwrap().to_owned()).collect();
        scopes.sort();
        scopes
    };
    wait_until("ensembles without any backup have an alert", 120, async || {
        overdue().await == all.names
    })
    .await;

    std::fs::remove_file(fixture.store()).unwrap();
    for name in &all.names {
        fixture.back_up(name).await;
    }
    wait_until("the alerts resolve", 120, async || overdue().await.is_empty()).await;

    std::fs::rename(fixture.store(), fixture.folder.path().join("moved")).unwrap();
    std::fs::write(fixture.store(), "no folder").unwrap();
    let has_aged = async || {
        fixture
            .execute(
                "update backup set began_at = began_at - interval '27 hours' where \
                 began_at > now() - interval '1 hour'",
            )
            .await;
        overdue().await == all.names
    };
    wait_until("ensembles with an old backup have an alert", 120, has_aged).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn incomplete_backup_does_not_stand_in_for_an_overdue_complete_one() {
    let fixture = Fixture::start(|_| {}).await;
    let backups = fixture.server.app.services.backups();
    fixture.back_up(SOURCE).await;
    let hide = ["zk.create(root, acl=[make_digest_acl('app', 'sesame', all=True)])"];
    kazoo(&fixture.machine.connect_string(), "/app", &hide).await;
    fixture.back_up(SOURCE).await;
    backups.refresh_backups().await.unwrap();
    wait_until("no backup is overdue", 60, async || backups.overdue_backups().is_empty()).await;

    fixture
        .execute("update backup set began_at = began_at - interval '27 hours' where denied = 0")
        .await;
    wait_until("the complete backup is overdue", 60, async || {
        backups.overdue_backups() == [EnsembleName::by_address("vm", "zk")]
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn exact_backup_is_overdue_until_a_recent_one_exists() {
    let host = TestEnsemble::with_options(&test_cluster(), 1, &EnsembleOptions::default()).await;
    let name = host.name();
    let fixture = Fixture::start(|config| {
        config.clusters = vec![host.cluster()];
        config.backup.ensembles = Vec::new();
        config.backup.exact.ensembles = vec![Scope::Ensemble(name.clone())];
    })
    .await;
    let services = &fixture.server.app.services;
    wait_until_healthy(services, &name).await;
    // These pods have no `exec`, so each real attempt fails.
    let is_overdue = async || {
        services.backups().refresh_backups().await.unwrap();
        services.backups().overdue_backups().contains(&name)
    };
    wait_until("an ensemble without a backup is overdue", 60, is_overdue).await;

    let at = services.clock.now().floor_to_second().plus_ms(-HOUR);
    let started = ExactBackup::started(
        at,
        BackupCause::Schedule,
        services.state.observed(&name).unwrap().uid.clone(),
    );
    assert!(
        services
            .store
            .add_exact_backup(&name, &ExactBackup { state: BackupState::Done, ..started })
            .await
            .unwrap()
    );
    wait_until("the recent backup counts", 60, async || !is_overdue().await).await;

    fixture
        .execute(
            "update exact_backup
             set began_at = began_at - interval '26 hours', cut_at = cut_at - interval '26 hours'
             where state = 'done'",
        )
        .await;
    wait_until("the old backup is overdue", 60, is_overdue).await;
}
