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

use super::{Sight, faults};

/// An election takes seconds, and a little longer on first start. Members that look for a leader for this long can't reach each other.
const ELECTS_MS: i64 = 60_000;
/// A server configured as standalone serves at once, and never looks for peers.
const STARTS_MS: i64 = 15_000;
/// The Kubernetes reasons for an image that can't be pulled.
const PULLING: [&str; 5] = ["ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "RegistryUnavailable"];
/// The maximum length of the last clause of a registry error. The full error takes three lines.
const LONGEST_WHY: usize = 80;

/// Adds the causes and removes the findings that they explain.
pub fn name(observed: &ObservedEnsemble, sights: &[Sight<'_>], led: bool, now: Timestamp, found: &mut Vec<Finding>) {
    let faults = faults::of(observed, sights, now);
    // A known fault says more than the failed election that it causes.
    let election = if led || !faults.is_empty() { Vec::new() } else { of_election(observed, sights, now) };
    let causes = [of_pods(sights), faults, of_tls(sights), election].concat();
    let explains = |finding: &Finding| match finding {
        Finding::MemberDown { myid, .. }
        | Finding::MemberNotServing { myid, .. }
        | Finding::MemberStaysOut { myid, .. }
        | Finding::MemberUnreachable { myid, .. } => {
            causes.iter().any(|cause| members(cause).contains(myid) || cause.faulty().contains(myid))
        }
        Finding::NoLeader => causes.iter().any(Finding::is_cause),
        Finding::SingleMember => causes.iter().any(|cause| matches!(cause, Finding::LooksForOthers { .. })),
        _ => false,
    };
    found.retain(|finding| !explains(finding));
    found.extend(causes);
}

fn members(cause: &Finding) -> &[MyId] {
    match cause {
        Finding::ImageGone { members, .. }
        | Finding::ObjectMissing { members, .. }
        | Finding::NeverMeet { members, .. }
        | Finding::TlsOnly { members } => members,
        Finding::LooksForOthers { myid, .. } => std::slice::from_ref(myid),
        _ => &[],
    }
}

/// An image or object that one or more pods are waiting for.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Lacks {
    Image(String, Option<String>),
    Object(String),
}

fn of_pods(sights: &[Sight<'_>]) -> Vec<Finding> {
    let mut by_cause: BTreeMap<Lacks, Vec<MyId>> = BTreeMap::new();
    let down = sights.iter().map(|sight| &sight.member).filter(|member| member.state == MemberState::Down);
    for (member, lacks) in down.filter_map(|member| Some((member.myid, lacks(member.facts.as_ref()?)?))) {
        by_cause.entry(lacks).or_default().push(member);
    }
    let finding = |(lacks, members)| match lacks {
        Lacks::Image(image, why) => Finding::ImageGone { members, image, why },
        Lacks::Object(object) => Finding::ObjectMissing { members, object },
    };
    by_cause.into_iter().map(finding).collect()
}

fn lacks(facts: &PodFacts) -> Option<Lacks> {
    let (reason, message) = (facts.reason.as_deref()?, facts.message.as_deref().unwrap_or_default());
    if PULLING.contains(&reason) {
        let why =
            message.rsplit(": ").next().map(str::trim).filter(|why| !why.is_empty() && why.len() <= LONGEST_WHY && !why.contains('"'));
        return Some(Lacks::Image(facts.image.clone()?, why.map(str::to_owned)));
    }
    let named = |word: &str, kind: &str| {
        let (_, rest) = message.split_once(&format!("{word} \""))?;
        let (name, after) = rest.split_once('"')?;
        after.starts_with(" not found").then(|| Lacks::Object(format!("{kind} {name}")))
    };
    named("configmap", "ConfigMap")
        .or_else(|| named("secret", "Secret"))
        .or_else(|| named("persistentvolumeclaim", "PersistentVolumeClaim"))
}

fn of_tls(sights: &[Sight<'_>]) -> Vec<Finding> {
    let closed = sights.iter().filter(|sight| sight.member.state == MemberState::Unknown && sight.memory.tls_only == Some(true));
    let members: Vec<MyId> = closed.map(|sight| sight.member.myid).collect();
    if members.is_empty() { Vec::new() } else { vec![Finding::TlsOnly { members }] }
}

/// Reports running members that keep looking for a leader, although there are enough of them to elect one.
fn of_election(observed: &ObservedEnsemble, sights: &[Sight<'_>], now: Timestamp) -> Vec<Finding> {
    let voters: Vec<&Member> = sights.iter().map(|sight| &sight.member).filter(|member| member.votes()).collect();
    let looks_for = |member: &&&Member, span: i64| {
        let long = |at: Option<Timestamp>| at.is_some_and(|at| at.plus_ms(span) < now);
        member.state == MemberState::NotServing && long(member.since) && long(member.facts.as_ref().and_then(|facts| facts.started_at))
    };
    if let [alone] = voters.as_slice() {
        // A member that was OOM-killed has a lot of data to load.
        let is_loading = alone.facts.as_ref().is_some_and(|facts| facts.oom_killed_at.is_some());
        let set = observed.stateful_set.as_ref().filter(|_| !is_loading && looks_for(&alone, STARTS_MS));
        return set.map(|set| Finding::LooksForOthers { myid: alone.myid, object: format!("StatefulSet {set}") }).into_iter().collect();
    }
    let looking: Vec<&&Member> = voters.iter().filter(|member| looks_for(member, ELECTS_MS)).collect();
    if looking.len() * 2 <= voters.len() {
        return Vec::new();
    }
    let since = looking.iter().filter_map(|member| member.since).min();
    vec![Finding::NeverMeet { members: looking.into_iter().map(|member| member.myid).collect(), since }]
}
