//! One member's turn.

use std::{sync::Arc, time::Duration};

use menagerie_core::observed::{Mode, ObservedEnsemble, ObservedMember};
use menagerie_kubernetes::Place;
use menagerie_model::ensemble::{driver::Layout, member::PodFacts};
use tokio::time::Instant;

use super::slack::Slack;
use crate::probe::{
    kept::Kept,
    visit::{Report, Visit},
};

/// A visit that did not report back by then is taken for lost.
const LOST: Duration = Duration::from_secs(60);
/// A member that does not tell what it runs with is left alone after so many times.
const CONF_TRIES: u8 = 5;

/// When a member is asked next.
pub struct Turn {
    observed: Arc<ObservedEnsemble>,
    index: usize,
    facts: PodFacts,
    /// The mode of the last answer: a member that took another role is asked for the rest at once.
    mode: Option<Mode>,
    srvr_at: Instant,
    mntr_at: Instant,
    /// Both questions wait so much longer, until anything happens.
    slack: Slack,
    busy_since: Option<Instant>,
    again: bool,
    conf_tries: u8,
    /// When all that was asked is paid for.
    paid_at: Instant,
    kept: Option<Kept>,
}

/// The pod's facts, where there is a running pod to ask.
pub fn askable(member: &ObservedMember) -> Option<&PodFacts> {
    member.facts.as_ref().filter(|facts| facts.phase == "Running")
}

impl Turn {
    /// A member that nobody asked yet.
    pub fn new(observed: &Arc<ObservedEnsemble>, index: usize, facts: &PodFacts, now: Instant) -> Self {
        let (observed, facts) = (observed.clone(), facts.clone());
        Self {
            observed,
            index,
            facts,
            mode: None,
            srvr_at: now,
            mntr_at: now,
            slack: Slack::default(),
            busy_since: None,
            again: false,
            conf_tries: CONF_TRIES,
            paid_at: now,
            kept: None,
        }
    }

    /// Takes in the objects as they are now. A pod that changed is asked at once, or once more when a visit is under way.
    pub fn follow(&mut self, observed: &Arc<ObservedEnsemble>, index: usize, facts: &PodFacts, hurried: bool, now: Instant) {
        if (&self.facts.uid, self.facts.restarts) != (&facts.uid, facts.restarts) {
            (self.kept, self.conf_tries) = (None, CONF_TRIES);
        }
        if hurried || self.facts != *facts {
            self.facts.clone_from(facts);
            self.srvr_at = now;
            self.again = self.busy_since.is_some();
        }
        if hurried {
            self.mntr_at = now;
        }
        self.observed = observed.clone();
        self.index = index;
    }

    /// The next questions come at their usual times, or now if those have passed.
    pub fn tighten(&mut self, now: Instant) {
        // What was put off on purpose is not late.
        self.srvr_at = now.clamp(self.srvr_at, self.srvr_at + self.slack.srvr);
        self.slack = Slack::default();
    }

    /// Each request uses up a gap.
    pub fn charge(&mut self, requests: u32, gap: Duration, now: Instant) {
        self.paid_at = self.paid_at.max(now) + gap * requests;
    }

    /// A visit has ended; the next questions come after these times.
    pub fn finish(&mut self, report: Report, srvr_after: Duration, mntr_after: Duration, slack: Slack, now: Instant) {
        self.busy_since = None;
        // Only a ready pod's answer stands for longer than four intervals.
        let may_wait = report.was_routine && self.facts.ready && !self.again;
        let visit = report.visit;
        if (&visit.uid, visit.restarts) == (&self.facts.uid, self.facts.restarts) {
            self.kept = visit.kept;
            self.conf_tries = if report.told_conf { 0 } else { self.conf_tries.saturating_sub(visit.conf.into()) };
        }
        if visit.srvr {
            // It takes a second question to tell a member that is gone from one that was busy.
            let has_just_ceased = self.mode.is_some() && report.mode.is_none();
            self.srvr_at = now + if has_just_ceased { srvr_after / 4 } else { srvr_after };
            if report.mode.is_some() && report.mode != self.mode {
                self.mntr_at = now;
            }
            self.mode = report.mode;
            self.slack = if may_wait { slack } else { Slack::default() };
        }
        if visit.mntr {
            self.mntr_at = now + mntr_after;
        }
        if std::mem::take(&mut self.again) {
            (self.srvr_at, self.mntr_at) = (now, now);
        }
    }

    /// The visit that is due, if any. A member is visited by one at a time, and not while it is in debt beyond `credit`.
    pub fn visit(&mut self, now: Instant, credit: Instant) -> Option<Visit> {
        if self.paid_at > credit || self.busy_since.is_some_and(|since| since + LOST > now) {
            return None;
        }
        let srvr_at = self.srvr_at + self.slack.srvr;
        let srvr = srvr_at <= now;
        // Without an answer to `srvr` there is nobody to answer the longer question.
        let mntr = self.mntr_at + self.slack.mntr <= now && self.mode.is_some();
        // What may wait also waits for a visit that is paid anyway.
        let mntr = mntr && (srvr || self.slack == Slack::default());
        if !(srvr || mntr) {
            return None;
        }
        self.busy_since = Some(now);
        let member = self.observed.members.get(self.index)?;
        Some(Visit {
            name: self.observed.name.clone(),
            uid: self.facts.uid.clone(),
            restarts: self.facts.restarts,
            leads: matches!(self.mode, Some(Mode::Leader | Mode::Standalone)),
            place: Place {
                namespace: self.observed.name.namespace.clone(),
                pod: member.pod.clone(),
                ip: self.facts.ip.clone(),
                port: self.observed.client_port,
            },
            admin_port: self.observed.admin_port,
            logs: self.observed.layout != Layout::Menagerie,
            srvr,
            mntr,
            due_at: if srvr { srvr_at } else { now },
            slack: self.slack.srvr,
            conf: mntr && self.conf_tries > 0,
            kept: self.kept.take(),
        })
    }
}
