//! Groups the timeline's entries by incident: a period in which the ensemble wasn't healthy, or was being changed.

use serde::{Deserialize, Serialize};

use crate::{
    Health, Maintenance, Timestamp,
    ensemble::timeline::{Entry, Event, MemberEvent},
    timestamp::MINUTE,
};

/// How long before its start and after its end entries still belong to an incident.
const LEAD_MS: i64 = MINUTE;
const TAIL_MS: i64 = 2 * MINUTE;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incident {
    /// `None` if it began before the entries that were read.
    pub began: Option<Timestamp>,
    /// `None` if it lasted beyond them.
    pub ended: Option<Timestamp>,
    /// The worst health. One that no maintenance explains counts as worse.
    pub health: Health,
    pub maintenance: Option<Maintenance>,
}

impl Incident {
    /// Returns the incident that this state starts, if any.
    pub fn open(began: Option<Timestamp>, health: Health, maintenance: Option<Maintenance>) -> Option<Self> {
        let is_normal = matches!(health, Health::Healthy | Health::Stopped) && maintenance.is_none();
        (!is_normal).then_some(Self { began, ended: None, health, maintenance })
    }

    fn observe(&mut self, (at, event): &Entry) {
        let Event::Health { health, maintenance } = *event else { return };
        let rank = |incident: &Self| (incident.maintenance.is_some(), incident.health as u8);
        match Self::open(self.began, health, maintenance) {
            Some(next) if rank(&next) < rank(self) => *self = next,
            Some(_) => self.ended = None,
            None => self.ended = self.ended.or(Some(*at)),
        }
    }
}

/// The entries of an incident, or one entry that belongs to none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryGroup {
    pub incident: Option<Incident>,
    /// Newest first.
    pub entries: Vec<Entry>,
}

/// Groups entries, which are and stay newest first. `ongoing` is the incident that was open before the oldest.
pub fn group_by_incident(entries: Vec<Entry>, ongoing: Option<Incident>) -> Vec<EntryGroup> {
    let mut groups = vec![EntryGroup { incident: ongoing, entries: Vec::new() }];
    for entry in entries.into_iter().rev() {
        let at = entry.0;
        if let Some(EntryGroup { incident: Some(incident), entries }) = groups.last_mut()
            && incident.ended.is_none_or(|ended| at <= ended.plus_ms(TAIL_MS))
        {
            incident.observe(&entry);
            entries.insert(0, entry);
            continue;
        }
        let incident =
            if let Event::Health { health, maintenance } = entry.1 { Incident::open(Some(at), health, maintenance) } else { None };
        let mut entries = vec![entry];
        let leads_up = |group: &mut EntryGroup| {
            incident.is_some() && group.incident.is_none() && group.entries.iter().all(|(earlier, _)| at <= earlier.plus_ms(LEAD_MS))
        };
        while let Some(group) = groups.pop_if(leads_up) {
            entries.extend(group.entries);
        }
        groups.push(EntryGroup { incident, entries });
    }
    groups.into_iter().rev().filter(|group| !group.entries.is_empty()).collect()
}

/// Returns the entry that best explains an incident: the first trigger, root cause or symptom, in that order. Entries are newest first.
pub fn likely_cause(entries: &[Entry]) -> Option<&Entry> {
    let rank = |event: &Event| match event {
        Event::Found(finding) if finding.is_root_cause() => Some(1),
        Event::Member { event: MemberEvent::PodDeleted | MemberEvent::Restarted(_), .. }
        | Event::Operation(_)
        | Event::Size { .. }
        | Event::Template { .. }
        | Event::Settings => Some(0),
        Event::Found(finding) if finding.severity() != Health::Healthy => Some(2),
        _ => None,
    };
    entries.iter().rev().filter(|(_, event)| rank(event).is_some()).min_by_key(|(_, event)| rank(event))
}

/// Cuts the list to about `max_groups` and `max_entries`, on a whole second. Returns the cursor for the rest, if there is any.
pub fn truncate_groups(groups: &mut Vec<EntryGroup>, max_groups: usize, max_entries: usize) -> Option<Timestamp> {
    let times = || groups.iter().flat_map(|group| &group.entries).map(|(at, _)| *at);
    let end_of_group = groups.get(max_groups - 1).and_then(|group| group.entries.last()).map(|(at, _)| *at);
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
    use super::*;
    use crate::{ServerFault, ensemble::finding::Finding};

    fn at(second: i64) -> Timestamp {
        Timestamp::from_ms(second * 1_000)
    }

    fn health(second: i64, health: Health) -> Entry {
        (at(second), Event::Health { health, maintenance: None })
    }

    fn other(second: i64) -> Entry {
        (at(second), Event::Settings)
    }

    fn seconds(groups: &[EntryGroup]) -> Vec<Vec<i64>> {
        groups.iter().map(|group| group.entries.iter().map(|(at, _)| at.ms() / 1_000).collect()).collect()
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
        assert_eq!(seconds(&groups), [vec![2_000], vec![950, 900, 530, 520, 510, 500, 498, 490], vec![100]]);
        let incident = Incident { began: Some(at(500)), ended: Some(at(900)), health: Health::NoQuorum, maintenance: None };
        assert_eq!(groups.iter().map(|group| group.incident).collect::<Vec<_>>(), [None, Some(incident), None]);
    }

    #[test]
    fn incidents_can_cross_both_ends_of_the_range() {
        let entries = vec![health(900, Health::AtRisk), health(500, Health::Healthy), other(1)];
        let groups = group_by_incident(entries, Incident::open(None, Health::Degraded, None));
        let periods: Vec<_> = groups.iter().map(|group| group.incident.map(|incident| (incident.began, incident.ended))).collect();
        assert_eq!(periods, [Some((Some(at(900)), None)), Some((None, Some(at(500))))]);
    }

    #[test]
    fn likely_cause_is_never_a_finding_that_leaves_health_alone() {
        let found = |second, finding: Finding| (at(second), Event::Found(finding));
        let fault = Finding::Faulty { members: vec![3], fault: ServerFault::HeapExhausted };
        let entries = [other(5), other(4), found(3, fault), found(2, Finding::NoLeader), found(1, Finding::Unprotected)];
        for (skipped, second) in [(0, Some(4)), (2, Some(3)), (3, Some(2)), (4, None)] {
            assert_eq!(likely_cause(&entries[skipped..]).map(|entry| entry.0), second.map(at));
        }
    }

    #[test]
    fn truncation_never_splits_a_second() {
        for (max_groups, max_entries, cursor, kept) in [(2, 9, Some(at(8)), 3), (9, 2, Some(at(8)), 3), (4, 9, None, 4), (9, 9, None, 4)] {
            let mut groups = group_by_incident([9, 8, 8, 7].map(other).into(), None);
            assert_eq!(truncate_groups(&mut groups, max_groups, max_entries), cursor);
            assert_eq!(groups.len(), kept);
        }
    }
}
