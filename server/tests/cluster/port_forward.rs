//! Reaching members through the API server's port-forward.

use std::{fs, sync::Arc, time::Duration};

use menagerie_core::config::{BackupConfig, ClusterConfig, Route};
use menagerie_model::{Health, MemberState};
use serde_json::json;
use tokio::time::sleep;

use crate::support::{
    api_wire::wired_kubeconfig,
    ensemble::TestEnsemble,
    member_wire::Mode,
    members::{Members, connector},
    operations::{serves, until},
    panel::{TestPanel, config, test_cluster},
    people::program,
    postgres::TestDatabase,
    reader::{Reader, name_of},
    shell::Shell,
};

const CHILDREN: usize = 4_000;

#[tokio::test(flavor = "multi_thread")]
async fn import_usage_and_restore_can_be_retried_after_disconnect() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (database, folder, (wire, kubeconfig)) = (TestDatabase::new().await, tempfile::tempdir().unwrap(), wired_kubeconfig().await);
    let cluster = ClusterConfig { kubeconfig: Some(kubeconfig.path().into()), route: Route::PortForward, ..ensemble.cluster() };
    let mut config = config(&database.url(), vec![cluster]);
    config.backup = BackupConfig { folder: Some(folder.path().into()), every_hours: u16::MAX, ..BackupConfig::default() };
    let panel = TestPanel::start(config).await;
    panel.sign_in().await;
    serves(&panel.panel.services, &ensemble.name()).await;
    let (wire, name) = (Arc::new(wire), ensemble.name().to_string());
    let [admin, editor] = [program(&panel, "admin", "*").await, program(&panel, "editor", "*").await];
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    let mended = async || {
        wire.becomes(Mode::Whole);
        until("there is a session", 180, async || admin.get(&format!("/ensembles/{name}/znode?path=/")).await.0 == 200).await;
    };
    let cut_and_repeated = async |secret: &str, arguments: &[&str]| {
        let (shell, wire, (_, first)) = (Shell::new(&panel.url, secret), wire.clone(), client.check_and_watch_stat("/t").await.unwrap());
        tokio::spawn(async move {
            first.changed().await;
            wire.becomes(Mode::Cut);
        });
        let (code, said) = shell.says(arguments).await;
        assert!(code != 0 && client.list_children("/t").await.expect(&said).len() < CHILDREN, "{code} {said}");
        mended().await;
        let (code, said) = shell.says(arguments).await;
        assert_eq!((code, client.list_children("/t").await.unwrap().len()), (0, CHILDREN), "{said}");
    };

    let paths: Vec<String> = ["/t".to_owned()].into_iter().chain((0..CHILDREN).map(|n| format!("/t/{n}"))).collect();
    let file = folder.path().join("tree.jsonl");
    fs::write(&file, paths.iter().map(|path| json!({"path": path, "text": "x".repeat(100)}).to_string() + "\n").collect::<String>())
        .unwrap();
    mended().await;
    cut_and_repeated(&editor.secret, &["znodes", "import", &name, file.to_str().unwrap(), "--reason", "CHG-1"]).await;

    let usage = format!("/ensembles/{name}/znode/usage?path=/t");
    wire.becomes(Mode::Slow(Duration::from_millis(20)));
    let ((status, said), ()) = tokio::join!(admin.get(&usage), async {
        sleep(Duration::from_secs(1)).await;
        wire.becomes(Mode::Cut);
    });
    assert_eq!(status, 503, "{said}");
    mended().await;
    // On a busy machine the scan times out, and the response is marked as partial.
    let (status, measured) = admin.get(&usage).await;
    assert_eq!((status, &measured["partial"]), (200, &json!(measured["total"]["znodes"] != CHILDREN + 1)), "{measured}");

    let backups = format!("/ensembles/{name}/backups");
    until("a backup begins", 120, async || admin.post(&backups, &json!({})).await.0 == 201).await;
    until("the backup is done", 120, async || admin.get(&backups).await.1["items"][0]["state"] == "done").await;
    let made = admin.get(&backups).await.1["items"][0]["at"].take();
    let mut deletes = client.new_multi_writer();
    paths.iter().rev().for_each(|path| deletes.add_delete(path, None).unwrap());
    deletes.commit().await.unwrap();
    cut_and_repeated(&admin.secret, &["znodes", "restore", &name, &name, "--at", made.as_str().unwrap(), "--reason", "CHG-2"]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn members_are_polled_through_port_forward() {
    let name = name_of(Members::shared().await);
    let reader = Reader::start(Route::PortForward).await;
    let (status, _) = reader.until(&name, "all serve", |status| status.health == Health::Serves && status.data_size.is_some()).await;
    assert_eq!(status.members.iter().filter(|member| member.state == MemberState::Leader).count(), 1);
    let read = reader.znode(&name, |query| query.path = "/zookeeper".into()).await;
    let page = read.unwrap();
    assert!(page.levels[1].children.iter().any(|child| child.name == "config"));
}
