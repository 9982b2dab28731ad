//! Plans the repair of Menagerie's own StatefulSets, after a template or settings change failed at the first member.
//!
//! The last known good configuration is restored, and the non-serving pods are replaced all at once.

use super::{
    super::{
        DiffLine, Guard, GuardFact, GuardOutcome, Intent, Plan, PlannedPod, Situation, Step, configure, copies, guards,
        rehearsal::Rehearsal,
        restart::{BACK_S, ELECTION_S},
    },
    CANNOT_START, WRITE_S,
};
use crate::{
    Member, MemberState,
    action::setting::{SettingChange, SettingsObject},
    ensemble::driver::{DriverKind, Layout},
};

/// The configuration to restore, read when the repair is planned.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Before {
    /// The revision of the template.
    pub revision: Option<String>,
    /// The diff between the newest template and that revision.
    pub lines: Vec<DiffLine>,
    /// The settings to restore, each with its current value.
    pub settings: Vec<SettingChange>,
}

pub(super) fn is_ours(s: &Situation<'_>) -> bool {
    (s.status.driver, s.status.layout) == (DriverKind::StatefulSet, Layout::Menagerie)
}

/// Returns whether a member is down with an unverified configuration.
pub(super) fn is_needed(s: &Situation<'_>) -> bool {
    !s.is_stopped() && stuck(s).next().is_some()
}

/// Returns whether the template must be restored, as opposed to only replacing a pod of an older revision.
pub fn wants_template(s: &Situation<'_>) -> bool {
    s.served.is_template_untried(&s.status.members) || never_ran(s)
}

pub fn wants_settings(s: &Situation<'_>) -> bool {
    s.served.are_settings_untried(&s.status.members) && stuck(s).any(|member| s.served.is_by_untried_settings(&s.status.members, member))
}

pub(super) fn plan(s: &Situation<'_>, before: &Before) -> Plan {
    let mut guards = conditions(s);
    if !is_needed(s) {
        guards.push(Guard::blocks(GuardFact::NothingToRepair));
        return Plan::new(s, Intent::Repair, guards, Rehearsal::of(s).end());
    }
    if wants_template(s) {
        let fact = GuardFact::TemplateBefore { revision: before.revision.clone() };
        guards.push(Guard { outcome: if before.revision.is_some() { GuardOutcome::Passes } else { GuardOutcome::Blocks }, fact });
    }
    guards.extend(
        stuck(s).filter(|member| member.votes()).map(|member| Guard::warns(GuardFact::VoterDown { myid: member.myid, cause: None })),
    );
    let mut thought = Rehearsal::of(s);
    rehearse(&mut thought, s, before);
    Plan::new(s, Intent::Repair, guards, thought.end())
}

/// Returns the guards for a repair. No serving member is touched, so no minimum number of them is required.
pub(super) fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let stopped = s.is_stopped().then(|| Guard::blocks(GuardFact::IsStopped { stopped: true }));
    let all = [guards::managed_by_other(s), may, stopped, guards::data_agrees(s), guards::no_other_operation(s)];
    all.into_iter().flatten().chain(copies::of_replaced(s, stuck(s))).collect()
}

/// Returns the members that are down with an unverified template or unverified settings.
fn stuck<'a>(s: &Situation<'a>) -> impl Iterator<Item = &'a Member> {
    let (members, served, never_ran) = (&s.status.members, s.served, never_ran(s));
    members.iter().filter(move |member| {
        let is_out = !member.state.serves() && !matches!(member.state, MemberState::Unknown | MemberState::Starting);
        let tried = served.is_by_untried_template(members, member) || served.is_by_untried_settings(members, member) || never_ran;
        is_out && member.facts.is_some() && tried
    })
}

/// Returns whether no container was ever created: every member's image is unavailable, and no good revision is recorded.
fn never_ran(s: &Situation<'_>) -> bool {
    let members = &s.status.members;
    let reason = |member: &Member| member.facts.as_ref().and_then(|facts| facts.reason.clone()).unwrap_or_default();
    let no_image = |member: &Member| CANNOT_START[..3].contains(&reason(member).as_str());
    s.served.noted.is_none() && !members.is_empty() && members.iter().all(no_image)
}

fn rehearse(thought: &mut Rehearsal, s: &Situation<'_>, before: &Before) {
    let object = format!("StatefulSet {}", s.stateful_set);
    let namespace = &s.status.name.namespace;
    if let Some(revision) = before.revision.clone().filter(|_| wants_template(s)) {
        thought.quiet(Step::PutTemplateBack { object, revision }, WRITE_S);
        thought.writes(format!("StatefulSet {namespace}/{}", s.stateful_set), before.lines.clone());
    }
    if let Some(object) = SettingsObject::of(s.status, s.stateful_set).filter(|_| !before.settings.is_empty()) {
        let title = format!("{} {namespace}/{}", object.home.kind(), object.name);
        let home = object.home;
        thought.quiet(Step::PutSettingsBack { object, changes: before.settings.clone() }, WRITE_S);
        thought.writes(title, before.settings.iter().flat_map(|change| configure::lines(home, change)).collect());
    }
    let pods: Vec<PlannedPod> =
        stuck(s).filter_map(|member| Some(PlannedPod { pod: member.pod.clone(), uid: member.facts.as_ref()?.uid.clone() })).collect();
    thought.quiet(Step::ReplacePods { pods: pods.clone() }, BACK_S);
    for planned in pods {
        thought.writes(format!("Pod {namespace}/{}", planned.pod), vec![DiffLine::Removed(format!("uid: {}", planned.uid))]);
    }
    thought.serve(Step::AwaitServing { voters: s.voters().count() as u16 }, BACK_S + ELECTION_S + s.pace.steady_s);
}

#[cfg(test)]
mod tests;
