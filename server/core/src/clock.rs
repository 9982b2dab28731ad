//! The only module that reads the wall clock.

use menagerie_model::Timestamp;
use time::OffsetDateTime;

/// The wall clock, for handlers and tasks. Domain logic takes a [`Timestamp`] parameter instead.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clock;

impl Clock {
    /// Returns the current time.
    #[expect(clippy::disallowed_methods, reason = "the only place that reads the wall clock")]
    pub fn now(self) -> Timestamp {
        Timestamp::from(OffsetDateTime::now_utc())
    }
}
