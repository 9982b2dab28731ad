//! An API server outage during a restart: the operation waits, then resumes.

use std::time::Duration;

use menagerie_model::{actions::intent::Intent, operations::StepState};

use crate::support::{
    api_proxy::ApiProxy,
    ensemble::TestEnsemble,
    operations::{
        assert_succeeded, start_operation, wait_for_end, wait_for_state, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn restart_resumes_after_api_server_outage() {
    let database = TestDatabase::new().await;
    let direct = test_cluster();
    let ensemble = TestEnsemble::plain(&direct, 3).await;
    let mut proxy = ApiProxy::start(&direct).await;
    let server = TestServer::start(config(&database.url(), vec![proxy.cluster(&direct)])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;

    let id = start_operation(services, &name, Intent::RESTART).await.unwrap();
    wait_for_state(services, &id, 60, |operation| operation.steps[1].state == StepState::Running)
        .await;
    proxy.disconnect().await;
    tokio::time::sleep(Duration::from_secs(12)).await;
    let waiting = wait_for_state(services, &id, 5, |operation| operation.row.state.is_open()).await;
    assert!(
        waiting.row.done < waiting.row.steps,
        "the operation cannot finish without the API server"
    );
    proxy.reconnect().await;
    assert_succeeded(&wait_for_end(services, &id, 300).await);
}
