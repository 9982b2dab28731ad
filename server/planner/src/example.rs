//! A builder of example ensembles for plan tests.

mod labels;
mod last_good;
mod members;
mod owner;
mod plans;

use std::sync::Arc;

use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Member, MemberState, MyId, OperationId, Permission,
    Quorum, QuorumBar, Timestamp, VoterState,
    actions::{
        adoption::{Adoption, AdoptionStage},
        last_good::LastKnownGood,
    },
    ensemble::{
        driver::{DriverKind, Layer, Membership, OwnerSize, RolloutBlocker, ScalingMethod},
        finding::Finding,
        member::{PeerType, PodFacts, Volume},
        operator_problem::OperatorProblem,
        stopped::Stopped,
        storage::{Storage, StorageLocation},
    },
    kubernetes::{
        node::{Node, PodRequirements},
        update_strategy::UpdateStrategy,
    },
};

use super::context::{Pace, PlanContext};

pub use labels::step_labels;

const NOW: Timestamp = Timestamp::from_ms(1_795_442_537_000);

/// Builds an ensemble created by Menagerie, in which member 1 leads and all members serve.
pub fn ensemble(voters: MyId) -> Example {
    let members: Vec<Member> = (1..=voters).map(member).collect();
    Example {
        status: EnsembleStatus {
            name: EnsembleName::new("alpha", "prod", "orders"),
            uid: "set".into(),
            resource_version: "7".into(),
            driver: DriverKind::StatefulSet,
            scaling: ScalingMethod::Menagerie,
            chain: vec![Layer::unwatched("StatefulSet", "apps/v1", "orders")],
            evidence: vec![],
            health: Health::Healthy,
            since: NOW,
            maintenance: None,
            findings: vec![],
            explanations: Vec::new(),
            agreeing: vec![],
            quorum: Quorum { voters, serving: voters },
            weights: None,
            quorum_bar: QuorumBar::new(vec![], vec![]),
            leader: None,
            spare_volumes: vec![],
            deployer: None,
            replicas: voters,
            members,
            version: None,
            image: None,
            clients: None,
            znodes: None,
            data_size: None,
            lag: None,
            tenant: None,
            client_endpoint: None,
            changed_at: NOW,
            seen_at: NOW,
            events: vec![],
        },
        requirements: PodRequirements::default(),
        nodes: None,
        size: None,
        problems: vec![],
        deletes_volumes_on_delete: None,
        deletes_volumes_on_scale: None,
        orphaned_finalizer: None,
        stopped: None,
        last_good: LastKnownGood::default(),
        adoption: None,
        observers: Vec::new(),
        update_strategy: UpdateStrategy::RollingUpdate,
        rollout_blocker: None,
        membership: Membership {
            grace_s: Some(90),
            restarts_on_list_change: true,
            starts_in_order: false,
        },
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
        voter_state: VoterState::Follower,
        behind: Some(0),
        srvr: None,
        mntr: None,
        facts: Some(Arc::new(PodFacts {
            uid: format!("pod{myid}").into(),
            phase: "Running".into(),
            ready: true,
            ..PodFacts::default()
        })),
        volume: Some(Volume {
            claim: format!("data-orders-{}", myid - 1),
            phase: "Bound".into(),
            size: None,
            storage_class: None,
            deleting: false,
        }),
        storage: storage_on(&format!("data-orders-{}", myid - 1)),
        diagnostics: Default::default(),
    }
}

fn storage_on(claim: &str) -> Storage {
    let location = StorageLocation::Claim { claim: claim.into(), deleting: false };
    Storage { data: location.clone(), log: location, other_claims: vec![] }
}

pub struct Example {
    pub status: EnsembleStatus,
    requirements: PodRequirements,
    nodes: Option<Vec<Node>>,
    size: Option<OwnerSize>,
    problems: Vec<(OperatorProblem, Timestamp)>,
    deletes_volumes_on_delete: Option<&'static str>,
    deletes_volumes_on_scale: Option<&'static str>,
    orphaned_finalizer: Option<&'static str>,
    stopped: Option<Stopped>,
    last_good: LastKnownGood,
    adoption: Option<Adoption>,
    observers: Vec<MyId>,
    update_strategy: UpdateStrategy,
    rollout_blocker: Option<RolloutBlocker>,
    membership: Membership,
    can_reconfig: bool,
    running: Option<OperationId>,
    missing: Vec<Permission>,
}

impl Example {
    pub fn adopting(mut self, stage: AdoptionStage, original_revision: &str) -> Self {
        self.adoption =
            Some(Adoption { stage, original_revision: original_revision.into(), moves_log: false });
        self
    }

    pub fn with_finding(mut self, finding: Finding) -> Self {
        self.status.findings.push(finding);
        self
    }

    pub fn agreeing(mut self, members: &[MyId]) -> Self {
        self.status.agreeing = members.to_vec();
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

    pub fn without_permission(mut self, permission: Permission) -> Self {
        self.missing.push(permission);
        self
    }

    /// Makes these members observers, as Menagerie does.
    pub fn with_observers(self, observers: &[MyId]) -> Self {
        Self {
            observers: observers.to_vec(),
            ..observers.iter().copied().fold(self, Self::observer)
        }
    }

    pub fn with_nodes(mut self, nodes: Vec<Node>) -> Self {
        self.nodes = Some(nodes);
        self
    }

    pub fn with_requirements(mut self, requirements: PodRequirements) -> Self {
        self.requirements = requirements;
        self
    }

    pub fn context(&self) -> PlanContext<'_> {
        PlanContext {
            security: None,
            observers: &self.observers,
            observer_target: None,
            adoption: self.adoption.as_ref(),
            status: &self.status,
            stateful_set: &self.status.name.name,
            requirements: &self.requirements,
            colocated: &[],
            size: self.size.as_ref(),
            problems: &self.problems,
            deletes_volumes_on_delete: self.deletes_volumes_on_delete,
            deletes_volumes_on_scale: self.deletes_volumes_on_scale,
            orphaned_finalizer: self.orphaned_finalizer,
            stopped: self.stopped.as_ref(),
            last_good: &self.last_good,
            update_strategy: &self.update_strategy,
            rollout_blocker: self.rollout_blocker.as_ref(),
            membership: self.membership,
            can_reconfig: self.can_reconfig,
            running: self.running.as_ref(),
            missing: &self.missing,
            pace: Pace { steady_s: 10, watch_s: 30 },
            now: NOW,
        }
    }

    pub fn update_members(
        mut self,
        filter: impl Fn(&Member) -> bool,
        change: impl Fn(&mut Member),
    ) -> Self {
        self.status.members.iter_mut().filter(|m| filter(m)).for_each(change);
        self
    }

    fn recompute(mut self) -> Self {
        let members = &self.status.members;
        self.status.quorum_bar =
            QuorumBar::from_members(members.iter(), self.status.weights.as_ref());
        self.status.quorum = self.status.quorum_bar.quorum();
        self.status.leader =
            members.iter().position(|m| m.state == MemberState::Leader).map(|index| index as u16);
        self
    }
}

/// Returns a node with two cores, 4 GiB and these labels.
pub fn node(labels: &[(&str, &str)]) -> Node {
    let labels =
        labels.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
    Node { labels, cpu: Some("2".into()), memory: Some("4Gi".into()), ..Node::default() }
}
