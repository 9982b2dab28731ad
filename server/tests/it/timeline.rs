//! The timeline records each incident once, and metrics are downsampled with age without losing
//! their peaks.

mod charts;
mod order;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::{
    Api,
    api::{DeleteParams, Patch, PatchParams},
};
use menagerie_core::clock::Clock;
use menagerie_model::{
    EnsembleName, Health, Timestamp,
    ensemble::status::KubeEvent,
    timeline::{
        Event, MemberEvent,
        series::{Metric, Series},
    },
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_store::{PackedSeries, TimelineRow};
use menagerie_view::timeline::TimelineQuery;
use serde_json::json;
use sqlx::Executor;
use tokio_util::sync::CancellationToken;

use crate::support::{
    ensemble::TestEnsemble,
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn timeline_survives_postgres_outage_and_failover() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let database = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&database.url());
    let name = ensemble.name();
    let start_replica = async |url: String| {
        let mut config = config(&url, vec![ensemble.cluster()]);
        config.history.enabled = true;
        config.probe.mntr_interval_ms = 4_000;
        TestServer::start(config).await
    };
    let event_times = async |server: &TestServer, expected: &Event| -> Vec<Timestamp> {
        let mut times = Vec::new();
        let mut query = TimelineQuery::default();
        while let Ok(page) =
            server.app.services.timeline().list_timeline(&admin(), &name, &query).await
        {
            times.extend(
                page.items.iter().filter(|(_, event)| event == expected).map(|(at, _)| *at),
            );
            let Some(older) = page.older else { break };
            query.before = older.rfc3339();
        }
        times
    };
    let scale = async |replicas: u16| {
        ensemble
            .stateful_sets()
            .patch(
                "zk",
                &PatchParams::default(),
                &Patch::Merge(json!({"spec": {"replicas": replicas}})),
            )
            .await
            .unwrap();
    };
    let first = start_replica(proxy.url()).await;
    wait_until_healthy(&first.app.services, &name).await;
    let healthy = Event::Health { health: Health::Healthy, maintenance: None };
    wait_until("recording has begun", 120, async || {
        !event_times(&first, &healthy).await.is_empty()
    })
    .await;

    proxy.cut().await;
    scale(1).await;
    let is_lost = || {
        first.app.services.lookup().status_of(&name).is_ok_and(|status| {
            status.health == Health::NoQuorum && status.since.plus_ms(8_000) < Clock.now()
        })
    };
    wait_until("the quorum has been lost for a while", 180, async || is_lost()).await;
    let restored_at = Clock.now();
    proxy.restore();
    let second = start_replica(database.url()).await;
    let lost = Event::Health { health: Health::NoQuorum, maintenance: None };
    // The ensemble also had no quorum during startup, so ignore events before the scale-down.
    let lost_at = async || {
        let scaled = event_times(&second, &Event::Size { from: 3, to: 1 }).await.pop()?;
        event_times(&second, &lost).await.into_iter().filter(|at| *at >= scaled).min()
    };
    wait_until("the quorum loss is recorded", 120, async || lost_at().await.is_some()).await;
    let at = lost_at().await.unwrap();
    assert!(at < restored_at, "the event must keep its original time");
    let query = TimelineQuery { at: at.rfc3339(), ..TimelineQuery::default() };
    let moment = second
        .app
        .services
        .timeline()
        .get_timeline_page(&admin(), &name, &query)
        .await
        .unwrap()
        .selected
        .unwrap();
    assert_eq!(
        (moment.state.unwrap().health, &moment.suspects[0].1),
        (Health::NoQuorum, &Event::Size { from: 3, to: 1 })
    );

    drop(first);
    scale(2).await;
    wait_until("the second replica takes over", 180, async || {
        event_times(&second, &Event::Size { from: 1, to: 2 }).await.len() == 1
    })
    .await;
    assert_eq!(event_times(&second, &Event::Size { from: 3, to: 1 }).await.len(), 1);
    second.sign_in().await;
    let viewer = api_client(&second, "viewer", "*").await;
    let response_contains = async |path: &str, text: &str| {
        viewer.get(&format!("/ensembles/{name}/{path}")).await.1.to_string().contains(text)
    };
    assert!(
        response_contains(
            &format!("timeline?before={}", restored_at.rfc3339()),
            "Pod zk-2, Killing"
        )
        .await
    );
    wait_until("latency is recorded", 240, async || response_contains("series", "latency").await)
        .await;
    assert!(
        response_contains("series?range=2h", r#""field":"range""#).await
            && response_contains("series?at=noon", r#""field":"at""#).await
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn external_setting_change_is_recorded_with_both_values() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let database = TestDatabase::new().await;
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.history.enabled = true;
    let server = TestServer::start(config).await;
    let name = ensemble.name();
    let recorded = async || {
        let states =
            database.store.states_before(std::slice::from_ref(&name), Clock.now()).await.unwrap();
        states.values().any(|state| state.members.iter().any(|member| member.settings[3].is_some()))
    };
    wait_until("its settings are recorded", 240, recorded).await;

    let config_maps = Api::<ConfigMap>::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let zoo_cfg = config_maps.get("zk-config").await.unwrap().data.unwrap()["zoo.cfg"].clone()
        + "maxSessionTimeout=77000\n";
    config_maps
        .patch(
            "zk-config",
            &PatchParams::default(),
            &Patch::Merge(json!({"data": {"zoo.cfg": zoo_cfg}})),
        )
        .await
        .unwrap();
    ensemble.pods().delete("zk-0", &DeleteParams::default()).await.unwrap();
    let changes = async || {
        let entries = server
            .app
            .services
            .timeline()
            .list_timeline(&admin(), &name, &TimelineQuery::default())
            .await
            .unwrap()
            .items;
        let setting = |(_, event)| match event {
            Event::Member { pod, event: MemberEvent::Setting { key, from, to } } => {
                Some((pod, key, from < to, to))
            }
            _ => None,
        };
        entries.into_iter().filter_map(setting).collect::<Vec<_>>()
    };
    wait_until("the change is recorded", 240, async || !changes().await.is_empty()).await;
    assert_eq!(changes().await, [("zk-0".into(), "maxSessionTimeout".into(), true, 77_000)]);
}

/// Two replicas downsample the rows while late rows arrive and a client reads.
#[tokio::test(flavor = "multi_thread")]
async fn concurrent_downsampling_never_hides_peaks() {
    let database = TestDatabase::new().await;
    let now = Clock.now();
    let store = &database.store;
    let hour = now.plus_ms(-3 * DAY).floor(HOUR);
    let names: Vec<_> =
        (0..8).map(|number| EnsembleName::new("alpha", "orders", format!("zk-{number}"))).collect();
    let peaks = async |name| {
        store.read_series(name, Series::new(hour, HOUR, MINUTE)).await.unwrap().peaks(Metric::Lag)
    };
    let is_written = CancellationToken::new();
    let write_and_read = async {
        for minute in 0..60 {
            let mut series = Series::new(hour.plus_ms(i64::from(minute) * MINUTE), MINUTE, 10_000);
            series.record(Metric::Lag, 1, series.from, minute);
            let rows: Vec<_> = names
                .iter()
                .map(|name| (name.clone(), PackedSeries::pack(&series).unwrap()))
                .collect();
            store.save_series(&rows).await.unwrap();
            let expected: Vec<_> =
                (0..60).map(|index| (index <= minute).then_some(index)).collect();
            assert_eq!(peaks(&names[minute as usize % names.len()]).await, expected);
        }
        is_written.cancel();
    };
    let downsample = async || {
        while !is_written.is_cancelled() {
            store.compact_history(now).await.unwrap();
        }
    };
    tokio::join!(write_and_read, downsample(), downsample());
    store.compact_history(now).await.unwrap();
    for name in &names {
        assert_eq!(peaks(name).await, (0..60).map(Some).collect::<Vec<_>>());
    }
    let tiers: Vec<i16> = sqlx::query_scalar("select distinct tier from series")
        .fetch_all(&database.pool)
        .await
        .unwrap();
    assert_eq!(tiers, [2]);
}

#[tokio::test(flavor = "multi_thread")]
async fn downsampling_keeps_peaks_and_survives_clock_jump() {
    let database = TestDatabase::new().await;
    let name = EnsembleName::new("alpha", "orders", "zk");
    let now = Clock.now();
    let store = &database.store;
    // Each age is paired with the number of 10 s points that the spike covers after downsampling.
    let ages = [(3 * HOUR, 1), (3 * DAY, 6), (30 * DAY, 60), (400 * DAY, 0)]
        .map(|(age, points)| (now.plus_ms(-age).floor(HOUR), points));
    for (hour, _) in ages {
        let minute = |index| {
            let mut series = Series::new(hour.plus_ms(index * MINUTE), MINUTE, 10_000);
            series.record(Metric::Lag, 1, series.from, if index == 7 { 900 } else { 1 });
            (name.clone(), PackedSeries::pack(&series).unwrap())
        };
        store.save_series(&(0..30).map(minute).collect::<Vec<_>>()).await.unwrap();
    }
    tokio::try_join!(store.compact_history(now), store.compact_history(now)).unwrap();
    store.compact_history(now.plus_ms(3_000 * DAY)).await.unwrap();
    for (hour, points) in ages {
        let peaks = store
            .read_series(&name, Series::new(hour, HOUR, 10_000))
            .await
            .unwrap()
            .peaks(Metric::Lag);
        assert_eq!(peaks.iter().filter(|peak| **peak == Some(900)).count(), points);
        assert!(peaks[180..].iter().all(Option::is_none));
    }
    let tiers: Vec<i16> = sqlx::query_scalar("select tier from series order by tier")
        .fetch_all(&database.pool)
        .await
        .unwrap();
    assert_eq!(tiers, [1, 2, 3]);
}

#[tokio::test]
async fn events_are_deduplicated_and_capped_per_ensemble() {
    let database = TestDatabase::new().await;
    let name = EnsembleName::new("alpha", "orders", "zk");
    let now = Clock.now().floor(HOUR);
    let insert_events = "insert into timeline select 'alpha/orders/' || name, 'event', int4send(n), now() - interval '1 day' - n * interval '1 s', '\"settings\"'
                from generate_series(1, 10100) as n, unnest('{zk,other}'::text[]) as name";
    database.pool.execute(insert_events).await.unwrap();
    for count in [1, 2] {
        let at = now.plus_ms(i64::from(count) * MINUTE);
        let event = KubeEvent {
            warning: true,
            reason: "Unhealthy".into(),
            message: "a\0b".into(),
            object: "Pod zk-0".into(),
            count,
            at,
        };
        database.store.save_timeline(&[TimelineRow::event(&name, event)]).await.unwrap();
    }
    assert_eq!(
        database.store.events_within(&name, &(now..now.plus_ms(HOUR)), 9).await.unwrap().len(),
        1
    );
    let counts: Vec<i64> =
        sqlx::query_scalar("select count(*) from timeline group by ensemble order by ensemble")
            .fetch_all(&database.pool)
            .await
            .unwrap();
    assert_eq!(counts, [10_100, 10_001]);
}

#[tokio::test]
async fn cluster_is_recorded_by_one_replica_at_a_time() {
    let database = TestDatabase::new().await;
    let first_replica = uuid::Uuid::new_v4();
    let second_replica = uuid::Uuid::new_v4();
    let clusters = ["alpha", "beta", "alpha"].map(String::from);
    let lease = async |holder, count: usize| {
        database.store.lease_history(holder, &clusters[..count]).await.unwrap().join(" ")
    };
    assert_eq!(
        [
            lease(first_replica, 1).await,
            lease(second_replica, 2).await,
            lease(first_replica, 2).await
        ],
        ["alpha", "beta", "alpha"]
    );
    database.store.release_history(first_replica).await.unwrap();
    assert_eq!(lease(second_replica, 2).await, "alpha beta");
    database
        .pool
        .execute("update history_lease set ends_at = now() - interval '1 s'")
        .await
        .unwrap();
    assert_eq!(lease(first_replica, 3).await, "alpha beta");
}
