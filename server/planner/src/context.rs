//! The inputs of planning besides the intent: the ensemble's status, and facts that the status
//! doesn't carry.

use menagerie_model::{
    EnsembleStatus, MyId, OperationId, Permission, Timestamp,
    actions::{adoption::Adoption, last_good::LastKnownGood},
    ensemble::{
        driver::{DriverKind, Membership, OwnerSize, RolloutBlocker},
        member::{Member, Volume},
        operator_problem::OperatorProblem,
        security::SecurityState,
        stopped::Stopped,
        storage::claim_ordinal,
    },
    kubernetes::{node::PodRequirements, update_strategy::UpdateStrategy},
};

/// The state from which a plan is built.
#[derive(Clone, Copy, Debug)]
pub struct PlanContext<'a> {
    /// The ensemble as last seen.
    pub status: &'a EnsembleStatus,
    /// The StatefulSet after which pods are named.
    pub stateful_set: &'a str,
    /// The scheduling requirements of each pod.
    pub requirements: &'a PodRequirements,
    /// Other programs in the members' pods that third parties depend on.
    pub colocated: &'a [String],
    /// The size field in the operator's object, if an operator manages the ensemble.
    pub size: Option<&'a OwnerSize>,
    /// The current problems of the operator's objects, however recent.
    pub problems: &'a [(OperatorProblem, Timestamp)],
    /// The object whose deletion also deletes the volumes, if any.
    pub deletes_volumes_on_delete: Option<&'a str>,
    /// The object that deletes the volumes when members are scaled away, if any.
    pub deletes_volumes_on_scale: Option<&'a str>,
    /// A finalizer on the top-level object that no controller handles any more. A deletion would
    /// wait for it forever.
    pub orphaned_finalizer: Option<&'a str>,
    /// Set while the ensemble is deliberately stopped.
    pub stopped: Option<&'a Stopped>,
    pub last_good: &'a LastKnownGood,
    pub adoption: Option<&'a Adoption>,
    /// `None` if neither the template nor any pod has TLS or SASL from Menagerie.
    pub security: Option<&'a SecurityState>,
    /// The members that Menagerie has made observers. Any other member without a vote is joining or
    /// leaving.
    pub observers: &'a [MyId],
    /// The number of observers that an unfinished scaling was leading to.
    pub observer_target: Option<u16>,
    pub update_strategy: &'a UpdateStrategy,
    /// The reason why Kubernetes wouldn't replace the pods one at a time by itself, if any.
    pub rollout_blocker: Option<&'a RolloutBlocker>,
    /// The StatefulSet properties that determine how members join and leave.
    pub membership: Membership,
    /// Whether Menagerie can authenticate as the ensemble's super-user, which `reconfig` requires.
    pub can_reconfig: bool,
    /// The operation that has locked the ensemble.
    pub running: Option<&'a OperationId>,
    /// The Kubernetes permissions that the intent requires and Menagerie is known to lack.
    pub missing: &'a [Permission],
    pub pace: Pace,
    pub now: Timestamp,
}

/// The engine's waiting times in seconds, which plans include in their estimates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    /// The time for which all checks must hold after each member.
    pub steady_s: u16,
    /// The time for which the ensemble is watched at the end.
    pub watch_s: u16,
}

impl PlanContext<'_> {
    pub(crate) fn voters(&self) -> impl Iterator<Item = &Member> {
        self.status.members.iter().filter(|member| member.votes())
    }

    /// Returns how many observers the ensemble is meant to have.
    pub(crate) fn observer_count(&self) -> u16 {
        self.observer_target.unwrap_or(self.observers.len() as u16)
    }

    /// Returns the leader, or `None` unless exactly one member claims to lead.
    pub(crate) fn leader(&self) -> Option<MyId> {
        self.status.single_leader()
    }

    /// Returns the claims that belong to no desired member.
    pub(crate) fn spare_claims(&self) -> impl Iterator<Item = &String> {
        self.status.spare_volumes.iter().map(|spare| &spare.volume.claim)
    }

    /// Returns the spare volumes with this member's ordinal.
    pub(crate) fn spare_volumes_of(&self, myid: MyId) -> impl Iterator<Item = &Volume> {
        let ordinal = self.status.position(myid).saturating_sub(1);
        self.status
            .spare_volumes
            .iter()
            .map(|spare| &spare.volume)
            .filter(move |volume| claim_ordinal(&volume.claim) == Some(ordinal))
    }

    /// Returns whether the ensemble was deliberately scaled to zero.
    pub(crate) fn is_stopped(&self) -> bool {
        self.stopped.is_some()
    }

    /// Returns whether an unknown controller owns the StatefulSet.
    pub(crate) fn is_foreign(&self) -> bool {
        matches!(self.status.driver, DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant)
    }
}
