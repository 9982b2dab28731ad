//! Turns the keys and timestamps of the REST API into the words of the pages.
//!
//! Piped tables keep the keys and timestamps, because scripts match them and split rows at spaces.

use std::sync::atomic::{AtomicBool, Ordering};

use menagerie_core::clock::Clock;
use menagerie_i18n::time::Span;
use menagerie_model::Timestamp;
use menagerie_wire::language::messages;
use serde::de::DeserializeOwned;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

static IS_ENABLED: AtomicBool = AtomicBool::new(false);

/// Switches from keys to words for the rest of the process.
pub fn enable() {
    IS_ENABLED.store(true, Ordering::Relaxed);
}

fn convert(raw: &str, to_words: impl FnOnce() -> String) -> String {
    if IS_ENABLED.load(Ordering::Relaxed) { to_words() } else { raw.to_owned() }
}

/// Returns the message for the model's variant with this key.
pub fn label<T: DeserializeOwned>(key: &str, message: fn(T) -> &'static str) -> String {
    convert(key, || look_up(key, message))
}

/// Labels the state of a step, a backup, an item of a bulk change or a team's ensemble.
pub fn state(key: &str) -> String {
    let text = messages();
    convert(key, || match key {
        "done" => look_up(key, text.audit.result),
        "incomplete" => text.backups.incomplete.into(),
        "reserved" => text.team.reserved.into(),
        "kept_volumes" => text.team.kept_volumes.into(),
        _ => look_up(key, text.bulk.state),
    })
}

/// Formats a past RFC 3339 time as `5 min ago`.
pub fn ago(at: &str) -> String {
    convert(at, || format_age(at, Clock.now()))
}

/// Spells out a key that has no message, as a later server may send.
fn look_up<T: DeserializeOwned>(key: &str, message: fn(T) -> &'static str) -> String {
    let text = serde_json::from_value(key.into())
        .map_or_else(|_| key.replace('_', " "), |variant| message(variant).to_owned());
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

fn format_age(at: &str, now: Timestamp) -> String {
    OffsetDateTime::parse(at, &Rfc3339)
        .map_or_else(|_| at.to_owned(), |at| (messages().time.ago)(Span::between(at.into(), now)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_gets_its_label_or_is_spelled_out() {
        for (key, expected) in [("serves", "Healthy"), ("added_later", "Added later"), ("", "")] {
            assert_eq!(look_up(key, messages().health.label), expected);
        }
    }

    #[test]
    fn age_tolerates_clock_skew_and_other_text() {
        let now = Timestamp::from_ms(310_000);
        for (at, expected) in [
            ("1970-01-01T00:00:00Z", "5 min ago"),
            ("1970-01-01T00:06:00Z", "now"),
            ("never", "never"),
        ] {
            assert_eq!(format_age(at, now), expected);
        }
    }
}
