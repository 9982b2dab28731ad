//! What is known now: the objects of each ensemble, the answers of its members, and the status folded from both. Whoever learns something
//! puts it here, and the row on the board follows at once. Nothing is asked from here.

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

/// So long an answer on the client port stands for that port, and so long a silent AdminServer is left alone.
const PLAINLY_MS: i64 = 30_000;
const ADMIN_AGAIN_MS: i64 = 60_000;
/// How long TLS isn't tried again after it failed.
const TLS_AGAIN_MS: i64 = 30_000;
/// So long a port that will speak may take before its first word.
const MUTE_MS: i64 = 10_000;
/// So long an ensemble is healthy before it counts as calm.
const CALM_MS: i64 = 60_000;

/// Objects, answers and the board.
#[derive(Debug, Default)]
pub struct Present {
    /// The newest row per ensemble.
    pub board: Board,
    /// Whose members should be asked at once.
    pub hurry: Hurry,
    /// Gaps without a leader, and elections.
    pub leaders: LeaderWatch,
    /// What polling costs.
    pub costs: Costs,
    /// The operations that hold ensembles, of all replicas. Who changes them has those judged again that they concern.
    pub operations: watch::Sender<OpenOperations>,
    known: RwLock<Ensembles>,
    /// One fold at a time, or a status of a moment ago could overtake the present one on its way to the board.
    folding: Mutex<()>,
}

impl Present {
    /// An ensemble's objects, or those of a part of one, read again.
    pub fn observe(&self, observed: ObservedEnsemble, silent_since: Option<Timestamp>, now: Timestamp) {
        let name = self.change(|known| known.observe(observed, silent_since));
        self.fold(&name, now);
    }

    /// Objects that are no longer there.
    pub fn forget(&self, name: &EnsembleName, now: Timestamp) {
        let changed = self.change(|known| known.forget(name));
        self.follow(changed, now);
    }

    /// Forgets what is no longer among the names that a cluster was just read to have.
    pub fn keep(&self, cluster: &str, there: &HashSet<EnsembleName>, now: Timestamp) {
        for gone in self.read(|known| known.missing(cluster, there)) {
            self.forget(&gone, now);
        }
        let changed = self.change(|known| known.remind(Some(cluster)));
        self.follow(changed, now);
    }

    /// Who belonged to ensembles when their members said so last: for those of which nobody can be asked now.
    pub fn remember(&self, remembered: Vec<Remembered>, now: Timestamp) {
        let changed = self.change(|known| {
            known.remember(remembered);
            known.remind(None)
        });
        self.follow(changed, now);
    }

    /// Judges these ensembles again, and takes those off the board that are none any more.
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

    /// The ensemble that objects of this name belong to: most often it has that name itself.
    pub fn whole_of(&self, part: &EnsembleName) -> EnsembleName {
        self.read(|known| known.whole_of(part).unwrap_or(part).clone())
    }

    /// A cluster that stopped answering, or answers again.
    pub fn silence(&self, cluster: &str, since: Option<Timestamp>, now: Timestamp) {
        for name in self.names().into_iter().filter(|name| name.cluster == cluster) {
            let before = self.change(|known| known.get_mut(&name).map(|entry| std::mem::replace(&mut entry.silent_since, since)));
            if since.is_some() || before != Some(None) {
                self.fold(&name, now);
            }
        }
    }

    /// A member's answer.
    pub fn probed(&self, name: &EnsembleName, pod: &str, now: Timestamp, learn: impl FnOnce(&mut ProbeMemory)) {
        if self.note(name, pod, learn).is_some() {
            self.fold(name, now);
        }
    }

    /// An answer that reaches the board with the next fold.
    pub fn note<T>(&self, name: &EnsembleName, pod: &str, learn: impl FnOnce(&mut ProbeMemory) -> T) -> Option<T> {
        self.change(|known| known.get_mut(name).map(|entry| learn(entry.probes.entry(pod.to_owned()).or_default())))
    }

