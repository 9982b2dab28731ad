//! The times of the REST API.

use std::fmt;

use menagerie_model::Timestamp;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A time that is written as RFC 3339 in UTC, to the second. A [`Timestamp`] is written as a
/// number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Time(Timestamp);

impl From<Timestamp> for Time {
    fn from(at: Timestamp) -> Self {
        Self(at)
    }
}

impl From<Time> for Timestamp {
    fn from(Time(at): Time) -> Self {
        at
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0.rfc3339())
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        time::serde::rfc3339::deserialize(deserializer).map(|at| Self(at.into()))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn time_is_written_to_the_second_and_read_back() {
        let written = json!(Time::from(Timestamp::from_ms(1_795_442_537_250)));
        assert_eq!(written, "2026-11-23T14:02:17Z");
        let read: Time = from_value(written).unwrap();
        assert_eq!(Timestamp::from(read).ms(), 1_795_442_537_000);
    }

    #[test]
    fn time_refuses_other_values() {
        for value in [json!("never"), json!("2026-11-23"), json!(1_795_442_537_250_i64)] {
            assert!(from_value::<Time>(value.clone()).is_err(), "{value}");
        }
    }
}
