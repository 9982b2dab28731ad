//! The short question: whether a member serves, and as what.

use app::model::member::Source;
use tokio::time::Instant;

use super::{Visit, Visiting};
use crate::{
    observed::{Answer, Mode},
    task::probe::open,
    zk::{
        admin_server,
        four_letter::{self, AskError},
        tls,
    },
};

/// Answers stand for the present for so many intervals.
const PATIENCE: i64 = 4;

impl Visiting<'_> {
    /// A calm ensemble is judged once an interval, when its leader answers. Whatever is news is judged at once.
    pub(super) async fn learn_srvr(&mut self) -> Option<Mode> {
        let (prober, asked_at) = (self.prober, Instant::now());
        let (answer, from) = self.ask_srvr().await;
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
        // The AdminServer tells the same without TLS, unless it is closed, too.
        if self.is_tls_only() {
            let told = self.ask_stats().await;
            return (told.unwrap_or_else(|| Answer::NoWay("its client port speaks only TLS".into())), Source::AdminServer);
        }
        if let Some(answer) = self.ask_quietly().await {
            return (answer, Source::AdminServer);
        }
        let told = match self.open_client_port().await {
            Ok(stream) => four_letter::srvr(stream, self.limit).await,
            Err(error) => return (open::answer(error), Source::Srvr),
        };
        // A leader that takes no clients (`leaderServes=no`) says that it does not serve; its AdminServer knows better.
        let second = matches!(told, Ok(Answer::NotServing) | Err(AskError::NotWhitelisted | AskError::Foreign(_)));
        if second && let Some(answer) = self.ask_stats().await {
            return (answer, Source::AdminServer);
        }
        (told.unwrap_or_else(|error| error.answer()), Source::Srvr)
    }

    /// Only that a member serves; anything else the client port shall say itself.
    async fn ask_quietly(&mut self) -> Option<Answer> {
        if !self.is_quiet() {
            return None;
        }
        let answer = self.ask_stats().await;
        if answer.is_none() {
            self.prober.present.note(&self.visit.name, &self.visit.place.pod, |memory| {
                memory.belong_to(&self.visit.uid);
                memory.admin_silent = Some(self.prober.clock.now());
            });
        }
        answer.filter(|answer| matches!(answer, Answer::Serving { .. }))
    }

    async fn ask_stats(&mut self) -> Option<Answer> {
        self.ask_admin(|stream, limit| Box::pin(admin_server::server_stats(stream, limit))).await
    }

    /// A port that says nothing may want TLS first. That does not change while a pod runs.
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
