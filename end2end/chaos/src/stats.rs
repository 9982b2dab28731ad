//! Statistics of a run, and the table printed at its end.

use std::{
    collections::BTreeMap,
    fmt,
    fmt::{Display, Formatter},
    time::Duration,
};

use parking_lot::Mutex;

#[derive(Default)]
pub struct Stats(Mutex<Counts>);

#[derive(Clone, Default)]
pub struct Counts {
    /// Finished operations by ensemble, action and outcome.
    operations: BTreeMap<(String, String, String), u32>,
    /// Blocked requests by ensemble, action and reason.
    blocked: BTreeMap<(String, String, String), u32>,
    faults: BTreeMap<String, u32>,
    /// The longest write stall for each kind of step: without an active fault, and overall.
    stalls: BTreeMap<String, [Duration; 2]>,
    pub kills: u32,
    pub ended: u32,
    pub writes: u64,
    pub races: u32,
    known_losses: usize,
}

/// Replaces each number with `N`, so that messages that differ only in numbers are grouped.
pub fn mask_numbers(message: &str) -> String {
    let mut masked = String::new();
    for c in message.chars().map(|c| if c.is_ascii_digit() { 'N' } else { c }) {
        if c != 'N' || !masked.ends_with('N') {
            masked.push(c);
        }
    }
    masked
}

impl Stats {
    pub fn record_operation(&self, ensemble: &str, action: &str, outcome: &str) {
        let mut counts = self.0.lock();
        counts.ended += 1;
        *counts.operations.entry((ensemble.into(), action.into(), outcome.into())).or_default() +=
            1;
    }

    pub fn record_blocked(&self, ensemble: &str, action: &str, reason: &str) {
        *self
            .0
            .lock()
            .blocked
            .entry((ensemble.into(), action.into(), mask_numbers(reason)))
            .or_default() += 1;
    }

    pub fn record_fault(&self, kind: &str) {
        *self.0.lock().faults.entry(kind.into()).or_default() += 1;
    }

    /// Counts a killed replica.
    pub fn record_kill(&self) {
        self.0.lock().kills += 1;
    }

    /// Counts a member that was removed just as another went down, too soon for Menagerie to know.
    pub fn record_race(&self) {
        self.0.lock().races += 1;
    }

    /// Counts writes lost by a ZooKeeper release that the plan warned about.
    pub fn record_known_loss(&self, writes: usize) {
        self.0.lock().known_losses += writes;
    }

    pub fn record_writes(&self, accepted: u64) {
        self.0.lock().writes += accepted;
    }

    pub fn record_stall(&self, step: &str, stall: Duration, had_fault: bool) {
        let mut counts = self.0.lock();
        let longest = counts.stalls.entry(step.into()).or_default();
        longest[1] = longest[1].max(stall);
        if !had_fault {
            longest[0] = longest[0].max(stall);
        }
    }

    pub fn counts(&self) -> Counts {
        self.0.lock().clone()
    }
}

impl Display for Counts {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        writeln!(f, "\nOperations: {} ended, {} writes accepted", self.ended, self.writes)?;
        for ((ensemble, action, outcome), count) in &self.operations {
            writeln!(f, "  {ensemble:<9} {action:<22} {outcome:<10} {count:>5}")?;
        }
        writeln!(f, "\nBlocked requests: {}", self.blocked.values().sum::<u32>())?;
        for ((ensemble, action, reason), count) in &self.blocked {
            writeln!(f, "  {ensemble:<9} {action:<22} {count:>5}  {reason}")?;
        }
        writeln!(
            f,
            "\nFaults: {}, including {} replica kills",
            self.faults.values().sum::<u32>(),
            self.kills
        )?;
        for (kind, count) in &self.faults {
            writeln!(f, "  {kind:<54} {count:>5}")?;
        }
        writeln!(f, "  members removed just as another went down {:>18}", self.races)?;
        writeln!(f, "  writes lost by a release that plans warn about {:>13}", self.known_losses)?;
        writeln!(
            f,
            "\nLongest write stall by kind of step (without faults, and overall); steps without a \
             stall are omitted:"
        )?;
        for (step, [without_faults, overall]) in
            self.stalls.iter().filter(|(_, [_, overall])| !overall.is_zero())
        {
            writeln!(
                f,
                "  {:>6.1} s {:>6.1} s  {step}",
                without_faults.as_secs_f64(),
                overall.as_secs_f64()
            )?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mask_numbers_groups_similar_messages() {
        assert_eq!(mask_numbers("Member 12 · zk-11"), mask_numbers("Member 3 · zk-2"));
        assert_ne!(mask_numbers("Member 1"), mask_numbers("Vote 1"));
    }
}
