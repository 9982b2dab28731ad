//! The super-user's credential of an ensemble that Menagerie created.

use serde_json::json;

use crate::support::{
    creation::create,
    credentials::{add, create_protected, read},
    ensemble::TestEnsemble,
    operations::assert_succeeded,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn super_credential_is_used_only_for_admins() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 1).await);
    let path = create_protected(&ensemble.client_address().await, "app:open sesame").await;
    let url = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let [viewer, admin] =
        [api_client(&server, "viewer", "*").await, api_client(&server, "admin", "*").await];
    assert_eq!(read(&admin, &url, &path).await.0, 403);
    add(&admin, json!({"kind": "super", "scope": "*", "usedFor": "admin"})).await;
    assert_eq!([read(&admin, &url, &path).await.0, read(&viewer, &url, &path).await.0], [200, 403]);
    let page = server.get(&format!("{url}/znodes?path={path}")).await.text().await.unwrap();
    assert!(page.contains("via zk-0, as super"), "{page}");
}
