//! The daily availability of an ensemble, as its clients experienced it.

use menagerie_model::{Health, Maintenance, Timestamp, timestamp::DAY};
use menagerie_view::ensemble::status_link::{Availability, StatusDay};

/// The number of days on a status page.
const DAYS: i64 = 30;

/// Returns the start of the first day on a status page.
pub const fn first_day(now: Timestamp) -> Timestamp {
    now.floor(DAY).plus_ms((1 - DAYS) * DAY)
}

/// Maps a health verdict to availability for clients.
pub fn from_health(health: Health, maintenance: Option<Maintenance>) -> Availability {
    match health {
        Health::Healthy | Health::Degraded | Health::AtRisk => Availability::Available,
        Health::Stopped => Availability::InMaintenance,
        _ if maintenance.is_some_and(Maintenance::affects_all_members) => {
            Availability::InMaintenance
        }
        Health::NoQuorum => Availability::Unavailable,
        Health::Unknown => Availability::Unknown,
    }
}

/// Summarises each day from the state changes, given oldest first.
///
/// `recorded` lists the days that have any data. Other days without a state change are unknown.
pub fn days(
    states: &[(Timestamp, Availability)],
    recorded: &[Timestamp],
    now: Timestamp,
) -> Vec<StatusDay> {
    let ends = states.iter().skip(1).map(|(at, _)| *at).chain([now]);
    let spans: Vec<Span> =
        states.iter().zip(ends).map(|(&(from, state), to)| Span { from, to, state }).collect();
    let mut days = Vec::new();
    for index in 0..DAYS {
        let day = first_day(now).plus_ms(index * DAY);
        let is_recorded =
            recorded.contains(&day) || states.iter().any(|(at, _)| at.floor(DAY) == day);
        let known = if is_recorded { spans.as_slice() } else { &[] };
        days.push(summarize(day, known));
    }
    days
}

/// A period with one availability.
struct Span {
    from: Timestamp,
    to: Timestamp,
    state: Availability,
}

fn summarize(day: Timestamp, spans: &[Span]) -> StatusDay {
    let worst = [Availability::Unavailable, Availability::Available, Availability::InMaintenance]
        .into_iter()
        .find(|state| duration_ms(day, spans, *state) > 0);
    StatusDay {
        day,
        worst: worst.unwrap_or(Availability::Unknown),
        down_ms: duration_ms(day, spans, Availability::Unavailable),
    }
}

/// Returns how much of the day was spent in a state.
fn duration_ms(day: Timestamp, spans: &[Span], state: Availability) -> u64 {
    let mut total = 0;
    for span in spans.iter().filter(|span| span.state == state) {
        let from = span.from.max(day);
        let to = span.to.min(day.plus_ms(DAY));
        total += u64::try_from(to.ms() - from.ms()).unwrap_or(0);
    }
    total
}

#[cfg(test)]
mod tests {
    use menagerie_model::timestamp::{HOUR, MINUTE};

    use super::{
        Availability::{Available, InMaintenance, Unavailable, Unknown},
        *,
    };

    #[test]
    fn days_split_outage_at_midnight_and_mark_gaps_unknown() {
        let today = Timestamp::from_ms(20_000 * DAY);
        let at = |days: i64, minutes: i64| today.plus_ms(days * DAY + minutes * MINUTE);
        let states = [
            (at(-90, 0), Available),
            (at(-3, -2), Unavailable),
            (at(-3, 5), Available),
            (at(-1, 0), InMaintenance),
            (at(0, 9), Available),
        ];
        let all = days(&states, &[at(-29, 0), at(-5, 0)], today.plus_ms(HOUR));
        let last: Vec<_> = all[23..].iter().map(|day| (day.worst, day.down_ms / 60_000)).collect();
        assert_eq!(
            last,
            [
                (Unknown, 0),
                (Available, 0),
                (Unavailable, 2),
                (Unavailable, 5),
                (Unknown, 0),
                (InMaintenance, 0),
                (Available, 0)
            ]
        );
        assert_eq!((all.len(), all[0].worst), (30, Available));
    }
}
