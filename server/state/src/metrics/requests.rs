//! The count and the duration of HTTP requests.

use std::{collections::HashMap, time::Duration};

use parking_lot::RwLock;
use prometheus_client::{
    metrics::{counter::Counter, family::Family, histogram::Histogram},
    registry::Registry,
};

use super::{BUCKETS, Counters, Histograms};

const METHODS: [&str; 7] = ["GET", "POST", "HEAD", "DELETE", "PUT", "PATCH", "OPTIONS"];
const STATUS_CLASSES: [&str; 6] = ["0xx", "1xx", "2xx", "3xx", "4xx", "5xx"];
const OTHER: &str = "other";

#[derive(Debug)]
pub(super) struct RequestMetrics {
    counts: Counters<3>,
    seconds: Histograms<2>,
    /// The series of both families by route. A lookup in a family would copy and hash all its
    /// labels.
    by_route: RwLock<HashMap<String, Vec<Series>>>,
}

/// The series that requests to one route with the same method and class of status update.
#[derive(Debug)]
struct Series {
    method: &'static str,
    class: &'static str,
    count: Counter,
    seconds: Histogram,
}

impl Default for RequestMetrics {
    fn default() -> Self {
        Self {
            counts: Family::default(),
            seconds: Family::new_with_constructor(|| Histogram::new(BUCKETS)),
            by_route: RwLock::default(),
        }
    }
}

impl RequestMetrics {
    pub(super) fn register(&self, registry: &mut Registry) {
        let help = "HTTP requests handled; `route` is a pattern such as `/operations/{id}`, and \
            `class` is `2xx` to `5xx`.";
        registry.register("http_requests", help, self.counts.clone());
        registry.register(
            "http_request_duration_seconds",
            "Time until the response starts.",
            self.seconds.clone(),
        );
    }

    pub(super) fn record(&self, method: &str, route: &str, status: u16, duration: Duration) {
        let method = METHODS.into_iter().find(|known| *known == method).unwrap_or(OTHER);
        let class = STATUS_CLASSES.get(usize::from(status / 100)).copied().unwrap_or(OTHER);
        if let Some(all) = self.by_route.read().get(route)
            && let Some(series) = all.iter().find(|series| series.is_for(method, class))
        {
            return series.record(duration);
        }
        let series = self.series(method, route, class);
        series.record(duration);
        let mut by_route = self.by_route.write();
        let all = by_route.entry(route.to_owned()).or_default();
        if !all.iter().any(|other| other.is_for(method, class)) {
            all.push(series);
        }
    }

    fn series(&self, method: &'static str, route: &str, class: &'static str) -> Series {
        let method_label = ("method", method.to_owned());
        let route_label = ("route", route.to_owned());
        let seconds =
            self.seconds.get_or_create_owned(&[method_label.clone(), route_label.clone()]);
        let count = self.counts.get_or_create_owned(&[
            method_label,
            route_label,
            ("class", class.to_owned()),
        ]);
        Series { method, class, count, seconds }
    }
}

impl Series {
    fn is_for(&self, method: &str, class: &str) -> bool {
        self.method == method && self.class == class
    }

    fn record(&self, duration: Duration) {
        self.count.inc();
        self.seconds.observe(duration.as_secs_f64());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_requests_count_under_their_own_labels() {
        let metrics = RequestMetrics::default();
        let requests = [
            ("GET", "/a", 200),
            ("GET", "/a", 404),
            ("GET", "/a", 204),
            ("POST", "/a", 200),
            ("GET", "/b", 200),
            ("GET", "/a", 200),
        ];
        for (method, route, status) in requests {
            metrics.record(method, route, status, Duration::ZERO);
        }
        let counts = [
            ("GET", "/a", "2xx"),
            ("GET", "/a", "4xx"),
            ("POST", "/a", "2xx"),
            ("GET", "/b", "2xx"),
            ("POST", "/b", "2xx"),
        ]
        .map(|(method, route, class)| metrics.series(method, route, class).count.get());
        assert_eq!(counts, [3, 1, 1, 1, 0]);
    }
}
