//! Ranks the changes before a given time as possible causes: actions before their consequences, and recent changes before old ones. The
//! ranking is a reading order, not a diagnosis.

use std::cmp::Reverse;

use menagerie_model::{
    MemberState, Timestamp,
    ensemble::{
        series::{Line, Metric, Series},
        timeline::{Entry, Event, MemberEvent},
    },
    timestamp::MINUTE,
};

const SHOWN: usize = 8;
/// The age at which an event has half its weight. Also the window that is searched for spikes.
const RECENT: i64 = 10 * MINUTE;
/// The minimum ratio of a spike to the highest earlier value.
const TIMES: u32 = 3;

/// Returns the likeliest causes among `entries` (newest first) and the spikes in `series`. Both lead up to `at`.
pub fn suspects(entries: Vec<Entry>, numbers: &Series, at: Timestamp) -> Vec<Entry> {
    let spikes = numbers.lines.iter().filter_map(|line| spike(numbers, line));
    let mut suspects: Vec<Entry> = Vec::new();
    for entry in entries.into_iter().chain(spikes).filter(|(_, event)| weight(event) > 0) {
        if suspects.iter().all(|(_, known)| *known != entry.1) {
            suspects.push(entry);
        }
    }
    suspects.sort_by_key(|(then, event)| Reverse(weight(event) * RECENT / (RECENT + (at.ms() - then.ms()).max(0))));
    suspects.truncate(SHOWN);
    suspects
}

fn weight(event: &Event) -> i64 {
    match event {
        Event::Operation(_) => 1_000,
        Event::Size { .. } | Event::Template { .. } | Event::Settings | Event::Member { what: MemberEvent::Setting { .. }, .. } => 900,
        Event::Found(finding) if finding.is_cause() => 800,
        Event::Member { what: MemberEvent::PodDeleted | MemberEvent::Restarted(_) | MemberEvent::Version(..), .. } => 700,
        Event::Member { what: MemberEvent::Role(from, MemberState::Down), .. } if from.serves() => 600,
        Event::Member { what: MemberEvent::Added | MemberEvent::Removed | MemberEvent::Votes(_), .. } => 500,
        Event::Spike { .. } => 400,
        Event::Kubernetes(event) if event.warning => 300,
        Event::Member { what: MemberEvent::Role(from, to), .. } if (from.serves() && !to.serves()) || *to == MemberState::Leader => 200,
        Event::Found(finding) if finding.severity().needs_attention() => 100,
        _ => 0,
    }
}

fn spike(numbers: &Series, line: &Line) -> Option<Entry> {
    // Smaller values have no noticeable effect.
    let least = match line.metric {
        Metric::Role | Metric::Heap => return None,
        Metric::Outstanding | Metric::Connections => 30,
        Metric::Latency | Metric::Fsync => 200,
        Metric::Lag | Metric::Znodes | Metric::Bytes => 1_000,
    };
    let (before, recent) = line.values.split_at(numbers.point(numbers.span().end.plus_ms(-RECENT))?);
    let (from, to) = (*before.iter().flatten().max()?, *recent.iter().flatten().max()?);
    let began = recent.iter().position(|value| *value >= Some(from.saturating_mul(TIMES).max(least)))?;
    Some((numbers.at(before.len() + began), Event::Spike { myid: line.myid, metric: line.metric, from, to }))
}
