//! Mutual exclusion between faults and quiet periods.
//!
//! To find out whether something is stuck, a task waits for all active faults to end and keeps new ones from starting.

use std::sync::Mutex;

use tokio::sync::watch;

use crate::{clock::At, story::held};

pub struct Calm {
    wanted: watch::Sender<u32>,
    faults: watch::Sender<u32>,
    past: Past,
}

/// The start and end of each past fault.
type Past = Mutex<Vec<(At, At)>>;

/// A guard that ends its fault or quiet period when dropped.
pub struct Turn<'a> {
    count: &'a watch::Sender<u32>,
    /// For a fault, the history to record it in and its start time.
    fault: Option<(&'a Past, At)>,
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        if let Some((past, began)) = self.fault {
            held(past).push((began, At::now()));
        }
        self.count.send_modify(|count| *count = count.saturating_sub(1));
    }
}

impl Default for Calm {
    fn default() -> Self {
        Self { wanted: watch::Sender::new(0), faults: watch::Sender::new(0), past: Mutex::default() }
    }
}

impl Calm {
    /// Waits until no task wants a quiet period, then marks a fault as active.
    pub async fn fault(&self) -> Turn<'_> {
        loop {
            none(&self.wanted).await;
            let mut turn = begin(&self.faults);
            if *self.wanted.borrow() == 0 {
                turn.fault = Some((&self.past, At::now()));
                return turn;
            }
        }
    }

    /// Blocks new faults and waits for the active ones to end.
    pub async fn quiet(&self) -> Turn<'_> {
        let turn = begin(&self.wanted);
        none(&self.faults).await;
        turn
    }

    /// Returns whether a fault overlapped this interval or is active now.
    pub fn disturbed(&self, from: At, to: At) -> bool {
        *self.faults.borrow() > 0 || held(&self.past).iter().any(|(began, ended)| *began < to && *ended > from)
    }
}

fn begin(count: &watch::Sender<u32>) -> Turn<'_> {
    count.send_modify(|count| *count += 1);
    Turn { count, fault: None }
}

async fn none(count: &watch::Sender<u32>) {
    // The sender is borrowed here, so the channel can't close.
    drop(count.subscribe().wait_for(|count| *count == 0).await);
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::time::timeout;

    use super::*;

    #[tokio::test]
    async fn faults_and_quiet_periods_exclude_each_other() {
        let (calm, soon) = (Calm::default(), Duration::from_millis(20));
        let fault = calm.fault().await;
        assert!(timeout(soon, calm.quiet()).await.is_err());
        drop(fault);
        let quiet = timeout(soon, calm.quiet()).await.unwrap();
        assert!(timeout(soon, calm.fault()).await.is_err());
        drop(quiet);
        assert!(timeout(soon, calm.fault()).await.is_ok());
    }
}
