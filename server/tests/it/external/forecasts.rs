//! Forecasts based on a real member and a real Prometheus.

use std::fmt::Write;

use menagerie_core::{clock::Clock, config::PrometheusConfig};
use menagerie_model::{
    Health, VariantArray,
    alerts::Rule,
    ensemble::finding::Finding,
    timeline::series::Metric,
    timestamp::{DAY, MINUTE},
};
use menagerie_view::timeline::TimelineQuery;

use crate::support::{
    authority::Authority,
    ensemble::{EnsembleOptions, TestEnsemble},
    members::connector,
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    receivers::Tool,
    test_server::{TestServer, config, test_cluster},
};

const SETTINGS: &str = "maxClientCnxns=20\n\
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
    ssl.keyStore.location=/conf/server.pem\nssl.trustStore.location=/conf/authority.pem\n";

/// Generates three days of samples for a pod and its 10 GB volume, which grows by 1 GB a day with a
/// sawtooth from autopurge. A second cluster uses the same names.
fn sample_history(namespace: &str) -> String {
    type Value<'a> = &'a dyn Fn(i64) -> f64;
    const POINTS: i64 = 3 * DAY / (2 * MINUTE);
    let used = |point: i64| 5e9 + point as f64 * 1e9 / 720.0 + (point % 30) as f64 * 1e6;
    let claim = r#"persistentvolumeclaim="data-zk-0""#;
    let pod = r#"pod="zk-0",container="zookeeper""#;
    let series: [(&str, String, Value<'_>); 10] = [
        ("kubelet_volume_stats_used_bytes", claim.into(), &used),
        ("kubelet_volume_stats_available_bytes", claim.into(), &|point| 1e10 - used(point)),
        ("kubelet_volume_stats_capacity_bytes", claim.into(), &|_| 1e10),
        ("container_cpu_usage_seconds_total", pod.into(), &|point| point as f64 * 30.0),
        ("container_memory_working_set_bytes", pod.into(), &|_| 750.0),
        ("kube_pod_container_resource_requests", format!(r#"{pod},resource="cpu""#), &|_| 0.5),
        ("kube_pod_container_resource_requests", format!(r#"{pod},resource="memory""#), &|_| {
            1_000.0
        }),
        ("zk_znode_count", pod.into(), &|point| if point == 100 { 777.0 } else { 5.0 }),
        ("fsynctime_sum", pod.into(), &|point| point as f64 * 40.0),
        ("fsynctime_count", pod.into(), &|point| point as f64 * 10.0),
    ];
    // The last samples are in the future, so that a rate can be computed however long the test
    // takes.
    let start_s = Clock.now().plus_ms(-3 * DAY).ms() / 1_000;
    let mut text = String::new();
    for (name, labels, value) in series {
        for (cluster, factor) in
            [("test", 1.0), ("other", if name.contains("capacity") { 1.0 } else { 9.0 })]
        {
            for point in 0..POINTS + 10 {
                writeln!(
                    text,
                    r#"{name}{{cluster="{cluster}",namespace="{namespace}",{labels}}} {} {}"#,
                    value(point) * factor,
                    start_s + point * 120
                )
                .unwrap();
            }
        }
    }
    text
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs promtool: `make test-external`"]
async fn prometheus_feeds_forecasts_and_backfills_timeline() {
    let database = TestDatabase::new().await;
    let authority = Authority::new();
    let files = vec![
        ("server.pem", authority.issue("zookeeper")),
        ("authority.pem", authority.certificate.clone()),
    ];
    let options = EnsembleOptions {
        zoo_cfg: SETTINGS,
        secure_port: Some(2281),
        files,
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
    let prometheus = Tool::prometheus(&sample_history(&ensemble.namespace)).await;
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.probe.survey_interval_s = 3;
    let url = prometheus.url.clone().into();
    let matchers = r#"cluster="test""#.into();
    config.prometheus = vec![PrometheusConfig {
        cluster: "test".into(),
        url,
        matchers,
        token_file: None,
        tenant: None,
    }];
    let server = TestServer::start(config).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let address = ensemble.client_address().await;
    let mut clients = Vec::new();
    wait_until("one address has 17 sessions", 120, async || {
        clients.extend(connector().connect(&address).await);
        clients.len() == 17
    })
    .await;

    let status = || services.lookup().status_of(&name).unwrap();
    let has_finding = |predicate: fn(&Finding) -> bool| status().findings.iter().any(predicate);
    let is_near_limit = |finding: &Finding| {
        matches!(finding, Finding::ConnectionsNearLimit { connections: 17.., limit: 20, .. })
    };
    let is_volume_filling = |finding: &Finding| {
        matches!(finding, Finding::VolumeFills { days: 2, per_day_mb: 950..=1_050, .. })
    };
    wait_until("both findings appear", 240, async || {
        has_finding(is_near_limit)
            && has_finding(is_volume_filling)
            && status().health == Health::Healthy
    })
    .await;
    wait_until("the member's certificate is read", 120, async || {
        status().members[0].diagnostics.certificate.is_some()
    })
    .await;
    let diagnostics = status().members[0].diagnostics;
    assert_eq!(
        diagnostics.certificate.map(|certificate| certificate.until.ms() - certificate.from.ms()),
        Some(30 * DAY)
    );
    assert_eq!((diagnostics.clock_offset_s, diagnostics.usage.memory), (Some(0), Some(0.75)));
    assert!(diagnostics.usage.cpu.is_some_and(|used| (used - 0.5).abs() < 1e-9), "{diagnostics:?}");
    assert!(
        diagnostics.usage.volume.is_some_and(|used| (0.79..0.81).contains(&used)),
        "{diagnostics:?}"
    );

    let week = TimelineQuery { range: "7d".into(), ..TimelineQuery::default() };
    wait_until("Prometheus responds in time", 120, async || {
        let page = services.timeline().get_timeline_page(&admin(), &name, &week).await.unwrap();
        let znodes = page.series.peaks(Metric::Znodes);
        let fsync = page.series.peaks(Metric::Fsync);
        let spike = page.series.point(Clock.now().plus_ms(-3 * DAY + 200 * MINUTE)).unwrap();
        assert!(
            page.prometheus_failed
                || (znodes[spike - 1..=spike].contains(&Some(777)) && znodes[50].is_none()),
            "{znodes:?}"
        );
        assert!(page.prometheus_failed || matches!(fsync[150], Some(40 | 41)), "{fsync:?}");
        !page.prometheus_failed
    })
    .await;
    let rules = prometheus.get("/api/v1/rules").await["data"]["groups"][0]["rules"].take();
    assert_eq!(rules.as_array().unwrap().len(), Rule::VARIANTS.len() + 1);
    assert_eq!(rules[Rule::VARIANTS.len()]["name"], "MenagerieDown");
    drop(prometheus);
    assert!(
        services
            .timeline()
            .get_timeline_page(&admin(), &name, &week)
            .await
            .unwrap()
            .prometheus_failed
    );
}
