//! Applies the embedded migrations, and keeps replicas of different schemas apart.
//!
//! # Invariants
//!
//! - Every connection names its release's schema in `application_name`, which each role can read
//!   of every other, and which PgBouncer passes on.
//! - A migration takes [`LOCK_KEY`], and only then looks for connections of an earlier schema. A
//!   replica's new connection waits for that lock, and only then reads the version. So either the
//!   migration sees the replica, or the replica sees the migration.

use std::{cmp::Ordering, collections::BTreeSet, time::Duration};

use sqlx::{
    Connection, Executor, PgConnection,
    migrate::{Migrate, MigrateError, Migrator},
};
use tokio::{sync::watch, time::sleep};

use crate::{Error, Result, Store, connect::KEEPALIVES, error::run_query};

static MIGRATIONS: Migrator = sqlx::migrate!("../../migrations");

/// The advisory lock that a migration holds. Releases must agree on it.
const LOCK_KEY: i64 = i64::from_be_bytes(*b"mng-schm");
/// How long a running replica may take to connect again, such as after a restart of Postgres.
const RECONNECT_TIME: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(250);

impl Store {
    /// Returns the version of the latest embedded migration.
    pub fn latest_known_migration() -> i64 {
        MIGRATIONS.iter().map(|migration| migration.version).max().unwrap_or_default()
    }

    /// Returns the version of the latest applied migration.
    pub async fn latest_applied_migration(&self) -> Result<Option<i64>> {
        run_query("read the newest migration", async {
            applied_version(&mut *self.pool.acquire().await?).await
        })
        .await
    }

    /// Checks that this release can use or migrate the schema, and returns its version, or 0 for an
    /// empty database. Changes nothing.
    pub async fn check_schema(&self) -> Result<i64> {
        let mut connection = self.connect().await?;
        let found = self.read_version(&mut connection).await?;
        if found > 0 {
            ensure_same_migrations(&mut connection).await.map_err(Error::Migrate)?;
        }
        run_query("close a connection", connection.close()).await?;
        Ok(found)
    }

    /// Applies pending migrations. Idempotent, and safe on several replicas at once.
    ///
    /// Fails with [`Error::EarlierReplicas`] or [`Error::NewerSchema`] before it changes anything.
    /// A current schema isn't touched, so Menagerie can run under a role that may not change it.
    pub async fn migrate(&self) -> Result<()> {
        // Outside the pool, because the lock must end with this call even if that is cancelled.
        let mut connection = self.connect().await?;
        let migrated = self.migrate_on(&mut connection).await;
        let closed = run_query("close a connection", connection.close()).await;
        migrated.and(closed)
    }

    async fn migrate_on(&self, connection: &mut PgConnection) -> Result<()> {
        let found = self.read_version(connection).await?;
        if found == Self::latest_known_migration() {
            return Ok(());
        }
        if found > 0 {
            ensure_no_earlier_replica(connection, found).await?;
            sleep(RECONNECT_TIME).await;
        }
        lock_for_migration(connection)
            .await
            .map_err(|source| Error::failed("lock the schema", source))?;
        let found = self.read_version(connection).await?;
        if found == Self::latest_known_migration() {
            return Ok(());
        }
        ensure_no_earlier_replica(connection, found).await?;
        // With `run`, the compiler can't prove that the future is `Send`.
        MIGRATIONS.run_direct(None, connection, false).await.map_err(Error::Migrate)
    }

    /// Returns the schema's version, or 0 for an empty database. Fails if it is a later release's.
    async fn read_version(&self, connection: &mut PgConnection) -> Result<i64> {
        let found = run_query("read the newest migration", applied_version(connection)).await?;
        let found = found.unwrap_or_default();
        if found > Self::latest_known_migration() {
            self.newer_schema.send_replace(Some(found));
            return Err(Error::newer_schema(found));
        }
        Ok(found)
    }

    /// Completes once this store has met the schema of a later release, with the reason to stop.
    pub async fn wait_for_newer_schema(&self) -> Error {
        let mut newer_schema = self.newer_schema.subscribe();
        // The store holds a sender, so the channel stays open.
        let found = newer_schema.wait_for(Option::is_some).await.map_or(None, |found| *found);
        Error::newer_schema(found.unwrap_or_default())
    }
}

/// Returns the `application_name` of this release's connections.
pub(crate) fn application_name() -> String {
    format!("menagerie schema {}", Store::latest_known_migration())
}

