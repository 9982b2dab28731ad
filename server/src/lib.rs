//! The Menagerie server: wires up the services and background tasks, and serves them over HTTP.
//!
//! [`build`] creates a [`Server`]. The handlers in [`http`] must not use the store, Kubernetes or
//! ZooKeeper directly: they go through the services, which authorise each request.
//! `ARCHITECTURE.md` describes the layers, and `tests/it/project/architecture.rs` enforces them.

#![recursion_limit = "256"]

pub mod admin;
pub mod http;
pub mod local;
pub mod serve;

use axum::Router;
use menagerie_core::{
    clock::Clock,
    config::Config,
    context::{Denial, Denials},
    error::{Error, Result},
};
use menagerie_integrations::oidc::OidcProvider;
use menagerie_kubernetes::Clusters;
use menagerie_service::{Services, Setup, access::account::Accounts};
use menagerie_store::Store;
use tokio::sync::mpsc;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

/// A running server: its router and the services behind it.
pub struct Server {
    /// All HTTP routes.
    pub router: Router,
    /// The business logic that the handlers call.
    pub services: Services,
    store: Store,
}

/// Builds the server and starts its background tasks. Doesn't wait for Postgres or any cluster.
pub fn build(config: Config, tasks: &TaskTracker, stop: &CancellationToken) -> Result<Server> {
    let (setup, denials) = set_up(config, stop)?;
    let store = setup.store.clone();
    let services = Services::new(setup);
    menagerie_tasks::start(&services, denials, tasks, stop);
    Ok(Server { router: http::router(http::AppState::new(services.clone())), services, store })
}

/// Creates the adapters, and reads the files that the configuration names. Connects to nothing.
fn set_up(config: Config, stop: &CancellationToken) -> Result<(Setup, mpsc::Receiver<Denial>)> {
    let clock = Clock;
    let store = Store::for_current_schema(&config.database_url, config.database_connections)
        .map_err(|error| {
            Error::internal("could not parse configuration key `database_url`").with_source(error)
        })?;
    let clusters = Clusters::connect(&config.clusters);
    let (denial_sender, denials) = Denials::channel();
    let oidc = OidcProvider::from_config(&config, clock)
        .map_err(|error| Error::internal("could not set up OpenID Connect").with_source(error))?;
    let encryption_key = config.read_encryption_key().map_err(|error| {
        Error::internal("could not read the encryption key for credentials").with_source(error)
    })?;
    let archive = menagerie_integrations::archive::from_config(&config.backup)
        .map_err(|error| Error::internal("could not set up backups").with_source(error))?;
    menagerie_service::backups::read_keys(&config.backup.exact)?;
    let accounts = Accounts::new(store.clone(), clock, config.session.clone(), oidc, denial_sender);
    let setup = Setup {
        config,
        clock,
        store,
        accounts,
        clusters,
        archive,
        encryption_key,
        stop: stop.clone(),
    };
    Ok((setup, denials))
}
