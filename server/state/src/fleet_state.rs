//! The current state of the fleet: each ensemble's Kubernetes objects, its members' probe results,
//! and the status computed from both.
//!
//! Callers push updates, and the status table reflects them immediately. This module makes no
//! requests.

mod ensembles;
mod evidence;
mod paths;
mod probes;
mod reports;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use menagerie_core::observed::{ObservedEnsemble, StoredConfig};
use menagerie_model::{
    EnsembleKind, EnsembleName, EnsembleStatus, Health, Timestamp, Uid,
    ensemble::{data_loss::DataLoss, finding::Finding},
    timeline::past::PastState,
};
use parking_lot::{Mutex, MutexGuard, RwLock};
use tokio::sync::watch;

use super::{
    LeaderWatch, PollCosts, PollRequests, StatusTable,
    maintenance::{self, OpenOperations},
    project,
};
use ensembles::Ensembles;
use evidence::EvidenceEntry;

/// How long an ensemble must be healthy to count as calm.
const CALM_AFTER_MS: i64 = 60_000;

/// The Kubernetes objects, probe results and statuses of all ensembles.
#[derive(Debug, Default)]
pub struct FleetState {
    /// The latest status of each ensemble.
    pub statuses: StatusTable,
    pub poll_requests: PollRequests,
    /// Leaderless periods and elections.
    pub leaders: LeaderWatch,
    pub costs: PollCosts,
    /// The open operations of all replicas. Call `on_operations_changed` after changing them.
    pub operations: watch::Sender<OpenOperations>,
    ensembles: RwLock<Ensembles>,
    /// The results of comparisons, by ensemble. It is loaded before the ensembles are listed.
    evidence: RwLock<HashMap<EnsembleName, EvidenceEntry>>,
    /// The data that ensembles have lost, by UID. `None` until Postgres has answered.
    losses: RwLock<Option<HashMap<Uid, DataLoss>>>,
    /// The clusters whose first full listing has been applied.
    listed: RwLock<HashSet<String>>,
    /// The clusters whose pods are still being listed, and since when.
    awaiting_pods: RwLock<HashMap<String, Timestamp>>,
    /// Serialises refreshes and removals, so that an older status can't overwrite a newer one or
    /// bring back a removed row.
    refresh_lock: Mutex<()>,
}

impl FleetState {
    /// Updates the Kubernetes objects of an ensemble, or of one of its parts.
    pub fn observe(
        &self,
        observed: ObservedEnsemble,
        unreachable_since: Option<Timestamp>,
        now: Timestamp,
    ) {
        let name = self.write(|ensembles| ensembles.observe(observed, unreachable_since));
        self.refresh(&name, now);
    }

    /// Removes an ensemble or part whose objects were deleted.
    pub fn remove(&self, name: &EnsembleName, now: Timestamp) {
        let changed = self.write(|ensembles| ensembles.remove(name));
        self.refresh_or_remove(changed, now);
    }

    /// Removes the ensembles and parts of a cluster that aren't in `existing`, its latest listing.
    /// No listing has tenants, so they stay.
    pub fn retain(&self, cluster: &str, existing: &HashSet<EnsembleName>, now: Timestamp) {
        for name in self.read(|ensembles| ensembles.missing(cluster, existing)) {
            match name.kind() {
                EnsembleKind::Kubernetes | EnsembleKind::ByAddress => self.remove(&name, now),
                EnsembleKind::Tenant => {}
            }
        }
        let changed = self.write(|ensembles| ensembles.apply_stored_configs(Some(cluster)));
        self.refresh_or_remove(changed, now);
        self.listed.write().insert(cluster.to_owned());
    }

    /// Removes all ensembles of a cluster that is no longer watched.
    pub fn remove_cluster(&self, cluster: &str, now: Timestamp) {
        self.listed.write().remove(cluster);
        self.awaiting_pods.write().remove(cluster);
        for name in self.read(|ensembles| ensembles.missing(cluster, &HashSet::new())) {
            self.remove(&name, now);
        }
    }

    /// Reports a cluster's ensembles as unknown until [`Self::on_pods_listed`]. Their members would
    /// otherwise appear to be down.
    pub fn await_pods(&self, cluster: &str, now: Timestamp) {
        self.awaiting_pods.write().insert(cluster.to_owned(), now);
    }

    /// Ends [`Self::await_pods`]. Call it after the ensembles have been observed with their pods.
    pub fn on_pods_listed(&self, cluster: &str, now: Timestamp) {
        if self.awaiting_pods.write().remove(cluster).is_some() {
            for name in self.names() {
                if name.cluster == cluster {
                    self.refresh(&name, now);
                }
            }
        }
    }

