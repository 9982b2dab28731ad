//! Reads an ensemble's metrics from Postgres, and fills their gaps from Prometheus.

use std::cmp::Reverse;

use menagerie_core::{
    config::PrometheusConfig,
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_integrations::prometheus::Prometheus;
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    timeline::series::{Metric, Series},
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_view::timeline::{OVERVIEW_METRICS, PathSeries, TimelineQuery, range::CHART_POINTS};

use super::TimelineService;
use crate::boxed;

/// The paths that are charted, and those that are read to choose them.
const MAX_CHARTED_PATHS: usize = 5;
const MAX_READ_PATHS: i64 = 20;

impl TimelineService {
    /// Returns the last hour of the overview's metrics, or `None` if Postgres is unavailable.
    #[boxed]
    pub async fn get_overview_series(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Option<Series>> {
        cx.authorize(Verb::View, name)?;
        self.lookup.status_of(name)?;
        let hour = Series::new(self.clock.now().floor(MINUTE).plus_ms(-HOUR), HOUR, MINUTE);
        let Some(mut series) = self
            .store
            .read_series(name, hour)
            .await
            .ok_or_debug("could not read the last hour's series")
        else {
            return Ok(None);
        };
        series.lines.retain(|line| OVERVIEW_METRICS.contains(&line.metric));
        Ok(Some(series.without_before(self.lookup.timeline_start(&cx.rights(), name))))
    }

    /// Returns the metrics of the members, and of the busiest paths.
    #[boxed]
    pub async fn get_series(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &TimelineQuery,
    ) -> Result<(Series, Vec<PathSeries>)> {
        let window = self.timeline_window(cx, name, query).await?;
        let (series, _) =
            self.load_series(name, self.lookup.timeline_start(&cx.rights(), name), window).await?;
        let paths = self.load_paths(cx, name, &series).await?;
        Ok((series, paths))
    }

    /// Reads the busiest top-level znodes that the caller may read whole, in the intervals of
    /// `window`.
    pub(super) async fn load_paths(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        window: &Series,
    ) -> Result<Vec<PathSeries>> {
        let rights = cx.rights();
        if !rights.may(Verb::ZnodeRead, name) {
            return Ok(Vec::new());
        }
        let readable: Vec<String> =
            rights.paths(Verb::ZnodeRead, name).into_iter().map(String::from).collect();
        let only = if readable == ["/"] { None } else { Some(readable.as_slice()) };
        let since = self.lookup.timeline_start(&rights, name);
        let mut paths = Vec::new();
        for path in self.store.series_paths(name, window.span(), only, MAX_READ_PATHS).await? {
            let series = self
                .store
                .read_path_series(name, &path, Series { lines: Vec::new(), ..*window })
                .await?
                .without_before(since);
            paths.push(PathSeries { path, series });
        }
        let peak = |path: &PathSeries| {
            path.series.lines.iter().flat_map(|line| line.values.iter().flatten()).copied().max()
        };
        paths.retain(|path| peak(path).is_some());
        paths.sort_by_key(|path| Reverse(peak(path)));
        paths.truncate(MAX_CHARTED_PATHS);
        // A path keeps its colour while the ranks change.
        paths.sort_by(|a, b| a.path.cmp(&b.path));
        Ok(paths)
    }

    /// Reads the stored metrics, and fills gaps from Prometheus if the range exceeds a day. Also
    /// returns whether that query failed.
    pub(super) async fn load_series(
        &self,
        name: &EnsembleName,
        since: Timestamp,
        window: Series,
    ) -> Result<(Series, bool)> {
        let mut series = self.store.read_series(name, window).await?;
        let source = match self.backfill_source(name, &series) {
            Some(source) if has_gaps(&series) => Some(source),
            _ => None,
        };
        let Some((source, status)) = source.zip(self.lookup.status_of(name).ok()) else {
            return Ok((series.without_before(since), false));
        };
        let pods: Vec<_> =
            status.members.iter().map(|member| (member.pod.as_str(), member.myid)).collect();
        let past = Prometheus(source).history(&name.namespace, &pods, &series).await;
        if let Ok(past) = &past {
            series.fill_gaps(past);
        }
        Ok((series.without_before(since), past.is_err()))
    }

    pub(super) fn backfill_source(
        &self,
        name: &EnsembleName,
        series: &Series,
    ) -> Option<&PrometheusConfig> {
        if series.step_ms * CHART_POINTS > DAY {
            self.config.prometheus_for(&name.cluster)
        } else {
            None
        }
    }
}

/// Returns whether any point but the last has no measurement.
fn has_gaps(series: &Series) -> bool {
    series.peaks(Metric::Znodes).iter().rev().skip(1).any(Option::is_none)
}
