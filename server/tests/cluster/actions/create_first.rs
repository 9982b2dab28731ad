//! Creates a cluster's first ensemble with one click on the empty fleet page.

use menagerie_model::{EnsembleName, operations::OperationState};

use crate::support::{
    ensemble::TestEnsemble,
    operations::{wait_for_end, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn one_click_creates_first_ensemble() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let page = server.get("/").await.text().await.unwrap();
    assert!(
        page.contains(r#"name="first" value="yes""#),
        "the empty page does not offer a first ensemble"
    );
    let response = server.post("/create", &[("first", "yes"), ("reason", "First ensemble")]).await;
    let location = TestServer::location(&response);
    let id =
        location.strip_prefix("/operations/").unwrap_or_else(|| panic!("redirected to {location}"));
    let name = EnsembleName::new("test", &ensemble.namespace, "zookeeper");
    wait_until_healthy(&server.app.services, &name).await;
    let finished =
        wait_for_end(&server.app.services, &menagerie_model::OperationId(id.into()), 120).await;
    assert_eq!((finished.row.state, finished.row.ensemble), (OperationState::Succeeded, name));

    // A second click creates nothing. It redirects to the plan, which explains why.
    let second_location = TestServer::location(
        &server.post("/create", &[("first", "yes"), ("reason", "First ensemble")]).await,
    );
    assert!(
        second_location.starts_with("/create?") && second_location.contains("problem="),
        "{second_location}"
    );
}
