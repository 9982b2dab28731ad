//! A majority of the volumes is lost.

use k8s_openapi::api::core::v1::PersistentVolume;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_model::{
    MyId,
    actions::restore::{RestoreFact, VolumeContent},
    plan::GuardFact,
};
use serde_json::json;

use super::*;
use crate::support::node;

/// Deletes the members' claims and pods. They return with empty volumes.
async fn wipe(fixture: &Fixture, ordinals: &[u8]) {
    for ordinal in ordinals {
        fixture
            .ensemble
            .claims()
            .delete(&format!("data-zk-{ordinal}"), &Default::default())
            .await
            .unwrap();
    }
    for ordinal in ordinals {
        fixture
            .ensemble
            .pods()
            .delete(&format!("zk-{ordinal}"), &Default::default())
            .await
            .unwrap();
    }
}

/// Removes a claim's volume, so that the claim becomes `Lost`.
async fn lose_volume(fixture: &Fixture, ordinal: u8) {
    let volume = fixture
        .ensemble
        .claims()
        .get(&format!("data-zk-{ordinal}"))
        .await
        .unwrap()
        .spec
        .unwrap()
        .volume_name
        .unwrap();
    let volumes: Api<PersistentVolume> = Api::all(fixture.ensemble.client.clone());
    volumes.delete(&volume, &Default::default()).await.unwrap();
    volumes
        .patch(
            &volume,
            &PatchParams::default(),
            &Patch::Merge(json!({"metadata": {"finalizers": null}})),
        )
        .await
        .unwrap();
    fixture.ensemble.pods().delete(&format!("zk-{ordinal}"), &Default::default()).await.unwrap();
}

async fn wait_for_facts(
    fixture: &Fixture,
    lost: &[MyId],
    are_expected: impl Fn(&[RestoreFact]) -> bool,
) {
    let has_facts = async || {
        let plan = fixture
            .services()
            .actions()
            .plan(&admin(), &fixture.name(), &Intent::Recover { lost: lost.into() })
            .await
            .unwrap();
        let facts = plan.guards.into_iter().filter_map(|guard| {
            if let GuardFact::Restore(fact) = guard.fact { Some(fact) } else { None }
        });
        are_expected(&facts.collect::<Vec<_>>())
    };
    wait_until("the plan shows what is left", 120, has_facts).await;
}

fn count_empty(facts: &[RestoreFact]) -> usize {
    facts
        .iter()
        .filter(|fact| {
            matches!(fact, RestoreFact::VolumeHolds { content: VolumeContent::Empty, .. })
        })
        .count()
}

#[tokio::test(flavor = "multi_thread")]
async fn last_volume_rebuilds_the_ensemble_and_an_old_one_only_joins() {
    let fixture = Fixture::new(3).await;
    let namespace = fixture.name().namespace;
    let expected = fixture.dump().await;
    wait_for_facts(&fixture, &[], |facts| facts == [RestoreFact::HasQuorum]).await;
    assert!(
        node::exec(
            &namespace,
            "zk-0",
            "mkdir /data/old && cp -r /data/version-2 /data/conf /data/old/"
        )
        .status
        .success()
    );
    // Both go at once, or the first would sync from the others.
    tokio::join!(wipe(&fixture, &[1]), lose_volume(&fixture, 2));
    let is_unavailable =
        |fact: &RestoreFact| matches!(fact, RestoreFact::MemberUnavailable { myid: 3, .. });
    wait_for_facts(&fixture, &[], |facts| {
        count_empty(facts) == 1 && facts.iter().filter(|fact| is_unavailable(fact)).count() == 1
    })
    .await;
    assert_succeeded(&fixture.operate(Intent::Recover { lost: vec![3] }).await);
    assert_eq!(fixture.dump().await, expected);

    fixture.run(&["zk.set('/app/null', b'after the recovery')"]).await;
    let expected = fixture.dump().await;
    let go_back = "cd /data && rm -rf version-2 conf restored restore-* && mv old/* .";
    assert!(node::exec(&namespace, "zk-0", go_back).status.success());
    fixture.ensemble.pods().delete("zk-0", &Default::default()).await.unwrap();
    let has_set_aside = async || {
        node::exec(&namespace, "zk-0", "ls /data/version-2.before-*/snapshot.*").status.success()
    };
    wait_until("the old data is set aside", 90, has_set_aside).await;
    crate::support::interruptions::wait_for_leader(&fixture.ensemble).await;
    let address =
        fixture.ensemble.pods().get("zk-0").await.unwrap().status.unwrap().pod_ip.unwrap();
    assert_eq!(dump(&format!("{address}:2181")).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_and_logs_rebuild_an_ensemble_without_any_volume() {
    let fixture = Fixture::new(3).await;
    back_up(&fixture.server, &fixture.name()).await;
    fixture.run(&["zk.set('/app/null', b'only in the logs')"]).await;
    let expected = fixture.dump().await;
    fixture.wait_until_shipped(next_second().await).await;
    wipe(&fixture, &[0, 1, 2]).await;
    wait_for_facts(&fixture, &[], |facts| count_empty(facts) == 3).await;
    assert_succeeded(&fixture.operate(Intent::Recover { lost: Vec::new() }).await);
    assert_eq!(fixture.dump().await, expected);
    // The server list that it got must support `reconfig`.
    crate::support::operations::scale_and_wait(fixture.services(), &fixture.name(), 5).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn recovery_deletes_no_claim_unless_it_keeps_the_promised_writes() {
    let fixture = Fixture::new(3).await;
    let namespace = fixture.name().namespace;
    back_up(&fixture.server, &fixture.name()).await;
    // Without its store, Menagerie ships none of the next writes.
    let logs = fixture.folder.path().join(fixture.name().to_string()).join("exact/logs");
    drop(std::fs::remove_dir_all(&logs));
    std::fs::write(&logs, "").unwrap();
    fixture.run(&["zk.set('/app/null', b'only on the volumes')"]).await;
    tokio::join!(wipe(&fixture, &[1]), lose_volume(&fixture, 2));
    // The log still tells the last write, but no backup can be made of it.
    let damage = "for file in /data/version-2/snapshot.*; do echo damaged >$file; done";
    let is_unavailable =
        |fact: &RestoreFact| matches!(fact, RestoreFact::MemberUnavailable { myid: 3, .. });
    wait_for_facts(&fixture, &[], |facts| {
        count_empty(facts) == 1 && facts.iter().filter(|fact| is_unavailable(fact)).count() == 1
    })
    .await;
    assert!(node::exec(&namespace, "zk-0", damage).status.success());
    let claim = async || fixture.ensemble.claims().get("data-zk-2").await.unwrap().metadata;
    let before = claim().await;

    let operation = fixture.operate(Intent::Recover { lost: vec![3] }).await;
    let failure = format!("{:?}", operation.failure);
    assert!(
        failure.contains("could be saved") && failure.contains("has_switched: false"),
        "{failure}"
    );
    let after = claim().await;
    assert_eq!((after.uid, after.deletion_timestamp), (before.uid, None));
}