    /// Returns whether a full listing of the cluster has been applied. Until then, some of its
    /// ensembles may be missing.
    pub fn is_listed(&self, cluster: &str) -> bool {
        self.listed.read().contains(cluster)
    }

    pub fn listed_clusters(&self) -> Vec<String> {
        self.listed.read().iter().cloned().collect()
    }

    /// Restores the last reported configurations, for ensembles whose members can't be polled now.
    pub fn restore_configs(&self, stored: Vec<StoredConfig>, now: Timestamp) {
        let changed = self.write(|ensembles| {
            ensembles.set_stored_configs(stored);
            ensembles.apply_stored_configs(None)
        });
        self.refresh_or_remove(changed, now);
    }

    /// Restores since when an ensemble and its members have been as they are, if they were so in
    /// the last recorded state.
    pub fn restore_since(&self, name: &EnsembleName, past: &PastState, now: Timestamp) {
        let guard = self.refresh_lock.lock();
        let Some(mut status) =
            self.statuses.find(name).map(|row| EnsembleStatus::clone(&row.status))
        else {
            return;
        };
        crate::timeline::restore_since(&mut status, past);
        // The findings repeat these times.
        if self.statuses.replace(status) {
            self.refresh_locked(&guard, name, now);
        }
    }

    /// Refreshes these ensembles, and removes those that no longer exist from the status table.
    fn refresh_or_remove(&self, changed: Vec<EnsembleName>, now: Timestamp) {
        for name in changed {
            let guard = self.refresh_lock.lock();
            if self.read(|ensembles| ensembles.get(&name).is_some()) {
                drop(guard);
                self.refresh(&name, now);
            } else {
                self.statuses.remove(&name);
                self.leaders.remove(&name);
                self.costs.forget(&name);
                self.forget_proof(&name);
            }
        }
    }

    /// Returns the ensemble that a part belongs to. Usually both have the same name.
    pub fn ensemble_of(&self, part: &EnsembleName) -> EnsembleName {
        self.read(|ensembles| ensembles.ensemble_of(part).unwrap_or(part).clone())
    }

    /// Records since when a cluster has been unreachable, or with `None` that it has recovered.
    pub fn set_unreachable(&self, cluster: &str, since: Option<Timestamp>, now: Timestamp) {
        for name in self.names().into_iter().filter(|name| name.cluster == cluster) {
            let before = self.write(|ensembles| {
                ensembles
                    .get_mut(&name)
                    .map(|entry| std::mem::replace(&mut entry.unreachable_since, since))
            });
            if since.is_some() || before != Some(None) {
                self.refresh(&name, now);
            }
        }
    }

    /// Returns whether an ensemble has been healthy for a while, with a visible leader and no open
    /// operation.
    pub fn is_calm(&self, name: &EnsembleName, now: Timestamp) -> bool {
        let is_idle =
            self.operations.borrow().as_deref().is_none_or(|open| !open.contains_key(name));
        if !is_idle {
            return false;
        }
        let Some(status) = self.statuses.find(name).map(|row| row.status) else { return false };
        let is_healthy = status.health == Health::Healthy
            && status.leader.is_some()
            && status.maintenance.is_none();
        is_healthy && status.since.plus_ms(CALM_AFTER_MS) <= now
    }

    /// Recomputes an ensemble's status. Even without new input, a response may have expired.
    pub fn refresh(&self, name: &EnsembleName, now: Timestamp) {
        self.refresh_locked(&self.refresh_lock.lock(), name, now);
    }

    fn refresh_locked(&self, _guard: &MutexGuard<'_, ()>, name: &EnsembleName, now: Timestamp) {
        let before = self.statuses.find(name);
        let status = self.read(|ensembles| {
            let entry = ensembles.get(name)?;
            let before = before.as_ref().map(|row| &*row.status);
            if let Some(tenant) = &entry.observed.tenant {
                let host = self
                    .statuses
                    .find(&tenant.host)
                    .map(|row| row.status)
                    .filter(|host| host.uid == tenant.host_uid);
                return Some(crate::projection::tenant::project(
                    &entry.observed,
                    tenant,
                    entry.reported.tenant.as_ref(),
                    host.as_deref(),
                    before,
                    now,
                ));
            }
            let mut evidence = self.evidence_of(name, &entry.observed.uid);
            evidence.loss = self.loss_of(&entry.observed.uid);
            let mut status = project(
                &entry.observed,
                &entry.probes,
                &entry.reported,
                &evidence,
                before,
                entry.unreachable_since,
                now,
            );
            let open = self.operations.borrow().clone();
            let operation = open.as_deref().and_then(|open| open.get(name));
            let maintenance =
                maintenance::detect(&status, &entry.observed, &entry.reported, operation, now);
            maintenance::apply(&mut status, maintenance);
            maintenance::allow_for_trial(&mut status, operation);
            Some(status)
        });
        if let Some(mut status) = status {
            if let Some(since) = self.awaiting_pods.read().get(&name.cluster) {
                status = without_pod_verdict(status, *since);
            }
            self.leaders.record(&status);
            self.statuses.replace(status);
        }
    }

