//! The use cases behind pages, REST and background tasks. Each one authorises, loads, decides, acts and records, in that order.
//!
//! [`Services`] is the entry point, with one module per resource. [`Components`] holds the shared connections and state.
//!
//! This crate must not depend on the HTTP layer, the pages or the background tasks.

pub mod access;
mod actions;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod clusters;
pub mod ensemble;
pub mod fleet;
pub mod idempotency;
pub mod opensaola;
pub mod operations;
pub mod requests;
mod self_service;
pub mod stream;
mod timeline;
pub mod znodes;

use std::{borrow::Borrow, ops::Deref, sync::Arc};

use menagerie_core::{clock::Clock, config::Config, recreation::Recreation};
use menagerie_integrations::archive::Archive;
use menagerie_kubernetes::Clusters;
use menagerie_model::Timestamp;
use menagerie_state::{FleetState, metrics::Metrics};
use menagerie_store::Store;
use menagerie_zookeeper::ZnodeCaches;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;

use self::{
    access::account,
    alerts::receiver,
    ensemble::{agreement, clients},
    fleet::{note, viewer},
};

/// Open operations by ensemble, or `None` while Postgres is unavailable.
pub use menagerie_state::OpenOperations;

/// The actions and queries behind pages, REST and tasks. Dereferences to its [`Components`].
///
/// The trait object is there for compile time. Nearly every future holds a `&Services`, and rustc would walk through all the types inside,
/// several times for each handler, to prove that it is `Send`.
pub struct Services(Box<dyn Borrow<Components> + Send + Sync>);

impl From<Components> for Services {
    fn from(components: Components) -> Self {
        Self(Box::new(components))
    }
}

impl Deref for Services {
    type Target = Components;

    fn deref(&self) -> &Components {
        (*self.0).borrow()
    }
}

/// The connections and state that all services share.
pub struct Components {
    /// The configuration as read at startup.
    pub config: Config,
    pub clock: Clock,
    pub store: Store,
    /// Accounts and their web sessions.
    pub accounts: Arc<account::Accounts>,
    /// The configured Kubernetes clusters.
    pub clusters: Clusters,
    /// The in-memory state of every ensemble.
    pub state: Arc<FleetState>,
    /// Recently built fleet pages.
    pub page_cache: fleet::PageCache,
    /// Recent pages of the REST list.
    pub list_cache: fleet::ListCache,
    /// Recently computed counts for the frame of every page.
    pub count_cache: viewer::CountCache,
    /// The members' recent reports about their clients.
    pub client_cache: clients::ClientCache,
    pub metrics: Arc<Metrics>,
    /// Stored copies of OpenSaola actions, which OpenSaola may have garbage-collected since. Refreshed by `menagerie_tasks::opensaola`.
    pub stored_actions: opensaola::StoredActions,
    /// Users' notes, refreshed by `menagerie_tasks::fleet`.
    pub notes: note::Notes,
    /// Alerts, mutes and thresholds, refreshed by `menagerie_tasks::alerts`.
    pub alerting: alerts::AlertCache,
    /// Receivers and their allowed hosts, refreshed by `menagerie_tasks::alerts::events`.
    pub receivers: receiver::ReceiverCache,
    /// Ensemble credentials, refreshed by `menagerie_tasks::fleet`.
    pub credentials: access::Credentials,
    /// The latest backups, refreshed by `menagerie_tasks::backups`.
    pub backups: backups::BackupCache,
    /// Storage for backup files, or `None` if backups are disabled.
    pub archive: Option<Arc<dyn Archive>>,
    /// ZooKeeper sessions of users who browse znodes.
    pub znode_caches: ZnodeCaches,
    pub comparison_slots: agreement::ComparisonSlots,
    /// Open event streams.
    pub streams: stream::Streams,
    /// Refreshed by `menagerie_tasks::operations`.
    pub open_operations: watch::Sender<OpenOperations>,
    /// The reason why Postgres is unusable, if known.
    pub database_error: watch::Sender<Option<String>>,
    /// The StatefulSets that Menagerie has recreated, for clusters that are added later.
    pub recreations: watch::Sender<Vec<Recreation>>,
    /// Wakes `menagerie_tasks::operations` and the engine when an operation is requested, changes or ends.
    pub operations_wake: Notify,
    /// This replica's start time.
    pub started_at: Timestamp,
    /// Cancelled on shutdown.
    pub stop: CancellationToken,
}

impl Services {
    /// Signals that an operation was requested, changed or ended.
    pub fn notify_operations_changed(&self) {
        self.operations_wake.notify_waiters();
    }
}
