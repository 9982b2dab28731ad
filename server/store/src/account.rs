//! Accounts. Passwords arrive here as argon2id hashes and in no other form.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use super::{AuditIntent, Result, Store, audit::append_done, error::ask, storable};

/// An account of somebody who signs in, unless it is disabled.
#[derive(Clone, Debug)]
pub struct Account {
    /// Its id.
    pub id: Uuid,
    /// Its name as it was made; found in any case.
    pub name: String,
    /// PHC string of argon2id.
    pub password_hash: String,
    /// Whether it is disabled: then it may not sign in, and its sessions have ended.
    pub is_disabled: bool,
}

impl Store {
    /// The account of that name, in any case, if it signs in by a password.
    pub async fn find_account(&self, name: &str) -> Result<Option<Account>> {
        let row = sqlx::query!(
            r#"select id, name, password_hash as "password_hash!", disabled_at is not null as "is_disabled!"
               from account where lower(name) = lower($1) and password_hash is not null"#,
            storable(name.trim(), 100),
        );
        let row = ask("read an account", row.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| Account { id: row.id, name: row.name, password_hash: row.password_hash, is_disabled: row.is_disabled }))
    }

    /// The hash that an account's own password is compared with.
    pub async fn password_hash(&self, id: Uuid) -> Result<Option<String>> {
        let hash = sqlx::query_scalar!("select password_hash from account where id = $1 and disabled_at is null", id);
        Ok(ask("read an account", hash.fetch_optional(&self.pool)).await?.flatten())
    }

    /// Whether anybody signs in by a password. Nobody else counts: a program may have its token, and somebody may have come by the company's sign-in, before
    /// there is an administrator.
    pub async fn has_accounts(&self) -> Result<bool> {
        let any = sqlx::query_scalar!(r#"select exists(select 1 from account where password_hash is not null) as "any!""#);
        ask("look for accounts", any.fetch_one(&self.pool)).await
    }

    /// Makes the first administrator where nobody has an account, even when several replicas start at once. Answers whether it did.
    pub async fn ensure_first_admin(&self, name: &str, password_hash: &str, now: Timestamp) -> Result<bool> {
        ask("make the first administrator", async {
            let mut tx = self.begin().await?;
            let is_first = insert_first(&mut tx, name, password_hash, now).await?;
            tx.commit().await?;
            Ok(is_first)
        })
        .await
    }

    /// Keeps a link by which the first administrator can be made.
    pub async fn offer_first(&self, secret_hash: &[u8; 32], expires_at: Timestamp) -> Result<()> {
        let offered =
            sqlx::query!("insert into first_link (secret_hash, expires_at) values ($1, $2)", &secret_hash[..], expires_at.to_datetime());
        ask("offer a link for the first administrator", offered.execute(&self.pool)).await.map(drop)
    }

    /// Makes the first administrator by such a link, and records it. Answers whether it did: the link may have ended, or somebody was faster.
    pub async fn take_first(&self, secret_hash: &[u8; 32], password_hash: &str, intent: &AuditIntent) -> Result<bool> {
        ask("make the first administrator by a link", async {
            let (mut tx, now) = (self.begin().await?, intent.at);
            let taken = sqlx::query!(
                "delete from first_link where exists (select from first_link where secret_hash = $1 and expires_at > $2)",
                &secret_hash[..],
                now.to_datetime()
            );
            if taken.execute(&mut *tx).await?.rows_affected() == 0 || !insert_first(&mut tx, &intent.actor, password_hash, now).await? {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await?;
            Ok(true)
        })
        .await
    }

    /// Notes that accounts made a request: once a minute and account, not at every request.
    pub async fn note_seen(&self, ids: &[Uuid], now: Timestamp) -> Result<()> {
        let noted = sqlx::query!("update account set seen_at = greatest(seen_at, $2) where id = any($1)", ids, now.to_datetime());
        ask("note who was seen", noted.execute(&self.pool)).await.map(drop)
    }
}

/// An administrator of everything, where nobody has an account. They begin alone, so they may change data, too: no other role gives that by itself.
async fn insert_first(tx: &mut PgConnection, name: &str, password_hash: &str, now: Timestamp) -> sqlx::Result<bool> {
    sqlx::query!("lock table account in share row exclusive mode").execute(&mut *tx).await?;
    let id = Uuid::now_v7();
    let made = sqlx::query!(
        "insert into account (id, name, kind, password_hash, created_at)
         select $1, $2, 'person', $3, $4 where not exists (select 1 from account where password_hash is not null)",
        id,
        name.trim(),
        password_hash,
        now.to_datetime(),
    );
    let is_first = made.execute(&mut *tx).await?.rows_affected() == 1;
    if is_first {
        let bindings = sqlx::query!(
            "insert into access_binding (id, account, role, created_at) values ($1, $3, 'admin', $4), ($2, $3, 'editor', $4)",
            Uuid::now_v7(),
            Uuid::now_v7(),
            id,
            now.to_datetime(),
        );
        bindings.execute(tx).await?;
    }
    Ok(is_first)
}
