//! Measures the size of a year of history for the whole fleet, and the time to render charts from it.
//!
//! Menagerie itself downsamples ten days of three ensembles. Postgres then copies the result to all ensembles and days.

mod busy;

use std::{
    io::Write,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use super::{
    Arguments,
    panel::{self, Panel, Visitor},
    report::{Report, median, percentile},
    start,
};
use crate::{Failure, Outcome, fleet::Ensemble, size::size};

const HOUR_S: u64 = 3_600;
const HOURS: u64 = 10 * 24;

/// Gives every ensemble the series of the sample ensemble of its size, and one state entry per day.
const COPIES: &str = "
    create temporary table model as select right(ensemble, 1)::int as kind, * from series where tier > 0 and ensemble ~ 'zk-000[012]$';
    create temporary table fleet as select distinct on (ensemble) ensemble, right(ensemble, 4)::int % 3 as kind, body from timeline
        where kind = 'state' and ensemble ~ 'zk-[0-9]{4}$' order by ensemble, at desc;
    truncate series;
    insert into series (ensemble, starts_at, ends_at, tier, packed)
        select fleet.ensemble, starts_at - days, ends_at - days, tier, packed
        from generate_series(357, 1, -1) as day, make_interval(hours => 24 * day) as days, fleet
        join (select distinct on (kind) * from model where tier = 3 order by kind, starts_at desc) as model using (kind);
    insert into series (ensemble, starts_at, ends_at, tier, packed)
        select fleet.ensemble, starts_at, ends_at, tier, packed from fleet join model using (kind)
        where starts_at >= (select max(starts_at) from model where tier = 3) order by starts_at;
    insert into timeline select ensemble, 'state', int4send(day), now() - make_interval(days => day), body from generate_series(365, 1, -1) as day, fleet;
    vacuum analyze series, timeline;";
const SIZE: &str = "select sum(pg_total_relation_size(oid)) from pg_class where relkind = 'r' and relname ~ '^(series_.|timeline)$'";
const IS_AGED: &str = "select from series where tier < 3 and starts_at < now() - interval '8 days' having count(*) = 0";
const IS_RECORDED: &str = "select from timeline where kind = 'state' having count(distinct ensemble) >= ";
const EMPTY: &str = "truncate series, timeline;";

/// Runs the measurement on a new server, which downsamples existing history at startup.
pub async fn measure(arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let sql = |text: &str| psql(&arguments.database, text);
    let now: u64 = sql("select extract(epoch from now())::bigint")?.parse()?;
    sql(&format!("{EMPTY} copy series (tier, ensemble, starts_at, ends_at, packed) from stdin;\n{}", ten_days(now / HOUR_S)?))?;
    let panel = Panel::start(arguments, panel::USUAL)?;
    start::until_judged(visitor).await?;
    while sql(&format!("select exists ({IS_AGED}) and exists ({IS_RECORDED}{})", size().ensembles))? != "t" {
        if panel.started.elapsed() > Duration::from_secs(300) {
            return Err(Failure::from("the history was not downsampled and recorded within five minutes: see panel.log"));
        }
        tokio::time::sleep(Duration::from_secs(2)).await;
    }
    sql(COPIES)?;
    report.below("Postgres after a year of history", sql(SIZE)?.parse::<f64>()? / 1e9, 3.0, "GB");
    tokio::time::sleep(size().settle.saturating_sub(panel.started.elapsed())).await;
    let mut times = Vec::new();
    for ensemble in Ensemble::all().step_by(10) {
        let (path, began) = (format!("/ensembles/bench/{}/{}/timeline?range=7d", ensemble.namespace(), ensemble.name()), Instant::now());
        let page = visitor.visit(&path).await?.text().await?;
        times.push(began.elapsed().as_secs_f64() * 1e3);
        if page.matches("<figure").count() < 8 {
            return Err(Failure::from(format!("{path} is missing charts")));
        }
    }
    report.below("page with the charts of a week, median", median(&mut times)?, 50.0, "ms");
    report.told("the same, 95th percentile", percentile(&mut times, 95)?, "ms");
    sql(EMPTY).map(drop)
}

/// Returns ten days of rows for `copy`, one per hour and sample ensemble. `now` is in hours since the Unix epoch.
fn ten_days(now: u64) -> Outcome<String> {
    let at = |hour: u64| k8s_openapi::jiff::Timestamp::from_second((hour * HOUR_S).cast_signed());
    let mut rows = String::new();
    for ensemble in Ensemble::all().take(3) {
        let (name, mut members) = (format!("bench/{}/{}", ensemble.namespace(), ensemble.name()), busy::Members::of(ensemble));
        for hour in now - HOURS..now {
            rows += &format!("0\t{name}\t{}\t{}\t\\\\x{}\n", at(hour)?, at(hour + 1)?, hex::encode(members.next_hour()?));
        }
    }
    Ok(rows)
}

fn psql(database: &str, text: &str) -> Outcome<String> {
    let mut psql =
        Command::new("psql").args(["-qAt", "-v", "ON_ERROR_STOP=1", database]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    psql.stdin.take().ok_or("psql has no input")?.write_all(text.as_bytes())?;
    let output = psql.wait_with_output()?;
    if output.status.success() { Ok(String::from_utf8(output.stdout)?.trim().into()) } else { Err(Failure::from("psql failed")) }
}
