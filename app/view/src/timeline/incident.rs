//! Groups the timeline's entries by incident: a period in which the ensemble wasn't healthy, or was
//! being changed.

use std::collections::HashSet;

use menagerie_model::{
    Health, Maintenance, Timestamp,
    timeline::{Entry, Event, MemberEvent},
    timestamp::MINUTE,
};
use serde::{Deserialize, Serialize};

/// How long before its start and after its end entries still belong to an incident.
const LEAD_MS: i64 = MINUTE;
const TAIL_MS: i64 = 2 * MINUTE;
/// States are recorded a little after they arise.
const RECORDING_MS: i64 = 3_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incident {
    /// `None` if it began before the entries that were read.
    pub began: Option<Timestamp>,
    /// `None` if it lasted beyond them.
    pub ended: Option<Timestamp>,
    /// The worst health. One that no maintenance explains counts as worse.
    pub health: Health,
    pub maintenance: Option<Maintenance>,
    /// The time spent in that health, as far as it is over and its start is known.
    pub worst_ms: u64,
    /// Whether it is an operation, whose start and end it has.
    pub is_operation: bool,
}

impl Incident {
    /// Returns the incident that this state starts, if any.
    pub fn open(
        began: Option<Timestamp>,
        health: Health,
        maintenance: Option<Maintenance>,
    ) -> Option<Self> {
        let is_normal =
            matches!(health, Health::Healthy | Health::Stopped) && maintenance.is_none();
        if is_normal {
            return None;
        }
        Some(Self { began, ended: None, health, maintenance, worst_ms: 0, is_operation: false })
    }

    const fn rank(&self) -> (bool, u8) {
        (self.maintenance.is_some(), self.health as u8)
    }

    /// Takes in the change from one state to the next. Each is the incident that it would start.
    fn observe(&mut self, before: Option<Self>, after: Option<Self>, at: Timestamp) {
        if let Some(before) = before
            && before.rank() == self.rank()
            && let Some(since) = before.began
        {
            self.worst_ms += at.ms().abs_diff(since.ms());
        }
        if let Some(after) = after
            && after.rank() < self.rank()
        {
            self.health = after.health;
            self.maintenance = after.maintenance;
            self.worst_ms = 0;
        }
        if !self.is_operation {
            self.ended = if after.is_some() { None } else { self.ended.or(Some(at)) };
        }
    }

    /// Returns whether an entry at this time still belongs to it. Once it has ended, a trigger
    /// starts something new.
    fn includes(&self, at: Timestamp, is_triggered: bool) -> bool {
        let Some(ended) = self.ended else { return true };
        let tail_ms = if self.is_operation { RECORDING_MS } else { TAIL_MS };
        let is_in_tail = at <= ended.plus_ms(tail_ms) && !is_triggered;
        at <= ended || is_in_tail
    }
}

/// The entries of an incident, or one entry that belongs to none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryGroup {
    pub incident: Option<Incident>,
    /// Newest first.
    pub entries: Vec<Entry>,
}

/// Groups entries, which are and stay newest first. `ongoing` is the incident that was open before
/// the oldest.
pub fn group_by_incident(entries: Vec<Entry>, ongoing: Option<Incident>) -> Vec<EntryGroup> {
    let triggers: HashSet<Timestamp> =
        entries.iter().filter(|(_, event)| is_trigger(event)).map(|(at, _)| *at).collect();
    let mut groups = vec![EntryGroup { incident: ongoing, entries: Vec::new() }];
    let mut state = ongoing;
    // The start and the end of the latest operation.
    let mut operation: Option<(Timestamp, Option<Timestamp>)> = None;
    for entry in entries.into_iter().rev() {
        let (at, ref event) = entry;
        let before = state;
        match event {
            Event::Health { health, maintenance } => {
                state = Incident::open(Some(at), *health, *maintenance)
            }
            Event::Operation(row) if is_operation(event) => operation = Some((at, row.ended_at)),
            _ => {}
        }
        if let Some(EntryGroup { incident: Some(incident), entries }) = groups.last_mut()
            && incident.includes(at, triggers.contains(&at))
        {
            if matches!(event, Event::Health { .. }) {
                incident.observe(before, state, at);
            }
            entries.push(entry);
            continue;
        }
        // Maintenance that outlasts its operation is only the delay of the record.
        let running = operation.filter(|(_, ended)| ended.is_none_or(|ended| at <= ended));
        let incident = match (state, running) {
            (Some(state), Some((began, ended))) => {
                Some(Incident { began: Some(began), ended, is_operation: true, ..state })
            }
            (state, _) => {
                state.filter(|state| state.maintenance.is_none() || state.began == Some(at))
            }
        };
        let from = incident.and_then(|incident| {
            if incident.is_operation { incident.began } else { Some(at.plus_ms(-LEAD_MS)) }
        });
        let leads_up = |group: &mut EntryGroup| {
            group.incident.is_none()
                && from
                    .is_some_and(|from| group.entries.iter().all(|(earlier, _)| *earlier >= from))
        };
        let mut entries = vec![entry];
        while let Some(group) = groups.pop_if(leads_up) {
            entries.extend(group.entries);
        }
        entries.reverse();
        groups.push(EntryGroup { incident, entries });
    }
    groups.retain(|group| !group.entries.is_empty());
    groups.iter_mut().for_each(|group| group.entries.reverse());
    groups.reverse();
    groups
}

