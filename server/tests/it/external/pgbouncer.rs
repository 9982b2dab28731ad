//! Postgres behind PgBouncer.

use std::{
    fs::Permissions, net::SocketAddr, os::unix::fs::PermissionsExt, process::Child, str::FromStr,
};

use menagerie_store::{Error, Store};
use secrecy::SecretString;
use sqlx::{Connection, postgres::PgConnectOptions};
use tempfile::TempDir;

use crate::support::{
    environment::program_path,
    operations::wait_until,
    postgres::{TestDatabase, connect_as_application},
    process::{free_address, unprivileged, wait_until_listening},
    test_server::{TestServer, config},
};

/// Debian's PgBouncer, running in front of the test Postgres. It is killed when dropped.
struct Pooler {
    child: Child,
    address: SocketAddr,
    database: String,
    _folder: TempDir,
}

impl Pooler {
    /// Starts PgBouncer for this database, in `session` or `transaction` mode.
    async fn start(url: &str, mode: &str) -> Self {
        let options = PgConnectOptions::from_str(url).unwrap();
        let folder = tempfile::tempdir().unwrap();
        let address = free_address();
        let socket = options.get_socket().unwrap().display().to_string();
        let database = options.get_database().unwrap().to_owned();
        let file = folder.path().join("pgbouncer.ini");
        let text = format!(
            "[databases]\n{database} = host={socket} user=menagerie\n[pgbouncer]\nlisten_addr = \
             127.0.0.1\nlisten_port = {}\nunix_socket_dir =\nauth_type = any\npool_mode = {mode}\n\
             ignore_startup_parameters = extra_float_digits\n",
            address.port()
        );
        std::fs::write(&file, text).unwrap();
        // PgBouncer refuses to run as root, so another user must be able to read its configuration.
        std::fs::set_permissions(folder.path(), Permissions::from_mode(0o755)).unwrap();
        let child = unprivileged(&program_path("pgbouncer").canonicalize().unwrap())
            .arg("--quiet")
            .arg(&file)
            .spawn()
            .unwrap();
        let started = Self { child, address, database, _folder: folder };
        wait_until_listening(address).await;
        started
    }

    /// Returns the URL of the database through the pooler.
    fn url(&self) -> String {
        format!("postgres://menagerie@{}/{}", self.address, self.database)
    }
}

impl Drop for Pooler {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PgBouncer: `make test-external`"]
async fn pgbouncer_requires_session_pooling() {
    let database = TestDatabase::without_schema().await;
    let session_pooler = Pooler::start(&database.url(), "session").await;
    let server = TestServer::start(config(&session_pooler.url(), vec![])).await;
    server.sign_in().await;
    let transaction_pooler = Pooler::start(&database.url(), "transaction").await;
    let error = Store::connect_lazy(&SecretString::from(transaction_pooler.url()))
        .unwrap()
        .check_connection()
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("`pool_mode = session`"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PgBouncer: `make test-external`"]
async fn earlier_replica_behind_pgbouncer_blocks_a_migration_until_it_leaves() {
    let database = TestDatabase::at_schema(72).await;
    // Separate poolers, so that the migration doesn't take over the replica's idle connection.
    let earlier_pooler = Pooler::start(&database.url(), "session").await;
    let pooler = Pooler::start(&database.url(), "session").await;
    let earlier = connect_as_application(&earlier_pooler.url(), "menagerie").await;
    let store = Store::connect_lazy(&SecretString::from(pooler.url())).unwrap();

    let error = store.migrate().await.unwrap_err();
    assert!(matches!(error, Error::EarlierReplicas { .. }), "{error}");

    earlier.close().await.unwrap();
    wait_until("the migration runs", 5, async || store.migrate().await.is_ok()).await;
    // The pooler keeps the migration's connection, but not its lock.
    TestServer::start(config(&database.url(), vec![])).await;
}
