//! Applies and audits each access change in one transaction. Changes are serialised, so that two
//! concurrent ones can't remove the last two administrators.
//!
//! # Invariants
//!
//! - One permanent administrator always remains.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use super::{AccessChange, ChangeOutcome, NewToken, control, temporary};
use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

impl Store {
    /// Applies a change and writes its audit rows. Any outcome other than `Done` rolls back.
    pub async fn change_access(
        &self,
        change: &AccessChange,
        intent: &AuditIntent,
        now: Timestamp,
    ) -> Result<ChangeOutcome> {
        run_query("change access", async {
            let mut tx = self.begin().await?;
            let outcome = apply_change(&mut tx, change, now).await?;
            if outcome == ChangeOutcome::Done {
                append_done(&mut tx, intent).await?;
                tx.commit().await?;
            }
            Ok(outcome)
        })
        .await
    }

    /// Creates a token, and binds its role to its account unless that has it already. A refused
    /// token binds nothing.
    pub async fn create_token_with_role(
        &self,
        token: NewToken,
        created: &AuditIntent,
        bound: &AuditIntent,
    ) -> Result<ChangeOutcome> {
        let bind = AccessChange::Bind {
            id: Uuid::now_v7(),
            account: token.account,
            binding: token.limit.clone(),
        };
        run_query("create a token", async {
            let mut tx = self.begin().await?;
            let outcome =
                apply_change(&mut tx, &AccessChange::CreateToken(token), created.at).await?;
            if outcome != ChangeOutcome::Done {
                return Ok(outcome);
            }
            if apply_change(&mut tx, &bind, bound.at).await? == ChangeOutcome::Done {
                append_done(&mut tx, bound).await?;
            }
            append_done(&mut tx, created).await?;
            tx.commit().await?;
            Ok(outcome)
        })
        .await
    }
}

/// Applies a change in the caller's transaction, which must audit it afterwards, or roll back
/// unless the outcome is `Done`.
pub(crate) async fn apply_change(
    tx: &mut PgConnection,
    change: &AccessChange,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    lock(tx).await?;
    let outcome = write(tx, change, now).await?;
    if outcome != ChangeOutcome::Done {
        return Ok(outcome);
    }
    if can_remove_admin(change) && !has_admin(tx).await? {
        return Ok(ChangeOutcome::LastAdmin);
    }
    control::record(tx, change).await?;
    Ok(ChangeOutcome::Done)
}

/// Waits for other access changes. To avoid deadlocks, this comes before any write that raises
/// `access_revision`, and before the audit.
pub(super) async fn lock(tx: &mut PgConnection) -> sqlx::Result<()> {
    sqlx::query!("lock table access_binding in share row exclusive mode")
        .execute(tx)
        .await
        .map(drop)
}

async fn write(
    tx: &mut PgConnection,
    change: &AccessChange,
    now: Timestamp,
) -> sqlx::Result<ChangeOutcome> {
    match change {
        AccessChange::AddAccount { id, name, kind, password_hash, binding, .. } => {
            let added =
                super::insert::account(tx, *id, name, *kind, password_hash.as_deref(), now).await?;
            match binding {
                Some(binding) if added == ChangeOutcome::Done => {
                    super::insert::binding(tx, Uuid::now_v7(), *id, binding, now).await
                }
                _ => Ok(added),
            }
        }
        AccessChange::SetPassword { account, password_hash, .. } => {
            let updated = sqlx::query!(
                "update account set password_hash = $2 where id = $1 and kind = 'person'",
                account,
                password_hash
            );
            let updated = updated.execute(&mut *tx).await?.rows_affected();
            end_sessions(tx, *account).await?;
            Ok(done_or_not_found(updated))
        }
        AccessChange::Disable { account } => {
            // A sign-out locks its session before `access_revision` too.
            end_sessions(tx, *account).await?;
            let disabled = sqlx::query!(
                "update account set disabled_at = $2 where id = $1 and disabled_at is null",
                account,
                now.to_datetime()
            );
            Ok(done_or_not_found(disabled.execute(tx).await?.rows_affected()))
        }
        AccessChange::Enable { account } => {
            let enabled = sqlx::query!(
                "update account set disabled_at = null where id = $1 and disabled_at is not null",
                account
            );
            Ok(done_or_not_found(enabled.execute(tx).await?.rows_affected()))
        }
        AccessChange::Bind { id, account, binding } => {
            super::insert::binding(tx, *id, *account, binding, now).await
        }
        AccessChange::BindTemporarily { id, account, temporary } => {
            temporary::insert(tx, *id, *account, temporary, now).await.map(done_or_not_found)
        }
        AccessChange::Unbind { id } => {
            let permanent = sqlx::query!("delete from access_binding where id = $1", id)
                .execute(&mut *tx)
                .await?;
            let temporary =
                sqlx::query!("delete from temporary_binding where id = $1", id).execute(tx).await?;
            Ok(done_or_not_found(permanent.rows_affected() + temporary.rows_affected()))
        }
        AccessChange::EndSession { account, key } => {
            let ended = sqlx::query!(
                "delete from web_session where id_hash = $1 and account = $2",
                &key[..],
                account
            );
            Ok(done_or_not_found(ended.execute(tx).await?.rows_affected()))
        }
        AccessChange::AddRule { id, group, binding } => {
            super::insert::rule(tx, *id, group, binding, now).await
        }
        AccessChange::SetRuleEnabled { id, is_enabled } => {
            let updated = sqlx::query!(
                "update group_rule set in_force = $2 where id = $1 and in_force <> $2",
                id,
                is_enabled
            );
            Ok(done_or_not_found(updated.execute(tx).await?.rows_affected()))
        }
        AccessChange::RemoveRule { id } => Ok(done_or_not_found(
            sqlx::query!("delete from group_rule where id = $1", id)
                .execute(tx)
                .await?
                .rows_affected(),
        )),
        AccessChange::CreateToken(token) => super::insert::token(tx, token, now).await,
        AccessChange::RevokeToken { id } => {
            let revoked = sqlx::query!(
                "update access_token set revoked_at = greatest($2, created_at)
                 where id = $1 and revoked_at is null and expires_at > $2",
                id,
                now.to_datetime()
            );
            Ok(done_or_not_found(revoked.execute(tx).await?.rows_affected()))
        }
    }
}

const fn done_or_not_found(rows: u64) -> ChangeOutcome {
    if rows == 1 { ChangeOutcome::Done } else { ChangeOutcome::NotFound }
}

const fn can_remove_admin(change: &AccessChange) -> bool {
    matches!(change, AccessChange::Disable { .. } | AccessChange::Unbind { .. })
}

async fn end_sessions(tx: &mut PgConnection, account: Uuid) -> sqlx::Result<()> {
    sqlx::query!("delete from web_session where account = $1", account).execute(tx).await.map(drop)
}

/// Returns whether an enabled global administrator with a password remains. OIDC users don't count,
/// because OIDC itself may be broken.
async fn has_admin(tx: &mut PgConnection) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"select exists(
             select 1 from access_binding b join account a on a.id = b.account
             where b.role = 'admin' and b.cluster is null and b.path is null
               and a.kind = 'person' and a.password_hash is not null and a.disabled_at is null
           ) as "any!""#
    )
    .fetch_one(tx)
    .await
}
