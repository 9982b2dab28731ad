//! When each pod was there, was ending, and served; and who voted. Pure: whoever looks brings the time.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::clock::At;

/// How a pod is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// There is none of that name.
    Absent,
    /// Somebody deleted it; it may still serve, for some seconds.
    Ending,
    /// It is there and does not serve.
    Out,
    Serves,
}

/// Whoever watches pods knows after so long that one is gone.
const SEEN_AFTER: Duration = Duration::from_millis(1_500);
/// Whoever asks members knows after so long that one no longer answers.
const ASKED_AFTER: Duration = Duration::from_secs(5);

/// One name's pods, one after the other.
#[derive(Debug, Default)]
struct Pod {
    uid: String,
    ip: String,
    states: Vec<(At, State)>,
    uids: Vec<(At, String)>,
}

/// By namespace and name.
#[derive(Debug, Default)]
pub struct Timeline {
    pods: BTreeMap<(String, String), Pod>,
    voters: BTreeMap<String, Vec<(At, Vec<String>)>>,
}

fn key(namespace: &str, pod: &str) -> (String, String) {
    (namespace.to_owned(), pod.to_owned())
}

impl Timeline {
    /// A pod as Kubernetes has it now.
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

    /// What a member answered, unless its pod has changed meanwhile.
    pub fn answered(&mut self, at: At, namespace: &str, name: &str, uid: &str, serves: bool) {
        let Some(pod) = self.pods.get_mut(&key(namespace, name)).filter(|pod| pod.uid == uid) else { return };
        let state = if serves { State::Serves } else { State::Out };
        if matches!(pod.state(), State::Out | State::Serves) && pod.state() != state {
            pod.states.push((at, state));
        }
    }

    /// Who votes, by the members' own committed configuration.
    pub fn elects(&mut self, at: At, namespace: &str, voters: Vec<String>) {
        let known = self.voters.entry(namespace.to_owned()).or_default();
        if known.last().is_none_or(|(_, last)| *last != voters) {
            known.push((at, voters));
        }
    }

    /// Voters at that time, by the names of their pods.
    pub fn voters(&self, namespace: &str, at: At) -> Vec<String> {
        let known = self.voters.get(namespace).into_iter().flatten().rev();
        known.skip_while(|(since, _)| *since > at).map(|(_, voters)| voters.clone()).next().unwrap_or_default()
    }

    /// Pods that are there, with uid, address and state.
    pub fn present(&self, namespace: &str) -> Vec<(String, String, String, State)> {
        let here = self.pods.iter().filter(|((of, _), pod)| of == namespace && pod.state() != State::Absent);
        here.map(|((_, name), pod)| (name.clone(), pod.uid.clone(), pod.ip.clone(), pod.state())).collect()
    }

    /// Whether every pod serves and votes, and nobody else votes. A server that was never told of others has no list of voters.
    pub fn is_well(&self, namespace: &str, at: At) -> bool {
        let pods = self.present(namespace);
        let names: BTreeSet<&str> = pods.iter().map(|(name, ..)| name.as_str()).collect();
        let voters = self.voters(namespace, at);
        let voting: BTreeSet<&str> = voters.iter().map(String::as_str).collect();
        let agree = names == voting || names.len() == 1 && voting.is_empty();
        agree && names.len() % 2 == 1 && pods.iter().all(|(.., state)| *state == State::Serves)
    }

    /// Whether more than half of the voters serve.
    pub fn has_quorum(&self, namespace: &str, at: At) -> bool {
        let voters = self.voters(namespace, at);
        2 * voters.iter().filter(|voter| self.served(namespace, voter, at)).count() > voters.len()
    }

    /// All pods with an address that are there, for whoever asks them.
    pub fn addresses(&self) -> Vec<(String, String, String, String)> {
        let here = self.pods.iter().filter(|(_, pod)| !pod.ip.is_empty() && matches!(pod.state(), State::Out | State::Serves));
        here.map(|((namespace, name), pod)| (namespace.clone(), name.clone(), pod.uid.clone(), pod.ip.clone())).collect()
    }

    /// The uid that the name stood for.
    pub fn uid(&self, namespace: &str, name: &str, at: At) -> Option<String> {
        let uids = &self.pods.get(&key(namespace, name))?.uids;
        uids.iter().rev().find(|(since, _)| *since <= at).map(|(_, uid)| uid.clone())
    }

    pub fn served(&self, namespace: &str, name: &str, at: At) -> bool {
        self.pods.get(&key(namespace, name)).is_some_and(|pod| pod.at(at) == State::Serves)
    }

    /// Whether a member was lost at that time, and for so long that everybody could know.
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
