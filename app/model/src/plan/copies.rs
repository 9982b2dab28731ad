//! Whether a deed would take the last copy of the data away, or all copies at once. Every plan that ends pods asks here, whoever ends them.

use serde::{Deserialize, Serialize};

use super::{Guard, GuardFact, Situation};
use crate::ensemble::{driver::DriverKind, member::Member, storage::Place};

/// How a deed ends pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// One after the other, each only once the one before holds everything again.
    InTurn,
    /// One after the other, each as soon as Kubernetes calls the one before Ready, which says nothing of its data.
    Unwatched,
    /// All at once, to come back later.
    Stop,
    /// All at once and for good, while the volumes stay.
    Delete,
    /// The same, where the ensemble's own object declares that its data lies in the pods.
    DeleteEphemeral,
    /// Those above the wanted number, with their volumes.
    Shrink,
}

/// Where data lies that the next pod does not find, or may not find.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Perishes {
    /// In the pods.
    InPods,
    /// In folders of their nodes.
    OnNodes,
    /// On the volumes of these claims, which are being deleted.
    OnDeletedVolumes { claims: Vec<String> },
    /// Nobody tells.
    Unknown,
}

/// Members whose data does not outlive their pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Copies {
    pub pods: Vec<String>,
    pub lie: Perishes,
    pub ending: Ending,
    /// Whether others hold the same meanwhile; else it would be lost.
    pub held: bool,
}

/// What a deed that ends pods this way would do to the data.
pub(super) fn guards(s: &Situation<'_>, ending: Ending) -> Vec<Guard> {
    let alone = s.voters().count() <= 1;
    let judged = |(lie, pods): (Perishes, Vec<String>)| {
        let unknown = lie == Perishes::Unknown;
        // Volumes that may hold nothing are worth a look; that a lone member's do is nothing to guess at.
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

/// Replacing a pod that cannot start takes no data from it, but for a volume that waits for just that.
pub(super) fn of_stuck(s: &Situation<'_>) -> Vec<Guard> {
    let waits = |guard: &Guard| matches!(&guard.fact, GuardFact::Copies(Copies { lie: Perishes::OnDeletedVolumes { .. }, .. }));
    guards(s, Ending::InTurn).into_iter().filter(waits).collect()
}

/// The same for pods that are replaced together because none of them serves. Those that do must hold a quorum then: it has every write.
pub(super) fn of_replaced<'a>(s: &Situation<'_>, members: impl Iterator<Item = &'a Member>) -> Vec<Guard> {
    let members: Vec<&Member> = members.collect();
    let held = members.iter().all(|member| s.status.holds_without(member.myid));
    let waits = |(lie, _): &(Perishes, Vec<String>)| matches!(lie, Perishes::OnDeletedVolumes { .. });
    let fact = |(lie, pods)| GuardFact::Copies(Copies { pods, lie, ending: Ending::InTurn, held });
    let guard = if held { Guard::warns } else { Guard::blocks };
    perishing(members.into_iter()).into_iter().filter(waits).map(fact).map(guard).collect()
}

/// A smaller ensemble loses the volumes of those that go. Those that stay must have a copy that lasts, where there is one now. Stackable's operator
/// restarts all members at every change of size.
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

/// The volumes that stay, where nothing says that they hold no data.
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

/// Pods with data that would go with them, or may, by where it lies.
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

/// Where the data of a member lies, unless its next pod finds it, or there is none yet.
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
        // One that never answered may have nothing, and what it has nobody can ask.
        Place::Unknown | Place::Outside => member.srvr.is_some().then_some(Perishes::Unknown),
    }
}

#[cfg(test)]
mod tests;
