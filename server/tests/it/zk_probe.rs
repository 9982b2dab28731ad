//! The probe loop against real members whose connections hang, are cut and recover.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use futures::FutureExt;
use menagerie_core::{
    clock::Clock,
    config::ProbeConfig,
    observed::{ObservedEnsemble, ObservedMember},
};
use menagerie_kubernetes::{DoorError, MemberStream, Place};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, MemberState,
    ensemble::{
        driver::{DriverKind, Layout},
        finding::{DownCause, Finding},
        member::{PeerType, PodFacts},
    },
};
use menagerie_state::Present;
use menagerie_tasks::probe::{Prober, open::Open};
use tokio::{
    net::TcpStream,
    time::{sleep, timeout},
};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::support::{
    member_wire::{Mode, Wire},
    members::Members,
};

/// Three real members, each behind a proxy on its own loopback address.
struct Wired {
    wires: Vec<Option<Wire>>,
    admins: Vec<Wire>,
    servers: Vec<SocketAddr>,
    present: Arc<Present>,
    name: EnsembleName,
    _stop: DropGuard,
}

impl Wired {
    async fn start(net: u8) -> Self {
        Self::start_with(net, false).await
    }

    /// Starts the proxies and the prober. If `with_admin` is set, the AdminServers are proxied too.
    async fn start_with(net: u8, admin: bool) -> Self {
        let servers = Members::shared().await.addresses.clone();
        let wires = wired(net, &servers).await;
        let admins: Vec<SocketAddr> = servers.iter().map(|server| SocketAddr::new(server.ip(), 8080)).collect();
        let admins = if admin { wired(net, &admins).await } else { vec![] };
        let present = Arc::new(Present::default());
        let observed = ObservedEnsemble { admin_port: admins.first().map(|wire| wire.address.port()), ..observed(&wires) };
        let name = observed.name.clone();
        present.observe(observed, None, Clock.now());
        // An AdminServer that times out once is skipped for a minute, so allow it enough time on a busy machine.
        let timeout_ms = if admin { 3_000 } else { 500 };
        let config = ProbeConfig {
            srvr_interval_ms: 200,
            mntr_interval_ms: 1_000,
            survey_interval_s: 0,
            timeout_ms,
            concurrency: 8,
            ..ProbeConfig::default()
        };
        let prober = Prober {
            present: present.clone(),
            open: plainly(),
            certificates: Arc::new(|_| None),
            config,
            clock: Clock,
            metrics: Default::default(),
        };
        let stop = CancellationToken::new();
        tokio::spawn(prober.run(stop.clone()));
        Self { wires: wires.into_iter().map(Some).collect(), admins, servers, present, name, _stop: stop.drop_guard() }
    }

    async fn until(&self, what: &str, wanted: impl Fn(&EnsembleStatus) -> bool) -> Arc<EnsembleStatus> {
        let mut last = None;
        for _ in 0..1_500 {
            last = self.present.board.find(&self.name).map(|row| row.status);
            if let Some(status) = last.as_ref().filter(|status| wanted(status)) {
                return status.clone();
            }
            sleep(Duration::from_millis(10)).await;
        }
        panic!("gave up waiting until {what}: {last:#?}");
    }

    fn wire(&self, index: usize) -> &Wire {
        self.wires[index].as_ref().unwrap()
    }

    /// Stops a member's proxy, so that nothing listens on the returned address.
    fn close(&mut self, index: usize) -> SocketAddr {
        self.wires[index].take().unwrap().address
    }
}

/// Starts one proxy for each server, all on the same port.
async fn wired(net: u8, servers: &[SocketAddr]) -> Vec<Wire> {
    let mut wires = vec![Wire::to(servers[0], SocketAddr::from(([127, 0, net, 1], 0))).await];
    let port = wires[0].address.port();
    for (index, server) in servers.iter().enumerate().skip(1) {
        wires.push(Wire::to(*server, SocketAddr::from(([127, 0, net, index as u8 + 1], port))).await);
    }
    wires
}

/// Returns a connector that opens a plain TCP connection to the target's address.
fn plainly() -> Open {
    Arc::new(|_, place: Place| {
        async move {
            let address = (place.ip.unwrap(), place.port);
            match TcpStream::connect(address).await {
                Ok(stream) => Ok(Box::new(stream) as Box<dyn MemberStream>),
                Err(_) => Err(DoorError::Refused),
            }
        }
        .boxed()
    })
}

