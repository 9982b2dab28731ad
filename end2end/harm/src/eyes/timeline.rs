//! The history of pod states and voters. It does no I/O, and callers pass in the time.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::clock::At;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// No pod has this name.
    Absent,
    /// The pod is being deleted. It may keep serving for a few seconds.
    Ending,
    Out,
    Serves,
}

/// The time within which a pod watcher must notice a deletion.
const SEEN_AFTER: Duration = Duration::from_millis(1_500);
/// The time within which a poller must notice that a member has stopped responding.
const ASKED_AFTER: Duration = Duration::from_secs(5);

/// The history of the successive pods with one name.
#[derive(Debug, Default)]
struct Pod {
    uid: String,
    ip: String,
    states: Vec<(At, State)>,
    uids: Vec<(At, String)>,
}

/// Pod histories by namespace and name, and voter histories by namespace.
#[derive(Debug, Default)]
pub struct Timeline {
    pods: BTreeMap<(String, String), Pod>,
    voters: BTreeMap<String, Vec<(At, Vec<String>)>>,
}

fn key(namespace: &str, pod: &str) -> (String, String) {
    (namespace.to_owned(), pod.to_owned())
}

impl Timeline {
    /// Records the current state of a pod in Kubernetes.
    pub fn pod(&mut self, at: At, (namespace, name): (&str, &str), uid: &str, ip: &str, ending: bool) {
        let pod = self.pods.entry(key(namespace, name)).or_default();
        if pod.uid != uid {
            uid.clone_into(&mut pod.uid);
            pod.uids.push((at, uid.to_owned()));
            pod.states.push((at, State::Out));
        }
        ip.clone_into(&mut pod.ip);
        if ending && pod.state() != State::Ending {
            pod.states.push((at, State::Ending));
        }
    }

    pub fn gone(&mut self, at: At, namespace: &str, name: &str, uid: &str) {
        if let Some(pod) = self.pods.get_mut(&key(namespace, name)).filter(|pod| pod.uid == uid) {
            pod.states.push((at, State::Absent));
        }
    }

    /// Records the result of a poll, unless the pod has changed in the meantime.
    pub fn answered(&mut self, at: At, namespace: &str, name: &str, uid: &str, serves: bool) {
        let Some(pod) = self.pods.get_mut(&key(namespace, name)).filter(|pod| pod.uid == uid) else { return };
        let state = if serves { State::Serves } else { State::Out };
        if matches!(pod.state(), State::Out | State::Serves) && pod.state() != state {
            pod.states.push((at, state));
        }
    }

    /// Records the voters in the members' committed configuration.
    pub fn elects(&mut self, at: At, namespace: &str, voters: Vec<String>) {
        let known = self.voters.entry(namespace.to_owned()).or_default();
        if known.last().is_none_or(|(_, last)| *last != voters) {
            known.push((at, voters));
        }
    }

    /// Returns the pod names of the voters at the given time.
    pub fn voters(&self, namespace: &str, at: At) -> Vec<String> {
        let known = self.voters.get(namespace).into_iter().flatten().rev();
        known.skip_while(|(since, _)| *since > at).map(|(_, voters)| voters.clone()).next().unwrap_or_default()
    }

    /// Returns the name, UID, IP address and state of each existing pod.
    pub fn present(&self, namespace: &str) -> Vec<(String, String, String, State)> {
        let here = self.pods.iter().filter(|((of, _), pod)| of == namespace && pod.state() != State::Absent);
        here.map(|((_, name), pod)| (name.clone(), pod.uid.clone(), pod.ip.clone(), pod.state())).collect()
    }

    /// Returns whether the pods are odd in number, all serving, and exactly the voters. A standalone server has no voter list.
    pub fn is_well(&self, namespace: &str, at: At) -> bool {
        let pods = self.present(namespace);
        let names: BTreeSet<&str> = pods.iter().map(|(name, ..)| name.as_str()).collect();
        let voters = self.voters(namespace, at);
        let voting: BTreeSet<&str> = voters.iter().map(String::as_str).collect();
        let agree = names == voting || names.len() == 1 && voting.is_empty();
        agree && names.len() % 2 == 1 && pods.iter().all(|(.., state)| *state == State::Serves)
    }

    /// Returns whether more than half of the voters are serving.
    pub fn has_quorum(&self, namespace: &str, at: At) -> bool {
        let voters = self.voters(namespace, at);
        2 * voters.iter().filter(|voter| self.served(namespace, voter, at)).count() > voters.len()
    }

    /// Returns the namespace, name, UID and IP address of each pod that can be polled.
    pub fn addresses(&self) -> Vec<(String, String, String, String)> {
        let here = self.pods.iter().filter(|(_, pod)| !pod.ip.is_empty() && matches!(pod.state(), State::Out | State::Serves));
        here.map(|((namespace, name), pod)| (namespace.clone(), name.clone(), pod.uid.clone(), pod.ip.clone())).collect()
    }

    /// Returns the UID of the pod that had this name at the given time.
    pub fn uid(&self, namespace: &str, name: &str, at: At) -> Option<String> {
        let uids = &self.pods.get(&key(namespace, name))?.uids;
        uids.iter().rev().find(|(since, _)| *since <= at).map(|(_, uid)| uid.clone())
    }

    pub fn served(&self, namespace: &str, name: &str, at: At) -> bool {
        self.pods.get(&key(namespace, name)).is_some_and(|pod| pod.at(at) == State::Serves)
    }

    /// Returns whether, at the given time, the member had been down long enough for Menagerie to notice.
    pub fn known_lost(&self, namespace: &str, name: &str, at: At) -> bool {
        let Some(pod) = self.pods.get(&key(namespace, name)) else { return true };
        let lost = pod.states.iter().rev().skip_while(|(since, _)| *since > at).take_while(|(_, state)| *state != State::Serves);
        let known = |(since, state): &(At, State)| {
            let after = if *state == State::Out { ASKED_AFTER } else { SEEN_AFTER };
            at.since(*since) > after
        };
        lost.into_iter().any(known)
    }
}

impl Pod {
    fn state(&self) -> State {
        self.states.last().map_or(State::Absent, |(_, state)| *state)
    }

    fn at(&self, at: At) -> State {
        self.states.iter().rev().find(|(since, _)| *since <= at).map_or(State::Absent, |(_, state)| *state)
    }
}

#[cfg(test)]
mod tests;