    /// Whether an ensemble has been healthy for a while under a leader that is seen, and no operation holds it.
    pub fn is_calm(&self, name: &EnsembleName, now: Timestamp) -> bool {
        let is_well = |status: &EnsembleStatus| status.health == Health::Serves && status.leader.is_some() && status.underway.is_none();
        let is_free = self.operations.borrow().as_deref().is_none_or(|open| !open.contains_key(name));
        is_free && self.board.find(name).is_some_and(|row| is_well(&row.status) && row.status.since.plus_ms(CALM_MS) <= now)
    }

    /// The voting view, by a member that was asked for it just now.
    pub fn told_view(&self, name: &EnsembleName, view: Vec<MyId>, now: Timestamp) {
        if self.change(|known| known.get_mut(name).map(|entry| entry.told.view = Some((now, view))).is_some()) {
            self.fold(name, now);
        }
    }

    /// The committed configuration, read just now: it says who belongs to the ensemble.
    pub fn told_config(&self, name: &EnsembleName, config: Committed, now: Timestamp) {
        let changed = self.change(|known| known.configure(name, config));
        self.follow(changed, now);
    }

    /// Whether each of these pods was asked after that moment and answered that it serves.
    pub fn heard_since(&self, name: &EnsembleName, mut pods: impl Iterator<Item = String>, since: Instant) -> bool {
        self.read(|known| {
            let probes = known.get(name).map(|entry| &entry.probes);
            pods.all(|pod| probes.and_then(|probes| probes.get(&pod)?.asked).is_some_and(|asked| asked > since))
        })
    }

    /// Whether the client port of the pod with that uid answers nothing but TLS, as was tried.
    pub fn is_tls_only(&self, name: &EnsembleName, pod: &str, uid: &str) -> bool {
        self.remembers(name, pod, uid, |memory| memory.tls_only == Some(true))
    }

    /// Returns the port that a pod takes clients at by TLS, if that isn't the ensemble's client port.
    pub fn tls_port(&self, name: &EnsembleName, pod: &str, uid: &str) -> Option<u16> {
        let mut port = None;
        self.remembers(name, pod, uid, |memory| {
            port = memory.tls_port;
            true
        });
        port
    }

