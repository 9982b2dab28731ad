use menagerie_model::{access::Scope, self_service::policy::Freeze, timestamp::HOUR};
use proptest::{prelude::*, test_runner::RngSeed};

use super::*;

const ALL: TimeLimits = TimeLimits::WindowsAndFreezes;

fn policy(time_zone: &str, windows: &[&str], freezes: &[&str]) -> Policy {
    Policy {
        time_zone: time_zone.into(),
        windows: windows.iter().map(|window| window.parse().unwrap()).collect(),
        freezes: freezes.iter().map(|freeze| freeze.parse().unwrap()).collect(),
        ..Policy::new(Scope::Everything)
    }
}

fn utc(time: &str) -> Timestamp {
    Timestamp::from_ms(format!("{time}Z").parse::<jiff::Timestamp>().unwrap().as_millisecond())
}

/// Each case has the time in UTC, the change's minutes, and its start: `now`, `never` or a time in
/// UTC.
#[track_caller]
fn assert_starts(policies: &[Policy], cases: &[(&str, u32, &str)]) {
    for &(at, minutes, start) in cases {
        let expected = match start {
            "now" => Timing::Open,
            "never" => Timing::NoOpening,
            time => Timing::WaitsUntil(utc(time)),
        };
        assert_eq!(timing(policies, ALL, minutes * 60, utc(at)), expected, "{minutes} min at {at}");
        let mut results =
            policies.iter().flat_map(|policy| checks(policy, ALL, minutes * 60, utc(at)));
        assert_eq!(
            results.all(|check| check.result == CheckResult::Passes),
            start == "now",
            "checks of {minutes} min at {at}"
        );
    }
}

// 2027-01-04 is a Monday.
#[test]
fn estimate_must_fit_into_window() {
    let cases = [
        ("2027-01-04T08:59:59", 0, "2027-01-04T09:00"),
        ("2027-01-04T09:00", 120, "now"),
        ("2027-01-04T09:00:01", 120, "2027-01-11T09:00"),
        ("2027-01-04T10:59:59", 0, "now"),
        ("2027-01-04T11:00", 0, "2027-01-11T09:00"),
        ("2027-01-04T09:00", 121, "never"),
    ];
    assert_starts(&[policy("UTC", &["Mon 09:00-11:00"], &[])], &cases);
}

#[test]
fn overnight_window_belongs_to_day_it_opens() {
    let cases = [
        ("2027-01-03T01:00", 5, "2027-01-03T22:00"),
        ("2027-01-04T01:00", 60, "now"),
        ("2027-01-04T23:00", 5, "2027-01-10T22:00"),
    ];
    assert_starts(&[policy("UTC", &["Sun 22:00-02:00"], &[])], &cases);
}

#[test]
fn weekday_is_local_on_both_sides_of_date_line() {
    assert_starts(
        &[policy("Pacific/Kiritimati", &["Mon 00:00-01:00"], &[])],
        &[("2027-01-03T10:00", 60, "now")],
    );
    assert_starts(
        &[policy("Pacific/Pago_Pago", &["Mon 23:00-22:00"], &[])],
        &[("2027-01-06T08:00", 60, "now")],
    );
}

#[test]
fn touching_windows_count_as_one() {
    let joined = policy(
        "UTC",
        &["Tue 00:30-02:00", "Mon 23:00-24:00", "Tue 00:00-01:00", "Tue 00:10-00:20"],
        &[],
    );
    assert_starts(
        &[joined],
        &[("2027-01-04T23:00", 180, "now"), ("2027-01-04T23:00", 181, "never")],
    );
    let always = policy("America/Santiago", &["Mon-Sun 00:00-24:00"], &[]);
    assert_starts(&[always], &[("2027-01-04T23:59", 365 * 24 * 60, "now")]);
}

