//! Creating an ensemble and scaling it up and down while a client keeps writing.

use kube::api::ListParams;
use menagerie_model::{EnsembleName, actions::intent::Intent, operations::Operation};
use menagerie_service::Services;

use crate::support::{
    creation::{create, form},
    ensemble::{NAME, TestEnsemble},
    operations::{
        admin, assert_succeeded, describe_operation, start_operation, wait_for_end,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

async fn scale(services: &Services, name: &EnsembleName, size: u16) -> Operation {
    let id = start_operation(services, name, Intent::Scale { to: size })
        .await
        .expect("the plan is not blocked");
    let operation = wait_for_end(services, &id, 240).await;
    assert_succeeded(&operation);
    let status = services.state.statuses.find(name).expect("the ensemble is known").status;
    assert_eq!(
        (status.quorum.voters, status.quorum.serving, status.replicas),
        (size, size, size),
        "{}",
        describe_operation(&operation)
    );
    operation
}

#[tokio::test(flavor = "multi_thread")]
async fn scaling_up_and_down_keeps_client_session() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();

    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    scale(services, &name, 5).await;
    scale(services, &name, 3).await;
    let claims = ensemble.claims().list(&ListParams::default()).await.unwrap();
    assert_eq!(claims.items.len(), 3, "the volumes of members 4 and 5 are gone");
    assert_eq!(writer.sessions(), 1, "the client kept its session");
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());

    let duplicate = services.actions().get_create(&admin(), form(&name, 3)).await.unwrap();
    assert_eq!(duplicate.errors.len(), 1, "the name is taken: {:?}", duplicate.errors);
    assert_eq!(NAME, name.name);
}

#[tokio::test(flavor = "multi_thread")]
async fn scaling_between_one_and_three_skips_two_voters() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();

    assert_succeeded(&create(services, &name, 1).await);
    wait_until_healthy(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    for size in [3, 1] {
        let operation = scale(services, &name, size).await;
        let reconfigs =
            operation.steps.iter().filter(|record| record.step.vote_change().is_some()).count();
        assert_eq!(
            reconfigs,
            1,
            "both votes change in one commit\n{}",
            describe_operation(&operation)
        );
    }
    assert!(writer.accepted() > 0);
}
