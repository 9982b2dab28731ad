//! Spaces out the explorer's refreshes while they are slow or fail, so that open pages add little
//! to an overloaded ensemble.

const MAX_SKIPPED_TICKS: u32 = 7;

#[derive(Default)]
pub struct Backoff {
    is_running: bool,
    ticks_to_skip: u32,
    /// The ticks that were skipped for the last failure in a row.
    penalty: u32,
}

impl Backoff {
    /// Counts a tick of the timer, and returns whether a refresh is due.
    pub fn tick(&mut self) -> bool {
        let is_due = !self.is_running && self.ticks_to_skip == 0;
        self.ticks_to_skip = if self.is_running {
            self.ticks_to_skip + 2
        } else {
            self.ticks_to_skip.saturating_sub(1)
        };
        is_due
    }

    pub const fn start(&mut self) {
        self.is_running = true;
    }

    pub fn finish(&mut self, has_failed: bool) {
        self.is_running = false;
        self.penalty = if has_failed { (self.penalty * 2 + 1).min(MAX_SKIPPED_TICKS) } else { 0 };
        self.ticks_to_skip = self.ticks_to_skip.clamp(self.penalty, MAX_SKIPPED_TICKS);
    }

    /// Ends the pause, because another read has succeeded.
    pub const fn resume(&mut self) {
        self.ticks_to_skip = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_and_failed_refreshes_delay_the_next() {
        let mut backoff = Backoff::default();
        let refreshes = [
            (0, true, 1),
            (0, true, 3),
            (0, true, 7),
            (0, true, 7),
            (0, false, 0),
            (1, false, 2),
            (9, false, 7),
        ];
        for (ticks, has_failed, skipped) in refreshes {
            backoff.start();
            assert!((0..ticks).all(|_| !backoff.tick()));
            backoff.finish(has_failed);
            assert_eq!((0..99).position(|_| backoff.tick()), Some(skipped));
        }
    }
}
