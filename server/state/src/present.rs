//! The current state of the fleet: each ensemble's Kubernetes objects, its members' probe results, and the status computed from both.
//!
//! Callers push updates, and the status table reflects them immediately. This module makes no requests.

mod known;

use std::{
    collections::HashSet,
    sync::{Arc, Mutex, PoisonError, RwLock},
    time::Duration,
};

use known::Ensembles;
use menagerie_core::observed::{Answer, Committed, ObservedEnsemble, ProbeMemory, Remembered};
use menagerie_model::{EnsembleName, EnsembleStatus, Health, MyId, Timestamp};
use tokio::{sync::watch, time::Instant};

use super::{
    Board, Costs, Hurry, LeaderWatch, project,
    underway::{self, OpenOperations},
};

/// How long a response on the client port counts as proof that the port works.
const PLAINLY_MS: i64 = 30_000;
const ADMIN_AGAIN_MS: i64 = 60_000;
/// The delay before TLS is retried after a failure.
const TLS_AGAIN_MS: i64 = 30_000;
/// How long a plaintext port may take to respond for the first time.
const MUTE_MS: i64 = 10_000;
/// How long an ensemble must be healthy to count as calm.
const CALM_MS: i64 = 60_000;

/// The Kubernetes objects, probe results and statuses of all ensembles.
#[derive(Debug, Default)]
pub struct Present {
    /// The latest status of each ensemble.
    pub board: Board,
    pub hurry: Hurry,
    /// Leaderless periods and elections.
    pub leaders: LeaderWatch,
    /// The cost of polling.
    pub costs: Costs,
    /// The open operations of all replicas. Call `on_operations_changed` after changing them.
    pub operations: watch::Sender<OpenOperations>,
    known: RwLock<Ensembles>,
    /// Serialises refreshes, so that an older status can't overwrite a newer one in the table.
    folding: Mutex<()>,
}

impl Present {
    /// Updates the Kubernetes objects of an ensemble, or of one of its parts.
    pub fn observe(&self, observed: ObservedEnsemble, silent_since: Option<Timestamp>, now: Timestamp) {
        let name = self.change(|known| known.observe(observed, silent_since));
        self.fold(&name, now);
    }

    /// Removes an ensemble or part whose objects were deleted.
    pub fn forget(&self, name: &EnsembleName, now: Timestamp) {
        let changed = self.change(|known| known.forget(name));
        self.follow(changed, now);
    }

    /// Removes the ensembles and parts of a cluster that aren't in `existing`, its latest listing.
    pub fn keep(&self, cluster: &str, there: &HashSet<EnsembleName>, now: Timestamp) {
        for gone in self.read(|known| known.missing(cluster, there)) {
            self.forget(&gone, now);
        }
        let changed = self.change(|known| known.remind(Some(cluster)));
        self.follow(changed, now);
    }

    /// Restores the last reported configurations, for ensembles whose members can't be polled now.
    pub fn remember(&self, remembered: Vec<Remembered>, now: Timestamp) {
        let changed = self.change(|known| {
            known.remember(remembered);
            known.remind(None)
        });
        self.follow(changed, now);
    }

    /// Refreshes these ensembles, and removes those that no longer exist from the status table.
    fn follow(&self, changed: Vec<EnsembleName>, now: Timestamp) {
        for name in changed {
            if self.read(|known| known.get(&name).is_some()) {
                self.fold(&name, now);
            } else {
                self.board.remove(&name);
                self.leaders.forget(&name);
                self.costs.forget(&name);
            }
        }
    }

    /// Returns the ensemble that a part belongs to. Usually both have the same name.
    pub fn whole_of(&self, part: &EnsembleName) -> EnsembleName {
        self.read(|known| known.whole_of(part).unwrap_or(part).clone())
    }

    /// Records since when a cluster has been unreachable, or with `None` that it has recovered.
    pub fn silence(&self, cluster: &str, since: Option<Timestamp>, now: Timestamp) {
        for name in self.names().into_iter().filter(|name| name.cluster == cluster) {
            let before = self.change(|known| known.get_mut(&name).map(|entry| std::mem::replace(&mut entry.silent_since, since)));
            if since.is_some() || before != Some(None) {
                self.fold(&name, now);
            }
        }
    }

    /// Applies a member's probe result and refreshes the status.
    pub fn probed(&self, name: &EnsembleName, pod: &str, now: Timestamp, learn: impl FnOnce(&mut ProbeMemory)) {
        if self.note(name, pod, learn).is_some() {
            self.fold(name, now);
        }
    }

