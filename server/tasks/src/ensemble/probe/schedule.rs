//! Decides when each member is polled next. Pure, apart from the random jitter.
//!
//! # Invariants
//!
//! - No member is polled beyond its budget, however many polls are requested.
//! - Polls are postponed only while nothing changes and no user views the ensemble.

mod member;
mod slack;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use menagerie_core::{config::ProbeConfig, observed::ObservedEnsemble};
use menagerie_model::EnsembleName;
use tokio::time::Instant;

use super::poll::{Poll, Report};
use member::{MemberSchedule, running_pod};
use slack::Slack;

/// The poll schedule of all members.
pub struct PollSchedule {
    ensembles: HashMap<EnsembleName, EnsembleSchedule>,
    config: ProbeConfig,
    slack: Slack,
}

/// An ensemble as last observed, and its members' schedules by pod name.
struct EnsembleSchedule {
    observed: Arc<ObservedEnsemble>,
    members: HashMap<String, Box<MemberSchedule>>,
}

impl PollSchedule {
    pub fn new(config: &ProbeConfig) -> Self {
        Self { ensembles: HashMap::new(), config: config.clone(), slack: Slack::default() }
    }

    /// Updates the schedule from the observed ensembles. New and changed pods become due
    /// immediately, and removed ones are dropped.
    ///
    /// Skips ensembles that haven't been re-read, because this runs several times a second over
    /// thousands of members.
    pub fn update(
        &mut self,
        all: &[Arc<ObservedEnsemble>],
        poll_now: &HashSet<EnsembleName>,
        now: Instant,
    ) {
        for observed in all {
            let poll_now = poll_now.contains(&observed.name);
            match self.ensembles.get_mut(&observed.name) {
                Some(ensemble) if !poll_now && Arc::ptr_eq(&ensemble.observed, observed) => {}
                Some(ensemble) => ensemble.update(observed, poll_now, now),
                None => {
                    let mut ensemble =
                        EnsembleSchedule { observed: observed.clone(), members: HashMap::new() };
                    ensemble.update(observed, poll_now, now);
                    self.ensembles.insert(observed.name.clone(), ensemble);
                }
            }
        }
        if self.ensembles.len() > all.len() {
            let names: HashSet<&EnsembleName> = all.iter().map(|observed| &observed.name).collect();
            self.ensembles.retain(|name, _| names.contains(name));
        }
        self.slack =
            Slack::for_fleet(&self.config, all.iter().map(|observed| observed.members.len()).sum());
    }

    /// Returns an ensemble to the usual poll intervals, because a user is viewing it.
    pub fn mark_viewed(&mut self, name: &EnsembleName, now: Instant) {
        if let Some(ensemble) = self.ensembles.get_mut(name) {
            ensemble.clear_slack(now);
        }
    }

    /// Returns the polls that are due, at most one per member.
    pub fn due(&mut self, now: Instant) -> Vec<Poll> {
        let burst_limit = now + self.config.request_gap() * ProbeConfig::BURST;
        let members =
            self.ensembles.values_mut().flat_map(|ensemble| ensemble.members.values_mut());
        members.filter_map(|schedule| schedule.take_due(now, burst_limit)).collect()
    }

    /// Records a finished poll. The next `srvr` is due after `interval`, or later if the poll was
    /// routine. A change in one member clears the slack of its whole ensemble.
    pub fn finish(&mut self, report: Report, interval: Duration, now: Instant) {
        let Poll { name, target, .. } = &report.poll;
        let Some(ensemble) = self.ensembles.get_mut(name) else { return };
        if !report.was_routine {
            ensemble.clear_slack(now);
        }
        let Some(schedule) = ensemble.members.get_mut(&target.pod) else { return };
        schedule.charge(report.requests, self.config.request_gap(), now);
        let slack = Slack { srvr: jittered(self.slack.srvr), mntr: self.slack.mntr };
        schedule.finish(
            report,
            jittered(interval),
            jittered(Duration::from_millis(self.config.mntr_interval_ms)),
            slack,
            now,
        );
    }
}

impl EnsembleSchedule {
    fn clear_slack(&mut self, now: Instant) {
        self.members.values_mut().for_each(|schedule| schedule.clear_slack(now));
    }

    fn update(&mut self, observed: &Arc<ObservedEnsemble>, poll_now: bool, now: Instant) {
        // Every object is re-read twice a minute, usually without changes.
        if poll_now
            || !self
                .observed
                .members
                .iter()
                .map(running_pod)
                .eq(observed.members.iter().map(running_pod))
        {
            self.clear_slack(now);
        }
        self.observed = observed.clone();
        self.members.retain(|pod, _| {
            observed
                .members
                .iter()
                .any(|member| member.pod == *pod && running_pod(member).is_some())
        });
        for (index, member) in observed.members.iter().enumerate() {
            let Some(facts) = running_pod(member) else { continue };
            match self.members.get_mut(&member.pod) {
                None => {
                    self.members.insert(
                        member.pod.clone(),
                        Box::new(MemberSchedule::new(observed, index, now)),
                    );
                }
                Some(schedule) => schedule.update(observed, index, facts, poll_now, now),
            }
        }
    }
}

/// Adds up to 10% of jitter either way, so that thousands of members don't respond in lockstep.
fn jittered(duration: Duration) -> Duration {
    duration.mul_f64(rand::random_range(0.9..1.1))
}

#[cfg(test)]
mod tests;
