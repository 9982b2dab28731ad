//! Tenants, and the changes to them that a replica has yet to finish.
//!
//! A change is recorded with its audit row first. One replica at a time then claims the tenant, and
//! the outcome closes that row.

mod sharing;

use menagerie_model::{
    EnsembleName, Timestamp, Uid,
    self_service::capacity::{CapacityClaim, CeilingExceeded},
    tenants::{Tenant, TenantBlocker, TenantFailure, TenantQuota},
    znodes::ZnodePath,
};
use sqlx::PgConnection;
use uuid::Uuid;

pub use self::sharing::StoredSharing;
use super::{
    AuditIntent, AuditOutcome, Error, Result, Store,
    audit::{append_intent, append_outcome},
    error::run_query,
    self_service::capacity,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredTenant {
    pub tenant: Tenant,
    /// Whether its creation takes over the znodes that are at its chroot.
    pub adopts: bool,
    /// Whether a deletion deletes those znodes, and whether it has saved them.
    pub owns_znodes: bool,
    pub is_saved: bool,
    /// The audit row of the unfinished change.
    pub open_change: Option<i64>,
    /// The end of a replica's claim, or of the pause after a failure.
    pub claimed_until: Option<Timestamp>,
}

pub struct NewTenant<'a> {
    pub name: &'a EnsembleName,
    pub uid: &'a Uid,
    pub host_uid: &'a Uid,
    pub chroot: &'a ZnodePath,
    pub quota: TenantQuota,
    pub adopts: bool,
    /// The spare logins by their number, lowest first.
    pub users: &'a [(u32, String)],
    pub capacity: Option<&'a CapacityClaim>,
}

#[derive(Debug)]
pub enum TenantRefusal {
    Blocked(TenantBlocker),
    Ceiling(CeilingExceeded),
}

#[derive(Clone, Copy, Debug)]
pub enum TenantUpdate {
    Resize(TenantQuota),
    Delete {
        keeps_znodes: bool,
    },
    /// Writes again what the tenant should have.
    Refresh,
}

impl Store {
    /// Lists the tenants by name: all, or the one with this UID.
    ///
    /// Fails if one is unreadable. Its login would otherwise count as unused, and be removed.
    pub async fn tenants(&self, uid: Option<&Uid>) -> Result<Vec<StoredTenant>> {
        let query = sqlx::query!(
            "select t.*, host.namespace as host_namespace, host.name as host_name
             from tenant t join shared_ensemble host on host.uid = t.host_uid
             where $1::text is null or t.uid = $1 order by t.cluster, t.namespace, t.name",
            uid.map(Uid::as_str),
        );
        let mut tenants = Vec::new();
        for row in run_query("read the tenants", query.fetch_all(&self.pool)).await? {
            let (Ok(chroot), Ok(stage), Ok(failure)) = (
                ZnodePath::parse(&row.chroot),
                row.stage.parse(),
                row.failure.as_deref().map(str::parse).transpose(),
            ) else {
                return Err(Error::Unreadable { what: "a tenant", value: row.uid });
            };
            let tenant = Tenant {
                host: EnsembleName::new(&row.cluster, row.host_namespace, row.host_name),
                name: EnsembleName::new(row.cluster, row.namespace, row.name),
                uid: row.uid.into(),
                host_uid: row.host_uid.into(),
                chroot,
                user: row.sasl_user,
                quota: to_quota(row.quota_znodes, row.quota_bytes),
                stage,
                failure,
                created_at: row.created_at.into(),
            };
            tenants.push(StoredTenant {
                tenant,
                adopts: row.adopts,
                owns_znodes: row.owns_znodes,
                is_saved: row.is_saved,
                open_change: row.open_change,
                claimed_until: row.claimed_until.map(Into::into),
            });
        }
        Ok(tenants)
    }

