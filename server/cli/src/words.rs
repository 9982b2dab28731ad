//! Turns the keys and timestamps of the REST API into the words of the pages.
//!
//! Piped tables keep the keys and timestamps, because scripts match them and split rows at spaces.

use std::sync::atomic::{AtomicBool, Ordering};

use menagerie_core::clock::Clock;
use menagerie_i18n::time::Span;
use menagerie_model::{
    Timestamp, audit::AuditResult, operations::StepState, requests::bulk::ItemState,
};
use menagerie_wire::{JobState, Time, UsageState, language::messages};
use serde::Serialize;
use serde_json::json;

static IS_ENABLED: AtomicBool = AtomicBool::new(false);

/// Switches from keys to words for the rest of the process.
pub fn enable() {
    IS_ENABLED.store(true, Ordering::Relaxed);
}

fn convert(raw: String, to_words: impl FnOnce() -> String) -> String {
    if IS_ENABLED.load(Ordering::Relaxed) { to_words() } else { raw }
}

/// Returns the word that the REST API has for a variant.
pub fn key(variant: impl Serialize) -> String {
    json!(variant).as_str().unwrap_or_default().to_owned()
}

/// Returns the message for a variant.
pub fn label<T: Copy + Serialize>(variant: T, message: fn(T) -> &'static str) -> String {
    convert(key(variant), || capitalize(message(variant)))
}

pub fn step_state(state: StepState) -> String {
    label(state, |state| match state {
        StepState::Waiting => (messages().bulk.state)(ItemState::Waiting),
        StepState::Running => job_message(JobState::Running),
        StepState::Done => job_message(JobState::Done),
        StepState::Failed => job_message(JobState::Failed),
        StepState::Skipped => "skipped",
    })
}

pub fn job_state(state: JobState) -> String {
    label(state, job_message)
}

/// Labels a backup that is done, but lacks something.
pub fn incomplete() -> String {
    convert("incomplete".into(), || messages().backups.incomplete.into())
}

pub fn usage_state(state: UsageState) -> String {
    convert(key(state), || match state {
        UsageState::Exists => "Exists".into(),
        UsageState::Reserved => messages().team.reserved.into(),
        UsageState::KeptVolumes => messages().team.kept_volumes.into(),
    })
}

/// Formats a past time as `5 min ago`.
pub fn ago(at: Time) -> String {
    convert(at.to_string(), || format_age(at.into(), Clock.now()))
}

fn job_message(state: JobState) -> &'static str {
    let text = messages();
    match state {
        JobState::Running => (text.bulk.state)(ItemState::Running),
        JobState::Done => (text.audit.result)(AuditResult::Done),
        JobState::Failed => (text.bulk.state)(ItemState::Failed),
    }
}

fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

fn format_age(at: Timestamp, now: Timestamp) -> String {
    (messages().time.ago)(Span::between(at, now))
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::health::Health;

    use super::*;

    #[test]
    fn key_is_the_released_word() {
        assert_eq!(key(Health::Healthy), "serves");
        assert_eq!(key(UsageState::KeptVolumes), "kept_volumes");
    }

    #[test]
    fn label_begins_with_a_capital() {
        for (text, expected) in [("skipped", "Skipped"), ("Healthy", "Healthy"), ("", "")] {
            assert_eq!(capitalize(text), expected);
        }
    }

    #[test]
    fn age_tolerates_clock_skew() {
        let now = Timestamp::from_ms(310_000);
        for (at_ms, expected) in [(0, "5 min ago"), (360_000, "now")] {
            assert_eq!(format_age(Timestamp::from_ms(at_ms), now), expected);
        }
    }
}
