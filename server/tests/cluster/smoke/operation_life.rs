//! Creating an ensemble and scaling it up and down while a client keeps writing.

use kube::api::ListParams;
use menagerie_model::{EnsembleName, operation::Operation, plan::Intent};
use menagerie_service::Services;

use crate::support::{
    ensemble::{NAME, TestEnsemble},
    made::{create, form},
    operations::{admin, ask, ended, serves, story, succeeded},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    writer::Writer,
};

async fn scale(services: &Services, name: &EnsembleName, to: u16) -> Operation {
    let id = ask(services, name, Intent::Scale { to }).await.expect("the plan is not blocked");
    let operation = ended(services, &id, 240).await;
    succeeded(&operation);
    let status = services.present.board.find(name).expect("the ensemble is known").status;
    assert_eq!((status.quorum.voters, status.quorum.serving, status.replicas), (to, to, to), "{}", story(&operation));
    operation
}

#[tokio::test(flavor = "multi_thread")]
async fn scaling_up_and_down_keeps_client_session() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());

    succeeded(&create(services, &name, 3).await);
    serves(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    scale(services, &name, 5).await;
    scale(services, &name, 3).await;
    let claims = ensemble.claims().list(&ListParams::default()).await.unwrap();
    assert_eq!(claims.items.len(), 3, "the volumes of members 4 and 5 are gone");
    assert_eq!(writer.sessions(), 1, "the client kept its session");
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());

    let again = services.get_create(&admin(), form(&name, 3)).await.unwrap();
    assert_eq!(again.faults.len(), 1, "the name is taken: {:?}", again.faults);
    assert_eq!(NAME, name.name);
}

#[tokio::test(flavor = "multi_thread")]
async fn scaling_between_one_and_three_skips_two_voters() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());

    succeeded(&create(services, &name, 1).await);
    serves(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    for to in [3, 1] {
        let operation = scale(services, &name, to).await;
        let votes = operation.steps.iter().filter(|record| record.step.votes().is_some()).count();
        assert_eq!(votes, 1, "both votes change in one commit\n{}", story(&operation));
    }
    assert!(writer.accepted() > 0);
}
