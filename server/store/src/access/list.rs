//! Lists accounts with their bindings for the access page.

use std::collections::HashMap;

use menagerie_model::{
    Timestamp,
    access::{AccountId, AccountRow, BindingId, BindingRow},
};
use sqlx::types::{Uuid, time::OffsetDateTime};

use super::{parse_binding, role_table};
use crate::{Error, Result, Store, error::run_query, sanitize_text};

const PAGE_SIZE: i64 = 50;

struct ListedAccount {
    id: Uuid,
    name: String,
    kind: String,
    disabled_at: Option<OffsetDateTime>,
    seen_at: Option<OffsetDateTime>,
    sessions: i64,
    tokens: i64,
}

impl Store {
    /// Returns a page of the accounts whose name contains `search`, sorted by name, then the number
    /// of matches and the page number.
    pub async fn list_accounts(
        &self,
        search: &str,
        page: &str,
        now: Timestamp,
    ) -> Result<(Vec<AccountRow>, u32, u32)> {
        let search = sanitize_text(&search.trim().to_lowercase(), 100);
        let count = sqlx::query_scalar!(
            r#"select count(*) as "count!" from account where position($1 in lower(name)) > 0"#,
            search
        );
        let matched = run_query("count the accounts", count.fetch_one(&self.pool)).await?;
        let last_page = ((matched + PAGE_SIZE - 1) / PAGE_SIZE).max(1);
        let page = page.trim().parse::<i64>().unwrap_or(1).clamp(1, last_page);
        let rows = sqlx::query_as!(
            ListedAccount,
            r#"select id, name, kind, disabled_at, seen_at,
                      (select count(*) from web_session s
                        where s.account = a.id and s.expires_at > $4) as "sessions!",
                      (select count(*) from access_token t
                        where t.account = a.id and t.revoked_at is null
                          and t.expires_at > $4) as "tokens!"
               from account a where position($1 in lower(name)) > 0 order by lower(name)
               limit $2 offset $3"#,
            search,
            PAGE_SIZE,
            (page - 1) * PAGE_SIZE,
            now.to_datetime(),
        );
        let rows = run_query("read a page of accounts", rows.fetch_all(&self.pool)).await?;
        Ok((self.with_bindings(rows, now).await?, matched as u32, page as u32))
    }

    /// Returns the first account names in alphabetical order.
    pub async fn account_names(&self, limit: i64) -> Result<Vec<String>> {
        let query =
            sqlx::query_scalar!("select name from account order by lower(name) limit $1", limit);
        run_query("list the account names", query.fetch_all(&self.pool)).await
    }

    /// Returns an account with its bindings.
    pub async fn account_row(&self, id: Uuid, now: Timestamp) -> Result<Option<AccountRow>> {
        let row = sqlx::query_as!(
            ListedAccount,
            r#"select id, name, kind, disabled_at, seen_at,
                      (select count(*) from web_session s
                        where s.account = a.id and s.expires_at > $2) as "sessions!",
                      (select count(*) from access_token t
                        where t.account = a.id and t.revoked_at is null
                          and t.expires_at > $2) as "tokens!"
               from account a where id = $1"#,
            id,
            now.to_datetime(),
        );
        let row = run_query("read an account", row.fetch_optional(&self.pool)).await?;
        Ok(self.with_bindings(row.into_iter().collect(), now).await?.pop())
    }

    /// Returns an account's name and whether it is disabled. Unlike [`Self::account_row`], this
    /// works if its roles can't be read.
    pub async fn account_status(&self, id: Uuid) -> Result<Option<(String, bool)>> {
        let row = sqlx::query!("select name, disabled_at from account where id = $1", id);
        Ok(run_query("read an account", row.fetch_optional(&self.pool))
            .await?
            .map(|row| (row.name, row.disabled_at.is_some())))
    }

    /// Returns a binding and the ID of its account.
    pub async fn find_binding(
        &self,
        id: Uuid,
    ) -> Result<Option<(Uuid, menagerie_model::access::Binding)>> {
        let row = sqlx::query!(
            r#"select account as "account!", role as "role!", cluster, namespace, ensemble, path,
                 expires_at
               from account_grant where id = $1 and group_name is null"#,
            id
        );
        let row = run_query("read a role binding", row.fetch_optional(&self.pool)).await?;
        let Some(row) = row else { return Ok(None) };
        let binding = parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
        Ok(Some((
            row.account,
            self.unreadable.check(role_table(None, row.expires_at.is_some()), id, binding)?,
        )))
    }

    async fn with_bindings(
        &self,
        rows: Vec<ListedAccount>,
        now: Timestamp,
    ) -> Result<Vec<AccountRow>> {
        let ids: Vec<Uuid> = rows.iter().map(|row| row.id).collect();
        let bindings = sqlx::query!(
            r#"select id as "id!", account as "account!", group_name, role as "role!", cluster,
                 namespace, ensemble, path, expires_at
               from account_grant
               where account = any($1) and (expires_at is null or expires_at > $2)
               order by group_name nulls first, id"#,
            &ids,
            now.to_datetime(),
        );
        let mut by_account: HashMap<Uuid, Vec<BindingRow>> = HashMap::new();
        for row in run_query("read role bindings", bindings.fetch_all(&self.pool)).await? {
            let binding =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            by_account.entry(row.account).or_default().push(BindingRow {
                id: BindingId(row.id.to_string()),
                binding: self.unreadable.check(
                    role_table(row.group_name.as_deref(), row.expires_at.is_some()),
                    row.id,
                    binding,
                )?,
                group: row.group_name,
                expires_at: row.expires_at.map(Timestamp::from),
                removable: false,
            });
        }
        let to_account_row = |row: ListedAccount| {
            Ok::<_, Error>(AccountRow {
                bindings: by_account.remove(&row.id).unwrap_or_default(),
                id: AccountId(row.id.to_string()),
                name: row.name,
                kind: self.account_kind(row.id, &row.kind)?,
                disabled_at: row.disabled_at.map(Timestamp::from),
                seen_at: row.seen_at.map(Timestamp::from),
                sessions: row.sessions as u32,
                tokens: row.tokens as u32,
            })
        };
        rows.into_iter().map(to_account_row).collect()
    }
}
