//! Gauges of the state at the time of a scrape. They are rebuilt each time, so that a deleted ensemble leaves no series behind.

use std::sync::{Arc, PoisonError};

use menagerie_model::{EnsembleName, EnsembleStatus, Timestamp, fleet::ClusterState};
use prometheus_client::{encoding::prometheus_text, metrics::gauge::Gauge, registry::Registry};

use super::{Gauges, Labels, Metrics, members};

/// The state to export in one scrape.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    pub statuses: Vec<Arc<EnsembleStatus>>,
    /// Every configured cluster.
    pub clusters: Vec<ClusterState>,
    /// The number of open operations across all replicas, or `None` while Postgres is unavailable.
    pub open_operations: Option<usize>,
    /// The last backup of each ensemble.
    pub backed_up: Vec<LastBackup>,
    /// The number of stored rows that this process could not read, by table.
    pub unreadable_rows: Vec<(&'static str, usize)>,
}

/// The latest finished backup of an ensemble.
#[derive(Clone, Debug)]
pub struct LastBackup {
    pub ensemble: EnsembleName,
    pub is_complete: bool,
    /// The start time of the latest complete backup, which may be an earlier one.
    pub complete_at: Option<Timestamp>,
}

#[derive(Debug, Default)]
pub(super) struct Present {
    verdict: Gauges<4>,
    underway: Gauges<3>,
    ready: Gauges<1>,
    silent: Gauges<1>,
    forbidden: Gauges<3>,
    open: Gauges<0>,
    backed_up: Gauges<3>,
    backup_complete: Gauges<3>,
    can_record: Gauge,
    unreadable_rows: Gauges<1>,
}

impl Present {
    pub(super) fn register(&self, registry: &mut Registry) {
        registry.register("ensemble_verdict", "1 for an ensemble's current health.", self.verdict.clone());
        let explained = "1 while an ensemble is unhealthy because of an intended change.";
        registry.register("ensemble_underway", explained, self.underway.clone());
        registry.register("cluster_ready", "1 once a cluster's objects have been fully listed.", self.ready.clone());
        registry.register("cluster_silent", "1 while a cluster's API server is unreachable.", self.silent.clone());
        registry.register("cluster_forbidden", "1 for each Kubernetes read permission that Menagerie lacks.", self.forbidden.clone());
        registry.register("operations_open", "Open operations across all replicas.", self.open.clone());
        let begun = "When the last complete backup of an ensemble began, in seconds since 1970; 0 if all are incomplete.";
        registry.register("ensemble_backup_timestamp_seconds", begun, self.backed_up.clone());
        registry.register("ensemble_backup_complete", "0 if ACLs excluded znodes from the last backup.", self.backup_complete.clone());
        registry.register("can_record", "1 while Postgres is available; no operation starts without it.", self.can_record.clone());
        registry.register("unreadable_rows", "Stored rows that this process could not read.", self.unreadable_rows.clone());
    }

    fn write(&self, now: &Snapshot) {
        self.verdict.clear();
        self.underway.clear();
        self.ready.clear();
        self.silent.clear();
        self.forbidden.clear();
        self.open.clear();
        self.backed_up.clear();
        self.backup_complete.clear();
        for (table, rows) in &now.unreadable_rows {
            self.unreadable_rows.get_or_create(&[("table", (*table).to_owned())]).set(*rows as i64);
        }
        for last in &now.backed_up {
            self.backed_up.get_or_create(&named(&last.ensemble)).set(last.complete_at.map_or(0, |at| at.ms() / 1000));
            self.backup_complete.get_or_create(&named(&last.ensemble)).set(last.is_complete.into());
        }
        for EnsembleStatus { name, health, underway, .. } in now.statuses.iter().map(Arc::as_ref) {
            let [cluster, namespace, ensemble] = named(name);
            if underway.is_some() {
                self.underway.get_or_create(&named(name)).set(1);
            }
            let labels = [cluster, namespace, ensemble, ("health", health.key().to_owned())];
            self.verdict.get_or_create(&labels).set(1);
        }
        for cluster in &now.clusters {
            let labels = [("cluster", cluster.name.clone())];
            self.ready.get_or_create(&labels).set(cluster.ready.into());
            self.silent.get_or_create(&labels).set(cluster.silent_since.is_some().into());
            for missing in &cluster.forbidden {
                let named =
                    [("cluster", cluster.name.clone()), ("verb", missing.verb.to_string()), ("resource", missing.resource.to_string())];
                self.forbidden.get_or_create(&named).set(1);
            }
        }
        // Omit an unknown count instead of reporting zero.
        if let Some(open) = now.open_operations {
            self.open.get_or_create(&[]).set(i64::try_from(open).unwrap_or(i64::MAX));
        }
        self.can_record.set(now.open_operations.is_some().into());
    }
}

fn named(name: &EnsembleName) -> Labels<3> {
    let EnsembleName { cluster, namespace, name } = name.clone();
    [("cluster", cluster), ("namespace", namespace), ("ensemble", name)]
}

impl Metrics {
    /// Encodes all metrics in the Prometheus text format 0.0.4.
    pub fn exposition(&self, now: &Snapshot, at: Timestamp) -> String {
        let _scraping = self.scraping.lock().unwrap_or_else(PoisonError::into_inner);
        self.present.write(now);
        let mut text = String::new();
        // Writing to a `String` can't fail.
        let _ = prometheus_text::encode(&mut text, &self.registry).and_then(|()| members::write(&mut text, &now.statuses, at));
        text
    }
}
