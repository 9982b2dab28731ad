//! Real-world layouts that Menagerie doesn't create: members spread over several workloads, IDs
//! that start at 0, TLS-only ports.
//!
//! Each file in `tests/wild/` states the expected result in its first lines. The most revealing
//! ones run here.

use std::{fs, path::Path, time::Duration};

use kube::api::{DeleteParams, ListParams};
use menagerie_core::config::Route;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, MyId, ServerFault, ensemble::finding::Finding,
};
use menagerie_view::fleet::object_action::ObjectAction;
use serde_json::Value;
use tokio::time::{Instant, sleep};

use crate::support::{
    kube::TestNamespace,
    postgres::TestDatabase,
    test_server::{TestServer, config, signed_in, test_cluster},
};

/// File, ensemble name, voter IDs and observer IDs.
const HEALTHY_SAMPLES: [(&str, &str, &[MyId], &[MyId]); 5] = [
    ("one-statefulset-a-member", "fjord-1", &[1, 2, 3], &[]),
    ("myid-from-zero", "juniper", &[0, 1, 2], &[]),
    ("observers-apart", "indigo", &[1, 2, 3], &[4, 5]),
    ("deployment-a-member", "sorrel-1", &[1, 2, 3], &[]),
    ("tls-only", "violet", &[1, 2, 3], &[]),
];

/// Generous, because many servers start slowly when they start together.
const START_TIMEOUT: Duration = Duration::from_secs(240);

/// Applies a sample file in a new namespace, using the node's local image.
async fn deploy_sample(file: &str) -> TestNamespace {
    let text = fs::read_to_string(
        Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/wild/{file}.yaml")),
    )
    .unwrap();
    let objects = text.split("\n---\n").map(|object| {
        let mut object: Value = serde_saphyr::from_str(object).unwrap();
        replace_images(&mut object);
        object.to_string()
    });
    let fixture = TestNamespace::new(Route::Auto).await;
    fixture.apply(&objects.collect::<Vec<_>>().join("\n---\n")).await;
    fixture
}

fn replace_images(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                if key == "image" { *field = "IMAGE".into() } else { replace_images(field) }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(replace_images),
        _ => {}
    }
}

async fn wait_for_status(
    server: &TestServer,
    name: &EnsembleName,
    predicate: impl Fn(&EnsembleStatus) -> bool,
) {
    let started = Instant::now();
    loop {
        let status = server.app.services.state.statuses.find(name).map(|row| row.status);
        if status.as_ref().is_some_and(|status| predicate(status)) {
            return;
        }
        assert!(started.elapsed() < START_TIMEOUT, "{name}: {status:#?}");
        sleep(Duration::from_millis(200)).await;
    }
}

