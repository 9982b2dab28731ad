//! The super-user's credential of an ensemble that Menagerie created.

use serde_json::json;

use crate::support::{
    credentials::{add, guarded, read},
    ensemble::TestEnsemble,
    made::create,
    operations::succeeded,
    panel::{TestPanel, config, test_cluster},
    people::program,
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn super_credential_is_used_only_for_admins() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 1).await);
    let path = guarded(&ensemble.client_address().await, "app:open sesame").await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);
    let [viewer, admin] = [program(&panel, "viewer", "*").await, program(&panel, "admin", "*").await];
    assert_eq!(read(&admin, &address, &path).await.0, 403);
    add(&admin, json!({"kind": "super", "scope": "*", "usedFor": "admin"})).await;
    assert_eq!([read(&admin, &address, &path).await.0, read(&viewer, &address, &path).await.0], [200, 403]);
    let page = panel.get(&format!("{address}/znodes?path={path}")).await.text().await.unwrap();
    assert!(page.contains("via zk-0, as super"), "{page}");
}
