//! Resolves the time range in a URL.

use menagerie_core::{error::Result, time_zone::Zone};
use menagerie_model::Timestamp;
use menagerie_view::timeline::range::{
    MAX_SPAN_MS, MIN_SPAN_MS, RANGES, TimeError, TimeQuery, TimeWindow, chart_step_ms,
};

use crate::input::time::{bad_parameter, parse_typed_time};

const DEFAULT_RANGE: &str = "1h";

/// Resolves a page's range. An invalid range or zone is reported and replaced by the default, so
/// that the page keeps its controls.
pub(crate) fn page_window(query: &TimeQuery, now: Timestamp) -> Result<TimeWindow> {
    let zone = Zone::find(&query.tz.trim().replace(' ', "_"));
    let (zone, error) = match zone {
        Some(zone) => (zone, None),
        None => (Zone::utc(), Some(TimeError::Zone)),
    };
    Ok(match resolve_window(query, &zone, now) {
        Ok(window) => TimeWindow { error, ..window },
        Err(_) => TimeWindow {
            error: Some(TimeError::Range),
            ..resolve_window(&TimeQuery::default(), &zone, now)?
        },
    })
}

/// Resolves a range in `zone`, or fails with the name of the invalid parameter.
pub(super) fn resolve_window(query: &TimeQuery, zone: &Zone, now: Timestamp) -> Result<TimeWindow> {
    let range = if query.range.is_empty() { DEFAULT_RANGE } else { &query.range };
    let Some((_, span)) = RANGES.into_iter().find(|(key, _)| *key == range) else {
        return Err(bad_parameter(
            "range",
            &format!("Expected one of {}.", RANGES.map(|(key, _)| key).join(", ")),
        ));
    };
    let at = parse_in_zone("at", &query.at, zone)?.map(|[earlier, _]| earlier);
    // A range includes both readings of an ambiguous time.
    let start = parse_in_zone("from", &query.from, zone)?.map(|[earlier, _]| earlier);
    let end = parse_in_zone("to", &query.to, zone)?.map(|[_, later]| later);

    let mut query = TimeQuery {
        tz: zone.name().into(),
        at: at.map(Timestamp::rfc3339).unwrap_or_default(),
        ..TimeQuery::default()
    };
    let (from, to) = if let Some(start) = start.or(end.map(|end| end.plus_ms(-span))) {
        let latest = now.floor_to_second().plus_ms(1_000);
        let (from, to) = clamp(start, end.unwrap_or(latest), latest);
        query.from = from.rfc3339();
        query.to = end.map(|_| to.rfc3339()).unwrap_or_default();
        (from, to)
    } else {
        let step = chart_step_ms(span);
        let to = at.map_or(now, |at| at.plus_ms(span / 2).min(now)).floor(step).plus_ms(step);
        query.range = range.into();
        (to.plus_ms(-span), to)
    };
    // Pages also show times outside the range, such as the start of an alert or the end of a mute.
    let first = from.min(at.unwrap_or(from));
    let last = now.max(at.unwrap_or(now));
    let period = first.plus_ms(-MAX_SPAN_MS)..last.plus_ms(MAX_SPAN_MS);
    Ok(TimeWindow { from, to, at, query, zone: zone.offsets(&period), error: None, now })
}

/// Shortens a preset range that ends now, if more than a tenth of it precedes `start`. It keeps its
/// query, so it grows with the data.
pub(super) fn starting_at(window: &TimeWindow, start: Timestamp) -> Option<TimeWindow> {
    if !window.is_live()
        || window.query.range.is_empty()
        || start <= window.from.plus_ms(window.span_ms() / 10)
    {
        return None;
    }
    let latest = window.now.floor_to_second().plus_ms(1_000);
    let (from, to) = clamp(start, latest, latest);
    Some(TimeWindow { from, to, ..window.clone() })
}

/// Orders two times, and makes their range one of a permitted length that ends by `latest`.
fn clamp(first: Timestamp, second: Timestamp, latest: Timestamp) -> (Timestamp, Timestamp) {
    let requested = (second.ms() - first.ms()).abs();
    let span = requested.clamp(MIN_SPAN_MS, MAX_SPAN_MS);
    let to = first.max(second).plus_ms((span - requested).max(0) / 2).min(latest);
    (to.plus_ms(-span).floor_to_second(), to.floor_to_second())
}

fn parse_in_zone(field: &str, input: &str, zone: &Zone) -> Result<Option<[Timestamp; 2]>> {
    let Some(time) = parse_typed_time(field, input)? else { return Ok(None) };
    let at = Timestamp::from(time.at);
    Ok(Some(if time.has_zone { [at; 2] } else { zone.instants(at) }))
}

#[cfg(test)]
mod tests {
    use menagerie_routes::parse_query;

    use super::*;

