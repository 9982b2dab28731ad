//! Reaching members through the API server's port-forward.

use std::{fs, sync::Arc, time::Duration};

use menagerie_core::config::{BackupConfig, ClusterConfig, Route};
use menagerie_model::{Health, MemberState};
use serde_json::json;
use tokio::time::sleep;

use crate::support::{
    api_proxy::proxied_kubeconfig,
    ensemble::TestEnsemble,
    member_proxy::Mode,
    members::{Members, connector},
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    reader::{Reader, ensemble_name},
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

const CHILD_COUNT: usize = 4_000;

#[tokio::test(flavor = "multi_thread")]
async fn import_usage_and_restore_can_be_retried_after_disconnect() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    let (proxy, kubeconfig) = proxied_kubeconfig().await;
    let cluster = ClusterConfig {
        kubeconfig: Some(kubeconfig.path().into()),
        route: Route::PortForward,
        ..ensemble.cluster()
    };
    let mut config = config(&database.url(), vec![cluster]);
    config.backup = BackupConfig {
        folder: Some(folder.path().into()),
        every_hours: u16::MAX,
        ..BackupConfig::default()
    };
    let server = TestServer::start(config).await;
    server.sign_in().await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let proxy = Arc::new(proxy);
    let name = ensemble.name().to_string();
    let [admin, editor] =
        [api_client(&server, "admin", "*").await, api_client(&server, "editor", "*").await];
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    let reconnect = async || {
        proxy.set_mode(Mode::Forward);
        wait_until("there is a session", 180, async || {
            admin.get(&format!("/ensembles/{name}/znode?path=/")).await.0 == 200
        })
        .await;
        // An open session can recover before the polls do, but a new one needs a member that is
        // known to serve.
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
    };
    let interrupt_and_retry = async |secret: &str, arguments: &[&str]| {
        let shell = Shell::new(&server.url, secret);
        let proxy = proxy.clone();
        let (_, first_write) = client.check_and_watch_stat("/t").await.unwrap();
        tokio::spawn(async move {
            first_write.changed().await;
            proxy.set_mode(Mode::Cut);
        });
        let (code, output) = shell.run(arguments).await;
        assert!(
            code != 0 && client.list_children("/t").await.expect(&output).len() < CHILD_COUNT,
            "{code} {output}"
        );
        reconnect().await;
        let (code, output) = shell.run(arguments).await;
        assert_eq!(
            (code, client.list_children("/t").await.unwrap().len()),
            (0, CHILD_COUNT),
            "{output}"
        );
    };

    let paths: Vec<String> =
        ["/t".to_owned()].into_iter().chain((0..CHILD_COUNT).map(|n| format!("/t/{n}"))).collect();
    let file = folder.path().join("tree.jsonl");
    fs::write(
        &file,
        paths
            .iter()
            .map(|path| json!({"path": path, "text": "x".repeat(100)}).to_string() + "\n")
            .collect::<String>(),
    )
    .unwrap();
    reconnect().await;
    interrupt_and_retry(
        &editor.secret,
        &["znodes", "import", &name, file.to_str().unwrap(), "--reason", "CHG-1"],
    )
    .await;

    let usage_url = format!("/ensembles/{name}/znode/usage?path=/t");
    proxy.set_mode(Mode::Slow(Duration::from_millis(20)));
    let ((status, output), ()) = tokio::join!(admin.get(&usage_url), async {
        sleep(Duration::from_secs(1)).await;
        proxy.set_mode(Mode::Cut);
    });
    assert_eq!(status, 503, "{output}");
    reconnect().await;
    // On a busy machine the scan times out, and the response is marked as partial.
    let (status, usage) = admin.get(&usage_url).await;
    assert_eq!(
        (status, &usage["partial"]),
        (200, &json!(usage["total"]["znodes"] != CHILD_COUNT + 1)),
        "{usage}"
    );

    let backups_url = format!("/ensembles/{name}/backups");
    wait_until("a backup begins", 120, async || {
        admin.post(&backups_url, &json!({})).await.0 == 201
    })
    .await;
    wait_until("the backup is done", 120, async || {
        admin.get(&backups_url).await.1["items"][0]["state"] == "done"
    })
    .await;
    let created_at = admin.get(&backups_url).await.1["items"][0]["at"].take();
    let mut deletes = client.new_multi_writer();
    paths.iter().rev().for_each(|path| deletes.add_delete(path, None).unwrap());
    deletes.commit().await.unwrap();
    interrupt_and_retry(
        &admin.secret,
        &[
            "znodes",
            "restore",
            &name,
            &name,
            "--at",
            created_at.as_str().unwrap(),
            "--reason",
            "CHG-2",
        ],
    )
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn members_are_polled_through_port_forward() {
    let name = ensemble_name(Members::shared().await);
    let reader = Reader::start(Members::shared().await, Route::PortForward).await;
    let (status, _) = reader
        .wait_for_status(&name, "all serve", |status| {
            status.health == Health::Healthy && status.data_size.is_some()
        })
        .await;
    assert_eq!(
        status.members.iter().filter(|member| member.state == MemberState::Leader).count(),
        1
    );
    let result = reader.znode(&name, |query| query.path = "/zookeeper".into()).await;
    let page = result.unwrap();
    assert!(page.levels[1].children.iter().any(|child| child.name == "config"));
}
