//! Checks that an ensemble serves clients, with a short session to each member in turn. A member
//! can answer polls without doing so.

use std::{
    hash::{BuildHasher, RandomState},
    time::Duration,
};

use futures::future::join_all;
use menagerie_core::observed::canary::CanaryOutcome;
use menagerie_model::{EnsembleName, EnsembleStatus, Member, MyId, name::is_temporary};
use menagerie_zookeeper::canary;
use tokio::time::Instant;

use super::MemberCheckService;
use crate::boxed;

/// The interval while a member fails. All members are then checked at once.
const RETRY_INTERVAL: Duration = Duration::from_secs(15);
/// Members log each client that they deny, so the next attempt waits this many intervals.
const INTERVALS_AFTER_DENIAL: u32 = 10;
/// By how much a session may be late before the member's latency counts as unknown.
const GRACE_MS: i64 = 30_000;

/// The schedule of one ensemble's sessions.
#[derive(Default)]
pub struct Canary {
    due_at: Option<Instant>,
    last_member: Option<MyId>,
    uses_credentials: bool,
}

impl MemberCheckService {
    /// Returns whether [`Self::run_canary`] is due. Operations compare zxids, which a session would
    /// move, so it never is during one.
    pub fn is_canary_due(&self, canary: &mut Canary, status: &EnsembleStatus) -> bool {
        let now = Instant::now();
        // Spreads a fleet's sessions over the interval.
        let first = || {
            now + self.canary_interval() * (RandomState::new().hash_one(&status.uid) % 60) as u32
                / 60
        };
        *canary.due_at.get_or_insert_with(first) <= now
            && status.leader.is_some()
            && !is_temporary(&status.name)
            && self.lookup.running_operation(&status.name).is_none()
    }

    #[boxed]
    pub async fn run_canary(&self, canary: &mut Canary, status: &EnsembleStatus) {
        let name = &status.name;
        let interval = self.canary_interval();
        let mut members: Vec<&Member> = status
            .members
            .iter()
            .filter(|member| member.keeps_serving() && member.facts.is_some())
            .collect();
        let round_ms =
            i64::from(self.config.probe.canary_interval_s) * 1_000 * members.len() as i64;
        if !members
            .iter()
            .any(|member| self.state.has_failed_canary(name, &member.pod, self.clock.now()))
        {
            let next = members
                .iter()
                .find(|member| Some(member.myid) > canary.last_member)
                .or(members.first())
                .copied();
            canary.last_member = next.map(|member| member.myid);
            members = next.into_iter().collect();
        }
        let outcomes = join_all(
            members
                .iter()
                .map(|member| self.check_member(name, member, canary.uses_credentials, round_ms)),
        )
        .await;
        let mut wait = interval;
        if outcomes.iter().any(|outcome| matches!(outcome, CanaryOutcome::Failed(_))) {
            wait = interval.min(RETRY_INTERVAL);
        } else if outcomes.contains(&CanaryOutcome::Denied) {
            // Without credentials first, then with them, then again after a pause.
            wait =
                if canary.uses_credentials { interval * INTERVALS_AFTER_DENIAL } else { interval };
            canary.uses_credentials = !canary.uses_credentials;
        }
        canary.due_at = Some(Instant::now() + wait);
    }

    fn canary_interval(&self) -> Duration {
        Duration::from_secs(self.config.probe.canary_interval_s.into())
    }

    /// `round_ms` is the time in which every member has its turn.
    async fn check_member(
        &self,
        name: &EnsembleName,
        member: &Member,
        with_credentials: bool,
        round_ms: i64,
    ) -> CanaryOutcome {
        let sessions = &self.sessions;
        let routes = Box::pin(sessions.routes_to(name, member, with_credentials)).await;
        let Some(host) = routes.hosts.last() else { return CanaryOutcome::Unreachable };
        let is_open = self.state.update_probe(name, &member.pod, |probe| {
            probe.canary.begin();
            // Only a restart can make it require a login.
            probe
                .canary
                .open_at
                .zip(probe.serving_since)
                .is_some_and(|(open_at, since)| since <= open_at)
        });
        let began_at = self.clock.now();
        let outcome = Box::pin(canary::check(host, is_open == Some(true), |id| {
            sessions.add_brief_session(name, id)
        }))
        .await;
        let now = self.clock.now();
        self.state.record_probe(name, &member.pod, now, |probe| {
            if probe.serving_since.is_some_and(|since| since <= began_at) {
                probe.canary.record(
                    outcome,
                    probe.serving_since,
                    now,
                    now.plus_ms(round_ms + GRACE_MS),
                );
                if matches!(outcome, CanaryOutcome::Served(_))
                    && host.sasl.is_none()
                    && !host.uses_tls
                {
                    probe.canary.open_at = Some(now);
                }
            }
        });
        outcome
    }
}
