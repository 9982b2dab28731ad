//! The current state of the fleet: each ensemble's Kubernetes objects, its members' probe results,
//! and the status computed from both.
//!
//! Callers push updates, and the status table reflects them immediately. This module makes no
//! requests.

mod ensembles;
mod evidence;
mod paths;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use menagerie_core::observed::{
    CommittedConfig, Inspection, ObservedEnsemble, ProbeOutcome, ProbeState, StoredConfig,
    TenantReport,
};
use menagerie_model::{
    EnsembleKind, EnsembleName, EnsembleStatus, Health, MyId, Timestamp, Uid,
    ensemble::{client_problem::ClientReport, finding::Finding},
    timeline::past::PastState,
};
use parking_lot::{Mutex, MutexGuard, RwLock};
use tokio::{sync::watch, time::Instant};

use super::{
    LeaderWatch, PollCosts, PollRequests, StatusTable,
    maintenance::{self, OpenOperations},
    project,
};
use ensembles::Ensembles;
use evidence::EvidenceEntry;

/// How long a response on the client port counts as proof that the port works.
const CLIENT_PORT_TTL_MS: i64 = 30_000;
const ADMIN_RETRY_DELAY_MS: i64 = 60_000;
/// The delay before TLS is retried after a failure.
const TLS_RETRY_DELAY_MS: i64 = 30_000;
/// How long a plaintext port may take to respond for the first time.
const FIRST_RESPONSE_TIMEOUT_MS: i64 = 10_000;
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

    /// Applies a member's probe result and refreshes the status.
    pub fn record_probe(
        &self,
        name: &EnsembleName,
        pod: &str,
        now: Timestamp,
        update: impl FnOnce(&mut ProbeState),
    ) {
        if self.update_probe(name, pod, update).is_some() {
            self.refresh(name, now);
        }
    }

    /// Applies a probe result without refreshing the status. It shows after the next refresh.
    pub fn update_probe<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        update: impl FnOnce(&mut ProbeState) -> T,
    ) -> Option<T> {
        self.write(|ensembles| {
            ensembles
                .get_mut(name)
                .map(|entry| update(entry.probes.entry(pod.to_owned()).or_default()))
        })
    }

    /// Like [`Self::update_probe`], but drops the result if another pod has taken the name.
    ///
    /// A poll of a deleted pod can time out after its successor has started, and would reset what
    /// is known about that.
    pub fn update_probe_of<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        update: impl FnOnce(&mut ProbeState) -> T,
    ) -> Option<T> {
        self.write(|ensembles| {
            let entry = ensembles.get_mut(name)?;
            let facts = entry
                .observed
                .members
                .iter()
                .find(|member| member.pod == pod)
                .and_then(|member| member.facts.as_ref());
            let is_current = facts.is_none_or(|facts| facts.uid == *uid);
            if !is_current {
                return None;
            }
            let probe = entry.probes.entry(pod.to_owned()).or_default();
            probe.bind_to_pod(uid);
            Some(update(probe))
        })
    }

    /// Returns whether the canary's last session to this member has failed.
    pub fn has_failed_canary(&self, name: &EnsembleName, pod: &str, now: Timestamp) -> bool {
        self.read(|ensembles| {
            ensembles
                .get(name)
                .and_then(|entry| entry.probes.get(pod))
                .and_then(|probe| probe.canary.failures(probe.serving_since, now))
                .is_some()
        })
    }

    /// Returns what was found in this pod so far, and when its member last served for a while.
    pub fn inspection_of(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
    ) -> (Inspection, Option<Timestamp>) {
        let found = self.read_probe(name, pod, uid, |probe| {
            (probe.inspection.as_deref().cloned().unwrap_or_default(), probe.recovered_at)
        });
        found.unwrap_or_default()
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

    /// Records the voting view that a member has just reported.
    pub fn set_voting_view(&self, name: &EnsembleName, view: Vec<MyId>, now: Timestamp) {
        let is_known = self.write(|ensembles| {
            let Some(entry) = ensembles.get_mut(name) else { return false };
            entry.reported.voting_view = Some((now, view));
            true
        });
        if is_known {
            self.refresh(name, now);
        }
    }

    /// Replaces what was measured about the clients of the ensemble with this UID.
    pub fn set_client_reports(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        reports: Vec<ClientReport>,
        now: Timestamp,
    ) {
        let has_changed = self.write(|ensembles| {
            let Some(entry) = ensembles.get_mut(name) else { return false };
            if entry.observed.uid != *uid || entry.reported.clients == reports {
                return false;
            }
            entry.reported.clients = reports;
            true
        });
        if has_changed {
            self.refresh(name, now);
        }
    }

    /// Replaces the result of the last check of the tenant with this UID.
    pub fn set_tenant_report(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        report: TenantReport,
        now: Timestamp,
    ) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name).filter(|entry| entry.observed.uid == *uid)
            {
                entry.reported.tenant = Some(report);
            }
        });
        self.refresh(name, now);
    }

    /// Records the committed configuration that was just read. It determines which members belong
    /// to the ensemble.
    pub fn set_config(&self, name: &EnsembleName, config: CommittedConfig, now: Timestamp) {
        let changed = self.write(|ensembles| ensembles.apply_config(name, config));
        self.refresh_or_remove(changed, now);
    }

    /// Returns the hosts in the committed configuration. Empty if it hasn't been read.
    pub fn server_hosts(&self, name: &EnsembleName) -> Vec<String> {
        self.read(|ensembles| {
            let config = ensembles.get(name).and_then(|entry| entry.reported.config.as_ref());
            config
                .map(|config| config.servers().map(|(_, host, _)| host.to_owned()).collect())
                .unwrap_or_default()
        })
    }

    /// Returns whether each of these pods has said after `since` that it isn't serving.
    pub fn all_waiting_since<'a>(
        &self,
        name: &EnsembleName,
        mut pods: impl Iterator<Item = &'a str>,
        since: Timestamp,
    ) -> bool {
        self.read(|ensembles| {
            let probes = ensembles.get(name).map(|entry| &entry.probes);
            pods.all(|pod| probes.and_then(|probes| probes.get(pod)?.not_serving_at) > Some(since))
        })
    }

    /// Returns whether each of these pods was polled after `since` and reported that it is serving.
    pub fn all_serving_since(
        &self,
        name: &EnsembleName,
        mut pods: impl Iterator<Item = String>,
        since: Instant,
    ) -> bool {
        self.read(|ensembles| {
            let probes = ensembles.get(name).map(|entry| &entry.probes);
            pods.all(|pod| {
                probes
                    .and_then(|probes| probes.get(&pod)?.polled_at)
                    .is_some_and(|polled_at| polled_at > since)
            })
        })
    }

    /// Returns whether the pod's client port accepts only TLS, as a probe has found or an
    /// administrator has declared.
    pub fn is_tls_only(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> bool {
        let is_declared = match name.kind() {
            EnsembleKind::ByAddress => self
                .observed(name)
                .and_then(|observed| observed.addresses.clone())
                .is_some_and(|addresses| addresses.uses_tls),
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
        };
        is_declared || self.probe_matches(name, pod, uid, |probe| probe.tls_only == Some(true))
    }

    /// Returns the pod's TLS client port, if it differs from the ensemble's client port.
    pub fn tls_port(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> Option<u16> {
        self.read_probe(name, pod, uid, |probe| probe.tls_port)?
    }

    /// Returns the cause of a recent TLS failure with a pod that has never responded on that port.
    /// Each failed handshake leaves a stack trace in the pod's log.
    pub fn recent_tls_failure(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> Option<String> {
        self.read_probe(name, pod, uid, |probe| {
            let (at, cause) = probe.tls_failure.as_ref()?;
            let is_recent = at.plus_ms(TLS_RETRY_DELAY_MS) > now;
            (is_recent && probe.client_port_served_at.is_none()).then(|| cause.clone())
        })?
    }

    /// Returns whether a pod has never responded on the client port and has no known TLS port
    /// either.
    pub fn has_no_known_port(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> bool {
        !self.probe_matches(name, pod, uid, |probe| {
            probe.tls_only == Some(true)
                || probe.client_port_served_at.is_some()
                || probe.not_serving_at.is_some()
        })
    }

    /// Returns whether the pod's AdminServer recently failed to respond.
    pub fn is_admin_unreachable(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> bool {
        self.probe_matches(name, pod, uid, |probe| {
            probe.admin_failed_at.is_some_and(|at| at.plus_ms(ADMIN_RETRY_DELAY_MS) > now)
        })
    }

    /// Returns whether the AdminServer may be polled instead of the client port.
    ///
    /// The client port must have served within `CLIENT_PORT_TTL_MS` plus `extra_ttl`, and the
    /// AdminServer must not have failed recently.
    pub fn can_poll_via_admin(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        extra_ttl: Duration,
        now: Timestamp,
    ) -> bool {
        let ttl_ms = CLIENT_PORT_TTL_MS + extra_ttl.as_millis() as i64;
        self.probe_matches(name, pod, uid, |probe| {
            let serves = matches!(probe.last, Some((_, ProbeOutcome::Serving { .. })));
            let is_port_proven =
                probe.client_port_served_at.is_some_and(|at| at.plus_ms(ttl_ms) > now);
            let has_admin_failed =
                probe.admin_failed_at.is_some_and(|at| at.plus_ms(ADMIN_RETRY_DELAY_MS) > now);
            serves && is_port_proven && !has_admin_failed
        })
    }

    /// Returns whether a TLS handshake is worth trying: the pod has never responded, has had time
    /// to, and TLS hasn't been tried yet. A server that is only slow to start would log the
    /// handshake as an error.
    pub fn should_try_tls(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> bool {
        self.probe_matches(name, pod, uid, |probe| {
            let has_responded = probe.srvr.is_some() || probe.not_serving_at.is_some();
            let has_had_time = probe
                .unresponsive_since
                .is_some_and(|since| since.plus_ms(FIRST_RESPONSE_TIMEOUT_MS) <= now);
            probe.tls_only.is_none() && has_had_time && !has_responded
        })
    }

    /// Records whether the package's publicly known default password gives super-user access to an
    /// ensemble.
    pub fn set_default_login_works(&self, name: &EnsembleName, works: bool, now: Timestamp) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name) {
                Arc::make_mut(&mut entry.observed).default_password_works = Some(works);
            }
        });
        self.refresh(name, now);
    }

    /// Records whether the settings of an ensemble created by Menagerie leave the AdminServer's
    /// snapshot endpoint open.
    pub fn set_snapshots_open(&self, name: &EnsembleName, is_open: bool, now: Timestamp) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name) {
                Arc::make_mut(&mut entry.observed).startup.snapshots_open = is_open;
            }
        });
        self.refresh(name, now);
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
            let evidence = self.evidence_of(name, &entry.observed.uid);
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

    fn probe_matches(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        predicate: impl FnOnce(&ProbeState) -> bool,
    ) -> bool {
        self.read_probe(name, pod, uid, predicate).unwrap_or(false)
    }

    /// Reads the probe results of a pod, unless they are of another pod of its name.
    fn read_probe<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        read: impl FnOnce(&ProbeState) -> T,
    ) -> Option<T> {
        self.read(|ensembles| {
            let probe = ensembles.get(name)?.probes.get(pod)?;
            (probe.pod_uid.as_deref() == Some(uid)).then(|| read(probe))
        })
    }

    fn read<T>(&self, f: impl FnOnce(&Ensembles) -> T) -> T {
        f(&self.ensembles.read())
    }

    fn write<T>(&self, f: impl FnOnce(&mut Ensembles) -> T) -> T {
        f(&mut self.ensembles.write())
    }
}

/// Withdraws all that was concluded from missing pods. Keeps the finding that says why they can't
/// be listed.
fn without_pod_verdict(mut status: EnsembleStatus, since: Timestamp) -> EnsembleStatus {
    if status.health == Health::Stopped {
        return status;
    }
    let mut findings = std::mem::take(&mut status.findings);
    findings.retain(|finding| matches!(finding, Finding::KubernetesUnreachable { .. }));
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
