//! Menagerie's manifest bundle on a real node: it serves, applying it is idempotent, members join and leave by reconfig, and a member
//! recovers from a lost volume.

use kube::api::{Patch, PatchParams};
use menagerie_core::{
    config::Route,
    observed::{Answer, Mode},
};
use menagerie_kubernetes::WriteError;
use menagerie_model::action::create::CreateSpec;
use secrecy::ExposeSecret as _;
use serde_json::json;

use crate::support::kube::{Site, spec};

#[tokio::test]
async fn bundle_serves_and_reapplying_changes_nothing() {
    let site = Site::new(Route::Auto).await;
    let name = site.name("zk-new");
    site.cluster.apply_bundle(&name, &spec(3), true).await.unwrap();
    assert!(site.seen("zk-new").is_none(), "a dry run wrote something");
    assert_eq!(site.cluster.taken(&name), None);

    site.cluster.apply_bundle(&name, &spec(3), false).await.unwrap();
    site.serving("zk-new", 3).await;
    let first = site.seen("zk-new").unwrap();
    let secret = |site: &Site| {
        let cluster = site.cluster.clone();
        let namespace = site.namespace.clone();
        async move { cluster.read_super_secret(&namespace, "zk-new-super").await.unwrap() }
    };
    let password = secret(&site).await;
    assert_eq!(site.cluster.taken(&name).as_deref(), Some("StatefulSet zk-new"));

    site.cluster.apply_bundle(&name, &spec(3), false).await.unwrap();
    assert_eq!(secret(&site).await.expose_secret(), password.expose_secret());
    let pods =
        |seen: &menagerie_core::observed::ObservedEnsemble| seen.members.iter().map(|m| m.facts.clone().unwrap().uid).collect::<Vec<_>>();
    let again = site.seen("zk-new").unwrap();
    assert_eq!(pods(&first), pods(&again));
    assert!(!again.rolling_out);
    site.until("readiness, which means serving", async || {
        let seen = site.seen("zk-new")?;
        seen.members.iter().all(|m| m.facts.as_ref().is_some_and(|f| f.ready)).then_some(())
    })
    .await;
    let member = site.place(&again, 0).unwrap().ip.unwrap();
    let copy = reqwest::Client::new().get(format!("http://{member}:8080/commands/snapshot")).header("authorization", "digest any:body");
    let refused = copy.send().await.unwrap().status();
    assert_eq!(refused, reqwest::StatusCode::SERVICE_UNAVAILABLE, "any client could download a snapshot");
    let before = site.super_user("zk-new").await.config().await.unwrap();
    assert_eq!(before.voters(), [1, 2, 3]);

    // A member that restarts with its volume leaves the configuration unchanged.
    site.cluster.delete_pod(&site.namespace, "zk-new-1", &pods(&again)[1], false).await.unwrap();
    site.until("a new pod", async || (pods(&site.seen_whole("zk-new")?)[1] != pods(&again)[1]).then_some(())).await;
    site.serving("zk-new", 3).await;
    assert_eq!(site.super_user("zk-new").await.config().await.unwrap(), before);
    site.remove().await;
}

#[tokio::test]
async fn members_gain_and_lose_votes_only_by_reconfig() {
    let site = Site::new(Route::Auto).await;
    let name = site.name("zk-grow");
    site.cluster.apply_bundle(&name, &spec(1), false).await.unwrap();
    site.serving("zk-grow", 1).await;
    site.cluster.mark_formed(&name, &site.seen(&name.name).unwrap().uid).await.unwrap();

    for members in 2..=3 {
        resize(&site, &name.name, members).await;
        site.serving("zk-grow", usize::from(members)).await;
        let user = site.super_user("zk-grow").await;
        let before = user.config().await.unwrap();
        assert_eq!(before.voters().len(), usize::from(members) - 1, "the joiner had a vote before it was given one");
        let ordinal = members - 1;
        let line = format!("server.{members}=zk-grow-{ordinal}.zk-grow-headless.{}.svc:2888:3888:participant;2181", site.namespace);
        user.add_voters(&[line], before.version).await.unwrap();
        site.serving("zk-grow", usize::from(members)).await;
        assert_eq!(site.super_user("zk-grow").await.config().await.unwrap().voters(), (1..=members as u8).collect::<Vec<_>>());
    }

    let user = site.super_user("zk-grow").await;
    let version = user.config().await.unwrap().version;
    user.remove_voters(&[3], version).await.unwrap();
    resize(&site, &name.name, 2).await;
    site.until("the third pod to be deleted", async || (site.seen("zk-grow")?.members.len() == 2).then_some(())).await;
    let spare: Vec<_> = site.seen("zk-grow").unwrap().spare_volumes.into_iter().map(|spare| spare.volume.claim).collect();
    assert_eq!(spare, ["data-zk-grow-2"]);

    // The removed member's volume still exists. The member must rejoin without a vote, and must not fail to start.
    resize(&site, &name.name, 3).await;
    site.serving("zk-grow", 3).await;
    assert_eq!(site.super_user("zk-grow").await.config().await.unwrap().voters(), [1, 2]);
    site.remove().await;
}

