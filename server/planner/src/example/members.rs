//! Builder methods for the members' state, placement and storage.

use menagerie_model::{
    MemberState, MyId, VoterState, Votes, Zxid,
    ensemble::{
        finding::{DownCause, Finding},
        member::{Observation, PeerType, Source, SpareVolume, Srvr, Volume},
        storage::StorageLocation,
    },
};

use super::{Example, NOW};

impl Example {
    pub fn led_by(self, leader: MyId) -> Self {
        self.update_members(
            |m| m.state == MemberState::Leader && m.myid != leader,
            |m| (m.state, m.voter_state) = (MemberState::Follower, VoterState::Follower),
        )
        .update_members(
            |m| m.myid == leader,
            |m| (m.state, m.voter_state) = (MemberState::Leader, VoterState::Leader),
        )
        .recompute()
    }

    pub fn down(self, myid: MyId) -> Self {
        let cause =
            DownCause::Crashing { reason: "CrashLoopBackOff".into(), message: None, restarts: 4 };
        let mut this = self.update_members(
            |m| m.myid == myid,
            |m| (m.state, m.voter_state) = (MemberState::Down, VoterState::Down),
        );
        let pod = format!("orders-{}", myid - 1);
        this.status.findings.push(Finding::MemberDown {
            myid,
            pod,
            votes: true,
            since: None,
            cause,
        });
        this.recompute()
    }

    /// Marks the pod as terminating while its server still responds.
    pub fn terminating(self, myid: MyId) -> Self {
        self.update_members(
            |m| m.myid == myid,
            |m| {
                m.voter_state = VoterState::Syncing;
                m.facts_mut().unwrap().terminating = true;
            },
        )
        .recompute()
    }

    /// Sets the voter weights of the committed configuration.
    pub fn with_weights(mut self, weights: Votes) -> Self {
        self.status.weights = Some(weights);
        self.recompute()
    }

    pub fn not_serving(self, myid: MyId) -> Self {
        self.update_members(
            |m| m.myid == myid,
            |m| (m.state, m.voter_state) = (MemberState::NotServing, VoterState::Electing),
        )
        .recompute()
    }

    pub fn unreachable(self, myid: MyId) -> Self {
        self.update_members(
            |m| m.myid == myid,
            |m| (m.state, m.voter_state) = (MemberState::Unknown, VoterState::Unknown),
        )
        .recompute()
    }

    pub fn observer(self, myid: MyId) -> Self {
        self.update_members(
            |m| m.myid == myid,
            |m| (m.peer_type, m.state) = (PeerType::Observer, MemberState::Observer),
        )
        .recompute()
    }

    pub fn standalone(self) -> Self {
        self.update_members(|_| true, |m| m.state = MemberState::Standalone)
    }

    pub fn reporting_version(self, myid: MyId, version: &str) -> Self {
        let srvr = Srvr {
            version: version.into(),
            zxid: Zxid(1),
            latency_avg_ms: 0.0,
            latency_max_ms: 0.0,
            connections: 0,
            outstanding: 0,
            znodes: 5,
        };
        self.update_members(
            |m| m.myid == myid,
            |m| m.srvr = Some(Observation { value: srvr.clone(), at: NOW, from: Source::Srvr }),
        )
    }

    pub fn unschedulable(self, myid: MyId) -> Self {
        self.down(myid).update_members(
            |m| m.myid == myid,
            |m| {
                if let Some(facts) = m.facts_mut() {
                    facts.ready = false;
                    facts.phase = "Pending".into();
                    facts.reason = Some("Unschedulable".into());
                }
            },
        )
    }

    /// Spreads the members over this many nodes.
    pub fn on_nodes(self, nodes: MyId) -> Self {
        self.update_members(
            |_| true,
            |m| {
                let node = format!("node{}", m.myid % nodes);
                if let Some(facts) = m.facts_mut() {
                    facts.node = Some(node);
                }
            },
        )
    }

    pub fn without_volume(self, myid: MyId) -> Self {
        self.update_members(|m| m.myid == myid, |m| m.volume = None)
            .with_storage(myid, &StorageLocation::Pod)
    }

    pub fn with_storage(self, myid: MyId, location: &StorageLocation) -> Self {
        self.update_members(
            |m| m.myid == myid,
            |m| (m.storage.data, m.storage.log) = (location.clone(), location.clone()),
        )
    }

    pub fn spare_claim(mut self, claim: &str) -> Self {
        let volume = Volume {
            claim: claim.into(),
            phase: "Bound".into(),
            size: None,
            storage_class: None,
            deleting: false,
        };
        self.status.spare_volumes.push(SpareVolume {
            volume,
            pod: String::new(),
            members: None,
            created_at: None,
            is_inherited: false,
        });
        self
    }
}
