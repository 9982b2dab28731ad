//! An ensemble's history: its events, its metrics and its state at a given time. The history
//! outlives the ensemble.

mod markers;
mod series;
pub(crate) mod time_window;

use std::{cmp::Reverse, ops::Range, sync::Arc};

use menagerie_core::{
    clock::Clock, config::Config, context::RequestContext, error::Result, time_zone::Zone,
};
use menagerie_model::{
    EnsembleName, MyId, Timestamp, Verb,
    timeline::{
        Event,
        past::PastState,
        series::{Metric, Series},
    },
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_state::timeline::{events_between, rank_suspects};
use menagerie_store::Store;
use menagerie_view::timeline::{
    Entries, PointInTime, TimelinePage, TimelineQuery,
    incident::{Incident, group_by_incident, truncate_groups},
    range::CHART_POINTS,
};
use typed_builder::TypedBuilder;

use self::{
    markers::{marked_entries, operations_in},
    time_window::{page_window, resolve_window, starting_at},
};
use crate::{boxed, input::time::parse_time, lookup::Lookup};

/// Entries per page; the console counts an incident as one. Markers, incidents and causes are
/// sought in up to `MAX_SEARCHED_ENTRIES`.
const PAGE_SIZE: u32 = 50;
const MAX_SEARCHED_ENTRIES: u32 = 500;
/// The maximum number of entries on a page of the console, including those inside incidents.
const MAX_SHOWN_ENTRIES: usize = 200;
/// The time for which recent metrics may be missing, because they are written after their minute
/// ends.
const WRITE_DELAY_MS: i64 = 2 * MINUTE;

/// Reads an ensemble's history.
#[derive(TypedBuilder)]
pub struct TimelineService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    started_at: Timestamp,
    lookup: Arc<Lookup>,
}

/// The newest entries of a period, with what its recorded states say about them.
struct History {
    entries: Entries,
    members: Vec<(String, MyId)>,
    /// The incident that was open before the oldest entry.
    ongoing: Option<Incident>,
}

