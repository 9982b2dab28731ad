//! Time series of the busiest top-level znodes. They are stored like those of the members, under a
//! key of their own.

use std::ops::Range;

use menagerie_model::{EnsembleName, Timestamp, timeline::series::Series};

use super::PackedSeries;
use crate::{Result, Store, error::run_query, sanitize_text};

/// One minute of one path.
pub struct PathMinute {
    ensemble: String,
    path: String,
    peak: u32,
    packed: PackedSeries,
}

impl PathMinute {
    /// Takes the name of a top-level znode. Returns `None` if the series has no values.
    pub fn new(ensemble: &EnsembleName, name: &str, series: &Series) -> Option<Self> {
        let peak =
            series.lines.iter().flat_map(|line| line.values.iter().flatten()).copied().max()?;
        Some(Self {
            ensemble: ensemble.to_string(),
            path: sanitize_text(&format!("/{name}"), 900),
            peak,
            packed: PackedSeries::pack(series)?,
        })
    }
}

impl Store {
    pub async fn save_path_series(&self, minutes: &[PathMinute]) -> Result<()> {
        let names: Vec<String> = minutes.iter().map(|minute| minute.ensemble.clone()).collect();
        let paths: Vec<String> = minutes.iter().map(|minute| minute.path.clone()).collect();
        let peaks: Vec<i64> = minutes.iter().map(|minute| minute.peak.into()).collect();
        let starts: Vec<_> =
            minutes.iter().map(|minute| minute.packed.span.start.to_datetime()).collect();
        let ends: Vec<_> =
            minutes.iter().map(|minute| minute.packed.span.end.to_datetime()).collect();
        let bytes: Vec<Vec<u8>> =
            minutes.iter().map(|minute| minute.packed.bytes.clone()).collect();
        let query = sqlx::query!(
            "with minute as (
                 select * from unnest($1::text[], $2::text[], $3::bigint[], $4::timestamptz[],
                   $5::timestamptz[], $6::bytea[])
                     as minute (ensemble, path, peak, starts_at, ends_at, packed)
             ), listed as (
                 insert into series_path as old
                 select ensemble, path, min(starts_at), max(ends_at), max(peak) from minute
                 group by 1, 2
                 on conflict (ensemble, path) do update
                 set last_at = greatest(old.last_at, excluded.last_at),
                   peak = greatest(old.peak, excluded.peak)
                     where excluded.last_at > old.last_at + interval '1 hour'
                       or excluded.peak > old.peak
             )
             insert into series (tier, ensemble, starts_at, ends_at, packed)
             select 0, ensemble || ':' || path, starts_at, ends_at, packed from minute",
            &names,
            &paths,
            &peaks,
            &starts,
            &ends,
            &bytes,
        );
        run_query("save the rates of paths", query.execute(&self.pool)).await.map(drop)
    }

    /// Lists the paths that may have rates in a period, by their highest ever. With `only`, lists
    /// no others.
    pub async fn series_paths(
        &self,
        name: &EnsembleName,
        period: Range<Timestamp>,
        only: Option<&[String]>,
        limit: i64,
    ) -> Result<Vec<String>> {
        let query = sqlx::query_scalar!(
            "select path from series_path
             where ensemble = $1 and last_at > $2::timestamptz - interval '1 hour' and first_at < $3
                 and ($4::text[] is null or path = any($4))
             order by peak desc limit $5",
            sanitize_text(&name.to_string(), 900),
            period.start.to_datetime(),
            period.end.to_datetime(),
            only,
            limit,
        );
        run_query("list the paths that have rates", query.fetch_all(&self.pool)).await
    }

    /// Fills an empty series with a path's stored values for its time range.
    pub async fn read_path_series(
        &self,
        name: &EnsembleName,
        path: &str,
        empty: Series,
    ) -> Result<Series> {
        self.read_series_by_key(&format!("{name}:{path}"), empty).await
    }
}
