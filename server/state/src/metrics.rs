//! Prometheus metrics for requests, probes, operations and streams, plus the state of ensembles and
//! clusters at each scrape.
//!
//! Labels hold only fixed values and Kubernetes names, never user input. A test generates
//! `docs/reference/metrics.md` from the help texts.

#[cfg(test)]
mod chart;
mod members;
mod requests;
mod snapshot;

use std::{sync::Mutex, time::Duration};

use menagerie_model::{actions::ActionKind, operations::OperationState};
use prometheus_client::{
    metrics::{counter::Counter, family::Family, gauge::Gauge, histogram::Histogram, info::Info},
    registry::Registry,
};

use requests::RequestMetrics;
use snapshot::StateGauges;

pub use snapshot::{LastBackup, LastExactBackup, Snapshot};

type Labels<const N: usize> = [(&'static str, String); N];
type Counters<const N: usize> = Family<Labels<N>, Counter>;
type Gauges<const N: usize> = Family<Labels<N>, Gauge>;
type Histograms<const N: usize> = Family<Labels<N>, Histogram>;

/// Histogram buckets in seconds, ranging from a page served from memory to a request that waits for
/// Kubernetes and Postgres.
const BUCKETS: [f64; 7] = [0.005, 0.02, 0.1, 0.5, 1.0, 2.5, 10.0];

/// The metrics of one process.
#[derive(Debug)]
pub struct Metrics {
    requests: RequestMetrics,
    probes_sent: Counters<1>,
    probes_failed: Counters<1>,
    probe_seconds: Histograms<1>,
    operations_started: Counters<1>,
    operations_ended: Counters<2>,
    streams: Gauges<1>,
    state: StateGauges,
    registry: Registry,
    /// Serialises scrapes, so that one doesn't read the gauges while another clears them.
    scrape_lock: Mutex<()>,
}

impl Default for Metrics {
    fn default() -> Self {
        let histogram = || Histogram::new(BUCKETS);
        let mut metrics = Self {
            requests: RequestMetrics::default(),
            probes_sent: Family::default(),
            probes_failed: Family::default(),
            probe_seconds: Family::new_with_constructor(histogram),
            operations_started: Family::default(),
            operations_ended: Family::default(),
            streams: Family::default(),
            state: StateGauges::default(),
            registry: Registry::with_prefix("menagerie"),
            scrape_lock: Mutex::default(),
        };
        metrics.register();
        metrics
    }
}

impl Metrics {
    fn register(&mut self) {
        let registry = &mut self.registry;
        registry.register(
            "build",
            "Always 1, with the running version.",
            Info::new([("version", env!("CARGO_PKG_VERSION"))]),
        );
        self.requests.register(registry);
        registry.register(
            "probes_asked",
            "Probes sent to members; `question` is `srvr` or `mntr`.",
            self.probes_sent.clone(),
        );
        registry.register(
            "probes_failed",
            "Probes that did not return the member's state.",
            self.probes_failed.clone(),
        );
        registry.register(
            "probe_duration_seconds",
            "Time until a probe completes or fails.",
            self.probe_seconds.clone(),
        );
        let actions = ActionKind::all()
            .map(|action| format!("`{}`", action.into_str()))
            .collect::<Vec<_>>()
            .join(", ");
        let help = format!("Operations requested on this replica; `action` is one of {actions}.");
        registry.register("operations_begun", help, self.operations_started.clone());
        let help =
            "Operations that ended on this replica; `state` is `succeeded`, `failed` or `aborted`.";
        registry.register("operations_ended", help, self.operations_ended.clone());
        registry.register(
            "streams_open",
            "Open event streams; `door` is `page` or `rest`.",
            self.streams.clone(),
        );
        self.state.register(registry);
    }

    /// Records a handled request. `route` is the router's pattern, which bounds the label's
    /// cardinality.
    pub fn record_request(&self, method: &str, route: &str, status: u16, duration: Duration) {
        self.requests.record(method, route, status, duration);
    }

    pub fn record_probe(&self, command: &'static str, succeeded: bool, duration: Duration) {
        let labels = [("question", command.to_owned())];
        self.probes_sent.get_or_create(&labels).inc();
        self.probes_failed.get_or_create(&labels).inc_by(u64::from(!succeeded));
        self.probe_seconds.get_or_create(&labels).observe(duration.as_secs_f64());
    }

    /// Counts a newly stored operation.
    pub fn record_operation_start(&self, action: ActionKind) {
        self.operations_started.get_or_create(&[("action", action.into_str().to_owned())]).inc();
    }

    pub fn record_operation_end(&self, action: ActionKind, state: OperationState) {
        self.operations_ended
            .get_or_create(&[
                ("action", action.into_str().to_owned()),
                ("state", state.into_str().to_owned()),
            ])
            .inc();
    }

    /// Counts a stream as open until the returned guard is dropped. `endpoint` is `page` or `rest`.
    pub fn track_stream(&self, endpoint: &'static str) -> OpenStream {
        let gauge = self.streams.get_or_create_owned(&[("door", endpoint.to_owned())]);
        gauge.inc();
        OpenStream(gauge)
    }
}

/// A guard that decrements the gauge of open streams when dropped.
#[derive(Debug)]
pub struct OpenStream(Gauge);

impl Drop for OpenStream {
    fn drop(&mut self) {
        self.0.dec();
    }
}

#[cfg(test)]
mod tests;
