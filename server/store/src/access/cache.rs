//! Loads the access cache from Postgres.

use std::collections::HashMap;

use menagerie_core::context::{AccessCache, AccountEntry, TokenEntry};
use menagerie_model::{Timestamp, access::TemporaryBinding};
use sqlx::types::Uuid;

use super::{parse_binding, role_table};
use crate::{Result, Store, error::run_query};

impl Store {
    /// Returns the access revision, which increases with every change to permissions.
    pub async fn access_revision(&self) -> Result<i64> {
        let revision = sqlx::query_scalar!("select revision from access_revision");
        run_query("read the access revision", revision.fetch_one(&self.pool)).await
    }

    /// Loads all enabled accounts with their bindings, and all active tokens. The revision is read
    /// first, so a concurrent change causes another load.
    ///
    /// Unreadable rows are skipped and so grant nothing. An error would keep the previous cache in
    /// use, including everything revoked since.
    pub async fn load_access_cache(&self, now: Timestamp) -> Result<AccessCache> {
        let revision = self.access_revision().await?;
        let mut accounts = self.load_enabled_accounts().await?;
        let bindings = sqlx::query!(
            r#"select id as "id!", account as "account!", group_name, role as "role!", cluster,
                 namespace, ensemble, path, expires_at
               from account_grant order by id"#
        );
        for row in run_query("read the role bindings", bindings.fetch_all(&self.pool)).await? {
            let Some(account) = accounts.get_mut(&row.account) else { continue };
            let table = role_table(row.group_name.as_deref(), row.expires_at.is_some());
            let binding =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            let Ok(binding) = self.unreadable.check(table, row.id, binding) else { continue };
            match row.expires_at {
                Some(expires_at) => account
                    .temporary
                    .push(TemporaryBinding { binding, expires_at: expires_at.into() }),
                None => account.bindings.push(binding),
            }
        }
        Ok(AccessCache { revision, accounts, tokens: self.load_active_tokens(now).await? })
    }

    async fn load_enabled_accounts(&self) -> Result<HashMap<Uuid, AccountEntry>> {
        let rows = sqlx::query!("select id, name, kind from account where disabled_at is null");
        let rows = run_query("read the accounts", rows.fetch_all(&self.pool)).await?;
        let readable = rows.into_iter().filter_map(|row| {
            let kind = self.account_kind(row.id, &row.kind).ok()?;
            Some((
                row.id,
                AccountEntry { name: row.name, kind, bindings: Vec::new(), temporary: Vec::new() },
            ))
        });
        Ok(readable.collect())
    }

    async fn load_active_tokens(&self, now: Timestamp) -> Result<HashMap<[u8; 32], TokenEntry>> {
        let rows = sqlx::query!(
            "select id, account, name, hint, secret_hash, role, cluster, namespace,
               ensemble, path, expires_at
             from access_token where revoked_at is null and expires_at > $1",
            now.to_datetime(),
        );
        let mut tokens = HashMap::new();
        for row in run_query("read the tokens", rows.fetch_all(&self.pool)).await? {
            let limit =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            let Ok(limit) = self.unreadable.check("access_token", row.id, limit) else { continue };
            let Ok(key) = self.unreadable.check(
                "access_token",
                row.id,
                <[u8; 32]>::try_from(row.secret_hash.as_slice()),
            ) else {
                continue;
            };
            let entry = TokenEntry {
                id: row.id,
                label: format!("{} {}…", row.name, row.hint),
                account: row.account,
                limit,
                expires_at: row.expires_at.into(),
            };
            tokens.insert(key, entry);
        }
        Ok(tokens)
    }
}
