//! The use cases behind pages, REST and background tasks. Each one authorises, loads, decides, acts
//! and records, in that order.
//!
//! [`Services`] is the entry point. Each service, such as `services.backups()`, is a struct at the
//! top of its module. Its fields are all that it may touch: adapters, its own state, and the
//! services below it. `wiring` builds them in that order.
//!
//! The async functions that other crates call are `#[boxed]`, unless they are generic. They return
//! a `dyn Future`, so that this crate compiles them once. Otherwise each crate that polls one would
//! compile it again, with all that it awaits. Unlike an `async fn`, such a future holds only the
//! parts of its arguments that it uses.
//!
//! This crate must not depend on the HTTP layer, the pages or the background tasks.

pub mod access;
pub mod actions;
pub mod addresses;
pub mod admission;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod clients;
pub mod clusters;
mod encrypted_files;
pub mod ensemble;
pub mod fleet;
pub mod idempotency;
mod input;
pub mod lookup;
pub mod member_checks;
pub mod moves;
pub mod objects;
pub mod opensaola;
pub mod operations;
pub mod rehearsals;
pub mod requests;
pub mod self_service;
pub mod sessions;
pub mod stream;
pub mod teams;
pub mod tenants;
pub mod timeline;
mod wiring;
pub mod znodes;

use std::{
    borrow::Borrow,
    ops::Deref,
    sync::{Arc, atomic::AtomicBool},
};

use menagerie_boxed::boxed;
use menagerie_core::{clock::Clock, config::Config, recreation::Recreation};
use menagerie_integrations::archive::Archive;
use menagerie_kubernetes::Clusters;
use menagerie_model::Timestamp;
/// Open operations by ensemble, or `None` while Postgres is unavailable.
pub use menagerie_state::OpenOperations;
use menagerie_state::{FleetState, metrics::Metrics};
use menagerie_store::Store;
use secrecy::SecretString;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;

use self::{access::account::Accounts, stream::Streams, wiring::Subjects};

/// A cheap handle to all services, for handlers and tasks. Dereferences to the [`Components`]. No
/// service holds it.
///
/// The trait object is there for compile time. Nearly every handler's future holds a `Services`,
/// and rustc would walk through all the types inside, several times for each, to prove that it is
/// `Send`.
#[derive(Clone)]
pub struct Services(Arc<dyn Borrow<Parts> + Send + Sync>);

struct Parts {
    components: Components,
    subjects: Subjects,
}

impl Deref for Services {
    type Target = Components;

    fn deref(&self) -> &Components {
        &self.parts().components
    }
}

/// The parts that the server sets up before it can build the services.
pub struct Setup {
    pub config: Config,
    pub clock: Clock,
    pub store: Store,
    pub accounts: Accounts,
    pub clusters: Clusters,
    /// Storage for backup files, or `None` if backups are disabled.
    pub archive: Option<Box<dyn Archive>>,
    /// The key for stored passwords and tokens, if one is configured.
    pub encryption_key: Option<SecretString>,
    pub stop: CancellationToken,
}

/// The adapters and the state that the services share with the background tasks.
pub struct Components {
    /// The configuration as read at startup.
    pub config: Arc<Config>,
    pub clock: Clock,
    pub store: Store,
    /// Accounts and their web sessions.
    pub accounts: Arc<Accounts>,
    /// The configured Kubernetes clusters.
    pub clusters: Clusters,
    /// The in-memory state of every ensemble.
    pub state: Arc<FleetState>,
    pub metrics: Arc<Metrics>,
    /// Open event streams.
    pub streams: Streams,
    /// Refreshed by `menagerie_tasks::operations`.
    pub open_operations: watch::Sender<OpenOperations>,
    /// The reason why Postgres is unusable, if known.
    pub database_error: watch::Sender<Option<String>>,
    /// Whether this replica waits to migrate, because replicas of an earlier release are connected.
    pub has_earlier_replicas: AtomicBool,
    /// The StatefulSets that Menagerie has recreated, for clusters that are added later.
    pub recreations: watch::Sender<Vec<Recreation>>,
    /// Wakes `menagerie_tasks::operations` and the engine when an operation is requested, changes
    /// or ends.
    pub operations_wake: Arc<Notify>,
    /// This replica's start time.
    pub started_at: Timestamp,
    /// Cancelled on shutdown.
    pub stop: CancellationToken,
}

impl Services {
    pub fn new(setup: Setup) -> Self {
        let Setup { config, clock, store, accounts, clusters, archive, encryption_key, stop } =
            setup;
        let state = Arc::new(FleetState::default());
        let components = Components {
            accounts: Arc::new(accounts),
            metrics: Arc::default(),
            streams: Streams::new(config.limits.streams),
            open_operations: state.operations.clone(),
            database_error: watch::Sender::default(),
            has_earlier_replicas: AtomicBool::new(false),
            recreations: watch::Sender::default(),
            operations_wake: Arc::default(),
            started_at: clock.now(),
            config: Arc::new(config),
            clock,
            store,
            clusters,
            state,
            stop,
        };
        let subjects = Subjects::new(&components, archive, encryption_key.as_ref());
        Self(Arc::new(Parts { components, subjects }))
    }

    fn parts(&self) -> &Parts {
        (*self.0).borrow()
    }
}