// Berlin skips from 02:00 to 03:00 at 2027-03-28T01:00Z, and repeats that hour from
// 2027-10-31T01:00Z.
#[test]
fn window_follows_wall_clock_across_daylight_saving() {
    let cases = [
        ("2027-03-27T00:00", 5, "2027-03-27T08:00"),
        ("2027-03-27T12:00", 5, "2027-03-28T07:00"),
        ("2027-10-30T12:00", 5, "2027-10-31T08:00"),
    ];
    assert_starts(&[policy("Europe/Berlin", &["Sat-Sun 09:00-10:00"], &[])], &cases);
}

#[test]
fn skipped_hour_shortens_window() {
    for (window, minutes, start) in [
        ("Sat 23:00-04:00", 240, "2027-03-27T22:00"),
        ("Sat 23:00-04:00", 241, "2027-04-03T21:00"),
        ("Sun 02:30-04:00", 60, "2027-03-28T01:00"),
        ("Sun 01:00-02:30", 61, "2027-04-03T23:00"),
        ("Sun 02:00-03:00", 0, "2027-04-04T00:00"),
    ] {
        assert_starts(
            &[policy("Europe/Berlin", &[window], &[])],
            &[("2027-03-27T12:00", minutes, start)],
        );
    }
}

#[test]
fn repeated_hour_lengthens_window_but_never_reopens_it() {
    assert_starts(
        &[policy("Europe/Berlin", &["Sun 02:00-03:00"], &[])],
        &[("2027-10-31T00:00", 120, "now")],
    );
    let cases = [("2027-10-31T00:15", 5, "now"), ("2027-10-31T01:15", 5, "2027-11-07T01:00")];
    assert_starts(&[policy("Europe/Berlin", &["Sun 02:00-02:30"], &[])], &cases);
}

#[test]
fn windows_of_several_zones_intersect() {
    let offices = [
        policy("Europe/Berlin", &["Mon-Fri 09:00-17:00"], &[]),
        policy("America/New_York", &["Mon-Fri 09:00-17:00"], &[]),
    ];
    // They share two hours, and three while only New York is on summer time.
    assert_starts(
        &offices,
        &[
            ("2027-01-04T09:00", 120, "2027-01-04T14:00"),
            ("2027-01-04T09:00", 150, "2027-03-15T13:00"),
        ],
    );
    let disjoint = [
        policy("UTC", &["Mon 09:00-17:00"], &[]),
        policy("Asia/Shanghai", &["Mon 09:00-17:00"], &[]),
    ];
    assert_starts(&disjoint, &[("2027-01-04T09:00", 0, "never")]);
}

#[test]
fn freeze_covers_whole_local_days() {
    let cases = [
        ("2027-03-26T22:50", 10, "now"),
        ("2027-03-26T22:50", 11, "2027-03-28T22:00"),
        ("2027-03-28T21:59", 0, "2027-03-28T22:00"),
        ("2027-03-28T22:00", 10, "now"),
    ];
    assert_starts(&[policy("Europe/Berlin", &[], &["2027-03-27..2027-03-28"])], &cases);
}

#[test]
fn freezes_win_over_windows() {
    let policies = [
        policy("UTC", &["Mon 09:00-11:00"], &["2027-01-04"]),
        policy("UTC", &[], &["2027-01-10..2027-01-11T10:00"]),
    ];
    assert_starts(
        &policies,
        &[
            ("2027-01-04T09:00", 60, "2027-01-11T10:00"),
            ("2027-01-04T09:00", 61, "2027-01-18T09:00"),
        ],
    );
    assert_starts(
        &[policy("UTC", &[], &["2027-01-01..2999-12-31"])],
        &[("2027-01-04T09:00", 1, "never")],
    );
}

#[test]
fn limits_decide_what_delays_change() {
    let policies = [policy("UTC", &["Fri 09:00-11:00"], &["2027-01-04"])];
    for (limits, expected) in [
        (TimeLimits::None, Timing::Open),
        (TimeLimits::Freezes, Timing::WaitsUntil(utc("2027-01-05T00:00"))),
        (ALL, Timing::WaitsUntil(utc("2027-01-08T09:00"))),
    ] {
        assert_eq!(timing(&policies, limits, 60, utc("2027-01-04T12:00")), expected);
    }
}

