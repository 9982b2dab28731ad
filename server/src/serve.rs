//! Server startup and shutdown: logging, background tasks and listeners.
//!
//! On SIGTERM or SIGINT the server stops accepting requests, finishes those in flight and releases
//! its leases. It also stops, with a failure, at the schema of a later release.

mod dry_run;
mod log_filter;
mod logging;
mod panics;

use std::{
    io::ErrorKind,
    net::{Ipv4Addr, Ipv6Addr, SocketAddr},
    process::ExitCode,
    time::Duration,
};

use menagerie_core::{
    config::{Config, LogConfig},
    error::LogError,
};
use menagerie_service::Services;
use menagerie_store::Store;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::{net::TcpListener, signal::unix};
use tokio_util::{sync::CancellationToken, task::TaskTracker};
use tracing::{error, info, warn};
use tracing_subscriber::{EnvFilter, util::SubscriberInitExt};

pub use self::dry_run::dry_run;
use crate::http;

/// How long requests and tasks may take to finish at shutdown.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);

/// Serves until SIGTERM or SIGINT.
pub fn run(config: Config) -> impl Future<Output = ExitCode> {
    run_with(config, async |_, _| ())
}

/// Serves like [`run`], and spawns `on_listening` once the listener is bound.
pub(crate) async fn run_with<F: Future<Output = ()> + Send + 'static>(
    config: Config,
    on_listening: impl FnOnce(Services, SocketAddr) -> F,
) -> ExitCode {
    init_logging(&config.log);
    raise_file_limit();
    menagerie_routes::set_base(&config.base_path());
    let Some((listener, metrics)) = bind_listeners(&config).await else { return ExitCode::FAILURE };
    let stop = CancellationToken::new();
    let tasks = TaskTracker::new();
    let stall_timeout = Duration::from_secs(config.limits.stalled_s.into());
    let server = match crate::build(config, &tasks, &stop) {
        Ok(server) => server,
        Err(error) => {
            error!("{}", error.chain());
            return ExitCode::FAILURE;
        }
    };
    if let Ok(address) = listener.local_addr() {
        info!(listen = %address, "serving on http://{address}");
        let announce = on_listening(server.services.clone(), address);
        tasks.spawn(stop.clone().run_until_cancelled_owned(announce));
    }
    if let Some(listener) = metrics {
        tasks.spawn(serve_metrics(listener, server.services.clone(), stop.clone()));
    }
    tasks.spawn(wait_for_signal(stop.clone()));
    let schema_watch = tasks.spawn(stop_at_newer_schema(server.store, stop.clone()));
    let serving = menagerie_middleware::serve(listener, server.router, stall_timeout, stop.clone());
    let served = tokio::select! {
        served = serving => served.is_ok(),
        () = drain_deadline(&stop) => {
            error!("some requests did not finish within {} s", DRAIN_TIMEOUT.as_secs());
            true
        }
    };
    stop.cancel();
    tasks.close();
    if tokio::time::timeout(DRAIN_TIMEOUT, tasks.wait()).await.is_err() {
        error!("some tasks did not finish within {} s", DRAIN_TIMEOUT.as_secs());
    }
    info!("stopped");
    let has_found_newer_schema = schema_watch.await.unwrap_or(true);
    if served && !has_found_newer_schema { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Stops the server once a later release has migrated the database. Returns whether it did.
async fn stop_at_newer_schema(store: Store, stop: CancellationToken) -> bool {
    let Some(error) = stop.run_until_cancelled(store.wait_for_newer_schema()).await else {
        return false;
    };
    error!("stopping, because {error}");
    stop.cancel();
    // Otherwise each task would wait for a connection before it ends.
    tokio::spawn(async move { store.close().await });
    true
}

/// Raises the open file limit.
///
/// Menagerie keeps a connection to each member, and many runtimes default to 1,024 files. If this
/// fails, fewer connections stay open.
fn raise_file_limit() {
    let limit = getrlimit(Resource::Nofile);
    setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit })
        .ok_or_debug("could not raise the limit of open files");
}

/// Binds the main listener and, if configured, the metrics listener.
async fn bind_listeners(config: &Config) -> Option<(TcpListener, Option<TcpListener>)> {
    let listener = bind(config.listen, "listen").await?;
    let metrics = match config.metrics_listen {
        Some(address) => Some(bind(address, "metrics_listen").await?),
        None => None,
    };
    Some((listener, metrics))
}

/// Binds a listener. On failure, logs the error with the configuration key and returns `None`.
///
/// `[::]` serves IPv4 too, and stands for `0.0.0.0` on a host without IPv6.
async fn bind(address: SocketAddr, key: &str) -> Option<TcpListener> {
    let bound = match TcpListener::bind(address).await {
        Err(error)
            if address.ip() == Ipv6Addr::UNSPECIFIED && error.kind() != ErrorKind::AddrInUse =>
        {
            TcpListener::bind((Ipv4Addr::UNSPECIFIED, address.port())).await
        }
        bound => bound,
    };
    bound
        .inspect_err(|error| {
            error!(
                error = %error,
                "could not listen on {address} (configuration key `{key}`)"
            )
        })
        .ok()
}

/// Serves metrics until shutdown.
async fn serve_metrics(listener: TcpListener, services: Services, stop: CancellationToken) {
    let result = axum::serve(listener, http::metrics::router(services))
        .with_graceful_shutdown(stop.cancelled_owned())
        .await;
    if let Err(error) = result {
        error!(error = %error, "could not serve metrics");
    }
}

fn init_logging(config: &LogConfig) {
    let (filter, filter_error) =
        match EnvFilter::try_new(log_filter::with_all_crates(&config.filter)) {
            Ok(filter) => (filter, None),
            Err(filter_error) => (EnvFilter::new("info"), Some(filter_error)),
        };
    logging::subscriber(config.format, filter, std::io::stderr).init();
    if let Some(filter_error) = filter_error {
        warn!("configuration key `log.filter`: {filter_error}; falling back to `info`");
    }
    panics::install_hook();
}

async fn wait_for_signal(stop: CancellationToken) {
    let (Ok(mut term), Ok(mut int)) =
        (unix::signal(unix::SignalKind::terminate()), unix::signal(unix::SignalKind::interrupt()))
    else {
        return;
    };
    tokio::select! {
        _ = term.recv() => info!("SIGTERM: draining"),
        _ = int.recv() => info!("SIGINT: draining"),
        () = stop.cancelled() => {}
    }
    stop.cancel();
}

/// Completes `DRAIN_TIMEOUT` after shutdown begins.
async fn drain_deadline(stop: &CancellationToken) {
    stop.cancelled().await;
    tokio::time::sleep(DRAIN_TIMEOUT).await;
}
