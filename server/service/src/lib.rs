//! The use cases behind pages, REST and background tasks. Each one authorises, loads, decides, acts
//! and records, in that order.
//!
//! [`Services`] is the entry point. Each subject has a module, a service such as
//! `services.backups()`, and state that only it can touch. [`Components`] holds the connections and
//! the state that they share.
//!
//! This crate must not depend on the HTTP layer, the pages or the background tasks.

/// Declares the service of a subject, and the method of [`Services`] that returns it. A service
/// dereferences to all of them.
macro_rules! subject {
    ($(#[$doc:meta])* $Service:ident, $accessor:ident) => {
        $(#[$doc])*
        #[derive(Clone, ref_cast::RefCast)]
        #[repr(transparent)]
        pub struct $Service($crate::Services);

        impl std::ops::Deref for $Service {
            type Target = $crate::Services;

            fn deref(&self) -> &$crate::Services {
                &self.0
            }
        }

        impl $crate::Services {
            pub fn $accessor(&self) -> &$Service {
                ref_cast::RefCast::ref_cast(self)
            }
        }
    };
}

pub mod access;
pub mod actions;
pub mod addresses;
pub mod admission;
pub mod alerts;
pub mod audit;
pub mod backups;
mod claim;
pub mod clients;
pub mod clusters;
pub mod ensemble;
pub mod fleet;
pub mod idempotency;
mod input;
mod lookup;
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
pub mod znodes;

use std::{borrow::Borrow, ops::Deref, sync::Arc};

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

use self::access::account::Accounts;

/// A cheap handle to the services of all subjects. Dereferences to their [`Components`].
///
/// The trait object is there for compile time. Nearly every future holds a `&Services`, and rustc
/// would walk through all the types inside, several times for each handler, to prove that it is
/// `Send`.
#[derive(Clone)]
pub struct Services(Arc<dyn Borrow<Components> + Send + Sync>);

impl Deref for Services {
    type Target = Components;

    fn deref(&self) -> &Components {
        (*self.0).borrow()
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

/// The connections and state that all services share.
pub struct Components {
    /// The configuration as read at startup.
    pub config: Config,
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
    pub streams: stream::Streams,
    /// Refreshed by `menagerie_tasks::operations`.
    pub open_operations: watch::Sender<OpenOperations>,
    /// The reason why Postgres is unusable, if known.
    pub database_error: watch::Sender<Option<String>>,
    /// The StatefulSets that Menagerie has recreated, for clusters that are added later.
    pub recreations: watch::Sender<Vec<Recreation>>,
    /// Wakes `menagerie_tasks::operations` and the engine when an operation is requested, changes
    /// or ends.
    pub operations_wake: Arc<Notify>,
    /// This replica's start time.
    pub started_at: Timestamp,
    /// Cancelled on shutdown.
    pub stop: CancellationToken,
    access: access::State,
    addresses: addresses::State,
    alerts: alerts::State,
    backups: backups::State,
    ensemble: ensemble::State,
    fleet: fleet::State,
    opensaola: opensaola::State,
    requests: requests::State,
    tenants: tenants::State,
    znodes: znodes::State,
}

impl Services {
    pub fn new(setup: Setup) -> Self {
        let Setup { config, clock, store, accounts, clusters, archive, encryption_key, stop } =
            setup;
        let state = Arc::new(FleetState::default());
        Self(Arc::new(Components {
            access: access::State::new(encryption_key.as_ref()),
            addresses: addresses::State::default(),
            alerts: alerts::State::new(&config, encryption_key.as_ref()),
            backups: backups::State::new(archive),
            ensemble: ensemble::State::default(),
            fleet: fleet::State::default(),
            opensaola: opensaola::State::default(),
            requests: requests::State::default(),
            tenants: tenants::State::default(),
            znodes: znodes::State::default(),
            accounts: Arc::new(accounts),
            metrics: Arc::default(),
            streams: stream::Streams::default(),
            open_operations: state.operations.clone(),
            database_error: watch::Sender::default(),
            recreations: watch::Sender::default(),
            operations_wake: Arc::default(),
            started_at: clock.now(),
            config,
            clock,
            store,
            clusters,
            state,
            stop,
        }))
    }

    /// Signals that an operation was requested, changed or ended.
    pub fn notify_operations_changed(&self) {
        self.operations_wake.notify_waiters();
    }
}
