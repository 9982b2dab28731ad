//! Menagerie's manifest bundle on a real node: it serves, applying it is idempotent, members join
//! and leave by reconfig, and a member recovers from a lost volume.

use kube::api::{Patch, PatchParams};
use menagerie_core::{
    clock::Clock,
    config::Route,
    observed::{Mode, ProbeOutcome},
    tls::http_client,
};
use menagerie_kubernetes::WriteError;
use menagerie_model::actions::create::CreateSpec;
use secrecy::ExposeSecret as _;
use serde_json::json;

use crate::support::kube::{TestNamespace, spec};

#[tokio::test]
async fn bundle_serves_and_reapplying_changes_nothing() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk-new");
    env.cluster.apply_bundle(&name, &spec(3), Clock.now(), true).await.unwrap();
    assert!(env.observe("zk-new").is_none(), "a dry run wrote something");
    assert_eq!(env.cluster.name_conflict(&name), None);

    env.cluster.apply_bundle(&name, &spec(3), Clock.now(), false).await.unwrap();
    env.wait_until_serving("zk-new", 3).await;
    let first = env.observe("zk-new").unwrap();
    let read_password = |env: &TestNamespace| {
        let cluster = env.cluster.clone();
        let namespace = env.namespace.clone();
        async move { cluster.read_super_secret(&namespace, "zk-new-super").await.unwrap() }
    };
    let password = read_password(&env).await;
    assert_eq!(env.cluster.name_conflict(&name).as_deref(), Some("StatefulSet zk-new"));

    env.cluster.apply_bundle(&name, &spec(3), Clock.now(), false).await.unwrap();
    assert_eq!(read_password(&env).await.expose_secret(), password.expose_secret());
    let pod_uids = |observed: &menagerie_core::observed::ObservedEnsemble| {
        observed.members.iter().map(|m| m.facts.as_ref().unwrap().uid.clone()).collect::<Vec<_>>()
    };
    let second = env.observe("zk-new").unwrap();
    assert_eq!(pod_uids(&first), pod_uids(&second));
    assert!(!second.rolling_out);
    env.wait_for("readiness, which means serving", async || {
        let observed = env.observe("zk-new")?;
        observed.members.iter().all(|m| m.facts.as_ref().is_some_and(|f| f.ready)).then_some(())
    })
    .await;
    let member = env.pod_port(&second, 0).unwrap().ip.unwrap();
    let request = http_client()
        .build()
        .unwrap()
        .get(format!("http://{member}:8080/commands/snapshot"))
        .header("authorization", "digest any:body");
    let status = request.send().await.unwrap().status();
    assert_eq!(
        status,
        reqwest::StatusCode::SERVICE_UNAVAILABLE,
        "any client could download a snapshot"
    );
    let before = env.super_user("zk-new").await.config().await.unwrap();
    assert_eq!(before.voters(), [1, 2, 3]);

    // A member that restarts with its volume leaves the configuration unchanged.
    env.cluster.delete_pod(&env.namespace, "zk-new-1", &pod_uids(&second)[1], false).await.unwrap();
    env.wait_for("a new pod", async || {
        (pod_uids(&env.observe_with_pods("zk-new")?)[1] != pod_uids(&second)[1]).then_some(())
    })
    .await;
    env.wait_until_serving("zk-new", 3).await;
    assert_eq!(env.super_user("zk-new").await.config().await.unwrap(), before);
    env.remove().await;
}