    /// Applies a probe result without refreshing the status. It shows after the next refresh.
    pub fn note<T>(&self, name: &EnsembleName, pod: &str, learn: impl FnOnce(&mut ProbeMemory) -> T) -> Option<T> {
        self.change(|known| known.get_mut(name).map(|entry| learn(entry.probes.entry(pod.to_owned()).or_default())))
    }

    /// Returns whether an ensemble has been healthy for a while, with a visible leader and no open operation.
    pub fn is_calm(&self, name: &EnsembleName, now: Timestamp) -> bool {
        let is_well = |status: &EnsembleStatus| status.health == Health::Serves && status.leader.is_some() && status.underway.is_none();
        let is_free = self.operations.borrow().as_deref().is_none_or(|open| !open.contains_key(name));
        is_free && self.board.find(name).is_some_and(|row| is_well(&row.status) && row.status.since.plus_ms(CALM_MS) <= now)
    }

    /// Records the voting view that a member has just reported.
    pub fn told_view(&self, name: &EnsembleName, view: Vec<MyId>, now: Timestamp) {
        if self.change(|known| known.get_mut(name).map(|entry| entry.told.view = Some((now, view))).is_some()) {
            self.fold(name, now);
        }
    }

    /// Records the committed configuration that was just read. It determines which members belong to the ensemble.
    pub fn told_config(&self, name: &EnsembleName, config: Committed, now: Timestamp) {
        let changed = self.change(|known| known.configure(name, config));
        self.follow(changed, now);
    }

    /// Returns whether each of these pods was polled after `since` and reported that it is serving.
    pub fn heard_since(&self, name: &EnsembleName, mut pods: impl Iterator<Item = String>, since: Instant) -> bool {
        self.read(|known| {
            let probes = known.get(name).map(|entry| &entry.probes);
            pods.all(|pod| probes.and_then(|probes| probes.get(&pod)?.asked).is_some_and(|asked| asked > since))
        })
    }

    /// Returns whether a probe found that the pod's client port accepts only TLS.
    pub fn is_tls_only(&self, name: &EnsembleName, pod: &str, uid: &str) -> bool {
        self.remembers(name, pod, uid, |memory| memory.tls_only == Some(true))
    }

    /// Returns the pod's TLS client port, if it differs from the ensemble's client port.
    pub fn tls_port(&self, name: &EnsembleName, pod: &str, uid: &str) -> Option<u16> {
        let mut port = None;
        self.remembers(name, pod, uid, |memory| {
            port = memory.tls_port;
            true
        });
        port
    }