#[tokio::test]
async fn member_resyncs_after_losing_its_volume() {
    let site = Site::new(Route::Auto).await;
    let name = site.name("zk-lost");
    site.cluster.apply_bundle(&name, &spec(3), false).await.unwrap();
    site.serving("zk-lost", 3).await;
    site.cluster.mark_formed(&name, &site.seen(&name.name).unwrap().uid).await.unwrap();
    let znodes = znodes(&site, 1).await;

    let seen = site.seen("zk-lost").unwrap();
    let claim = seen.members[0].volume.clone().unwrap().claim;
    let uid = site.cluster.claim_uid(&site.namespace, &claim).await.unwrap().unwrap();
    site.cluster.delete_claim(&site.namespace, &claim, &uid).await.unwrap();
    let pod = seen.members[0].facts.clone().unwrap();
    site.cluster.delete_pod(&site.namespace, "zk-lost-0", &pod.uid, false).await.unwrap();
    site.until("a new pod with a new volume", async || {
        let member = site.seen("zk-lost")?.members[0].clone();
        let claim_is_new = site.cluster.claim_uid(&site.namespace, &claim).await.ok()?.is_some_and(|now| now != uid);
        (member.facts?.uid != pod.uid && claim_is_new).then_some(())
    })
    .await;
    site.serving("zk-lost", 3).await;
    let config = site.super_user("zk-lost").await.config().await.unwrap();
    assert_eq!(config.voters(), [1, 2, 3]);
    site.until("the member to vote again", async || {
        let mode = site.modes("zk-lost").await.first().copied()?;
        matches!(mode, Mode::Follower | Mode::Leader).then_some(())
    })
    .await;
    assert!(znodes <= self::znodes(&site, 0).await);
    site.remove().await;
}

/// A majority forms the ensemble. An initial member that starts later joins it and still gets its vote.
#[tokio::test]
async fn late_initial_member_becomes_voter() {
    let site = Site::new(Route::Auto).await;
    for version in ["3.8.6", "3.9.4"] {
        let name = site.name(&format!("zk-{}", version.replace('.', "-")));
        let spec = CreateSpec { version: version.into(), image: format!("docker.io/local/zookeeper:{version}"), ..spec(3) };
        site.cluster.apply_bundle(&name, &spec, false).await.unwrap();
        start_as_before(&site, &format!("{}-start", name.name)).await;
        resize(&site, &name.name, 2).await;
        site.until("the third pod to be deleted", async || (site.seen(&name.name)?.members.len() == 2).then_some(())).await;
        site.serving(&name.name, 2).await;
        site.cluster.mark_formed(&name, &site.seen(&name.name).unwrap().uid).await.unwrap();
        resize(&site, &name.name, 3).await;
        site.serving(&name.name, 3).await;
        site.until("the member to vote", async || {
            let mode = site.modes(&name.name).await.last().copied()?;
            matches!(mode, Mode::Follower | Mode::Leader).then_some(())
        })
        .await;
        assert_eq!(site.super_user(&name.name).await.config().await.unwrap().voters(), [1, 2, 3]);
    }
    site.remove().await;
}

#[tokio::test]
async fn bundle_serves_with_every_offered_version() {
    let site = Site::new(Route::Auto).await;
    for version in ["3.7.2", "3.8.6"] {
        let name = site.name(&format!("zk-{}", version.replace('.', "-")));
        let spec = CreateSpec { version: version.into(), image: format!("docker.io/local/zookeeper:{version}"), ..spec(1) };
        site.cluster.apply_bundle(&name, &spec, false).await.unwrap();
        site.serving(&name.name, 1).await;
        let seen = site.seen(&name.name).unwrap();
        match site.srvr(&seen, 0).await {
            Some(Answer::Serving { srvr, .. }) => assert_eq!(srvr.version, version),
            other => panic!("{version} does not serve: {other:?}"),
        }
    }
    site.remove().await;
}

#[tokio::test]
async fn mark_formed_refuses_different_uid() {
    let site = Site::new(Route::Auto).await;
    let name = site.name("zk-anew");
    let uid = site.cluster.apply_bundle(&name, &spec(1), false).await.unwrap();
    let seen = site.until("the ensemble to be discovered", async || site.seen("zk-anew")).await;
    assert_eq!((seen.uid.as_str(), seen.formed), (uid.as_str(), Some(false)));
    let refused = site.cluster.mark_formed(&name, "another").await.unwrap_err();
    assert!(matches!(refused, WriteError::Gone { .. }), "{refused:?}");
    site.cluster.mark_formed(&name, &uid).await.unwrap();
    site.until("the annotation", async || (site.seen("zk-anew")?.formed == Some(true)).then_some(())).await;
    site.remove().await;
}

/// Writes the start script that older ensembles still have in their ConfigMap. It treats every name as resolvable.
async fn start_as_before(site: &Site, map: &str) {
    let script = site.config_maps().get(map).await.unwrap().data.unwrap().remove("start.sh").unwrap();
    let (before, rest) = script.split_once("resolves() {\n").unwrap();
    let (_, after) = rest.split_once("\n}\n").unwrap();
    let asks = r#"resolves() { ! timeout 2 bash -c ": >/dev/tcp/$1/3888" 2>&1 | grep -qE 'not known|resolution|No address'; }"#;
    let data = json!({"data": {"start.sh": format!("{before}{asks}\n{after}")}});
    site.config_maps().patch(map, &PatchParams::default(), &Patch::Merge(data)).await.unwrap();
}

async fn resize(site: &Site, name: &str, members: u16) {
    // Retry conflicts: while pods start, status updates keep changing the StatefulSet's resource version.
    for _ in 0..10 {
        let seen = site.cluster.replicas_of(&site.namespace, name).await.unwrap().unwrap();
        match site.cluster.set_replicas(&site.namespace, name, members, &seen.resource_version, false).await {
            Err(WriteError::Conflict { .. }) => {}
            answer => return answer.unwrap(),
        }
    }
    panic!("every write conflicted");
}

async fn znodes(site: &Site, ordinal: usize) -> u64 {
    let seen = site.seen("zk-lost").unwrap();
    match site.srvr(&seen, ordinal).await {
        Some(Answer::Serving { srvr, .. }) => srvr.znodes,
        other => panic!("member {ordinal} does not serve: {other:?}"),
    }
}