    /// Records a tenant with the first unused login, and begins its creation.
    pub async fn create_tenant(
        &self,
        new: &NewTenant<'_>,
        intent: &AuditIntent,
    ) -> Result<Result<(), TenantRefusal>> {
        run_query("record a tenant", async {
            let blocked = |blocker| Ok(Err(TenantRefusal::Blocked(blocker)));
            let mut tx = self.begin().await?;
            let host_uid = new.host_uid.as_str();
            let next = sqlx::query_scalar!(
                "select next_login from shared_ensemble where uid = $1 for update",
                host_uid
            )
            .fetch_one(&mut *tx)
            .await?;
            let Some((number, user)) =
                new.users.iter().find(|(number, _)| *number >= next.cast_unsigned())
            else {
                return blocked(TenantBlocker::NoSpareLogin);
            };
            let overlap = sqlx::query!(
                "select uid from tenant
                 where host_uid = $1
                   and (starts_with(chroot || '/', $2 || '/')
                     or starts_with($2 || '/', chroot || '/'))",
                host_uid,
                new.chroot.as_str(),
            );
            if overlap.fetch_optional(&mut *tx).await?.is_some() {
                return blocked(TenantBlocker::PathTaken);
            }
            if let Some(claim) = new.capacity
                && let Err(exceeded) = capacity::lock_and_admit(&mut tx, claim).await?
            {
                return Ok(Err(TenantRefusal::Ceiling(exceeded)));
            }
            let insert = sqlx::query!(
                "insert into tenant (uid, cluster, namespace, name, host_uid, chroot, sasl_user,
                   quota_znodes, quota_bytes, stage, adopts, created_at)
                 values ($1, $2, $3, $4, $5, $6, $7, $8, $9, 'creating', $10, $11)
                 on conflict do nothing",
                new.uid.as_str(),
                new.name.cluster,
                new.name.namespace,
                new.name.name,
                host_uid,
                new.chroot.as_str(),
                user,
                new.quota.znodes.cast_signed(),
                new.quota.bytes.cast_signed(),
                new.adopts,
                intent.at.to_datetime(),
            );
            if insert.execute(&mut *tx).await?.rows_affected() == 0 {
                return blocked(TenantBlocker::NameTaken);
            }
            sqlx::query!(
                "update shared_ensemble set next_login = $2 where uid = $1",
                host_uid,
                number.cast_signed() + 1
            )
            .execute(&mut *tx)
            .await?;
            open_change(&mut tx, new.uid, intent).await?;
            tx.commit().await.map(Ok)
        })
        .await
    }

    /// Begins a change, which replaces an unfinished one. Returns `false` if the tenant's stage
    /// doesn't allow it.
    pub async fn update_tenant(
        &self,
        uid: &Uid,
        update: TenantUpdate,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("change a tenant", async {
            let mut tx = self.begin().await?;
            let replaced = match update {
                TenantUpdate::Resize(quota) => {
                    sqlx::query_scalar!(
                        "update tenant set quota_znodes = $2, quota_bytes = $3
                         where uid = $1 and stage = 'ready' returning open_change",
                        uid.as_str(),
                        quota.znodes.cast_signed(),
                        quota.bytes.cast_signed(),
                    )
                    .fetch_optional(&mut *tx)
                    .await?
                }
                TenantUpdate::Delete { keeps_znodes } => {
                    sqlx::query_scalar!(
                        "update tenant set stage = 'deleting', owns_znodes = owns_znodes and not $2
                         where uid = $1 returning open_change",
                        uid.as_str(),
                        keeps_znodes,
                    )
                    .fetch_optional(&mut *tx)
                    .await?
                }
                TenantUpdate::Refresh => {
                    sqlx::query_scalar!(
                        "select open_change from tenant where uid = $1 and \
                         open_change is null for update",
                        uid.as_str()
                    )
                    .fetch_optional(&mut *tx)
                    .await?
                }
            };
            let Some(replaced) = replaced else { return Ok(false) };
            if let Some(number) = replaced {
                append_outcome(&mut tx, number, &AuditOutcome::failed(intent.at, "aborted"))
                    .await?;
            }
            open_change(&mut tx, uid, intent).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Claims a tenant that has an unfinished change. Returns `None` if another replica has it, or
    /// a failure's pause lasts.
    pub async fn claim_tenant(
        &self,
        uid: &Uid,
        claim: Uuid,
        now: Timestamp,
        until: Timestamp,
    ) -> Result<Option<StoredTenant>> {
        let query = sqlx::query!(
            "update tenant set claim = $2, claimed_until = $4
             where uid = $1 and open_change is not null
               and (claimed_until is null or claimed_until <= $3)",
            uid.as_str(),
            claim,
            now.to_datetime(),
            until.to_datetime(),
        );
        if run_query("claim a tenant", query.execute(&self.pool)).await?.rows_affected() == 0 {
            return Ok(None);
        }
        Ok(self.tenants(Some(uid)).await?.pop())
    }

    /// Extends a claim. Returns `false` if it has been taken over, or the change has been replaced.
    pub async fn renew_tenant_claim(
        &self,
        claim: Uuid,
        change: i64,
        until: Timestamp,
    ) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant set claimed_until = $3 where claim = $1 and open_change = $2",
            claim,
            change,
            until.to_datetime()
        );
        Ok(run_query("renew the claim of a tenant", query.execute(&self.pool))
            .await?
            .rows_affected()
            > 0)
    }

    /// Notes that a creation has made the znodes the tenant's, or that a deletion has saved them.
    /// Returns `false` as a renewal does.
    pub async fn advance_tenant(&self, claim: Uuid, change: i64) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant set owns_znodes = true, is_saved = stage = 'deleting'
             where claim = $1 and open_change = $2",
            claim,
            change,
        );
        Ok(run_query("save the progress of a tenant", query.execute(&self.pool))
            .await?
            .rows_affected()
            > 0)
    }

    /// Ends a claim whose change isn't finished. A change that has replaced it gets neither the
    /// failure nor the pause.
    pub async fn release_tenant(
        &self,
        claim: Uuid,
        change: i64,
        failure: Option<TenantFailure>,
        retry_at: Timestamp,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update tenant set claim = null, failure = case when open_change = $2 then $3 end,
                               claimed_until = case when open_change = $2 then $4::timestamptz end
             where claim = $1",
            claim,
            change,
            failure.map(<&str>::from),
            retry_at.to_datetime(),
        );
        run_query("release a tenant", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Ends a change with its audit row, and removes a deleted tenant. Returns `false` as a renewal
    /// does.
    pub async fn finish_tenant_change(
        &self,
        claim: Uuid,
        change: i64,
        now: Timestamp,
    ) -> Result<bool> {
        run_query("finish the change of a tenant", async {
            let mut tx = self.begin().await?;
            let delete = sqlx::query!(
                "delete from tenant where claim = $1 and open_change = $2 and stage = 'deleting'",
                claim,
                change
            );
            let update = sqlx::query!(
                "update tenant
                 set stage = 'ready', open_change = null, failure = null, claim = null,
                   claimed_until = null
                 where claim = $1 and open_change = $2",
                claim,
                change,
            );
            if delete.execute(&mut *tx).await?.rows_affected()
                + update.execute(&mut *tx).await?.rows_affected()
                == 0
            {
                return Ok(false);
            }
            append_outcome(&mut tx, change, &AuditOutcome::done(now)).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }
}

/// Audits a change, and makes it the tenant's open one. That ends the pause after a failure, but
/// not a replica's claim.
async fn open_change(tx: &mut PgConnection, uid: &Uid, intent: &AuditIntent) -> sqlx::Result<()> {
    let number = append_intent(tx, intent).await?;
    let update = sqlx::query!(
        "update tenant
         set open_change = $2, failure = null, claimed_until = case when claim is not null
           then claimed_until end where uid = $1",
        uid.as_str(),
        number,
    );
    update.execute(tx).await.map(drop)
}

const fn to_quota(znodes: i64, bytes: i64) -> TenantQuota {
    TenantQuota { znodes: znodes.cast_unsigned(), bytes: bytes.cast_unsigned() }
}
