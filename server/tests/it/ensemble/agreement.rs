//! Real members whose data differs: who is named, and what a replacement may discard.

mod fixture;

use std::{fs::File, io::read_to_string};

use flate2::read::GzDecoder;
use k8s_openapi::api::core::v1::PersistentVolume;
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, Patch, PatchParams, PostParams},
};
use menagerie_core::observed::{Mode, Split, StoredDifference};
use menagerie_model::{
    MyId,
    actions::{intent::Intent, replace::AgreementFact},
    ensemble::{agreement::Difference, finding::Finding},
    operations::FailureReason,
    plan::{Guard, GuardFact},
};
use serde_json::json;
use tokio_util::task::AbortOnDropHandle;
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    members::connector,
    operations::{
        assert_succeeded, start_operation, wait_for_end, wait_for_plan, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
};
use fixture::{ALTERED, Fixture, ORIGINAL, pod_name};

/// Keeps rewriting one znode, and creating and deleting others, until it is dropped.
async fn churn(fixture: &Fixture, myid: MyId) -> AbortOnDropHandle<()> {
    let client =
        connector().connect(&fixture.address(myid).await.unwrap().to_string()).await.unwrap();
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    client.mkdir("/queue", &options).await.unwrap();
    AbortOnDropHandle::new(tokio::spawn(async move {
        for number in 0..u32::MAX {
            let (path, data) = (format!("/queue/{}", number % 20), number.to_be_bytes());
            client.set_data("/queue", &data, None).await.unwrap();
            if client.create(&path, &data, &options).await.is_err() {
                client.delete(&path, None).await.unwrap();
            }
        }
    }))
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_that_missed_a_deletion_is_named_saved_and_replaced() {
    let fixture = Fixture::start(3, "").await;
    let (name, victim) = (fixture.ensemble.name(), fixture.highest(Mode::Follower).await);
    let path = format!("/services/{ORIGINAL}");
    fixture
        .kazoo(victim, &[&format!("zk.create('{path}', makepath=True); zk.delete('{path}')")])
        .await;
    fixture.diverge(victim).await;
    fixture.restart(fixture.highest(Mode::Leader).await).await;
    // This server has seen nothing of the victim as a follower.
    let fixture = fixture.restart_server_on(TestDatabase::new().await).await;
    assert_eq!(fixture.highest(Mode::Leader).await, victim);

    fixture.wait_until_named(victim).await;
    for other in fixture.others(victim) {
        assert_eq!(
            fixture.plan_replace(other).await.blocker(),
            Some(&GuardFact::DataDiffers { myid: victim })
        );
    }
    let id =
        start_operation(fixture.services(), &name, Intent::Replace { myid: victim }).await.unwrap();
    assert_succeeded(&wait_for_end(fixture.services(), &id, 120).await);

    let saved = File::open(
        fixture.backups.path().join(format!("{name}/replaced/{}-{id}.jsonl.gz", pod_name(victim))),
    )
    .unwrap();
    assert!(read_to_string(GzDecoder::new(saved)).unwrap().contains(&path));
    for myid in 1..=3 {
        assert_eq!(
            fixture.kazoo(myid, &["result = zk.get_children('/services')"]).await,
            json!([]),
            "member {myid}"
        );
    }
    wait_until_healthy(fixture.services(), &name).await;
    wait_until("the record is gone", 20, async || {
        fixture.database.store.data_differences().await.unwrap().is_empty()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn busy_members_without_digests_or_admin_server_agree_until_one_value_differs() {
    let fixture = Fixture::start(5, "digest.enabled=false\nadmin.enableServer=false\n").await;
    let (name, victim) = (fixture.ensemble.name(), fixture.highest(Mode::Follower).await);
    let tree = "for n in range(200): zk.create(f'/tree/{n % 7}/{n}', b'x', makepath=True)";
    fixture.kazoo(victim, &[tree, &format!("zk.create('/value', b'{ORIGINAL}')")]).await;
    let churn = churn(&fixture, fixture.highest(Mode::Leader).await).await;
    for _ in 0..8 {
        fixture.services().member_checks().compare_members(&name).await.unwrap();
        assert_eq!(
            (fixture.differences(), &fixture.status().agreeing),
            (vec![], &vec![1, 2, 3, 4, 5])
        );
    }

    fixture.diverge(victim).await;
    assert_eq!(fixture.kazoo(victim, &["result = zk.get('/value')[0].decode()"]).await, ALTERED);
    fixture.wait_until_named(victim).await;
    assert_eq!(fixture.status().agreeing, fixture.others(victim));
    assert!(!churn.is_finished());
}

#[tokio::test(flavor = "multi_thread")]
async fn difference_outlives_restarts_and_guards_the_volume_of_a_member_that_is_down() {
    let fixture = Fixture::start(3, "admin.enableServer=false\n").await;
    let victim = fixture.highest(Mode::Follower).await;
    fixture.kazoo(victim, &[&format!("zk.create('/value', b'{ORIGINAL}')")]).await;
    fixture.diverge(victim).await;
    fixture.wait_until_named(victim).await;
    let is_saved = async || {
        fixture
            .database
            .store
            .data_differences()
            .await
            .unwrap()
            .iter()
            .any(|row| row.difference.is_confirmed)
    };
    wait_until("the difference is saved", 20, is_saved).await;
    fixture.kill(victim);
    let fixture = fixture.restart_server().await;
    fixture.wait_until_named(victim).await;

    let volumes: Api<PersistentVolume> = Api::all(fixture.ensemble.client.clone());
    let volume = fixture.ensemble.namespace.clone();
    let spec = json!({
        "capacity": {"storage": "1Gi"},
        "accessModes": ["ReadWriteOnce"],
        "hostPath": {"path": "/tmp/none"},
        "persistentVolumeReclaimPolicy": "Delete",
    });
    let object =
        serde_json::from_value(json!({"metadata": {"name": volume}, "spec": spec})).unwrap();
    volumes.create(&PostParams::default(), &object).await.unwrap();
    let bind = Patch::Merge(json!({"spec": {"volumeName": volume}}));
    fixture
        .ensemble
        .claims()
        .patch(&format!("data-{}", pod_name(victim)), &PatchParams::default(), &bind)
        .await
        .unwrap();
    let unkept = GuardFact::Agreement(AgreementFact::DataUnkept {
        myid: victim,
        volumes: vec![volume.clone()],
    });
    wait_until("only the volume is in the way", 30, async || {
        fixture.plan_replace(victim).await.blocker() == Some(&unkept)
    })
    .await;

    let retain = Patch::Merge(json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}}));
    volumes.patch(&volume, &PatchParams::default(), &retain).await.unwrap();
    let plan = wait_for_plan(
        fixture.services(),
        &fixture.ensemble.name(),
        &Intent::Replace { myid: victim },
    )
    .await;
    assert!(plan.guards.contains(&Guard::passes(AgreementFact::VolumesRetained {
        volumes: vec![volume.clone()]
    })));
    volumes.delete(&volume, &DeleteParams::default()).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn running_replica_follows_the_difference_that_another_has_stored() {
    let fixture = Fixture::start(3, "").await;
    let victim = fixture.highest(Mode::Follower).await;
    // This replica can't find the difference itself, or disprove it.
    fixture.kill(victim);
    wait_until("the member is down", 30, async || fixture.status().quorum.serving == 2).await;
    let split = Split {
        began_at: fixture.status().since,
        groups: vec![(1..=3).filter(|myid| *myid != victim).collect(), vec![victim]],
    };
    let store = async |difference| {
        let stored = StoredDifference {
            name: fixture.ensemble.name(),
            uid: fixture.status().uid.clone(),
            difference,
            split: Some(split.clone()),
        };
        fixture.database.store.save_data_difference(&stored).await.unwrap();
    };
    store(Difference { diverged: [victim].into(), is_confirmed: true, ..Difference::default() })
        .await;
    fixture.wait_until_named(victim).await;
    let status = fixture.status();
    let clues = &status.explanation_of(&Finding::MemberDiverged { myid: victim }).unwrap().clues;
    assert!(
        clues[0].at == split.began_at && clues[0].text.ends_with(&format!(" ≠ {victim}")),
        "{clues:?}"
    );
    store(Difference::default()).await;
    wait_until("the difference has ended", 60, async || fixture.differences().is_empty()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn difference_behind_an_acl_needs_digests_and_is_not_discarded_unsaved() {
    let fixture = Fixture::start(3, "").await;
    let (name, victim, leader) = (
        fixture.ensemble.name(),
        fixture.highest(Mode::Follower).await,
        fixture.highest(Mode::Leader).await,
    );
    fixture
        .kazoo(
            victim,
            &[&format!(
                "zk.create('/secret', b'{ORIGINAL}', acl=[make_digest_acl('app', 'pw', all=True)])"
            )],
        )
        .await;
    // On a busy machine, the routine comparison comes before that write, and its proof would last.
    let fixture = fixture.restart_server().await;
    wait_until("all members serve", 60, async || fixture.status().quorum.serving == 3).await;
    fixture.services().member_checks().compare_members(&name).await.unwrap();
    assert_eq!(
        (fixture.differences(), &fixture.status().agreeing),
        (vec![], &vec![]),
        "what can't be read isn't proven equal"
    );

    fixture.diverge(victim).await;
    let disputed =
        [Finding::DataDisputed { members: vec![victim.min(leader), victim.max(leader)] }];
    wait_until("the follower's complaints are reported", 60, async || {
        fixture.differences() == disputed
    })
    .await;
    for myid in 1..=3 {
        assert!(fixture.plan_replace(myid).await.blocker().is_some(), "member {myid}");
    }

    fixture.kazoo(leader, &["for n in range(130): zk.set('/', b'x')"]).await;
    fixture.services().member_checks().compare_members(&name).await.unwrap();
    assert_eq!(fixture.differences(), [Finding::MemberDiverged { myid: victim }]);
    let claim = format!("data-{}", pod_name(victim));
    let before = fixture.ensemble.claims().get(&claim).await.unwrap().uid();
    let id =
        start_operation(fixture.services(), &name, Intent::Replace { myid: victim }).await.unwrap();
    let failure = wait_for_end(fixture.services(), &id, 60).await.failure;
    assert!(
        matches!(
            failure,
            Some(FailureReason::GuardFailed {
                fact: GuardFact::Agreement(AgreementFact::SaveFailed { .. })
            })
        ),
        "{failure:?}"
    );
    let after = fixture.ensemble.claims().get(&claim).await.unwrap();
    assert_eq!((after.uid(), after.metadata.deletion_timestamp), (before, None));
}
