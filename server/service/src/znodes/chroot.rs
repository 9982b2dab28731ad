//! Creates, checks and deletes the chroots of tenants, with their quotas. Nothing here authorizes.
//!
//! Each write can be repeated after an interruption.

mod access;
mod delete;
mod isolation;
mod open;

use std::sync::atomic::{AtomicU64, Ordering};

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Role, Timestamp,
    error::AppError,
    tenants::{Tenant, TenantQuota},
    znodes::{
        Acl, Stat, ZnodePath,
        change::{QuotaLimit, QuotaLimits},
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, StatResult, Walk, Write, WriteError, quota},
};

use super::{
    Export, MAX_CONCURRENT_READS, ZnodeAccessError, ZnodeService, change::quota_writes,
    join_limited,
};
use crate::{boxed, sessions::global_rights};

const ANY_VERSION: i32 = -1;

/// A shared ensemble's tree, through a session of its super-user.
pub(crate) struct SharedTree {
    name: EnsembleName,
    session: Session,
    visited: AtomicU64,
}

impl ZnodeService {
    pub(crate) async fn open_shared_tree(&self, host: &EnsembleName) -> Result<SharedTree> {
        let session = async {
            let session = self.sessions.privileged_session(host, None).await?;
            session.sync().await?;
            Ok(session)
        };
        let session = session
            .await
            .map_err(|error: ZnodeAccessError| error.into_error(host, &ZnodePath::root()))?;
        Ok(SharedTree { name: host.clone(), session, visited: AtomicU64::new(0) })
    }

    /// Signs in as a tenant, reads its chroot, and returns what counts against its quota, if that
    /// exists.
    pub(crate) async fn read_as_tenant(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<TenantQuota>, ZnodeAccessError> {
        let root = ZnodePath::root();
        let read = || async {
            let session = self.tenant_session(name).await?;
            session.sync().await?;
            session.acl(&root).await?;
            Ok(session.quota(std::slice::from_ref(&root)).await?)
        };
        let quota = self.retry_if_lost(name, read).await?;
        Ok(quota.and_then(|quota| Some(TenantQuota { znodes: quota.znodes?, bytes: quota.bytes? })))
    }

    async fn tenant_session(&self, name: &EnsembleName) -> Result<Session, ZnodeAccessError> {
        Ok(self
            .sessions
            .session_for(&global_rights(&[Role::Viewer]), name, &ZnodePath::root())
            .await?)
    }
}

impl SharedTree {
    /// Returns `None` if the znode doesn't exist.
    #[boxed]
    pub async fn acl(&self, path: &ZnodePath) -> Result<Option<Vec<Acl>>> {
        match self.session.acl(path).await {
            Err(ReadError::NoNode) => Ok(None),
            result => result.map(Some).map_err(|error| self.to_error(error, path)),
        }
    }

    /// Returns whether a chroot has neither children nor data, or doesn't exist.
    #[boxed]
    pub async fn is_empty(&self, chroot: &ZnodePath) -> Result<bool> {
        match self.session.stat(chroot).await {
            Ok(stat) => Ok(stat.num_children == 0 && stat.data_length <= 0),
            Err(ReadError::NoNode) => Ok(true),
            Err(error) => Err(self.to_error(error, chroot)),
        }
    }

    /// Returns whether a chroot has `/zookeeper`. Exports leave that out, as they do for an
    /// ensemble.
    #[boxed]
    pub async fn has_reserved_znodes(&self, chroot: &ZnodePath) -> Result<bool> {
        Ok(self.acl(&chroot.child("zookeeper")).await?.is_some())
    }

    /// Returns the number of znodes that the chroot's quota counts, if it has one.
    #[boxed]
    pub async fn count_znodes(&self, chroot: &ZnodePath) -> Result<Option<u64>> {
        let quota = self
            .session
            .quota(std::slice::from_ref(chroot))
            .await
            .map_err(|error| self.to_error(error, chroot))?;
        Ok(quota.and_then(|quota| quota.znodes))
    }

    /// Returns how many znodes the walks that change ACLs have met, added up over all of them.
    pub fn visited(&self) -> u64 {
        self.visited.load(Ordering::Relaxed)
    }

    /// Measures a subtree. Returns `None` if it doesn't exist.
    #[boxed]
    pub async fn measure(&self, path: &ZnodePath, now: Timestamp) -> Result<Option<TenantQuota>> {
        match self.session.usage(path, now).await {
            Ok((usage, _)) => {
                Ok(Some(TenantQuota { znodes: usage.total.znodes, bytes: usage.total.bytes }))
            }
            Err(ReadError::NoNode) => Ok(None),
            Err(error) => Err(self.to_error(error, path)),
        }
    }

    /// Returns whether a chroot could get a quota: none is above or below it, and it isn't
    /// ephemeral.
    #[boxed]
    pub async fn can_have_quota(&self, chroot: &ZnodePath, quota: TenantQuota) -> Result<bool> {
        let stats = self
            .session
            .stats(&chroot.ancestry())
            .await
            .map_err(|error| self.to_error(error, chroot))?;
        match quota_writes(&self.session, chroot, &to_limits(quota), None).await {
            Ok(_) => {
                Ok(!stats.into_iter().filter_map(StatResult::ok).any(|stat| stat.is_ephemeral()))
            }
            Err(ZnodeAccessError::Blocked(..)) => Ok(false),
            Err(error) => Err(self.to_error(error, chroot)),
        }
    }

