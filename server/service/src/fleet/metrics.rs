//! Exports the current state as Prometheus metrics.
//!
//! They are meant for those who operate Menagerie. No permissions are checked, so no user-facing
//! endpoint may serve them.

use menagerie_state::metrics::Snapshot;

use super::FleetService;

impl FleetService {
    /// Renders all metrics in the Prometheus exposition format.
    pub fn render_metrics(&self) -> String {
        let statuses = self.state.statuses.statuses();
        let clusters = self.clusters.iter().map(|cluster| cluster.state()).collect();
        let open_operations = self.open_operations.borrow().as_ref().map(|open| open.len());
        self.metrics.encode(
            &Snapshot {
                statuses,
                clusters,
                open_operations,
                last_backups: self.backups.last_backups(),
                last_exact_backups: self.backups.last_exact_backups(),
                overdue_backups: self.backups.overdue_backups(),
                unreadable_rows: self.store.unreadable.counts(),
            },
            self.clock.now(),
        )
    }
}
