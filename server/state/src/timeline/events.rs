//! Derives timeline events from two consecutive states.

use menagerie_model::{
    MyId,
    ensemble::{diagnostics::REPORTED_SETTINGS, finding::Finding},
    timeline::{
        Event, MemberEvent,
        past::{PastMember, PastState},
    },
};

/// Returns an event for each difference between two states, with causes before their effects.
pub fn events_between(before: Option<&PastState>, after: &PastState) -> Vec<Event> {
    let mut events = Vec::new();
    if after.is_first || before.is_none() {
        events.push(Event::Recording { resumed: before.is_some() });
    }
    if let Some(before) = before {
        events.extend(spec_events(before, after));
        events.extend(membership_events(&before.members, &after.members));
    }
    events.extend(finding_events(before.map_or(&[], |before| &before.findings), &after.findings));
    if before.is_none_or(|before| {
        (before.health, before.maintenance) != (after.health, after.maintenance)
    }) {
        events.push(Event::Health { health: after.health, maintenance: after.maintenance });
    }
    events
}

/// Returns both values if they differ. A value that only became known or unknown hasn't changed.
fn changed<'a, T: PartialEq>(
    before: &'a Option<T>,
    after: &'a Option<T>,
) -> Option<(&'a T, &'a T)> {
    before.as_ref().zip(after.as_ref()).filter(|(before, after)| before != after)
}

fn spec_events(before: &PastState, after: &PastState) -> Vec<Event> {
    let mut events = Vec::new();
    if before.replicas != after.replicas {
        events.push(Event::Size { from: before.replicas, to: after.replicas });
    }
    let image = changed(&before.image, &after.image).map(|(_, image)| image.clone());
    if image.is_some() || changed(&before.template, &after.template).is_some() {
        events.push(Event::Template { image });
    }
    if after.settings_at > before.settings_at {
        events.push(Event::Settings);
    }
    events
}

fn membership_events(before: &[PastMember], after: &[PastMember]) -> Vec<Event> {
    let mut events = Vec::new();
    for old in before {
        if after.iter().all(|new| new.myid != old.myid) {
            events.push(Event::Member { pod: old.pod.clone(), event: MemberEvent::Removed });
        }
    }
    for new in after {
        let changes = match before.iter().find(|old| old.myid == new.myid) {
            Some(old) => member_events(old, new),
            None => vec![MemberEvent::Added],
        };
        for event in changes {
            events.push(Event::Member { pod: new.pod.clone(), event });
        }
    }
    events
}

fn member_events(old: &PastMember, new: &PastMember) -> Vec<MemberEvent> {
    let mut events = Vec::new();
    if old.uid != new.uid {
        if old.uid.is_some() {
            events.push(MemberEvent::PodDeleted);
        }
        if new.uid.is_some() {
            events.push(MemberEvent::PodCreated(new.node.clone()));
        }
    } else if new.restarts > old.restarts {
        events.push(MemberEvent::Restarted(new.exit_code.or(old.exit_code)));
    }
    if let Some((from, to)) = changed(&old.version, &new.version) {
        events.push(MemberEvent::Version(from.clone(), to.clone()));
    }
    if old.votes != new.votes {
        events.push(MemberEvent::Votes(new.votes));
    }
    if old.state != new.state {
        events.push(MemberEvent::Role(old.state, new.state));
    }
    let values = old.settings.iter().zip(&new.settings);
    for (key, (from, to)) in REPORTED_SETTINGS.into_iter().zip(values) {
        if let Some((&from, &to)) = changed(from, to) {
            events.push(MemberEvent::Setting { key: String::from(key), from, to });
        }
    }
    events
}

fn repeats_member_state(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::MemberNotServing { .. }
            | Finding::MemberUnreachable { .. }
            | Finding::MemberDown { .. }
            | Finding::MemberLeaving { .. }
    )
}

fn finding_events(before: &[Finding], after: &[Finding]) -> Vec<Event> {
    let mut resolved: Vec<&str> = before
        .iter()
        .filter(|old| !repeats_member_state(old))
        .map(Finding::kind)
        .filter(|kind| after.iter().all(|new| new.kind() != *kind))
        .collect();
    resolved.dedup();
    let new = after
        .iter()
        .filter(|new| !repeats_member_state(new))
        .filter(|new| before.iter().all(|old| identity(old) != identity(new)));
    resolved
        .into_iter()
        .map(|kind| Event::Resolved(kind.into()))
        .chain(new.cloned().map(Event::Found))
        .collect()
}

/// Returns a key that identifies a finding even when its counters change.
fn identity(finding: &Finding) -> (&'static str, Vec<MyId>) {
    match finding {
        Finding::MemberLags { myid, .. }
        | Finding::MemberCannotJoin { myid, .. }
        | Finding::VolumeDeleted { myid, .. } => (finding.kind(), vec![*myid]),
        _ if finding.is_data_difference() => (finding.kind(), finding.differing_members().to_vec()),
        Finding::Faulty { fault, .. } => (fault.key(), finding.faulty_members()),
        _ => (finding.kind(), Vec::new()),
    }
}
