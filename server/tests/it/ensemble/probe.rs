//! The probe loop against real members whose connections hang, are cut and recover.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use futures::FutureExt;
use menagerie_core::{
    clock::Clock,
    config::ProbeConfig,
    observed::{ObservedEnsemble, ObservedMember},
};
use menagerie_kubernetes::{ConnectError, MemberStream, PodPort};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, MemberState,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        finding::{DownCause, Finding},
        member::{PeerType, PodFacts},
    },
    kubernetes::update_strategy::UpdateStrategy,
};
use menagerie_state::FleetState;
use menagerie_tasks::ensemble::probe::{Prober, open::Connector};
use tokio::{
    net::TcpStream,
    time::{sleep, timeout},
};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::support::{
    member_proxy::{MemberProxy, Mode},
    members::Members,
};

/// Three real members, each behind a proxy on its own loopback address.
struct Fixture {
    proxies: Vec<Option<MemberProxy>>,
    admin_proxies: Vec<MemberProxy>,
    servers: Vec<SocketAddr>,
    state: Arc<FleetState>,
    name: EnsembleName,
    _stop: DropGuard,
}

impl Fixture {
    async fn start(subnet: u8) -> Self {
        Self::start_with(subnet, false, 500).await
    }

    /// Starts the proxies and the prober. If `with_admin` is set, the AdminServers are proxied too.
    async fn start_with(subnet: u8, with_admin: bool, timeout_ms: u64) -> Self {
        let servers = Members::shared().await.addresses.clone();
        let proxies = start_proxies(subnet, &servers).await;
        let admin_servers: Vec<SocketAddr> =
            servers.iter().map(|server| SocketAddr::new(server.ip(), 8080)).collect();
        let admin_proxies =
            if with_admin { start_proxies(subnet, &admin_servers).await } else { vec![] };
        let state = Arc::new(FleetState::default());
        let observed = ObservedEnsemble {
            admin_port: admin_proxies.first().map(|proxy| proxy.address.port()),
            ..observed_ensemble(&proxies)
        };
        let name = observed.name.clone();
        state.observe(observed, None, Clock.now());
        let config = ProbeConfig {
            srvr_interval_ms: 200,
            mntr_interval_ms: 1_000,
            survey_interval_s: 0,
            timeout_ms,
            concurrency: 8,
            ..ProbeConfig::default()
        };
        let prober = Prober {
            state: state.clone(),
            connector: tcp_connector(),
            certificates: Arc::new(|_| None),
            config,
            clock: Clock,
            metrics: Default::default(),
        };
        let stop = CancellationToken::new();
        tokio::spawn(prober.run(stop.clone()));
        Self {
            proxies: proxies.into_iter().map(Some).collect(),
            admin_proxies,
            servers,
            state,
            name,
            _stop: stop.drop_guard(),
        }
    }

    async fn wait_until(
        &self,
        description: &str,
        condition: impl Fn(&EnsembleStatus) -> bool,
    ) -> Arc<EnsembleStatus> {
        let mut last = None;
        for _ in 0..6_000 {
            last = self.state.statuses.find(&self.name).map(|row| row.status);
            if let Some(status) = last.as_ref().filter(|status| condition(status)) {
                return status.clone();
            }
            sleep(Duration::from_millis(10)).await;
        }
        panic!("gave up waiting until {description}: {last:#?}");
    }

    fn proxy(&self, index: usize) -> &MemberProxy {
        self.proxies[index].as_ref().unwrap()
    }

    /// Stops a member's proxy, so that nothing listens on the returned address.
    fn close(&mut self, index: usize) -> SocketAddr {
        self.proxies[index].take().unwrap().address
    }
}

/// Starts one proxy for each server, all on the same port.
async fn start_proxies(subnet: u8, servers: &[SocketAddr]) -> Vec<MemberProxy> {
    let mut proxies =
        vec![MemberProxy::start_at(servers[0], SocketAddr::from(([127, 0, subnet, 1], 0))).await];
    let port = proxies[0].address.port();
    for (index, server) in servers.iter().enumerate().skip(1) {
        proxies.push(
            MemberProxy::start_at(
                *server,
                SocketAddr::from(([127, 0, subnet, index as u8 + 1], port)),
            )
            .await,
        );
    }
    proxies
}