#[tokio::test]
async fn members_gain_and_lose_votes_only_by_reconfig() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk-grow");
    env.cluster.apply_bundle(&name, &spec(1), Clock.now(), false).await.unwrap();
    env.wait_until_serving("zk-grow", 1).await;
    env.cluster.mark_formed(&name, &env.observe(&name.name).unwrap().uid).await.unwrap();

    for members in 2..=3 {
        resize(&env, &name.name, members).await;
        env.wait_until_serving("zk-grow", usize::from(members)).await;
        let user = env.super_user("zk-grow").await;
        let before = user.config().await.unwrap();
        assert_eq!(
            before.voters().len(),
            usize::from(members) - 1,
            "the joiner had a vote before it was given one"
        );
        let ordinal = members - 1;
        let line = format!(
            "server.{members}=zk-grow-{ordinal}.zk-grow-headless.{}.svc:2888:3888:participant;2181",
            env.namespace
        );
        user.add_voters(&[line], before.version).await.unwrap();
        env.wait_until_serving("zk-grow", usize::from(members)).await;
        assert_eq!(
            env.super_user("zk-grow").await.config().await.unwrap().voters(),
            (1..=members).collect::<Vec<_>>()
        );
    }

    let user = env.super_user("zk-grow").await;
    let version = user.config().await.unwrap().version;
    user.remove_voters(&[3], version).await.unwrap();
    resize(&env, &name.name, 2).await;
    env.wait_for("the third pod to be deleted", async || {
        (env.observe("zk-grow")?.members.len() == 2).then_some(())
    })
    .await;
    let spare: Vec<_> = env
        .observe("zk-grow")
        .unwrap()
        .spare_volumes
        .into_iter()
        .map(|spare| spare.volume.claim)
        .collect();
    assert_eq!(spare, ["data-zk-grow-2"]);

    // The removed member's volume still exists. The member must rejoin without a vote, and must not
    // fail to start.
    resize(&env, &name.name, 3).await;
    env.wait_until_serving("zk-grow", 3).await;
    assert_eq!(env.super_user("zk-grow").await.config().await.unwrap().voters(), [1, 2]);
    env.remove().await;
}

#[tokio::test]
async fn member_resyncs_after_losing_its_volume() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk-lost");
    env.cluster.apply_bundle(&name, &spec(3), Clock.now(), false).await.unwrap();
    env.wait_until_serving("zk-lost", 3).await;
    env.cluster.mark_formed(&name, &env.observe(&name.name).unwrap().uid).await.unwrap();
    let znodes = znode_count(&env, 1).await;

    let observed = env.observe("zk-lost").unwrap();
    let claim = observed.members[0].volume.clone().unwrap().claim;
    let uid = env.cluster.claim_uid(&env.namespace, &claim).await.unwrap().unwrap();
    env.cluster.delete_claim(&env.namespace, &claim, &uid).await.unwrap();
    let pod = observed.members[0].facts.clone().unwrap();
    env.cluster.delete_pod(&env.namespace, "zk-lost-0", &pod.uid, false).await.unwrap();
    env.wait_for("a new pod with a new volume", async || {
        let member = env.observe("zk-lost")?.members[0].clone();
        let claim_is_new = env
            .cluster
            .claim_uid(&env.namespace, &claim)
            .await
            .ok()?
            .is_some_and(|current| current != uid);
        (member.facts?.uid != pod.uid && claim_is_new).then_some(())
    })
    .await;
    env.wait_until_serving("zk-lost", 3).await;
    let config = env.super_user("zk-lost").await.config().await.unwrap();
    assert_eq!(config.voters(), [1, 2, 3]);
    env.wait_for("the member to vote again", async || {
        let mode = env.modes("zk-lost").await.first().copied()?;
        matches!(mode, Mode::Follower | Mode::Leader).then_some(())
    })
    .await;
    assert!(znodes <= znode_count(&env, 0).await);
    env.remove().await;
}

/// A majority forms the ensemble. An initial member that starts later joins it and still gets its
/// vote.
#[tokio::test]
async fn late_initial_member_becomes_voter() {
    let env = TestNamespace::new(Route::Auto).await;
    for version in ["3.8.6", "3.9.7"] {
        let name = env.name(&format!("zk-{}", version.replace('.', "-")));
        let spec = CreateSpec {
            version: version.into(),
            image: format!("docker.io/local/zookeeper:{version}"),
            ..spec(3)
        };
        env.cluster.apply_bundle(&name, &spec, Clock.now(), false).await.unwrap();
        use_old_start_script(&env, &format!("{}-start", name.name)).await;
        resize(&env, &name.name, 2).await;
        env.wait_for("the third pod to be deleted", async || {
            (env.observe(&name.name)?.members.len() == 2).then_some(())
        })
        .await;
        env.wait_until_serving(&name.name, 2).await;
        env.cluster.mark_formed(&name, &env.observe(&name.name).unwrap().uid).await.unwrap();
        resize(&env, &name.name, 3).await;
        env.wait_until_serving(&name.name, 3).await;
        env.wait_for("the member to vote", async || {
            let mode = env.modes(&name.name).await.last().copied()?;
            matches!(mode, Mode::Follower | Mode::Leader).then_some(())
        })
        .await;
        assert_eq!(env.super_user(&name.name).await.config().await.unwrap().voters(), [1, 2, 3]);
    }
    env.remove().await;
}

