//! Tracks who else can act as an account, because they may know its password or one of its tokens.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use super::{AccessChange, NewToken};
use crate::{Result, Store, error::run_query};

impl Store {
    /// Returns the IDs and names of the other accounts that control this one, directly or through
    /// further accounts, sorted by name.
    ///
    /// Disabled accounts count, because their holders still know the secrets.
    pub async fn controllers(&self, account: Uuid, now: Timestamp) -> Result<Vec<(Uuid, String)>> {
        let rows = sqlx::query!(
            r#"with recursive controller (id) as (
                   select $1::uuid
                   union
                   select secret.known_to from controller c, lateral (
                       select password_known_to as known_to from account where id = c.id
                       union all
                       select known_to from access_token where account = c.id and revoked_at is null
                         and expires_at > $2
                   ) secret
               )
               select a.id as "id!", a.name as "name!" from controller join account a using (id)
               where a.id <> $1 order by lower(a.name)"#,
            account,
            now.to_datetime(),
        );
        let rows = run_query("read who controls an account", rows.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| (row.id, row.name)).collect())
    }

    /// Returns whether `approver` is disqualified because `requester` once issued its password or a
    /// token, directly or through further accounts. A later change of the password proves nothing,
    /// because the issuer may have made it.
    ///
    /// Secrets from before `filed_at` count only while an independent global administrator could
    /// approve instead. Otherwise no local account could approve a request of the first
    /// administrator, from whom they all descend.
    ///
    /// Of the requester's `controllers`, only later secrets count: one administrator usually sets
    /// up both a team's CI and its approvers.
    pub async fn may_have_kept_control(
        &self,
        requester: Uuid,
        controllers: &[Uuid],
        approver: Uuid,
        filed_at: Timestamp,
    ) -> Result<bool> {
        let query = sqlx::query_scalar!(
            r#"with recursive secret as (
                   select issuer, account, issued_at from issued_password
                   union all
                   select known_to, account, created_at from access_token where known_to is not null
               ), reached (id, is_from_requester, is_after_filing) as (
                   select id, id = $4::uuid, false
                   from unnest(array_append($1::uuid[], $4::uuid)) as id
                   union
                   select s.account, r.is_from_requester, r.is_after_filing or s.issued_at > $3
                   from reached r join secret s on s.issuer = r.id
               ), independent_admin as (
                   select a.id from account a join account_grant g on g.account = a.id
                   where a.kind = 'person' and a.disabled_at is null and a.id <> all($1)
                     and a.id not in (select id from reached
                       where is_from_requester or is_after_filing)
                     and g.role = 'admin' and g.cluster is null and g.path is null
                       and g.expires_at is null
               )
               select exists (
                   select from reached
                   where id = $2
                     and (is_after_filing
                       or (is_from_requester and exists (select from independent_admin)))
               ) as "is_disqualified!""#,
            controllers,
            approver,
            filed_at.to_datetime(),
            requester,
        );
        run_query("read who issued an account's secrets", query.fetch_one(&self.pool)).await
    }
}

/// Records who knows the secret that a change has stored, if it has stored one.
pub(super) async fn record(tx: &mut PgConnection, change: &AccessChange) -> sqlx::Result<()> {
    match change {
        AccessChange::AddAccount {
            id: account,
            password_hash: Some(_),
            created_by: Some(set_by),
            ..
        }
        | AccessChange::SetPassword { account, set_by: Some(set_by), .. } => {
            let update = sqlx::query!(
                "update account
                 set password_known_to = (select id from account where id = $2 and id <> $1)
                 where id = $1",
                account,
                set_by,
            );
            update.execute(tx).await.map(drop)
        }
        // Whoever knows the owner's password may be the one signed in, and would keep the token
        // after that password has changed.
        AccessChange::CreateToken(NewToken { id, issued_by: Some(issued_by), .. }) => {
            let update = sqlx::query!(
                "update access_token t set known_to = case when issuer.id = t.account
                   then issuer.password_known_to else issuer.id end
                 from account issuer where t.id = $1 and issuer.id = $2",
                id,
                issued_by,
            );
            update.execute(tx).await.map(drop)
        }
        _ => Ok(()),
    }
}
