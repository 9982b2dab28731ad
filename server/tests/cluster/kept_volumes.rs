//! Volumes retained after a deletion: a new ensemble of the same name takes them over with their data, or a user deletes them by typing the
//! name.

use kube::api::ListParams;
use menagerie_model::{
    action::create::{CreateFault, CreateForm, Field, FieldFault},
    audit::{AuditAction, AuditQuery, AuditResult},
    fleet::object_deed::ObjectDeed,
    plan::Intent,
    znode::ZnodeQuery,
};
use menagerie_service::Services;
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    ensemble::TestEnsemble,
    made::{form, make},
    members::connector,
    node,
    operations::{admin, ask, ended, scaled, serves, succeeded, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

/// Deletes the ensemble, and waits until the create form reports its retained volumes for that name.
async fn left_by_deletion(services: &Services, ensemble: &TestEnsemble, form: &CreateForm, volumes: u16) {
    let id = ask(services, &ensemble.name(), Intent::Delete { volumes: false }).await.expect("the request is accepted");
    succeeded(&ended(services, &id, 120).await);
    let kept = [CreateFault { field: Field::Name, fault: FieldFault::VolumesKept { volumes } }];
    let is_told = async || services.get_create(&admin(), form.clone()).await.unwrap().faults == kept;
    until("the retained volumes are reported", 20, is_told).await;
}

/// Creates an ensemble with data, deletes it but not its volumes, and recreates it from them.
async fn comes_back(form: CreateForm, kind: &str, panel: &TestPanel, ensemble: &TestEnsemble) {
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&make(services, &form, kind).await);
    serves(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    client.create("/kept", b"paid", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.expect("a znode");
    drop(client);
    left_by_deletion(services, ensemble, &form, 3).await;

    let taking = CreateForm { kept: "yes".into(), ..form };
    let five = services.get_create(&admin(), CreateForm { members: "5".into(), ..taking.clone() }).await.unwrap();
    assert_eq!(five.faults, [CreateFault { field: Field::Members, fault: FieldFault::KeptMembers { members: Some(3) } }]);
    succeeded(&make(services, &taking, kind).await);
    serves(services, &name).await;
    let query = ZnodeQuery { path: "/kept".into(), ..ZnodeQuery::default() };
    until("the old data is readable", 30, async || services.get_znode(&admin(), &name, &query).await.is_ok()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn retained_volumes_can_be_taken_over_or_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    panel.sign_in().await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    comes_back(form(&name, 3), "StatefulSet", &panel, &ensemble).await;

    left_by_deletion(services, &ensemble, &form(&name, 3), 3).await;
    let page = panel.get("/objects").await.text().await.unwrap();
    assert!(page.contains("Create ensemble with this data") && page.contains(&ensemble.namespace), "{page}");
    let address = menagerie_routes::object(&name, ObjectDeed::Remove).to_string();
    let refused = panel.post(&address, &[("reason", "CHG-8"), ("typed", "zk-other")]).await;
    assert!(TestPanel::leads_to(&refused).contains("reason=CHG-8"), "{refused:?}");
    let done = panel.post(&address, &[("reason", "CHG-8"), ("typed", "zk")]).await;
    assert_eq!(TestPanel::leads_to(&done), "/objects");
    until("the volumes are deleted", 30, async || ensemble.claims().list(&ListParams::default()).await.unwrap().items.is_empty()).await;
    let query = AuditQuery { action: AuditAction::RemoveVolumes.key().into(), ..AuditQuery::default() };
    let audit = services.list_audit(&admin(), &query).await.unwrap().events;
    assert_eq!(audit.iter().map(|event| event.result).collect::<Vec<_>>(), [AuditResult::Done, AuditResult::Refused]);
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_ensemble_takes_over_retained_volumes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(crate::driver_pravega::panel_config(&database.url(), &ensemble)).await;
    let form = CreateForm { driver: "pravega".into(), version: "3.8.6".into(), memory: "384Mi".into(), ..form(&ensemble.name(), 3) };
    comes_back(form, "ZookeeperCluster", &panel, &ensemble).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_uses_last_size_and_corrects_record() {
    const RECORD: &str = "/zookeeper-operator/zk";
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(crate::driver_pravega::panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    let form = CreateForm { driver: "pravega".into(), version: "3.8.6".into(), memory: "384Mi".into(), ..form(&name, 3) };
    succeeded(&make(services, &form, "ZookeeperCluster").await);
    serves(services, &name).await;
    scaled(services, &name, 5).await;
    scaled(services, &name, 3).await;
    let connect = async || connector().connect(&ensemble.client_address().await).await.expect("a session");
    connect().await.set_data(RECORD, b"CLUSTER_SIZE=7", None).await.unwrap();
    left_by_deletion(services, &ensemble, &form, 5).await;

    let objects = services.list_objects(&admin()).await;
    assert_eq!(objects.kept.iter().find(|row| row.kept.ensemble == name).unwrap().kept.members(), Some(3));
    succeeded(&make(services, &CreateForm { kept: "yes".into(), ..form }, "ZookeeperCluster").await);
    assert_eq!(connect().await.get_data(RECORD).await.unwrap().0, b"CLUSTER_SIZE=3");
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_reports_unwritable_size_record() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(crate::driver_pravega::panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    let form = CreateForm { driver: "pravega".into(), version: "3.8.6".into(), memory: "384Mi".into(), ..form(&name, 1) };
    succeeded(&make(services, &form, "ZookeeperCluster").await);
    serves(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    client.set_acl("/zookeeper-operator/zk", &Acls::anyone_read(), None).await.unwrap();
    drop(client);
    // OpenSaola's operator can enforce ACLs, but pravega's always writes `skipACL=yes`. `zkServer.sh` sources this file at the next start.
    let enforce_acls = "echo 'sed -i /^skipACL=/d /data/conf/zoo.cfg' >/data/conf/java.env";
    assert!(node::exec(&ensemble.namespace, "zk-0", enforce_acls).status.success());
    left_by_deletion(services, &ensemble, &form, 1).await;

    let operation = make(services, &CreateForm { kept: "yes".into(), ..form }, "ZookeeperCluster").await;
    succeeded(&operation);
    let unmet = operation.steps.iter().flat_map(|step| &step.checks).filter(|check| !check.met);
    assert_eq!(Vec::from_iter(unmet.map(|check| check.evidence.as_str())), ["/zookeeper-operator/zk CLUSTER_SIZE=1: NoAuth"]);
}
