//! Builder methods for the members' state, placement and storage.

use super::{AT, Example};
use crate::{
    Cell, MemberState, MyId, Votes, Zxid,
    ensemble::{
        finding::{DownCause, Finding},
        member::{PeerType, Seen, Source, SpareVolume, Srvr, Volume},
        storage::Place,
    },
};

impl Example {
    pub fn led_by(self, leader: MyId) -> Self {
        self.each(|m| m.state != MemberState::Leader || m.myid == leader, |_| {})
            .each(|m| m.state == MemberState::Leader && m.myid != leader, |m| (m.state, m.cell) = (MemberState::Follower, Cell::Follower))
            .each(|m| m.myid == leader, |m| (m.state, m.cell) = (MemberState::Leader, Cell::Leader))
            .settled()
    }

    pub fn down(self, myid: MyId) -> Self {
        let cause = DownCause::Crashing { reason: "CrashLoopBackOff".into(), message: None, restarts: 4 };
        let mut this = self.each(|m| m.myid == myid, |m| (m.state, m.cell) = (MemberState::Down, Cell::Down));
        let pod = format!("orders-{}", myid - 1);
        this.status.findings.push(Finding::MemberDown { myid, pod, votes: true, since: None, cause });
        this.settled()
    }

    /// Marks the pod as terminating while its server still responds.
    pub fn ending(self, myid: MyId) -> Self {
        self.each(
            |m| m.myid == myid,
            |m| {
                m.cell = Cell::Syncing;
                m.facts.as_mut().unwrap().terminating = true;
            },
        )
        .settled()
    }

    /// Sets the voter weights of the committed configuration.
    pub fn weighing(mut self, weights: Votes) -> Self {
        self.status.weights = Some(weights);
        self.settled()
    }

    pub fn not_serving(self, myid: MyId) -> Self {
        self.each(|m| m.myid == myid, |m| (m.state, m.cell) = (MemberState::NotServing, Cell::Electing)).settled()
    }

    pub fn unreachable(self, myid: MyId) -> Self {
        self.each(|m| m.myid == myid, |m| (m.state, m.cell) = (MemberState::Unknown, Cell::Unknown)).settled()
    }

    pub fn without_a_vote(self, myid: MyId) -> Self {
        self.each(|m| m.myid == myid, |m| (m.peer_type, m.state) = (PeerType::Observer, MemberState::Observer)).settled()
    }

    pub fn standalone(self) -> Self {
        self.each(|_| true, |m| m.state = MemberState::Standalone)
    }

    pub fn answering(self, myid: MyId, version: &str) -> Self {
        let srvr = Srvr {
            version: version.into(),
            zxid: Zxid(1),
            latency_avg_ms: 0.0,
            latency_max_ms: 0.0,
            connections: 0,
            outstanding: 0,
            znodes: 5,
        };
        self.each(|m| m.myid == myid, |m| m.srvr = Some(Seen { value: srvr.clone(), at: AT, from: Source::Srvr }))
    }

    pub fn unplaced(self, myid: MyId) -> Self {
        self.down(myid).each(
            |m| m.myid == myid,
            |m| {
                if let Some(facts) = &mut m.facts {
                    (facts.ready, facts.phase, facts.reason) = (false, "Pending".into(), Some("Unschedulable".into()));
                }
            },
        )
    }

    /// Spreads the members over this many nodes.
    pub fn on_nodes(self, nodes: MyId) -> Self {
        self.each(
            |_| true,
            |m| {
                if let Some(facts) = &mut m.facts {
                    facts.node = Some(format!("node{}", m.myid % nodes));
                }
            },
        )
    }

    pub fn without_a_volume(self, myid: MyId) -> Self {
        self.each(|m| m.myid == myid, |m| m.volume = None).keeping(myid, &Place::Pod)
    }

    pub fn keeping(self, myid: MyId, place: &Place) -> Self {
        self.each(|m| m.myid == myid, |m| (m.storage.data, m.storage.log) = (place.clone(), place.clone()))
    }

    pub fn spare_claim(mut self, claim: &str) -> Self {
        let volume = Volume { claim: claim.into(), phase: "Bound".into(), size: None, storage_class: None, deleting: false };
        self.status.spare_volumes.push(SpareVolume { volume, pod: String::new(), members: None, made: None, of_earlier: false });
        self
    }
}
