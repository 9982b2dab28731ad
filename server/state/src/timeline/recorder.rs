//! Detects changes of one ensemble that haven't been recorded yet.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    EnsembleStatus, Member, Timestamp,
    ensemble::status::KubeEvent,
    timeline::past::{PastMember, PastState},
    timestamp::HOUR,
};

use super::events_between;

/// The last recorded state and Kubernetes events of an ensemble.
#[derive(Debug)]
pub struct Recorder {
    state: Option<PastState>,
    has_run: bool,
    /// Hashes of the Kubernetes events.
    events: Vec<u64>,
}

impl Recorder {
    /// Creates a recorder that resumes from the last stored state.
    pub const fn new(state: Option<PastState>) -> Self {
        Self { state, has_run: false, events: Vec::new() }
    }

    /// Returns the current state if it differs from the last one. States keep their order when the
    /// clock goes back.
    pub fn new_state(
        &mut self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        now: Timestamp,
    ) -> Option<PastState> {
        let before = self.state.as_ref();
        let is_first = !std::mem::replace(&mut self.has_run, true);
        // If the clock was far ahead, the correct time matters more than the order.
        let earliest = before
            .map(|before| before.at.plus_ms(1_000))
            .filter(|earliest| *earliest < now.plus_ms(HOUR));
        let state = PastState {
            at: earliest.map_or(now, |earliest| now.max(earliest)).floor_to_second(),
            is_first: false,
            health: status.health,
            maintenance: status.maintenance,
            quorum_bar: status.quorum_bar.clone(),
            replicas: status.replicas,
            image: status.image.clone(),
            template: observed.last_known_good.newest.clone(),
            settings_at: observed.settings_written,
            members: status.members.iter().map(|member| snapshot_member(member, before)).collect(),
            findings: status.findings.clone(),
            since: Some(status.since),
            out_since: status
                .members
                .iter()
                .filter(|member| !member.state.is_serving())
                .filter_map(|member| Some((member.myid, member.since?)))
                .collect(),
        };
        let is_unchanged = before.is_some_and(|before| {
            before.members == state.members
                && before.quorum_bar == state.quorum_bar
                && before.template == state.template
        });
        if is_unchanged && events_between(before, &state).is_empty() {
            return None;
        }
        Some(self.state.insert(PastState { is_first, ..state }).clone())
    }

    /// Returns the Kubernetes events that have appeared since the last call.
    pub fn new_events(&mut self, status: &EnsembleStatus) -> Vec<KubeEvent> {
        let previous = std::mem::replace(
            &mut self.events,
            status.events.iter().map(|event| hash(event)).collect(),
        );
        status
            .events
            .iter()
            .zip(&self.events)
            .filter(|(_, hash)| !previous.contains(hash))
            .map(|(event, _)| KubeEvent::clone(event))
            .collect()
    }
}

fn hash(event: &KubeEvent) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(event.dedup_key())
}

fn snapshot_member(member: &Member, before: Option<&PastState>) -> PastMember {
    let facts = member.facts.as_deref();
    let before =
        before.and_then(|before| before.members.iter().find(|old| old.myid == member.myid));
    PastMember {
        myid: member.myid,
        pod: member.pod.clone(),
        votes: member.votes(),
        state: member.state,
        voter_state: member.voter_state,
        uid: facts.filter(|facts| !facts.terminating).map(|facts| facts.uid.clone()),
        node: facts.and_then(|facts| facts.node.clone()),
        restarts: facts.map_or(0, |facts| facts.restarts),
        exit_code: facts.and_then(|facts| facts.last_exit_code),
        version: member
            .srvr
            .as_ref()
            .map(|sample| sample.value.version.clone())
            .or_else(|| before?.version.clone()),
        settings: std::array::from_fn(|index| {
            member.diagnostics.settings[index].or_else(|| before?.settings[index])
        }),
    }
}
