//! Tenants, and how far their changes have got.
//!
//! A change is recorded with its operation. Only the engine that holds that operation writes its
//! progress.

mod sharing;

use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid,
    error::AppError,
    self_service::capacity::CapacityClaim,
    tenants::{Tenant, TenantBlocker, TenantFailure, TenantQuota},
    znodes::ZnodePath,
};
use sqlx::{PgConnection, Postgres, postgres::PgArguments, query::Query};
use uuid::Uuid;

pub use self::sharing::StoredSharing;
use super::{
    AuditOutcome, BeginError, Error, Leaseholder, Result, Store,
    audit::append_outcome,
    error::run_query,
    operations::{Written, is_held, parse_uuid, refused},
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
    /// The operation of the unfinished change.
    pub operation: Option<OperationId>,
    /// Whether that change needs a new operation, as after a restore or an upgrade.
    pub is_interrupted: bool,
}

/// What the beginning of an operation writes to its tenant.
#[derive(Clone, Debug)]
pub enum TenantWrite {
    Create(Box<NewTenant>),
    Update(Uid, TenantUpdate),
}

#[derive(Clone, Debug)]
pub struct NewTenant {
    pub name: EnsembleName,
    pub uid: Uid,
    pub host_uid: Uid,
    pub chroot: ZnodePath,
    pub quota: TenantQuota,
    pub adopts: bool,
    /// The spare logins by their number, lowest first.
    pub users: Vec<(u32, String)>,
    pub capacity: Option<CapacityClaim>,
}

#[derive(Clone, Copy, Debug)]
pub enum TenantUpdate {
    Resize(TenantQuota),
    Delete {
        keeps_znodes: bool,
    },
    /// Writes again what the tenant should have.
    Refresh,
    /// Continues an interrupted change.
    Resume,
}

impl Store {
    /// Lists the tenants by name: all, or the one with this UID.
    ///
    /// Fails if one is unreadable. Its login would otherwise count as unused, and be removed.
    pub async fn tenants(&self, uid: Option<&Uid>) -> Result<Vec<StoredTenant>> {
        let query = sqlx::query!(
            r#"select t.*, host.namespace as host_namespace, host.name as host_name,
                 (t.earlier_change is not null or exists (
                   select from operation o where o.id = t.operation and o.state = 'failed'
                 )) as "is_interrupted!"
               from tenant t join shared_ensemble host on host.uid = t.host_uid
               where $1::text is null or t.uid = $1 order by t.cluster, t.namespace, t.name"#,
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
                operation: row.operation.map(|id| OperationId(id.to_string())),
                is_interrupted: row.is_interrupted,
            });
        }
        Ok(tenants)
    }

    /// Notes that a creation has made the znodes the tenant's, or that a deletion has saved them.
    ///
    /// Like the writes below, returns `false` if the engine no longer holds the tenant's operation.
    pub async fn advance_tenant(&self, lease: &Leaseholder) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant set owns_znodes = true, is_saved = stage = 'deleting'
             where operation = $1",
            parse_uuid(&lease.operation),
        );
        self.write_tenant(lease, query).await
    }

    /// Notes that the backup of an earlier deletion may lack writes.
    pub async fn mark_tenant_unsaved(&self, lease: &Leaseholder) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant set is_saved = false where operation = $1",
            parse_uuid(&lease.operation),
        );
        self.write_tenant(lease, query).await
    }

    pub async fn set_tenant_failure(
        &self,
        lease: &Leaseholder,
        failure: Option<TenantFailure>,
    ) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant set failure = $2 where operation = $1",
            parse_uuid(&lease.operation),
            failure.map(<&str>::from),
        );
        self.write_tenant(lease, query).await
    }

    /// Makes the tenant ready, or removes a deleted one.
    pub async fn finish_tenant_change(&self, lease: &Leaseholder) -> Result<bool> {
        let id = parse_uuid(&lease.operation);
        let update = sqlx::query!(
            "update tenant set stage = 'ready', operation = null, failure = null
             where operation = $1 and stage <> 'deleting'",
            id,
        );
        let delete =
            sqlx::query!("delete from tenant where operation = $1 and stage = 'deleting'", id);
        Ok(self.write_tenant(lease, update).await? || self.write_tenant(lease, delete).await?)
    }

    /// Ends an aborted change. The tenant is either ready again, or marked as half-made.
    pub async fn abandon_tenant_change(
        &self,
        lease: &Leaseholder,
        is_ready: bool,
        quota: TenantQuota,
    ) -> Result<bool> {
        let query = sqlx::query!(
            "update tenant
             set operation = null, stage = case when $2 then 'ready' else stage end,
               failure = case when not $2 then 'aborted' end, quota_znodes = $3, quota_bytes = $4,
               is_saved = is_saved and not $2
             where operation = $1",
            parse_uuid(&lease.operation),
            is_ready,
            quota.znodes.cast_signed(),
            quota.bytes.cast_signed(),
        );
        self.write_tenant(lease, query).await
    }

    async fn write_tenant(
        &self,
        lease: &Leaseholder,
        query: Query<'_, Postgres, PgArguments>,
    ) -> Result<bool> {
        run_query("save the progress of a tenant", async {
            let mut tx = self.begin().await?;
            if !is_held(&mut tx, lease).await? {
                return Ok(false);
            }
            let is_written = query.execute(&mut *tx).await?.rows_affected() > 0;
            tx.commit().await.map(|()| is_written)
        })
        .await
    }
}

