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
    events.extend(
        (after.is_first || before.is_none())
            .then_some(Event::Recording { resumed: before.is_some() }),
    );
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

fn spec_events(before: &PastState, after: &PastState) -> impl Iterator<Item = Event> {
    let image = changed(&before.image, &after.image).map(|(_, image)| image.clone());
    let size = (before.replicas != after.replicas)
        .then_some(Event::Size { from: before.replicas, to: after.replicas });
    let template = (image.is_some() || changed(&before.template, &after.template).is_some())
        .then_some(Event::Template { image });
    [size, template, (after.settings_at > before.settings_at).then_some(Event::Settings)]
        .into_iter()
        .flatten()
}

fn membership_events(before: &[PastMember], after: &[PastMember]) -> Vec<Event> {
    let event =
        |member: &PastMember, change| Event::Member { pod: member.pod.clone(), event: change };
    let removed = before.iter().filter(|old| after.iter().all(|new| new.myid != old.myid));
    let mut events: Vec<Event> = removed.map(|old| event(old, MemberEvent::Removed)).collect();
    for new in after {
        match before.iter().find(|old| old.myid == new.myid) {
            Some(old) => events.extend(member_events(old, new).map(|change| event(new, change))),
            None => events.push(event(new, MemberEvent::Added)),
        }
    }
    events
}

fn member_events(old: &PastMember, new: &PastMember) -> impl Iterator<Item = MemberEvent> {
    let is_same_pod = old.uid == new.uid;
    let events = [
        (!is_same_pod && old.uid.is_some()).then_some(MemberEvent::PodDeleted),
        (!is_same_pod && new.uid.is_some()).then(|| MemberEvent::PodCreated(new.node.clone())),
        (is_same_pod && new.restarts > old.restarts)
            .then_some(MemberEvent::Restarted(new.exit_code.or(old.exit_code))),
        changed(&old.version, &new.version)
            .map(|(from, to)| MemberEvent::Version(from.clone(), to.clone())),
        (old.votes != new.votes).then_some(MemberEvent::Votes(new.votes)),
        (old.state != new.state).then_some(MemberEvent::Role(old.state, new.state)),
    ];
    let values = REPORTED_SETTINGS.into_iter().zip(old.settings.into_iter().zip(new.settings));
    let setting = |(key, (from, to))| {
        changed(&from, &to).map(|(from, to)| MemberEvent::Setting {
            key: String::from(key),
            from: *from,
            to: *to,
        })
    };
    events.into_iter().chain(values.map(setting)).flatten()
}

fn finding_events(before: &[Finding], after: &[Finding]) -> Vec<Event> {
    // These only repeat a member's state.
    let is_reported = |finding: &&Finding| {
        !matches!(
            finding,
            Finding::MemberNotServing { .. }
                | Finding::MemberUnreachable { .. }
                | Finding::MemberDown { .. }
        )
    };
    let mut resolved: Vec<&str> = before
        .iter()
        .filter(is_reported)
        .map(Finding::kind)
        .filter(|kind| after.iter().all(|new| new.kind() != *kind))
        .collect();
    resolved.dedup();
    let new = after
        .iter()
        .filter(is_reported)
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
