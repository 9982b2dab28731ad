//! Candidates: workloads that might run ZooKeeper, and the results of probing their pods. A
//! workload is evaluated again whenever it changes.

use std::collections::{BTreeSet, HashMap};

use k8s_openapi::api::apps::v1::StatefulSet;
use menagerie_model::Uid;
use parking_lot::{Mutex, RwLock};

use super::{Cluster, PodPort, driver, pod::Pod};

/// A workload that might run ZooKeeper, hasn't been probed yet, and has a pod to probe.
#[derive(Clone, Debug)]
pub struct Candidate {
    /// The UID of the StatefulSet, or of the pods' controller.
    pub uid: Uid,
    pub name: String,
    /// The pod and client port to probe.
    pub target: PodPort,
}

/// Candidates and probe results, keyed by workload UID.
#[derive(Debug, Default)]
pub(super) struct Candidates {
    /// Candidates that haven't been probed yet.
    pending: Mutex<HashMap<Uid, Candidate>>,
    /// Whether the probed pod responded as a ZooKeeper server.
    probe_results: RwLock<HashMap<Uid, bool>>,
}

impl Candidates {
    fn probe_result(&self, uid: Option<&str>) -> Option<bool> {
        self.probe_results.read().get(uid?).copied()
    }
}

impl Cluster {
    /// Returns the candidates that haven't been probed yet.
    pub fn candidates(&self) -> Vec<Candidate> {
        self.candidates.pending.lock().values().cloned().collect()
    }

    /// Re-evaluates whether the workloads with this name are candidates.
    pub fn refresh_candidate(&self, namespace: &str, name: &str) {
        let set = self
            .objects
            .stateful_sets
            .find(namespace, name)
            .and_then(|set| self.stateful_set_candidate(&set));
        let pods = self.objects.pods.in_namespace(namespace).into_iter();
        let pods = pods.filter(|pod| {
            driver::is_candidate_pod(pod) && driver::workload_name(pod).as_deref() == Some(name)
        });
        let candidates: Vec<Candidate> =
            set.into_iter().chain(pods.filter_map(|pod| self.pod_candidate(&pod))).collect();
        let mut pending = self.candidates.pending.lock();
        pending.retain(|_, candidate| {
            (candidate.target.namespace.as_str(), candidate.name.as_str()) != (namespace, name)
        });
        pending.extend(candidates.into_iter().map(|candidate| (candidate.uid.clone(), candidate)));
    }

    /// Rebuilds the list of candidates from all workloads.
    pub fn refresh_all_candidates(&self) {
        let sets = self
            .objects
            .stateful_sets
            .all()
            .into_iter()
            .filter_map(|set| self.stateful_set_candidate(&set));
        let pods = self.objects.pods.all().into_iter().filter(|pod| driver::is_candidate_pod(pod));
        let candidates = sets.chain(pods.filter_map(|pod| self.pod_candidate(&pod)));
        let candidates = candidates.map(|candidate| (candidate.uid.clone(), candidate)).collect();
        *self.candidates.pending.lock() = candidates;
    }

    fn stateful_set_candidate(&self, set: &StatefulSet) -> Option<Candidate> {
        let uid = set.metadata.uid.clone()?;
        if self.candidates.probe_result(Some(&uid)).is_some()
            || !self.objects.owners.for_stateful_set(set).is_empty()
        {
            return None;
        }
        let (_, container) = driver::candidate_evidence(set)?;
        let namespace = set.metadata.namespace.clone()?;
        let name = set.metadata.name.clone()?;
        let is_probeable = |pod: &Pod| {
            pod.controller().map(|controller| &controller.uid) == Some(&uid)
                && pod.status.pod_ip.is_some()
        };
        let pod =
            self.objects.pods.in_namespace(&namespace).into_iter().find(|pod| is_probeable(pod))?;
        Some(Candidate {
            uid: uid.into(),
            name,
            target: probe_target(&pod, driver::client_port(container))?,
        })
    }

    fn pod_candidate(&self, pod: &Pod) -> Option<Candidate> {
        let uid = driver::workload_uid(pod)?.to_owned();
        let is_pending =
            self.candidates.probe_result(Some(&uid)).is_none() && pod.status.pod_ip.is_some();
        is_pending.then(|| {
            Some(Candidate {
                uid: uid.into(),
                name: driver::workload_name(pod)?,
                target: probe_target(pod, driver::workload_client_port(pod))?,
            })
        })?
    }

    /// Records whether the candidate's pod responded as a ZooKeeper server, and marks the workload
    /// as changed.
    pub fn record_probe(&self, candidate: &Candidate, is_zookeeper: bool) {
        self.candidates.pending.lock().remove(&candidate.uid);
        *self.candidates.probe_results.write().entry(candidate.uid.clone()).or_default() |=
            is_zookeeper;
        self.changes.touch(&candidate.target.namespace, &candidate.name);
    }

    /// Accepts the results of earlier probes that found ZooKeeper. A probe by this replica that got
    /// no response doesn't overrule them.
    pub fn restore_confirmed(&self, uids: Vec<Uid>) {
        if !uids.is_empty() {
            self.candidates.probe_results.write().extend(uids.into_iter().map(|uid| (uid, true)));
            self.changes.touch_everything();
        }
    }

    /// Returns the UIDs of the existing workloads that are listed only because a probe found
    /// ZooKeeper.
    pub fn confirmed_workloads(&self) -> BTreeSet<Uid> {
        let sets = self
            .objects
            .stateful_sets
            .all()
            .into_iter()
            .filter(|set| self.is_confirmed_zookeeper(set));
        let pods = self
            .objects
            .pods
            .all()
            .into_iter()
            .filter(|pod| !pod.is_in_stateful_set() && self.is_confirmed_zookeeper_pod(pod));
        let set_uids = sets.filter_map(|set| set.metadata.uid.clone());
        set_uids
            .chain(pods.filter_map(|pod| driver::workload_uid(&pod).map(str::to_owned)))
            .map(Uid::from)
            .collect()
    }

    /// Returns whether a probe found ZooKeeper and the StatefulSet itself is still inconclusive.
    pub(super) fn is_confirmed_zookeeper(&self, set: &StatefulSet) -> bool {
        self.candidates.probe_result(set.metadata.uid.as_deref()) == Some(true)
            && driver::candidate_evidence(set).is_some()
    }

    /// Like `is_confirmed_zookeeper`, for a pod that doesn't belong to a StatefulSet.
    pub(super) fn is_confirmed_zookeeper_pod(&self, pod: &Pod) -> bool {
        self.candidates.probe_result(driver::workload_uid(pod)) == Some(true)
            && driver::is_candidate_pod(pod)
    }
}

fn probe_target(pod: &Pod, port: u16) -> Option<PodPort> {
    let namespace = pod.metadata.namespace.clone()?;
    let name = pod.metadata.name.clone()?;
    Some(PodPort { namespace, pod: name, ip: pod.status.pod_ip.clone(), port })
}
