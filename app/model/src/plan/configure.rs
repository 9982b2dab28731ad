//! The plan of a change of settings: one object is written, and members are restarted one by one, as they read their settings when they start.
//! Where the restart is left for later, nothing but the object is touched.

mod timing;

pub use timing::timing;

use super::{
    DiffLine, Guard, GuardFact, Intent, Plan, Situation, Step,
    copies::{self, Ending},
    guards,
    rehearsal::Rehearsal,
    restart, way_back,
};
use crate::{
    action::setting::{SettingChange, SettingKey, SettingsHome, SettingsObject},
    ensemble::{driver::DriverKind, owner_trouble::OwnerTrouble},
};

/// A ConfigMap is written at once; an operator writes its own within one pass (measured: below a second, and at most 30 s).
const WRITTEN_S: u16 = 2;
const PASSED_ON_S: u16 = 10;

/// What a change of settings would do. With `later` no member is restarted for it.
pub fn plan(s: &Situation<'_>, changes: &[SettingChange], later: bool) -> Plan {
    let mut guards = conditions(s);
    guards.extend(touched(s, changes));
    guards.extend(overridden(s, changes));
    if later {
        guards.push(Guard::warns(GuardFact::OldUntilRestart));
    } else {
        guards.extend(copies::guards(s, Ending::InTurn));
        guards.extend(restart::writes_pause(s));
    }
    let rehearsed = rehearse(s, changes, later).end();
    Plan::new(s, Intent::Configure { changes: changes.to_vec(), later }, guards, rehearsed)
}

/// What stands in the way of any change of settings.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let spared = way_back::spared(s);
    let mut guards = vec![kept(s)];
    guards.extend(way_back::common(s, &spared));
    guards.extend(guards::owners_well(s, OwnerTrouble::blocks_settings));
    guards.extend(guards::voters_serve(s, &spared));
    guards
}

/// Whoever else keeps them would write its own values back, or never look at ours.
fn kept(s: &Situation<'_>) -> Guard {
    let object = SettingsObject::of(s.status, s.stateful_set).map(|object| object.title());
    match object {
        Some(_) => Guard::passes(GuardFact::SettingsKept { driver: s.status.driver, object }),
        None => Guard::blocks(GuardFact::SettingsKept { driver: s.status.driver, object }),
    }
}

fn touched(s: &Situation<'_>, changes: &[SettingChange]) -> Vec<Guard> {
    if changes.is_empty() {
        return vec![Guard::blocks(GuardFact::SettingsChanged { count: 0 })];
    }
    let mut guards = vec![Guard::passes(GuardFact::SettingsChanged { count: changes.len() as u16 })];
    if changes.iter().any(|change| change.key == SettingKey::TickTime) {
        // pravega's operator writes minSessionTimeout and maxSessionTimeout once, when the object is made, also below OpenSaola.
        let is_ours = s.status.driver == DriverKind::StatefulSet;
        guards.push(Guard::warns(if is_ours { GuardFact::TickTimeChanges } else { GuardFact::SessionLimitsStay }));
    }
    guards
}

/// Pravega's own operator always has members skip ACLs; that of the platform's package does as it is told, and its objects have no such condition.
fn overridden(s: &Situation<'_>, changes: &[SettingChange]) -> Option<Guard> {
    let below = s.status.chain.iter().find(|layer| layer.kind == SettingsHome::Pravega.kind())?;
    let is_pravegas = below.conditions.iter().any(|condition| condition.kind == "PodsReady");
    let change =
        changes.iter().find(|change| change.key == SettingKey::SkipAcl && change.wanted(SettingsHome::OpenSaola) != Some("yes"))?;
    let object = format!("{} {}", below.kind, below.name);
    is_pravegas.then(|| Guard::blocks(GuardFact::SettingOverridden { object, key: change.key }))
}

fn rehearse(s: &Situation<'_>, changes: &[SettingChange], later: bool) -> Rehearsal {
    let mut thought = Rehearsal::of(s);
    let Some(object) = SettingsObject::of(s.status, s.stateful_set).filter(|_| !changes.is_empty()) else { return thought };
    thought.quiet(Step::CheckAgain, 1);
    let (home, title) = (object.home, format!("{} {}/{}", object.home.kind(), s.status.name.namespace, object.name));
    thought.quiet(Step::WriteSettings { object }, if home == SettingsHome::ConfigMap { WRITTEN_S } else { PASSED_ON_S });
    thought.writes(title, changes.iter().flat_map(|change| lines(home, change)).collect());
    if !later {
        restart::each(&mut thought, s);
        thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
    }
    thought
}

/// What a change is in the object.
pub(super) fn lines(home: SettingsHome, change: &SettingChange) -> Vec<DiffLine> {
    let before = change.before.as_deref().map(|value| DiffLine::Removed(home.line(change.key, value)));
    let after = change.wanted(home).map(|value| DiffLine::Added(home.line(change.key, value)));
    before.into_iter().chain(after).collect()
}

#[cfg(test)]
mod tests;
