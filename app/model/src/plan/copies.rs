//! Checks whether an action would destroy the last copy of the data, or all copies at once.
//!
//! Every plan that terminates pods runs this check, whether Menagerie or an owner terminates them.

use serde::{Deserialize, Serialize};

use super::{Guard, GuardFact, Situation};
use crate::ensemble::{driver::DriverKind, member::Member, storage::Place};

/// The way in which an action terminates pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// One at a time, each after the previous member has fully synced.
    InTurn,
    /// One at a time, each as soon as the previous pod is Ready, which says nothing about its data.
    Unwatched,
    /// All at once, to be started again later.
    Stop,
    /// All at once and permanently, retaining the volumes.
    Delete,
    /// Like `Delete`, for an ensemble whose object declares ephemeral storage.
    DeleteEphemeral,
    /// The members above the target size, with their volumes.
    Shrink,
}

/// Storage whose data a replacement pod won't find, or might not find.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Perishes {
    InPods,
    /// In directories on the nodes.
    OnNodes,
    /// On the volumes of these claims, which are being deleted.
    OnDeletedVolumes {
        claims: Vec<String>,
    },
    Unknown,
}

/// Members whose data does not outlive their pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Copies {
    pub pods: Vec<String>,
    pub lie: Perishes,
    pub ending: Ending,
    /// Whether other members hold a copy meanwhile. If not, the data would be lost.
    pub held: bool,
}

/// Checks what this kind of termination would do to the data.
pub(super) fn guards(s: &Situation<'_>, ending: Ending) -> Vec<Guard> {
    let alone = s.voters().count() <= 1;
    let judged = |(lie, pods): (Perishes, Vec<String>)| {
        let unknown = lie == Perishes::Unknown;
        // Unknown storage can be tolerated with several members, but is too much of a risk with a single one.
        let held = match ending {
            Ending::InTurn => !alone,
            Ending::Unwatched | Ending::Delete | Ending::DeleteEphemeral | Ending::Shrink => unknown && !alone,
            Ending::Stop => false,
        };
        let chosen = ending == Ending::DeleteEphemeral && lie == Perishes::InPods;
        let fact = GuardFact::Copies(Copies { pods, lie, ending, held });
        match (held || chosen, unknown && ending == Ending::InTurn) {
            (false, _) => Guard::blocks(fact),
            (true, false) => Guard::warns(fact),
            (true, true) => Guard::passes(fact),
        }
    };
    perishing(s.status.members.iter()).into_iter().map(judged).collect()
}

/// Checks the replacement of pods that can't start. That loses no data, unless a claim's deletion is waiting for the pod to go.
pub(super) fn of_stuck(s: &Situation<'_>) -> Vec<Guard> {
    let waits = |guard: &Guard| matches!(&guard.fact, GuardFact::Copies(Copies { lie: Perishes::OnDeletedVolumes { .. }, .. }));
    guards(s, Ending::InTurn).into_iter().filter(waits).collect()
}

/// Like `check_stuck_pods`, for non-serving members that are replaced together. The others must form a quorum, because a quorum has every
/// write.
pub(super) fn of_replaced<'a>(s: &Situation<'_>, members: impl Iterator<Item = &'a Member>) -> Vec<Guard> {
    let members: Vec<&Member> = members.collect();
    let held = members.iter().all(|member| s.status.holds_without(member.myid));
    let waits = |(lie, _): &(Perishes, Vec<String>)| matches!(lie, Perishes::OnDeletedVolumes { .. });
    let fact = |(lie, pods)| GuardFact::Copies(Copies { pods, lie, ending: Ending::InTurn, held });
    let guard = if held { Guard::warns } else { Guard::blocks };
    perishing(members.into_iter()).into_iter().filter(waits).map(fact).map(guard).collect()
}

/// Checks scaling to `to` members.
///
/// Scaling down deletes the volumes of the removed members, so if a durable copy exists, a remaining member must have one. The Stackable
/// operator also restarts all members whenever the size changes.
pub(super) fn of_size(s: &Situation<'_>, to: u16) -> Vec<Guard> {
    let (stay, go): (Vec<&Member>, Vec<&Member>) = s.status.members.iter().partition(|member| u16::from(member.myid) <= to);
    let lasts = |members: &[&Member]| members.iter().any(|member| member.storage.lasts() == Some(true));
    let mut found = if s.status.driver == DriverKind::Stackable { guards(s, Ending::Unwatched) } else { Vec::new() };
    if lasts(&go) && !lasts(&stay) {
        let left = perishing(stay.into_iter()).into_iter().filter(|(lie, _)| *lie != Perishes::Unknown);
        let fact = |(lie, pods)| GuardFact::Copies(Copies { pods, lie, ending: Ending::Shrink, held: false });
        found.extend(left.map(fact).map(Guard::blocks));
    }
    found
}

/// Returns a passing guard that lists the retained volumes, unless one of `guards` reports data loss.
pub(super) fn kept(s: &Situation<'_>, found: &[Guard]) -> Option<Guard> {
    let lost = found.iter().any(|guard| matches!(&guard.fact, GuardFact::Copies(copies) if !copies.held));
    let members = || s.status.members.iter();
    let volumes = members().filter_map(|member| member.volume.as_ref()).filter(|volume| !volume.deleting).map(|volume| &volume.claim);
    let all = volumes.chain(members().flat_map(|member| member.storage.staying())).chain(s.spare_claims());
    let mut claims: Vec<String> = all.cloned().collect();
    claims.sort_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    claims.dedup();
    (!lost && !claims.is_empty()).then(|| Guard::passes(GuardFact::VolumesKept { claims }))
}

/// Groups the pods whose data would or might be lost by their kind of storage.
fn perishing<'a>(members: impl Iterator<Item = &'a Member>) -> Vec<(Perishes, Vec<String>)> {
    let mut found: Vec<(Perishes, Vec<String>)> = Vec::new();
    for member in members {
        let Some(lie) = lie(member) else { continue };
        let same = |kind: &&mut (Perishes, Vec<String>)| std::mem::discriminant(&kind.0) == std::mem::discriminant(&lie);
        match (found.iter_mut().find(same), lie) {
            (Some((Perishes::OnDeletedVolumes { claims }, pods)), Perishes::OnDeletedVolumes { claims: more }) => {
                claims.extend(more);
                pods.push(member.pod.clone());
            }
            (Some((_, pods)), _) => pods.push(member.pod.clone()),
            (None, lie) => found.push((lie, vec![member.pod.clone()])),
        }
    }
    found.sort();
    found
}

/// Returns where the member's data is at risk, or `None` if its storage is durable or it has no data yet.
fn lie(member: &Member) -> Option<Perishes> {
    let has_run = member.facts.as_ref().is_some_and(|facts| facts.phase != "Pending");
    match member.storage.weakest() {
        _ if member.storage.lasts() == Some(true) || member.facts.is_none() => None,
        Place::Claim { .. } => {
            let mut claims: Vec<String> = member.storage.leaving().cloned().collect();
            claims.dedup();
            Some(Perishes::OnDeletedVolumes { claims })
        }
        Place::Pod => has_run.then_some(Perishes::InPods),
        Place::Node => has_run.then_some(Perishes::OnNodes),
        // A member that has never responded may have no data, and can't be queried about it.
        Place::Unknown | Place::Outside => member.srvr.is_some().then_some(Perishes::Unknown),
    }
}

#[cfg(test)]
mod tests;
