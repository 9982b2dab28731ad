//! Polls whether a member is serving, and in which mode (`srvr`).

use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_model::ensemble::member::Source;
use menagerie_zookeeper::{
    admin_server,
    four_letter::{self, CommandError},
    tls,
};
use tokio::time::Instant;

use super::{ActivePoll, Poll};
use crate::ensemble::probe::open;

/// The number of poll intervals for which a response stays valid.
const VALID_INTERVALS: i64 = 4;

impl ActivePoll<'_> {
    /// Polls `srvr` and records the response. A calm ensemble's status is recomputed once per
    /// interval, when its leader responds. Any change recomputes it immediately.
    pub(super) async fn poll_srvr(&mut self) -> Option<Mode> {
        let prober = self.prober;
        let started_at = Instant::now();
        let (mut response, mut source) = self.query_srvr().await;
        // A mesh's sidecar doesn't refuse a connection, but ends it.
        if matches!(response, ProbeOutcome::Refused | ProbeOutcome::TimedOut)
            && Box::pin(self.find_tls_port()).await
        {
            (response, source) = Box::pin(self.query_srvr()).await;
        }
        prober.metrics.record_probe(
            "srvr",
            matches!(response, ProbeOutcome::Serving { .. } | ProbeOutcome::NotServing),
            started_at.elapsed(),
        );
        let mode =
            if let ProbeOutcome::Serving { mode, .. } = &response { Some(*mode) } else { None };
        let valid_for_ms = VALID_INTERVALS
            * i64::try_from(prober.config.srvr_interval_ms).unwrap_or(i64::MAX / VALID_INTERVALS);
        let Poll { name, target, uid, is_leader, .. } = &self.poll;
        let now = prober.clock.now();
        let is_unchanged = prober.state.update_probe_of(name, &target.pod, uid, |probe| {
            let is_unchanged = probe.is_unchanged(uid, &response);
            probe.record_srvr(uid, valid_for_ms, now, response, source);
            if mode.is_some() {
                probe.polled_at = Some(started_at);
            }
            if mode.is_some() && source == Source::Srvr {
                probe.client_port_served_at = Some(now);
            }
            is_unchanged
        });
        self.is_routine &= is_unchanged == Some(true);
        if *is_leader || !self.is_routine {
            self.update_status();
        }
        if mode.is_none() {
            Box::pin(self.detect_tls()).await;
        }
        mode
    }

    async fn query_srvr(&mut self) -> (ProbeOutcome, Source) {
        if self.is_tls_only() {
            return Box::pin(self.query_tls_member()).await;
        }
        if let Some(response) = self.try_admin_server().await {
            return (response, Source::AdminServer);
        }
        let result = match self.open_client_port().await {
            Ok(stream) => four_letter::srvr(stream, self.request_timeout).await,
            Err(error) => return (open::map_error(error), Source::Srvr),
        };
        // A leader that accepts no clients (`leaderServes=no`) reports that it isn't serving, but
        // its AdminServer reports the real state.
        let needs_fallback = matches!(
            result,
            Ok(ProbeOutcome::NotServing)
                | Err(CommandError::NotWhitelisted | CommandError::InvalidResponse(_))
        );
        if needs_fallback && let Some(response) = self.query_stats().await {
            return (response, Source::AdminServer);
        }
        (result.unwrap_or_else(|error| error.to_outcome()), Source::Srvr)
    }

    /// Queries a TLS-only member. Prefers the AdminServer, which reports the same without a
    /// handshake. A TLS failure says nothing about the member's health.
    async fn query_tls_member(&mut self) -> (ProbeOutcome, Source) {
        if !self.is_admin_unreachable() {
            match self.query_stats().await {
                Some(response) => return (response, Source::AdminServer),
                None => self.mark_admin_unreachable(),
            }
        }
        let response = match self.open_client_port().await {
            Ok(stream) => {
                four_letter::srvr(stream, self.request_timeout).await.unwrap_or_else(|error| {
                    ProbeOutcome::NoRoute(format!("its client port speaks only TLS: {error}"))
                })
            }
            Err(error) => open::map_error(error),
        };
        if let ProbeOutcome::NoRoute(cause) = &response
            && self.recent_tls_failure().is_none()
        {
            let failure = (self.prober.clock.now(), cause.clone());
            self.prober.state.update_probe_of(
                &self.poll.name,
                &self.poll.target.pod,
                &self.poll.uid,
                |probe| probe.tls_failure = Some(failure),
            );
        }
        if matches!(response, ProbeOutcome::NoRoute(_)) && self.poll.admin_port.is_some() {
            // The AdminServer may only have been starting, and it is the last option.
            if let Some(response) = self.query_stats().await {
                return (response, Source::AdminServer);
            }
        }
        (response, Source::Srvr)
    }

    /// Looks for a TLS port if the client port refuses connections and has never responded. Returns
    /// whether it found one.
    async fn find_tls_port(&mut self) -> bool {
        let state = &self.prober.state;
        let Some(observed) = state.observed(&self.poll.name) else { return false };
        if !state.has_no_known_port(&self.poll.name, &self.poll.target.pod, &self.poll.uid) {
            return false;
        }
        for &port in &observed.startup.tls_candidates {
            let Ok(stream) = self.open(port).await else { continue };
            // A server that was starting may have opened both ports by now.
            if tls::detect(self.meter.track_new(stream), self.request_timeout).await == Some(true)
                && self.is_client_port_closed().await
            {
                state.update_probe_of(
                    &self.poll.name,
                    &self.poll.target.pod,
                    &self.poll.uid,
                    |probe| {
                        probe.tls_only = Some(true);
                        probe.tls_port = Some(port);
                    },
                );
                return true;
            }
        }
        false
    }

    async fn is_client_port_closed(&mut self) -> bool {
        let Ok(stream) = self.open(self.poll.target.port).await else { return true };
        matches!(
            four_letter::srvr(stream, self.request_timeout).await,
            Err(CommandError::UnexpectedEof(0) | CommandError::Io(_))
        )
    }

    /// Queries the AdminServer if it is preferred. Accepts only a serving response; any other state
    /// must come from the client port.
    async fn try_admin_server(&mut self) -> Option<ProbeOutcome> {
        if !self.prefers_admin_server() {
            return None;
        }
        let response = self.query_stats().await;
        if response.is_none() {
            self.mark_admin_unreachable();
        }
        response.filter(|response| matches!(response, ProbeOutcome::Serving { .. }))
    }

    async fn query_stats(&mut self) -> Option<ProbeOutcome> {
        self.query_admin(|stream, limit| Box::pin(admin_server::server_stats(stream, limit))).await
    }

    /// Checks whether an unresponsive port expects TLS. That doesn't change while a pod runs.
    async fn detect_tls(&mut self) {
        let state = &self.prober.state;
        let clock = self.prober.clock;
        if !state.should_try_tls(
            &self.poll.name,
            &self.poll.target.pod,
            &self.poll.uid,
            clock.now(),
        ) {
            return;
        }
        let Ok(stream) = self.open_client_port().await else { return };
        let Some(speaks_tls) = tls::detect(stream, self.request_timeout).await else { return };
        state.update_probe_of(&self.poll.name, &self.poll.target.pod, &self.poll.uid, |probe| {
            probe.tls_only = Some(speaks_tls);
        });
        state.refresh(&self.poll.name, clock.now());
        if speaks_tls {
            state.poll_requests.request(&self.poll.name);
        }
    }
}
