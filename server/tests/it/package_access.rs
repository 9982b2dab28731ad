//! Permissions to change OpenSaola packages.

use crate::support::{
    panel::{TestPanel, config, test_cluster},
    people::somebody,
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn namespace_admin_cannot_publish_packages() {
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    panel.sign_in().await;
    let partly = somebody(&panel, "mei", "admin", "test/orders").await;
    let whole = somebody(&panel, "ada", "admin", "test").await;
    assert_eq!(partly.get("/packages/test/publish").await.status(), 403);
    assert_eq!(whole.get("/packages/test/publish").await.status(), 200);
    assert!(!partly.read("/packages").await.contains("/packages/test/publish"));
    assert!(whole.read("/packages").await.contains("/packages/test/publish"));
}
