//! Grants temporary bindings, and removes and audits those that have expired.

use menagerie_model::{
    Timestamp,
    access::{RoleRequest, TemporaryBinding},
    audit::AuditAction,
    znodes::ZnodePath,
};
use serde_json::json;
use sqlx::{PgConnection, types::Uuid};

use super::{change::lock, parse_binding};
use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

/// The most bindings that one sweep removes, so that it holds the audit's lock briefly.
const SWEEP_BATCH: i64 = 100;

impl Store {
    /// Removes the bindings that expired by the time of `intent`, and audits each with a copy of
    /// it, once across all replicas.
    pub async fn sweep_temporary_bindings(&self, intent: &AuditIntent) -> Result<()> {
        let now = intent.at.to_datetime();
        run_query("remove expired role bindings", async {
            let any = sqlx::query_scalar!(
                r#"select exists(select from temporary_binding where expires_at <= $1) as "any!""#,
                now
            );
            if !any.fetch_one(&self.pool).await? {
                return Ok(());
            }
            let mut tx = self.begin().await?;
            lock(&mut tx).await?;
            let expired = sqlx::query!(
                "delete from temporary_binding b using account a
                 where a.id = b.account and b.id in (select id from temporary_binding
                   where expires_at <= $1 order by expires_at limit $2)
                 returning a.name, b.role, b.cluster, b.namespace, b.ensemble, b.path,
                   b.expires_at",
                now,
                SWEEP_BATCH,
            );
            let expired = expired.fetch_all(&mut *tx).await?;
            for row in expired {
                // An unreadable role expires too, and is audited without its scope.
                let binding = parse_binding(
                    row.role.clone(),
                    [row.cluster, row.namespace, row.ensemble],
                    row.path,
                );
                let scope = binding.ok().map(|binding| binding.scope);
                let expires_at = Timestamp::from(row.expires_at).rfc3339();
                let before = json!({
                    "account": row.name,
                    "role": row.role,
                    "scope": scope,
                    "expires_at": expires_at,
                });
                append_done(&mut tx, &intent.clone().with_change(Some(before), None)).await?;
            }
            tx.commit().await
        })
        .await
    }
}

/// Grants a requested role from the time of its approval, and audits that in the approver's name.
///
/// To avoid deadlocks, this comes before the transaction's other audit rows.
pub(crate) async fn grant_requested_role(
    tx: &mut PgConnection,
    account: Uuid,
    request: &RoleRequest,
    approval: &AuditIntent,
) -> sqlx::Result<()> {
    lock(tx).await?;
    let name = sqlx::query_scalar!("select name from account where id = $1", account)
        .fetch_one(&mut *tx)
        .await?;
    let granted = request.granted_at(approval.at);
    insert(tx, Uuid::now_v7(), account, &granted, approval.at).await?;
    let after = json!({
        "account": name,
        "role": request.role,
        "scope": request.scope,
        "expires_at": granted.expires_at.rfc3339(),
    });
    let intent = AuditIntent { action: AuditAction::BindRole, ensemble: None, ..approval.clone() };
    append_done(tx, &intent.with_change(None, Some(after))).await
}

/// Returns the number of inserted rows, which is zero if there is no such account.
pub(super) async fn insert(
    tx: &mut PgConnection,
    id: Uuid,
    account: Uuid,
    new: &TemporaryBinding,
    now: Timestamp,
) -> sqlx::Result<u64> {
    let [cluster, namespace, ensemble] = new.binding.scope.parts();
    let query = sqlx::query!(
        "insert into temporary_binding (id, account, role, cluster, namespace, ensemble, path,
           created_at, expires_at)
         select $1, id, $3, $4, $5, $6, $7, $8, $9 from account where id = $2",
        id,
        account,
        new.binding.role.into_str(),
        cluster,
        namespace,
        ensemble,
        new.binding.scope.path().map(ZnodePath::as_str),
        now.to_datetime(),
        new.expires_at.to_datetime(),
    );
    Ok(query.execute(tx).await?.rows_affected())
}