/// Returns whether the event is an act from outside. A container's restart may only be a symptom.
const fn is_trigger(event: &Event) -> bool {
    is_operation(event)
        || matches!(
            event,
            Event::Member { event: MemberEvent::PodDeleted, .. }
                | Event::Size { .. }
                | Event::Template { .. }
                | Event::Settings
        )
}

/// Returns the entry that heads an incident: its operation, the first cause with evidence, the last
/// trigger before its start, or else its first symptom. Entries are newest first.
pub fn headline<'a>(incident: &Incident, entries: &'a [Entry]) -> Option<&'a Entry> {
    let began = incident.began?;
    if incident.is_operation
        && let Some(entry) = oldest(entries, is_operation)
    {
        return Some(entry);
    }
    oldest(entries, is_root_cause)
        .or_else(|| entries.iter().find(|entry| may_have_started(entry, began)))
        .or_else(|| oldest(entries, is_symptom))
}

fn oldest(entries: &[Entry], is_wanted: fn(&Event) -> bool) -> Option<&Entry> {
    entries.iter().rev().find(|(_, event)| is_wanted(event))
}

/// A data operation doesn't count, because it explains nothing that happens to the members.
const fn is_operation(event: &Event) -> bool {
    matches!(event, Event::Operation(row) if !row.action.is_data())
}

fn is_root_cause(event: &Event) -> bool {
    matches!(event, Event::Found(finding) if finding.is_root_cause())
}

fn is_symptom(event: &Event) -> bool {
    matches!(event, Event::Found(finding) if finding.severity() != Health::Healthy)
}

fn may_have_started((at, event): &Entry, began: Timestamp) -> bool {
    if *at > began.plus_ms(RECORDING_MS) || is_operation(event) {
        return false;
    }
    is_trigger(event) || matches!(event, Event::Member { event: MemberEvent::Restarted(_), .. })
}

