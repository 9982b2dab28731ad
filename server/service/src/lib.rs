//! The one layer of rules behind every door: authorize, load, decide, act, record, in that order. One file a noun.

pub mod access;
pub mod account;
pub mod alert;
pub mod audit;
pub mod backup;
mod clients;
pub mod create;
pub mod ensemble;
pub mod fleet;
pub mod idempotency;
mod logs;
pub mod manifest;
pub mod metrics;
mod moment;
pub mod note;
pub mod objects;
pub mod operation;
mod ownership;
pub mod package;
pub mod plan;
pub mod pod_template;
mod recorded;
mod search;
pub mod settings;
mod status_link;
pub mod stream;
mod timeline;
pub mod viewer;
mod what_if;
pub mod znode;

use std::{borrow::Borrow, ops::Deref, sync::Arc};

use menagerie_core::{clock::Clock, config::Config};
use menagerie_integrations::archive::Archive;
use menagerie_kubernetes::Clusters;
use menagerie_model::Timestamp;
/// Open operations by ensemble; nothing when Postgres does not answer.
pub use menagerie_state::OpenOperations;
use menagerie_state::{Present, metrics::Metrics};
use menagerie_store::Store;
use menagerie_zookeeper::Browsing;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;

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
    /// As read at start.
    pub config: Config,
    /// Time.
    pub clock: Clock,
    /// Postgres.
    pub store: Store,
    /// People and their web sessions.
    pub accounts: Arc<account::Accounts>,
    /// The configured Kubernetes clusters.
    pub clusters: Clusters,
    /// What is known of every ensemble.
    pub present: Arc<Present>,
    /// Fleet pages that were just made.
    pub recent_pages: fleet::RecentPages,
    /// Counts around every page that were just made.
    pub recent_counts: viewer::RecentCounts,
    /// What members said about their clients a moment ago.
    pub recent_clients: clients::RecentClients,
    /// What is counted.
    pub metrics: Arc<Metrics>,
    /// Actions of OpenSaola that it may have collected since, kept fresh by `task::actions`.
    pub kept_actions: package::KeptActions,
    /// What people noted, kept fresh by `task::notes`.
    pub notes: note::Notes,
    /// Alerts, mutes and thresholds, kept fresh by `task::alerts`.
    pub alerting: alert::Alerting,
    /// Credentials for ensembles, kept fresh by `task::notes`.
    pub credentials: access::Credentials,
    /// Copies of znodes, kept fresh by `task::backups`.
    pub backups: backup::KnownBackups,
    /// Where their files are; nothing where none are made.
    pub archive: Option<Box<dyn Archive>>,
    /// Client sessions of those who browse.
    pub browsing: Browsing,
    /// Event streams that are open.
    pub streams: stream::Streams,
    /// Kept fresh by `task::open_operations`.
    pub open_operations: watch::Sender<OpenOperations>,
    /// Why Postgres cannot be used, as far as that is known.
    pub database_fault: watch::Sender<Option<String>>,
    /// Wakes that loop and the engine: an operation was asked for, changed or ended.
    pub operations_wake: Notify,
    /// When this panel started.
    pub started: Timestamp,
    /// Cancelled when the panel stops.
    pub stop: CancellationToken,
}

impl Services {
    /// Says that an operation was asked for, changed or ended.
    pub fn operations_changed(&self) {
        self.operations_wake.notify_waiters();
    }
}