#[tokio::test]
async fn bundle_serves_with_every_offered_version() {
    let env = TestNamespace::new(Route::Auto).await;
    for version in ["3.7.2", "3.8.6"] {
        let name = env.name(&format!("zk-{}", version.replace('.', "-")));
        let spec = CreateSpec {
            version: version.into(),
            image: format!("docker.io/local/zookeeper:{version}"),
            ..spec(1)
        };
        env.cluster.apply_bundle(&name, &spec, Clock.now(), false).await.unwrap();
        env.wait_until_serving(&name.name, 1).await;
        let observed = env.observe(&name.name).unwrap();
        match env.srvr(&observed, 0).await {
            Some(ProbeOutcome::Serving { srvr, .. }) => assert_eq!(srvr.version, version),
            other => panic!("{version} does not serve: {other:?}"),
        }
    }
    env.remove().await;
}

#[tokio::test]
async fn mark_formed_refuses_different_uid() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk-anew");
    let uid = env.cluster.apply_bundle(&name, &spec(1), Clock.now(), false).await.unwrap();
    let observed =
        env.wait_for("the ensemble to be discovered", async || env.observe("zk-anew")).await;
    assert_eq!((observed.uid.as_str(), observed.formed), (uid.as_str(), Some(false)));
    let error = env.cluster.mark_formed(&name, &"another".into()).await.unwrap_err();
    assert!(matches!(error, WriteError::NotFound { .. }), "{error:?}");
    env.cluster.mark_formed(&name, &uid).await.unwrap();
    env.wait_for("the annotation", async || {
        (env.observe("zk-anew")?.formed == Some(true)).then_some(())
    })
    .await;
    env.remove().await;
}

/// Writes the start script that older ensembles still have in their ConfigMap. It treats every name
/// as resolvable.
async fn use_old_start_script(env: &TestNamespace, config_map: &str) {
    let script =
        env.config_maps().get(config_map).await.unwrap().data.unwrap().remove("start.sh").unwrap();
    let (before, rest) = script.split_once("resolves() {\n").unwrap();
    let (_, after) = rest.split_once("\n}\n").unwrap();
    let old_function = r#"resolves() { ! timeout 2 bash -c ": >/dev/tcp/$1/3888" 2>&1 | grep -qE 'not known|resolution|No address'; }"#;
    let data = json!({"data": {"start.sh": format!("{before}{old_function}\n{after}")}});
    env.config_maps()
        .patch(config_map, &PatchParams::default(), &Patch::Merge(data))
        .await
        .unwrap();
}

async fn resize(env: &TestNamespace, name: &str, members: u16) {
    // Retry conflicts: while pods start, status updates keep changing the StatefulSet's resource
    // version.
    for _ in 0..10 {
        let observed = env.cluster.fetch_replicas(&env.namespace, name).await.unwrap().unwrap();
        match env
            .cluster
            .set_replicas(&env.namespace, name, members, &observed.resource_version, false)
            .await
        {
            Err(WriteError::Conflict { .. }) => {}
            result => return result.unwrap(),
        }
    }
    panic!("every write conflicted");
}

async fn znode_count(env: &TestNamespace, ordinal: usize) -> u64 {
    let observed = env.observe("zk-lost").unwrap();
    match env.srvr(&observed, ordinal).await {
        Some(ProbeOutcome::Serving { srvr, .. }) => srvr.znodes,
        other => panic!("member {ordinal} does not serve: {other:?}"),
    }
}
