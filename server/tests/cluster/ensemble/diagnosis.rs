//! Checks that a real fault appears in the diagnosis file and in the history. `make incidents`
//! checks the causes themselves.

use kube::api::DeleteParams;
use menagerie_core::{clock::Clock, config::Config};
use menagerie_model::{Health, ServerFault, actions::intent::Intent, timeline::Event};
use menagerie_view::timeline::{TimelineQuery, incident::Incident};

use crate::support::{
    creation::create,
    ensemble::{EnsembleOptions, TestEnsemble},
    interruptions::wait_for_leader,
    operations::{
        admin, assert_succeeded, start_operation, wait_for_end, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

fn with_history(database: &TestDatabase, ensemble: &TestEnsemble) -> Config {
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.history.enabled = true;
    config
}

#[tokio::test(flavor = "multi_thread")]
async fn diagnosis_follows_permissions_and_keeps_its_start_over_a_restart() {
    let script = "echo ssl.keyStore.password=hunter2; SERVER_JVMFLAGS=-XX:+UseParNewGC exec \
        zkServer.sh start-foreground";
    let options =
        EnsembleOptions { files: vec![("start.sh", script.into())], ..EnsembleOptions::default() };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
    let name = ensemble.name();
    let database = TestDatabase::new().await;
    let server = TestServer::start(with_history(&database, &ensemble)).await;
    server.sign_in().await;
    let status = |server: &TestServer| server.app.services.lookup().status_of(&name);
    let is_named = async || {
        status(&server)
            .is_ok_and(|status| status.fault_of(1) == Some(&ServerFault::JvmOptionsInvalid))
    };
    wait_until("the cause is named", 180, is_named).await;

    for (role, may_read_logs) in [("operator", true), ("viewer", false)] {
        let shell = Shell::new(&server.url, &api_client(&server, role, "*").await.secret);
        let (code, file) = shell.run(&["diagnose", &name.to_string()]).await;
        assert!(
            code == 0
                && file.contains("the JVM refuses its options")
                && file.contains("kind: StatefulSet"),
            "{file}"
        );
        assert_eq!(
            [file.contains("Unrecognized VM option"), file.contains("password=[masked]")],
            [may_read_logs; 2],
            "{file}"
        );
        assert!(!file.contains("hunter2"), "{file}");
    }

    let is_recorded = async || {
        let states =
            database.store.states_before(std::slice::from_ref(&name), Clock.now()).await.unwrap();
        states.values().any(|state| state.health == Health::NoQuorum && !state.out_since.is_empty())
    };
    wait_until("the outage is recorded", 120, is_recorded).await;
    let since = status(&server).unwrap().members[0].since;
    drop(server);
    let restarted = TestServer::start(with_history(&database, &ensemble)).await;
    wait_until("the start is kept", 60, async || {
        status(&restarted).is_ok_and(|status| status.members[0].since == since)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_after_an_operation_has_a_row_of_its_own() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let server = TestServer::start(with_history(&database, &ensemble)).await;
    let services = &server.app.services;
    assert_succeeded(&create(services, &name, 1).await);
    let groups = async || {
        services
            .timeline()
            .get_timeline_page(&admin(), &name, &TimelineQuery::default())
            .await
            .unwrap()
            .groups
    };
    let has_event = async |is_wanted: fn(&Event) -> bool| {
        groups().await.iter().flat_map(|group| &group.entries).any(|(_, event)| is_wanted(event))
    };
    let is_healthy = |event: &Event| matches!(event, Event::Health { health: Health::Healthy, .. });
    wait_until("recording has begun", 120, async || has_event(is_healthy).await).await;
    let id = start_operation(services, &name, Intent::Scale { to: 3 }).await.unwrap();
    assert_succeeded(&wait_for_end(services, &id, 300).await);
    wait_until_healthy(services, &name).await;
    let ended_at = Clock.now();
    wait_until("the operation is some seconds ago", 20, async || {
        Clock.now() > ended_at.plus_ms(10_000)
    })
    .await;

    let deleted_at = Clock.now();
    ensemble
        .pods()
        .delete(&wait_for_leader(&ensemble).await, &DeleteParams::default())
        .await
        .unwrap();
    let incidents = async || -> Vec<Incident> {
        groups().await.iter().filter_map(|group| group.incident).collect()
    };
    let is_over =
        async || incidents().await.first().is_some_and(|last| last.ended > Some(deleted_at));
    wait_until("the member is back", 180, is_over).await;
    let [deletion, operation, ..] = incidents().await[..] else { panic!("{:?}", groups().await) };
    assert!(
        !deletion.is_operation && deletion.maintenance.is_none() && deletion.began > Some(ended_at),
        "{deletion:?}"
    );
    assert!(
        operation.is_operation && operation.ended.is_some_and(|at| at <= ended_at),
        "{operation:?}"
    );
}
