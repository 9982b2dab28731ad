//! Gauges of the state at the time of a scrape. They are rebuilt each time, so that a deleted
//! ensemble leaves no series behind.

use std::sync::Arc;

use menagerie_model::{EnsembleName, EnsembleStatus, Timestamp, clusters::ClusterState};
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
    pub last_backups: Vec<LastBackup>,
    pub last_exact_backups: Vec<LastExactBackup>,
    pub overdue_backups: Vec<EnsembleName>,
    /// The number of stored rows that this process could not read, by table.
    pub unreadable_rows: Vec<(&'static str, usize)>,
}

/// The state of an ensemble that is configured for exact backups.
#[derive(Clone, Debug)]
pub struct LastExactBackup {
    pub ensemble: EnsembleName,
    /// The start time of the latest one.
    pub at: Option<Timestamp>,
    pub ships_logs: bool,
    /// `None` if shipping has stopped, or hasn't begun.
    pub shipped_until: Option<Timestamp>,
    /// Whether rehearsals are scheduled, and when the last proven one began.
    pub has_rehearsals: bool,
    pub proven_at: Option<Timestamp>,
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
pub(super) struct StateGauges {
    verdict: Gauges<4>,
    maintenance: Gauges<3>,
    data_vanished: Gauges<3>,
    ready: Gauges<1>,
    unreachable: Gauges<1>,
    forbidden: Gauges<3>,
    open_operations: Gauges<0>,
    backup_timestamp: Gauges<3>,
    backup_complete: Gauges<3>,
    backup_overdue: Gauges<3>,
    exact_backup_timestamp: Gauges<3>,
    rehearsal_timestamp: Gauges<3>,
    logs_shipped_timestamp: Gauges<3>,
    can_record: Gauge,
    unreadable_rows: Gauges<1>,
}

impl StateGauges {
    pub(super) fn register(&self, registry: &mut Registry) {
        let help = "1 for an ensemble's current health: `no_quorum`, `at_risk`, `degraded`, \
            `unknown`, `serves` or `stopped`.";
        registry.register("ensemble_verdict", help, self.verdict.clone());
        let help = "1 while an ensemble is unhealthy because of an intended change; absent once \
            that goes wrong.";
        registry.register("ensemble_underway", help, self.maintenance.clone());
        let help = "1 while an ensemble lacks data that it had, until a restore or an acceptance.";
        registry.register("ensemble_data_vanished", help, self.data_vanished.clone());
        registry.register(
            "cluster_ready",
            "1 once a cluster's objects have been fully listed.",
            self.ready.clone(),
        );
        registry.register(
            "cluster_silent",
            "1 while a cluster's API server is unreachable.",
            self.unreachable.clone(),
        );
        registry.register(
            "cluster_forbidden",
            "1 for each Kubernetes read permission that Menagerie lacks.",
            self.forbidden.clone(),
        );
        let help = "Open operations on members across all replicas; absent while Postgres doesn't \
            respond.";
        registry.register("operations_open", help, self.open_operations.clone());
        let help = "When the last complete backup of an ensemble began, in seconds since 1970; 0 \
            if all are incomplete, absent if there are none.";
        registry.register("ensemble_backup_timestamp_seconds", help, self.backup_timestamp.clone());
        registry.register(
            "ensemble_backup_complete",
            "0 if ACLs excluded znodes or digests from the last backup.",
            self.backup_complete.clone(),
        );
        let help = "1 while an ensemble lacks a backup or shipped logs that it should have by now.";
        registry.register("ensemble_backup_overdue", help, self.backup_overdue.clone());
        let help = "When the last scheduled or requested exact backup of an ensemble began, in \
            seconds since 1970; 0 if there is none.";
        registry.register(
            "ensemble_exact_backup_timestamp_seconds",
            help,
            self.exact_backup_timestamp.clone(),
        );
        let help = "Until when an ensemble's transaction logs are shipped, in seconds since 1970; \
            0 during a gap.";
        registry.register(
            "ensemble_logs_shipped_timestamp_seconds",
            help,
            self.logs_shipped_timestamp.clone(),
        );
        let help = "When the last rehearsal that proved a restore began, in seconds since 1970; 0 \
            if there is none, absent without a schedule.";
        registry.register(
            "ensemble_rehearsal_timestamp_seconds",
            help,
            self.rehearsal_timestamp.clone(),
        );
        registry.register(
            "can_record",
            "1 while Postgres is available; no operation starts without it.",
            self.can_record.clone(),
        );
        registry.register(
            "unreadable_rows",
            "Stored rows that this process could not read since its start.",
            self.unreadable_rows.clone(),
        );
    }

