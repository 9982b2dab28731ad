//! Permissions to change OpenSaola packages.

use crate::support::{
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::signed_in_user,
};

#[tokio::test(flavor = "multi_thread")]
async fn namespace_admin_cannot_publish_packages() {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![test_cluster()])).await;
    server.sign_in().await;
    let namespace_admin = signed_in_user(&server, "mei", "admin", "test/orders").await;
    let cluster_admin = signed_in_user(&server, "ada", "admin", "test").await;
    assert_eq!(namespace_admin.get("/packages/test/publish").await.status(), 403);
    assert_eq!(cluster_admin.get("/packages/test/publish").await.status(), 200);
    assert!(!namespace_admin.get_text("/packages").await.contains("/packages/test/publish"));
    assert!(cluster_admin.get_text("/packages").await.contains("/packages/test/publish"));
}