/// Returns a connector that opens a plain TCP connection to the target's address.
fn tcp_connector() -> Connector {
    Arc::new(|_, target: PodPort| {
        async move {
            let address = (target.ip.unwrap(), target.port);
            match TcpStream::connect(address).await {
                Ok(stream) => Ok(Box::new(stream) as Box<dyn MemberStream>),
                Err(_) => Err(ConnectError::Refused),
            }
        }
        .boxed()
    })
}

fn observed_ensemble(proxies: &[MemberProxy]) -> ObservedEnsemble {
    let member = |(ordinal, proxy): (usize, &MemberProxy)| {
        let ip = Some(proxy.address.ip().to_string());
        let facts = PodFacts {
            uid: format!("uid-{ordinal}").into(),
            phase: "Running".into(),
            ready: true,
            ip,
            ..PodFacts::default()
        };
        ObservedMember {
            myid: ordinal as u16 + 1,
            ordinal: ordinal as u16,
            pod: format!("zk-{ordinal}"),
            is_desired: true,
            peer_type: PeerType::Participant,
            facts: Some(Arc::new(facts)),
            volume: None,
            mounts: Default::default(),
            names: Default::default(),
        }
    };
    ObservedEnsemble {
        colocated: vec![],
        name: EnsembleName::new("test", "wired", "zk"),
        uid: "sts".into(),
        resource_version: "1".into(),
        created_at: None,
        labels: Default::default(),
        driver: DriverKind::StatefulSet,
        scaling: ScalingMethod::Other,
        membership: Default::default(),
        chain: vec![],
        stateful_set: None,
        size: None,
        is_reconciled: true,
        operator_problems: vec![],
        default_password_works: None,
        evidence: vec![],
        replicas: proxies.len() as u16,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        last_known_good: Default::default(),
        update_strategy: UpdateStrategy::default(),
        rollout_blocker: None,
        stale_finalizer: None,
        image: None,
        client_port: proxies[0].address.port(),
        admin_port: None,
        startup: Default::default(),
        client_endpoint: None,
        shared_services: vec![],
        members: proxies.iter().enumerate().map(member).collect(),
        requirements: Default::default(),
        spare_volumes: vec![],
        deployer: None,
        volumes_deleted_by: None,
        volumes_deleted_on_scale_by: None,
        stopped: None,
        formed: None,
        super_secret: None,
        addresses: None,
        tenant: None,
        events: vec![],
        seen_at: Clock.now(),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hanging_member_becomes_unknown_and_recovers() {
    let fixture = Fixture::start(11).await;
    fixture.wait_until("all members are serving", |status| status.health == Health::Healthy).await;
    fixture.proxy(2).set_mode(Mode::Hang);
    let status = fixture
        .wait_until("the member's state is unknown", |status| {
            status.members[2].state == MemberState::Unknown
        })
        .await;
    assert_eq!(status.quorum.voters, 3);
    assert!(
        status
            .findings
            .iter()
            .any(|finding| matches!(finding, Finding::MemberUnreachable { myid: 3, .. })),
        "{:?}",
        status.findings
    );
    assert!(status.members[2].srvr.is_some(), "the last response is kept with its age");
    fixture.proxy(2).set_mode(Mode::Forward);
    fixture
        .wait_until("the member is serving again", |status| status.health == Health::Healthy)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_connection_marks_member_down() {
    let mut fixture = Fixture::start(12).await;
    fixture.wait_until("all members are serving", |status| status.health == Health::Healthy).await;
    let address = fixture.close(1);
    let status = fixture
        .wait_until("the member is down", |status| status.members[1].state == MemberState::Down)
        .await;
    let is_refused = |finding: &Finding| {
        matches!(finding, Finding::MemberDown { myid: 2, cause: DownCause::ConnectionRefused, .. })
    };
    assert!(status.findings.iter().any(is_refused), "{:?}", status.findings);
    let server = fixture.servers[1];
    fixture.proxies[1] = Some(MemberProxy::start_at(server, address).await);
    fixture
        .wait_until("the member is serving again", |status| status.health == Health::Healthy)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn poll_requests_use_one_connection_at_a_time() {
    let fixture = Fixture::start(13).await;
    fixture.wait_until("all members are serving", |status| status.health == Health::Healthy).await;
    let (before, _) = fixture.proxy(0).connections();
    let request_polls = async {
        loop {
            fixture.state.poll_requests.request(&fixture.name);
            sleep(Duration::from_millis(5)).await;
            let (total, peak) = fixture.proxy(0).connections();
            if total > before + 20 {
                return (total, peak);
            }
        }
    };
    let (total, peak) = timeout(Duration::from_secs(60), request_polls)
        .await
        .expect("the member is polled repeatedly");
    // One connection may still be closing when the next one opens.
    assert!(peak <= 2, "{peak} of {total} at once");
}

#[tokio::test(flavor = "multi_thread")]
async fn idle_member_is_polled_at_configured_rate() {
    let fixture = Fixture::start(14).await;
    fixture
        .wait_until("all members are serving and fully polled", |status| {
            status.health == Health::Healthy && status.data_size.is_some()
        })
        .await;
    sleep(Duration::from_millis(500)).await;
    let (before, _) = fixture.proxy(0).connections();
    sleep(Duration::from_secs(3)).await;
    let (after, _) = fixture.proxy(0).connections();
    // Three seconds give 15 `srvr` and 3 `mntr` polls, give or take 10%.
    assert!((10..=22).contains(&(after - before)), "{} polls", after - before);
}

/// Each request to the client port adds a line to ZooKeeper's log.
#[tokio::test(flavor = "multi_thread")]
async fn probe_prefers_admin_server_over_client_port() {
    // An AdminServer that times out once is skipped for a minute, so no request may time out here.
    let fixture = Fixture::start_with(15, true, 120_000).await;
    fixture
        .wait_until("all members are serving and fully polled", |status| {
            status.health == Health::Healthy && status.data_size.is_some()
        })
        .await;
    let client_connections = || fixture.proxy(0).connections().0;
    let admin_connections = || fixture.admin_proxies[0].connections().0;
    let wait_for_count = async |count: &dyn Fn() -> usize, min: usize| {
        let reached = async {
            while count() < min {
                sleep(Duration::from_millis(20)).await;
            }
        };
        timeout(Duration::from_secs(60), reached).await.expect("the member is polled repeatedly");
    };
    let last_srvr = || {
        fixture
            .state
            .statuses
            .find(&fixture.name)
            .and_then(|row| row.status.members[0].srvr.clone())
            .expect("the member has responded")
    };
    // The second round runs after the server has closed the keep-alive connection.
    for _ in 0..2 {
        let before = (client_connections(), admin_connections());
        for _ in 0..15 {
            let last = last_srvr().at;
            wait_for_count(&|| usize::from(last_srvr().at > last), 1).await;
        }
        let opened = (client_connections() - before.0, admin_connections() - before.1);
        assert!(
            opened.0 <= 2 && opened.1 <= 1,
            "{opened:?} connections to the client port and the AdminServer"
        );
        fixture.admin_proxies[0].close_connections();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn probe_falls_back_to_client_port_when_admin_server_hangs() {
    let fixture = Fixture::start_with(16, true, 3_000).await;
    fixture.admin_proxies[0].set_mode(Mode::Hang);
    fixture
        .wait_until("the AdminServer is tried", |_| fixture.admin_proxies[0].connections().0 > 0)
        .await;
    let before = fixture.proxy(0).connections().0;
    let is_polled = |status: &EnsembleStatus| {
        status.health == Health::Healthy && fixture.proxy(0).connections().0 >= before + 10
    };
    fixture.wait_until("the client port is polled instead", is_polled).await;
}