    fn utc(time: &str) -> Timestamp {
        parse_typed_time("at", time).unwrap().unwrap().at.into()
    }

    fn resolve(query: &TimeQuery) -> TimeWindow {
        page_window(query, utc("2026-12-25T12:00:05")).unwrap()
    }

    fn window(query: &str) -> TimeWindow {
        resolve(&parse_query(query))
    }

    #[test]
    fn ranges_resolve_to_expected_instants() {
        for (query, from, to) in [
            ("", "2026-12-25T11:00:20", "2026-12-25T12:00:20"),
            ("range=5m", "2026-12-25T11:55:10", "2026-12-25T12:00:10"),
            ("from=2026-12-25T09:00", "2026-12-25T09:00", "2026-12-25T12:00:06"),
            ("to=2026-12-25T09:00", "2026-12-25T08:00", "2026-12-25T09:00"),
            ("from=2026-12-25T09:00&to=2026-12-25T07:00", "2026-12-25T07:00", "2026-12-25T09:00"),
            ("from=2026-12-25T09:00&to=2026-12-25T09:01", "2026-12-25T08:58", "2026-12-25T09:03"),
            ("from=1999-01-01&to=2026-12-01", "2025-12-01", "2026-12-01"),
            ("from=2030-01-01&to=2030-01-02", "2026-12-24T12:00:06", "2026-12-25T12:00:06"),
            (
                "tz=asia/kathmandu&from=2026-12-25T09:00&to=2026-12-25T09:00:00Z",
                "2026-12-25T03:15",
                "2026-12-25T09:00",
            ),
            // A day of 23 hours, then the hour that repeats.
            (
                "tz=America/New+York&from=2026-03-08&to=2026-03-09",
                "2026-03-08T05:00",
                "2026-03-09T04:00",
            ),
            (
                "tz=Europe/Berlin&from=2026-10-25T02:10&to=2026-10-25T02:20",
                "2026-10-25T00:10",
                "2026-10-25T01:20",
            ),
        ] {
            let window = window(query);
            assert_eq!(
                (window.from, window.to, window.error),
                (utc(from), utc(to), None),
                "{query}"
            );
            let charted = window.series().span();
            assert!(charted.start <= window.from && window.to <= charted.end, "{query}");
            let elsewhere = resolve(&TimeQuery { tz: "Asia/Tokyo".into(), ..window.query });
            assert_eq!(
                (elsewhere.from, elsewhere.to),
                (utc(from), utc(to)),
                "another zone moved {query}"
            );
        }
    }

    #[test]
    fn only_a_preset_that_ends_now_starts_with_the_data() {
        for (query, start, from) in [
            ("range=7d", "2026-12-25T10:00", Some("2026-12-25T10:00")),
            ("", "2026-12-25T11:59", Some("2026-12-25T11:55:06")),
            ("", "2026-12-25T11:02", None),
            ("from=2026-12-25T09:00", "2026-12-25T11:00", None),
            ("at=2026-12-25T11:58", "2026-12-25T11:50", None),
        ] {
            assert_eq!(
                starting_at(&window(query), utc(start)).map(|window| window.from),
                from.map(utc),
                "{query}"
            );
        }
    }

    #[test]
    fn times_use_the_offset_of_their_own_date() {
        let berlin = window("tz=Europe/Berlin&range=1y");
        for (at, expected) in [
            ("2026-07-01T10:00", "2026-07-01 12:00:00"),
            ("2026-10-25T00:30", "2026-10-25 02:30:00 UTC+2"),
            ("2026-10-25T01:30", "2026-10-25 02:30:00 UTC+1"),
            ("2026-12-24T23:30", "00:30:00"),
        ] {
            assert_eq!(berlin.format(utc(at)), expected);
        }
        assert_eq!(
            window("tz=America/St_Johns").zone.format(utc("2026-12-25")),
            "2026-12-24 20:30:00 UTC-3:30"
        );
    }

    #[test]
    fn invalid_parts_fall_back_and_are_reported() {
        assert_eq!(
            window("tz=Mars&range=6h"),
            TimeWindow { error: Some(TimeError::Zone), ..window("range=6h") }
        );
        assert_eq!(
            window("tz=Asia/Tokyo&from=noon"),
            TimeWindow { error: Some(TimeError::Range), ..window("tz=Asia/Tokyo") }
        );
    }

    #[test]
    fn zoom_keeps_the_present_or_the_middle() {
        assert_eq!(window("").zoomed_in(), Some(parse_query("range=15m")));
        assert_eq!((window("range=5m").zoomed_in(), window("range=1y").zoomed_out()), (None, None));
        let wider =
            resolve(&window("from=2026-12-25T09:00&to=2026-12-25T09:05").zoomed_out().unwrap());
        assert_eq!((wider.from, wider.to), (utc("2026-12-25T08:55"), utc("2026-12-25T09:10")));
    }
}
