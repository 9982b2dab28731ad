//! Adding and removing voters on a real ensemble.

use menagerie_core::observed::{Answer, Mode};
use menagerie_kubernetes::PUBLIC_DEFAULT;
use menagerie_zookeeper::{
    config::EnsembleConfig,
    login,
    reconfig::{ReconfigError, SuperUser},
    session::{Host, Hosts},
};
use secrecy::SecretString;

use crate::support::{
    member_wire::{self, Wire},
    members::Members,
    operations::until,
};

fn line(members: &Members, myid: u8) -> String {
    format!("server.{myid}=zk-{}.zk-headless.{}.svc.cluster.local:2888:3888:participant;2181", myid - 1, members.namespace)
}

#[tokio::test]
async fn reconfig_requires_current_version_and_super_user() {
    let members = Members::start("reconfig", 3, "3.9.4").await;
    let user = SuperUser::sign_in(&members.addresses, &SecretString::from("secret")).await.unwrap();
    let before = user.config().await.unwrap();
    assert_eq!(before.voters(), [1, 2, 3]);

    // Remove a follower: removing the leader causes a handover, which breaks the session.
    let follows = |answer: &Answer| matches!(answer, Answer::Serving { mode: Mode::Follower, .. });
    let follower = members.answers().await.iter().position(follows).unwrap() as u8 + 1;
    let without = user.remove_voters(&[follower], before.version).await.unwrap();
    assert_eq!(without.voters().len(), 2);
    assert_ne!(without.version, before.version);
    let stale = user.add_voters(&[line(&members, follower)], before.version).await.unwrap_err();
    assert!(matches!(stale, ReconfigError::BadVersion), "{stale:?}");

    let again = user.add_voters(&[line(&members, follower)], without.version).await.unwrap();
    assert_eq!(again.voters(), [1, 2, 3]);
    assert_eq!(user.config().await.unwrap(), again);
    assert!(line(&members, follower).ends_with(&again.servers[usize::from(follower) - 1].address.replace("0.0.0.0:", "")), "{again:?}");

    let stranger = SuperUser::sign_in(&members.addresses, &SecretString::from("wrong")).await.unwrap();
    let refused = stranger.remove_voters(&[follower], again.version).await.unwrap_err();
    assert!(matches!(refused, ReconfigError::NoAuth), "{refused:?}");
    members.end().await;
}

/// Reads the configuration in a new session. Retries, because no member accepts sessions during a leader handover.
async fn config(members: &Members) -> EnsembleConfig {
    for _ in 0..100 {
        if let Ok(user) = SuperUser::sign_in(&members.addresses, &SecretString::from("secret")).await
            && let Ok(config) = user.config().await
        {
            return config;
        }
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
    }
    panic!("no member returned the configuration");
}

/// Waits for a single leader, and returns its ID and those of the other members.
async fn led(members: &Members) -> (u8, Vec<u8>) {
    let leads = |answer: &Answer| matches!(answer, Answer::Serving { mode: Mode::Leader, .. });
    until("there is one leader", 30, async || members.answers().await.iter().filter(|answer| leads(answer)).count() == 1).await;
    let leader = members.answers().await.iter().position(leads).unwrap() as u8 + 1;
    (leader, (1..=members.addresses.len() as u8).filter(|myid| *myid != leader).collect())
}

#[tokio::test]
async fn one_reconfig_changes_several_voters_including_leader() {
    for version in ["3.7.2", "3.8.6", "3.9.4"] {
        let members = Members::start("together", 3, version).await;
        let secret = SecretString::from("secret");
        let (leader, others) = led(&members).await;
        let user = SuperUser::sign_in(&members.addresses, &secret).await.unwrap();
        let one = user.remove_voters(&others, config(&members).await.version).await.unwrap();
        assert_eq!(one.voters(), [leader], "{version}: from three to one");
        let lines: Vec<String> = others.iter().map(|myid| line(&members, *myid)).collect();
        let three = user.add_voters(&lines, one.version).await.unwrap();
        assert_eq!(three.voters(), [1, 2, 3], "{version}: from one to three");

        // The leader hands over to the remaining member, which breaks the session. That is a lost response, not a refusal.
        let (stays, leaving) = (others[0], [leader, others[1]]);
        let answer = user.remove_voters(&leaving, three.version).await;
        assert!(answer.as_ref().err().is_none_or(|error| !error.is_answer() && error.passes()), "{version}: {answer:?}");
        assert_eq!(config(&members).await.voters(), [stays], "{version}: the change was applied");
        assert_eq!(led(&members).await.0, stays);
        members.end().await;
    }
}

#[tokio::test]
async fn reconfig_is_applied_despite_lost_response() {
    let members = Members::start("unanswered", 3, "3.9.4").await;
    let (_, others) = led(&members).await;
    let before = config(&members).await;
    let wire = Wire::before(members.addresses[usize::from(others[0]) - 1]).await;
    let user = SuperUser::sign_in(&[wire.address], &SecretString::from("secret")).await.unwrap();
    assert_eq!(user.config().await.unwrap(), before);
    wire.becomes(member_wire::Mode::Unanswered);
    let lost = user.remove_voters(&others, before.version).await.unwrap_err();
    assert!(!lost.is_answer() && lost.passes(), "{lost:?}");
    assert_eq!(config(&members).await.voters().len(), 1);
    members.end().await;
}

#[tokio::test]
async fn standalone_has_no_config_but_verifies_super_user() {
    let members = Members::start("alone", 1, "3.9.4").await;
    let user = SuperUser::sign_in(&members.addresses, &SecretString::from("secret")).await.unwrap();
    let refused = user.config().await.unwrap_err();
    assert!(matches!(refused, ReconfigError::NoConfig), "{refused:?}");

    let hosts = Hosts {
        hosts: members
            .addresses
            .iter()
            .map(|address| Host { pod: "zk-0".into(), address: *address, by_tls: false, reads_many: true })
            .collect(),
        keep: Box::new(()),
    };
    assert_eq!(login::makes_super(&hosts, "secret").await, Some(true));
    assert_eq!(login::makes_super(&hosts, PUBLIC_DEFAULT).await, Some(false));
    members.end().await;
}
