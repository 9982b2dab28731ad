//! Decides when each member is polled next. Pure, apart from the random jitter.

mod slack;
mod turn;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use menagerie_core::{config::ProbeConfig, observed::ObservedEnsemble};
use menagerie_model::EnsembleName;
use slack::Slack;
use tokio::time::Instant;
use turn::{Turn, askable};

use super::visit::{Report, Visit};

/// The poll schedule of all members.
pub struct Turns {
    ensembles: HashMap<EnsembleName, Followed>,
    config: ProbeConfig,
    slack: Slack,
}

/// An ensemble as last observed, and its members' schedules by pod name.
struct Followed {
    observed: Arc<ObservedEnsemble>,
    turns: HashMap<String, Box<Turn>>,
}

impl Turns {
    pub fn new(config: &ProbeConfig) -> Self {
        Self { ensembles: HashMap::new(), config: config.clone(), slack: Slack::default() }
    }

    /// Updates the schedule from the observed ensembles. New and changed pods become due immediately, and removed ones are dropped.
    ///
    /// Skips ensembles that haven't been re-read, because this runs several times a second over thousands of members.
    pub fn follow(&mut self, all: &[Arc<ObservedEnsemble>], hurried: &HashSet<EnsembleName>, now: Instant) {
        for observed in all {
            let hurried = hurried.contains(&observed.name);
            match self.ensembles.get_mut(&observed.name) {
                Some(known) if !hurried && Arc::ptr_eq(&known.observed, observed) => {}
                Some(known) => known.follow(observed, hurried, now),
                None => {
                    let mut known = Followed { observed: observed.clone(), turns: HashMap::new() };
                    known.follow(observed, hurried, now);
                    self.ensembles.insert(observed.name.clone(), known);
                }
            }
        }
        if self.ensembles.len() > all.len() {
            let names: HashSet<&EnsembleName> = all.iter().map(|observed| &observed.name).collect();
            self.ensembles.retain(|name, _| names.contains(name));
        }
        self.slack = Slack::of(&self.config, all.iter().map(|observed| observed.members.len()).sum());
    }

    /// Returns an ensemble to the usual poll intervals, because a user is viewing it.
    pub fn attend(&mut self, name: &EnsembleName, now: Instant) {
        if let Some(known) = self.ensembles.get_mut(name) {
            known.tighten(now);
        }
    }

    /// Returns the polls that are due, at most one per member.
    pub fn due(&mut self, now: Instant) -> Vec<Visit> {
        let credit = now + self.config.request_gap() * ProbeConfig::BURST;
        let turns = self.ensembles.values_mut().flat_map(|known| known.turns.values_mut());
        turns.filter_map(|turn| turn.visit(now, credit)).collect()
    }

    /// Records a finished poll. The next `srvr` is due after `interval`, or later if the poll was routine. A change in one member clears
    /// the slack of its whole ensemble.
    pub fn finish(&mut self, report: Report, pace: Duration, now: Instant) {
        let Visit { name, place, .. } = &report.visit;
        let Some(known) = self.ensembles.get_mut(name) else { return };
        if !report.was_routine {
            known.tighten(now);
        }
        let Some(turn) = known.turns.get_mut(&place.pod) else { return };
        turn.charge(report.requests, self.config.request_gap(), now);
        let slack = Slack { srvr: jittered(self.slack.srvr), mntr: self.slack.mntr };
        turn.finish(report, jittered(pace), jittered(Duration::from_millis(self.config.mntr_interval_ms)), slack, now);
    }
}

impl Followed {
    fn tighten(&mut self, now: Instant) {
        self.turns.values_mut().for_each(|turn| turn.tighten(now));
    }

    fn follow(&mut self, observed: &Arc<ObservedEnsemble>, hurried: bool, now: Instant) {
        // Every object is re-read twice a minute, usually without changes.
        if hurried || !self.observed.members.iter().map(askable).eq(observed.members.iter().map(askable)) {
            self.tighten(now);
        }
        self.observed = observed.clone();
        self.turns.retain(|pod, _| observed.members.iter().any(|member| member.pod == *pod && askable(member).is_some()));
        for (index, member) in observed.members.iter().enumerate() {
            let Some(facts) = askable(member) else { continue };
            match self.turns.get_mut(&member.pod) {
                None => {
                    self.turns.insert(member.pod.clone(), Box::new(Turn::new(observed, index, facts, now)));
                }
                Some(turn) => turn.follow(observed, index, facts, hurried, now),
            }
        }
    }
}

/// Adds up to 10% of jitter either way, so that thousands of members don't respond in lockstep.
fn jittered(span: Duration) -> Duration {
    span.mul_f64(rand::random_range(0.9..1.1))
}

#[cfg(test)]
mod tests;
