//! Polls whether a member is serving, and in which mode (`srvr`).

use menagerie_core::observed::{Answer, Mode};
use menagerie_model::ensemble::member::Source;
use menagerie_zookeeper::{admin_server, four_letter, four_letter::AskError, tls};
use tokio::time::Instant;

use super::{Visit, Visiting};
use crate::probe::open;

/// The number of poll intervals for which a response stays valid.
const PATIENCE: i64 = 4;

impl Visiting<'_> {
    /// Polls `srvr` and records the response. A calm ensemble's status is recomputed once per interval, when its leader responds. Any
    /// change recomputes it immediately.
    pub(super) async fn learn_srvr(&mut self) -> Option<Mode> {
        let (prober, asked_at) = (self.prober, Instant::now());
        let (mut answer, mut from) = self.ask_srvr().await;
        if matches!(answer, Answer::Refused) && Box::pin(self.find_tls_port()).await {
            (answer, from) = Box::pin(self.ask_srvr()).await;
        }
        prober.metrics.probe("srvr", matches!(answer, Answer::Serving { .. } | Answer::NotServing), asked_at.elapsed());
        let mode = if let Answer::Serving { mode, .. } = &answer { Some(*mode) } else { None };
        let patience_ms = PATIENCE * i64::try_from(prober.config.srvr_interval_ms).unwrap_or(i64::MAX / PATIENCE);
        let (Visit { name, place, uid, leads, .. }, now) = (&self.visit, prober.clock.now());
        let repeats = prober.present.note(name, &place.pod, |memory| {
            let repeats = memory.repeats(uid, &answer);
            memory.learn(uid, patience_ms, now, answer, from);
            memory.asked = mode.map(|_| asked_at).or(memory.asked);
            memory.plainly = mode.filter(|_| from == Source::Srvr).map(|_| now).or(memory.plainly);
            repeats
        });
        self.is_routine &= repeats == Some(true);
        if *leads || !self.is_routine {
            self.fold();
        }
        if mode.is_none() {
            Box::pin(self.learn_tls()).await;
        }
        mode
    }

    async fn ask_srvr(&mut self) -> (Answer, Source) {
        if self.is_tls_only() {
            return Box::pin(self.ask_by_tls()).await;
        }
        if let Some(answer) = self.ask_quietly().await {
            return (answer, Source::AdminServer);
        }
        let told = match self.open_client_port().await {
            Ok(stream) => four_letter::srvr(stream, self.limit).await,
            Err(error) => return (open::answer(error), Source::Srvr),
        };
        // A leader that accepts no clients (`leaderServes=no`) reports that it isn't serving, but its AdminServer reports the real state.
        let second = matches!(told, Ok(Answer::NotServing) | Err(AskError::NotWhitelisted | AskError::Foreign(_)));
        if second && let Some(answer) = self.ask_stats().await {
            return (answer, Source::AdminServer);
        }
        (told.unwrap_or_else(|error| error.answer()), Source::Srvr)
    }

    /// Queries a TLS-only member. Prefers the AdminServer, which reports the same without a handshake. A TLS failure says nothing about the
    /// member's health.
    async fn ask_by_tls(&mut self) -> (Answer, Source) {
        if !self.is_admin_silent() {
            match self.ask_stats().await {
                Some(answer) => return (answer, Source::AdminServer),
                None => self.note_admin_silent(),
            }
        }
        let answer = match self.open_client_port().await {
            Ok(stream) => four_letter::srvr(stream, self.limit)
                .await
                .unwrap_or_else(|error| Answer::NoWay(format!("its client port speaks only TLS: {error}"))),
            Err(error) => open::answer(error),
        };
        if let Answer::NoWay(cause) = &answer
            && self.recent_tls_failure().is_none()
        {
            let failure = (self.prober.clock.now(), cause.clone());
            self.prober.present.note(&self.visit.name, &self.visit.place.pod, |memory| memory.tls_failure = Some(failure));
        }
        if matches!(answer, Answer::NoWay(_)) && self.visit.admin_port.is_some() {
            // The AdminServer may only have been starting, and it is the last option.
            if let Some(answer) = self.ask_stats().await {
                return (answer, Source::AdminServer);
            }
        }
        (answer, Source::Srvr)
    }

    /// Looks for a TLS port if the client port refuses connections and has never responded. Returns whether it found one.
    async fn find_tls_port(&mut self) -> bool {
        let present = &self.prober.present;
        let Some(observed) = present.observed(&self.visit.name) else { return false };
        if !present.has_no_known_port(&self.visit.name, &self.visit.place.pod, &self.visit.uid) {
            return false;
        }
        for &port in &observed.startup.tls_candidates {
            let Ok(stream) = self.open(port).await else { continue };
            // A server that was starting may have opened both ports by now.
            if tls::answers(self.meter.on(stream), self.limit).await == Some(true) && self.open(self.visit.place.port).await.is_err() {
                present.note(&self.visit.name, &self.visit.place.pod, |memory| {
                    memory.belong_to(&self.visit.uid);
                    memory.tls_only = Some(true);
                    memory.tls_port = Some(port);
                });
                return true;
            }
        }
        false
    }

    /// Queries the AdminServer if it is preferred. Accepts only a serving response; any other state must come from the client port.
    async fn ask_quietly(&mut self) -> Option<Answer> {
        if !self.is_quiet() {
            return None;
        }
        let answer = self.ask_stats().await;
        if answer.is_none() {
            self.note_admin_silent();
        }
        answer.filter(|answer| matches!(answer, Answer::Serving { .. }))
    }

    async fn ask_stats(&mut self) -> Option<Answer> {
        self.ask_admin(|stream, limit| Box::pin(admin_server::server_stats(stream, limit))).await
    }

    /// Checks whether an unresponsive port expects TLS. That doesn't change while a pod runs.
    async fn learn_tls(&mut self) {
        let (present, clock) = (&self.prober.present, self.prober.clock);
        if !present.may_want_tls(&self.visit.name, &self.visit.place.pod, &self.visit.uid, clock.now()) {
            return;
        }
        let Ok(stream) = self.open_client_port().await else { return };
        let Some(speaks) = tls::answers(stream, self.limit).await else { return };
        present.probed(&self.visit.name, &self.visit.place.pod, clock.now(), |memory| {
            memory.belong_to(&self.visit.uid);
            memory.tls_only = Some(speaks);
        });
        if speaks {
            present.hurry.ask(&self.visit.name);
        }
    }
}
