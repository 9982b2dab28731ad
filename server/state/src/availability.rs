//! The daily availability of an ensemble, as its clients experienced it.

use menagerie_model::{
    Health, Timestamp, Underway,
    ensemble::status_link::{Availability, StatusDay},
    timestamp::DAY,
};

/// The number of days on a status page.
const DAYS: i64 = 30;

/// Returns the start of the first day on a status page.
pub const fn first_day(now: Timestamp) -> Timestamp {
    now.floor(DAY).plus_ms((1 - DAYS) * DAY)
}

/// Maps a health verdict to availability for clients.
pub fn of(health: Health, underway: Option<Underway>) -> Availability {
    match health {
        Health::Serves | Health::Degraded | Health::AtRisk => Availability::Available,
        Health::Stopped => Availability::Maintenance,
        _ if underway.is_some_and(Underway::is_of_all) => Availability::Maintenance,
        Health::NoQuorum => Availability::Unavailable,
        Health::Unknown => Availability::Unknown,
    }
}

/// Summarises each day from the state changes, given oldest first.
///
/// `recorded` lists the days that have any data. Other days without a state change are unknown.
pub fn days(states: &[(Timestamp, Availability)], recorded: &[Timestamp], now: Timestamp) -> Vec<StatusDay> {
    let ends = states.iter().skip(1).map(|(at, _)| *at).chain([now]);
    let spans: Vec<_> = states.iter().zip(ends).collect();
    let day = |day: Timestamp| {
        let is_recorded = recorded.contains(&day) || states.iter().any(|(at, _)| at.floor(DAY) == day);
        let lasted = |wanted: Availability| -> u64 {
            let within = spans.iter().filter(|((_, state), _)| *state == wanted && is_recorded);
            within.map(|((from, _), to)| u64::try_from((*to).min(day.plus_ms(DAY)).ms() - (*from).max(day).ms()).unwrap_or(0)).sum()
        };
        let worst =
            [Availability::Unavailable, Availability::Available, Availability::Maintenance].into_iter().find(|state| lasted(*state) > 0);
        StatusDay { day, worst: worst.unwrap_or(Availability::Unknown), down_ms: lasted(Availability::Unavailable) }
    };
    (0..DAYS).map(|index| day(first_day(now).plus_ms(index * DAY))).collect()
}

#[cfg(test)]
mod tests {
    use Availability::{Available, Maintenance, Unavailable, Unknown};
    use menagerie_model::timestamp::{HOUR, MINUTE};

    use super::*;

    #[test]
    fn days_split_outage_at_midnight_and_mark_gaps_unknown() {
        let today = Timestamp::from_ms(20_000 * DAY);
        let at = |days: i64, minutes: i64| today.plus_ms(days * DAY + minutes * MINUTE);
        let states =
            [(at(-90, 0), Available), (at(-3, -2), Unavailable), (at(-3, 5), Available), (at(-1, 0), Maintenance), (at(0, 9), Available)];
        let all = days(&states, &[at(-29, 0), at(-5, 0)], today.plus_ms(HOUR));
        let last: Vec<_> = all[23..].iter().map(|day| (day.worst, day.down_ms / 60_000)).collect();
        assert_eq!(
            last,
            [(Unknown, 0), (Available, 0), (Unavailable, 2), (Unavailable, 5), (Unknown, 0), (Maintenance, 0), (Available, 0)]
        );
        assert_eq!((all.len(), all[0].worst), (30, Available));
    }
}
