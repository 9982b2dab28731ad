//! A server that stores backups in a folder, with one ZooKeeper server by address.

use std::{io::Read, path::PathBuf};

use flate2::read::GzDecoder;
use menagerie_core::config::{BackupConfig, Config};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{
    machines::{Machines, allow, save_address},
    operations::wait_until,
    postgres::TestDatabase,
    test_server::{TestServer, config},
    users::{ApiClient, api_client},
};

/// The ensemble of [`Fixture::machine`].
pub const SOURCE: &str = "by_address/vm/zk";

pub struct Fixture {
    pub server: TestServer,
    pub admin: ApiClient,
    pub machine: Machines,
    pub database: TestDatabase,
    /// Has the store, and room for a test's own files.
    pub folder: TempDir,
}

impl Fixture {
    pub async fn start(change: impl FnOnce(&mut Config)) -> Self {
        let (database, machine) = tokio::join!(TestDatabase::new(), Machines::start("3.9.7", 1));
        let folder = tempfile::tempdir().unwrap();
        let mut config = config(&database.url(), Vec::new());
        config.backup =
            BackupConfig { folder: Some(folder.path().join("store")), ..BackupConfig::default() };
        change(&mut config);
        let server = TestServer::start(config).await;
        server.sign_in().await;
        let fixture = Self {
            admin: api_client(&server, "admin", "*").await,
            server,
            machine,
            database,
            folder,
        };
        fixture.add("zk", &fixture.machine).await;
        fixture
    }

    pub fn store(&self) -> PathBuf {
        self.folder.path().join("store")
    }

    /// Adds `by_address/vm/NAME`, and waits until it serves.
    pub async fn add(&self, name: &str, machine: &Machines) -> String {
        allow(&self.admin, &machine.subnet()).await;
        let (status, saved) =
            save_address(&self.admin, name, &json!({"connectString": machine.connect_string()}))
                .await;
        assert_eq!(status, 200, "{saved}");
        let name = format!("by_address/vm/{name}");
        wait_until("the ensemble serves", 120, async || {
            self.admin.get(&format!("/ensembles/{name}")).await.1["health"] == "serves"
        })
        .await;
        name
    }

    pub async fn newest_backup(&self, name: &str) -> Value {
        self.admin.get(&format!("/ensembles/{name}/backups")).await.1["items"][0].clone()
    }

    pub async fn back_up(&self, name: &str) {
        wait_until("a backup begins", 60, async || {
            self.admin.post(&format!("/ensembles/{name}/backups"), &json!({})).await.0 == 201
        })
        .await;
        self.wait_for_backup(name).await;
    }

    pub async fn wait_for_backup(&self, name: &str) {
        wait_until(&format!("{name} has a backup"), 120, async || {
            self.newest_backup(name).await["state"] == "done"
        })
        .await;
    }

    pub async fn execute(&self, sql: &'static str) {
        sqlx::query(sql).execute(&self.database.pool).await.unwrap();
    }
}

/// Downloads an ensemble's newest portable backup, and unpacks it.
pub async fn download(client: &ApiClient, name: &str) -> String {
    let response =
        client.request("GET", &format!("/ensembles/{name}/backup")).send().await.unwrap();
    assert_eq!(response.status(), 200);
    let mut text = String::new();
    GzDecoder::new(&response.bytes().await.unwrap()[..]).read_to_string(&mut text).unwrap();
    text
}
