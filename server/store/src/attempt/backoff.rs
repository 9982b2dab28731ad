//! The limits and exponential backoff for sign-in attempts, as pure functions.

use menagerie_model::Timestamp;

/// Wrong passwords for one name before the first wait.
pub const FREE_TRIES_BY_NAME: i32 = 5;
/// Wrong passwords from one origin before the first wait. It is higher because many users may share an address.
pub const FREE_TRIES_BY_ORIGIN: i32 = 20;
/// The first wait; each further wrong password doubles it.
const INITIAL_WAIT_MS: i64 = 30_000;
/// The cap on the wait, so that knowing an account's name isn't enough to lock it permanently.
const MAX_WAIT_MS: i64 = 15 * 60_000;
/// The time after the last failure at which the count resets.
pub(super) const RESET_AFTER_MS: i64 = 60 * 60_000;

/// Failures counted under one key.
#[derive(Clone, Copy, Debug)]
pub(super) struct FailureCount {
    pub failures: i32,
    pub last_at: Timestamp,
    pub is_audited: bool,
    pub free_tries: i32,
}

impl FailureCount {
    pub(super) fn reset_if_expired(self, now: Timestamp) -> Self {
        let is_expired = now.ms() - self.last_at.ms() > RESET_AFTER_MS;
        if is_expired { Self { failures: 0, is_audited: false, ..self } } else { self }
    }

    /// Returns the time left until the next attempt is allowed.
    pub(super) fn wait_ms(self, now: Timestamp) -> i64 {
        let excess = self.failures - self.free_tries;
        if excess < 0 {
            return 0;
        }
        let wait = INITIAL_WAIT_MS.saturating_mul(1 << excess.min(16)).min(MAX_WAIT_MS);
        (self.last_at.ms() + wait - now.ms()).clamp(0, MAX_WAIT_MS)
    }

    /// Counts one more attempt.
    pub(super) fn with_attempt(self, now: Timestamp) -> Self {
        Self { failures: self.failures.saturating_add(1), last_at: now, is_audited: false, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(failures: i32) -> FailureCount {
        FailureCount { failures, last_at: Timestamp::from_ms(1_000_000), is_audited: false, free_tries: FREE_TRIES_BY_NAME }
    }

    #[test]
    fn wait_doubles_up_to_the_cap() {
        let wait = |failures| count(failures).wait_ms(Timestamp::from_ms(1_000_000)) / 1000;
        assert_eq!([0, 4, 5, 6, 7, 9, 10, 500].map(wait), [0, 0, 30, 60, 120, 480, 900, 900]);
    }

    #[test]
    fn wait_ends_on_time() {
        assert_eq!(count(5).wait_ms(Timestamp::from_ms(1_029_999)), 1);
        assert_eq!(count(5).wait_ms(Timestamp::from_ms(1_030_000)), 0);
    }

    #[test]
    fn old_failures_expire() {
        assert_eq!(count(9).reset_if_expired(Timestamp::from_ms(1_000_000 + RESET_AFTER_MS + 1)).failures, 0);
        assert_eq!(count(9).reset_if_expired(Timestamp::from_ms(1_000_000 + RESET_AFTER_MS)).failures, 9);
    }
}
