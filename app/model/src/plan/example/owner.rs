//! Builder methods for the ensemble's owner, its declared size, and the lifecycle of pods and volumes.

use super::{AT, Example};
use crate::{
    Cell, Health, MemberState, MyId,
    ensemble::{
        driver::{DriverKind, Layer, Layout, OwnerSize, RolloutHold},
        owner_trouble::OwnerTrouble,
        stopped::Stopped,
    },
};

impl Example {
    pub fn other_layout(mut self) -> Self {
        self.status.layout = Layout::Other;
        self
    }

    pub fn owned_by(mut self, kind: &str) -> Self {
        self.status.driver = DriverKind::Foreign;
        self.status.chain = vec![Layer::named(kind, "v1", "x")];
        self
    }

    /// Adds a parent object of a kind that Menagerie doesn't read.
    pub fn below(mut self, kind: &str) -> Self {
        self.status.chain.iter_mut().for_each(|layer| layer.known = true);
        self.status.chain.insert(0, Layer::named(kind, "v1", "umber"));
        self
    }

    /// Spreads the members over `count` StatefulSets.
    pub fn in_stateful_sets(mut self, count: u16) -> Self {
        let set = |number| Layer { known: true, ..Layer::named("StatefulSet", "apps/v1", &format!("orders-{number}")) };
        self.status.chain = (1..=count).map(set).collect();
        self.other_layout()
    }

    /// Hands the ensemble to the pravega operator, with the current size declared.
    pub fn run_by_an_operator(mut self) -> Self {
        (self.status.driver, self.status.layout) = (DriverKind::Pravega, Layout::Operator);
        self.status.chain = vec![
            Layer::named("ZookeeperCluster", "zookeeper.pravega.io/v1beta1", "orders"),
            Layer::named("StatefulSet", "apps/v1", "orders"),
        ];
        self.size = Some(OwnerSize {
            driver: DriverKind::Pravega,
            object: "ZookeeperCluster orders".into(),
            name: "orders".into(),
            path: vec!["spec".into(), "replicas".into()],
            declared: Some(self.status.replicas),
            least: 3,
            most: 7,
        });
        self
    }

    pub fn run_by_stackable(self) -> Self {
        let mut this = self.run_by_an_operator();
        this.status.driver = DriverKind::Stackable;
        let path = ["spec", "servers", "roleGroups", "default", "replicas"].map(str::to_owned).to_vec();
        this.size = this.size.map(|size| OwnerSize { driver: DriverKind::Stackable, path, ..size });
        this
    }

    /// Hands the ensemble to OpenSaola, on top of the pravega operator.
    pub fn run_by_opensaola(self) -> Self {
        let mut this = self.run_by_an_operator();
        this.status.driver = DriverKind::OpenSaola;
        this.size = this.size.map(|size| OwnerSize { driver: DriverKind::OpenSaola, ..size });
        this.status.chain.insert(0, Layer::named("Middleware", "middleware.cn/v1", "orders"));
        this
    }

    /// Sets the size in the operator's object, without changing the members.
    pub fn declaring(mut self, members: u16) -> Self {
        self.size = self.size.map(|size| OwnerSize { declared: Some(members), ..size });
        self
    }

    /// Sets the StatefulSet's replicas, without changing the members.
    pub fn wanting(mut self, members: u16) -> Self {
        self.status.replicas = members;
        self
    }

    pub fn troubled(mut self, trouble: OwnerTrouble) -> Self {
        self.troubles.push((trouble, AT));
        self
    }

    pub fn taking_volumes(mut self, object: &'static str) -> Self {
        self.volumes_go_by = Some(object);
        self
    }

    pub fn taking_volumes_with_members(mut self, object: &'static str) -> Self {
        self.volumes_go_with_members = Some(object);
        self
    }

    pub fn with_an_idle_finalizer(mut self, finalizer: &'static str) -> Self {
        self.idle_finalizer = Some(finalizer);
        self
    }

    pub fn on_delete(mut self) -> Self {
        self.update_strategy = "OnDelete";
        self.held(RolloutHold::OnDelete)
    }

    pub fn held(mut self, hold: RolloutHold) -> Self {
        self.rollout_hold = Some(hold);
        self
    }

    /// Sets the pods' termination grace period.
    pub fn with_grace(mut self, seconds: u32) -> Self {
        self.membership.grace_s = Some(seconds);
        self
    }

    /// Declares that members aren't restarted when the server list changes.
    pub fn never_reading_lists(mut self) -> Self {
        self.membership.lists_are_read = false;
        self
    }

    /// Scales the StatefulSet down outside Menagerie. The excess pods are gone, but their votes and volumes remain.
    pub fn scaled_beside(self, replicas: u16) -> Self {
        let gone = |myid: MyId| u16::from(myid) > replicas;
        let mut this = self.each(|m| gone(m.myid), |m| (m.state, m.cell, m.facts, m.volume) = (MemberState::Down, Cell::Down, None, None));
        let claims: Vec<String> =
            this.status.members.iter().filter(|m| gone(m.myid)).map(|m| format!("data-orders-{}", m.myid - 1)).collect();
        if usize::from(replicas) <= this.status.members.len() / 2 {
            this = this.each(|m| !gone(m.myid), |m| (m.state, m.cell) = (MemberState::NotServing, Cell::Electing));
            this.status.health = Health::NoQuorum;
        }
        this.status.replicas = replicas;
        claims.iter().fold(this.settled(), |this, claim| this.spare_claim(claim))
    }

    /// Stops the ensemble. `recorded` says whether its size was recorded at the stop.
    pub fn stopped(self, noted: bool) -> Self {
        let members = self.status.members.len() as u16;
        let mut this = self.each(|_| true, |m| (m.state, m.cell, m.facts) = (MemberState::Stopped, Cell::Stopped, None)).settled();
        (this.status.replicas, this.status.health) = (0, Health::Stopped);
        this.stopped = Some(Stopped { members, noted, since: None, by: None });
        this
    }
}