    /// Returns the writes that give a tenant its chroot and its quota. The ACL of a chroot that
    /// exists is the tenant's own business.
    #[boxed]
    pub async fn missing_writes(&self, tenant: &Tenant) -> Result<Vec<Write>> {
        let chroot = &tenant.chroot;
        let mut writes = Vec::new();
        for path in chroot.ancestry() {
            if self.acl(&path).await?.is_none() {
                let acl = if path == *chroot { vec![tenant.acl_entry()] } else { closed_acl() };
                writes.push(Write::create(path, None, acl));
            }
        }
        // The tenant can read its quota, and nobody can change or list any.
        let readable = vec![Acl {
            write: false,
            create: false,
            delete: false,
            admin: false,
            ..tenant.acl_entry()
        }];
        let own_paths = quota_paths(chroot);
        for path in &own_paths {
            if self.acl(path).await?.is_some_and(|acl| acl != readable) {
                writes.push(Write::Acl {
                    path: path.clone(),
                    acl: readable.clone().into(),
                    version: ANY_VERSION,
                    czxid: None,
                });
            }
        }
        let limits = to_limits(tenant.quota);
        let current = self
            .session
            .quota(std::slice::from_ref(chroot))
            .await
            .map_err(|error| self.to_error(error, chroot))?;
        if current.is_none_or(|current| current.limits != limits) {
            for mut write in quota_writes(&self.session, chroot, &limits, None)
                .await
                .map_err(|error| self.to_error(error, chroot))?
            {
                if let Write::Create { path, acl, .. } = &mut write {
                    *acl = if own_paths.contains(path) { readable.clone() } else { closed_acl() };
                }
                writes.push(write);
            }
        }
        Ok(writes)
    }

    #[boxed]
    pub async fn write(&self, writes: &[Write]) -> Result<()> {
        self.session
            .write(writes, &mut Vec::new())
            .await
            .map_err(|error| self.to_write_error(error))
    }

    /// Adds the tenant to the ACL of its chroot, and of each persistent znode below that would
    /// refuse it something. Others keep their access.
    #[boxed]
    pub async fn grant_existing_znodes(&self, tenant: &Tenant) -> Result<()> {
        let entry = tenant.acl_entry();
        let everyone = Acl { scheme: "world".into(), id: "anyone".into(), ..entry.clone() };
        let mut walk = Walk::new(&tenant.chroot);
        while let Some(znodes) = read_acls(&self.session, &mut walk)
            .await
            .map_err(|error| self.to_error(error, &tenant.chroot))?
        {
            self.visited.fetch_add(znodes.len() as u64, Ordering::Relaxed);
            let mut writes = Vec::new();
            for ZnodeAcl { path, mut acl, stat } in znodes {
                let is_granted =
                    acl.contains(&entry) || (acl.contains(&everyone) && path != tenant.chroot);
                if !is_granted && !stat.is_ephemeral() {
                    acl.push(entry.clone());
                    writes.push(Write::Acl {
                        path,
                        acl: acl.into(),
                        version: stat.aversion,
                        czxid: None,
                    });
                }
            }
            self.write(&writes).await?;
        }
        Ok(())
    }

    /// Starts an export of all that is in a tenant's chroot, whatever its ACLs.
    pub fn export(&self, tenant: &Tenant) -> Result<Export> {
        let session = self
            .session
            .confined_to(&tenant.chroot)
            .ok_or_else(|| Error::internal("could not use a tenant's chroot"))?;
        Ok(Export::of_member(tenant.name.clone(), session))
    }

    fn to_write_error(&self, error: WriteError) -> Error {
        let kind = AppError::EnsembleUnreachable { name: self.name.clone() };
        Error::new(kind, format!("could not write the znodes of a tenant to `{}`", self.name))
            .with_source(error)
    }

    fn to_error(&self, error: impl Into<ZnodeAccessError>, path: &ZnodePath) -> Error {
        error.into().into_error(&self.name, path)
    }
}

pub(super) struct ZnodeAcl {
    pub path: ZnodePath,
    pub acl: Vec<Acl>,
    pub stat: Stat,
}

/// Reads the ACLs of a walk's next znodes, without those that are hidden or gone. Returns `None` at
/// its end.
pub(super) async fn read_acls(
    session: &Session,
    walk: &mut Walk,
) -> Result<Option<Vec<ZnodeAcl>>, ReadError> {
    let mut paths = Vec::new();
    while paths.len() < MAX_CONCURRENT_READS
        && let Some(step) = walk.next(session).await?
    {
        paths.push(step.path().clone());
    }
    if paths.is_empty() {
        return Ok(None);
    }
    let read = |path: ZnodePath| async move {
        match session.acl_and_stat(&path).await {
            Ok((acl, stat)) => Ok(Some(ZnodeAcl { path, acl, stat })),
            Err(ReadError::NoNode | ReadError::NoAuth) => Ok(None),
            Err(error) => Err(error),
        }
    };
    Ok(Some(
        join_limited(paths.into_iter().map(read).collect()).await?.into_iter().flatten().collect(),
    ))
}

/// Returns the znodes that hold a chroot's quota.
fn quota_paths(chroot: &ZnodePath) -> [ZnodePath; 3] {
    let [limits, usage] = quota::record_paths(chroot);
    [quota::storage_path(chroot), limits, usage]
}

/// Returns an ACL that admits only the super-user. ZooKeeper refuses an empty one.
fn closed_acl() -> Vec<Acl> {
    vec![Acl {
        scheme: "world".into(),
        id: "anyone".into(),
        read: false,
        write: false,
        create: false,
        delete: false,
        admin: false,
    }]
}

fn to_limits(quota: TenantQuota) -> QuotaLimits {
    [(QuotaLimit::HardZnodes, quota.znodes), (QuotaLimit::HardBytes, quota.bytes)].into()
}
