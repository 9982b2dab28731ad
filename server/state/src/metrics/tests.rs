#[path = "../../../tests/support/reference_page.rs"]
mod reference_page;

use std::{sync::Arc, time::Duration};

use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Maintenance, Permission, Timestamp,
    actions::ActionKind,
    clusters::ClusterState,
    ensemble::{
        diagnostics::{ClientGauges, ConnectionUsage, Diagnostics, Usage, Validity, VolumeGrowth},
        member::{Load, Mntr, Source},
    },
    operations::OperationState,
};

use self::reference_page::{assert_current, code, table};
use super::{LastBackup, LastExactBackup, Metrics, Snapshot};
use crate::projection::fixtures::ensemble;

/// Returns metrics with one sample in every family.
fn sample_metrics() -> Metrics {
    let metrics = Metrics::default();
    metrics.record_request(
        "GET",
        "/ensembles/{cluster}/{namespace}/{name}",
        200,
        Duration::from_millis(7),
    );
    metrics.record_probe("srvr", true, Duration::from_millis(2));
    metrics.record_operation_start(ActionKind::Scale);
    metrics.record_operation_end(ActionKind::Scale, OperationState::Succeeded);
    drop(metrics.track_stream("page"));
    metrics
}

const NOW: Timestamp = Timestamp::from_ms(1_795_442_540_000);

/// Returns an ensemble whose leader has a value for every gauge.
fn orders(health: Health, maintenance: Option<Maintenance>) -> Arc<EnsembleStatus> {
    let load = Load { pending_syncs: Some(0), max_fds: Some(1_000), ..Load::default() };
    // With its 400 znodes, the tree takes 1 MiB.
    let mntr = Mntr {
        data_size: Some((1 << 20) - 400 * 300),
        open_fds: Some(250),
        load,
        ..Mntr::default()
    };
    let mut status = ensemble("orders").voters(3).leader(1).mntr(1, mntr, Source::Mntr).status();
    status.members[0].behind = Some(0);
    status.members[0].mntr.as_mut().map(Arc::make_mut).unwrap().value.load.latency = Some(25);
    status.members[0].diagnostics = Diagnostics {
        clock_offset_s: Some(-2),
        connections: Some(ConnectionUsage { total: 1, busiest: 1, limit: 60 }),
        certificate: Some(Validity { from: Timestamp::from_ms(0), until: NOW }),
        usage: Usage {
            cpu: Some(0.5),
            memory: Some(0.5),
            volume: Some(0.5),
            growth: Some(VolumeGrowth { free: 3, per_day: 2 }),
        },
        heap_mb: Some(8),
        clients: ClientGauges {
            ephemeral_paths: Some(25.0),
            child_list: Some(50.0),
            counter: Some(50.0),
            quota: Some(50.0),
            refusals: Some(5.0),
            heap_left: Some(2.0),
        },
        ..Diagnostics::default()
    };
    Arc::new(EnsembleStatus { health, maintenance, ..status })
}

fn snapshot() -> Snapshot {
    let forbidden = vec![Permission::new("watch", "", "events")];
    let cluster = ClusterState {
        name: "alpha".into(),
        ensembles: 1,
        unreachable_since: Some(Timestamp::from_ms(1)),
        no_access: None,
        ready: true,
        forbidden,
    };
    Snapshot {
        statuses: vec![orders(Health::AtRisk, Some(Maintenance::Restarting))],
        clusters: vec![cluster],
        open_operations: Some(2),
        last_exact_backups: vec![LastExactBackup {
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            at: Some(Timestamp::from_ms(5_000)),
            ships_logs: true,
            shipped_until: None,
            has_rehearsals: true,
            proven_at: None,
        }],
        last_backups: vec![LastBackup {
            ensemble: EnsembleName::new("alpha", "prod", "orders"),
            is_complete: true,
            complete_at: Some(Timestamp::from_ms(1_795_442_537_250)),
        }],
        overdue_backups: vec![EnsembleName::new("alpha", "prod", "orders")],
        unreadable_rows: vec![("timeline", 2)],
    }
}

