//! Statistics of a run, and the table printed at its end.

use std::{
    collections::BTreeMap,
    fmt::{self, Display, Formatter},
    sync::Mutex,
    time::Duration,
};

use crate::story::held;

#[derive(Default)]
pub struct Tally(Mutex<Counts>);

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
    pub moments: u32,
    known_losses: usize,
}

/// Replaces each number with `N`, so that messages that differ only in numbers are grouped.
pub fn kind_of(says: &str) -> String {
    let mut kind = String::new();
    for sign in says.chars().map(|sign| if sign.is_ascii_digit() { 'N' } else { sign }) {
        if sign != 'N' || !kind.ends_with('N') {
            kind.push(sign);
        }
    }
    kind
}

impl Tally {
    pub fn operation(&self, ensemble: &str, deed: &str, outcome: &str) {
        let mut counts = held(&self.0);
        counts.ended += 1;
        *counts.operations.entry((ensemble.into(), deed.into(), outcome.into())).or_default() += 1;
    }

    pub fn blocked(&self, ensemble: &str, deed: &str, by: &str) {
        *held(&self.0).blocked.entry((ensemble.into(), deed.into(), kind_of(by))).or_default() += 1;
    }

    pub fn fault(&self, kind: &str) {
        *held(&self.0).faults.entry(kind.into()).or_default() += 1;
    }

    /// Counts a killed replica.
    pub fn kill(&self) {
        held(&self.0).kills += 1;
    }

    /// Counts a member that was removed just as another went down, too soon for Menagerie to know.
    pub fn moment(&self) {
        held(&self.0).moments += 1;
    }

    /// Counts writes lost by a ZooKeeper release that the plan warned about.
    pub fn known_loss(&self, writes: usize) {
        held(&self.0).known_losses += writes;
    }

    pub fn writes(&self, accepted: u64) {
        held(&self.0).writes += accepted;
    }

    pub fn stall(&self, step: &str, stall: Duration, disturbed: bool) {
        let mut counts = held(&self.0);
        let longest = counts.stalls.entry(step.into()).or_default();
        longest[1] = longest[1].max(stall);
        if !disturbed {
            longest[0] = longest[0].max(stall);
        }
    }

    pub fn counts(&self) -> Counts {
        held(&self.0).clone()
    }
}

impl Display for Counts {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        writeln!(f, "\nOperations: {} ended, {} writes accepted", self.ended, self.writes)?;
        for ((ensemble, deed, outcome), count) in &self.operations {
            writeln!(f, "  {ensemble:<9} {deed:<22} {outcome:<10} {count:>5}")?;
        }
        writeln!(f, "\nBlocked requests: {}", self.blocked.values().sum::<u32>())?;
        for ((ensemble, deed, by), count) in &self.blocked {
            writeln!(f, "  {ensemble:<9} {deed:<22} {count:>5}  {by}")?;
        }
        writeln!(f, "\nFaults: {}, including {} replica kills", self.faults.values().sum::<u32>(), self.kills)?;
        for (kind, count) in &self.faults {
            writeln!(f, "  {kind:<54} {count:>5}")?;
        }
        writeln!(f, "  members removed just as another went down {:>18}", self.moments)?;
        writeln!(f, "  writes lost by a release that plans warn about {:>13}", self.known_losses)?;
        writeln!(f, "\nLongest write stall by kind of step (without faults, and overall); steps without a stall are omitted:")?;
        for (step, [calm, all]) in self.stalls.iter().filter(|(_, [_, all])| !all.is_zero()) {
            writeln!(f, "  {:>6.1} s {:>6.1} s  {step}", calm.as_secs_f64(), all.as_secs_f64())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mask_numbers_groups_similar_messages() {
        assert_eq!(kind_of("Member 12 · zk-11"), kind_of("Member 3 · zk-2"));
        assert_ne!(kind_of("Member 1"), kind_of("Vote 1"));
    }
}
