//! Volumes retained after a deletion: a new ensemble of the same name takes them over with their
//! data, or a user deletes them by typing the name.

use std::time::Duration;

use kube::api::ListParams;
use menagerie_model::{
    actions::{intent::Intent, settings::SettingKey},
    audit::{AuditAction, AuditQuery, AuditResult},
    form_field::{Field, FieldError, InvalidField},
};
use menagerie_service::Services;
use menagerie_view::{
    actions::create::CreateForm, fleet::object_action::ObjectAction, znodes::ZnodeQuery,
};
use zookeeper_client::{Acls, CreateMode};

use crate::{
    actions::configure::{settings_form, start_configure},
    support::{
        creation::{create_from_form, form},
        ensemble::TestEnsemble,
        members::connector,
        node,
        operations::{
            admin, assert_succeeded, scale_and_wait, start_operation, wait_for_end, wait_until,
            wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
    },
};

/// Deletes the ensemble, and waits until the create form reports its retained volumes for that
/// name.
async fn delete_retaining_volumes(
    services: &Services,
    ensemble: &TestEnsemble,
    form: &CreateForm,
    volumes: u16,
) {
    let id = start_operation(services, &ensemble.name(), Intent::Delete { volumes: false })
        .await
        .expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    let expected =
        [InvalidField { field: Field::Name, error: FieldError::VolumesRetained { volumes } }];
    let is_reported = async || {
        services.actions().get_create(&admin(), form.clone()).await.unwrap().errors == expected
    };
    wait_until("the retained volumes are reported", 20, is_reported).await;
}

/// Creates an ensemble with data, deletes it but not its volumes, and recreates it from them.
async fn check_takeover(
    form: CreateForm,
    kind: &str,
    server: &TestServer,
    ensemble: &TestEnsemble,
) {
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create_from_form(services, &form, kind).await);
    wait_until_healthy(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    client
        .create("/kept", b"paid", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .expect("a znode");
    drop(client);
    delete_retaining_volumes(services, ensemble, &form, 3).await;

    let takeover = CreateForm { reuse_volumes: true, ..form };
    let wrong_size = services
        .actions()
        .get_create(&admin(), CreateForm { members: "5".into(), ..takeover.clone() })
        .await
        .unwrap();
    assert_eq!(
        wrong_size.errors,
        [InvalidField {
            field: Field::Members,
            error: FieldError::RetainedSizeMismatch { members: Some(3) }
        }]
    );
    assert_succeeded(&create_from_form(services, &takeover, kind).await);
    wait_until_healthy(services, &name).await;
    let query = ZnodeQuery { path: "/kept".into(), ..ZnodeQuery::default() };
    wait_until("the old data is readable", 30, async || {
        services.znodes().get_znode(&admin(), &name, &query).await.is_ok()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn retained_volumes_can_be_taken_over_or_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = ensemble.name();
    check_takeover(form(&name, 3), "StatefulSet", &server, &ensemble).await;

    delete_retaining_volumes(services, &ensemble, &form(&name, 3), 3).await;
    let page = server.get("/objects").await.text().await.unwrap();
    assert!(
        page.contains("Create ensemble with this data") && page.contains(&ensemble.namespace),
        "{page}"
    );
    let url = menagerie_routes::object(&name, ObjectAction::Remove).to_string();
    let response = server.post(&url, &[("reason", "CHG-8"), ("typed", "zk-other")]).await;
    assert!(TestServer::location(&response).contains("reason=CHG-8"), "{response:?}");
    let response = server.post(&url, &[("reason", "CHG-8"), ("typed", "zk")]).await;
    assert_eq!(TestServer::location(&response), "/objects");
    wait_until("the volumes are deleted", 30, async || {
        ensemble.claims().list(&ListParams::default()).await.unwrap().items.is_empty()
    })
    .await;
    let query = AuditQuery {
        action: AuditAction::RemoveVolumes.into_str().into(),
        ..AuditQuery::default()
    };
    let audit = services.audit().list_audit(&admin(), &query).await.unwrap().events;
    assert_eq!(
        audit.iter().map(|event| event.result).collect::<Vec<_>>(),
        [AuditResult::Done, AuditResult::Refused]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_ensemble_takes_over_retained_volumes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server =
        TestServer::start(crate::drivers::pravega::server_config(&database.url(), &ensemble)).await;
    let form = CreateForm {
        driver: "pravega".into(),
        version: "3.8.6".into(),
        memory: "384Mi".into(),
        ..form(&ensemble.name(), 3)
    };
    check_takeover(form, "ZookeeperCluster", &server, &ensemble).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_uses_last_size_and_corrects_record() {
    const SIZE_RECORD: &str = "/zookeeper-operator/zk";
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server =
        TestServer::start(crate::drivers::pravega::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let form = CreateForm {
        driver: "pravega".into(),
        version: "3.8.6".into(),
        memory: "384Mi".into(),
        ..form(&name, 3)
    };
    assert_succeeded(&create_from_form(services, &form, "ZookeeperCluster").await);
    wait_until_healthy(services, &name).await;
    scale_and_wait(services, &name, 5).await;
    scale_and_wait(services, &name, 3).await;
    let connect =
        async || connector().connect(&ensemble.client_address().await).await.expect("a session");
    connect().await.set_data(SIZE_RECORD, b"CLUSTER_SIZE=7", None).await.unwrap();
    delete_retaining_volumes(services, &ensemble, &form, 5).await;

    let objects = services.objects().list_objects(&admin()).await;
    assert_eq!(
        objects
            .retained
            .iter()
            .find(|row| row.retained.ensemble == name)
            .unwrap()
            .retained
            .members(),
        Some(3)
    );
    assert_succeeded(
        &create_from_form(
            services,
            &CreateForm { reuse_volumes: true, ..form },
            "ZookeeperCluster",
        )
        .await,
    );
    assert_eq!(connect().await.get_data(SIZE_RECORD).await.unwrap().0, b"CLUSTER_SIZE=3");
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_reports_unwritable_size_record() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server =
        TestServer::start(crate::drivers::pravega::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let form = CreateForm {
        driver: "pravega".into(),
        version: "3.8.6".into(),
        memory: "384Mi".into(),
        ..form(&name, 1)
    };
    assert_succeeded(&create_from_form(services, &form, "ZookeeperCluster").await);
    wait_until_healthy(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.expect("a session");
    client.set_acl("/zookeeper-operator/zk", &Acls::anyone_read(), None).await.unwrap();
    drop(client);
    // OpenSaola's operator can enforce ACLs, but pravega's always writes `skipACL=yes`.
    // `zkServer.sh` sources this file at the next start.
    let enforce_acls = "echo 'sed -i /^skipACL=/d /data/conf/zoo.cfg' >/data/conf/java.env";
    assert!(node::exec(&ensemble.namespace, "zk-0", enforce_acls).status.success());
    delete_retaining_volumes(services, &ensemble, &form, 1).await;

    let operation =
        create_from_form(services, &CreateForm { reuse_volumes: true, ..form }, "ZookeeperCluster")
            .await;
    assert_succeeded(&operation);
    let unmet = operation.steps.iter().flat_map(|step| &step.checks).filter(|check| !check.met);
    assert_eq!(
        Vec::from_iter(unmet.map(|check| check.evidence.as_str())),
        ["/zookeeper-operator/zk CLUSTER_SIZE=1: NoAuth"]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_keeps_ttl_znodes() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create_from_form(services, &form(&name, 1), "StatefulSet").await);
    let id = start_configure(
        services,
        &name,
        &settings_form(&[(SettingKey::ExtendedTypes, "true")], false),
    )
    .await;
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    let connect =
        async || connector().connect(&ensemble.client_address().await).await.expect("a session");
    let with_ttl =
        CreateMode::Persistent.with_acls(Acls::anyone_all()).with_ttl(Duration::from_secs(3_600));
    connect().await.create("/lease", b"held", &with_ttl).await.unwrap();

    delete_retaining_volumes(services, &ensemble, &form(&name, 1), 1).await;
    assert_succeeded(
        &create_from_form(
            services,
            &CreateForm { reuse_volumes: true, ..form(&name, 1) },
            "StatefulSet",
        )
        .await,
    );
    assert_eq!(connect().await.get_data("/lease").await.unwrap().0, b"held");
}