impl TenantWrite {
    pub(crate) async fn apply(&self, tx: &mut PgConnection, id: Uuid, now: Timestamp) -> Written {
        match self {
            Self::Create(new) => create(tx, new, id, now).await,
            Self::Update(uid, update) => begin_change(tx, uid, *update, id, now).await,
        }
    }
}

/// Records a tenant with the first unused login.
async fn create(
    tx: &mut PgConnection,
    new: &NewTenant,
    operation: Uuid,
    now: Timestamp,
) -> Written {
    let host_uid = new.host_uid.as_str();
    let next = sqlx::query_scalar!(
        "select next_login from shared_ensemble where uid = $1 for update",
        host_uid
    )
    .fetch_one(&mut *tx)
    .await?;
    let Some((number, user)) = new.users.iter().find(|(number, _)| *number >= next.cast_unsigned())
    else {
        return blocked(TenantBlocker::NoSpareLogin);
    };
    let overlap = sqlx::query!(
        "select uid from tenant
         where host_uid = $1
           and (starts_with(chroot || '/', $2 || '/') or starts_with($2 || '/', chroot || '/'))",
        host_uid,
        new.chroot.as_str(),
    );
    if overlap.fetch_optional(&mut *tx).await?.is_some() {
        return blocked(TenantBlocker::PathTaken);
    }
    if let Some(claim) = &new.capacity
        && let Err(exceeded) = capacity::lock_and_admit(tx, claim).await?
    {
        return Ok(Err(BeginError::Ceiling(Box::new(exceeded))));
    }
    let insert = sqlx::query!(
        "insert into tenant (uid, cluster, namespace, name, host_uid, chroot, sasl_user,
           quota_znodes, quota_bytes, stage, adopts, created_at, operation)
         values ($1, $2, $3, $4, $5, $6, $7, $8, $9, 'creating', $10, $11, $12)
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
        now.to_datetime(),
        operation,
    );
    if insert.execute(&mut *tx).await?.rows_affected() == 0 {
        return blocked(TenantBlocker::NameTaken);
    }
    let use_up = sqlx::query!(
        "update shared_ensemble set next_login = $2 where uid = $1",
        host_uid,
        number.cast_signed() + 1
    );
    use_up.execute(tx).await.map(|_| Ok(()))
}

/// Makes `operation` the tenant's, in place of an unfinished one.
async fn begin_change(
    tx: &mut PgConnection,
    uid: &Uid,
    update: TenantUpdate,
    operation: Uuid,
    now: Timestamp,
) -> Written {
    let current = sqlx::query!(
        r#"select stage, earlier_change, exists (
               select from operation o where o.id = t.operation and o.state = 'failed'
             ) as "has_failed!"
           from tenant t where uid = $1 for update"#,
        uid.as_str(),
    );
    let Some(current) = current.fetch_optional(&mut *tx).await? else {
        return blocked(TenantBlocker::WrongStage);
    };
    let (is_allowed, quota, keeps_znodes) = match update {
        TenantUpdate::Resize(quota) => (current.stage == "ready", Some(quota), false),
        TenantUpdate::Refresh => (current.stage == "ready", None, false),
        TenantUpdate::Delete { keeps_znodes } => (true, None, keeps_znodes),
        TenantUpdate::Resume => {
            (current.has_failed || current.earlier_change.is_some(), None, false)
        }
    };
    if !is_allowed {
        return blocked(TenantBlocker::WrongStage);
    }
    let write = sqlx::query!(
        "update tenant
         set operation = $2, earlier_change = null, failure = null,
           quota_znodes = coalesce($3, quota_znodes), quota_bytes = coalesce($4, quota_bytes),
           stage = case when $5 then 'deleting' else stage end, owns_znodes = owns_znodes and not $6
         where uid = $1",
        uid.as_str(),
        operation,
        quota.map(|quota| quota.znodes.cast_signed()),
        quota.map(|quota| quota.bytes.cast_signed()),
        matches!(update, TenantUpdate::Delete { .. }),
        keeps_znodes,
    );
    write.execute(&mut *tx).await?;
    if let Some(number) = current.earlier_change {
        append_outcome(tx, number, &AuditOutcome::failed(now, "superseded")).await?;
    }
    Ok(Ok(()))
}

fn blocked(blocker: TenantBlocker) -> Written {
    refused(AppError::TenantBlocked { blocker })
}

const fn to_quota(znodes: i64, bytes: i64) -> TenantQuota {
    TenantQuota { znodes: znodes.cast_unsigned(), bytes: bytes.cast_unsigned() }
}