    /// Returns the cause of a recent TLS failure with a pod that has never responded on that port. Each failed handshake leaves a stack
    /// trace in the pod's log.
    pub fn recent_tls_failure(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> Option<String> {
        let mut cause = None;
        self.remembers(name, pod, uid, |memory| {
            let recent = memory.tls_failure.as_ref().filter(|(at, _)| at.plus_ms(TLS_AGAIN_MS) > now && memory.plainly.is_none());
            cause = recent.map(|(_, cause)| cause.clone());
            true
        });
        cause
    }

    /// Returns whether a pod has never responded on the client port and has no known TLS port either.
    pub fn has_no_known_port(&self, name: &EnsembleName, pod: &str, uid: &str) -> bool {
        !self.remembers(name, pod, uid, |memory| {
            memory.tls_only == Some(true) || memory.plainly.is_some() || memory.not_serving_at.is_some()
        })
    }

    /// Returns whether the pod's AdminServer recently failed to respond.
    pub fn is_admin_silent(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> bool {
        self.remembers(name, pod, uid, |memory| memory.admin_silent.is_some_and(|at| at.plus_ms(ADMIN_AGAIN_MS) > now))
    }

    /// Returns whether the AdminServer may be polled instead of the client port.
    ///
    /// The client port must have served within `CLIENT_PORT_TTL_MS` plus `extra_ttl`, and the AdminServer must not have failed recently.
    pub fn may_be_quiet(&self, name: &EnsembleName, pod: &str, uid: &str, longer: Duration, now: Timestamp) -> bool {
        let plainly_ms = PLAINLY_MS + longer.as_millis() as i64;
        let within = |at: Option<Timestamp>, span: i64| at.is_some_and(|at| at.plus_ms(span) > now);
        let serves = |memory: &ProbeMemory| matches!(memory.last, Some((_, Answer::Serving { .. })));
        self.remembers(name, pod, uid, |memory| {
            serves(memory) && within(memory.plainly, plainly_ms) && !within(memory.admin_silent, ADMIN_AGAIN_MS)
        })
    }

    /// Returns whether a TLS handshake is worth trying: the pod has never responded, has had time to, and TLS hasn't been tried yet. A
    /// server that is only slow to start would log the handshake as an error.
    pub fn may_want_tls(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> bool {
        let spoke = |memory: &ProbeMemory| memory.srvr.is_some() || memory.not_serving_at.is_some();
        let is_mute = |memory: &ProbeMemory| memory.mute_since.is_some_and(|since| since.plus_ms(MUTE_MS) <= now) && !spoke(memory);
        self.remembers(name, pod, uid, |memory| memory.tls_only.is_none() && is_mute(memory))
    }

    /// Records whether the package's publicly known default password gives super-user access to an ensemble.
    pub fn tried_default(&self, name: &EnsembleName, opens: bool, now: Timestamp) {
        self.change(|known| {
            if let Some(entry) = known.get_mut(name) {
                Arc::make_mut(&mut entry.observed).default_opens = Some(opens);
            }
        });
        self.fold(name, now);
    }

    /// Records whether the settings of an ensemble created by Menagerie leave the AdminServer's snapshot endpoint open.
    pub fn read_copies(&self, name: &EnsembleName, open: bool, now: Timestamp) {
        self.change(|known| {
            if let Some(entry) = known.get_mut(name) {
                Arc::make_mut(&mut entry.observed).startup.copies_open = open;
            }
        });
        self.fold(name, now);
    }

    /// Recomputes an ensemble's status. Even without new input, a response may have expired.
    pub fn fold(&self, name: &EnsembleName, now: Timestamp) {
        let _folding = self.folding.lock().unwrap_or_else(PoisonError::into_inner);
        let before = self.board.find(name);
        let status = self.read(|known| {
            let entry = known.get(name)?;
            let before = before.as_ref().map(|row| &*row.status);
            let mut status = project(&entry.observed, &entry.probes, &entry.told, before, entry.silent_since, now);
            let open = self.operations.borrow().clone();
            let operation = open.as_deref().and_then(|open| open.get(name));
            let explained = underway::of(&status, &entry.observed, &entry.told, operation, now);
            underway::note(&mut status, explained);
            Some(status)
        });
        if let Some(status) = status {
            self.leaders.note(&status);
            self.board.replace(status);
        }
    }

    /// Refreshes the ensembles that had an open operation before, or have one now.
    pub fn operated(&self, before: &OpenOperations, now_open: &OpenOperations, now: Timestamp) {
        let held: HashSet<&EnsembleName> = [before, now_open].into_iter().flatten().flat_map(|open| open.keys()).collect();
        held.into_iter().for_each(|name| self.fold(name, now));
    }

    /// Refreshes the ensembles of a cluster that have an operator problem. A problem becomes a finding once it has lasted long enough, and
    /// no event signals that.
    pub fn ripen(&self, cluster: &str, now: Timestamp) {
        let troubled = |observed: &Arc<ObservedEnsemble>| observed.name.cluster == cluster && !observed.troubles.is_empty();
        for observed in self.all_observed().into_iter().filter(troubled) {
            self.fold(&observed.name, now);
        }
    }

    /// Returns the names of all ensembles.
    pub fn names(&self) -> Vec<EnsembleName> {
        self.read(|known| known.names().cloned().collect())
    }

    /// Returns the Kubernetes objects of an ensemble.
    pub fn observed(&self, name: &EnsembleName) -> Option<Arc<ObservedEnsemble>> {
        self.read(|known| known.get(name).map(|entry| entry.observed.clone()))
    }

    /// Returns the Kubernetes objects of all ensembles.
    pub fn all_observed(&self) -> Vec<Arc<ObservedEnsemble>> {
        self.read(|known| known.values().map(|entry| entry.observed.clone()).collect())
    }

    fn remembers(&self, name: &EnsembleName, pod: &str, uid: &str, is_so: impl FnOnce(&ProbeMemory) -> bool) -> bool {
        self.read(|known| {
            let memory = known.get(name).and_then(|entry| entry.probes.get(pod));
            memory.is_some_and(|memory| memory.pod_uid.as_deref() == Some(uid) && is_so(memory))
        })
    }

    // Entries are updated in place by small closures that don't panic, so lock poisoning can be ignored.
    fn read<T>(&self, look: impl FnOnce(&Ensembles) -> T) -> T {
        look(&self.known.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change<T>(&self, change: impl FnOnce(&mut Ensembles) -> T) -> T {
        change(&mut self.known.write().unwrap_or_else(PoisonError::into_inner))
    }
}
