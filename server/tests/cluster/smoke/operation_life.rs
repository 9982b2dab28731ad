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
async fn an_ensemble_is_made_grows_to_five_and_shrinks_to_three_while_a_client_writes() {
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
async fn from_one_to_three_and_back_the_ensemble_never_has_two_voters() {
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
