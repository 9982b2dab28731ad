//! Ranks the changes before a given time as possible causes: actions before their consequences, and
//! recent changes before old ones. The ranking is a reading order, not a diagnosis.

use std::cmp::Reverse;

use menagerie_model::{
    MemberState, Timestamp,
    timeline::{
        Entry, Event, MemberEvent,
        series::{Line, Metric, Series},
    },
    timestamp::MINUTE,
};

const MAX_SUSPECTS: usize = 8;
/// The age at which an event has half its weight. Also the window that is searched for spikes.
const RECENT_MS: i64 = 10 * MINUTE;
/// The minimum ratio of a spike to the highest earlier value.
const SPIKE_FACTOR: u32 = 3;

/// Returns the likeliest causes among `entries` (newest first) and the spikes in `series`. Both
/// lead up to `at`.
pub fn rank_suspects(entries: Vec<Entry>, series: &Series, at: Timestamp) -> Vec<Entry> {
    let spikes = series.lines.iter().filter_map(|line| find_spike(series, line));
    let mut suspects: Vec<Entry> = Vec::new();
    for entry in entries.into_iter().chain(spikes).filter(|(_, event)| weight(event) > 0) {
        if suspects.iter().all(|(_, existing)| *existing != entry.1) {
            suspects.push(entry);
        }
    }
    suspects.sort_by_key(|(event_at, event)| {
        Reverse(weight(event) * RECENT_MS / (RECENT_MS + (at.ms() - event_at.ms()).max(0)))
    });
    suspects.truncate(MAX_SUSPECTS);
    suspects
}

fn weight(event: &Event) -> i64 {
    match event {
        // It only adds load.
        Event::Operation(row) if row.action.is_data() => 400,
        Event::Operation(_) => 1_000,
        Event::Size { .. }
        | Event::Template { .. }
        | Event::Settings
        | Event::Member { event: MemberEvent::Setting { .. }, .. } => 900,
        Event::Found(finding) if finding.is_root_cause() => 800,
        Event::Member {
            event: MemberEvent::PodDeleted | MemberEvent::Restarted(_) | MemberEvent::Version(..),
            ..
        } => 700,
        Event::Member { event: MemberEvent::Role(from, MemberState::Down), .. }
            if from.is_serving() =>
        {
            600
        }
        Event::Member {
            event: MemberEvent::Added | MemberEvent::Removed | MemberEvent::Votes(_),
            ..
        } => 500,
        Event::Spike { .. } => 400,
        Event::Kubernetes(event) if event.warning => 300,
        Event::Member { event: MemberEvent::Role(from, to), .. }
            if (from.is_serving() && !to.is_serving()) || *to == MemberState::Leader =>
        {
            200
        }
        Event::Found(finding) if finding.severity().needs_attention() => 100,
        _ => 0,
    }
}

fn find_spike(series: &Series, line: &Line) -> Option<Entry> {
    // Smaller values have no noticeable effect.
    let threshold = match line.metric {
        Metric::Role | Metric::Heap => return None,
        Metric::Outstanding | Metric::Connections => 30,
        Metric::Latency | Metric::Fsync => 200,
        Metric::NewSessions | Metric::ExpiredSessions => 50,
        Metric::Lag | Metric::Znodes | Metric::Bytes | Metric::Writes | Metric::Ephemerals => 1_000,
        Metric::Reads | Metric::Watches | Metric::Canary => 10_000,
        Metric::WrittenBytes => 100_000,
    };
    let (before, recent) =
        line.values.split_at(series.point(series.span().end.plus_ms(-RECENT_MS))?);
    let from = *before.iter().flatten().max()?;
    let to = *recent.iter().flatten().max()?;
    let start = recent
        .iter()
        .position(|value| *value >= Some(from.saturating_mul(SPIKE_FACTOR).max(threshold)))?;
    Some((
        series.at(before.len() + start),
        Event::Spike { myid: line.myid, metric: line.metric, from, to },
    ))
}
