//! An ensemble's history: its events, its metrics and its state at a given time. The history outlives the ensemble.

use std::{cmp::Reverse, ops::Range};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_integrations::prometheus::Prometheus;
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    ensemble::{
        past::PastState,
        series::{Metric, Series},
        timeline::{Entries, Event, PointInTime, RANGES, TimelinePage, TimelineQuery},
    },
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_state::history::{events_between, rank_suspects};

use super::{
    Services,
    time_param::{bad_parameter, parse_time},
};

const CHART_POINTS: i64 = 180;
/// Entries per page. The search for causes reads up to `MAX_SEARCHED_ENTRIES`.
const PAGE_SIZE: u32 = 50;
const MAX_SEARCHED_ENTRIES: u32 = 500;
/// The time for which recent metrics may be missing, because they are written after their minute ends.
const WRITE_DELAY_MS: i64 = 2 * MINUTE;

impl Services {
    pub async fn get_timeline_page(&self, cx: &RequestContext, name: &EnsembleName, query: &TimelineQuery) -> Result<TimelinePage> {
        let window = self.timeline_window(cx, name, query).await?;
        let since = self.timeline_start(&cx.rights(), name);
        let (entries, (series, prometheus_failed)) =
            tokio::try_join!(self.timeline_entries_page(name, since, &window, query), self.load_series(name, since, window.clone()))?;
        let mut yesterday = Vec::new();
        if series.step_ms * CHART_POINTS <= DAY {
            let earlier = self
                .store
                .read_series(name, Series { from: series.from.plus_ms(-DAY), lines: Vec::new(), ..series })
                .await?
                .without_before(since);
            yesterday.extend(
                Metric::charted()
                    .filter(|metric| earlier.lines_for(*metric).next().is_some())
                    .map(|metric| (metric, earlier.peaks(metric))),
            );
        }
        let selected = match parse_time("at", &query.at)? {
            Some(at) => Some(self.point_in_time(name, since, at.into()).await?),
            None => None,
        };
        let is_recording = self.config.history.enabled;
        let can_read_logs = cx.rights().may(Verb::LogRead, name);
        Ok(TimelinePage {
            ensemble: name.clone(),
            is_recording,
            can_read_logs,
            series,
            prometheus_failed,
            yesterday,
            entries,
            selected,
            now: self.clock.now(),
        })
    }

