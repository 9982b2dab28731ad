//! Measures the size of a year of history for the whole fleet, and the time to render charts from
//! it.
//!
//! Menagerie itself downsamples ten days of three ensembles. Postgres then copies the result to all
//! ensembles and days.

use std::{
    io::{Read, Write},
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use flate2::{Compression, bufread::DeflateEncoder};
use rand::{RngExt, SeedableRng, rngs::StdRng};

use super::{
    Arguments,
    report::{Report, median, percentile},
    server::{self, ApiClient, Server},
    startup,
};
use crate::{BenchResult, BoxError, fleet::Ensemble, size::size};

const HOUR_S: u64 = 3_600;
const HOURS: u64 = 10 * 24;

/// Gives every ensemble the series of the sample ensemble of its size, and one state entry per day.
const COPY_TO_FLEET: &str = "
    create temporary table model as select right(split_part(ensemble, ':', 1), 1)::int as kind, coalesce(substring(ensemble from ':.*'), '') as path, *
        from series where tier > 0 and ensemble ~ 'zk-000[012](:|$)';
    create temporary table fleet as select distinct on (ensemble) ensemble, right(ensemble, 4)::int % 3 as kind, body from timeline
        where kind = 'state' and ensemble ~ 'zk-[0-9]{4}$' order by ensemble, at desc;
    truncate series;
    insert into series (ensemble, starts_at, ends_at, tier, packed)
        select fleet.ensemble || path, starts_at - days, ends_at - days, tier, packed
        from generate_series(357, 1, -1) as day, make_interval(hours => 24 * day) as days, fleet
        join (select distinct on (kind, path) * from model where tier = 3 order by kind, path, starts_at desc) as model using (kind);
    insert into series (ensemble, starts_at, ends_at, tier, packed)
        select fleet.ensemble || path, starts_at, ends_at, tier, packed from fleet join model using (kind)
        where starts_at >= (select max(starts_at) from model where tier = 3) order by starts_at;
    insert into timeline select ensemble, 'state', int4send(day), now() - make_interval(days => day), body from generate_series(365, 1, -1) as day, fleet;
    insert into series_path select distinct fleet.ensemble, path, now() - interval '1 year', now(), 1 from fleet join model using (kind) where path <> ''
        on conflict do nothing;
    vacuum analyze series, timeline;";
const TOTAL_SIZE: &str = "select sum(pg_total_relation_size(oid)) from pg_class where relkind = \
    'r' and relname ~ '^(series_.|timeline)$'";
const IS_DOWNSAMPLED: &str = "select from series where tier < 3 and starts_at < now() - interval \
    '8 days' having count(*) = 0";
const IS_RECORDED: &str =
    "select from timeline where kind = 'state' having count(distinct ensemble) >= ";
const TRUNCATE: &str = "truncate series, series_path, timeline;";

const STEP_MS: i64 = 10_000;
const POINTS: usize = 360;
const METRICS: u8 = 16;
/// The metrics that only the leader has, and those of a path.
const OF_LEADER: [u8; 3] = [10, 11, 13];
const OF_PATH: [u8; 2] = [9, 10];
const PATHS: u8 = 3;

/// Runs the measurement on a new server, which downsamples existing history at startup.
pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    let sql = |text: &str| psql(&arguments.database, text);
    let now: u64 = sql("select extract(epoch from now())::bigint")?.parse()?;
    sql(&format!(
        "{TRUNCATE} copy series (tier, ensemble, starts_at, ends_at, packed) from stdin;\n{}",
        sample_rows(now / HOUR_S)?
    ))?;
    let server = Server::start(arguments, server::DEFAULT_SETTINGS)?;
    startup::wait_for_health(api).await?;
    while sql(&format!(
        "select exists ({IS_DOWNSAMPLED}) and exists ({IS_RECORDED}{})",
        size().ensembles
    ))? != "t"
    {
        if server.started.elapsed() > Duration::from_secs(300) {
            return Err(BoxError::from(
                "the history was not downsampled and recorded within five minutes: see panel.log",
            ));
        }
        tokio::time::sleep(Duration::from_secs(2)).await;
    }
    sql(COPY_TO_FLEET)?;
    report.add_limit(
        "Postgres after a year of history",
        sql(TOTAL_SIZE)?.parse::<f64>()? / 1e9,
        5.0,
        "GB",
    );
    tokio::time::sleep(size().settle.saturating_sub(server.started.elapsed())).await;
    let mut times = Vec::new();
    for ensemble in Ensemble::all().step_by(10) {
        let path = format!(
            "/ensembles/bench/{}/{}/timeline?range=7d",
            ensemble.namespace(),
            ensemble.name()
        );
        let started = Instant::now();
        let page = api.get_with_cookie(&path).await?.text().await?;
        times.push(started.elapsed().as_secs_f64() * 1e3);
        if page.matches("<figure").count() < 8 {
            return Err(BoxError::from(format!("{path} is missing charts")));
        }
    }
    report.add_limit("page with the charts of a week, median", median(&mut times)?, 50.0, "ms");
    report.add_value("the same, 95th percentile", percentile(&mut times, 95)?, "ms");
    sql(TRUNCATE).map(drop)
}

