//! Saves a tenant's znodes as a portable backup, before they are deleted or replaced.

use menagerie_core::error::{Error, LogError, Result};
use menagerie_model::tenants::{Tenant, TenantBlocker};

use super::{TenantService, blocked};
use crate::znodes::chroot::SharedTree;

impl TenantService {
    /// Fails if the tenant has znodes that no backup could hold.
    pub(super) async fn ensure_savable(&self, tree: &SharedTree, tenant: &Tenant) -> Result<()> {
        if tree.has_reserved_znodes(&tenant.chroot).await? {
            return Err(blocked(TenantBlocker::ReservedZnodes));
        }
        if self.backups.can_save(&tenant.name) || tree.is_empty(&tenant.chroot).await? {
            Ok(())
        } else {
            Err(blocked(TenantBlocker::CannotSave))
        }
    }

    pub(super) async fn save(&self, tree: &SharedTree, tenant: &Tenant) -> Result<()> {
        self.ensure_savable(tree, tenant).await?;
        if tree.is_empty(&tenant.chroot).await? {
            return Ok(());
        }
        let backup = Box::pin(self.backups.save_export(&tenant.name, tree.export(tenant)?)).await?;
        // No digest is hidden from the super-user, although an ACL may look like that.
        if backup.denied == 0 {
            Ok(())
        } else {
            Err(Error::internal("could not save all znodes of a tenant"))
        }
    }

    /// Locks the clients out first, so that the backup has their last write. They get back in only
    /// if it fails.
    pub(super) async fn freeze_and_save(&self, tree: &SharedTree, tenant: &Tenant) -> Result<()> {
        let saving = async {
            // Checked first, so that clients are not locked out in vain. `save` checks again,
            // because clients write until the freeze.
            self.ensure_savable(tree, tenant).await?;
            tree.freeze(&tenant.chroot).await?;
            self.save(tree, tenant).await
        };
        let result = Box::pin(saving).await;
        if result.is_err() {
            tree.thaw(&tenant.chroot)
                .await
                .ok_or_warn("could not let the clients of a tenant back in");
        }
        result
    }
}
