//! Faults and quiet take turns: whoever wants to know whether something hangs waits first until every fault has ended, and no other begins meanwhile.

use std::sync::Mutex;

use tokio::sync::watch;

use crate::{clock::At, story::held};

pub struct Calm {
    wanted: watch::Sender<u32>,
    faults: watch::Sender<u32>,
    /// When each fault was.
    past: Past,
}

/// From when to when each fault was.
type Past = Mutex<Vec<(At, At)>>;

/// Ends what it stands for when dropped.
pub struct Turn<'a> {
    count: &'a watch::Sender<u32>,
    /// Of a fault: where to remember it, and since when it is.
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
    /// A fault, as soon as nobody wants quiet.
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

    /// Quiet, as soon as every fault has ended.
    pub async fn quiet(&self) -> Turn<'_> {
        let turn = begin(&self.wanted);
        none(&self.faults).await;
        turn
    }

    /// Whether a fault was under way in that time.
    pub fn disturbed(&self, from: At, to: At) -> bool {
        *self.faults.borrow() > 0 || held(&self.past).iter().any(|(began, ended)| *began < to && *ended > from)
    }
}

fn begin(count: &watch::Sender<u32>) -> Turn<'_> {
    count.send_modify(|count| *count += 1);
    Turn { count, fault: None }
}

async fn none(count: &watch::Sender<u32>) {
    // The sender is here, so the channel is open.
    drop(count.subscribe().wait_for(|count| *count == 0).await);
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::time::timeout;

    use super::*;

    #[tokio::test]
    async fn quiet_waits_for_faults_and_no_other_begins_before_it_ends() {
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
