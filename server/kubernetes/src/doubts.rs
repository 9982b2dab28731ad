//! Candidates: workloads that might run ZooKeeper, and the results of probing their pods. A workload is evaluated again whenever it
//! changes.

use std::{
    collections::HashMap,
    sync::{Mutex, MutexGuard, PoisonError, RwLock},
};

use k8s_openapi::api::apps::v1::StatefulSet;

use super::{Cluster, Place, driver, pod::Pod};

/// A workload that might run ZooKeeper, hasn't been probed yet, and has a pod to probe.
#[derive(Clone, Debug)]
pub struct Doubt {
    /// The UID of the StatefulSet, or of the pods' controller.
    pub uid: String,
    pub name: String,
    /// The pod and client port to probe.
    pub place: Place,
}

/// Candidates and probe results, keyed by workload UID.
#[derive(Debug, Default)]
pub(super) struct Doubts {
    /// Candidates that haven't been probed yet.
    open: Mutex<HashMap<String, Doubt>>,
    /// Whether the probed pod responded as a ZooKeeper server.
    heard: RwLock<HashMap<String, bool>>,
}

impl Doubts {
    fn open(&self) -> MutexGuard<'_, HashMap<String, Doubt>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn heard(&self, uid: Option<&str>) -> Option<bool> {
        self.heard.read().unwrap_or_else(PoisonError::into_inner).get(uid?).copied()
    }
}

impl Cluster {
    /// Returns the candidates that haven't been probed yet.
    pub fn doubts(&self) -> Vec<Doubt> {
        self.doubts.open().values().cloned().collect()
    }

    /// Re-evaluates whether the workloads with this name are candidates.
    pub fn weigh(&self, namespace: &str, name: &str) {
        let set = self.objects.stateful_sets.find(namespace, name).and_then(|set| self.doubt(&set));
        let pods = self.objects.pods.within(namespace).into_iter();
        let pods = pods.filter(|pod| driver::is_loose_doubt(pod) && driver::makers_name(pod).as_deref() == Some(name));
        let found: Vec<Doubt> = set.into_iter().chain(pods.filter_map(|pod| self.loose_doubt(&pod))).collect();
        let mut open = self.doubts.open();
        open.retain(|_, doubt| (doubt.place.namespace.as_str(), doubt.name.as_str()) != (namespace, name));
        open.extend(found.into_iter().map(|doubt| (doubt.uid.clone(), doubt)));
    }

    /// Rebuilds the list of candidates from all workloads.
    pub fn weigh_all(&self) {
        let sets = self.objects.stateful_sets.all().into_iter().filter_map(|set| self.doubt(&set));
        let pods = self.objects.pods.all().into_iter().filter(|pod| driver::is_loose_doubt(pod));
        let found = sets.chain(pods.filter_map(|pod| self.loose_doubt(&pod)));
        let found = found.map(|doubt| (doubt.uid.clone(), doubt)).collect();
        *self.doubts.open() = found;
    }

    fn doubt(&self, set: &StatefulSet) -> Option<Doubt> {
        let uid = set.metadata.uid.clone()?;
        if self.doubts.heard(Some(&uid)).is_some() || !self.objects.owners.of_set(set).is_empty() {
            return None;
        }
        let (_, container) = driver::doubt(set)?;
        let (namespace, name) = (set.metadata.namespace.clone()?, set.metadata.name.clone()?);
        let is_its = |pod: &Pod| pod.maker().map(|maker| &maker.uid) == Some(&uid) && pod.status.pod_ip.is_some();
        let pod = self.objects.pods.within(&namespace).into_iter().find(|pod| is_its(pod))?;
        Some(Doubt { uid, name, place: place(&pod, driver::client_port(container))? })
    }

    fn loose_doubt(&self, pod: &Pod) -> Option<Doubt> {
        let uid = driver::makers_uid(pod)?.to_owned();
        let is_open = self.doubts.heard(Some(&uid)).is_none() && pod.status.pod_ip.is_some();
        is_open.then(|| Some(Doubt { uid, name: driver::makers_name(pod)?, place: place(pod, driver::loose_port(pod))? }))?
    }

    /// Records whether the candidate's pod responded as a ZooKeeper server.
    pub fn hear(&self, doubt: &Doubt, is_zookeeper: bool) {
        self.doubts.open().remove(&doubt.uid);
        self.doubts.heard.write().unwrap_or_else(PoisonError::into_inner).insert(doubt.uid.clone(), is_zookeeper);
    }

    /// Returns whether a probe found ZooKeeper and the StatefulSet itself is still inconclusive.
    pub(super) fn says_zookeeper(&self, set: &StatefulSet) -> bool {
        self.doubts.heard(set.metadata.uid.as_deref()) == Some(true) && driver::doubt(set).is_some()
    }

    /// Like `is_confirmed_zookeeper`, for a pod that doesn't belong to a StatefulSet.
    pub(super) fn loose_says_zookeeper(&self, pod: &Pod) -> bool {
        self.doubts.heard(driver::makers_uid(pod)) == Some(true) && driver::is_loose_doubt(pod)
    }
}

fn place(pod: &Pod, port: u16) -> Option<Place> {
    let (namespace, name) = (pod.metadata.namespace.clone()?, pod.metadata.name.clone()?);
    Some(Place { namespace, pod: name, ip: pod.status.pod_ip.clone(), port })
}
