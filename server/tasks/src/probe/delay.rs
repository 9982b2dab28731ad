//! Warns about polls that start late. Such delays don't count against members, so they must show in the log.

use std::time::Duration;

use tokio::time::Instant;

/// The minimum time between warnings.
const AGAIN: Duration = Duration::from_secs(300);

/// Decides when a delay is worth a warning.
pub struct Delays {
    tolerated: Duration,
    warned_at: Option<Instant>,
}

impl Delays {
    /// Creates a monitor for the given poll interval.
    pub fn new(interval: Duration) -> Self {
        Self { tolerated: (interval * 4).max(Duration::from_secs(5)), warned_at: None }
    }

    /// Returns whether to warn about this delay, and records the time if so.
    pub fn is_news(&mut self, delay: Duration, now: Instant) -> bool {
        let is_news = delay > self.tolerated && self.warned_at.is_none_or(|at| at + AGAIN <= now);
        if is_news {
            self.warned_at = Some(now);
        }
        is_news
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_delay_warns_once_per_five_minutes() {
        let (mut delays, began, seconds) = (Delays::new(Duration::from_secs(2)), Instant::now(), Duration::from_secs);
        let told = [(0, 8), (1, 9), (2, 20), (300, 9), (301, 9)].map(|(at, delay)| delays.is_news(seconds(delay), began + seconds(at)));
        assert_eq!(told, [false, true, false, false, true]);
    }
}
