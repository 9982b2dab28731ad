//! Backups and restores say what they lack, and good backups outlive bad ones.

use serde_json::Value;
use tempfile::TempDir;

use super::*;
use crate::support::{kazoo::kazoo, people::Program};

/// An ensemble that is backed up only on request, keeping one backup.
struct Source {
    ensemble: TestEnsemble,
    panel: TestPanel,
    admin: Program,
    folder: TempDir,
    _database: TestDatabase,
}

impl Source {
    async fn with(tree: &[&str], shape: &Shape) -> Self {
        let (database, folder) = (TestDatabase::new().await, tempfile::tempdir().unwrap());
        let ensemble = TestEnsemble::shaped(&test_cluster(), 1, shape).await;
        let mut config = config(&database.url(), vec![test_cluster()]);
        let ensembles = vec![ensemble.name().to_string().parse().unwrap()];
        config.backup =
            BackupConfig { folder: Some(folder.path().into()), keep: 1, every_hours: u16::MAX, ensembles, ..BackupConfig::default() };
        let panel = TestPanel::start(config).await;
        panel.sign_in().await;
        serves(&panel.panel.services, &ensemble.name()).await;
        kazoo(&ensemble.client_address().await, "/", tree).await;
        let admin = program(&panel, "admin", "*").await;
        Self { ensemble, panel, admin, folder, _database: database }
    }

    fn address(&self) -> String {
        format!("/ensembles/{}/backups", self.ensemble.name())
    }

    async fn backups(&self) -> Vec<Value> {
        self.admin.get(&self.address()).await.1["items"].as_array().unwrap().clone()
    }

    async fn back_up(&self) -> Value {
        until("one begins", 120, async || self.admin.post(&self.address(), &json!({})).await.0 == 201).await;
        until("it ends", 120, async || self.backups().await[0]["state"] != "running").await;
        self.backups().await.remove(0)
    }

    async fn command(&self, verb: &str, arguments: &[&str]) -> (i32, String) {
        let name = self.ensemble.name().to_string();
        Shell::new(&self.panel.url, &self.admin.secret).says(&[&["znodes", verb, &name], arguments].concat()).await
    }

    async fn page(&self) -> String {
        self.panel.get(&self.address()).await.text().await.unwrap()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_backups_do_not_push_out_the_last_one_with_data() {
    let source = Source::with(&["for n in range(9): zk.create(f'/app/{n}', makepath=True)"], &Shape::default()).await;
    let good = source.back_up().await;
    kazoo(&source.ensemble.client_address().await, "/", &["zk.delete('/app', recursive=True)"]).await;
    for _ in 0..3 {
        assert_eq!(source.back_up().await["znodes"], 1);
    }
    until("the old empty ones are gone", 60, async || source.backups().await.len() == 2).await;
    let kept = source.backups().await.remove(1);
    assert_eq!([&kept["at"], &kept["znodes"], &kept["precedesDrop"]], [&good["at"], &json!(11), &json!(true)]);
    assert_eq!(fs::read_dir(source.folder.path().join(source.ensemble.name().to_string())).unwrap().count(), 2);
}
