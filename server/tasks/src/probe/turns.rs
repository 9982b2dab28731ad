//! Whose turn it is: when each member is asked next. Pure but for the dice of the jitter.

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

/// The turns of all members.
pub struct Turns {
    ensembles: HashMap<EnsembleName, Followed>,
    config: ProbeConfig,
    slack: Slack,
}

/// An ensemble as it was last followed, and its members' turns by pod.
struct Followed {
    observed: Arc<ObservedEnsemble>,
    turns: HashMap<String, Box<Turn>>,
}

impl Turns {
    /// No turns yet.
    pub fn new(config: &ProbeConfig) -> Self {
        Self { ensembles: HashMap::new(), config: config.clone(), slack: Slack::default() }
    }

    /// Takes in the objects as they are now: new pods and changed ones are asked at once, those that are gone are forgotten. Objects that
    /// were not read anew are passed over: this runs several times a second over thousands of members.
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

    /// Somebody looks at an ensemble: its members' next turns come at the usual time.
    pub fn attend(&mut self, name: &EnsembleName, now: Instant) {
        if let Some(known) = self.ensembles.get_mut(name) {
            known.tighten(now);
        }
    }

    /// The visits that are due, each member's at most once.
    pub fn due(&mut self, now: Instant) -> Vec<Visit> {
        let credit = now + self.config.request_gap() * ProbeConfig::BURST;
        let turns = self.ensembles.values_mut().flat_map(|known| known.turns.values_mut());
        turns.filter_map(|turn| turn.visit(now, credit)).collect()
    }

    /// A visit has ended; the next `srvr` comes after `pace`, or later if the visit was routine. News of one member ends the slack of all.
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
        // Every object is read anew twice a minute, mostly to no news.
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

/// A tenth more or less, so that thousands of members do not answer in step.
fn jittered(span: Duration) -> Duration {
    span.mul_f64(rand::random_range(0.9..1.1))
}

#[cfg(test)]
mod tests;
