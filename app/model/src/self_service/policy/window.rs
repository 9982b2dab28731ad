//! Weekly maintenance windows, written `Mon-Fri 22:00-02:00` or `Tue,Thu 09:00-17:00`.

use std::{fmt, ops::Range, str::FromStr};

use serde::{Deserialize, Serialize};

use super::{PolicyError, validate::excerpt};

const DAYS: [&str; 7] =
    ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
pub(super) const DAY_MINUTES: u16 = 24 * 60;

/// A period of local time that opens on some days of each week. If it ends before it starts, it
/// ends on the next day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Window {
    /// Monday first. At least one is set.
    days: [bool; 7],
    start_minute: u16,
    end_minute: u16,
}

impl Window {
    /// Returns whether it opens on a day of the week, where Monday is 0.
    pub fn opens_on(self, weekday: usize) -> bool {
        self.days.get(weekday) == Some(&true)
    }

    /// Returns its wall-clock minutes, counted from the midnight before it opens.
    pub const fn minutes(self) -> Range<u16> {
        let is_overnight = self.end_minute < self.start_minute;
        let end = if is_overnight { self.end_minute + DAY_MINUTES } else { self.end_minute };
        self.start_minute..end
    }
}

impl FromStr for Window {
    type Err = PolicyError;

    fn from_str(text: &str) -> Result<Self, PolicyError> {
        let window = parse(&text.replace('–', "-"))
            .ok_or_else(|| PolicyError::NotAWindow { value: excerpt(text) })?;
        if window.minutes().is_empty() {
            Err(PolicyError::EmptyPeriod { value: excerpt(text) })
        } else {
            Ok(window)
        }
    }
}

fn parse(text: &str) -> Option<Window> {
    let (days, times) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
    let (start, end) = times.split_once('-')?;
    let start_minute = parse_minute(start.trim()).filter(|minute| *minute < DAY_MINUTES)?;
    Some(Window { days: parse_days(days)?, start_minute, end_minute: parse_minute(end.trim())? })
}

fn parse_weekday(name: &str) -> Option<usize> {
    DAYS.iter()
        .position(|day| day.eq_ignore_ascii_case(name) || day[..3].eq_ignore_ascii_case(name))
}

fn parse_days(text: &str) -> Option<[bool; 7]> {
    let mut days = [false; 7];
    for range in text.split(',') {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let first = parse_weekday(first.trim())?;
        let last = parse_weekday(last.trim())?;
        for offset in 0..=(last + 7 - first) % 7 {
            days[(first + offset) % 7] = true;
        }
    }
    Some(days)
}

/// Parses a time from `0:00` to `24:00` into minutes since midnight.
pub(super) fn parse_minute(text: &str) -> Option<u16> {
    let (hour, minute) = text.split_once(':')?;
    let hour = parse_digits(hour, 2).or_else(|| parse_digits(hour, 1))?;
    let minute = parse_digits(minute, 2).filter(|minute| *minute < 60)?;
    let total = hour * 60 + minute;
    (total <= DAY_MINUTES).then_some(total)
}

/// Parses exactly `count` digits.
pub(super) fn parse_digits(text: &str, count: usize) -> Option<u16> {
    if text.len() == count && text.bytes().all(|byte| byte.is_ascii_digit()) {
        text.parse().ok()
    } else {
        None
    }
}

pub(super) fn format_minute(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

fn short_name(weekday: usize) -> &'static str {
    &DAYS[weekday][..3]
}

/// Formats consecutive days.
fn format_run(days: &[usize]) -> String {
    match days {
        [first, .., last] => format!("{}-{}", short_name(*first), short_name(*last)),
        single => single.iter().copied().map(short_name).collect(),
    }
}

impl fmt::Display for Window {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let days: Vec<usize> = (0..7).filter(|day| self.opens_on(*day)).collect();
        let runs: Vec<String> =
            days.chunk_by(|day, next| day + 1 == *next).map(format_run).collect();
        write!(
            f,
            "{} {}-{}",
            runs.join(","),
            format_minute(self.start_minute),
            format_minute(self.end_minute)
        )
    }
}

impl TryFrom<String> for Window {
    type Error = PolicyError;

    fn try_from(text: String) -> Result<Self, PolicyError> {
        text.parse()
    }
}

impl From<Window> for String {
    fn from(window: Window) -> Self {
        window.to_string()
    }
}
