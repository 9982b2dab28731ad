//! A builder of example ensembles for plan tests.

mod members;
mod owner;
mod plans;
mod served;
mod words;

pub use words::words;

use super::{Pace, Served, Situation};
use crate::{
    Cell, EnsembleName, EnsembleStatus, Health, Member, MemberState, MyId, OperationId, Permission, Quorum, Strip, Timestamp,
    ensemble::{
        driver::{DriverKind, Layer, Layout, Membership, OwnerSize, RolloutHold},
        finding::Finding,
        member::{PeerType, PodFacts, Volume},
        owner_trouble::OwnerTrouble,
        stopped::Stopped,
        storage::{Place, Storage},
    },
    kubernetes::node::{Node, PodAsks},
};

const AT: Timestamp = Timestamp::from_ms(1_795_442_537_000);

/// Builds an ensemble created by Menagerie, in which member 1 leads and all members serve.
pub fn ensemble(voters: MyId) -> Example {
    let members: Vec<Member> = (1..=voters).map(member).collect();
    Example {
        status: EnsembleStatus {
            name: EnsembleName::new("alpha", "prod", "orders"),
            uid: "set".into(),
            resource_version: "7".into(),
            driver: DriverKind::StatefulSet,
            layout: Layout::Menagerie,
            chain: vec![Layer::named("StatefulSet", "apps/v1", "orders")],
            evidence: vec![],
            health: Health::Serves,
            since: AT,
            underway: None,
            findings: vec![],
            quorum: Quorum { voters: u16::from(voters), serving: u16::from(voters) },
            weights: None,
            strip: Strip::new(vec![], vec![]),
            leader: None,
            spare_volumes: vec![],
            replicas: u16::from(voters),
            members,
            version: None,
            image: None,
            clients: None,
            znodes: None,
            data_size: None,
            lag: None,
            client_endpoint: None,
            changed_at: AT,
            seen_at: AT,
            events: vec![],
        },
        asks: PodAsks::default(),
        nodes: None,
        size: None,
        troubles: vec![],
        volumes_go_by: None,
        volumes_go_with_members: None,
        idle_finalizer: None,
        stopped: None,
        served: Served::default(),
        update_strategy: "RollingUpdate",
        rollout_hold: None,
        membership: Membership { grace_s: Some(90), lists_are_read: true },
        can_reconfig: true,
        running: None,
        missing: vec![],
    }
    .led_by(1)
}

fn member(myid: MyId) -> Member {
    Member {
        myid,
        pod: format!("orders-{}", myid - 1),
        peer_type: PeerType::Participant,
        state: MemberState::Follower,
        since: None,
        cell: Cell::Follower,
        behind: Some(0),
        srvr: None,
        mntr: None,
        facts: Some(PodFacts { uid: format!("pod{myid}"), phase: "Running".into(), ready: true, ..PodFacts::default() }),
        volume: Some(Volume {
            claim: format!("data-orders-{}", myid - 1),
            phase: "Bound".into(),
            size: None,
            storage_class: None,
            deleting: false,
        }),
        storage: kept_on(&format!("data-orders-{}", myid - 1)),
        survey: Default::default(),
    }
}

fn kept_on(claim: &str) -> Storage {
    let place = Place::Claim { claim: claim.into(), deleting: false };
    Storage { data: place.clone(), log: place, beside: vec![] }
}

pub struct Example {
    pub status: EnsembleStatus,
    asks: PodAsks,
    nodes: Option<Vec<Node>>,
    size: Option<OwnerSize>,
    troubles: Vec<(OwnerTrouble, Timestamp)>,
    volumes_go_by: Option<&'static str>,
    volumes_go_with_members: Option<&'static str>,
    idle_finalizer: Option<&'static str>,
    stopped: Option<Stopped>,
    served: Served,
    update_strategy: &'static str,
    rollout_hold: Option<RolloutHold>,
    membership: Membership,
    can_reconfig: bool,
    running: Option<OperationId>,
    missing: Vec<Permission>,
}

impl Example {
    pub fn finding(mut self, finding: Finding) -> Self {
        self.status.findings.push(finding);
        self
    }

    pub fn with_clients(mut self, clients: u32) -> Self {
        self.status.clients = Some(clients);
        self
    }

    pub fn without_super_user(mut self) -> Self {
        self.can_reconfig = false;
        self
    }

    pub fn busy(mut self) -> Self {
        self.running = Some(OperationId("op".into()));
        self
    }

    pub fn without(mut self, permission: Permission) -> Self {
        self.missing.push(permission);
        self
    }

    pub fn among(mut self, nodes: Vec<Node>) -> Self {
        self.nodes = Some(nodes);
        self
    }

    pub fn asking(mut self, asks: PodAsks) -> Self {
        self.asks = asks;
        self
    }

    pub fn situation(&self) -> Situation<'_> {
        Situation {
            status: &self.status,
            stateful_set: &self.status.name.name,
            asks: &self.asks,
            beside: &[],
            size: self.size.as_ref(),
            troubles: &self.troubles,
            volumes_go_by: self.volumes_go_by,
            volumes_go_with_members: self.volumes_go_with_members,
            idle_finalizer: self.idle_finalizer,
            stopped: self.stopped.as_ref(),
            served: &self.served,
            update_strategy: self.update_strategy,
            rollout_hold: self.rollout_hold.as_ref(),
            membership: self.membership,
            can_reconfig: self.can_reconfig,
            running: self.running.as_ref(),
            missing: &self.missing,
            pace: Pace { steady_s: 10, watch_s: 30 },
            now: AT,
        }
    }

    pub fn each(mut self, which: impl Fn(&Member) -> bool, change: impl Fn(&mut Member)) -> Self {
        self.status.members.iter_mut().filter(|m| which(m)).for_each(change);
        self
    }

    fn settled(mut self) -> Self {
        let members = &self.status.members;
        self.status.strip = Strip::of(members.iter(), self.status.weights.as_ref());
        self.status.quorum = self.status.strip.quorum();
        self.status.leader = members.iter().position(|m| m.state == MemberState::Leader).map(|index| index as u16);
        self
    }
}
