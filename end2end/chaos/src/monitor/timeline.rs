//! The history of pod states and voters. It does no I/O, and callers pass in the time.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::clock::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodState {
    /// No pod has this name.
    Absent,
    /// The pod is being deleted. It may keep serving for a few seconds.
    Terminating,
    NotServing,
    Serving,
}

/// The time within which a pod watcher must notice a deletion.
const WATCH_DELAY: Duration = Duration::from_millis(1_500);
/// The time within which a poller must notice that a member has stopped responding.
const POLL_DELAY: Duration = Duration::from_secs(5);

/// The history of the successive pods with one name.
#[derive(Debug, Default)]
struct PodHistory {
    uid: String,
    ip: String,
    states: Vec<(Timestamp, PodState)>,
    uids: Vec<(Timestamp, String)>,
}

/// Pod histories by namespace and name, and voter histories by namespace.
#[derive(Debug, Default)]
pub struct Timeline {
    pods: BTreeMap<(String, String), PodHistory>,
    voters: BTreeMap<String, Vec<(Timestamp, Vec<String>)>>,
    /// The latest, by namespace.
    observers: BTreeMap<String, Vec<String>>,
}

fn key(namespace: &str, pod: &str) -> (String, String) {
    (namespace.to_owned(), pod.to_owned())
}

impl Timeline {
    /// Records the current state of a pod in Kubernetes.
    pub fn record_pod(
        &mut self,
        at: Timestamp,
        (namespace, name): (&str, &str),
        uid: &str,
        ip: &str,
        is_terminating: bool,
    ) {
        let pod = self.pods.entry(key(namespace, name)).or_default();
        if pod.uid != uid {
            uid.clone_into(&mut pod.uid);
            pod.uids.push((at, uid.to_owned()));
            pod.states.push((at, PodState::NotServing));
        }
        ip.clone_into(&mut pod.ip);
        if is_terminating && pod.state() != PodState::Terminating {
            pod.states.push((at, PodState::Terminating));
        }
    }

    pub fn record_deletion(&mut self, at: Timestamp, namespace: &str, name: &str, uid: &str) {
        if let Some(pod) = self.pods.get_mut(&key(namespace, name)).filter(|pod| pod.uid == uid) {
            pod.states.push((at, PodState::Absent));
        }
    }

    /// Records the result of a poll, unless the pod has changed in the meantime.
    pub fn record_poll(
        &mut self,
        at: Timestamp,
        namespace: &str,
        name: &str,
        uid: &str,
        is_serving: bool,
    ) {
        let Some(pod) = self.pods.get_mut(&key(namespace, name)).filter(|pod| pod.uid == uid)
        else {
            return;
        };
        let state = if is_serving { PodState::Serving } else { PodState::NotServing };
        if matches!(pod.state(), PodState::NotServing | PodState::Serving) && pod.state() != state {
            pod.states.push((at, state));
        }
    }

    /// Records the voters in the members' committed configuration.
    pub fn record_voters(&mut self, at: Timestamp, namespace: &str, voters: Vec<String>) {
        let history = self.voters.entry(namespace.to_owned()).or_default();
        if history.last().is_none_or(|(_, last)| *last != voters) {
            history.push((at, voters));
        }
    }

    pub fn record_observers(&mut self, namespace: &str, observers: Vec<String>) {
        self.observers.insert(namespace.to_owned(), observers);
    }

    /// Returns the pod names of the voters at the given time.
    pub fn voters(&self, namespace: &str, at: Timestamp) -> Vec<String> {
        let history = self.voters.get(namespace).into_iter().flatten().rev();
        history
            .skip_while(|(since, _)| *since > at)
            .map(|(_, voters)| voters.clone())
            .next()
            .unwrap_or_default()
    }

    /// Returns the name, UID, IP address and state of each existing pod.
    pub fn current_pods(&self, namespace: &str) -> Vec<(String, String, String, PodState)> {
        let pods = self.pods.iter().filter(|((pod_namespace, _), pod)| {
            pod_namespace == namespace && pod.state() != PodState::Absent
        });
        pods.map(|((_, name), pod)| (name.clone(), pod.uid.clone(), pod.ip.clone(), pod.state()))
            .collect()
    }

    /// Returns whether the pods are odd in number, all serving, and exactly the voters. A
    /// standalone server has no voter list.
    pub fn is_healthy(&self, namespace: &str, at: Timestamp) -> bool {
        let pods = self.current_pods(namespace);
        let observes = |name: &&String| {
            self.observers.get(namespace).is_some_and(|observers| observers.contains(name))
        };
        let names: BTreeSet<&str> = pods
            .iter()
            .map(|(name, ..)| name)
            .filter(|name| !observes(name))
            .map(String::as_str)
            .collect();
        let voters = self.voters(namespace, at);
        let voting: BTreeSet<&str> = voters.iter().map(String::as_str).collect();
        let voters_match = names == voting || names.len() == 1 && voting.is_empty();
        voters_match
            && names.len() % 2 == 1
            && pods.iter().all(|(.., state)| *state == PodState::Serving)
    }

    /// Returns whether more than half of the voters are serving.
    pub fn has_quorum(&self, namespace: &str, at: Timestamp) -> bool {
        let voters = self.voters(namespace, at);
        2 * voters.iter().filter(|voter| self.was_serving(namespace, voter, at)).count()
            > voters.len()
    }

    /// Returns the namespace, name, UID and IP address of each pod that can be polled.
    pub fn addresses(&self) -> Vec<(String, String, String, String)> {
        let pods = self.pods.iter().filter(|(_, pod)| {
            !pod.ip.is_empty() && matches!(pod.state(), PodState::NotServing | PodState::Serving)
        });
        pods.map(|((namespace, name), pod)| {
            (namespace.clone(), name.clone(), pod.uid.clone(), pod.ip.clone())
        })
        .collect()
    }

    /// Returns the UID of the pod that had this name at the given time.
    pub fn uid(&self, namespace: &str, name: &str, at: Timestamp) -> Option<String> {
        let uids = &self.pods.get(&key(namespace, name))?.uids;
        uids.iter().rev().find(|(since, _)| *since <= at).map(|(_, uid)| uid.clone())
    }

    pub fn was_serving(&self, namespace: &str, name: &str, at: Timestamp) -> bool {
        self.pods
            .get(&key(namespace, name))
            .is_some_and(|pod| pod.state_at(at) == PodState::Serving)
    }

    /// Returns whether, at the given time, the member had been down long enough for Menagerie to
    /// notice.
    pub fn was_known_down(&self, namespace: &str, name: &str, at: Timestamp) -> bool {
        let Some(pod) = self.pods.get(&key(namespace, name)) else { return true };
        let down_states = pod
            .states
            .iter()
            .rev()
            .skip_while(|(since, _)| *since > at)
            .take_while(|(_, state)| *state != PodState::Serving);
        let is_noticeable = |(since, state): &(Timestamp, PodState)| {
            let delay = if *state == PodState::NotServing { POLL_DELAY } else { WATCH_DELAY };
            at.since(*since) > delay
        };
        down_states.into_iter().any(is_noticeable)
    }
}

impl PodHistory {
    fn state(&self) -> PodState {
        self.states.last().map_or(PodState::Absent, |(_, state)| *state)
    }

    fn state_at(&self, at: Timestamp) -> PodState {
        self.states
            .iter()
            .rev()
            .find(|(since, _)| *since <= at)
            .map_or(PodState::Absent, |(_, state)| *state)
    }
}

#[cfg(test)]
mod tests;
