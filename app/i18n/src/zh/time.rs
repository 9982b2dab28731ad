use super::super::time::{DurationParts, Span, TimeMessages, timestamp};

pub const TIME: TimeMessages = TimeMessages {
    span,
    ago: |elapsed| match elapsed {
        Span::Seconds(0) => "刚刚".into(),
        other => format!("{}前", span(other)),
    },
    duration,
    about: |ms| format!("约 {}", duration(ms)),
    so_far: |ms| format!("已进行 {}", duration(ms / 1000 * 1000)),
    timestamp,
};

fn span(span: Span) -> String {
    match span {
        Span::Seconds(n) => format!("{n} 秒"),
        Span::Minutes(n) => format!("{n} 分钟"),
        Span::Hours(n) => format!("{n} 小时"),
        Span::Days(n) => format!("{n} 天"),
    }
}

fn duration(ms: u64) -> String {
    match DurationParts::from_ms(ms) {
        DurationParts::FractionalSeconds(s) => format!("{s:.1} 秒"),
        DurationParts::Seconds(s) => format!("{s} 秒"),
        DurationParts::Minutes(m) => format!("{m} 分钟"),
        DurationParts::MinutesSeconds(m, s) => format!("{m} 分 {s} 秒"),
        DurationParts::HoursMinutes(h, m) => format!("{h} 小时 {m} 分"),
    }
}
