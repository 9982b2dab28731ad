//! Replaces symptoms with causes. The reason why members aren't serving is reported once, with its remedy, instead of once per member.

use std::collections::BTreeMap;

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    MemberState, MyId, Timestamp,
    ensemble::{
        finding::Finding,
        member::{Member, PodFacts},
    },
};

use super::{MemberView, faults};

/// An election takes seconds, and a little longer on first start. Members that look for a leader for this long can't reach each other.
const ELECTION_TIMEOUT_MS: i64 = 60_000;
/// A server configured as standalone serves at once, and never looks for peers.
const STANDALONE_START_TIMEOUT_MS: i64 = 15_000;
/// The Kubernetes reasons for an image that can't be pulled.
const IMAGE_PULL_REASONS: [&str; 5] = ["ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "RegistryUnavailable"];
/// The maximum length of the last clause of a registry error. The full error takes three lines.
const MAX_PULL_ERROR_BYTES: usize = 80;

/// Adds the causes and removes the findings that they explain.
pub fn replace_symptoms(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    has_leader: bool,
    now: Timestamp,
    findings: &mut Vec<Finding>,
) {
    let faults = faults::check(observed, views, now);
    // A known fault says more than the failed election that it causes.
    let election = if has_leader || !faults.is_empty() { Vec::new() } else { check_election(observed, views, now) };
    let causes = [check_pods(views), faults, check_tls(views), election].concat();
    let is_explained = |finding: &Finding| match finding {
        Finding::MemberDown { myid, .. }
        | Finding::MemberNotServing { myid, .. }
        | Finding::MemberCannotJoin { myid, .. }
        | Finding::MemberUnreachable { myid, .. } => {
            causes.iter().any(|cause| affected_members(cause).contains(myid) || cause.faulty_members().contains(myid))
        }
        Finding::NoLeader => causes.iter().any(Finding::is_root_cause),
        Finding::SingleMember => causes.iter().any(|cause| matches!(cause, Finding::ServerListTooLong { .. })),
        _ => false,
    };
    findings.retain(|finding| !is_explained(finding));
    findings.extend(causes);
}

fn affected_members(cause: &Finding) -> &[MyId] {
    match cause {
        Finding::ImagePullFailed { members, .. }
        | Finding::ObjectMissing { members, .. }
        | Finding::MembersIsolated { members, .. }
        | Finding::TlsOnly { members } => members,
        Finding::ServerListTooLong { myid, .. } => std::slice::from_ref(myid),
        _ => &[],
    }
}

/// An image or object that one or more pods are waiting for.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Missing {
    Image(String, Option<String>),
    Object(String),
}

fn check_pods(views: &[MemberView<'_>]) -> Vec<Finding> {
    let mut by_cause: BTreeMap<Missing, Vec<MyId>> = BTreeMap::new();
    let down = views.iter().map(|view| &view.member).filter(|member| member.state == MemberState::Down);
    for (member, missing) in down.filter_map(|member| Some((member.myid, find_missing(member.facts.as_deref()?)?))) {
        by_cause.entry(missing).or_default().push(member);
    }
    let finding = |(missing, members)| match missing {
        Missing::Image(image, detail) => Finding::ImagePullFailed { members, image, reason: detail },
        Missing::Object(object) => Finding::ObjectMissing { members, object },
    };
    by_cause.into_iter().map(finding).collect()
}

fn find_missing(facts: &PodFacts) -> Option<Missing> {
    let reason = facts.reason.as_deref()?;
    let message = facts.message.as_deref().unwrap_or_default();
    if IMAGE_PULL_REASONS.contains(&reason) {
        let detail = message
            .rsplit(": ")
            .next()
            .map(str::trim)
            .filter(|detail| !detail.is_empty() && detail.len() <= MAX_PULL_ERROR_BYTES && !detail.contains('"'));
        return Some(Missing::Image(facts.image.clone()?, detail.map(str::to_owned)));
    }
    let missing_object = |resource: &str, kind: &str| {
        let (_, rest) = message.split_once(&format!("{resource} \""))?;
        let (name, after) = rest.split_once('"')?;
        after.starts_with(" not found").then(|| Missing::Object(format!("{kind} {name}")))
    };
    missing_object("configmap", "ConfigMap")
        .or_else(|| missing_object("secret", "Secret"))
        .or_else(|| missing_object("persistentvolumeclaim", "PersistentVolumeClaim"))
}

fn check_tls(views: &[MemberView<'_>]) -> Vec<Finding> {
    let tls_only = views.iter().filter(|view| view.member.state == MemberState::Unknown && view.probe.tls_only == Some(true));
    let members: Vec<MyId> = tls_only.map(|view| view.member.myid).collect();
    if members.is_empty() { Vec::new() } else { vec![Finding::TlsOnly { members }] }
}

/// Reports running members that keep looking for a leader, although there are enough of them to elect one.
fn check_election(observed: &ObservedEnsemble, views: &[MemberView<'_>], now: Timestamp) -> Vec<Finding> {
    let voters: Vec<&Member> = views.iter().map(|view| &view.member).filter(|member| member.votes()).collect();
    let is_looking = |member: &&&Member, timeout_ms: i64| {
        let is_old = |at: Option<Timestamp>| at.is_some_and(|at| at.plus_ms(timeout_ms) < now);
        member.state == MemberState::NotServing && is_old(member.since) && is_old(member.facts.as_ref().and_then(|facts| facts.started_at))
    };
    if let [only_voter] = voters.as_slice() {
        // A member that was OOM-killed has a lot of data to load.
        let is_loading = only_voter.facts.as_ref().is_some_and(|facts| facts.oom_killed_at.is_some());
        let set = observed.stateful_set.as_ref().filter(|_| !is_loading && is_looking(&only_voter, STANDALONE_START_TIMEOUT_MS));
        return set
            .map(|set| Finding::ServerListTooLong { myid: only_voter.myid, object: format!("StatefulSet {set}") })
            .into_iter()
            .collect();
    }
    let looking: Vec<&&Member> = voters.iter().filter(|member| is_looking(member, ELECTION_TIMEOUT_MS)).collect();
    if looking.len() * 2 <= voters.len() {
        return Vec::new();
    }
    let since = looking.iter().filter_map(|member| member.since).min();
    vec![Finding::MembersIsolated { members: looking.into_iter().map(|member| member.myid).collect(), since }]
}
