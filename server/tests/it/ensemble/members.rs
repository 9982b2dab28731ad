//! Queries real members for their roles, versions and voting view, over healthy, slow, hanging and
//! cut connections.

use std::{net::SocketAddr, time::Duration};

use menagerie_core::observed::{Mode, ProbeOutcome};
use menagerie_zookeeper::{admin_server, four_letter, four_letter::CommandError};
use tokio::net::TcpStream;

use crate::support::{
    member_proxy::{self as proxy, MemberProxy},
    members::{Members, srvr},
};

/// Generous, because the first request to a new AdminServer waits for Jetty to initialise.
const TIMEOUT: Duration = Duration::from_secs(15);

fn mode(response: &ProbeOutcome) -> Option<Mode> {
    if let ProbeOutcome::Serving { mode, .. } = response { Some(*mode) } else { None }
}

async fn connect(address: SocketAddr, port: u16) -> TcpStream {
    TcpStream::connect((address.ip(), port)).await.unwrap()
}

#[tokio::test]
async fn single_leader_reports_all_voters() {
    let members = Members::shared().await;
    let modes: Vec<_> =
        members.srvr_all().await.iter().map(|response| mode(response).unwrap()).collect();
    assert_eq!(modes.iter().filter(|mode| **mode == Mode::Leader).count(), 1, "{modes:?}");
    assert_eq!(modes.iter().filter(|mode| **mode == Mode::Follower).count(), 2, "{modes:?}");
    let leader = members.addresses[modes.iter().position(|mode| *mode == Mode::Leader).unwrap()];

    let mntr = four_letter::mntr(connect(leader, 2181).await, TIMEOUT).await.unwrap().unwrap();
    assert_eq!(
        (mntr.quorum_size, mntr.synced_voters, mntr.peer_state.as_deref()),
        (Some(3), Some(2), Some("leading - broadcast"))
    );
    let view = admin_server::voting_view(connect(leader, 8080).await, TIMEOUT).await.unwrap();
    assert_eq!(view, Some(vec![1, 2, 3]));
}

#[tokio::test]
async fn admin_server_agrees_with_four_letter_words() {
    let address = Members::shared().await.addresses[0];
    let stats = admin_server::server_stats(connect(address, 8080).await, TIMEOUT).await.unwrap();
    let (
        ProbeOutcome::Serving { mode: admin_mode, srvr: admin_stats },
        ProbeOutcome::Serving { mode: srvr_mode, srvr: srvr_stats },
    ) = (stats, srvr(address).await)
    else {
        panic!("the member is not serving")
    };
    assert_eq!(
        (admin_mode, admin_stats.version, admin_stats.zxid.epoch()),
        (srvr_mode, srvr_stats.version, srvr_stats.zxid.epoch())
    );
    assert!(
        admin_server::monitor(connect(address, 8080).await, TIMEOUT)
            .await
            .unwrap()
            .unwrap()
            .quorum_size
            == Some(3)
    );
}

#[tokio::test]
async fn single_member_of_older_release_is_standalone() {
    let members = Members::start("old", 1, "3.7.2").await;
    assert_eq!(mode(&members.srvr_all().await[0]), Some(Mode::Standalone));
    let stream = connect(members.addresses[0], 2181).await;
    assert!(four_letter::mntr(stream, TIMEOUT).await.is_ok());
    members.remove().await;
}

#[tokio::test]
async fn slow_connection_responds_and_hanging_one_times_out() {
    let proxy = MemberProxy::start(Members::shared().await.addresses[0]).await;
    proxy.set_mode(proxy::Mode::Slow(Duration::from_millis(100)));
    assert!(mode(&srvr(proxy.address).await).is_some());

    proxy.set_mode(proxy::Mode::Hang);
    let error = four_letter::srvr(
        TcpStream::connect(proxy.address).await.unwrap(),
        Duration::from_millis(300),
    )
    .await
    .unwrap_err();
    assert!(matches!(error, CommandError::Timeout(_)), "{error:?}");
}

#[tokio::test]
async fn cut_connection_makes_member_unreachable() {
    let proxy = MemberProxy::start(Members::shared().await.addresses[0]).await;
    proxy.set_mode(proxy::Mode::Cut);
    assert_eq!(srvr(proxy.address).await, ProbeOutcome::TimedOut);
    proxy.set_mode(proxy::Mode::Forward);
    assert!(mode(&srvr(proxy.address).await).is_some());
}
