//! Reports how far a step has got that walks a tenant's chroot.

use std::time::Duration;

use menagerie_core::error::{LogError, Result};
use menagerie_engine::work::Work;
use menagerie_model::{backups::BackupState, tenants::Tenant};
use tokio::time::sleep;

use super::TenantService;
use crate::znodes::chroot::SharedTree;

const REPORT_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Walks {
    Grant,
    Revoke,
    FreezeAndSave,
}

impl Walks {
    /// A rewrite of ACLs takes a second walk, which finds nothing left.
    const fn count(self) -> u64 {
        match self {
            Self::Grant => 1,
            Self::Revoke => 2,
            Self::FreezeAndSave => 3,
        }
    }
}

impl TenantService {
    /// Runs `task`, which takes these walks of `tree`. Each gets an equal share of the count.
    pub(super) async fn with_progress(
        &self,
        work: &Work,
        tree: &SharedTree,
        tenant: &Tenant,
        walks: Walks,
        task: impl Future<Output = Result<()>>,
    ) -> Result<()> {
        let counted = tree.count_znodes(&tenant.chroot).await;
        let total = counted.ok_or_debug("could not count the znodes of a tenant").flatten();
        let result = tokio::select! {
            result = task => result,
            result = self.report_walks(work, tree, tenant, walks, total) => result,
        };
        if let (Ok(()), Some(done)) = (&result, total) {
            work.report(done, total);
        }
        result
    }

    /// Never returns.
    async fn report_walks(
        &self,
        work: &Work,
        tree: &SharedTree,
        tenant: &Tenant,
        walks: Walks,
        total: Option<u64>,
    ) -> Result<()> {
        let (earlier, mut saved) = (tree.visited(), 0_u64);
        loop {
            sleep(REPORT_INTERVAL).await;
            if walks == Walks::FreezeAndSave
                && let Some(znodes) = self.count_saved(tenant).await
            {
                saved = saved.max(znodes);
            }
            let done = (tree.visited() - earlier + saved) / walks.count();
            // Clients that keep writing cause further walks, whose number is unknown.
            work.report(done, total.filter(|total| *total >= done));
        }
    }

    /// Returns the number of znodes in the tenant's newest backup, while that is being written.
    async fn count_saved(&self, tenant: &Tenant) -> Option<u64> {
        let backups = self.store.backups(&tenant.name).await;
        let backups = backups.ok_or_debug("could not read the progress of a tenant's backup")?;
        let newest = backups.into_iter().max_by_key(|backup| backup.at)?;
        (newest.state == BackupState::Running).then_some(newest.znodes)
    }
}
