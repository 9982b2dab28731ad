//! An ensemble's history: its events, its metrics and its state at a given time. The history outlives the ensemble.

use std::{cmp::Reverse, ops::Range};

use menagerie_core::{context::OpContext, error::Result};
use menagerie_integrations::prometheus::Prometheus;
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    ensemble::{
        past::PastState,
        series::{Metric, Series},
        timeline::{Entries, Event, RANGES, Then, TimelinePage, TimelineQuery},
    },
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_state::history::{between, suspects};

use super::{
    Services,
    moment::{moment, wrong},
};

const POINTS: i64 = 180;
/// Entries per page. The search for causes reads up to `MAX_SEARCHED_ENTRIES`.
const PAGE: u32 = 50;
const SEARCHED: u32 = 500;
/// The time for which recent metrics may be missing, because they are written after their minute ends.
const UNWRITTEN: i64 = 2 * MINUTE;

impl Services {
    pub async fn open_timeline(&self, cx: &OpContext, name: &EnsembleName, query: &TimelineQuery) -> Result<TimelinePage> {
        let window = self.window(cx, name, query).await?;
        let since = self.timeline_start(&cx.rights(), name);
        let (entries, (series, lacks_prometheus)) =
            tokio::try_join!(self.page_of(name, since, &window, query), self.filled(name, since, window.clone()))?;
        let mut yesterday = Vec::new();
        if series.step_ms * POINTS <= DAY {
            let earlier = self
                .store
                .read_series(name, Series { from: series.from.plus_ms(-DAY), lines: Vec::new(), ..series })
                .await?
                .without_before(since);
            yesterday.extend(
                Metric::charted().filter(|metric| earlier.of(*metric).next().is_some()).map(|metric| (metric, earlier.peaks(metric))),
            );
        }
        let then = match moment("at", &query.at)? {
            Some(at) => Some(self.then(name, since, at.into()).await?),
            None => None,
        };
        let (is_recording, can_read_logs) = (self.config.history.enabled, cx.rights().may(Verb::LogRead, name));
        Ok(TimelinePage {
            ensemble: name.clone(),
            is_recording,
            can_read_logs,
            series,
            lacks_prometheus,
            yesterday,
            entries,
            then,
            now: self.clock.now(),
        })
    }

    /// Returns the members' metrics.
    pub async fn get_series(&self, cx: &OpContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Series> {
        Ok(self.filled(name, self.timeline_start(&cx.rights(), name), self.window(cx, name, query).await?).await?.0)
    }

    /// Reads the stored metrics, and fills gaps from Prometheus if the range exceeds a day. Also returns whether that query failed.
    async fn filled(&self, name: &EnsembleName, since: Timestamp, window: Series) -> Result<(Series, bool)> {
        let mut series = self.store.read_series(name, window).await?;
        let is_worth_it = series.step_ms * POINTS > DAY && series.peaks(Metric::Znodes).iter().rev().skip(1).any(Option::is_none);
        let source = self.config.prometheus_of(&name.cluster).filter(|_| is_worth_it);
        let Some((source, status)) = source.zip(self.status_of(name).ok()) else { return Ok((series.without_before(since), false)) };
        let pods: Vec<_> = status.members.iter().map(|member| (member.pod.as_str(), member.myid)).collect();
        let past = Prometheus(source).past(&name.namespace, &pods, &series).await;
        past.iter().for_each(|past| series.fill(past));
        Ok((series.without_before(since), past.is_err()))
    }

    /// Lists events, newest first.
    pub async fn list_timeline(&self, cx: &OpContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Entries> {
        self.page_of(name, self.timeline_start(&cx.rights(), name), &self.window(cx, name, query).await?, query).await
    }

    async fn page_of(&self, name: &EnsembleName, since: Timestamp, window: &Series, query: &TimelineQuery) -> Result<Entries> {
        let window = window.span();
        self.entries(name, since, &(window.start..moment("before", &query.before)?.map_or(window.end, Timestamp::from)), PAGE).await
    }

    /// Authorises the caller, and returns an empty series for the requested range.
    async fn window(&self, cx: &OpContext, name: &EnsembleName, query: &TimelineQuery) -> Result<Series> {
        cx.authorize(Verb::View, name)?;
        let now = self.clock.now();
        if let Err(unknown) = self.status_of(name) {
            self.state_before(name, now).await?.ok_or(unknown)?;
        }
        let range = RANGES.iter().find(|(key, _)| query.range.is_empty() || query.range == *key);
        let (_, span) = range.ok_or_else(|| wrong("range", &format!("Expected one of {}.", RANGES.map(|(key, _)| key).join(", "))))?;
        let (step, end) = (span / POINTS, moment("at", &query.at)?.map_or(now, |at| Timestamp::from(at).plus_ms(span / 2).min(now)));
        Ok(Series::new(end.floor(step).plus_ms(step - span), *span, step))
    }

    async fn entries(&self, name: &EnsembleName, since: Timestamp, within: &Range<Timestamp>, limit: u32) -> Result<Entries> {
        let within = &(within.start.max(since)..within.end);
        let rows = self.store.states_within(name, within, limit).await?;
        let states: Vec<_> = rows.iter().filter_map(|row| row.state.as_ref()).collect();
        let first =
            self.state_before(name, states.last().map_or(within.start, |oldest| oldest.at)).await?.filter(|state| state.at >= since);
        let mut items: Vec<_> = rows.iter().filter(|row| !row.is_complete).map(|row| (row.at, Event::Unreadable)).collect();
        for (index, state) in states.iter().enumerate() {
            items
                .extend(between(states.get(index + 1).copied().or(first.as_ref()), state).into_iter().rev().map(|event| (state.at, event)));
        }
        items.extend(self.store.events_within(name, within, limit).await?);
        items.extend(self.store.operations_within(name, within, limit).await?);
        items.sort_by_key(|(at, event)| Reverse((*at, event.place_in_second())));
        // End the page on a whole second, and not beyond the last state read, because some states produce no entry.
        let last = limit as usize - 1;
        let older = items.get(last).map(|(at, _)| *at).max(rows.get(last).map(|row| row.at));
        items.retain(|(at, _)| Some(*at) >= older);
        Ok(Entries { items, older })
    }

    async fn then(&self, name: &EnsembleName, since: Timestamp, at: Timestamp) -> Result<Then> {
        let (now, after) = (self.clock.now(), at.whole_second().plus_ms(1_000));
        let hour =
            self.store.read_series(name, Series::new(at.floor(MINUTE).plus_ms(MINUTE - HOUR), HOUR, MINUTE)).await?.without_before(since);
        let mut numbers = Series::new(at.floor(MINUTE), MINUTE, MINUTE);
        numbers.merge(&hour);
        // A state records only its start. It is known to have lasted only while Menagerie was observing the ensemble.
        let is_watched = self.config.history.enabled && self.status_of(name).is_ok() && at > self.started;
        let was_seen = !numbers.lines.is_empty() || (is_watched && (now.plus_ms(-UNWRITTEN)..=now).contains(&at));
        let state = self.state_before(name, after).await?.filter(|state| state.at >= since && (was_seen || state.at >= numbers.from));
        let before = self.entries(name, since, &(at.plus_ms(-HOUR)..after), SEARCHED).await?;
        Ok(Then { at, state, numbers, suspects: suspects(before.items, &hour, at) })
    }

    async fn state_before(&self, name: &EnsembleName, at: Timestamp) -> Result<Option<PastState>> {
        Ok(self.store.states_before(std::slice::from_ref(name), at).await?.remove(name))
    }
}
