//! Prometheus metrics for requests, probes, operations and streams, plus the state of ensembles and clusters at each scrape.
//!
//! Labels hold only fixed values and Kubernetes names, never user input. `docs/permissions.md` documents every metric, and a test checks
//! that it matches.

#[cfg(test)]
mod chart;
mod members;
mod present;

use std::{sync::Mutex, time::Duration};

use menagerie_model::{action::ActionKind, operation::OperationState};
use present::Present;
pub use present::{LastBackup, Snapshot};
use prometheus_client::{
    metrics::{counter::Counter, family::Family, gauge::Gauge, histogram::Histogram, info::Info},
    registry::Registry,
};

type Labels<const N: usize> = [(&'static str, String); N];
type Counters<const N: usize> = Family<Labels<N>, Counter>;
type Gauges<const N: usize> = Family<Labels<N>, Gauge>;
type Histograms<const N: usize> = Family<Labels<N>, Histogram>;

/// Histogram buckets in seconds, ranging from a page served from memory to a request that waits for Kubernetes and Postgres.
const BUCKETS: [f64; 7] = [0.005, 0.02, 0.1, 0.5, 1.0, 2.5, 10.0];

/// The metrics of one process.
#[derive(Debug)]
pub struct Metrics {
    requests: Counters<3>,
    request_seconds: Histograms<2>,
    probes_asked: Counters<1>,
    probes_failed: Counters<1>,
    probe_seconds: Histograms<1>,
    operations_begun: Counters<1>,
    operations_ended: Counters<2>,
    streams: Gauges<1>,
    present: Present,
    registry: Registry,
    /// Serialises scrapes, so that one doesn't read the gauges while another clears them.
    scraping: Mutex<()>,
}

impl Default for Metrics {
    fn default() -> Self {
        let seconds = || Histogram::new(BUCKETS);
        let mut all = Self {
            requests: Family::default(),
            request_seconds: Family::new_with_constructor(seconds),
            probes_asked: Family::default(),
            probes_failed: Family::default(),
            probe_seconds: Family::new_with_constructor(seconds),
            operations_begun: Family::default(),
            operations_ended: Family::default(),
            streams: Family::default(),
            present: Present::default(),
            registry: Registry::with_prefix("menagerie"),
            scraping: Mutex::default(),
        };
        all.register();
        all
    }
}

impl Metrics {
    fn register(&mut self) {
        let registry = &mut self.registry;
        registry.register("build", "The running version.", Info::new([("version", env!("CARGO_PKG_VERSION"))]));
        registry.register("http_requests", "HTTP requests handled.", self.requests.clone());
        registry.register("http_request_duration_seconds", "Time until the response starts.", self.request_seconds.clone());
        registry.register("probes_asked", "Probes sent to members.", self.probes_asked.clone());
        registry.register("probes_failed", "Probes that did not return the member's state.", self.probes_failed.clone());
        registry.register("probe_duration_seconds", "Time until a probe completes or fails.", self.probe_seconds.clone());
        registry.register("operations_begun", "Operations requested on this replica.", self.operations_begun.clone());
        registry.register("operations_ended", "Operations that ended on this replica.", self.operations_ended.clone());
        registry.register("streams_open", "Open event streams.", self.streams.clone());
        self.present.register(registry);
    }

    /// Records a handled request. `route` is the router's pattern, which bounds the label's cardinality.
    pub fn request(&self, method: &str, route: &str, status: u16, took: Duration) {
        let method =
            ["GET", "POST", "HEAD", "DELETE", "PUT", "PATCH", "OPTIONS"].into_iter().find(|known| *known == method).unwrap_or("other");
        let (method, route) = (("method", method.to_owned()), ("route", route.to_owned()));
        self.request_seconds.get_or_create(&[method.clone(), route.clone()]).observe(took.as_secs_f64());
        self.requests.get_or_create(&[method, route, ("class", format!("{}xx", status / 100))]).inc();
    }

    pub fn probe(&self, question: &'static str, answered: bool, took: Duration) {
        let labels = [("question", question.to_owned())];
        self.probes_asked.get_or_create(&labels).inc();
        self.probes_failed.get_or_create(&labels).inc_by(u64::from(!answered));
        self.probe_seconds.get_or_create(&labels).observe(took.as_secs_f64());
    }

    /// Counts a newly stored operation.
    pub fn operation_begun(&self, action: ActionKind) {
        self.operations_begun.get_or_create(&[("action", action.key().to_owned())]).inc();
    }

    pub fn operation_ended(&self, action: ActionKind, state: OperationState) {
        self.operations_ended.get_or_create(&[("action", action.key().to_owned()), ("state", state.key().to_owned())]).inc();
    }

    /// Counts a stream as open until the returned guard is dropped. `endpoint` is `page` or `rest`.
    pub fn stream(&self, door: &'static str) -> OpenStream {
        let gauge = self.streams.get_or_create_owned(&[("door", door.to_owned())]);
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
