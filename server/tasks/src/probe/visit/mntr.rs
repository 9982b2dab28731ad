//! Polls a member's metrics (`mntr`) and the voting view.

use menagerie_model::{
    MyId,
    ensemble::member::{Mntr, Seen, Source},
};
use menagerie_zookeeper::{admin_server, four_letter, four_letter::AskError};
use tokio::time::Instant;

use super::Visiting;

impl Visiting<'_> {
    pub(super) async fn learn_mntr(&mut self) {
        let (prober, asked_at) = (self.prober, Instant::now());
        let mntr = self.ask_mntr().await;
        prober.metrics.probe("mntr", mntr.is_some(), asked_at.elapsed());
        let view = if self.tells_view() { self.ask_view().await } else { None };
        let (visit, now) = (&self.visit, prober.clock.now());
        prober.present.note(&visit.name, &visit.place.pod, |memory| {
            memory.belong_to(&visit.uid);
            if let Some((value, from)) = mntr {
                memory.told(Seen { value, at: now, from });
            }
        });
        match view {
            Some(view) => prober.present.told_view(&visit.name, view, now),
            None if self.is_routine => {}
            None => self.fold(),
        }
    }

    /// Queries the voting view. If a network policy drops packets, each attempt costs the full timeout, so a calm ensemble isn't retried
    /// for a while.
    async fn ask_view(&mut self) -> Option<Vec<MyId>> {
        if self.is_routine && self.is_admin_silent() {
            return None;
        }
        let asked_at = Instant::now();
        let view = self.ask_admin(|stream, limit| Box::pin(admin_server::voting_view(stream, limit))).await;
        if view.is_none() && asked_at.elapsed() >= self.limit {
            self.note_admin_silent();
        }
        view.flatten()
    }

    fn tells_view(&self) -> bool {
        self.visit.leads || self.prober.present.board.find(&self.visit.name).is_some_and(|row| row.status.leader.is_none())
    }

    async fn ask_mntr(&mut self) -> Option<(Mntr, Source)> {
        if ((self.is_tls_only() && !self.is_admin_silent()) || self.is_quiet())
            && let Some(told) = self.ask_monitor().await
        {
            return Some(told);
        }
        let stream = self.open_client_port().await.ok()?;
        match four_letter::mntr(stream, self.limit).await {
            Ok(mntr) => mntr.map(|mntr| (mntr, Source::Mntr)),
            Err(AskError::NotWhitelisted) => self.ask_monitor().await,
            Err(_) => None,
        }
    }

    async fn ask_monitor(&mut self) -> Option<(Mntr, Source)> {
        let told = self.ask_admin(|stream, limit| Box::pin(admin_server::monitor(stream, limit))).await?;
        told.map(|mntr| (mntr, Source::AdminServer))
    }
}
