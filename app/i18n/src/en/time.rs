use super::super::time::{DurationParts, Span, TimeMessages, timestamp};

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
    match DurationParts::from_ms(ms) {
        DurationParts::FractionalSeconds(s) => format!("{s:.1} s"),
        DurationParts::Seconds(s) => format!("{s} s"),
        DurationParts::Minutes(m) => format!("{m} min"),
        DurationParts::MinutesSeconds(m, s) => format!("{m} min {s} s"),
        DurationParts::HoursMinutes(h, m) => format!("{h} h {m} min"),
    }
}
