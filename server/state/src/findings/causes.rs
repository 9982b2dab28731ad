//! Replaces symptoms with their causes. A cause is reported once, with its evidence, and with the
//! symptoms as its consequences.
//!
//! # Invariants
//!
//! - A rule names a cause only together with the evidence for it. No rule concludes anything from
//!   silence.
//! - A member has at most one cause: that of the first rule that finds one.

mod addresses;
mod data;
mod logged;
mod network;
mod pods;
mod scene;
mod slowness;
mod unknown;

use menagerie_model::{
    MyId, ServerFault,
    ensemble::{
        explanation::{Clue, Explanation},
        finding::Finding,
    },
};

pub use self::scene::Scene;
use super::MemberView;

/// Looks for one kind of cause in one member.
type Rule = fn(&Scene<'_>, &MemberView<'_>) -> Option<Cause>;

/// A cause comes before those that it could produce: a server that can't start is also unreachable,
/// and killed by its probe.
const RULES: [Rule; 21] = [
    addresses::unusable,
    pods::refused,
    pods::missing_input,
    pods::unschedulable,
    data::standalone,
    logged::fault,
    pods::memory_limit,
    logged::exit_code,
    slowness::throttled,
    slowness::long_pauses,
    slowness::suspended,
    slowness::slow_fsync,
    pods::awaits_ready_pod,
    data::lost,
    addresses::commands_closed,
    network::tls_only,
    network::list_too_long,
    network::loopback,
    network::names,
    network::partitioned,
    pods::killed_by_probe,
];

/// Members with the same cause mostly have the same evidence.
const MAX_CLUES: usize = 4;

/// A finding with its evidence.
struct Cause {
    finding: Finding,
    clues: Vec<Clue>,
}

impl Cause {
    fn new(
        view: &MemberView<'_>,
        fault: ServerFault,
        clues: impl IntoIterator<Item = Clue>,
    ) -> Self {
        Self {
            finding: Finding::Faulty { members: vec![view.member.myid], fault },
            clues: clues.into_iter().collect(),
        }
    }
}

/// Adds the causes, and moves the findings that they explain below them. Returns the explanations.
pub fn explain(mut scene: Scene<'_>, findings: &mut Vec<Finding>) -> Vec<(Finding, Explanation)> {
    let mut explained = find_causes(&mut scene);
    let is_outage_explained = scene.is_outage_explained();
    // Such a member has logged that there is a leader, and can't be asked.
    if explained.iter().any(|(cause, _)| cause.fault() == Some(&ServerFault::NoClientPort))
        && !scene.voters().any(|voter| voter.member.state.responds())
    {
        findings.retain(|finding| *finding != Finding::NoLeader);
    }
    let mut waiting = Vec::new();
    for symptom in std::mem::take(findings) {
        // A pod that isn't created because another isn't Ready is missing for that one's cause.
        let members = symptom_of(&symptom)
            .into_iter()
            .flat_map(|myid| [Some(myid), scene.awaited_by(myid).map(|view| view.member.myid)]);
        let is_waiting =
            scene.leader.is_none() && matches!(symptom, Finding::MemberNotServing { .. });
        let own = members.flatten().find_map(|myid| {
            explained.iter().position(|(cause, _)| affected_members(cause).contains(&myid))
        });
        let shared = explained.iter().position(|(cause, _)| match &symptom {
            Finding::SingleMember => matches!(cause, Finding::ServerListTooLong { .. }),
            Finding::TwoLeaders { .. } => cause.is_split(),
            _ => {
                (is_waiting || symptom == Finding::NoLeader)
                    && is_outage_explained
                    && cause.is_root_cause()
            }
        });
        match own.or(shared) {
            Some(index) => explained[index].1.consequences.push(symptom),
            None if is_waiting => waiting.push(symptom),
            None => findings.push(symptom),
        }
    }
    let causes: Vec<Finding> = explained.iter().map(|(cause, _)| cause.clone()).collect();
    for symptom in findings.iter() {
        // Without a quorum, no member can serve.
        let consequences =
            if *symptom == Finding::NoLeader { std::mem::take(&mut waiting) } else { Vec::new() };
        let unknown = unknown::search(&scene, symptom);
        if unknown.is_some() || !consequences.is_empty() {
            explained
                .push((symptom.clone(), Explanation { clues: Vec::new(), consequences, unknown }));
        }
    }
    findings.extend(waiting.into_iter().chain(causes));
    explained
}

fn find_causes(scene: &mut Scene<'_>) -> Vec<(Finding, Explanation)> {
    let mut causes: Vec<(Finding, Explanation)> = Vec::new();
    for rule in RULES {
        let unexplained = scene.views.iter().filter(|view| !scene.is_explained(view.member.myid));
        for Cause { finding, clues } in
            unexplained.filter_map(|view| rule(scene, view)).collect::<Vec<_>>()
        {
            scene.explained.extend(affected_members(&finding));
            match causes.iter_mut().position(|(existing, _)| merge(existing, &finding)) {
                Some(index) => causes[index].1.clues.extend(clues),
                None => causes.push((finding, Explanation { clues, ..Explanation::default() })),
            }
        }
    }
    for (_, explanation) in &mut causes {
        explanation.clues.dedup();
        explanation.clues.truncate(MAX_CLUES);
    }
    causes
}

/// Takes in another member's finding if it has the same cause, and returns whether it has.
fn merge(existing: &mut Finding, other: &Finding) -> bool {
    let (members, more) = match (existing, other) {
        (Finding::Faulty { members, fault }, Finding::Faulty { members: more, fault: other }) => {
            if !fault.merge(other) {
                return false;
            }
            (members, more)
        }
        (
            Finding::ImagePullFailed { members, image: name, .. },
            Finding::ImagePullFailed { members: more, image: other, .. },
        )
        | (
            Finding::ObjectMissing { members, object: name },
            Finding::ObjectMissing { members: more, object: other },
        ) if name == other => (members, more),
        (
            Finding::Address { members, problem },
            Finding::Address { members: more, problem: other },
        ) if problem == other => (members, more),
        (Finding::TlsOnly { members }, Finding::TlsOnly { members: more }) => (members, more),
        _ => return false,
    };
    members.extend(more);
    members.sort_unstable();
    true
}

fn affected_members(cause: &Finding) -> Vec<MyId> {
    match cause {
        Finding::ImagePullFailed { members, .. }
        | Finding::ObjectMissing { members, .. }
        | Finding::TlsOnly { members }
        | Finding::Address { members, .. } => members.clone(),
        Finding::ServerListTooLong { myid, .. } => vec![*myid],
        _ => cause.faulty_members(),
    }
}

/// Returns the member whose state the finding only describes.
const fn symptom_of(finding: &Finding) -> Option<MyId> {
    match finding {
        Finding::MemberDown { myid, .. }
        | Finding::MemberNotServing { myid, .. }
        | Finding::MemberLeaving { myid, .. }
        | Finding::MemberCannotJoin { myid, .. }
        | Finding::MemberUnreachable { myid, .. }
        | Finding::MemberLags { myid, .. } => Some(*myid),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
