//! What a plan is made from, besides the wish: the ensemble as it is now and the facts that its status does not carry.

use super::Served;
use crate::{
    EnsembleStatus, MyId, OperationId, Permission, Timestamp,
    ensemble::{
        driver::{DriverKind, Membership, OwnerSize, RolloutHold},
        member::{Member, Volume},
        owner_trouble::OwnerTrouble,
        stopped::Stopped,
    },
    kubernetes::node::PodAsks,
};

/// The ground that a plan stands on.
#[derive(Clone, Copy, Debug)]
pub struct Situation<'a> {
    /// The ensemble as last seen.
    pub status: &'a EnsembleStatus,
    /// The StatefulSet after which pods are named.
    pub stateful_set: &'a str,
    /// What each of its pods asks of a node.
    pub asks: &'a PodAsks,
    /// Programs that run in the servers' pods beside them, and matter to others.
    pub beside: &'a [String],
    /// Where an operator is told the size, for ensembles that one runs.
    pub size: Option<&'a OwnerSize>,
    /// What its operator's objects are stuck in now, however short.
    pub troubles: &'a [(OwnerTrouble, Timestamp)],
    /// The object that takes the volumes with it when it is deleted, where one does.
    pub volumes_go_by: Option<&'a str>,
    /// The object that takes the volumes away when its members are no longer wanted, where one does.
    pub volumes_go_with_members: Option<&'a str>,
    /// A finalizer of the object that a person declares for which nobody answers any more: a deletion would wait for it for ever.
    pub idle_finalizer: Option<&'a str>,
    /// What is known of a stop, while no member is wanted on purpose.
    pub stopped: Option<&'a Stopped>,
    /// By what its members have served, and what is newer.
    pub served: &'a Served,
    /// `RollingUpdate` or `OnDelete`.
    pub update_strategy: &'a str,
    /// Why Kubernetes would not replace the pods one after the other by itself, where it would not.
    pub rollout_hold: Option<&'a RolloutHold>,
    /// What of its StatefulSets decides how members join and leave.
    pub membership: Membership,
    /// Whether the panel can authenticate as the ensemble's super-user, which `reconfig` needs.
    pub can_reconfig: bool,
    /// The operation that holds the ensemble.
    pub running: Option<&'a OperationId>,
    /// What Kubernetes is known not to give the panel of what the wish needs.
    pub missing: &'a [Permission],
    /// How long to wait and watch.
    pub pace: Pace,
    /// The clock.
    pub now: Timestamp,
}

/// How long the engine waits and watches, in seconds; plans say so beforehand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    /// For so long all conditions hold after each member.
    pub steady_s: u16,
    /// For so long it watches at the end.
    pub watch_s: u16,
}

impl Situation<'_> {
    /// The members that have a vote.
    pub(super) fn voters(&self) -> impl Iterator<Item = &Member> {
        self.status.members.iter().filter(|member| member.votes())
    }

    /// The leader; none while two say they lead.
    pub(super) fn leader(&self) -> Option<MyId> {
        self.status.single_leader()
    }

    /// Claims that no wanted member has.
    pub(super) fn spare_claims(&self) -> impl Iterator<Item = &String> {
        self.status.spare_volumes.iter().map(|spare| &spare.volume.claim)
    }

    /// Volumes that no wanted member has and that lie where this one has its place.
    pub(super) fn spare_volumes_of(&self, myid: MyId) -> impl Iterator<Item = &Volume> {
        let place = u16::from(myid.saturating_sub(1));
        self.status.spare_volumes.iter().map(|spare| &spare.volume).filter(move |volume| ordinal_of(&volume.claim) == Some(place))
    }

    /// Whether no member is wanted, on purpose.
    pub(super) fn is_stopped(&self) -> bool {
        self.stopped.is_some()
    }

    /// Whether an unknown controller owns the StatefulSet.
    pub(super) fn is_foreign(&self) -> bool {
        self.status.driver == DriverKind::Foreign
    }
}

/// The ordinal at the end of a claim's name, `<template>-<statefulset>-<ordinal>`.
pub fn ordinal_of(claim: &str) -> Option<u16> {
    claim.rsplit_once('-').and_then(|(_, ordinal)| ordinal.parse().ok())
}
