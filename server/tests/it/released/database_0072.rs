//! A database in which commit c78db390 stored a tenant, an ensemble by address and an open move
//! still has all of them.

use std::fs::File;

use flate2::read::GzDecoder;
use menagerie_core::config::Config;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    database::{AGE_DEPENDENT, VOLATILE},
    database_0060::{Recording, assert_recorded_responses, restore_and_migrate},
};
use crate::support::{
    environment::repository,
    kube::offline_cluster,
    test_server::{TestServer, config},
};

#[derive(Deserialize)]
struct RecordingWithTenants {
    #[serde(flatten)]
    recording: Recording,
    /// The list of tenants while their cluster was there.
    tenants: Vec<Value>,
}

#[tokio::test(flavor = "multi_thread")]
async fn released_database_keeps_its_tenant_address_and_move() {
    let file = File::open(repository("end2end/released/answers-c78db390.json.gz")).unwrap();
    let RecordingWithTenants { mut recording, tenants } =
        serde_json::from_reader(GzDecoder::new(file)).unwrap();
    let database = restore_and_migrate("database-0072.sql.gz", &recording).await;

    let server = TestServer::start(Config {
        first_admin: None,
        ..config(&database.url(), vec![offline_cluster()])
    })
    .await;

    // That release went on showing the count of a pass that had ended.
    let moves = recording.answers.get_mut("/ensembles/by_address/billing/zk/moves").unwrap();
    moves["items"][0]["progress"] = json!(0);
    // The move's source doesn't run here, so its clients are unknown.
    assert_recorded_responses(
        &server,
        &recording,
        &[VOLATILE, AGE_DEPENDENT, &["connected"]].concat(),
    )
    .await;
    let store = &server.app.services.store;
    let [stored] = &store.tenants(None).await.unwrap()[..] else {
        panic!("there isn't exactly one tenant")
    };
    let tenant = &stored.tenant;
    assert_eq!(
        json!([
            tenant.name.to_string(),
            tenant.host.to_string(),
            tenant.chroot.as_str(),
            tenant.user,
            tenant.quota.znodes
        ]),
        json!(
            ["/ensemble", "/sharedEnsemble", "/chroot", "/user", "/quota/znodes"]
                .map(|field| tenants[0].pointer(field))
        ),
    );
    assert_eq!(store.sharings(Some(&tenant.host_uid)).await.unwrap().len(), 1);
    assert_eq!(store.unreadable.counts(), []);
}
