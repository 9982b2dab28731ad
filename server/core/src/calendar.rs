//! Resolves the maintenance windows and freezes of policies in their time zones.
//!
//! # Invariants
//!
//! - A period starts and ends when the wall clock first reaches its time. A skipped hour therefore
//!   shortens a window, a repeated hour never reopens one, and periods that touch on the wall clock
//!   always touch.

#[cfg(test)]
mod tests;

use std::ops::Range;

use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use menagerie_model::{
    Timestamp,
    self_service::policy::{
        CheckResult, Policy, PolicyCheck, PolicyFact, TimeLimits, Timing, Window,
    },
    timestamp::{DAY, MINUTE},
};

/// How far ahead an opening is searched for.
const HORIZON_MS: i64 = 366 * DAY;
/// 1970-01-01 was a Thursday, and Monday is 0.
const EPOCH_WEEKDAY: i64 = 3;

/// Returns the spelling that the IANA database has for a time zone, or `None` if it is unknown.
pub fn time_zone_name(name: &str) -> Option<String> {
    TimeZone::get(name).ok()?.iana_name().map(str::to_owned)
}

/// Returns when all policies next let a change of this duration start, from `at` on.
pub fn timing(policies: &[Policy], limits: TimeLimits, estimate_s: u32, at: Timestamp) -> Timing {
    let calendars: Option<Vec<Calendar<'_>>> =
        policies.iter().map(|policy| Calendar::new(policy, limits, estimate_s)).collect();
    match calendars.and_then(|calendars| common_start(&calendars, at)) {
        Some(start) if start == at => Timing::Open,
        Some(start) => Timing::WaitsUntil(start),
        None => Timing::NoOpening,
    }
}

/// Checks a start at `at` against the windows and freezes of one policy.
pub fn checks(
    policy: &Policy,
    limits: TimeLimits,
    estimate_s: u32,
    at: Timestamp,
) -> Vec<PolicyCheck> {
    let Some(calendar) = Calendar::new(policy, limits, estimate_s) else {
        return vec![policy.check(CheckResult::Refuses, PolicyFact::Unreadable)];
    };
    let mut checks = Vec::new();
    if let Some((period, reason)) = calendar.freeze_during(at) {
        checks.push(policy.check(
            CheckResult::Waits,
            PolicyFact::Freeze { until: period.end, reason: (*reason).to_owned() },
        ));
    }
    if !calendar.windows.is_empty() {
        let result = if calendar.next_window(at, at).is_some() {
            CheckResult::Passes
        } else {
            CheckResult::Waits
        };
        let fact = PolicyFact::Window {
            windows: policy.windows.clone(),
            time_zone: policy.time_zone.clone(),
            estimate_s,
        };
        checks.push(policy.check(result, fact));
    }
    checks
}

/// Lets each calendar postpone the start, until none does.
fn common_start(calendars: &[Calendar<'_>], from: Timestamp) -> Option<Timestamp> {
    let latest = from.plus_ms(HORIZON_MS);
    let mut start = from;
    while start <= latest {
        let postponed =
            calendars.iter().try_fold(start, |start, calendar| calendar.postpone(start, latest))?;
        if postponed == start {
            return Some(start);
        }
        start = postponed;
    }
    None
}

/// The windows and freezes of one policy that bind one change.
struct Calendar<'a> {
    zone: TimeZone,
    /// Sorted by the time of day at which they open.
    windows: Vec<Window>,
    /// Each with its reason.
    freezes: Vec<(Range<Timestamp>, &'a str)>,
    /// Positive, so that no change starts at the instant when a window closes.
    duration_ms: i64,
}

impl<'a> Calendar<'a> {
    /// Returns `None` if the time zone matters and is unknown, which takes a policy saved with a
    /// newer database.
    fn new(policy: &'a Policy, limits: TimeLimits, estimate_s: u32) -> Option<Self> {
        let duration_ms = (i64::from(estimate_s) * 1000).max(1);
        let mut calendar =
            Self { zone: TimeZone::UTC, windows: Vec::new(), freezes: Vec::new(), duration_ms };
        if limits >= TimeLimits::Freezes {
            calendar.zone = TimeZone::get(&policy.time_zone).ok()?;
            for freeze in &policy.freezes {
                let period = calendar.resolve(freeze.minutes())?;
                calendar.freezes.push((period, freeze.reason()));
            }
        }
        if limits == TimeLimits::WindowsAndFreezes {
            calendar.windows.clone_from(&policy.windows);
            calendar.windows.sort_by_key(|window| window.minutes().start);
        }
        Some(calendar)
    }

    /// Moves a start past the freeze that it meets, and then into a window.
    fn postpone(&self, start: Timestamp, latest: Timestamp) -> Option<Timestamp> {
        let start = self.freeze_during(start).map_or(start, |(period, _)| period.end);
        if self.windows.is_empty() { Some(start) } else { self.next_window(start, latest) }
    }

    /// Returns the freeze that ends last among those that the change would overlap.
    fn freeze_during(&self, start: Timestamp) -> Option<&(Range<Timestamp>, &'a str)> {
        let end = start.plus_ms(self.duration_ms);
        self.freezes
            .iter()
            .filter(|(period, _)| period.start.max(start) < period.end.min(end))
            .max_by_key(|(period, _)| period.end)
    }

    /// Returns the first start from `from` to `latest` at which the change fits. Windows that touch
    /// or overlap count as one.
    fn next_window(&self, from: Timestamp, latest: Timestamp) -> Option<Timestamp> {
        let mut open = from..from;
        // The local date can be a day behind UTC, and a window may have opened on the day before.
        for day in from.ms().div_euclid(DAY) - 2.. {
            let weekday = (day + EPOCH_WEEKDAY).rem_euclid(7) as usize;
            let midnight = day * (DAY / MINUTE);
            for minutes in self
                .windows
                .iter()
                .filter(|window| window.opens_on(weekday))
                .map(|window| window.minutes())
            {
                let period = self.resolve(
                    midnight + i64::from(minutes.start)..midnight + i64::from(minutes.end),
                )?;
                open = if period.start <= open.end {
                    open.start..open.end.max(period.end)
                } else {
                    period
                };
                if open.start > latest {
                    return None;
                }
                if open.start.plus_ms(self.duration_ms) <= open.end {
                    return Some(open.start);
                }
            }
        }
        None
    }

    fn resolve(&self, minutes: Range<i64>) -> Option<Range<Timestamp>> {
        Some(self.first_reached(minutes.start)?..self.first_reached(minutes.end)?)
    }

    /// Returns when the wall clock first shows this minute or a later one. `None` beyond the
    /// year 9999.
    fn first_reached(&self, wall_minute: i64) -> Option<Timestamp> {
        let wall_time =
            Offset::UTC.to_datetime(jiff::Timestamp::from_second(wall_minute * 60).ok()?);
        let candidates = self.zone.to_ambiguous_timestamp(wall_time);
        let is_skipped = matches!(candidates.offset(), AmbiguousOffset::Gap { .. });
        let earlier = candidates.earlier().ok()?;
        let instant =
            if is_skipped { self.zone.following(earlier).next()?.timestamp() } else { earlier };
        Some(Timestamp::from_ms(instant.as_millisecond()))
    }
}
