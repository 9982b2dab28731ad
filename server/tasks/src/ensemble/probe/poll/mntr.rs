//! Polls a member's metrics (`mntr`) and the voting view.

use menagerie_core::error::LogError;
use menagerie_model::{
    MyId,
    ensemble::{
        finding::Finding,
        member::{Mntr, Observation, Source},
    },
};
use menagerie_zookeeper::{admin_server, four_letter, four_letter::CommandError};
use tokio::time::Instant;

use super::ActivePoll;

impl ActivePoll<'_> {
    /// Returns whether to back off, because the response was very large or didn't come in time.
    pub(super) async fn poll_mntr(&mut self) -> bool {
        let prober = self.prober;
        let started_at = Instant::now();
        let bytes_before = self.meter.read().bytes;
        let mntr = self.query_mntr().await;
        let is_large =
            self.meter.read().bytes - bytes_before > four_letter::MAX_RESPONSE_BYTES as u64;
        let is_late = mntr.is_none() && started_at.elapsed() >= self.request_timeout;
        prober.metrics.record_probe("mntr", mntr.is_some(), started_at.elapsed());
        let view = if self.should_query_view() { self.query_view().await } else { None };
        let poll = &self.poll;
        let now = prober.clock.now();
        prober.state.update_probe_of(&poll.name, &poll.target.pod, &poll.uid, |probe| {
            if let Some((value, from)) = mntr {
                probe.record_mntr(Observation { value, at: now, from });
            }
        });
        match view {
            Some(view) => prober.state.set_voting_view(&poll.name, view, now),
            None if self.is_routine => {}
            None => self.update_status(),
        }
        (is_large || is_late) && !self.leads_external_voters()
    }

    /// Returns whether this member's `mntr` is the only evidence of some voters. They would turn
    /// unknown between two responses that are further apart than usual.
    fn leads_external_voters(&self) -> bool {
        let is_external = |finding: &Finding| matches!(finding, Finding::ExternalMembers { .. });
        let row = self.prober.state.statuses.find(&self.poll.name);
        self.poll.is_leader && row.is_some_and(|row| row.status.all_findings().any(is_external))
    }

    /// Queries the voting view. If a network policy drops packets, each attempt costs the full
    /// timeout, so a calm ensemble isn't retried for a while.
    async fn query_view(&mut self) -> Option<Vec<MyId>> {
        if self.is_routine && self.is_admin_unreachable() {
            return None;
        }
        let started_at = Instant::now();
        let view = self
            .query_admin(|stream, limit| Box::pin(admin_server::voting_view(stream, limit)))
            .await;
        if view.is_none() && started_at.elapsed() >= self.request_timeout {
            self.mark_admin_unreachable();
        }
        view.flatten()
    }

    fn should_query_view(&self) -> bool {
        self.poll.is_leader
            || self
                .prober
                .state
                .statuses
                .find(&self.poll.name)
                .is_some_and(|row| row.status.leader.is_none())
    }

    async fn query_mntr(&mut self) -> Option<(Mntr, Source)> {
        if ((self.is_tls_only() && !self.is_admin_unreachable()) || self.prefers_admin_server())
            && let Some(response) = self.query_monitor().await
        {
            return Some(response);
        }
        let stream = self.open_client_port().await.ok_or_debug("could not connect for `mntr`")?;
        match four_letter::mntr(stream, self.request_timeout).await {
            Ok(mntr) => mntr.map(|mntr| (mntr, Source::Mntr)),
            Err(CommandError::NotWhitelisted) => self.query_monitor().await,
            Err(_) => None,
        }
    }

    async fn query_monitor(&mut self) -> Option<(Mntr, Source)> {
        let response = self
            .query_admin(|stream, limit| Box::pin(admin_server::monitor(stream, limit)))
            .await?;
        response.map(|mntr| (mntr, Source::AdminServer))
    }
}
