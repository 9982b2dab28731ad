//! The facts that the rules look at.

use menagerie_core::observed::{Inspection, ObservedEnsemble, ProbeState, Sighting, Sign};
use menagerie_model::{Member, MemberState, MyId, ServerFault, Timestamp, Votes};

use crate::projection::MemberView;

/// A server that has responded for this long has got past what ended its predecessor.
pub(super) const SURVIVAL_MS: i64 = 60_000;
/// A server that still has a fault repeats its message. It tries to join at least once a minute.
const REPETITION_MS: i64 = 90_000;

pub struct Scene<'a> {
    pub observed: &'a ObservedEnsemble,
    pub views: &'a [MemberView<'a>],
    pub leader: Option<&'a Member>,
    /// `None` if all voters are equal.
    pub weights: Option<&'a Votes>,
    pub now: Timestamp,
    /// The members for which an earlier rule has found a cause.
    pub explained: Vec<MyId>,
}

impl Scene<'_> {
    pub(super) fn is_explained(&self, myid: MyId) -> bool {
        self.explained.contains(&myid)
    }

    pub(super) fn voters(&self) -> impl Iterator<Item = &MemberView<'_>> {
        self.views.iter().filter(|view| view.member.votes())
    }

    /// Returns whether the voters that `predicate` selects could form a quorum.
    pub(super) fn is_quorum(&self, predicate: impl Fn(&MemberView<'_>) -> bool) -> bool {
        let selected: Vec<MyId> =
            self.voters().filter(|view| predicate(view)).map(|view| view.member.myid).collect();
        match self.weights {
            Some(weights) => weights.has_quorum(&selected),
            None => selected.len() * 2 > self.voters().count(),
        }
    }

    /// Returns whether the voters that run and have no cause of their own are too few for a quorum.
    pub(super) fn is_outage_explained(&self) -> bool {
        !self.explained.is_empty()
            && !self.is_quorum(|view| {
                view.member.state != MemberState::Down && !self.is_explained(view.member.myid)
            })
    }

    /// Returns the member whose pod must become Ready before the StatefulSet creates the missing
    /// pod of this one.
    pub(super) fn awaited_by(&self, myid: MyId) -> Option<&MemberView<'_>> {
        if !self.observed.membership.starts_in_order {
            return None;
        }
        let members = &self.observed.members;
        let missing = members
            .iter()
            .find(|member| member.myid == myid && member.is_desired && member.facts.is_none())?;
        let awaited = members.iter().find(|member| {
            let is_unready =
                member.facts.as_ref().is_some_and(|facts| !facts.ready && !facts.terminating);
            is_unready && member.ordinal < missing.ordinal
        })?;
        self.views.iter().find(|view| view.member.myid == awaited.myid)
    }

    /// Returns whether the server has since run for a while without repeating what it did at this
    /// time.
    pub(super) fn has_outlived(&self, member: &Member, at: Timestamp) -> bool {
        let started_at = member.facts.as_ref().and_then(|facts| facts.started_at);
        member.state.responds()
            && at.plus_ms(REPETITION_MS) < self.now
            && started_at.is_some_and(|at| at.plus_ms(SURVIVAL_MS) < self.now)
    }

    pub(super) fn has_read_log(&self, view: &MemberView<'_>) -> bool {
        view.probe
            .inspection
            .as_ref()
            .and_then(|inspection| inspection.log_read_at)
            .is_some_and(|at| self.is_recent(at))
    }

    /// Returns the fault that the server has stated, unless it has got past it.
    ///
    /// Some faults let a server serve for seconds before they recur. So a fault is kept until the
    /// member has either served for a while, or been out of service for a while without repeating
    /// it.
    pub(super) fn logged_fault<'v>(
        &self,
        view: &'v MemberView<'_>,
    ) -> Option<(&'v Sighting, &'v ServerFault)> {
        let member = &view.member;
        member.facts.as_ref()?;
        let sightings = &view.probe.inspection.as_ref()?.sightings;
        let has_just_changed =
            member.since.is_some_and(|since| since.plus_ms(ProbeState::RECOVERY_MS) > self.now);
        sightings.iter().enumerate().find_map(|(index, sighting)| {
            let Sign::Fault { fault, .. } = &sighting.sign else { return None };
            let latest_at = Some(sighting.at.plus_ms(Inspection::CLOCK_SLACK_MS));
            let has_served_since = member.state.is_serving()
                || latest_at < view.probe.served_at
                || sightings[index..]
                    .iter()
                    .any(|later| later.sign == Sign::Served && later.source == sighting.source);
            let may_recur = has_just_changed
                && self.is_recent(sighting.at)
                && latest_at >= view.probe.recovered_at;
            (!has_served_since || may_recur).then_some((sighting, fault))
        })
    }

    pub(super) fn is_recent(&self, at: Timestamp) -> bool {
        at.plus_ms(REPETITION_MS) > self.now
    }
}
