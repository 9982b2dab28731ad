//! Drives one ensemble as a user would: requests one operation at a time, and checks the ensemble
//! after each.

mod action;
mod deploy;
mod diverge;
mod follow;
mod kind;
mod recovery;
mod restore;
mod settle;
mod submit;

use std::{sync::Arc, time::Duration};

use action::Action;
pub use kind::Kind;
use submit::Submission;
use tokio::time::sleep;

use crate::{
    ChaosResult,
    clients::Clients,
    clock::Timestamp,
    harness::{Activity, Harness},
    rng::Rng,
};

pub struct Runner {
    harness: Arc<Harness>,
    kind: Kind,
    /// The name used in the log and in namespace names.
    label: &'static str,
    /// The number of namespaces that this runner has created.
    generation: u32,
    number: u32,
    namespace: String,
    clients: Option<Clients>,
    /// This field and the next six are the state that a user expects after the last successful
    /// operation.
    exists: bool,
    is_stopped: bool,
    size: u16,
    observers: u16,
    version: &'static str,
    heap_mb: u16,
    connections: u16,
    last_action: Option<Action>,
    /// The second that the next restore goes back to.
    restore_time: Timestamp,
    /// Whether the test has destroyed a majority, which a recovery must make up for.
    awaits_recovery: bool,
    /// Whether a plan warned that this ZooKeeper release loses writes when members restart.
    expects_data_loss: bool,
}

/// Runs operations until the test is done. `instance` numbers the ensembles of one kind, starting
/// at 1.
pub async fn run(harness: Arc<Harness>, kind: Kind, instance: u16) {
    let mut runner = Runner::new(harness, kind, instance);
    while runner.harness.should_continue() {
        runner.number += 1;
        if let Err(error) = runner.run_operation().await {
            runner.harness.log.print(runner.label, format!("could not continue: {error}"));
            sleep(Duration::from_secs(3)).await;
        }
    }
    runner.finish().await;
}

impl Runner {
    fn new(harness: Arc<Harness>, kind: Kind, instance: u16) -> Self {
        let namespace = String::new();
        let size = 3;
        let version = kind.initial_version();
        Self {
            harness,
            kind,
            // The leak is bounded, because runners are created only at startup.
            label: if instance == 1 {
                kind.name()
            } else {
                format!("{}{instance}", kind.name()).leak()
            },
            generation: 0,
            number: 0,
            namespace,
            clients: None,
            exists: false,
            is_stopped: false,
            size,
            observers: 0,
            version,
            heap_mb: 96,
            connections: 60,
            last_action: None,
            restore_time: Timestamp::default(),
            awaits_recovery: false,
            expects_data_loss: false,
        }
    }

    /// Runs one operation and the checks that follow it.
    async fn run_operation(&mut self) -> ChaosResult {
        if self.namespace.is_empty() {
            self.set_up()?;
            // An ensemble created outside Menagerie must be up before its first operation.
            self.settle().await?;
        }
        let mut rng = Rng::new(self.harness.args.seed, self.label, self.number);
        let action = self.next_action(&mut rng);
        self.set_activity(action.name(), false);
        let restore = self.prepare_restore(action).await?;
        let divergence = self.prepare_divergence(action).await?;
        self.awaits_recovery = action == Action::Recover;
        let mut has_succeeded = false;
        match self.submit(&action).await {
            Submission::Started(id) => {
                self.last_action = Some(action);
                // No member faults during create, delete, stop or start: either no member is
                // running yet, or all are being stopped.
                self.set_activity(
                    action.name(),
                    !matches!(
                        action,
                        Action::Create | Action::Delete { .. } | Action::Stop | Action::Start
                    ),
                );
                let state =
                    self.follow(&id, &action, follow::random_interruption(&mut rng)).await?;
                has_succeeded = state == "succeeded";
                self.apply_result(&action, &state).await?;
            }
            Submission::Blocked(reason) => {
                // An aborted start may have started the ensemble anyway.
                self.is_stopped &= action != Action::Start || !reason.contains("It is not stopped");
                self.harness.stats.record_blocked(self.kind.name(), action.label(), &reason);
                self.harness.log.record(self.label, format!("{action:?} is blocked: {reason}"));
                sleep(Duration::from_secs(1)).await;
            }
        }
        self.set_activity("", false);
        if let Some(divergence) = divergence {
            self.finish_divergence(&divergence, has_succeeded).await?;
        }
        let undone = match restore {
            Some(restore) => self.finish_restore(&restore).await,
            None => 0..0,
        };
        self.settle().await?;
        self.check_undone(undone).await;
        Ok(())
    }

    fn next_action(&self, rng: &mut Rng) -> Action {
        match (self.exists, self.is_stopped) {
            (false, _) => Action::Create,
            (true, true) => Action::Start,
            (true, false) => self.kind.random_action(self, rng),
        }
    }

    fn set_activity(&self, action: &'static str, allows_faults: bool) {
        let activity =
            Activity { ensemble: self.label, number: self.number, action, allows_faults };
        self.harness.activities.lock().insert(self.namespace.clone(), activity);
    }

    /// Creates a new namespace and, unless Menagerie creates that, the ensemble in it.
    fn set_up(&mut self) -> ChaosResult {
        self.generation += 1;
        self.namespace =
            format!("{}{}-{}", crate::monitor::NAMESPACE_PREFIX, self.label, self.generation);
        self.exists = false;
        self.is_stopped = false;
        self.size = 3;
        self.observers = 0;
        self.version = self.kind.initial_version();
        self.heap_mb = 96;
        self.connections = 60;
        self.harness.node.kubectl(&format!("create namespace {}", self.namespace))?;
        if self.kind.is_from_manifest() {
            self.apply_manifest()?;
        }
        Ok(())
    }

    /// Deletes the namespace, so that the next operation starts with a new ensemble.
    fn discard(&mut self) -> ChaosResult {
        self.stop_clients();
        self.expects_data_loss = false;
        self.harness.activities.lock().remove(&self.namespace);
        let namespace = std::mem::take(&mut self.namespace);
        self.harness.node.kubectl(&format!("delete namespace {namespace} --wait=false")).map(drop)
    }

    fn stop_clients(&mut self) {
        if let Some(clients) = self.clients.take() {
            self.harness.stats.record_writes(clients.accepted());
        }
    }

    async fn finish(&mut self) {
        if let Err(error) = self.settle().await {
            self.harness.log.print(self.label, format!("could not run the final check: {error}"));
        }
        self.stop_clients();
    }
}
