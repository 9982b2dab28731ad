//! Plans a change of the ZooKeeper version.
//!
//! For its own StatefulSets, Menagerie writes the image and replaces the pods, the leader last. For the pravega operator it writes the tag,
//! and the operator replaces them. Other ensembles aren't supported, because their images can't be guessed.

mod choice;
mod route;
mod version;

pub use choice::UpgradeChoice;
pub use version::VersionChange;

use super::{
    Guard, GuardFact, Intent, Plan, Served, Situation,
    copies::{self, Ending},
    guards,
    rehearsal::Rehearsal,
    restart::{ELECTION_S, quorum_stops, writes_pause},
    way_back,
};
use crate::{
    EnsembleStatus,
    ensemble::{
        driver::{DriverKind, Layout},
        owner_trouble::OwnerTrouble,
        release::{Known, number},
    },
};

/// The requested version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    pub version: String,
    /// The image for the ensemble's driver, or `None` if the configuration offers none.
    pub image: Option<String>,
    /// Whether a pod in the cluster runs the image, which means that some node has it.
    pub image_seen: bool,
}

/// Plans a change to the target version.
pub fn plan(s: &Situation<'_>, target: &Target) -> Plan {
    let version = target.version.clone();
    let mut guards = conditions(s);
    let offered = GuardFact::VersionOffered { version: version.clone(), offered: target.image.is_some() };
    guards.push(if target.image.is_some() { Guard::passes(offered) } else { Guard::blocks(offered) });
    let mut thought = Rehearsal::of(s);
    if let Some(image) = &target.image {
        let from = from(s.status, s.served);
        let change = change(s.status, from.as_deref(), &version, image);
        guards.push(Guard { outcome: change.outcome(), fact: GuardFact::TargetVersion { from, to: version.clone(), change } });
        if change != VersionChange::SameImage && Known::against(&version).is_some() {
            guards.push(Guard::warns(GuardFact::ReleaseFlawed { version: version.clone() }));
        }
        if !target.image_seen {
            guards.push(Guard::warns(GuardFact::ImagePull { image: image.clone() }));
        }
        if change != VersionChange::SameImage && is_ours_to_change(s) {
            route::rehearse(&mut thought, s, &version, image);
        }
    }
    let image = target.image.clone().unwrap_or_default();
    Plan::new(s, Intent::Upgrade { version, image }, guards, thought.end())
}

/// Returns the reason why the version can't be changed, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

/// Returns the guards that don't depend on the target.
///
/// Only a voter broken by an earlier change is tolerated. A new version won't help any other non-serving member read its data.
fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let spared = way_back::spared(s);
    let mut guards = way_back::common(s, &spared);
    if !is_ours_to_change(s) && !s.is_foreign() {
        guards.push(Guard::blocks(GuardFact::ImageElsewhere { driver: s.status.driver }));
    }
    guards.extend(guards::owners_well(s, OwnerTrouble::blocks_upgrade));
    guards.extend(guards::voters_serve(s, &spared));
    guards.extend(copies::guards(s, Ending::InTurn));
    guards.extend(if s.status.driver == DriverKind::Pravega { operator_pause(s) } else { writes_pause(s) });
    guards
}

fn is_ours_to_change(s: &Situation<'_>) -> bool {
    s.status.driver == DriverKind::Pravega || s.status.driver == DriverKind::StatefulSet && s.status.layout == Layout::Menagerie
}

/// Warns of the write outage in an operator's rollout. It goes by ordinal, so each member may be the leader when its turn comes.
pub(super) fn operator_pause(s: &Situation<'_>) -> Option<Guard> {
    match s.voters().count() as u16 {
        1 | 2 => writes_pause(s),
        voters => quorum_stops(s).or(Some(Guard::warns(GuardFact::WritesPause { seconds: ELECTION_S * voters }))),
    }
}

/// Returns the newest version that any member has reported, because that member may have written data with it.
///
/// Falls back to the image's version, unless the template is unverified.
pub fn from(status: &EnsembleStatus, served: &Served) -> Option<String> {
    let answered = status.members.iter().filter_map(|member| Some(member.srvr.as_ref()?.value.version.clone()));
    let by_image = || status.version.clone().filter(|_| !served.is_template_untried(&status.members));
    answered.max_by_key(|version| number(version)).or_else(by_image)
}

fn change(status: &EnsembleStatus, from: Option<&str>, version: &str, image: &str) -> VersionChange {
    match status.image.as_deref() {
        Some(now) if now == image => VersionChange::SameImage,
        _ => VersionChange::between(from, version),
    }
}

#[cfg(test)]
mod tests;
