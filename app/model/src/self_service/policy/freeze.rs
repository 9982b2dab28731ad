//! Dated freezes, written `2026-12-24`, `2026-12-20..2027-01-03` or
//! `2026-11-27T18:00..2026-11-30T06:00`, optionally followed by a reason.

use std::{
    fmt,
    ops::{Range, RangeInclusive},
    str::FromStr,
};

use serde::{Deserialize, Serialize};
use time::{Date, Month};

use super::{
    PolicyError,
    validate::excerpt,
    window::{DAY_MINUTES, format_minute, parse_digits, parse_minute},
};

/// Any other year is a typing error.
const YEARS: RangeInclusive<u16> = 2000..=2999;

/// A period of local time in which only recovery starts. A date without a time includes its whole
/// day.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Freeze {
    first: Bound,
    last: Bound,
    reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Bound {
    date: Date,
    minute: Option<u16>,
}

impl Freeze {
    /// Returns its wall-clock minutes, counted from 1970-01-01 00:00.
    pub fn minutes(&self) -> Range<i64> {
        self.first.minutes(0)..self.last.minutes(DAY_MINUTES)
    }

    /// Returns the reason, which may be empty.
    pub fn reason(&self) -> &str {
        &self.reason
    }
}

impl Bound {
    fn parse(text: &str) -> Option<Self> {
        let (date, minute) = match text.split_once('T') {
            Some((date, time)) => (date, Some(parse_minute(time)?)),
            None => (text, None),
        };
        let mut parts = date.splitn(3, '-');
        let year = parse_digits(parts.next()?, 4).filter(|year| YEARS.contains(year))?;
        let month = Month::try_from(parse_digits(parts.next()?, 2)? as u8).ok()?;
        let day = parse_digits(parts.next()?, 2)? as u8;
        Some(Self { date: Date::from_calendar_date(year.into(), month, day).ok()?, minute })
    }

    fn minutes(self, default_minute: u16) -> i64 {
        self.date.midnight().assume_utc().unix_timestamp() / 60
            + i64::from(self.minute.unwrap_or(default_minute))
    }
}

impl FromStr for Freeze {
    type Err = PolicyError;

    fn from_str(text: &str) -> Result<Self, PolicyError> {
        let freeze =
            parse(text.trim()).ok_or_else(|| PolicyError::NotAFreeze { value: excerpt(text) })?;
        if freeze.minutes().is_empty() {
            Err(PolicyError::EmptyPeriod { value: excerpt(text) })
        } else {
            Ok(freeze)
        }
    }
}

fn parse(text: &str) -> Option<Freeze> {
    let (period, reason) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let (first, last) = period.split_once("..").unwrap_or((period, period));
    let freeze = Freeze {
        first: Bound::parse(first)?,
        last: Bound::parse(last)?,
        reason: reason.trim().to_owned(),
    };
    (!continues_period(reason)).then_some(freeze)
}

/// Returns whether one of the reason's first two words is a date or a time.
/// `2026-12-20 to 2027-01-03` must not freeze a single day.
fn continues_period(reason: &str) -> bool {
    let mut words = reason.split_whitespace().take(2).flat_map(|word| word.split(".."));
    words.any(|word| {
        Bound::parse(word.trim_start_matches('-')).is_some()
            || word.split('-').any(|time| parse_minute(time).is_some())
    })
}

impl fmt::Display for Bound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.date)?;
        self.minute.map_or(Ok(()), |minute| write!(f, "T{}", format_minute(minute)))
    }
}

impl fmt::Display for Freeze {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.first)?;
        if self.last != self.first {
            write!(f, "..{}", self.last)?;
        }
        if self.reason.is_empty() { Ok(()) } else { write!(f, " {}", self.reason) }
    }
}

impl TryFrom<String> for Freeze {
    type Error = PolicyError;

    fn try_from(text: String) -> Result<Self, PolicyError> {
        text.parse()
    }
}

impl From<Freeze> for String {
    fn from(freeze: Freeze) -> Self {
        freeze.to_string()
    }
}
