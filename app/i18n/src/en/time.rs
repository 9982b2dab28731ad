use menagerie_model::Timestamp;

use super::super::time::{Span, TimeMessages};

pub const TIME: TimeMessages = TimeMessages {
    span,
    ago: |elapsed| match elapsed {
        Span::Seconds(0) => "now".into(),
        other => format!("{} ago", span(other)),
    },
    duration,
    about: |ms| format!("about {}", duration(ms)),
    so_far: |ms| format!("{} so far", duration(ms / 1000 * 1000)),
    timestamp,
};

fn span(span: Span) -> String {
    match span {
        Span::Seconds(n) => format!("{n} s"),
        Span::Minutes(n) => format!("{n} min"),
        Span::Hours(n) => format!("{n} h"),
        Span::Days(n) => format!("{n} d"),
    }
}

fn duration(ms: u64) -> String {
    match (ms / 60_000, ms / 1000) {
        (0, 0..10) if !ms.is_multiple_of(1000) => format!("{:.1} s", ms as f64 / 1000.0),
        (0, s) => format!("{s} s"),
        (m, s) if m < 60 => match s % 60 {
            0 => format!("{m} min"),
            rest => format!("{m} min {rest} s"),
        },
        (m, _) => format!("{} h {} min", m / 60, m % 60),
    }
}

fn timestamp(at: Timestamp, now: Timestamp) -> String {
    if at.seconds_until(now) < 86_400 { at.format_time() } else { at.format_utc() }
}
