//! Adding and removing voters on a real ensemble.

use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_kubernetes::DEFAULT_PASSWORD;
use menagerie_zookeeper::{
    config::EnsembleConfig,
    login,
    reconfig::{ReconfigError, SuperUser},
    session::{Host, Hosts},
};
use secrecy::SecretString;

use crate::support::{
    member_proxy::{self, MemberProxy},
    members::Members,
    operations::wait_until,
};

fn server_line(members: &Members, myid: u16) -> String {
    format!(
        "server.{myid}=zk-{}.zk-headless.{}.svc.cluster.local:2888:3888:participant;2181",
        myid - 1,
        members.namespace
    )
}

#[tokio::test]
async fn reconfig_requires_current_version_and_super_user() {
    let members = Members::start("reconfig", 3, "3.9.7").await;
    let user = SuperUser::connect(&members.addresses, &SecretString::from("secret")).await.unwrap();
    let before = user.config().await.unwrap();
    assert_eq!(before.voters(), [1, 2, 3]);

    // Remove a follower: removing the leader causes a handover, which breaks the session.
    let is_follower = |response: &ProbeOutcome| {
        matches!(response, ProbeOutcome::Serving { mode: Mode::Follower, .. })
    };
    let follower = members.srvr_all().await.iter().position(is_follower).unwrap() as u16 + 1;
    let reduced = user.remove_voters(&[follower], before.version).await.unwrap();
    assert_eq!(reduced.voters().len(), 2);
    assert_ne!(reduced.version, before.version);
    let stale =
        user.add_voters(&[server_line(&members, follower)], before.version).await.unwrap_err();
    assert!(matches!(stale, ReconfigError::BadVersion), "{stale:?}");

    let restored =
        user.add_voters(&[server_line(&members, follower)], reduced.version).await.unwrap();
    assert_eq!(restored.voters(), [1, 2, 3]);
    assert_eq!(user.config().await.unwrap(), restored);
    assert!(
        server_line(&members, follower).ends_with(
            &restored.servers[usize::from(follower) - 1].address.replace("0.0.0.0:", "")
        ),
        "{restored:?}"
    );

    let unauthorized =
        SuperUser::connect(&members.addresses, &SecretString::from("wrong")).await.unwrap();
    let error = unauthorized.remove_voters(&[follower], restored.version).await.unwrap_err();
    assert!(matches!(error, ReconfigError::NoAuth), "{error:?}");
    members.remove().await;
}

/// Reads the configuration in a new session. Retries, because no member accepts sessions during a
/// leader handover.
async fn read_config(members: &Members) -> EnsembleConfig {
    for _ in 0..100 {
        if let Ok(user) =
            SuperUser::connect(&members.addresses, &SecretString::from("secret")).await
            && let Ok(config) = user.config().await
        {
            return config;
        }
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
    }
    panic!("no member returned the configuration");
}

/// Waits for a single leader, and returns its ID and those of the other members.
async fn wait_for_leader(members: &Members) -> (u16, Vec<u16>) {
    let is_leader = |response: &ProbeOutcome| {
        matches!(response, ProbeOutcome::Serving { mode: Mode::Leader, .. })
    };
    wait_until("there is one leader", 30, async || {
        members.srvr_all().await.iter().filter(|response| is_leader(response)).count() == 1
    })
    .await;
    let leader = members.srvr_all().await.iter().position(is_leader).unwrap() as u16 + 1;
    (leader, (1..=members.addresses.len() as u16).filter(|myid| *myid != leader).collect())
}

#[tokio::test]
async fn one_reconfig_changes_several_voters_including_leader() {
    for version in ["3.7.2", "3.8.6", "3.9.7"] {
        let members = Members::start("together", 3, version).await;
        let secret = SecretString::from("secret");
        let (leader, others) = wait_for_leader(&members).await;
        let user = SuperUser::connect(&members.addresses, &secret).await.unwrap();
        let one_voter =
            user.remove_voters(&others, read_config(&members).await.version).await.unwrap();
        assert_eq!(one_voter.voters(), [leader], "{version}: from three to one");
        let lines: Vec<String> = others.iter().map(|myid| server_line(&members, *myid)).collect();
        let three_voters = user.add_voters(&lines, one_voter.version).await.unwrap();
        assert_eq!(three_voters.voters(), [1, 2, 3], "{version}: from one to three");

        // The leader hands over to the remaining member, which breaks the session. That is a lost
        // response, not a refusal.
        let remaining = others[0];
        let leaving = [leader, others[1]];
        let response = user.remove_voters(&leaving, three_voters.version).await;
        assert!(
            response
                .as_ref()
                .err()
                .is_none_or(|error| !error.is_from_server() && error.is_retryable()),
            "{version}: {response:?}"
        );
        assert_eq!(
            read_config(&members).await.voters(),
            [remaining],
            "{version}: the change was applied"
        );
        assert_eq!(wait_for_leader(&members).await.0, remaining);
        members.remove().await;
    }
}

#[tokio::test]
async fn reconfig_is_applied_despite_lost_response() {
    let members = Members::start("unanswered", 3, "3.9.7").await;
    let (_, others) = wait_for_leader(&members).await;
    let before = read_config(&members).await;
    let proxy = MemberProxy::start(members.addresses[usize::from(others[0]) - 1]).await;
    let user = SuperUser::connect(&[proxy.address], &SecretString::from("secret")).await.unwrap();
    assert_eq!(user.config().await.unwrap(), before);
    proxy.set_mode(member_proxy::Mode::HoldResponses);
    let error = user.remove_voters(&others, before.version).await.unwrap_err();
    assert!(!error.is_from_server() && error.is_retryable(), "{error:?}");
    assert_eq!(read_config(&members).await.voters().len(), 1);
    members.remove().await;
}

#[tokio::test]
async fn standalone_has_no_config_but_verifies_super_user() {
    let members = Members::start("alone", 1, "3.9.7").await;
    let user = SuperUser::connect(&members.addresses, &SecretString::from("secret")).await.unwrap();
    let error = user.config().await.unwrap_err();
    assert!(matches!(error, ReconfigError::NoConfig), "{error:?}");

    let hosts = Hosts {
        hosts: members
            .addresses
            .iter()
            .map(|address| Host {
                pod: "zk-0".into(),
                address: *address,
                uses_tls: false,
                sasl: None,
                supports_multi_read: true,
                lacks_create2: false,
            })
            .collect(),
        resources: Box::new(()),
    };
    assert_eq!(login::is_super_password(&hosts, "secret").await, Some(true));
    assert_eq!(login::is_super_password(&hosts, DEFAULT_PASSWORD).await, Some(false));
    members.remove().await;
}
