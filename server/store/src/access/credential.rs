//! Credentials for ensembles. Their secrets are encrypted with a key that is not in the database.

use menagerie_model::{
    Timestamp,
    access::{Credential, CredentialId, Scheme, Scope, Verb},
};
use sqlx::types::Uuid;

use crate::{
    AuditIntent, Error, Result, Store, audit::append_done, error::run_query, sanitize_text,
};

/// A stored credential.
#[derive(Clone, Debug)]
pub struct EncryptedCredential {
    /// The fields that aren't secret.
    pub credential: Credential,
    /// The encrypted password, or `None` if it is stored elsewhere.
    pub password: Option<String>,
    /// `cluster/namespace/name/UID` of the ensembles that an administrator confirmed it for.
    pub confirmed_uids: Vec<String>,
    /// Ensembles created before this time count as confirmed. Set only on rows that an earlier
    /// release stored.
    pub confirmed_before: Option<Timestamp>,
}

impl Store {
    /// Lists the readable credentials, widest scope first.
    ///
    /// An unreadable row is recorded and skipped. An error would keep the cache stale, and with it
    /// removed credentials in use.
    pub async fn credentials(&self) -> Result<Vec<EncryptedCredential>> {
        let rows = sqlx::query!(
            "select id, cluster, namespace, ensemble, scheme, username, used_for, sealed,
               confirmed_uids, confirmed_before from zookeeper_credential
             order by cluster nulls first, namespace nulls first, ensemble nulls first, username,
               id"
        );
        let rows =
            run_query("read the credentials for ensembles", rows.fetch_all(&self.pool)).await?;
        let credentials = rows.into_iter().map(|row| {
            let scope = Scope::from_parts(row.cluster, row.namespace, row.ensemble)
                .map_err(|_| Error::unreadable("a scope", &row.username))?;
            let credential = Credential {
                id: CredentialId(row.id.to_string()),
                scope,
                scheme: row
                    .scheme
                    .parse::<Scheme>()
                    .map_err(|_| Error::unreadable("a scheme", &row.scheme))?,
                user: row.username,
                verb: row
                    .used_for
                    .parse::<Verb>()
                    .map_err(|_| Error::unreadable("a verb", &row.used_for))?,
            };
            Ok(EncryptedCredential {
                credential,
                password: row.sealed,
                confirmed_uids: row.confirmed_uids,
                confirmed_before: row.confirmed_before.map(Into::into),
            })
        });
        Ok(credentials
            .filter_map(|row| self.require_row("zookeeper_credential", row).ok())
            .collect())
    }

    /// Stores and audits a credential atomically. Replaces one with the same name and scope,
    /// including its password.
    pub async fn add_credential(
        &self,
        id: Uuid,
        new: &EncryptedCredential,
        intent: &AuditIntent,
    ) -> Result<()> {
        let [cluster, namespace, ensemble] = new.credential.scope.parts();
        run_query("save a credential", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "insert into zookeeper_credential (id, cluster, namespace, ensemble, scheme,
                   username, used_for, sealed, created_at,
                     confirmed_uids, confirmed_before)
                 values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, null)
                 on conflict on constraint zookeeper_credential_once do update
                 set id = excluded.id, used_for = excluded.used_for, sealed = excluded.sealed,
                   created_at = excluded.created_at,
                     confirmed_uids = excluded.confirmed_uids, confirmed_before = null",
                id,
                cluster,
                namespace,
                ensemble,
                new.credential.scheme.into_str(),
                sanitize_text(&new.credential.user, 200),
                new.credential.verb.into_str(),
                new.password,
                intent.at.to_datetime(),
                &new.confirmed_uids,
            );
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Confirms a credential for one more ensemble, with an audit entry.
    pub async fn confirm_credential(
        &self,
        id: Uuid,
        uid: &str,
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("confirm a credential", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "update zookeeper_credential
                 set confirmed_uids = array_append(array_remove(confirmed_uids, $2), $2)
                 where id = $1",
                id,
                uid,
            );
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Removes a credential, with an audit entry. Returns whether it existed.
    pub async fn remove_credential(&self, id: Uuid, intent: &AuditIntent) -> Result<bool> {
        run_query("remove a credential", async {
            let mut tx = self.begin().await?;
            let removed = sqlx::query!("delete from zookeeper_credential where id = $1", id)
                .execute(&mut *tx)
                .await?;
            if removed.rows_affected() == 0 {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await?;
            Ok(true)
        })
        .await
    }
}