fn observed(wires: &[Wire]) -> ObservedEnsemble {
    let member = |(ordinal, wire): (usize, &Wire)| {
        let ip = Some(wire.address.ip().to_string());
        let facts = PodFacts { uid: format!("uid-{ordinal}"), phase: "Running".into(), ready: true, ip, ..PodFacts::default() };
        ObservedMember {
            myid: ordinal as u8 + 1,
            ordinal: ordinal as u16,
            pod: format!("zk-{ordinal}"),
            wanted: true,
            peer_type: PeerType::Participant,
            facts: Some(facts),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        }
    };
    ObservedEnsemble {
        beside: vec![],
        name: EnsembleName::new("test", "wired", "zk"),
        uid: "sts".into(),
        resource_version: "1".into(),
        created_at: None,
        labels: Default::default(),
        driver: DriverKind::StatefulSet,
        layout: Layout::Other,
        membership: Default::default(),
        chain: vec![],
        stateful_set: None,
        size: None,
        caught_up: true,
        troubles: vec![],
        default_opens: None,
        evidence: vec![],
        replicas: wires.len() as u16,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        served: Default::default(),
        update_strategy: String::new(),
        rollout_hold: None,
        idle_finalizer: None,
        image: None,
        client_port: wires[0].address.port(),
        admin_port: None,
        startup: Default::default(),
        client_endpoint: None,
        shared_services: vec![],
        members: wires.iter().enumerate().map(member).collect(),
        asks: Default::default(),
        spare_volumes: vec![],
        volumes_go_by: None,
        volumes_go_with_members: None,
        stopped: None,
        formed: None,
        super_secret: None,
        events: vec![],
        seen_at: Clock.now(),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hanging_member_becomes_unknown_and_recovers() {
    let wired = Wired::start(11).await;
    wired.until("all members are serving", |status| status.health == Health::Serves).await;
    wired.wire(2).becomes(Mode::Hang);
    let status = wired.until("the member's state is unknown", |status| status.members[2].state == MemberState::Unknown).await;
    assert_eq!(status.quorum.voters, 3);
    assert!(status.findings.iter().any(|finding| matches!(finding, Finding::MemberUnreachable { myid: 3, .. })), "{:?}", status.findings);
    assert!(status.members[2].srvr.is_some(), "the last response is kept with its age");
    wired.wire(2).becomes(Mode::Whole);
    wired.until("the member is serving again", |status| status.health == Health::Serves).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_connection_marks_member_down() {
    let mut wired = Wired::start(12).await;
    wired.until("all members are serving", |status| status.health == Health::Serves).await;
    let address = wired.close(1);
    let status = wired.until("the member is down", |status| status.members[1].state == MemberState::Down).await;
    let caused = |finding: &Finding| matches!(finding, Finding::MemberDown { myid: 2, cause: DownCause::ConnectionRefused, .. });
    assert!(status.findings.iter().any(caused), "{:?}", status.findings);
    let server = wired.servers[1];
    wired.wires[1] = Some(Wire::to(server, address).await);
    wired.until("the member is serving again", |status| status.health == Health::Serves).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn poll_requests_use_one_connection_at_a_time() {
    let wired = Wired::start(13).await;
    wired.until("all members are serving", |status| status.health == Health::Serves).await;
    let (before, _) = wired.wire(0).connections();
    let hurried = async {
        loop {
            wired.present.hurry.ask(&wired.name);
            sleep(Duration::from_millis(5)).await;
            let (all, most) = wired.wire(0).connections();
            if all > before + 20 {
                return (all, most);
            }
        }
    };
    let (all, most) = timeout(Duration::from_secs(60), hurried).await.expect("the member is polled repeatedly");
    // One connection may still be closing when the next one opens.
    assert!(most <= 2, "{most} of {all} at once");
}

#[tokio::test(flavor = "multi_thread")]
async fn idle_member_is_polled_at_configured_rate() {
    let wired = Wired::start(14).await;
    wired.until("all members are serving and fully polled", |status| status.health == Health::Serves && status.data_size.is_some()).await;
    sleep(Duration::from_millis(500)).await;
    let (before, _) = wired.wire(0).connections();
    sleep(Duration::from_secs(3)).await;
    let (after, _) = wired.wire(0).connections();
    // Three seconds give 15 `srvr` and 3 `mntr` polls, give or take 10%.
    assert!((10..=22).contains(&(after - before)), "{} polls", after - before);
}

/// Each request to the client port adds a line to ZooKeeper's log.
#[tokio::test(flavor = "multi_thread")]
async fn probe_prefers_admin_server_over_client_port() {
    let wired = Wired::start_with(15, true).await;
    wired.until("all members are serving and fully polled", |status| status.health == Health::Serves && status.data_size.is_some()).await;
    let (plainly, quietly) = (|| wired.wire(0).connections().0, || wired.admins[0].connections().0);
    let more = async |count: &dyn Fn() -> usize, than: usize| {
        let reached = async {
            while count() < than {
                sleep(Duration::from_millis(20)).await;
            }
        };
        timeout(Duration::from_secs(60), reached).await.expect("the member is polled repeatedly");
    };
    let heard =
        || wired.present.board.find(&wired.name).and_then(|row| row.status.members[0].srvr.clone()).expect("the member has responded");
    // The second round runs after the server has closed the keep-alive connection.
    for _ in 0..2 {
        let before = (plainly(), quietly());
        for _ in 0..15 {
            let last = heard().at;
            more(&|| usize::from(heard().at > last), 1).await;
        }
        let opened = (plainly() - before.0, quietly() - before.1);
        assert!(opened.0 <= 2 && opened.1 <= 1, "{opened:?} connections to the client port and the AdminServer");
        wired.admins[0].closes();
    }
    wired.admins[0].becomes(Mode::Hang);
    more(&plainly, plainly() + 5).await;
    let status = wired.present.board.find(&wired.name).expect("the ensemble has a status").status;
    assert_eq!(status.health, Health::Serves, "{:?}", status.findings);
}
