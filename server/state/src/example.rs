//! A builder of ensemble statuses for tests.

use std::sync::Arc;

use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Maintenance, Member, MemberState, MyId, Quorum,
    QuorumBar, Timestamp, VoterState, Zxid,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        member::{Observation, PeerType, PodFacts, Source, Srvr},
    },
};

/// Returns a healthy ensemble of three members in `alpha/prod`.
pub fn status(name: &str) -> StatusBuilder {
    let at = Timestamp::from_ms(1_795_442_537_000);
    let quorum_bar = QuorumBar::new(
        vec![VoterState::Leader, VoterState::Follower, VoterState::Follower],
        vec![],
    );
    StatusBuilder(EnsembleStatus {
        name: EnsembleName::new("alpha", "prod", name),
        uid: "u".into(),
        resource_version: "1".into(),
        driver: DriverKind::StatefulSet,
        scaling: ScalingMethod::Other,
        chain: vec![],
        evidence: vec![],
        health: Health::Healthy,
        since: at,
        maintenance: None,
        explanations: Vec::new(),
        agreeing: vec![],
        findings: vec![],
        quorum: Quorum { voters: 3, serving: 3 },
        weights: None,
        quorum_bar,
        leader: Some(0),
        members: (1..=3).map(|myid| member(name, myid, at)).collect(),
        replicas: 3,
        version: Some("3.9.4".into()),
        image: None,
        clients: Some(12),
        znodes: Some(400),
        data_size: None,
        lag: Some(0),
        spare_volumes: vec![],
        deployer: None,
        tenant: None,
        client_endpoint: None,
        changed_at: at,
        seen_at: at,
        events: vec![],
    })
}

fn member(name: &str, myid: MyId, at: Timestamp) -> Member {
    let srvr = Srvr {
        version: "3.9.4".into(),
        zxid: Zxid(0x1_0000_0001),
        latency_avg_ms: 0.5,
        latency_max_ms: 9.0,
        connections: 5,
        outstanding: 0,
        znodes: 400,
    };
    let is_leader = myid == 1;
    Member {
        myid,
        pod: format!("{name}-{}", myid - 1),
        peer_type: PeerType::Participant,
        state: if is_leader { MemberState::Leader } else { MemberState::Follower },
        since: Some(at),
        voter_state: if is_leader { VoterState::Leader } else { VoterState::Follower },
        behind: Some(0),
        srvr: Some(Observation { value: srvr, at, from: Source::Srvr }),
        mntr: None,
        facts: Some(Arc::new(PodFacts {
            uid: format!("p{myid}").into(),
            phase: "Running".into(),
            ready: true,
            ..PodFacts::default()
        })),
        volume: None,
        storage: Default::default(),
        diagnostics: Default::default(),
    }
}

pub struct StatusBuilder(EnsembleStatus);

impl StatusBuilder {
    pub fn status(self) -> EnsembleStatus {
        self.0
    }

    fn with(mut self, change: impl FnOnce(&mut EnsembleStatus)) -> Self {
        change(&mut self.0);
        self
    }

    pub fn health(self, health: Health) -> Self {
        self.with(|s| s.health = health)
    }

    pub fn maintenance(self, kind: Maintenance) -> Self {
        self.with(|s| s.maintenance = Some(kind))
    }

    pub fn namespace(self, namespace: &str) -> Self {
        self.with(|s| s.name.namespace = namespace.into())
    }

    pub fn cluster(self, cluster: &str) -> Self {
        self.with(|s| s.name.cluster = cluster.into())
    }

    pub fn version(self, version: &str) -> Self {
        self.with(|s| s.version = Some(version.into()))
    }

    pub fn znodes(self, znodes: Option<u64>) -> Self {
        self.with(|s| s.znodes = znodes)
    }

    pub fn on_node(self, node: &str) -> Self {
        self.with(|s| {
            s.members
                .iter_mut()
                .filter_map(Member::facts_mut)
                .for_each(|f| f.node = Some(node.into()))
        })
    }

    pub fn zxid(self, zxid: u64) -> Self {
        self.with(|s| {
            s.members
                .iter_mut()
                .filter_map(|m| m.srvr.as_mut())
                .for_each(|srvr| srvr.value.zxid = Zxid(zxid))
        })
    }
}