/// Cuts the list to about `max_groups` and `max_entries`, on a whole second. Returns the cursor for
/// the rest, if there is any.
pub fn truncate_groups(
    groups: &mut Vec<EntryGroup>,
    max_groups: usize,
    max_entries: usize,
) -> Option<Timestamp> {
    let times = || groups.iter().flat_map(|group| &group.entries).map(|(at, _)| *at);
    let end_of_group =
        groups.get(max_groups - 1).and_then(|group| group.entries.last()).map(|(at, _)| *at);
    let cursor = end_of_group.max(times().nth(max_entries - 1))?.floor_to_second();
    let has_older = times().any(|at| at < cursor);
    groups.retain_mut(|group| {
        group.entries.retain(|(at, _)| *at >= cursor);
        !group.entries.is_empty()
    });
    has_older.then_some(cursor)
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        EnsembleName, OperationId, ServerFault,
        actions::ActionKind,
        ensemble::finding::Finding,
        operations::{OperationRow, OperationState},
    };

    use super::*;

    fn at(second: i64) -> Timestamp {
        Timestamp::from_ms(second * 1_000)
    }

    fn health(second: i64, health: Health) -> Entry {
        (at(second), Event::Health { health, maintenance: None })
    }

    fn other(second: i64) -> Entry {
        (at(second), Event::Found(Finding::Unprotected))
    }

    fn deletion(second: i64) -> Entry {
        (at(second), Event::Member { pod: "zk-1".into(), event: MemberEvent::PodDeleted })
    }

    fn operation(from: i64, to: i64) -> Entry {
        let row = OperationRow {
            id: OperationId("op".into()),
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            action: ActionKind::Security,
            sizes: None,
            state: OperationState::Succeeded,
            done: 1,
            steps: 1,
            requested_by: "admin".into(),
            requested_at: at(from),
            ended_at: Some(at(to)),
        };
        (at(from), Event::Operation(row))
    }

    fn seconds(groups: &[EntryGroup]) -> Vec<Vec<i64>> {
        groups
            .iter()
            .map(|group| group.entries.iter().map(|(at, _)| at.ms() / 1_000).collect())
            .collect()
    }

    #[test]
    fn incident_includes_cause_relapse_and_aftermath() {
        let entries = vec![
            other(2_000),
            other(950),
            health(900, Health::Healthy),
            health(530, Health::Degraded),
            health(520, Health::Healthy),
            health(510, Health::NoQuorum),
            health(500, Health::AtRisk),
            other(498),
            other(490),
            other(100),
        ];
        let groups = group_by_incident(entries, None);
        assert_eq!(
            seconds(&groups),
            [vec![2_000], vec![950, 900, 530, 520, 510, 500, 498, 490], vec![100]]
        );
        let incident = Incident {
            began: Some(at(500)),
            ended: Some(at(900)),
            health: Health::NoQuorum,
            maintenance: None,
            worst_ms: 10_000,
            is_operation: false,
        };
        assert_eq!(
            groups.iter().map(|group| group.incident).collect::<Vec<_>>(),
            [None, Some(incident), None]
        );
    }

    #[test]
    fn incidents_can_cross_both_ends_of_the_range() {
        let entries = vec![health(900, Health::AtRisk), health(500, Health::Healthy), other(1)];
        let groups = group_by_incident(entries, Incident::open(None, Health::Degraded, None));
        let periods: Vec<_> = groups
            .iter()
            .map(|group| group.incident.map(|incident| (incident.began, incident.ended)))
            .collect();
        assert_eq!(periods, [Some((Some(at(900)), None)), Some((None, Some(at(500))))]);
    }

    #[test]
    fn deletion_after_an_operation_has_its_own_row_and_length() {
        let planned = (
            at(200),
            Event::Health { health: Health::AtRisk, maintenance: Some(Maintenance::Changing) },
        );
        let outage = [
            health(480, Health::Healthy),
            health(462, Health::AtRisk),
            health(460, Health::NoQuorum),
            deletion(460),
        ];
        let change = [health(380, Health::Healthy), planned, deletion(200), operation(100, 400)];
        let groups = group_by_incident([outage, change].concat(), None);
        let rows: Vec<_> = groups.iter().map(|group| (group.incident.unwrap(), group)).collect();
        let [(outage, later), (change, earlier)] = rows[..] else { panic!("{groups:?}") };
        assert_eq!(
            (change.began, change.ended, change.health),
            (Some(at(100)), Some(at(400)), Health::AtRisk)
        );
        assert_eq!(headline(&change, &earlier.entries), Some(&operation(100, 400)));
        assert_eq!(
            (outage.began, outage.ended, outage.health, outage.worst_ms),
            (Some(at(460)), Some(at(480)), Health::NoQuorum, 2_000)
        );
        assert_eq!(headline(&outage, &later.entries), Some(&deletion(460)));
    }

    #[test]
    fn headline_is_never_a_later_trigger_or_a_finding_that_leaves_health_alone() {
        let found = |second, finding: Finding| (at(second), Event::Found(finding));
        let fault = Finding::Faulty { members: vec![3], fault: ServerFault::HeapExhausted };
        let incident = Incident::open(Some(at(10)), Health::NoQuorum, None).unwrap();
        let entries = [
            found(40, fault),
            deletion(30),
            found(10, Finding::NoLeader),
            other(9),
            operation(1, 2),
        ];
        for (skipped, second) in [(0, Some(40)), (1, Some(10)), (3, None)] {
            assert_eq!(
                headline(&incident, &entries[skipped..]).map(|entry| entry.0),
                second.map(at)
            );
        }
    }

    #[test]
    fn truncation_never_splits_a_second() {
        for (max_groups, max_entries, cursor, kept) in
            [(2, 9, Some(at(8)), 3), (9, 2, Some(at(8)), 3), (4, 9, None, 4), (9, 9, None, 4)]
        {
            let mut groups = group_by_incident([9, 8, 8, 7].map(other).into(), None);
            assert_eq!(truncate_groups(&mut groups, max_groups, max_entries), cursor);
            assert_eq!(groups.len(), kept);
        }
    }
}
