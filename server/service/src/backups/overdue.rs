//! Tells which ensembles lack a backup that they should have by now.
//!
//! Only the stored backups count, and neither the health nor a failure's reason, so that no cause
//! goes unnoticed.

use std::sync::atomic::Ordering;

use menagerie_model::{EnsembleName, EnsembleStatus, timestamp::MINUTE};

use super::BackupService;

/// How much longer than its interval the shipping of logs may take.
const SHIPPING_GRACE_MS: i64 = 10 * MINUTE;

impl BackupService {
    /// Returns whether any kind of backup that is on is overdue or has never been made. `None`
    /// until the backups were read from Postgres.
    pub fn is_backup_overdue(&self, status: &EnsembleStatus) -> Option<bool> {
        let coverage = self.coverage(&status.name);
        if !coverage.has_storage {
            return Some(false);
        }
        if !self.cache.is_loaded.load(Ordering::Acquire) {
            return None;
        }
        let now = self.clock.now();
        let recent = Some(self.cached_schedule(&status.name).effective().recent_since(now));
        let recently_shipped =
            Some(now.plus_ms(
                -1000 * i64::from(self.config.backup.exact.ship_every_s) - SHIPPING_GRACE_MS,
            ));
        let latest = self.cache.latest.borrow().clone();
        let latest = latest.get(&status.name);
        let portable = latest.and_then(|latest| latest.last.as_ref()).map(|last| last.at);
        let complete = latest.and_then(|latest| latest.complete_at);
        let (exact, shipped) = self.newest_exact_backup(&status.uid).unzip();
        // An exact backup has what ACLs hide. Tenants hide their chroots, and have backups of their
        // own.
        let has_lost_branches = complete.is_some()
            && complete.max(exact) < recent
            && self.lookup.tenants_on(&status.uid).is_empty();
        let kinds = coverage.kinds();
        Some(
            (kinds.portable && (portable < recent || has_lost_branches))
                || (coverage.expects_exact(exact.is_some()) && exact < recent)
                || (kinds.logs && shipped.flatten() < recently_shipped),
        )
    }

    pub fn overdue_backups(&self) -> Vec<EnsembleName> {
        let statuses = self.state.statuses.statuses();
        statuses
            .iter()
            .filter(|status| self.is_backup_overdue(status) == Some(true))
            .map(|status| status.name.clone())
            .collect()
    }
}