/// Returns ten days of rows for `copy`, one per hour and sample ensemble. `now` is in hours since
/// the Unix epoch.
fn sample_rows(now: u64) -> BenchResult<String> {
    let hour_start =
        |hour: u64| k8s_openapi::jiff::Timestamp::from_second((hour * HOUR_S).cast_signed());
    let mut rows = String::new();
    for ensemble in Ensemble::all().take(3) {
        let name = format!("bench/{}/{}", ensemble.namespace(), ensemble.name());
        let paths =
            (0..PATHS).map(|path| (format!("{name}:/path-{path}"), Generator::for_path(path)));
        for (key, mut generator) in paths.chain([(name.clone(), Generator::new(ensemble))]) {
            for hour in now - HOURS..now {
                rows += &format!(
                    "0\t{key}\t{}\t{}\t\\\\x{}\n",
                    hour_start(hour)?,
                    hour_start(hour + 1)?,
                    hex::encode(generator.next_hour()?)
                );
            }
        }
    }
    Ok(rows)
}

pub(super) fn psql(database: &str, text: &str) -> BenchResult<String> {
    let mut psql = Command::new("psql")
        .args(["-qAt", "-v", "ON_ERROR_STOP=1", database])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    psql.stdin.take().ok_or("psql has no input")?.write_all(text.as_bytes())?;
    let output = psql.wait_with_output()?;
    if output.status.success() {
        Ok(String::from_utf8(output.stdout)?.trim().into())
    } else {
        Err(BoxError::from("psql failed"))
    }
}

/// A generator of the metrics of a constantly busy ensemble, in the storage format of
/// `server/store/src/history`.
///
/// Random numbers compress worse than real ones.
struct Generator {
    /// The last value of each metric of each member.
    series: Vec<(u8, u8, i64)>,
    rng: StdRng,
}

impl Generator {
    fn new(ensemble: Ensemble) -> Self {
        let members = |metric| 1..=if OF_LEADER.contains(&metric) { 1 } else { ensemble.size() };
        let series = (0..METRICS)
            .flat_map(|metric| members(metric).map(move |myid| (metric, myid, 0)))
            .collect();
        Self { series, rng: StdRng::seed_from_u64(ensemble.0.into()) }
    }

    fn for_path(path: u8) -> Self {
        Self {
            series: OF_PATH.map(|metric| (metric, 0, 0)).into(),
            rng: StdRng::seed_from_u64(path.into()),
        }
    }

    /// Returns the packed row for the next hour.
    fn next_hour(&mut self) -> BenchResult<Vec<u8>> {
        let mut series = Vec::new();
        for (metric, myid, value) in &mut self.series {
            let mut last = 0;
            let delta = |_| {
                *value = next_value(*metric, *myid, *value, &mut self.rng);
                *value - std::mem::replace(&mut last, *value)
            };
            series.push((*metric, *myid, (0..POINTS).map(delta).collect::<Vec<_>>()));
        }
        let mut packed = Vec::new();
        DeflateEncoder::new(&rmp_serde::to_vec(&(STEP_MS, series))?[..], Compression::default())
            .read_to_end(&mut packed)?;
        Ok(packed)
    }
}

/// Returns the next value of a metric.
///
/// In order, the metrics are role, latency, outstanding requests, lag, connections, znodes, data in
/// kB, fsync time, and heap in MB, which grows until a garbage collection. Then come reads, writes,
/// written bytes, watches, ephemeral znodes, new sessions and the canary, which a member has every
/// few minutes. Rates have two digits.
fn next_value(metric: u8, myid: u8, previous: i64, rng: &mut StdRng) -> i64 {
    let spike = if rng.random_ratio(1, 200) { rng.random_range(2..20) } else { 1 };
    match metric {
        0 => 1 + i64::from(myid == 1),
        1 => rng.random_range(5..15) * spike,
        2 => rng.random_range(-8..3).max(0) * spike,
        3 => 0,
        4 => (previous + rng.random_range(-1..=1)).clamp(100, 300),
        5 | 6 => (previous + rng.random_range(-10..=10)).clamp(50_000, 90_000),
        7 => rng.random_range(10..30) * spike,
        8 if previous > 800 => rng.random_range(200..220),
        8 => previous + rng.random_range(10..20),
        9 | 10 => rng.random_range(30..50) * 100 * spike,
        11 => rng.random_range(30..50) * 1_000 * spike,
        12 | 13 => (previous + rng.random_range(-10..=10)).clamp(5_000, 9_000),
        14 => rng.random_range(-8..3).max(0) * spike,
        _ if rng.random_ratio(1, 24) => rng.random_range(30..90) * spike,
        _ => previous,
    }
}