    /// Returns why TLS failed a moment ago with a pod that has never answered there. Each failed handshake leaves a stack trace in its log.
    pub fn recent_tls_failure(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> Option<String> {
        let mut cause = None;
        self.remembers(name, pod, uid, |memory| {
            let recent = memory.tls_failure.as_ref().filter(|(at, _)| at.plus_ms(TLS_AGAIN_MS) > now && memory.plainly.is_none());
            cause = recent.map(|(_, cause)| cause.clone());
            true
        });
        cause
    }

    /// Whether a pod has never answered at the client port, and has no known port for TLS either.
    pub fn has_no_known_port(&self, name: &EnsembleName, pod: &str, uid: &str) -> bool {
        !self.remembers(name, pod, uid, |memory| {
            memory.tls_only == Some(true) || memory.plainly.is_some() || memory.not_serving_at.is_some()
        })
    }

    /// Whether the pod's AdminServer failed to answer a moment ago.
    pub fn is_admin_silent(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> bool {
        self.remembers(name, pod, uid, |memory| memory.admin_silent.is_some_and(|at| at.plus_ms(ADMIN_AGAIN_MS) > now))
    }

    /// Whether the AdminServer may answer for the client port: that one served a moment ago, or up to `longer` before, and the AdminServer is not known to be
    /// silent.
    pub fn may_be_quiet(&self, name: &EnsembleName, pod: &str, uid: &str, longer: Duration, now: Timestamp) -> bool {
        let plainly_ms = PLAINLY_MS + longer.as_millis() as i64;
        let within = |at: Option<Timestamp>, span: i64| at.is_some_and(|at| at.plus_ms(span) > now);
        let serves = |memory: &ProbeMemory| matches!(memory.last, Some((_, Answer::Serving { .. })));
        self.remembers(name, pod, uid, |memory| {
            serves(memory) && within(memory.plainly, plainly_ms) && !within(memory.admin_silent, ADMIN_AGAIN_MS)
        })
    }

    /// Whether that is worth a try: it has never said a word for a while, and was not greeted yet. One that only starts slowly would log an error for it.
    pub fn may_want_tls(&self, name: &EnsembleName, pod: &str, uid: &str, now: Timestamp) -> bool {
        let spoke = |memory: &ProbeMemory| memory.srvr.is_some() || memory.not_serving_at.is_some();
        let is_mute = |memory: &ProbeMemory| memory.mute_since.is_some_and(|since| since.plus_ms(MUTE_MS) <= now) && !spoke(memory);
        self.remembers(name, pod, uid, |memory| memory.tls_only.is_none() && is_mute(memory))
    }

    /// Whether the package's public default makes a client the super-user of an ensemble, as was just tried.
    pub fn tried_default(&self, name: &EnsembleName, opens: bool, now: Timestamp) {
        self.change(|known| {
            if let Some(entry) = known.get_mut(name) {
                Arc::make_mut(&mut entry.observed).default_opens = Some(opens);
            }
        });
        self.fold(name, now);
    }

    /// Whether the settings of an ensemble that this panel made leave the AdminServer's copies open, as was just read.
    pub fn read_copies(&self, name: &EnsembleName, open: bool, now: Timestamp) {
        self.change(|known| {
            if let Some(entry) = known.get_mut(name) {
                Arc::make_mut(&mut entry.observed).startup.copies_open = open;
            }
        });
        self.fold(name, now);
    }

    /// Judges an ensemble again: time alone can make an answer too old.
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

    /// Judges those again that an operation held before or holds now.
    pub fn operated(&self, before: &OpenOperations, now_open: &OpenOperations, now: Timestamp) {
        let held: HashSet<&EnsembleName> = [before, now_open].into_iter().flatten().flat_map(|open| open.keys()).collect();
        held.into_iter().for_each(|name| self.fold(name, now));
    }

    /// Judges those of a cluster again whose operators' objects are in trouble: by lasting it becomes a finding, and nobody else tells of that.
    pub fn ripen(&self, cluster: &str, now: Timestamp) {
        let troubled = |observed: &Arc<ObservedEnsemble>| observed.name.cluster == cluster && !observed.troubles.is_empty();
        for observed in self.all_observed().into_iter().filter(troubled) {
            self.fold(&observed.name, now);
        }
    }

    /// Every ensemble's name.
    pub fn names(&self) -> Vec<EnsembleName> {
        self.read(|known| known.names().cloned().collect())
    }

    /// One ensemble's objects.
    pub fn observed(&self, name: &EnsembleName) -> Option<Arc<ObservedEnsemble>> {
        self.read(|known| known.get(name).map(|entry| entry.observed.clone()))
    }

    /// Every ensemble's objects.
    pub fn all_observed(&self) -> Vec<Arc<ObservedEnsemble>> {
        self.read(|known| known.values().map(|entry| entry.observed.clone()).collect())
    }

    fn remembers(&self, name: &EnsembleName, pod: &str, uid: &str, is_so: impl FnOnce(&ProbeMemory) -> bool) -> bool {
        self.read(|known| {
            let memory = known.get(name).and_then(|entry| entry.probes.get(pod));
            memory.is_some_and(|memory| memory.pod_uid.as_deref() == Some(uid) && is_so(memory))
        })
    }

    // Entries are changed in place by small closures that do not panic, so a poisoned lock is as good as any.
    fn read<T>(&self, look: impl FnOnce(&Ensembles) -> T) -> T {
        look(&self.known.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change<T>(&self, change: impl FnOnce(&mut Ensembles) -> T) -> T {
        change(&mut self.known.write().unwrap_or_else(PoisonError::into_inner))
    }
}