    /// Returns the members' metrics.
    pub async fn get_series(&self, cx: &RequestContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Series> {
        Ok(self.load_series(name, self.timeline_start(&cx.rights(), name), self.timeline_window(cx, name, query).await?).await?.0)
    }

    /// Reads the stored metrics, and fills gaps from Prometheus if the range exceeds a day. Also returns whether that query failed.
    async fn load_series(&self, name: &EnsembleName, since: Timestamp, window: Series) -> Result<(Series, bool)> {
        let mut series = self.store.read_series(name, window).await?;
        let needs_backfill = series.step_ms * CHART_POINTS > DAY && series.peaks(Metric::Znodes).iter().rev().skip(1).any(Option::is_none);
        let source = self.config.prometheus_for(&name.cluster).filter(|_| needs_backfill);
        let Some((source, status)) = source.zip(self.status_of(name).ok()) else { return Ok((series.without_before(since), false)) };
        let pods: Vec<_> = status.members.iter().map(|member| (member.pod.as_str(), member.myid)).collect();
        let past = Prometheus(source).history(&name.namespace, &pods, &series).await;
        past.iter().for_each(|past| series.fill_gaps(past));
        Ok((series.without_before(since), past.is_err()))
    }

    /// Lists events, newest first.
    pub async fn list_timeline(&self, cx: &RequestContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Entries> {
        self.timeline_entries_page(name, self.timeline_start(&cx.rights(), name), &self.timeline_window(cx, name, query).await?, query)
            .await
    }

    async fn timeline_entries_page(
        &self,
        name: &EnsembleName,
        since: Timestamp,
        window: &Series,
        query: &TimelineQuery,
    ) -> Result<Entries> {
        let window = window.span();
        self.timeline_entries(
            name,
            since,
            &(window.start..parse_time("before", &query.before)?.map_or(window.end, Timestamp::from)),
            PAGE_SIZE,
        )
        .await
    }

    /// Authorises the caller, and returns an empty series for the requested range.
    async fn timeline_window(&self, cx: &RequestContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Series> {
        cx.authorize(Verb::View, name)?;
        let now = self.clock.now();
        if let Err(unknown) = self.status_of(name) {
            self.state_before(name, now).await?.ok_or(unknown)?;
        }
        let range = RANGES.iter().find(|(key, _)| query.range.is_empty() || query.range == *key);
        let (_, span) =
            range.ok_or_else(|| bad_parameter("range", &format!("Expected one of {}.", RANGES.map(|(key, _)| key).join(", "))))?;
        let step = span / CHART_POINTS;
        let end = parse_time("at", &query.at)?.map_or(now, |at| Timestamp::from(at).plus_ms(span / 2).min(now));
        Ok(Series::new(end.floor(step).plus_ms(step - span), *span, step))
    }

    async fn timeline_entries(&self, name: &EnsembleName, since: Timestamp, range: &Range<Timestamp>, limit: u32) -> Result<Entries> {
        let range = &(range.start.max(since)..range.end);
        let rows = self.store.states_within(name, range, limit).await?;
        let states: Vec<_> = rows.iter().filter_map(|row| row.state.as_ref()).collect();
        let first = self.state_before(name, states.last().map_or(range.start, |oldest| oldest.at)).await?.filter(|state| state.at >= since);
        let mut items: Vec<_> = rows.iter().filter(|row| !row.is_complete).map(|row| (row.at, Event::Unreadable)).collect();
        for (index, state) in states.iter().enumerate() {
            items.extend(
                events_between(states.get(index + 1).copied().or(first.as_ref()), state).into_iter().rev().map(|event| (state.at, event)),
            );
        }
        items.extend(self.store.events_within(name, range, limit).await?);
        items.extend(self.store.operations_within(name, range, limit).await?);
        items.sort_by_key(|(at, event)| Reverse((*at, event.order_in_second())));
        // End the page on a whole second, and not beyond the last state read, because some states produce no entry.
        let last = limit as usize - 1;
        let older = items.get(last).map(|(at, _)| *at).max(rows.get(last).map(|row| row.at));
        items.retain(|(at, _)| Some(*at) >= older);
        Ok(Entries { items, older })
    }

    async fn point_in_time(&self, name: &EnsembleName, since: Timestamp, at: Timestamp) -> Result<PointInTime> {
        let now = self.clock.now();
        let after = at.floor_to_second().plus_ms(1_000);
        let hour =
            self.store.read_series(name, Series::new(at.floor(MINUTE).plus_ms(MINUTE - HOUR), HOUR, MINUTE)).await?.without_before(since);
        let mut metrics = Series::new(at.floor(MINUTE), MINUTE, MINUTE);
        metrics.merge(&hour);
        // A state records only its start. It is known to have lasted only while Menagerie was observing the ensemble.
        let is_watched = self.config.history.enabled && self.status_of(name).is_ok() && at > self.started_at;
        let was_observed = !metrics.lines.is_empty() || (is_watched && (now.plus_ms(-WRITE_DELAY_MS)..=now).contains(&at));
        let state = self.state_before(name, after).await?.filter(|state| state.at >= since && (was_observed || state.at >= metrics.from));
        let before = self.timeline_entries(name, since, &(at.plus_ms(-HOUR)..after), MAX_SEARCHED_ENTRIES).await?;
        Ok(PointInTime { at, state, metrics, suspects: rank_suspects(before.items, &hour, at) })
    }

    async fn state_before(&self, name: &EnsembleName, at: Timestamp) -> Result<Option<PastState>> {
        Ok(self.store.states_before(std::slice::from_ref(name), at).await?.remove(name))
    }
}
