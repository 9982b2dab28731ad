//! Mutual exclusion between faults and quiet periods.
//!
//! To find out whether something is stuck, a task waits for all active faults to end and keeps new
//! ones from starting.

use parking_lot::Mutex;
use tokio::sync::watch;

use crate::clock::Timestamp;

pub struct FaultGate {
    quiet_requests: watch::Sender<u32>,
    active_faults: watch::Sender<u32>,
    history: History,
}

/// The start and end of each past fault.
type History = Mutex<Vec<(Timestamp, Timestamp)>>;

/// A guard that ends its fault or quiet period when dropped.
pub struct GateGuard<'a> {
    count: &'a watch::Sender<u32>,
    /// For a fault, the history to record it in and its start time.
    fault: Option<(&'a History, Timestamp)>,
}

impl Drop for GateGuard<'_> {
    fn drop(&mut self) {
        if let Some((history, started)) = self.fault {
            history.lock().push((started, Timestamp::now()));
        }
        self.count.send_modify(|count| *count = count.saturating_sub(1));
    }
}

impl Default for FaultGate {
    fn default() -> Self {
        Self {
            quiet_requests: watch::Sender::new(0),
            active_faults: watch::Sender::new(0),
            history: Mutex::default(),
        }
    }
}

impl FaultGate {
    /// Waits until no task wants a quiet period, then marks a fault as active.
    pub async fn begin_fault(&self) -> GateGuard<'_> {
        loop {
            wait_for_zero(&self.quiet_requests).await;
            let mut guard = enter(&self.active_faults);
            if *self.quiet_requests.borrow() == 0 {
                guard.fault = Some((&self.history, Timestamp::now()));
                return guard;
            }
        }
    }

    /// Blocks new faults and waits for the active ones to end.
    pub async fn pause_faults(&self) -> GateGuard<'_> {
        let guard = enter(&self.quiet_requests);
        wait_for_zero(&self.active_faults).await;
        guard
    }

    /// Returns whether a fault overlapped this interval or is active now.
    pub fn had_fault(&self, from: Timestamp, to: Timestamp) -> bool {
        *self.active_faults.borrow() > 0
            || self.history.lock().iter().any(|(started, ended)| *started < to && *ended > from)
    }
}

fn enter(count: &watch::Sender<u32>) -> GateGuard<'_> {
    count.send_modify(|count| *count += 1);
    GateGuard { count, fault: None }
}

async fn wait_for_zero(count: &watch::Sender<u32>) {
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
        let gate = FaultGate::default();
        let limit = Duration::from_millis(20);
        let fault = gate.begin_fault().await;
        assert!(timeout(limit, gate.pause_faults()).await.is_err());
        drop(fault);
        let quiet = timeout(limit, gate.pause_faults()).await.unwrap();
        assert!(timeout(limit, gate.begin_fault()).await.is_err());
        drop(quiet);
        assert!(timeout(limit, gate.begin_fault()).await.is_ok());
    }
}