/// Returns whether a connection of this name belongs to a release with an earlier schema.
fn is_earlier_replica(name: &str) -> bool {
    // With `application_name_add_host`, PgBouncer appends the client's address.
    let name = name.split_once(" - ").map_or(name, |(name, _)| name);
    let Some(schema) = name.strip_prefix("menagerie schema ") else {
        // Releases up to schema 78 don't name theirs.
        return name == "menagerie";
    };
    schema.parse().is_ok_and(|schema: i64| schema < Store::latest_known_migration())
}

/// Holds a replica's new connection back until the schema is this release's, and reports a newer
/// one. The pool's timeout ends the wait, so meanwhile Postgres counts as unavailable.
pub(crate) async fn wait_for_own_schema(
    connection: &mut PgConnection,
    newer_schema: &watch::Sender<Option<i64>>,
) -> sqlx::Result<()> {
    loop {
        sqlx::query!("select pg_advisory_xact_lock_shared($1)", LOCK_KEY)
            .execute(&mut *connection)
            .await?;
        let found = applied_version(connection).await?.unwrap_or_default();
        match found.cmp(&Store::latest_known_migration()) {
            Ordering::Equal => return Ok(()),
            Ordering::Greater => {
                newer_schema.send_replace(Some(found));
            }
            Ordering::Less => {}
        }
        sleep(POLL_INTERVAL).await;
    }
}

/// Reads the version of the latest applied migration. That query is unchecked because sqlx owns the
/// table, which doesn't exist before the first migration.
async fn applied_version(connection: &mut PgConnection) -> sqlx::Result<Option<i64>> {
    let has_table =
        sqlx::query_scalar!(r#"select to_regclass('_sqlx_migrations') is not null as "is_there!""#)
            .fetch_one(&mut *connection)
            .await?;
    if !has_table {
        return Ok(None);
    }
    sqlx::query_scalar("select max(version) from _sqlx_migrations where success")
        .fetch_one(connection)
        .await
}

/// Fails as a migration would, if another build has applied a different file under the same number.
async fn ensure_same_migrations(connection: &mut PgConnection) -> Result<(), MigrateError> {
    for applied in connection.list_applied_migrations("_sqlx_migrations").await? {
        let known = MIGRATIONS.iter().find(|known| known.version == applied.version);
        if known.is_none_or(|known| known.checksum != applied.checksum) {
            return Err(MigrateError::VersionMismatch(applied.version));
        }
    }
    Ok(())
}

/// Waits for other migrations, and lifts the time limits for this one.
async fn lock_for_migration(connection: &mut PgConnection) -> sqlx::Result<()> {
    connection.execute("set statement_timeout = 0; set lock_timeout = 0").await?;
    connection.execute(KEEPALIVES).await?;
    sqlx::query!("select pg_advisory_lock($1)", LOCK_KEY).execute(connection).await?;
    Ok(())
}

async fn ensure_no_earlier_replica(connection: &mut PgConnection, found: i64) -> Result<()> {
    // Postgres hides the address of another role's connection, and a socket has none.
    let connections = sqlx::query!(
        r#"select application_name as "application!", usename::text as "role!",
             host(client_addr) as address
           from pg_stat_activity
           where datname = current_database() and application_name like 'menagerie%'
             and usename is not null"#
    );
    let connections =
        run_query("look for other replicas", connections.fetch_all(connection)).await?;
    let mut replicas = BTreeSet::new();
    for row in connections {
        if is_earlier_replica(&row.application) {
            let origin = row.address.map(|address| format!(" from {address}")).unwrap_or_default();
            replicas.insert(format!("`{}` as role {}{origin}", row.application, row.role));
        }
    }
    if replicas.is_empty() {
        return Ok(());
    }
    let known = Store::latest_known_migration();
    Err(Error::EarlierReplicas { found, known, replicas: Vec::from_iter(replicas) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn earlier_replica_is_recognized_by_its_application_name() {
        for (name, expected) in [
            ("menagerie", true),
            ("menagerie - 10.0.0.7:41234", true),
            ("menagerie schema 9", true),
            ("menagerie schema 9 - 10.0.0.7:41234", true),
            (&application_name(), false),
            ("menagerie schema 9000", false),
            ("menagerie schema dump", false),
            ("menagerie-backup", false),
            ("pg_dump", false),
        ] {
            assert_eq!(is_earlier_replica(name), expected, "{name}");
        }
    }
}
