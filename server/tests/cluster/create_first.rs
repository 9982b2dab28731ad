//! Creates a cluster's first ensemble with one click on the empty fleet page.

use menagerie_model::{EnsembleName, operation::OperationState};

use crate::support::{
    ensemble::TestEnsemble,
    operations::{ended, serves},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn one_click_creates_first_ensemble() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    let page = panel.get("/").await.text().await.unwrap();
    assert!(page.contains(r#"name="first" value="yes""#), "the empty page does not offer a first ensemble");
    let answer = panel.post("/create", &[("first", "yes"), ("reason", "First ensemble")]).await;
    let operation = TestPanel::leads_to(&answer);
    let id = operation.strip_prefix("/operations/").unwrap_or_else(|| panic!("redirected to {operation}"));
    let name = EnsembleName::new("test", &ensemble.namespace, "zookeeper");
    serves(&panel.panel.services, &name).await;
    let ended = ended(&panel.panel.services, &menagerie_model::OperationId(id.into()), 120).await;
    assert_eq!((ended.row.state, ended.row.ensemble), (OperationState::Succeeded, name));

    // A second click creates nothing. It redirects to the plan, which explains why.
    let again = TestPanel::leads_to(&panel.post("/create", &[("first", "yes"), ("reason", "First ensemble")]).await);
    assert!(again.starts_with("/create?") && again.contains("problem="), "{again}");
}
