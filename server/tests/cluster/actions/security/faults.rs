//! Changes of TLS and SASL that meet killed replicas and unplanned elections, or that are
//! abandoned.

use menagerie_model::{
    Operation,
    operations::{ControlRequest, OperationState},
    plan::Step,
};

use super::*;
use crate::support::{
    interruptions::{finish_with_killed_replicas, wait_for_leader},
    operations::wait_for_state,
    process::ServerProcess,
};

#[tokio::test(flavor = "multi_thread")]
async fn turning_on_survives_a_killed_replica_at_every_step_and_an_election_in_every_round() {
    let fixture = Fixture::new(3, json!({})).await;
    let holder = fixture.hold_session().await;
    let id = fixture
        .start(change(json!({"tls": "menagerie", "memberSasl": "yes", "addUsers": "app"})))
        .await;
    let Fixture { server, ensemble, database, .. } = fixture;
    drop(server);
    let replica = || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &[]);
    let steps = database.store.find_operation(&id).await.unwrap().unwrap().steps;
    let elect = async |index: usize| {
        if index > 0 && matches!(steps[index - 1].step, Step::Security(_)) {
            let leader = wait_for_leader(&ensemble).await;
            ensemble.pods().delete(&leader, &Default::default()).await.unwrap();
        }
    };
    finish_with_killed_replicas(&database, &id, replica, elect).await;
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn change_aborted_in_its_second_round_can_be_taken_back() {
    let fixture = Fixture::new(3, json!({})).await;
    let holder = fixture.hold_session().await;
    let id = fixture.start(change(json!({"tls": "menagerie", "memberSasl": "yes"}))).await;
    let is_in_second_round = |operation: &Operation| {
        let mut restarts = operation
            .steps
            .iter()
            .filter(|record| matches!(record.step, Step::RestartMember { .. }));
        restarts.nth(3).is_some_and(|record| record.checks.len() > 1)
    };
    wait_for_state(fixture.services(), &id, 300, is_in_second_round).await;
    fixture
        .services()
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Abort)
        .await
        .unwrap();
    assert_eq!(wait_for_end(fixture.services(), &id, 60).await.row.state, OperationState::Aborted);
    wait_for_leader(&fixture.ensemble).await;
    assert_eq!(fixture.overview().await["unfinished"], true);

    fixture.change(json!({"tls": "off", "memberSasl": "no"})).await;
    let overview = fixture.overview().await;
    assert_eq!((&overview["unfinished"], &overview["tls"]), (&json!(false), &json!("off")));
    assert_eq!(fixture.kubectl(&["get", "secrets", "-o", "name"]).trim(), "secret/zk-super");
    holder.assert_nothing_lost().await;
}