impl TimelineService {
    #[boxed]
    pub async fn get_timeline_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &TimelineQuery,
    ) -> Result<TimelinePage> {
        self.authorize_timeline(cx, name).await?;
        let mut window = page_window(&query.time(), self.clock.now())?;
        let range = window.from..window.to;
        let since = self.lookup.timeline_start(&cx.rights(), name);
        let (mut history, (mut series, prometheus_failed)) = tokio::try_join!(
            self.read_history(name, since, &range, MAX_SEARCHED_ENTRIES),
            self.load_series(name, since, window.series())
        )?;
        // A shorter range would lose what Prometheus has added, or hide that it has failed.
        if self.backfill_source(name, &series).is_none()
            && let Some(shorter) =
                data_start(&history.entries, &series).and_then(|start| starting_at(&window, start))
        {
            window = shorter;
            (series, _) = self.load_series(name, since, window.series()).await?;
        }
        let operations = operations_in(&history.entries.items);
        let marked = marked_entries(&history.entries.items, &operations, &series);
        let marked_since = history.entries.older;
        let mut members = std::mem::take(&mut history.members);
        if let Some(before) = parse_time("before", &query.before)? {
            history = self
                .read_history(name, since, &(window.from..before.into()), MAX_SEARCHED_ENTRIES)
                .await?;
        }
        members.extend(history.members.into_iter().chain(self.member_pods(name)));
        members.sort();
        members.dedup();
        let mut groups = group_by_incident(history.entries.items, history.ongoing);
        let older = truncate_groups(&mut groups, PAGE_SIZE as usize, MAX_SHOWN_ENTRIES)
            .or(history.entries.older);
        let mut yesterday = Vec::new();
        if series.step_ms * CHART_POINTS <= DAY {
            let earlier = self
                .store
                .read_series(
                    name,
                    Series { from: series.from.plus_ms(-DAY), lines: Vec::new(), ..series },
                )
                .await?
                .without_before(since);
            yesterday.extend(
                Metric::charted()
                    .filter(|metric| earlier.lines_for(*metric).next().is_some())
                    .map(|metric| (metric, earlier.peaks(metric))),
            );
        }
        let selected = match window.at {
            Some(at) => Some(self.point_in_time(name, since, at).await?),
            None => None,
        };
        let is_recording = self.config.history.enabled;
        let can_read_logs = cx.rights().may(Verb::LogRead, name);
        Ok(TimelinePage {
            paths: self.load_paths(cx, name, &series).await?,
            ensemble: name.clone(),
            is_recording,
            can_read_logs,
            series,
            prometheus_failed,
            yesterday,
            groups,
            older,
            operations,
            marked,
            marked_since,
            members,
            selected,
            window,
        })
    }

    /// Returns the pods of the present members. A deleted ensemble has none.
    pub(crate) fn member_pods(&self, name: &EnsembleName) -> Vec<(String, MyId)> {
        self.lookup
            .status_of(name)
            .iter()
            .flat_map(|status| &status.members)
            .map(|member| (member.pod.clone(), member.myid))
            .collect()
    }

    /// Lists events, newest first.
    #[boxed]
    pub async fn list_timeline(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &TimelineQuery,
    ) -> Result<Entries> {
        let window = self.timeline_window(cx, name, query).await?.span();
        let end = parse_time("before", &query.before)?.map_or(window.end, Timestamp::from);
        let since = self.lookup.timeline_start(&cx.rights(), name);
        Ok(self.read_history(name, since, &(window.start..end), PAGE_SIZE).await?.entries)
    }

    /// Authorises the caller, and returns an empty series for the requested range.
    async fn timeline_window(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &TimelineQuery,
    ) -> Result<Series> {
        self.authorize_timeline(cx, name).await?;
        Ok(resolve_window(&query.time(), &Zone::utc(), self.clock.now())?.series())
    }

    /// Fails unless the caller may view the ensemble, and it exists or has a history.
    async fn authorize_timeline(&self, cx: &RequestContext, name: &EnsembleName) -> Result<()> {
        cx.authorize(Verb::View, name)?;
        if let Err(unknown) = self.lookup.status_of(name) {
            self.state_before(name, self.clock.now()).await?.ok_or(unknown)?;
        }
        Ok(())
    }

    async fn read_history(
        &self,
        name: &EnsembleName,
        since: Timestamp,
        range: &Range<Timestamp>,
        limit: u32,
    ) -> Result<History> {
        let range = &(range.start.max(since)..range.end);
        let rows = self.store.states_within(name, range, limit).await?;
        let states: Vec<_> = rows.iter().filter_map(|row| row.state.as_ref()).collect();
        let first = self
            .state_before(name, states.last().map_or(range.start, |oldest| oldest.at))
            .await?
            .filter(|state| state.at >= since);
        let mut items: Vec<_> = rows
            .iter()
            .filter(|row| !row.is_complete)
            .map(|row| (row.at, Event::Unreadable))
            .collect();
        for (index, state) in states.iter().enumerate() {
            items.extend(
                events_between(states.get(index + 1).copied().or(first.as_ref()), state)
                    .into_iter()
                    .rev()
                    .map(|event| (state.at, event)),
            );
        }
        items.extend(self.store.events_within(name, range, limit).await?);
        items.extend(self.store.operations_within(name, range, limit).await?);
        items.sort_by_key(|(at, event)| Reverse((*at, event.order_in_second())));
        // End the page on a whole second, and not beyond the last state read, because some states
        // produce no entry.
        let last = limit as usize - 1;
        let older = items.get(last).map(|(at, _)| *at).max(rows.get(last).map(|row| row.at));
        items.retain(|(at, _)| Some(*at) >= older);
        let known = || states.iter().copied().chain(&first);
        let members = known()
            .flat_map(|state| &state.members)
            .map(|member| (member.pod.clone(), member.myid))
            .collect();
        let preceding = known().find(|state| state.at < older.unwrap_or(range.start));
        let ongoing =
            preceding.and_then(|state| Incident::open(None, state.health, state.maintenance));
        Ok(History { entries: Entries { items, older }, members, ongoing })
    }

    async fn point_in_time(
        &self,
        name: &EnsembleName,
        since: Timestamp,
        at: Timestamp,
    ) -> Result<PointInTime> {
        let now = self.clock.now();
        let after = at.floor_to_second().plus_ms(1_000);
        let hour = self
            .store
            .read_series(name, Series::new(at.floor(MINUTE).plus_ms(MINUTE - HOUR), HOUR, MINUTE))
            .await?
            .without_before(since);
        let mut metrics = Series::new(at.floor(MINUTE), MINUTE, MINUTE);
        metrics.merge(&hour);
        // A state records only its start. It is known to have lasted only while Menagerie was
        // observing the ensemble.
        let is_watched = self.config.history.enabled
            && self.lookup.status_of(name).is_ok()
            && at > self.started_at;
        let was_observed = !metrics.lines.is_empty()
            || (is_watched && (now.plus_ms(-WRITE_DELAY_MS)..=now).contains(&at));
        let state = self
            .state_before(name, after)
            .await?
            .filter(|state| state.at >= since && (was_observed || state.at >= metrics.from));
        let before = self
            .read_history(name, since, &(at.plus_ms(-HOUR)..after), MAX_SEARCHED_ENTRIES)
            .await?;
        Ok(PointInTime {
            at,
            state,
            metrics,
            suspects: rank_suspects(before.entries.items, &hour, at),
        })
    }

    async fn state_before(&self, name: &EnsembleName, at: Timestamp) -> Result<Option<PastState>> {
        Ok(self.store.states_before(std::slice::from_ref(name), at).await?.remove(name))
    }
}

/// Returns the time of the first measurement or event, unless there are none, or older events are
/// unread.
fn data_start(entries: &Entries, series: &Series) -> Option<Timestamp> {
    if entries.older.is_some() {
        return None;
    }
    let first_points =
        series.lines.iter().filter_map(|line| line.values.iter().position(Option::is_some));
    let measured_at = series.at(first_points.min()?);
    Some(entries.items.last().map_or(measured_at, |(at, _)| measured_at.min(*at)))
}
