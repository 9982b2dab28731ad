//! Lists tokens for the access page, and records their last use.

use std::collections::BTreeMap;

use menagerie_model::{
    Timestamp,
    access::{AccountId, Binding, TokenId, TokenRow},
};
use sqlx::types::Uuid;

use super::{parse_binding, role_table};
use crate::{Result, Store, error::run_query, sanitize_text};

/// The maximum number of tokens to list. A longer list wouldn't be useful.
const MAX_LISTED: i64 = 200;
/// How long an expired or revoked token stays listed.
const LIST_ENDED_FOR_MS: i64 = 30 * 86_400_000;

/// The permanent roles of a user who signs in through OIDC and has a valid token.
#[derive(Clone, Debug)]
pub struct GroupMember {
    pub account: Uuid,
    /// The time from which the validity of the groups counts.
    pub confirmed_at: Timestamp,
    /// Whether that is the time of the upgrade that made groups expire, because the user hasn't
    /// signed in since.
    pub is_absent_since_upgrade: bool,
    pub own_roles: Vec<Binding>,
    pub group_roles: Vec<Binding>,
}

impl Store {
    /// Lists the tokens of one account or of all accounts, newest first.
    pub async fn list_tokens(
        &self,
        account: Option<Uuid>,
        now: Timestamp,
    ) -> Result<Vec<TokenRow>> {
        let rows = sqlx::query!(
            "select t.id, t.name, t.hint, t.account, a.name as account_name, t.role, t.cluster,
               t.namespace, t.ensemble, t.path, t.created_at, t.expires_at, t.revoked_at,
               t.last_used_at, t.last_used_origin
             from access_token t join account a on a.id = t.account
             where ($1::uuid is null or t.account = $1)
               and coalesce(t.revoked_at, t.expires_at) > $2
             order by t.created_at desc limit $3",
            account,
            now.plus_ms(-LIST_ENDED_FOR_MS).to_datetime(),
            MAX_LISTED,
        );
        let rows = run_query("read the tokens", rows.fetch_all(&self.pool)).await?;
        let tokens = rows.into_iter().map(|row| {
            let limit =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            Ok(TokenRow {
                id: TokenId(row.id.to_string()),
                name: row.name,
                hint: row.hint,
                account: AccountId(row.account.to_string()),
                account_name: row.account_name,
                limit: self.unreadable.check("access_token", row.id, limit)?,
                created_at: row.created_at.into(),
                expires_at: row.expires_at.into(),
                revoked_at: row.revoked_at.map(Timestamp::from),
                last_used_at: row.last_used_at.map(Timestamp::from),
                last_used_origin: row.last_used_origin,
                group_roles_end_at: None,
            })
        });
        tokens.collect()
    }

    /// Lists one or all of the OIDC users who have a valid token. Leaves out roles that can't be
    /// read, which grant nothing.
    pub async fn group_members_with_tokens(
        &self,
        account: Option<Uuid>,
        now: Timestamp,
    ) -> Result<Vec<GroupMember>> {
        let rows = sqlx::query!(
            r#"select i.account, i.seen_at, i.upgraded_at, g.id as "id!", g.group_name,
                 g.role as "role!", g.cluster, g.namespace, g.ensemble,
                      g.path
               from identity i join account_grant g on g.account = i.account
                 and g.expires_at is null
               where ($1::uuid is null or i.account = $1)
                 and exists (select from access_token t
                   where t.account = i.account and t.revoked_at is null and t.expires_at > $2)"#,
            account,
            now.to_datetime(),
        );
        let mut members = BTreeMap::new();
        for row in run_query("read the roles of token owners", rows.fetch_all(&self.pool)).await? {
            let upgraded_at = row.upgraded_at.filter(|upgraded_at| *upgraded_at > row.seen_at);
            let member = members.entry(row.account).or_insert_with(|| GroupMember {
                account: row.account,
                confirmed_at: upgraded_at.unwrap_or(row.seen_at).into(),
                is_absent_since_upgrade: upgraded_at.is_some(),
                own_roles: Vec::new(),
                group_roles: Vec::new(),
            });
            let binding =
                parse_binding(row.role, [row.cluster, row.namespace, row.ensemble], row.path);
            let Ok(binding) = self.unreadable.check(
                role_table(row.group_name.as_deref(), false),
                row.id,
                binding,
            ) else {
                continue;
            };
            let roles = if row.group_name.is_some() {
                &mut member.group_roles
            } else {
                &mut member.own_roles
            };
            roles.push(binding);
        }
        Ok(members.into_values().collect())
    }

    /// Returns a token's account and name.
    pub async fn find_token(&self, id: Uuid) -> Result<Option<(Uuid, String)>> {
        let row = sqlx::query!("select account, name from access_token where id = $1", id);
        Ok(run_query("read a token", row.fetch_optional(&self.pool))
            .await?
            .map(|row| (row.account, row.name)))
    }

    /// Lists the enabled service accounts, sorted by name.
    pub async fn service_accounts(&self) -> Result<Vec<(AccountId, String)>> {
        let rows = sqlx::query!(
            "select id, name from account where kind = 'service' and disabled_at is null
             order by lower(name) limit 500"
        );
        let rows = run_query("read the service accounts", rows.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| (AccountId(row.id.to_string()), row.name)).collect())
    }

    pub async fn record_token_use(&self, id: Uuid, origin: &str, at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update access_token
             set last_used_at = greatest(last_used_at, $2), last_used_origin = $3 where id = $1",
            id,
            at.to_datetime(),
            sanitize_text(origin, 100),
        );
        run_query("record a token's use", query.execute(&self.pool)).await.map(drop)
    }
}
