//! Accounts. This module receives passwords only as argon2id hashes.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query, sanitize_text};

/// A user account that has a password.
#[derive(Clone, Debug)]
pub struct Account {
    pub id: Uuid,
    /// The name in its original case. Lookups are case-insensitive.
    pub name: String,
    /// The argon2id hash as a PHC string.
    pub password_hash: String,
    /// A disabled account can't sign in and has no sessions.
    pub is_disabled: bool,
    /// Whether another account has set the password.
    pub has_issued_password: bool,
}

impl Store {
    /// Finds an account that has a password by its name, ignoring case.
    pub async fn find_account(&self, name: &str) -> Result<Option<Account>> {
        let row = sqlx::query!(
            r#"select id, name, password_hash as "password_hash!",
                 disabled_at is not null as "is_disabled!",
                      password_known_to is not null as "has_issued_password!"
               from account where lower(name) = lower($1) and password_hash is not null"#,
            sanitize_text(name.trim(), 100),
        );
        let row = run_query("read an account", row.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| Account {
            id: row.id,
            name: row.name,
            password_hash: row.password_hash,
            is_disabled: row.is_disabled,
            has_issued_password: row.has_issued_password,
        }))
    }

    /// Returns the password hash of an enabled account.
    pub async fn password_hash(&self, id: Uuid) -> Result<Option<String>> {
        let hash = sqlx::query_scalar!(
            "select password_hash from account where id = $1 and disabled_at is null",
            id
        );
        Ok(run_query("read an account", hash.fetch_optional(&self.pool)).await?.flatten())
    }

    /// Returns whether any account has a password. Service accounts and OIDC users don't count,
    /// because they may exist before the first administrator.
    pub async fn has_accounts(&self) -> Result<bool> {
        let query = sqlx::query_scalar!(
            r#"select exists(select 1 from account where password_hash is not null) as "any!""#
        );
        run_query("check for accounts", query.fetch_one(&self.pool)).await
    }

    /// Returns when the first account was created.
    pub async fn first_account_at(&self) -> Result<Option<Timestamp>> {
        let query = sqlx::query_scalar!("select min(created_at) from account");
        Ok(run_query("read the first account", query.fetch_one(&self.pool))
            .await?
            .map(Timestamp::from))
    }

    /// Creates the first administrator if no account has a password, and returns whether it did.
    /// Safe when several replicas start at once.
    pub async fn ensure_first_admin(
        &self,
        name: &str,
        password_hash: &str,
        now: Timestamp,
    ) -> Result<bool> {
        run_query("create the first administrator", async {
            let mut tx = self.begin().await?;
            let is_first = insert_first_admin(&mut tx, name, password_hash, now).await?;
            tx.commit().await?;
            Ok(is_first)
        })
        .await
    }

    /// Stores a setup link for creating the first administrator.
    pub async fn add_setup_link(
        &self,
        secret_hash: &[u8; 32],
        expires_at: Timestamp,
    ) -> Result<()> {
        let query = sqlx::query!(
            "insert into first_link (secret_hash, expires_at) values ($1, $2)",
            &secret_hash[..],
            expires_at.to_datetime()
        );
        run_query("store a setup link for the first administrator", query.execute(&self.pool))
            .await
            .map(drop)
    }

    /// Creates the first administrator from a setup link, with an audit entry. Returns false if the
    /// link is unknown or expired, or an administrator already exists.
    pub async fn redeem_setup_link(
        &self,
        secret_hash: &[u8; 32],
        password_hash: &str,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("create the first administrator from a setup link", async {
            let mut tx = self.begin().await?;
            let now = intent.at;
            let delete_links = sqlx::query!(
                "delete from first_link
                 where exists (select from first_link where secret_hash = $1 and expires_at > $2)",
                &secret_hash[..],
                now.to_datetime()
            );
            if delete_links.execute(&mut *tx).await?.rows_affected() == 0
                || !insert_first_admin(&mut tx, &intent.actor, password_hash, now).await?
            {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await?;
            Ok(true)
        })
        .await
    }

    /// Updates the accounts' last-seen time. Called once a minute per account, not on every
    /// request.
    pub async fn record_accounts_seen(&self, ids: &[Uuid], now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update account set seen_at = greatest(seen_at, $2) where id = any($1)",
            ids,
            now.to_datetime()
        );
        run_query("record account activity", query.execute(&self.pool)).await.map(drop)
    }
}

/// Inserts a global administrator unless an account with a password exists. As the only user, they
/// also get the editor role, because no other role allows changing data.
async fn insert_first_admin(
    tx: &mut PgConnection,
    name: &str,
    password_hash: &str,
    now: Timestamp,
) -> sqlx::Result<bool> {
    super::change::lock(tx).await?;
    let id = Uuid::now_v7();
    let query = sqlx::query!(
        "insert into account (id, name, kind, password_hash, created_at)
         select $1, $2, 'person', $3, $4
         where not exists (select 1 from account where password_hash is not null)",
        id,
        name.trim(),
        password_hash,
        now.to_datetime(),
    );
    let is_first = query.execute(&mut *tx).await?.rows_affected() == 1;
    if is_first {
        let bindings = sqlx::query!(
            "insert into access_binding (id, account, role, created_at)
             values ($1, $3, 'admin', $4), ($2, $3, 'editor', $4)",
            Uuid::now_v7(),
            Uuid::now_v7(),
            id,
            now.to_datetime(),
        );
        bindings.execute(tx).await?;
    }
    Ok(is_first)
}