    fn update(&self, snapshot: &Snapshot) {
        self.verdict.clear();
        self.maintenance.clear();
        self.data_vanished.clear();
        self.ready.clear();
        self.unreachable.clear();
        self.forbidden.clear();
        self.open_operations.clear();
        self.backup_timestamp.clear();
        self.backup_complete.clear();
        self.backup_overdue.clear();
        self.exact_backup_timestamp.clear();
        self.logs_shipped_timestamp.clear();
        self.rehearsal_timestamp.clear();
        for (table, rows) in &snapshot.unreadable_rows {
            self.unreadable_rows.get_or_create(&[("table", (*table).to_owned())]).set(*rows as i64);
        }
        for backup in &snapshot.last_exact_backups {
            let labels = ensemble_labels(&backup.ensemble);
            self.exact_backup_timestamp
                .get_or_create(&labels)
                .set(backup.at.map_or(0, |at| at.ms() / 1000));
            if backup.has_rehearsals {
                self.rehearsal_timestamp
                    .get_or_create(&labels)
                    .set(backup.proven_at.map_or(0, |at| at.ms() / 1000));
            }
            if backup.ships_logs {
                self.logs_shipped_timestamp
                    .get_or_create(&labels)
                    .set(backup.shipped_until.map_or(0, |at| at.ms() / 1000));
            }
        }
        for name in &snapshot.overdue_backups {
            self.backup_overdue.get_or_create(&ensemble_labels(name)).set(1);
        }
        for backup in &snapshot.last_backups {
            self.backup_timestamp
                .get_or_create(&ensemble_labels(&backup.ensemble))
                .set(backup.complete_at.map_or(0, |at| at.ms() / 1000));
            self.backup_complete
                .get_or_create(&ensemble_labels(&backup.ensemble))
                .set(backup.is_complete.into());
        }
        for status in &snapshot.statuses {
            let EnsembleStatus { name, health, maintenance, .. } = &**status;
            if status.data_loss().is_some() {
                self.data_vanished.get_or_create(&ensemble_labels(name)).set(1);
            }
            let [cluster, namespace, ensemble] = ensemble_labels(name);
            if maintenance.is_some() {
                self.maintenance.get_or_create(&ensemble_labels(name)).set(1);
            }
            let labels = [cluster, namespace, ensemble, ("health", health.into_str().to_owned())];
            self.verdict.get_or_create(&labels).set(1);
        }
        for cluster in &snapshot.clusters {
            let labels = [("cluster", cluster.name.clone())];
            self.ready.get_or_create(&labels).set(cluster.ready.into());
            self.unreachable.get_or_create(&labels).set(cluster.unreachable_since.is_some().into());
            for missing in &cluster.forbidden {
                let permission_labels = [
                    ("cluster", cluster.name.clone()),
                    ("verb", missing.verb.to_string()),
                    ("resource", missing.resource.to_string()),
                ];
                self.forbidden.get_or_create(&permission_labels).set(1);
            }
        }
        // Omit an unknown count instead of reporting zero.
        if let Some(count) = snapshot.open_operations {
            self.open_operations.get_or_create(&[]).set(i64::try_from(count).unwrap_or(i64::MAX));
        }
        self.can_record.set(snapshot.open_operations.is_some().into());
    }
}

fn ensemble_labels(name: &EnsembleName) -> Labels<3> {
    let EnsembleName { cluster, namespace, name } = name.clone();
    [("cluster", cluster), ("namespace", namespace), ("ensemble", name)]
}

impl Metrics {
    /// Encodes all metrics in the Prometheus text format 0.0.4.
    pub fn encode(&self, snapshot: &Snapshot, at: Timestamp) -> String {
        let _guard = self.scrape_lock.lock();
        self.state.update(snapshot);
        let mut text = String::new();
        // Writing to a `String` can't fail.
        let _ = prometheus_text::encode(&mut text, &self.registry)
            .and_then(|()| members::write(&mut text, &snapshot.statuses, at));
        text
    }
}
