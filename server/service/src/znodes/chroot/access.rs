//! Takes the access to a chroot away: from all clients while it is saved, or from a deleted tenant
//! for good.

use std::sync::atomic::Ordering;

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    tenants::{Tenant, freeze_acl, is_frozen, is_open_to_any_login, thaw_acl},
    znodes::{Acl, ZnodePath},
};
use menagerie_zookeeper::znodes::{Walk, Write, quota};
use zookeeper_client::Error as Cause;

use super::{ANY_VERSION, SharedTree, ZnodeAcl, closed_acl, join_limited, read_acls};
use crate::boxed;

/// Clients can create znodes during a pass, which the next one finds.
const MAX_PASSES: usize = 10;

/// Returns the ACL that a znode should have instead of this one.
type Rewrite<'a> = &'a (dyn Fn(&ZnodePath, Vec<Acl>) -> Vec<Acl> + Sync);

impl SharedTree {
    /// Locks every client out of a chroot, beginning with its root. Once that succeeds, only the
    /// super-user can change anything there.
    #[boxed]
    pub async fn freeze(&self, chroot: &ZnodePath) -> Result<()> {
        if self.rewrite_acls(chroot, &|_, acl| freeze_acl(acl)).await? {
            Ok(())
        } else {
            Err(Error::internal(
                "could not lock the clients out of a chroot, because they keep creating znodes",
            ))
        }
    }

    #[boxed]
    pub async fn is_frozen(&self, chroot: &ZnodePath) -> Result<bool> {
        Ok(self.acl(chroot).await?.is_some_and(|acl| acl.iter().any(is_frozen)))
    }

    /// Returns whether a chroot exists, and is neither frozen nor closed for its deletion.
    pub(crate) async fn admits_clients(&self, chroot: &ZnodePath) -> Result<bool> {
        let acl = self.acl(chroot).await?;
        Ok(acl.is_some_and(|acl| acl != closed_acl() && !acl.iter().any(is_frozen)))
    }

    /// Undoes a whole or partial freeze. The root comes last, so that it still counts as frozen
    /// after an interruption.
    #[boxed]
    pub async fn thaw(&self, chroot: &ZnodePath) -> Result<()> {
        if !self.is_frozen(chroot).await? {
            return Ok(());
        }
        let below_root: Rewrite<'_> = &|path, acl| if path == chroot { acl } else { thaw_acl(acl) };
        self.rewrite_acls(chroot, below_root).await?;
        let Some(acl) = self.acl(chroot).await? else { return Ok(()) };
        self.write(&[Write::Acl {
            path: chroot.clone(),
            acl: thaw_acl(acl).into(),
            version: ANY_VERSION,
            czxid: None,
        }])
        .await
    }

    /// Returns whether a persistent znode in a chroot admits clients without a login.
    /// [`Self::revoke`] wouldn't keep a tenant from it.
    #[boxed]
    pub async fn is_open_to_any_login(&self, chroot: &ZnodePath) -> Result<bool> {
        let mut walk = Walk::new(chroot);
        while let Some(znodes) = read_acls(&self.session, &mut walk)
            .await
            .map_err(|error| self.to_error(error, chroot))?
        {
            if znodes
                .iter()
                .any(|znode| !znode.stat.is_ephemeral() && is_open_to_any_login(&znode.acl))
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Takes every permission from a tenant's user. Its entries stay, so that no ACL becomes empty,
    /// and the chroot tells whose it was.
    #[boxed]
    pub async fn revoke(&self, tenant: &Tenant) -> Result<()> {
        let revoked = Acl {
            read: false,
            write: false,
            create: false,
            delete: false,
            admin: false,
            ..tenant.acl_entry()
        };
        let rewrite = |_: &ZnodePath, acl: Vec<Acl>| -> Vec<Acl> {
            acl.into_iter()
                .map(|entry| if tenant.is_named_by(&entry) { revoked.clone() } else { entry })
                .collect()
        };
        // Below a znode that is open to everyone, the tenant can go on creating others. That must
        // not hold up its deletion.
        self.rewrite_acls(&tenant.chroot, &rewrite).await?;
        self.rewrite_acls(&quota::storage_path(&tenant.chroot), &rewrite).await.map(drop)
    }

    /// Returns whether a pass has found nothing left to rewrite.
    async fn rewrite_acls(&self, root: &ZnodePath, rewrite: Rewrite<'_>) -> Result<bool> {
        for _ in 0..MAX_PASSES {
            let mut is_settled = true;
            let mut walk = Walk::new(root);
            while let Some(znodes) = read_acls(&self.session, &mut walk)
                .await
                .map_err(|error| self.to_error(error, root))?
            {
                self.visited.fetch_add(znodes.len() as u64, Ordering::Relaxed);
                let mut writes = Vec::new();
                for ZnodeAcl { path, acl, stat } in znodes {
                    let rewritten = rewrite(&path, acl.clone());
                    if rewritten != acl {
                        writes.push(self.write_unless_changed(Write::Acl {
                            path,
                            acl: rewritten.into(),
                            version: stat.aversion,
                            czxid: None,
                        }));
                    }
                }
                is_settled &= writes.is_empty();
                join_limited(writes).await?;
            }
            if is_settled {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn write_unless_changed(&self, write: Write) -> Result<()> {
        match self.session.write(&[write], &mut Vec::new()).await {
            Err(error) if !matches!(error.cause, Cause::NoNode | Cause::BadVersion) => {
                Err(self.to_write_error(error))
            }
            _ => Ok(()),
        }
    }
}
