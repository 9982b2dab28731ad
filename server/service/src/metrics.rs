//! What is known now, as Prometheus reads it. It is for whoever runs the panel: no roles apply, so no door for people may lead here.

use menagerie_state::metrics::Snapshot;

use super::Services;

impl Services {
    /// Everything that is counted.
    pub fn exposition(&self) -> String {
        let statuses = self.present.board.statuses();
        let clusters = self.clusters.iter().map(|cluster| cluster.state()).collect();
        let open_operations = self.open_operations.borrow().as_ref().map(|open| open.len());
        self.metrics.exposition(
            &Snapshot {
                statuses,
                clusters,
                open_operations,
                backed_up: self.last_backups(),
                unreadable_rows: self.store.unreadable.counts(),
            },
            self.clock.now(),
        )
    }
}