fn labels(text: &str, family: &str) -> String {
    let series = text
        .lines()
        .find(|line| !line.starts_with('#') && line.starts_with(family))
        .unwrap_or_default();
    let inside = series
        .split_once('{')
        .map_or("", |(_, rest)| rest.rsplit_once('}').map_or("", |(inside, _)| inside));
    let keys = inside
        .split("\",")
        .filter_map(|pair| pair.split_once('='))
        .map(|(key, _)| key)
        .filter(|key| *key != "le");
    // A route holds braces and slashes, but neither a quote nor an equals sign.
    keys.collect::<Vec<_>>().join(", ")
}

#[test]
fn metrics_reference_is_current() {
    let text = sample_metrics().encode(&snapshot(), NOW);
    let mut rows = Vec::new();
    for (name, kind) in
        text.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split_once(' '))
    {
        let prefix = format!("# HELP {name} ");
        let help = text.lines().find_map(|line| line.strip_prefix(prefix.as_str())).unwrap();
        rows.push([
            code(name),
            kind.to_owned(),
            labels(&text, name),
            format!("{}.", help.trim_end_matches('.')),
        ]);
    }
    rows.sort();
    let intro = "# Metrics\n\nMenagerie serves these metrics at `/metrics` on the address of the \
        [configuration key](configuration.md) `metrics_listen`. Each replica counts its own work, \
        and a member's figure is absent while it is unknown.\n";
    assert_current(
        "metrics.md",
        &format!("{intro}{}", table(["name", "kind", "labels", "meaning"], rows)),
    );
}

#[test]
fn stale_verdict_series_are_removed() {
    let metrics = sample_metrics();
    let mut state = snapshot();
    let row = r#"menagerie_ensemble_verdict{cluster="alpha",namespace="prod",ensemble="orders",health="at_risk"} 1"#;
    assert!(metrics.encode(&state, NOW).lines().any(|line| line == row));
    assert!(metrics.encode(&state, NOW).contains("menagerie_ensemble_underway{"));
    state.statuses = vec![orders(Health::Healthy, None)];
    let later = metrics.encode(&state, NOW);
    assert!(
        !later.contains("menagerie_ensemble_underway{"),
        "a stale series would suppress alerts"
    );
    assert!(later.contains(r#"health="serves""#) && !later.contains(r#"health="at_risk""#));
    state.statuses.clear();
    assert!(!metrics.encode(&state, NOW).contains("menagerie_ensemble_verdict"));
}

#[test]
fn open_operations_are_omitted_without_postgres() {
    let text = sample_metrics().encode(&Snapshot { open_operations: None, ..snapshot() }, NOW);
    assert!(!text.contains("menagerie_operations_open") && text.contains("menagerie_can_record 0"));
}

#[test]
fn unknown_http_method_is_labelled_other() {
    let metrics = sample_metrics();
    metrics.record_request("BREW", "(none)", 405, Duration::ZERO);
    let text = metrics.encode(&snapshot(), NOW);
    assert!(
        text.contains(r#"method="other",route="(none)",class="4xx""#) && !text.contains("BREW")
    );
}

#[test]
fn stream_counts_as_open_until_dropped() {
    let metrics = sample_metrics();
    let stream = metrics.track_stream("page");
    assert!(metrics.encode(&snapshot(), NOW).contains(r#"menagerie_streams_open{door="page"} 1"#));
    drop(stream);
    assert!(metrics.encode(&snapshot(), NOW).contains(r#"menagerie_streams_open{door="page"} 0"#));
}

#[test]
fn member_gauges_use_base_units_and_omit_unknowns() {
    let text = sample_metrics().encode(&snapshot(), NOW);
    let values = |name: &str| -> Vec<&str> {
        text.lines()
            .filter_map(|line| {
                line.strip_prefix("menagerie_member_")?.strip_prefix(name)?.rsplit(' ').next()
            })
            .collect()
    };
    let names = [
        "latency_seconds",
        "file_descriptors_ratio",
        "data_heap_ratio",
        "volume_left_seconds",
        "clock_offset_seconds",
    ];
    assert_eq!(names.map(values), [["0.0025"], ["0.25"], ["0.125"], ["129600"], ["2"]]);
    assert_eq!(values("answer_age_seconds"), ["3"; 3]);
}
