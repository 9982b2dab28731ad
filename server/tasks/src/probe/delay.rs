//! Warns about polls that start late. Such delays don't count against members, so they must show in the log.

use std::time::Duration;

use tokio::time::Instant;

/// The minimum time between warnings.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

/// Decides when a delay is worth a warning.
pub struct DelayMonitor {
    threshold: Duration,
    warned_at: Option<Instant>,
}

impl DelayMonitor {
    /// Creates a monitor for the given poll interval.
    pub fn new(interval: Duration) -> Self {
        Self { threshold: (interval * 4).max(Duration::from_secs(5)), warned_at: None }
    }

    /// Returns whether to warn about this delay, and records the time if so.
    pub fn should_warn(&mut self, delay: Duration, now: Instant) -> bool {
        let should_warn = delay > self.threshold && self.warned_at.is_none_or(|at| at + WARNING_INTERVAL <= now);
        if should_warn {
            self.warned_at = Some(now);
        }
        should_warn
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_delay_warns_once_per_five_minutes() {
        let mut delays = DelayMonitor::new(Duration::from_secs(2));
        let start = Instant::now();
        let seconds = Duration::from_secs;
        let warnings =
            [(0, 8), (1, 9), (2, 20), (300, 9), (301, 9)].map(|(at, delay)| delays.should_warn(seconds(delay), start + seconds(at)));
        assert_eq!(warnings, [false, true, false, false, true]);
    }
}
