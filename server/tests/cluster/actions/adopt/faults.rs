//! Adoptions that meet killed replicas, unplanned elections and unexpected volumes.

use menagerie_model::Health;

use super::*;
use crate::support::{
    interruptions::{finish_with_killed_replicas, wait_for_leader},
    node,
    process::ServerProcess,
};

#[tokio::test(flavor = "multi_thread")]
async fn adoption_survives_a_killed_replica_at_every_step_and_an_election() {
    let fixture = Fixture::from_chart("confluent-layout", &[]).await;
    fixture.confirm_release();
    let holder = fixture.hold_session().await;
    let id = fixture.start(Intent::Adopt).await;
    let Fixture { server, ensemble, database, backups, .. } = fixture;
    drop(server);
    let variables = [("MENAGERIE_BACKUP__FOLDER", backups.path().display().to_string())];
    let replica =
        || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &variables);
    let steps = database.store.find_operation(&id).await.unwrap().unwrap().steps;
    let commit = steps
        .iter()
        .position(|record| record.step == Step::Adoption(AdoptionStep::Commit))
        .unwrap();
    let elect = async |index: usize| {
        if index == commit - 3 || index == commit + 1 {
            let leader = wait_for_leader(&ensemble).await;
            ensemble.pods().delete(&leader, &Default::default()).await.unwrap();
        }
    };
    finish_with_killed_replicas(&database, &id, replica, elect).await;
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_survives_a_killed_replica_at_every_step() {
    let fixture = Fixture::from_chart("confluent-layout", &[]).await;
    let original = fixture.ensemble.stateful_sets().get("zk").await.unwrap().spec;
    fixture.confirm_release();
    let holder = fixture.hold_session().await;
    fixture.adopt_partly(2).await;
    let id = fixture.start(Intent::UndoAdoption).await;
    let Fixture { server, ensemble, database, .. } = fixture;
    drop(server);
    let replica = || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &[]);
    finish_with_killed_replicas(&database, &id, replica, async |_| {}).await;
    assert_eq!(ensemble.stateful_sets().get("zk").await.unwrap().spec, original);
    holder.assert_nothing_lost().await;
}

/// The leader of the first round stays without `reconfigEnabled`, follows a leader that has it, and
/// is then the only one that can win.
#[tokio::test(flavor = "multi_thread")]
async fn second_round_recovers_from_two_elections_without_menagerie() {
    let fixture = Fixture::from_chart("official-image", &[]).await;
    fixture.confirm_release();
    let holder = fixture.hold_session().await;
    fixture.adopt_partly(5).await;
    assert_eq!(
        fixture.blocker(Intent::UndoAdoption).await,
        Some(GuardFact::Adoption(AdoptionFact::NoWayBack))
    );
    let status = || fixture.services().state.statuses.find(&fixture.name).unwrap().status;
    let ip = |pod: &str| {
        status()
            .members
            .iter()
            .find(|member| member.pod == pod)
            .unwrap()
            .facts
            .as_ref()
            .unwrap()
            .ip
            .clone()
            .unwrap()
    };
    let last = wait_for_leader(&fixture.ensemble).await;

    let others: Vec<String> = status()
        .members
        .iter()
        .map(|member| member.pod.clone())
        .filter(|pod| *pod != last)
        .collect();
    let isolate = |pod: &str| {
        [2888, 3888].map(|port| {
            (node::DropResponses::new(&ip(pod), port), node::RejectConnections::new(&ip(pod), port))
        })
    };
    // An isolated leader still claims to lead until `syncLimit` has passed.
    let has_successor = |old: &str| {
        let status = status();
        status.quorum.has_majority()
            && status.leader.is_some_and(|index| status.members[usize::from(index)].pod != old)
    };
    let cut = isolate(&last);
    wait_until("another member leads", 60, async || has_successor(&last)).await;
    drop(cut);
    let second = wait_for_leader(&fixture.ensemble).await;

    let behind = others.iter().find(|pod| **pod != second).unwrap();
    let lag = node::RejectConnections::new(&ip(behind), 2888);
    let address = format!("{}:2181", ip(&second));
    kazoo(&address, "/ahead", &["zk.create(root)"]).await;
    let cut = isolate(&second);
    wait_until("the leader is gone", 30, async || status().health == Health::NoQuorum).await;
    drop(lag);
    wait_until("one of the other two leads", 90, async || has_successor(&second)).await;
    drop(cut);
    wait_for_leader(&fixture.ensemble).await;
    assert!(
        fixture.kubectl(&["logs", &last, "--previous"]).contains("restarting with reconfigEnabled")
    );

    fixture.run(Intent::Adopt).await;
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn member_whose_log_is_elsewhere_refuses_to_start_and_goes_back() {
    let fixture = Fixture::from_chart("bitnami-layout", &[KEEP, "replicaCount=1"]).await;
    // Hides a second directory from the plan, as a customized image could.
    let script = r##"{"data":{"setup.sh":"#!/bin/bash\nexport Z''OO_DATA_LOG_DIR=bitnami/zookeeper/log ZOO_SERVER_ID=1\nexec /entrypoint.sh"}}"##;
    fixture.kubectl(&["patch", "configmap/zk-scripts", "-p", script]);
    fixture.kubectl(&["scale", "statefulset/zk", "--replicas=0"]);
    fixture.kubectl(&["delete", "pvc/data-zk-0"]);
    fixture.kubectl(&["scale", "statefulset/zk", "--replicas=1"]);
    fixture.kubectl(&["rollout", "status", "statefulset/zk"]);
    fixture.wait_until_ready().await;
    let address = fixture.ensemble.client_address().await;
    kazoo(&address, "/kept", &["zk.create(root, b'only in the log')"]).await;

    let id = fixture.start(Intent::Adopt).await;
    let operation = wait_for_end(fixture.services(), &id, 120).await;
    assert_eq!(
        operation.failure,
        Some(failure(AdoptionFact::DataNotFound { pod: "zk-0".into() })),
        "{}",
        describe_operation(&operation)
    );
    let recovery =
        fixture.services().operations().get_operation(&admin(), &id).await.unwrap().recovery;
    assert_eq!(recovery, Some(Intent::UndoAdoption.action()));
    fixture.run(Intent::UndoAdoption).await;
    assert_eq!(
        kazoo(&address, "/kept", &["result = zk.get(root)[0].decode()"]).await,
        "only in the log"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn adoption_continues_after_an_undo_whose_image_is_gone() {
    let fixture = Fixture::from_chart("official-image", &[]).await;
    fixture.confirm_release();
    let holder = fixture.hold_session().await;
    fixture.adopt_partly(1).await;
    let key = "adoption.menagerie.dev/original-spec";
    let original = fixture
        .ensemble
        .stateful_sets()
        .get("zk")
        .await
        .unwrap()
        .metadata
        .annotations
        .unwrap()
        .remove(key)
        .unwrap();
    let gone = original.replace(":3.9.7", ":gone");
    fixture.kubectl(&["annotate", "statefulset/zk", "--overwrite", &format!("{key}={gone}")]);

    let operation =
        wait_for_end(fixture.services(), &fixture.start(Intent::UndoAdoption).await, 90).await;
    let Some(FailureReason::GuardFailed {
        fact: GuardFact::Adoption(AdoptionFact::CannotStart { .. }),
    }) = operation.failure
    else {
        panic!("{}", describe_operation(&operation));
    };
    fixture.run(Intent::Adopt).await;
    holder.assert_nothing_lost().await;
}
