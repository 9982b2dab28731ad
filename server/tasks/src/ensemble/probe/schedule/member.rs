//! The poll schedule of one member.

use std::{sync::Arc, time::Duration};

use menagerie_core::observed::{Mode, ObservedEnsemble, ObservedMember};
use menagerie_kubernetes::PodPort;
use menagerie_model::{
    Uid,
    ensemble::{driver::ScalingMethod, member::PodFacts},
};
use tokio::time::Instant;

use super::slack::Slack;
use crate::ensemble::probe::{
    keep_alive::IdleConnection,
    poll::{Poll, Report},
};

/// The time after which a poll that hasn't reported is considered lost.
const POLL_LOST_AFTER: Duration = Duration::from_secs(60);
/// How many times to request the configuration of a member that doesn't report it.
const MAX_CONF_ATTEMPTS: u8 = 5;
/// Each costly `mntr` in a row doubles its interval, up to this multiple.
const MAX_MNTR_FACTOR: u32 = 16;

/// The state that determines when a member is polled next.
pub struct MemberSchedule {
    observed: Arc<ObservedEnsemble>,
    index: usize,
    /// The mode in the last response. A role change makes `mntr` due immediately.
    mode: Option<Mode>,
    srvr_at: Instant,
    mntr_at: Instant,
    /// The multiple of the configured interval after which `mntr` is due.
    mntr_factor: u32,
    /// The extra delay for both commands, until something changes.
    slack: Slack,
    busy_since: Option<Instant>,
    needs_repoll: bool,
    conf_attempts_left: u8,
    /// The time up to which past requests have used the member's request budget.
    budget_used_until: Instant,
    connection: Option<IdleConnection>,
}

/// Returns the facts of the member's pod if it is running, and so can be polled.
pub fn running_pod(member: &ObservedMember) -> Option<&PodFacts> {
    member.facts.as_deref().filter(|facts| facts.phase == "Running")
}

impl MemberSchedule {
    /// Creates a schedule whose first poll is due immediately.
    pub fn new(observed: &Arc<ObservedEnsemble>, index: usize, now: Instant) -> Self {
        Self {
            observed: observed.clone(),
            index,
            mode: None,
            srvr_at: now,
            mntr_at: now,
            mntr_factor: 1,
            slack: Slack::default(),
            busy_since: None,
            needs_repoll: false,
            conf_attempts_left: MAX_CONF_ATTEMPTS,
            budget_used_until: now,
            connection: None,
        }
    }

    /// Updates the schedule from the observed ensemble. A changed pod is polled immediately, or
    /// right after a poll that is in progress.
    pub fn update(
        &mut self,
        observed: &Arc<ObservedEnsemble>,
        index: usize,
        facts: &PodFacts,
        poll_now: bool,
        now: Instant,
    ) {
        if !self.is_same_container(&facts.uid, facts.restarts) {
            self.connection = None;
            self.conf_attempts_left = MAX_CONF_ATTEMPTS;
        }
        if poll_now || self.facts() != Some(facts) {
            self.srvr_at = now;
            self.needs_repoll = self.busy_since.is_some();
        }
        if poll_now {
            self.mntr_at = now;
        }
        self.observed = observed.clone();
        self.index = index;
    }

    fn facts(&self) -> Option<&PodFacts> {
        self.observed.members.get(self.index)?.facts.as_deref()
    }

    fn is_same_container(&self, pod_uid: &Uid, restarts: u32) -> bool {
        self.facts().is_some_and(|facts| facts.uid == *pod_uid && facts.restarts == restarts)
    }

    /// Makes the next commands due at their usual times, or now if those have passed.
    pub fn clear_slack(&mut self, now: Instant) {
        // A poll that was postponed on purpose doesn't count as late.
        self.srvr_at = now.clamp(self.srvr_at, self.srvr_at + self.slack.srvr);
        self.slack = Slack::default();
    }

    /// Charges the request budget one `gap` per request.
    pub fn charge(&mut self, requests: u32, gap: Duration, now: Instant) {
        self.budget_used_until = self.budget_used_until.max(now) + gap * requests;
    }

    /// Records a finished poll, and schedules the next commands after the given delays.
    pub fn finish(
        &mut self,
        report: Report,
        srvr_after: Duration,
        mntr_after: Duration,
        slack: Slack,
        now: Instant,
    ) {
        self.busy_since = None;
        // Only a ready pod's response stays valid for more than four intervals.
        let allows_slack = report.was_routine
            && self.facts().is_some_and(|facts| facts.ready)
            && !self.needs_repoll;
        let poll = report.poll;
        if self.is_same_container(&poll.uid, poll.restarts) {
            self.connection = poll.connection;
            self.conf_attempts_left = if report.has_conf {
                0
            } else {
                self.conf_attempts_left.saturating_sub(poll.conf.into())
            };
        }
        if poll.srvr {
            // It takes a second poll to tell a member that is down from one that was busy.
            let has_just_stopped = self.mode.is_some() && report.mode.is_none();
            self.srvr_at = now + if has_just_stopped { srvr_after / 4 } else { srvr_after };
            if report.mode.is_some() && report.mode != self.mode {
                self.mntr_at = now;
            }
            // Outside Kubernetes, nothing else shows that the server may have restarted with other
            // settings.
            if has_just_stopped && self.observed.addresses.is_some() {
                self.conf_attempts_left = MAX_CONF_ATTEMPTS;
            }
            self.mode = report.mode;
            self.slack = if allows_slack { slack } else { Slack::default() };
        }
        if poll.mntr {
            self.mntr_factor =
                if report.was_mntr_costly { MAX_MNTR_FACTOR.min(2 * self.mntr_factor) } else { 1 };
            self.mntr_at = now + mntr_after * self.mntr_factor;
        }
        if std::mem::take(&mut self.needs_repoll) {
            self.srvr_at = now;
            self.mntr_at = now;
        }
    }

    /// Returns the due poll, if any. None is due while another is running, or while the budget is
    /// used beyond `burst_limit`.
    pub fn take_due(&mut self, now: Instant, burst_limit: Instant) -> Option<Poll> {
        if self.budget_used_until > burst_limit
            || self.busy_since.is_some_and(|since| since + POLL_LOST_AFTER > now)
        {
            return None;
        }
        let srvr_at = self.srvr_at + self.slack.srvr;
        let srvr = srvr_at <= now;
        // A member that doesn't respond to `srvr` won't respond to `mntr` either.
        let mntr = self.mntr_at + self.slack.mntr <= now && self.mode.is_some();
        // With slack, `mntr` waits for the next `srvr` and shares its poll.
        let mntr = mntr && (srvr || self.slack == Slack::default());
        if !(srvr || mntr) {
            return None;
        }
        self.busy_since = Some(now);
        let member = self.observed.members.get(self.index)?;
        let facts = member.facts.as_deref()?;
        Some(Poll {
            name: self.observed.name.clone(),
            uid: facts.uid.clone(),
            restarts: facts.restarts,
            is_leader: matches!(self.mode, Some(Mode::Leader | Mode::Standalone)),
            target: PodPort {
                namespace: self.observed.name.namespace.clone(),
                pod: member.pod.clone(),
                ip: facts.ip.clone(),
                port: self.observed.client_port_of(&member.pod),
            },
            admin_port: self.observed.admin_port,
            logs_commands: self.observed.scaling != ScalingMethod::Menagerie,
            srvr,
            mntr,
            due_at: if srvr { srvr_at } else { now },
            slack: self.slack.srvr,
            conf: mntr && self.conf_attempts_left > 0,
            connection: self.connection.take(),
        })
    }
}
