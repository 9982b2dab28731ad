//! Per-member metrics, written straight to the output. At 5,000 members, a registry would hold
//! 70,000 series between scrapes.

use std::{fmt::Write, sync::Arc};

use menagerie_model::{
    EnsembleName, EnsembleStatus, IntoEnumIterator, Timestamp, ensemble::gauge::Gauge,
};

/// Returns the metric name and help text of a gauge.
pub(super) fn describe(gauge: Gauge) -> (String, &'static str) {
    let (name, help) = match gauge {
        Gauge::Serving => ("serving", "1 if the member serves requests"),
        Gauge::ResponseAge => ("answer_age_seconds", "Age of its last answer as a serving member"),
        Gauge::Latency => ("latency_seconds", "Mean request time between two polls"),
        Gauge::Outstanding => ("outstanding_requests", "Outstanding requests"),
        Gauge::PendingSyncs => ("pending_syncs", "Pending syncs of the leader"),
        Gauge::Lag => ("lag_transactions", "Transactions behind the leader"),
        Gauge::Connections => ("connections", "Client connections"),
        Gauge::ConnectionLimit => {
            ("connection_limit_ratio", "Connections of the busiest address against maxClientCnxns")
        }
        Gauge::FileDescriptors => {
            ("file_descriptors_ratio", "Open file descriptors against their limit")
        }
        Gauge::Heap => ("data_heap_ratio", "Data size, with 300 bytes per znode, against the heap"),
        Gauge::Epoch => ("epoch_ratio", "Transaction IDs used of the leader's epoch"),
        Gauge::Volume => ("volume_ratio", "Used part of its fullest volume"),
        Gauge::Cpu => ("cpu_request_ratio", "CPU against the pod's request"),
        Gauge::Memory => ("memory_request_ratio", "Working set against the pod's request"),
        Gauge::VolumeLeft => ("volume_left_seconds", "Time until a growing volume is full"),
        Gauge::CertificateLeft => {
            ("certificate_left_seconds", "Time until a certificate in its last quarter expires")
        }
        Gauge::ClockOffset => ("clock_offset_seconds", "Difference of its clock to Menagerie's"),
        Gauge::EphemeralPaths => (
            "ephemeral_paths_ratio",
            "On the leader: the most ephemeral paths of a session against jute.maxbuffer",
        ),
        Gauge::ChildList => (
            "child_list_ratio",
            "On the leader: the longest list of children against the default jute.maxbuffer",
        ),
        Gauge::Counter => {
            ("counter_ratio", "On the leader: the highest sequence or version counter against 2^31")
        }
        Gauge::Quota => ("quota_ratio", "On the leader: the used part of the fullest quota"),
        Gauge::Refusals => (
            "refused_attempts",
            "On the leader: attempts of clients that keep being refused, in five minutes",
        ),
        Gauge::HeapLeft => (
            "heap_left_seconds",
            "On the leader: time until growing watches, sessions or znodes fill a heap",
        ),
    };
    (format!("menagerie_member_{name}"), help)
}

/// Appends the gauges of all members. Names of clusters and Kubernetes objects never need escaping.
pub(super) fn write(
    text: &mut String,
    statuses: &[Arc<EnsembleStatus>],
    now: Timestamp,
) -> std::fmt::Result {
    for gauge in Gauge::iter() {
        let (metric, help) = describe(gauge);
        writeln!(text, "# HELP {metric} {help}.\n# TYPE {metric} gauge")?;
        for status in statuses {
            let EnsembleName { cluster, namespace, name } = &status.name;
            for (pod, value) in status
                .members
                .iter()
                .filter_map(|member| Some((&member.pod, gauge.read(member, now)?)))
            {
                let value = gauge.unit().to_base_unit(value);
                writeln!(
                    text,
                    r#"{metric}{{cluster="{cluster}",namespace="{namespace}",ensemble="{name}",pod="{pod}"}} {value}"#
                )?;
            }
        }
    }
    Ok(())
}
