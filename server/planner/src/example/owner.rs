//! Builder methods for the ensemble's owner, its declared size, and the lifecycle of pods and
//! volumes.

use menagerie_model::{
    Health, MemberState, MyId, VoterState,
    ensemble::{
        deployer::{Deployer, DeployerKind},
        driver::{DriverKind, Layer, OwnerSize, RolloutBlocker, ScalingMethod},
        operator_problem::OperatorProblem,
        stopped::Stopped,
    },
    kubernetes::update_strategy::UpdateStrategy,
};

use super::{Example, NOW};

impl Example {
    /// Marks the StatefulSet as one that Menagerie didn't create.
    pub fn third_party(mut self) -> Self {
        self.status.scaling = ScalingMethod::Other;
        self
    }

    pub fn owned_by(mut self, kind: &str) -> Self {
        self.status.driver = DriverKind::Foreign;
        self.status.chain = vec![Layer::unwatched(kind, "v1", "x")];
        self
    }

    /// Adds a parent object of a kind that Menagerie doesn't read.
    pub fn with_parent(mut self, kind: &str) -> Self {
        self.status.chain.iter_mut().for_each(|layer| layer.is_watched = true);
        self.status.chain.insert(0, Layer::unwatched(kind, "v1", "umber"));
        self
    }

    pub fn deployed_by(mut self, deployer: Deployer) -> Self {
        self.status.deployer = Some(deployer.into());
        self
    }

    pub fn deployed_by_helm(self) -> Self {
        self.third_party().deployed_by(Deployer {
            kind: DeployerKind::HelmRelease,
            namespace: None,
            name: "shop".into(),
        })
    }

    /// Spreads the members over `count` StatefulSets.
    pub fn in_stateful_sets(mut self, count: u16) -> Self {
        let set = |number| Layer {
            is_watched: true,
            ..Layer::unwatched("StatefulSet", "apps/v1", &format!("orders-{number}"))
        };
        self.status.chain = (1..=count).map(set).collect();
        self.third_party()
    }

    /// Hands the ensemble to the pravega operator, with the current size declared.
    pub fn run_by_pravega(mut self) -> Self {
        self.status.driver = DriverKind::Pravega;
        self.status.scaling = ScalingMethod::Operator;
        self.status.chain = vec![
            Layer::unwatched("ZookeeperCluster", "zookeeper.pravega.io/v1beta1", "orders"),
            Layer::unwatched("StatefulSet", "apps/v1", "orders"),
        ];
        self.size = Some(OwnerSize {
            driver: DriverKind::Pravega,
            object: "ZookeeperCluster orders".into(),
            name: "orders".into(),
            path: vec!["spec".into(), "replicas".into()],
            declared: Some(self.status.replicas),
            min: 3,
            max: 7,
        });
        self
    }

    pub fn run_by_stackable(self) -> Self {
        let mut this = self.run_by_pravega();
        this.status.driver = DriverKind::Stackable;
        let path =
            ["spec", "servers", "roleGroups", "default", "replicas"].map(str::to_owned).to_vec();
        this.size = this.size.map(|size| OwnerSize { driver: DriverKind::Stackable, path, ..size });
        this
    }

    /// Hands the ensemble to OpenSaola, on top of the pravega operator.
    pub fn run_by_opensaola(self) -> Self {
        let mut this = self.run_by_pravega();
        this.status.driver = DriverKind::OpenSaola;
        this.size = this.size.map(|size| OwnerSize { driver: DriverKind::OpenSaola, ..size });
        this.status.chain.insert(0, Layer::unwatched("Middleware", "middleware.cn/v1", "orders"));
        this
    }

    /// Sets the size in the operator's object, without changing the members.
    pub fn with_declared_size(mut self, members: u16) -> Self {
        self.size = self.size.map(|size| OwnerSize { declared: Some(members), ..size });
        self
    }

    /// Sets the StatefulSet's replicas, without changing the members.
    pub fn with_replicas(mut self, members: u16) -> Self {
        self.status.replicas = members;
        self
    }

    pub fn with_problem(mut self, problem: OperatorProblem) -> Self {
        self.problems.push((problem, NOW));
        self
    }

    pub fn deleting_volumes_on_delete(mut self, object: &'static str) -> Self {
        self.deletes_volumes_on_delete = Some(object);
        self
    }

    pub fn deleting_volumes_on_scale(mut self, object: &'static str) -> Self {
        self.deletes_volumes_on_scale = Some(object);
        self
    }

    pub fn with_orphaned_finalizer(mut self, finalizer: &'static str) -> Self {
        self.orphaned_finalizer = Some(finalizer);
        self
    }

    pub fn on_delete(mut self) -> Self {
        self.update_strategy = UpdateStrategy::OnDelete;
        self.with_rollout_blocker(RolloutBlocker::OnDelete)
    }

    pub fn with_rollout_blocker(mut self, blocker: RolloutBlocker) -> Self {
        self.rollout_blocker = Some(blocker);
        self
    }

    /// Sets the pods' termination grace period.
    pub fn with_grace(mut self, seconds: u32) -> Self {
        self.membership.grace_s = Some(seconds);
        self
    }

    /// Declares that members aren't restarted when the server list changes.
    pub fn without_list_reload(mut self) -> Self {
        self.membership.restarts_on_list_change = false;
        self
    }

    /// Scales the StatefulSet down outside Menagerie. The excess pods are gone, but their votes and
    /// volumes remain.
    pub fn scaled_externally(self, replicas: u16) -> Self {
        let is_removed = |myid: MyId| myid > replicas;
        let mut this = self.update_members(
            |m| is_removed(m.myid),
            |m| {
                (m.state, m.voter_state, m.facts, m.volume) =
                    (MemberState::Down, VoterState::Down, None, None)
            },
        );
        let claims: Vec<String> = this
            .status
            .members
            .iter()
            .filter(|m| is_removed(m.myid))
            .map(|m| format!("data-orders-{}", m.myid - 1))
            .collect();
        if usize::from(replicas) <= this.status.members.len() / 2 {
            this = this.update_members(
                |m| !is_removed(m.myid),
                |m| (m.state, m.voter_state) = (MemberState::NotServing, VoterState::Electing),
            );
            this.status.health = Health::NoQuorum;
        }
        this.status.replicas = replicas;
        claims.iter().fold(this.recompute(), |this, claim| this.spare_claim(claim))
    }

    /// Stops the ensemble. `recorded` says whether its size was recorded at the stop.
    pub fn stopped(self, recorded: bool) -> Self {
        let members = self.status.members.len() as u16;
        let mut this = self
            .update_members(
                |_| true,
                |m| {
                    (m.state, m.voter_state, m.facts) =
                        (MemberState::Stopped, VoterState::Stopped, None)
                },
            )
            .recompute();
        this.status.replicas = 0;
        this.status.health = Health::Stopped;
        this.stopped = Some(Stopped { members, is_recorded: recorded, since: None, by: None });
        this
    }
}
