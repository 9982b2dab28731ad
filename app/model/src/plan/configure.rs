//! Plans a settings change.
//!
//! One object is written, then the members restart one by one, because they only read their settings at startup. If the restart is
//! deferred, only the object changes.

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

/// A ConfigMap is written immediately. An operator updates its own within one reconcile (measured: under a second, and 30 s at most).
const WRITTEN_S: u16 = 2;
const PASSED_ON_S: u16 = 10;

/// Plans a settings change. With `later`, no member is restarted.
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

/// Returns the reason why no settings can be changed, if there is one.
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

/// Blocks if the settings are managed elsewhere, where Menagerie's values would be reverted or ignored.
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
        // The pravega operator writes minSessionTimeout and maxSessionTimeout only when the object is created, also under OpenSaola.
        let is_ours = s.status.driver == DriverKind::StatefulSet;
        guards.push(Guard::warns(if is_ours { GuardFact::TickTimeChanges } else { GuardFact::SessionLimitsStay }));
    }
    guards
}

/// Blocks enabling ACL checks under the upstream pravega operator, which always sets `skipACL`.
///
/// The operator in OpenSaola's package honours the setting. Its objects have no `PodsReady` condition.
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

/// Returns the diff that a change makes in the settings object.
pub(super) fn lines(home: SettingsHome, change: &SettingChange) -> Vec<DiffLine> {
    let before = change.before.as_deref().map(|value| DiffLine::Removed(home.line(change.key, value)));
    let after = change.wanted(home).map(|value| DiffLine::Added(home.line(change.key, value)));
    before.into_iter().chain(after).collect()
}

#[cfg(test)]
mod tests;
