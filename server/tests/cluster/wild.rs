//! Real-world layouts that Menagerie doesn't create: members spread over several workloads, IDs that start at 0, TLS-only ports.
//!
//! Each file in `tests/wild/` states the expected result in its first lines. The most revealing ones run here.

use std::{fs, path::Path, time::Duration};

use kube::api::{DeleteParams, ListParams};
use menagerie_core::config::Route;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, MyId, ServerFault, ensemble::finding::Finding, fleet::object_deed::ObjectDeed,
};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use crate::support::{
    kube::Site,
    panel::{TestPanel, config, signed_in, test_cluster},
    postgres::TestDatabase,
};

/// File, ensemble name, voter IDs and observer IDs.
const SERVE: [(&str, &str, &[MyId], &[MyId]); 5] = [
    ("one-statefulset-a-member", "fjord-1", &[1, 2, 3], &[]),
    ("myid-from-zero", "juniper", &[0, 1, 2], &[]),
    ("observers-apart", "indigo", &[1, 2, 3], &[4, 5]),
    ("deployment-a-member", "sorrel-1", &[1, 2, 3], &[]),
    ("tls-only", "violet", &[1, 2, 3], &[]),
];

/// Generous, because many servers start slowly when they start together.
const PATIENCE: Duration = Duration::from_secs(240);

/// Applies a sample file in a new namespace, using the node's local image.
async fn sample(file: &str) -> Site {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/wild/{file}.yaml"))).unwrap();
    let objects = text.split("\n---\n").map(|object| {
        let mut object: Value = serde_saphyr::from_str(object).unwrap();
        with_image(&mut object);
        object.to_string()
    });
    let site = Site::new(Route::Auto).await;
    site.write(&objects.collect::<Vec<_>>().join("\n---\n")).await;
    site
}

fn with_image(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                if key == "image" { *field = "IMAGE".into() } else { with_image(field) }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(with_image),
        _ => {}
    }
}

async fn until(panel: &TestPanel, name: &EnsembleName, is_so: impl Fn(&EnsembleStatus) -> bool) {
    let began = Instant::now();
    loop {
        let status = panel.panel.services.present.board.find(name).map(|row| row.status);
        if status.as_ref().is_some_and(|status| is_so(status)) {
            return;
        }
        assert!(began.elapsed() < PATIENCE, "{name}: {status:#?}");
        sleep(Duration::from_millis(200)).await;
    }
}