    /// Refreshes the ensembles that had an open operation before, or have one now.
    pub fn on_operations_changed(
        &self,
        before: &OpenOperations,
        after: &OpenOperations,
        now: Timestamp,
    ) {
        let affected: HashSet<&EnsembleName> =
            [before, after].into_iter().flatten().flat_map(|open| open.keys()).collect();
        for name in affected {
            self.refresh(name, now);
        }
    }

    /// Refreshes the ensembles of a cluster that have an operator problem. A problem becomes a
    /// finding once it has lasted long enough, and no event signals that.
    pub fn refresh_operator_problems(&self, cluster: &str, now: Timestamp) {
        for observed in self.all_observed() {
            if observed.name.cluster == cluster && !observed.operator_problems.is_empty() {
                self.refresh(&observed.name, now);
            }
        }
    }

    /// Returns the names of all ensembles.
    pub fn names(&self) -> Vec<EnsembleName> {
        self.read(|ensembles| ensembles.names().cloned().collect())
    }

    /// Returns the Kubernetes objects of an ensemble.
    pub fn observed(&self, name: &EnsembleName) -> Option<Arc<ObservedEnsemble>> {
        self.read(|ensembles| ensembles.get(name).map(|entry| entry.observed.clone()))
    }

    /// Returns the StatefulSet after which the pods are named. An operator may name it differently
    /// from its custom resource.
    pub fn stateful_set(&self, name: &EnsembleName) -> String {
        let observed = self.observed(name);
        observed
            .and_then(|observed| observed.stateful_set.clone())
            .unwrap_or_else(|| name.name.clone())
    }

    /// Returns the Kubernetes objects of all ensembles.
    pub fn all_observed(&self) -> Vec<Arc<ObservedEnsemble>> {
        self.read(|ensembles| ensembles.values().map(|entry| entry.observed.clone()).collect())
    }

    fn read<T>(&self, f: impl FnOnce(&Ensembles) -> T) -> T {
        f(&self.ensembles.read())
    }

    fn write<T>(&self, f: impl FnOnce(&mut Ensembles) -> T) -> T {
        f(&mut self.ensembles.write())
    }
}

/// Withdraws all that was concluded from missing pods. Keeps the finding that says why they can't
/// be listed, and a loss of data.
fn without_pod_verdict(mut status: EnsembleStatus, since: Timestamp) -> EnsembleStatus {
    if status.health == Health::Stopped {
        return status;
    }
    let mut findings = std::mem::take(&mut status.findings);
    findings.retain(|finding| {
        matches!(finding, Finding::KubernetesUnreachable { .. } | Finding::DataVanished { .. })
    });
    EnsembleStatus { findings, ..status.unknown_since(since) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::projection::fixtures::ensemble;

    #[test]
    fn late_poll_of_a_replaced_pod_is_dropped() {
        let state = FleetState::default();
        let observed = ensemble("orders").voters(1).observed();
        let (name, member) = (observed.name.clone(), observed.members[0].clone());
        let (current, replaced) = (member.facts.unwrap().uid.clone(), Uid::from("replaced"));
        state.observe(observed, None, Timestamp::from_ms(0));
        for uid in [&current, &replaced] {
            state.update_probe_of(&name, &member.pod, uid, |probe| probe.bind_to_pod(uid));
        }
        assert!(state.probe_matches(&name, &member.pod, &current, |_| true));
    }

    #[test]
    fn missing_pods_are_no_outage_until_pods_are_listed() {
        let state = FleetState::default();
        let now = Timestamp::from_ms(0);
        let mut observed = ensemble("orders").voters(3).observed();
        observed.members.iter_mut().for_each(|member| member.facts = None);
        let name = observed.name.clone();
        let verdict = || {
            state
                .statuses
                .find(&name)
                .map(|row| (row.status.health, row.status.findings.is_empty()))
        };

        state.await_pods(&name.cluster, now);
        state.observe(observed, None, now);
        state.on_pods_listed("another", now);
        assert_eq!(verdict(), Some((Health::Unknown, true)));
        state.set_unreachable(&name.cluster, Some(now), now);
        assert_eq!(verdict(), Some((Health::Unknown, false)), "the reason is shown");
        state.set_unreachable(&name.cluster, None, now);
        state.on_pods_listed(&name.cluster, now);
        assert_eq!(verdict(), Some((Health::NoQuorum, false)));
    }
}
