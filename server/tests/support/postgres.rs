//! A database per test, dropped afterwards. It belongs to an ordinary role, as in production.

use std::{
    process::{Command, Stdio},
    str::FromStr,
};

use menagerie_store::Store;
use secrecy::SecretString;
use sha2::{Digest, Sha256};
use sqlx::{
    Connection, Executor, PgConnection,
    postgres::{PgConnectOptions, PgPool},
};

use super::environment;

/// The role that `end2end/local/postgres.sh` creates.
const OWNER: &str = "menagerie";
const SUPERUSER: &str = "postgres";

/// A database for one test.
pub struct TestDatabase {
    name: String,
    server: String,
    /// The store under test.
    pub store: Store,
    /// A superuser pool, for tests that bypass the store to inspect or corrupt data.
    pub pool: PgPool,
}

impl TestDatabase {
    /// Creates an empty database with all migrations applied.
    pub async fn new() -> Self {
        let mut admin = connect().await;
        let template = migrated_template(&mut admin).await;
        Self::from_template(&mut admin, &template).await
    }

    /// Creates a database with no migrations applied.
    pub async fn without_schema() -> Self {
        Self::from_template(&mut connect().await, "template1").await
    }

    /// Creates a database with the migrations up to this one.
    pub async fn at_schema(version: i64) -> Self {
        let database = Self::without_schema().await;
        let owner = PgPool::connect(&database.url()).await.unwrap();
        sqlx::migrate!("../migrations").run_to(version, &owner).await.unwrap();
        owner.close().await;
        database
    }

    /// Creates a database from a dump in `end2end/released`, without migrating it.
    pub async fn released(dump: &str) -> Self {
        let database = Self::without_schema().await;
        let mut gunzip = Command::new("gunzip")
            .arg("-c")
            .arg(environment::repository("end2end/released").join(dump))
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let restored = environment::program("psql")
            .args(["-q", "-v", "ON_ERROR_STOP=1", &database.url()])
            .stdin(gunzip.stdout.take().unwrap())
            .stdout(Stdio::null())
            .status()
            .unwrap();
        assert!(restored.success() && gunzip.wait().unwrap().success());
        database
    }

    async fn from_template(admin: &mut PgConnection, template: &str) -> Self {
        let server = environment::database_url().to_owned();
        let name = format!("menagerie_test_{}", uuid::Uuid::now_v7().simple());
        admin
            .execute(sqlx::AssertSqlSafe(format!(
                "create database {name} template {template} strategy file_copy"
            )))
            .await
            .expect("the database is created");
        let url = with_database(&server, &name);
        let store = Store::connect_lazy(&SecretString::from(url.clone())).unwrap();
        let pool = PgPool::connect_lazy_with(
            PgConnectOptions::from_str(&with_role(SUPERUSER, &url)).unwrap(),
        );
        Self { name, server, store, pool }
    }

    /// Returns the URL that connects as the database's owner.
    pub fn url(&self) -> String {
        with_database(&self.server, &self.name)
    }

    pub fn url_for_role(&self, role: &str) -> String {
        with_role(role, &self.url())
    }
}

impl Drop for TestDatabase {
    fn drop(&mut self) {
        let server = self.server.clone();
        let name = self.name.clone();
        // Use a separate thread and runtime, because the test's runtime may be shutting down.
        let thread = std::thread::spawn(move || {
            let runtime =
                tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            runtime.block_on(async {
                let mut admin = PgConnection::connect(&with_role(SUPERUSER, &server)).await?;
                admin
                    .execute(sqlx::AssertSqlSafe(format!("drop database {name} with (force)")))
                    .await
            })
        });
        if !matches!(thread.join(), Ok(Ok(_))) {
            eprintln!("could not drop the test's database {}", self.name);
        }
    }
}

/// Opens a connection with an `application_name`. Every release up to commit c78db390 uses
/// `menagerie`.
pub async fn connect_as_application(url: &str, name: &str) -> PgConnection {
    let options = PgConnectOptions::from_str(url).unwrap().application_name(name);
    let mut connection = PgConnection::connect_with(&options).await.unwrap();
    // PgBouncer passes the name on with the first query.
    connection.execute("select").await.unwrap();
    connection
}

async fn connect() -> PgConnection {
    PgConnection::connect(environment::database_url()).await.expect("Postgres is reachable")
}

/// Returns the name of a database that has all migrations and no connections. The first caller
/// creates it.
async fn migrated_template(admin: &mut PgConnection) -> String {
    let migrations = sqlx::migrate!("../migrations");
    let digest = migrations
        .iter()
        .fold(Sha256::new(), |digest, migration| digest.chain_update(&migration.checksum))
        .finalize();
    let template = format!("menagerie_template_{}", hex::encode(&digest[..8]));
    let _lock = environment::lock("database-template").await;
    let existing = sqlx::query("select from pg_database where datname = $1")
        .bind(&template)
        .fetch_optional(&mut *admin)
        .await
        .unwrap();
    if existing.is_none() {
        // Migrate under another name, so that the template never exists half-migrated.
        let draft = TestDatabase::without_schema().await;
        draft.store.migrate().await.expect("the migrations run on an empty database");
        // Otherwise each copy would set the hint bits of its catalogs again.
        draft.pool.execute("vacuum freeze").await.unwrap();
        draft.pool.close().await;
        let disconnect = "select pg_terminate_backend(pid, 60000) from pg_stat_activity where \
            datname = $1 and usename = current_user";
        sqlx::query(disconnect).bind(&draft.name).execute(&mut *admin).await.unwrap();
        admin
            .execute(sqlx::AssertSqlSafe(format!(
                "create database {template} template {} strategy file_copy",
                draft.name
            )))
            .await
            .unwrap();
    }
    template
}

/// Replaces the role in a database URL.
fn with_role(role: &str, url: &str) -> String {
    url.replace(&format!("user={OWNER}"), &format!("user={role}"))
}

/// Replaces the database name in a URL.
fn with_database(server: &str, name: &str) -> String {
    let (head, query) = server
        .split_once('?')
        .map_or((server, String::new()), |(head, query)| (head, format!("?{query}")));
    let slash = head.rfind('/').expect("a database URL has a path");
    format!("{}/{name}{query}", &head[..slash])
}