fn ids(status: &EnsembleStatus, votes: bool) -> Vec<MyId> {
    status.members.iter().filter(|member| member.votes() == votes).map(|member| member.myid).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_layouts_are_listed_once_and_healthy() {
    let (panel, database) = signed_in().await;
    // One at a time: this many servers at once would starve the members of other tests.
    for (file, name, voters, observers) in SERVE {
        let site = sample(file).await;
        let serves = |status: &EnsembleStatus| {
            let whole = (ids(status, true), ids(status, false)) == (voters.to_vec(), observers.to_vec());
            whole && status.health == Health::Serves && status.quorum.serving == 3 && status.single_leader().is_some()
        };
        until(&panel, &site.name(name), serves).await;
        let names = panel.panel.services.present.names().into_iter().filter(|shown| shown.namespace == site.namespace);
        assert_eq!(names.map(|shown| shown.name).collect::<Vec<_>>(), [name], "one ensemble is shown once");
        if name == "fjord-1" {
            // The URL of any one workload shows the whole ensemble.
            let part = panel.get(&format!("/ensembles/test/{}/fjord-3", site.namespace)).await;
            let page = part.text().await.unwrap();
            assert!(page.contains("fjord-1-0") && page.contains("fjord-3-0"));
            is_one_in_an_outage(&site, &database).await;
        }
        site.remove().await;
    }
}

/// Asserts that a replica which starts while all members are down still shows one ensemble, although no member responds and the workloads
/// don't refer to each other.
async fn is_one_in_an_outage(site: &Site, database: &TestDatabase) {
    site.config_maps().delete("fjord", &DeleteParams::default()).await.unwrap();
    site.pods().delete_collection(&DeleteParams::default(), &ListParams::default()).await.unwrap();
    let panel = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    let lacks = |finding: &Finding| matches!(finding, Finding::ObjectMissing { members, .. } if *members == [1, 2, 3]);
    until(&panel, &site.name("fjord-1"), |status| status.findings.iter().any(lacks)).await;
    assert!(panel.panel.services.present.board.find(&site.name("fjord-2")).is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_server_is_discovered_by_srvr_probe() {
    let (panel, _database) = signed_in().await;
    let site = sample("nothing-but-an-image").await;
    let says_so = |status: &EnsembleStatus| status.evidence.first().is_some_and(|evidence| evidence.fact == "answers srvr");
    until(&panel, &site.name("depot"), |status| says_so(status) && status.health == Health::Serves).await;
    site.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn member_without_peers_names_workload_to_scale() {
    let (panel, _database) = signed_in().await;
    let site = sample("scaled-to-one").await;
    let wants = |finding: &Finding| matches!(finding, Finding::LooksForOthers { myid: 1, object } if object == "StatefulSet willow");
    until(&panel, &site.name("willow"), |status| status.health == Health::NoQuorum && status.findings.iter().all(wants)).await;
    site.remove().await;
}

/// Waits for the faults diagnosed from the members' logs, and returns each with its members.
async fn faulty(panel: &TestPanel, name: &EnsembleName) -> Vec<(Vec<MyId>, ServerFault)> {
    // Exit code 14 only says that the server cannot listen. The log then gives the reason.
    let is_explained =
        |finding: &Finding| matches!(finding, Finding::Faulty { fault, .. } if !matches!(fault, ServerFault::CannotListen { .. }));
    let is_vague = |finding: &Finding| matches!(finding, Finding::Faulty { .. }) && !is_explained(finding);
    until(panel, name, |status| status.findings.iter().any(is_explained) && !status.findings.iter().any(is_vague)).await;
    let status = panel.panel.services.present.board.find(name).unwrap().status;
    let of = |finding: &Finding| match finding {
        Finding::Faulty { members, fault } => Some((members.clone(), fault.clone())),
        _ => None,
    };
    status.findings.iter().filter_map(of).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn unknown_hosts_and_swapped_ids_are_diagnosed() {
    let (panel, _database) = signed_in().await;
    let (strangers, swapped) = (sample("members-never-meet").await, sample("ids-swapped").await);
    let found = faulty(&panel, &swapped.name("poplar")).await;
    assert!(matches!(&found[..], [(members, ServerFault::IdOfAnother { .. })] if members.iter().all(|myid| *myid < 3)), "{found:?}");
    let found = faulty(&panel, &strangers.name("hazel")).await;
    assert!(
        matches!(&found[..], [(_, ServerFault::HostsUnknown { hosts })] if hosts.iter().all(|host| host.starts_with("hazel-"))),
        "{found:?}"
    );
    strangers.remove().await;
    swapped.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn user_can_hide_and_unhide_ensemble() {
    let (panel, _database) = signed_in().await;
    let site = sample("confluent-one-port").await;
    let name = site.name("lagoon");
    until(&panel, &name, |status| status.health == Health::Serves).await;
    let page = panel.get(&menagerie_routes::ensemble(&name).to_string()).await.text().await.unwrap();
    assert!(page.contains("Not ZooKeeper? Hide it"), "{page}");
    let declare = async |deed| {
        let address = menagerie_routes::object(&name, deed).to_string();
        assert!(panel.get(&address).await.text().await.unwrap().contains("menagerie.dev/zookeeper="));
        assert_eq!(TestPanel::leads_to(&panel.post(&address, &[("reason", "not ours")]).await), "/objects");
    };
    declare(ObjectDeed::Hide).await;
    panel.until("the ensemble is hidden", async || panel.panel.services.present.board.find(&name).is_none()).await;
    assert!(panel.get("/objects").await.text().await.unwrap().contains("Hidden by its label."));
    declare(ObjectDeed::Show).await;
    until(&panel, &name, |status| status.health == Health::Serves).await;
    site.remove().await;
}