fn member_ids(status: &EnsembleStatus, is_voter: bool) -> Vec<MyId> {
    status
        .members
        .iter()
        .filter(|member| member.votes() == is_voter)
        .map(|member| member.myid)
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_layouts_are_listed_once_and_healthy() {
    let (server, database) = signed_in().await;
    // One at a time: this many servers at once would starve the members of other tests.
    for (file, name, voters, observers) in HEALTHY_SAMPLES {
        let fixture = deploy_sample(file).await;
        let is_healthy = |status: &EnsembleStatus| {
            let has_all_members = (member_ids(status, true), member_ids(status, false))
                == (voters.to_vec(), observers.to_vec());
            has_all_members
                && status.health == Health::Healthy
                && status.quorum.serving == 3
                && status.single_leader().is_some()
        };
        wait_for_status(&server, &fixture.name(name), is_healthy).await;
        let names = server
            .app
            .services
            .state
            .names()
            .into_iter()
            .filter(|listed| listed.namespace == fixture.namespace);
        assert_eq!(
            names.map(|listed| listed.name).collect::<Vec<_>>(),
            [name],
            "one ensemble is shown once"
        );
        if name == "fjord-1" {
            // The URL of any one workload shows the whole ensemble.
            let response =
                server.get(&format!("/ensembles/test/{}/fjord-3", fixture.namespace)).await;
            let page = response.text().await.unwrap();
            assert!(page.contains("fjord-1-0") && page.contains("fjord-3-0"));
            assert_grouped_during_outage(&fixture, &database).await;
        }
        fixture.remove().await;
    }
}

/// Asserts that a replica which starts while all members are down still shows one ensemble,
/// although no member responds and the workloads don't refer to each other.
async fn assert_grouped_during_outage(fixture: &TestNamespace, database: &TestDatabase) {
    fixture.config_maps().delete("fjord", &DeleteParams::default()).await.unwrap();
    fixture
        .pods()
        .delete_collection(&DeleteParams::default(), &ListParams::default())
        .await
        .unwrap();
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    let is_object_missing = |finding: &Finding| {
        matches!(
            finding,
            Finding::ObjectMissing { members, .. } if *members == [1, 2, 3]
        )
    };
    wait_for_status(&server, &fixture.name("fjord-1"), |status| {
        status.findings.iter().any(is_object_missing)
    })
    .await;
    assert!(server.app.services.state.statuses.find(&fixture.name("fjord-2")).is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_server_is_discovered_by_srvr_probe() {
    let (server, _database) = signed_in().await;
    let fixture = deploy_sample("nothing-but-an-image").await;
    let found_by_probe = |status: &EnsembleStatus| {
        status.evidence.first().is_some_and(|evidence| evidence.fact == "answers srvr")
    };
    wait_for_status(&server, &fixture.name("depot"), |status| {
        found_by_probe(status) && status.health == Health::Healthy
    })
    .await;
    fixture.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn member_without_peers_names_workload_to_scale() {
    let (server, _database) = signed_in().await;
    let fixture = deploy_sample("scaled-to-one").await;
    let is_missing_peers = |finding: &Finding| {
        matches!(
            finding,
            Finding::VotersScaledAway { voters: 3, desired: 1, object } if object == "StatefulSet willow"
        )
    };
    wait_for_status(&server, &fixture.name("willow"), |status| {
        status.health == Health::NoQuorum && status.findings.iter().any(is_missing_peers)
    })
    .await;
    fixture.remove().await;
}

/// Waits for the faults diagnosed from the members' logs, and returns each with its members.
async fn wait_for_faults(
    server: &TestServer,
    name: &EnsembleName,
) -> Vec<(Vec<MyId>, ServerFault)> {
    // Exit code 14 only says that the server cannot listen. The log then gives the reason.
    let is_explained = |finding: &Finding| {
        matches!(
            finding,
            Finding::Faulty { fault, .. } if !matches!(fault, ServerFault::CannotListen { .. })
        )
    };
    let is_vague =
        |finding: &Finding| matches!(finding, Finding::Faulty { .. }) && !is_explained(finding);
    wait_for_status(server, name, |status| {
        status.findings.iter().any(is_explained) && !status.findings.iter().any(is_vague)
    })
    .await;
    let status = server.app.services.state.statuses.find(name).unwrap().status;
    let as_fault = |finding: &Finding| match finding {
        Finding::Faulty { members, fault } => Some((members.clone(), fault.clone())),
        _ => None,
    };
    status.findings.iter().filter_map(as_fault).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_hosts_and_swapped_ids_are_diagnosed() {
    let (server, _database) = signed_in().await;
    let isolated = deploy_sample("members-never-meet").await;
    let swapped = deploy_sample("ids-swapped").await;
    let faults = wait_for_faults(&server, &swapped.name("poplar")).await;
    assert!(
        matches!(
            &faults[..],
            [(members, ServerFault::IdAddressMismatch { .. })] if members.iter().all(|myid| *myid < 3)
        ),
        "{faults:?}"
    );
    let faults = wait_for_faults(&server, &isolated.name("hazel")).await;
    assert!(
        matches!(
            &faults[..],
            [(_, ServerFault::HostsUnknown { hosts })] if hosts.iter().all(|host| host.starts_with("hazel-"))
        ),
        "{faults:?}"
    );
    isolated.remove().await;
    swapped.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn user_can_hide_and_unhide_ensemble() {
    let (server, _database) = signed_in().await;
    let fixture = deploy_sample("confluent-one-port").await;
    let name = fixture.name("lagoon");
    wait_for_status(&server, &name, |status| status.health == Health::Healthy).await;
    let page =
        server.get(&menagerie_routes::ensemble(&name).to_string()).await.text().await.unwrap();
    assert!(page.contains("Not ZooKeeper? Hide it"), "{page}");
    let apply_action = async |action| {
        let url = menagerie_routes::object(&name, action).to_string();
        assert!(server.get(&url).await.text().await.unwrap().contains("menagerie.dev/zookeeper="));
        assert_eq!(
            TestServer::location(&server.post(&url, &[("reason", "not ours")]).await),
            "/objects"
        );
    };
    apply_action(ObjectAction::Hide).await;
    server
        .wait_until("the ensemble is hidden", async || {
            server.app.services.state.statuses.find(&name).is_none()
        })
        .await;
    assert!(server.get("/objects").await.text().await.unwrap().contains("Hidden by its label."));
    apply_action(ObjectAction::Show).await;
    wait_for_status(&server, &name, |status| status.health == Health::Healthy).await;
    fixture.remove().await;
}
