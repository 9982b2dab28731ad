//! Clusters that were added in the console. Their tokens are encrypted with a key that is not in
//! the database.

use menagerie_model::clusters::{ClusterConnection, MAX_CLUSTERS};
use sqlx::{PgConnection, PgExecutor};

use super::{AuditIntent, Result, Store, audit::append_done, error::run_query};

/// The key of the advisory lock. Only this file takes it.
const LOCK_KEY: i64 = 0x434c_5553_5445_5253;

/// A stored cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredConnection {
    pub connection: ClusterConnection,
    pub encrypted_token: String,
}

/// Why a change to a stored cluster wasn't made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectionConflict {
    /// The row isn't what the caller read.
    Changed,
    /// An open operation or an approved request would lose its cluster.
    InUse,
    TooMany,
}

impl Store {
    /// Lists the clusters by name.
    pub async fn cluster_connections(&self) -> Result<Vec<StoredConnection>> {
        run_query("read the added clusters", list(&self.pool)).await
    }

    /// Adds, changes or removes the cluster called `name`, with its audit row. `None` stands for no
    /// row.
    pub async fn replace_cluster_connection(
        &self,
        name: &str,
        before: Option<&StoredConnection>,
        after: Option<&StoredConnection>,
        intent: &AuditIntent,
    ) -> Result<Result<(), ConnectionConflict>> {
        run_query("change a cluster", async {
            let mut tx = self.begin().await?;
            sqlx::query!("select pg_advisory_xact_lock($1)", LOCK_KEY).execute(&mut *tx).await?;
            let all = list(&mut *tx).await?;
            if all.iter().find(|stored| stored.connection.name == name) != before {
                return Ok(Err(ConnectionConflict::Changed));
            }
            if before.is_none() && all.len() >= usize::from(MAX_CLUSTERS) {
                return Ok(Err(ConnectionConflict::TooMany));
            }
            let loses_target = before.is_some_and(|before| {
                after.is_none_or(|after| !after.connection.has_same_target(&before.connection))
            });
            if loses_target && is_in_use(&mut tx, name).await? {
                return Ok(Err(ConnectionConflict::InUse));
            }
            sqlx::query!("delete from cluster_connection where name = $1", name)
                .execute(&mut *tx)
                .await?;
            if let Some(StoredConnection { connection, encrypted_token }) = after {
                let insert = sqlx::query!(
                    "insert into cluster_connection (name, server, certificate_authority, namespace,
                       encrypted_token) values ($1, $2, $3, $4, $5)",
                    name,
                    connection.server,
                    connection.certificate_authority,
                    connection.namespace,
                    encrypted_token,
                );
                insert.execute(&mut *tx).await?;
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await.map(Ok)
        })
        .await
    }
}

async fn list(db: impl PgExecutor<'_>) -> sqlx::Result<Vec<StoredConnection>> {
    let query = sqlx::query!(
        "select name, server, certificate_authority, namespace, encrypted_token
         from cluster_connection order by name"
    );
    let stored = query.fetch_all(db).await?.into_iter().map(|row| StoredConnection {
        connection: ClusterConnection {
            name: row.name,
            server: row.server,
            certificate_authority: row.certificate_authority,
            namespace: row.namespace,
        },
        encrypted_token: row.encrypted_token,
    });
    Ok(stored.collect())
}

/// A started request is still due while a direct or bulk change runs. A bulk change may span
/// clusters.
async fn is_in_use(tx: &mut PgConnection, name: &str) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        r#"select exists (select from operation
             where cluster = $1 and state in ('queued', 'running', 'paused'))
               or exists (select from change_request,
                 unnest(array_append(bulk_ensembles, scope)) as target
                          where due_at is not null and state in ('approved', 'started')
                            and split_part(target, '/', 1) = $1) as "is_in_use!""#,
        name,
    );
    query.fetch_one(tx).await
}
