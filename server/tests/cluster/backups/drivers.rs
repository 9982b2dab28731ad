//! Backups of other layouts and releases, and restores into other kinds of Menagerie's own
//! ensembles.

use menagerie_model::{actions::restore::RestoreFact, plan::GuardFact};

use super::*;
use crate::support::{bucket::TestBucket, packages::lock_platform};

#[tokio::test(flavor = "multi_thread")]
async fn other_layouts_are_restored_into_a_new_ensemble() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let plain = TestEnsemble::plain(&test_cluster(), 1).await;
    let pravega = TestEnsemble::empty_namespace(&test_cluster()).await;
    let target = TestEnsemble::empty_namespace(&test_cluster()).await;
    let mut config = crate::drivers::pravega::server_config(&database.url(), &pravega);
    config.clusters = vec![test_cluster()];
    config.versions.extend(self::config(&database.url(), Vec::new()).versions);
    let mut config = with_backups(config, folder.path());
    config.backup.exact.ensembles =
        [&plain, &pravega].map(|source| Scope::Ensemble(source.name())).into();
    let server = TestServer::start(config).await;
    let services = &server.app.services;
    let by_operator = CreateForm {
        driver: "pravega".into(),
        version: "3.8.6".into(),
        memory: "384Mi".into(),
        ..form(&pravega.name(), 1)
    };
    let own = form(&target.name(), 1);
    let created = tokio::join!(
        create_from_form(services, &by_operator, "ZookeeperCluster"),
        create_from_form(services, &own, "StatefulSet")
    );
    [created.0, created.1].iter().for_each(assert_succeeded);

    for source in [&plain, &pravega] {
        wait_until_healthy(services, &source.name()).await;
        fill(&source.client_address().await).await;
        let expected = dump(&source.client_address().await).await;
        let intent = Intent::Restore {
            source: source.name(),
            at: back_up(&server, &source.name()).await.at,
            zxid: None,
        };
        let in_place = services.actions().plan(&admin(), &source.name(), &intent).await.unwrap();
        assert_eq!(in_place.blocker(), Some(&GuardFact::Restore(RestoreFact::Unsupported)));
        let id = start_operation(services, &target.name(), intent).await.unwrap();
        assert_succeeded(&wait_for_end(services, &id, 240).await);
        assert_eq!(dump(&target.client_address().await).await, expected);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_keeps_tls_and_observers() {
    let secured = |name: &EnsembleName| CreateForm {
        tls: "menagerie".into(),
        member_sasl: "yes".into(),
        observers: "1".into(),
        ..form(name, 3)
    };
    let fixture = Fixture::with_form(secured).await;
    let name = fixture.name();
    let expected = fixture.dump().await;
    let at = back_up(&fixture.server, &name).await.at;
    let findings = fixture.services().state.statuses.find(&name).unwrap().status.findings.clone();
    fixture.run(&["zk.delete('/app/queue', recursive=True)"]).await;
    assert_succeeded(
        &fixture.operate(Intent::Restore { source: name.clone(), at, zxid: None }).await,
    );
    assert_eq!(fixture.dump().await, expected);
    wait_until_healthy(fixture.services(), &name).await;
    let status = fixture.services().state.statuses.find(&name).unwrap().status;
    assert_eq!((status.quorum.serving, status.quorum_bar.observers.len()), (3, 1));
    assert_eq!(status.findings, findings);
}

#[tokio::test(flavor = "multi_thread")]
async fn oldest_supported_release_is_restored_to_a_second() {
    let fixture =
        Fixture::with_form(|name| CreateForm { version: "3.6.4".into(), ..form(name, 3) }).await;
    back_up(&fixture.server, &fixture.name()).await;
    fixture.run(&["zk.set('/app/null', b'only in the logs')"]).await;
    let expected = fixture.dump().await;
    let at = next_second().await;
    fixture.run(&["zk.delete('/app/queue', recursive=True)"]).await;
    fixture.wait_until_shipped(next_second().await).await;
    assert_succeeded(
        &fixture.operate(Intent::Restore { source: fixture.name(), at, zxid: None }).await,
    );
    assert_eq!(fixture.dump().await, expected);
}

/// Backs up `source` with a write that only the logs have, and restores that into a new ensemble
/// beside it.
async fn check_restore_into_new(server: &TestServer, source: &TestEnsemble) {
    let services = &server.app.services;
    let name = source.name();
    let target = EnsembleName { name: "copy".into(), ..name.clone() };
    wait_until_healthy(services, &name).await;
    let address = source.client_address().await;
    fill(&address).await;
    back_up(server, &name).await;
    kazoo(&address, "/", &["zk.set('/app/null', b'only in the logs')"]).await;
    let expected = dump(&address).await;
    let at = next_second().await;
    assert_succeeded(&create_from_form(services, &form(&target, 1), "StatefulSet").await);
    let ranges =
        async || services.backups().get_exact_backups(&admin(), &name).await.unwrap().ranges;
    wait_until("the logs are shipped", 90, async || {
        ranges().await.first().is_some_and(|range| range.until >= at)
    })
    .await;
    let id = start_operation(
        services,
        &target,
        Intent::Restore { source: name.clone(), at, zxid: None },
    )
    .await
    .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    let address = source.pods().get("copy-0").await.unwrap().status.unwrap().pod_ip.unwrap();
    assert_eq!(dump(&format!("{address}:2181")).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn opensaola_is_backed_up_into_a_bucket() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let bucket = TestBucket::start().await;
    let source = TestEnsemble::empty_namespace(&test_cluster()).await;
    let mut config = with_backups(
        crate::drivers::opensaola::server_config(&database.url(), &source),
        Path::new(""),
    );
    config.backup = BackupConfig { folder: None, s3: bucket.config.s3.clone(), ..config.backup };
    let server = TestServer::start(config).await;
    crate::drivers::opensaola::create(&server.app.services, &source).await;
    check_restore_into_new(&server, &source).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn stackable_layout_is_restored_into_a_new_ensemble() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let source = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(with_backups(
        crate::drivers::stackable::prepare(&database, &source).await,
        folder.path(),
    ))
    .await;
    crate::drivers::stackable::create(&server.app.services, &source).await;
    check_restore_into_new(&server, &source).await;
}