#[test]
fn unknown_zone_refuses_all_but_recovery() {
    let policies = [policy("Mars/Olympus", &["Mon-Sun 00:00-24:00"], &[])];
    assert_starts(&policies, &[("2027-01-04T12:00", 1, "never")]);
    assert_eq!(checks(&policies[0], TimeLimits::None, 60, utc("2027-01-04T12:00")), []);
}

#[test]
fn time_zone_name_restores_spelling() {
    assert_eq!(time_zone_name("europe/berlin").as_deref(), Some("Europe/Berlin"));
    assert_eq!(time_zone_name("utc").as_deref(), Some("UTC"));
    assert_eq!(["", "CEST", "+02:00", "Etc/Unknown"].map(time_zone_name), [None, None, None, None]);
}

/// Returns the first quarter of an hour that starts `length` open ones, found by watching the wall
/// clock for 16 days.
fn scan(policy: &Policy, from: Timestamp, length: usize) -> Option<Timestamp> {
    let zone = TimeZone::get(&policy.time_zone).unwrap();
    let mut reached = jiff::civil::DateTime::MIN;
    let mut run = Vec::new();
    for at in (-8..16 * 96).map(|quarter| from.plus_ms(quarter * 15 * MINUTE)) {
        let wall_time =
            |at: Timestamp| zone.to_datetime(jiff::Timestamp::from_millisecond(at.ms()).unwrap());
        reached = reached.max(wall_time(at));
        let today = reached.weekday().to_monday_zero_offset() as usize;
        let minute = reached.hour() as u16 * 60 + reached.minute() as u16;
        let is_open = |day, minute: u16| {
            policy
                .windows
                .iter()
                .any(|window| window.opens_on(day) && window.minutes().contains(&minute))
        };
        if at >= from && (is_open(today, minute) || is_open((today + 6) % 7, minute + 24 * 60)) {
            run.push(at);
        } else {
            run.clear();
        }
        if run.len() == length {
            return Some(run[0]);
        }
    }
    None
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn timing_agrees_with_scan_around_clock_changes(
        (zone, day) in prop::sample::select(vec![
            ("Europe/Berlin", "2027-03-28"),
            ("Europe/Berlin", "2027-10-31"),
            ("America/Santiago", "2027-04-04"),
            ("America/Santiago", "2027-09-05"),
            ("Australia/Lord_Howe", "2027-04-04"),
            ("Australia/Lord_Howe", "2027-10-03"),
        ]),
        windows in prop::collection::vec("(Sat|Sun|Fri-Mon) (23|0[0-3]):(00|30)-(23|0[0-3]):(15|45)", 1..4),
        hours in -20..6_i64,
        quarters in 1..9_usize,
    ) {
        let policy = policy(zone, &windows.iter().map(String::as_str).collect::<Vec<_>>(), &[]);
        let from = utc(&format!("{day}T00:00")).plus_ms(hours * HOUR);
        let start = common_start(&[Calendar::new(&policy, ALL, quarters as u32 * 900).unwrap()], from);
        let is_near = |start: &Timestamp| *start < from.plus_ms(15 * DAY);
        prop_assert_eq!(start.filter(is_near), scan(&policy, from, quarters).filter(is_near));
    }

    #[test]
    fn parsed_window_round_trips(text in "((mon|Wed|Sunday)[,-]){0,3}(Tue|sat) ?[0-2]?[0-9]:[0-6]0 \
        ?[-–][0-2][0-9]:[0-6]0|\\PC{0,24}") {
        if let Ok(window) = text.parse::<Window>() {
            prop_assert_eq!(window.to_string().parse::<Window>(), Ok(window));
        }
    }

    #[test]
    fn parsed_freeze_round_trips(text in "2027-0[0-9]-[0-3][0-9](T[0-2]4:[03]0)?(\\.\\.202[78]-02-2[89])?( \\PC{0,9})?|\\PC{0,24}") {
        if let Ok(freeze) = text.parse::<Freeze>() {
            prop_assert_eq!(freeze.to_string().parse::<Freeze>(), Ok(freeze));
        }
    }
}
