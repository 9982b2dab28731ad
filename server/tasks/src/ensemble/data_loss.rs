//! Watches every tree for data that vanishes, and keeps the losses in Postgres.
//!
//! Each replica watches by itself, and the store keeps one record of what several have seen. A loss
//! is shown also while Postgres is unavailable.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use menagerie_core::error::{LogError, Result};
use menagerie_model::{
    EnsembleName, Uid,
    actions::ActionKind,
    ensemble::data_loss::{DataLoss, TreeSample},
    name::is_temporary,
};
use menagerie_service::Services;
use menagerie_state::TreeWatch;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::info;

use crate::prepare;

const TICK: Duration = Duration::from_secs(2);
/// How often the losses of other replicas are read, and open ones are checked for a restore.
const FOLLOW_INTERVAL: Duration = Duration::from_secs(6);
const SAVE_INTERVAL: Duration = Duration::from_secs(60);
/// The polls must not go unwatched while Postgres hangs.
const DATABASE_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Default)]
struct Watcher {
    /// Those of ensembles that aren't listed now stay, because their cluster may come back.
    trees: HashMap<Uid, TreeWatch>,
    /// The samples that have changed since they were saved.
    unsaved_samples: HashMap<Uid, TreeSample>,
    unsaved_losses: HashMap<Uid, (EnsembleName, DataLoss)>,
    stored_losses: HashMap<Uid, DataLoss>,
}

/// Watches until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut watcher = Watcher::default();
    let loaded = prepare::retry(&stop, || load(&services)).await;
    let Some((samples, losses)) = loaded else { return };
    watcher.trees = samples.into_iter().map(|(uid, last)| (uid, TreeWatch::resume(last))).collect();
    watcher.stored_losses = losses;
    stop.run_until_cancelled(watcher.follow(&services)).await;
    in_time(watcher.save_losses(&services)).await;
    in_time(watcher.save_samples(&services)).await;
}

async fn load(services: &Services) -> Result<(Vec<(Uid, TreeSample)>, HashMap<Uid, DataLoss>)> {
    let losses = services.store.open_data_losses().await?;
    services.state.set_losses(losses.clone(), services.clock.now());
    Ok((services.store.tree_samples().await?, losses))
}

impl Watcher {
    async fn follow(&mut self, services: &Services) {
        let (mut followed_at, mut saved_at) = (Instant::now(), Instant::now());
        loop {
            sleep(TICK).await;
            let has_news = self.observe(services);
            if has_news || followed_at.elapsed() >= FOLLOW_INTERVAL {
                followed_at = Instant::now();
                in_time(self.exchange_losses(services)).await;
                self.publish(services);
            }
            if has_news || saved_at.elapsed() >= SAVE_INTERVAL {
                saved_at = Instant::now();
                in_time(self.save_samples(services)).await;
            }
        }
    }

    /// Returns whether there is a new tree or a new loss.
    fn observe(&mut self, services: &Services) -> bool {
        let mut has_news = false;
        for status in services.state.statuses.statuses() {
            if status.tenant.is_some() || is_temporary(&status.name) {
                continue;
            }
            let watch = self.trees.entry(status.uid.clone()).or_default();
            let before = watch.last();
            let loss = watch.observe(&status);
            if let Some(last) = watch.last().filter(|last| Some(*last) != before) {
                has_news |= before.is_none();
                self.unsaved_samples.insert(status.uid.clone(), last);
            }
            if let Some(loss) = loss {
                let (before, after) = (loss.before.znodes, loss.after.znodes);
                info!(ensemble = %status.name, before, after, "serves again without some data");
                self.unsaved_losses
                    .entry(status.uid.clone())
                    .or_insert((status.name.clone(), loss));
                has_news = true;
            }
        }
        has_news
    }

    async fn exchange_losses(&mut self, services: &Services) -> Result<()> {
        self.save_losses(services).await?;
        if !self.stored_losses.is_empty() {
            for status in services.state.statuses.statuses() {
                services.backups().end_restored_loss(&status).await?;
            }
        }
        self.stored_losses = services.store.open_data_losses().await?;
        self.unsaved_losses.clear();
        Ok(())
    }

    /// Saving one again changes nothing.
    async fn save_losses(&self, services: &Services) -> Result<()> {
        for (uid, (name, loss)) in &self.unsaved_losses {
            services.backups().record_loss(name, uid, *loss).await?;
        }
        Ok(())
    }

    async fn save_samples(&mut self, services: &Services) -> Result<()> {
        // Until its loss is saved, the earlier sample lets the next process find it again.
        let samples = self.unsaved_samples.iter().map(|(uid, sample)| (uid.clone(), *sample));
        let samples: Vec<_> =
            samples.filter(|(uid, _)| !self.unsaved_losses.contains_key(uid)).collect();
        if !samples.is_empty() {
            services.store.save_tree_samples(&samples).await?;
            self.unsaved_samples.retain(|uid, _| self.unsaved_losses.contains_key(uid));
        }
        Ok(())
    }

    fn publish(&self, services: &Services) {
        let unsaved = self.unsaved_losses.iter();
        let unsaved = unsaved.filter(|(_, (name, _))| !is_being_replaced(services, name));
        let unsaved = unsaved.map(|(uid, (_, loss))| (uid.clone(), *loss));
        let losses = unsaved.chain(self.stored_losses.clone()).collect();
        services.state.set_losses(losses, services.clock.now());
    }
}

/// Goes by the last list of open operations. Postgres has the last word, when the loss is saved.
fn is_being_replaced(services: &Services, name: &EnsembleName) -> bool {
    let open = services.open_operations.borrow();
    let operation = open.as_deref().and_then(|open| open.get(name));
    operation.is_some_and(|row| matches!(row.action, ActionKind::Restore | ActionKind::Recover))
}

async fn in_time(work: impl Future<Output = Result<()>>) {
    let result =
        timeout(DATABASE_TIMEOUT, work).await.ok_or_debug("Postgres didn't answer in time");
    result.and_then(|result| result.ok_or_debug("could not exchange the losses of data"));
}
