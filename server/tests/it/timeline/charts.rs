//! The charts and alerts of an incident, as the server renders them for a browser without
//! JavaScript.

use std::collections::BTreeMap;

use menagerie_core::clock::Clock;
use menagerie_model::{
    EnsembleName, Timestamp,
    access::Scope,
    alerts::{Alert, AlertEvent, Evidence, Rule},
    timeline::series::{Metric, Series},
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_store::{PackedSeries, PathMinute, TimelineRow};
use regex::Regex;

use crate::support::{
    members::Members,
    test_server::{TestServer, shared_ensemble_path, signed_in_to},
    users::api_client,
};

const NOON: Timestamp = Timestamp::from_ms(1_795_435_200_000);

/// Builds an hour of metrics. The leader is down from minute 20 to 25, while requests pile up at
/// the new leader. Nothing is recorded from minute 40 to 45.
fn incident() -> Series {
    let mut series = Series::new(NOON, HOUR, MINUTE);
    for (minute, myid) in (0..60)
        .filter(|minute| !(40..45).contains(minute))
        .flat_map(|minute| [1, 2, 3].map(|myid| (minute, myid)))
    {
        let at = series.at(minute);
        let is_outage = (20..25).contains(&minute);
        let is_leader = myid == if minute < 20 { 1 } else { 2 };
        if is_outage && myid == 1 {
            series.record(Metric::Role, myid, at, 7);
            continue;
        }
        series.record(Metric::Role, myid, at, 1 + u32::from(is_leader));
        series.record(
            Metric::Latency,
            myid,
            at,
            if is_outage && is_leader { 420 } else { 10 * u32::from(myid) },
        );
        series.record(Metric::Bytes, myid, at, 2_000 + minute as u32 / 15 * 500);
    }
    series
}

#[tokio::test(flavor = "multi_thread")]
async fn charts_show_roles_peaks_gaps_and_previous_day() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let name = EnsembleName::new("test", url.split('/').nth(3).unwrap(), "zk");
    let mut yesterday = Series::new(NOON.plus_ms(-DAY), HOUR, HOUR);
    yesterday.record(Metric::Latency, 1, yesterday.from, 50);
    database
        .store
        .save_series(
            &[incident(), yesterday]
                .map(|series| (name.clone(), PackedSeries::pack(&series).unwrap())),
        )
        .await
        .unwrap();

    let page = server
        .get(&format!("{url}/timeline?range=1h&at={}", NOON.plus_ms(30 * MINUTE).rfc3339()))
        .await
        .text()
        .await
        .unwrap();
    let chart_parts = Regex::new(r#"(?s)<h3>.*?</strong>|<svg role="img".*?</svg>|<div [^>]*class="(axis|ticks-y)".*?</div>"#).unwrap();
    let hydration_markers = Regex::new("<!(--[^>]*)?>").unwrap();
    let rendered: Vec<_> = chart_parts
        .find_iter(&page)
        .map(|part| hydration_markers.replace_all(part.as_str(), "").replace("<path", "\n  <path"))
        .collect();
    insta::assert_snapshot!(rendered.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn fixed_range_selects_markers_and_alerts_and_survives_a_mute() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let name = EnsembleName::new("test", url.split('/').nth(3).unwrap(), "zk");
    let scope = Scope::Ensemble(name.clone());
    let start = Clock.now().floor(HOUR).plus_ms(-2 * HOUR);
    let minute = |minute: i64| start.plus_ms(minute * MINUTE);
    let periods = [
        ("pod-before", 1, 9),
        ("pod-within", 20, 25),
        ("pod-across", 5, 50),
        ("pod-after", 41, 45),
    ];
    let alerts = periods.map(|(pod, since, until)| Alert {
        id: pod.into(),
        scope: scope.clone(),
        rule: Rule::Heap,
        since: minute(since),
        resolved_at: Some(minute(until)),
        evidence: Evidence::Number { pod: pod.into(), value: 2, limit: 1 },
        acknowledged_by: None,
        diagnosis: None,
        notified: BTreeMap::new(),
    });
    database.store.save_alerts(&alerts).await.unwrap();
    database
        .store
        .save_timeline(&[TimelineRow::alert(
            &scope,
            minute(20),
            Some(Rule::Heap),
            AlertEvent::Fired,
        )])
        .await
        .unwrap();
    database
        .store
        .save_series(&[(
            name.clone(),
            PackedSeries::pack(&Series { from: start, ..incident() }).unwrap(),
        )])
        .await
        .unwrap();
    let range =
        format!("from={}&to={}&tz=Asia%2FTokyo", minute(10).rfc3339(), minute(40).rfc3339())
            .replace(':', "%3A");

    let timeline = server.get(&format!("{url}/timeline?{range}")).await.text().await.unwrap();
    assert_eq!(
        timeline.matches(r#"d="M60.5 0V100" class="e-fault""#).count(),
        5,
        "three lanes and two charts"
    );
    let tab = format!("{url}/alerts?{range}");
    let page = server.get(&tab).await.text().await.unwrap();
    assert_eq!(
        periods.map(|(pod, ..)| page.contains(&format!("{pod} reached"))),
        [false, true, true, false]
    );
    let muted = server
        .post(
            &format!("/alerts/mutes?ensemble={name}&{range}"),
            &[("scope", "test"), ("hours", "1"), ("reason", "CHG-1")],
        )
        .await;
    assert_eq!(TestServer::location(&muted), tab);
}

#[tokio::test(flavor = "multi_thread")]
async fn paths_are_charted_only_for_those_who_may_read_them() {
    let (server, database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let name = EnsembleName::new("test", url.split('/').nth(3).unwrap(), "zk");
    // A viewer sees no history from before the ensemble was created.
    let now = server.app.services.clock.now().floor(MINUTE);
    let minute = |(path, minute): (&str, i64)| {
        let mut series = Series::new(now.plus_ms(minute * MINUTE), MINUTE, MINUTE);
        series.record(Metric::Reads, 0, series.from, 250);
        PathMinute::new(&name, path, &series).unwrap()
    };
    database
        .store
        .save_path_series(
            &[("team", -1), ("team", 0), ("<other>", 0), ("earlier", -90)].map(minute),
        )
        .await
        .unwrap();

    let query = format!("range=1h&at={}", now.rfc3339());
    for (scope, expected) in
        [("", &["/<other>", "/team"][..]), (":/team", &["/team"]), (":/team/a", &[])]
    {
        let viewer = api_client(&server, "viewer", &format!("{name}{scope}")).await;
        let (_, series) = viewer.get(&format!("{url}/series?{query}")).await;
        let paths = series["paths"].as_array().unwrap();
        assert_eq!(
            paths.iter().map(|path| path["path"].as_str().unwrap()).collect::<Vec<_>>(),
            expected,
            "{scope}"
        );
        assert!(
            paths.iter().all(|path| path["reads"].as_array().unwrap().contains(&25.0.into())),
            "{series}"
        );
    }
    let members = PackedSeries::pack(&Series { from: now.plus_ms(-HOUR), ..incident() }).unwrap();
    database.store.save_series(&[(name, members)]).await.unwrap();
    let page = server.get(&format!("{url}/timeline?{query}")).await.text().await.unwrap();
    assert!(
        page.contains("Reads by path")
            && page.contains("/&lt;other&gt;")
            && !page.contains("Writes by path")
    );
}
