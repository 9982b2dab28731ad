//! Parses the audit page's URL parameters into SQL parameters. An invalid field is reported and
//! ignored, never guessed.

use menagerie_model::{
    Timestamp,
    audit::{AuditAction, AuditQuery, AuditResult},
};
use time::{
    Date, Duration, OffsetDateTime, PrimitiveDateTime, format_description::well_known::Rfc3339,
    macros::format_description,
};

use crate::search_text;

/// SQL parameters. `None` matches everything.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Filter {
    pub actor: Option<String>,
    pub ensemble: Option<String>,
    pub action: Option<&'static str>,
    pub result: Option<&'static str>,
    pub since: Option<OffsetDateTime>,
    /// Exclusive.
    pub until: Option<OffsetDateTime>,
    /// Only rows with a lower number.
    pub before: Option<i64>,
    /// The name of the first invalid field.
    pub invalid_field: Option<String>,
}

pub(super) fn parse(query: &AuditQuery) -> Filter {
    let mut invalid_field = None;
    let until = parse_field("until", &query.until, &mut invalid_field, |text| {
        parse_time(text).map(|(at, precision)| at.checked_add(precision).unwrap_or(at))
    });
    Filter {
        actor: search_text(&query.actor),
        ensemble: search_text(&query.ensemble),
        action: parse_field("action", &query.action, &mut invalid_field, |key| {
            AuditAction::from_key(key).map(<&str>::from)
        }),
        result: parse_field("result", &query.result, &mut invalid_field, |key| {
            key.parse::<AuditResult>().ok().map(<&str>::from)
        }),
        since: parse_field("since", &query.since, &mut invalid_field, |text| {
            parse_time(text).map(|(at, _)| at)
        }),
        until,
        before: parse_field("before", &query.before, &mut invalid_field, |text| text.parse().ok()),
        invalid_field,
    }
}

fn parse_field<T>(
    name: &str,
    input: &str,
    invalid_field: &mut Option<String>,
    parser: impl Fn(&str) -> Option<T>,
) -> Option<T> {
    let input = input.trim();
    if input.is_empty() {
        return None;
    }
    let value = parser(input);
    if value.is_none() && invalid_field.is_none() {
        *invalid_field = Some(name.to_owned());
    }
    value
}

/// Parses RFC 3339, the value of a browser's `datetime-local` field (as UTC), or a date. Also
/// returns the precision, which the caller adds to an end time to make it inclusive.
fn parse_time(input: &str) -> Option<(OffsetDateTime, Duration)> {
    let minutes = format_description!("[year]-[month]-[day]T[hour]:[minute]");
    let day = format_description!("[year]-[month]-[day]");
    let (at, precision) = if let Ok(at) = OffsetDateTime::parse(input, &Rfc3339) {
        (at, Duration::SECOND)
    } else if let Ok(at) = PrimitiveDateTime::parse(input, minutes) {
        (at.assume_utc(), Duration::MINUTE)
    } else {
        (Date::parse(input, day).ok()?.midnight().assume_utc(), Duration::DAY)
    };
    Some((storable_time(at)?, precision))
}

/// Rejects times before 1970. They are never needed, and Postgres can't store times before 4713 BC.
fn storable_time(at: OffsetDateTime) -> Option<OffsetDateTime> {
    (Timestamp::from(at).ms() >= 0).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query() -> AuditQuery {
        AuditQuery::default()
    }

    #[test]
    fn empty_query_matches_everything() {
        assert_eq!(parse(&query()), Filter::default());
    }

    #[test]
    fn date_range_includes_whole_day() {
        let filter = parse(&AuditQuery {
            since: "2026-11-23".into(),
            until: "2026-11-23".into(),
            ..query()
        });
        assert_eq!(filter.until.unwrap() - filter.since.unwrap(), Duration::DAY);
    }

    #[test]
    fn time_range_includes_last_minute() {
        let filter = parse(&AuditQuery {
            since: "2026-11-23T14:00".into(),
            until: "2026-11-23T14:00".into(),
            ..query()
        });
        assert_eq!(filter.until.unwrap() - filter.since.unwrap(), Duration::MINUTE);
    }

    #[test]
    fn invalid_field_is_reported_and_ignored() {
        let filter =
            parse(&AuditQuery { action: "explode".into(), actor: " Mei ".into(), ..query() });
        assert_eq!(
            (filter.invalid_field.as_deref(), filter.action, filter.actor.as_deref()),
            (Some("action"), None, Some("mei"))
        );
        for input in ["yesterday", "2026-13-01", "-9999-01-01", "2026-11-23T25:00"] {
            assert_eq!(
                parse(&AuditQuery { since: input.into(), ..query() }).invalid_field.as_deref(),
                Some("since"),
                "{input}"
            );
        }
    }
}
