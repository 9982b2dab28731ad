use crate::time::{DurationParts, Span, TimeMessages, timestamp};

pub const TIME: TimeMessages = TimeMessages {
    span,
    ago: |elapsed| match elapsed {
        Span::Seconds(0) => message!("now", "刚刚"),
        other => message!("{} ago", "{}前", span(other)),
    },
    duration,
    about: |ms| message!("about {}", "约 {}", duration(ms)),
    so_far: |ms| message!("{} so far", "已进行 {}", duration(ms / 1000 * 1000)),
    timestamp,
};

fn span(span: Span) -> String {
    match span {
        Span::Seconds(n) => message!("{n} s", "{n} 秒"),
        Span::Minutes(n) => message!("{n} min", "{n} 分钟"),
        Span::Hours(n) => message!("{n} h", "{n} 小时"),
        Span::Days(n) => message!("{n} d", "{n} 天"),
    }
}

fn duration(ms: u64) -> String {
    match DurationParts::from_ms(ms) {
        DurationParts::FractionalSeconds(s) => message!("{s:.1} s", "{s:.1} 秒"),
        DurationParts::Seconds(s) => message!("{s} s", "{s} 秒"),
        DurationParts::Minutes(m) => message!("{m} min", "{m} 分钟"),
        DurationParts::MinutesSeconds(m, s) => message!("{m} min {s} s", "{m} 分 {s} 秒"),
        DurationParts::HoursMinutes(h, m) => message!("{h} h {m} min", "{h} 小时 {m} 分"),
    }
}
