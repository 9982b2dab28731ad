//! Decides whether a change fits the ceilings. Plans and the transaction that reserves capacity
//! share this rule.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use super::{Ceilings, Footprint, Resource};
use crate::{
    EnsembleName, Timestamp,
    access::Scope,
    actions::create::{CreateSpec, VolumePolicy},
    kubernetes::{node::PodRequirements, quantity::Quantity},
};

/// The size of one ensemble.
///
/// CPU and memory are kept per member: if more members and larger members are reserved separately,
/// their product must fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Allocation {
    /// `None` if only the volumes of a deleted ensemble remain.
    pub members: Option<u16>,
    pub member_cpu_milli: u64,
    pub member_memory_bytes: u64,
    /// All volumes together.
    pub storage_bytes: u64,
}

impl Allocation {
    /// A tenant counts as an ensemble without members.
    pub const TENANT: Self =
        Self { members: Some(0), member_cpu_milli: 0, member_memory_bytes: 0, storage_bytes: 0 };

    /// Returns the size of `members` pods. A request that isn't set counts as zero, as it does for
    /// the scheduler.
    pub fn new(members: u16, pod: &PodRequirements, storage_bytes: u64) -> Self {
        let cpu = pod.cpu.as_deref().and_then(Quantity::parse);
        Self {
            members: Some(members),
            member_cpu_milli: cpu.map_or(0, |cpu| u64::try_from(cpu.milli()).unwrap_or(u64::MAX)),
            member_memory_bytes: pod
                .memory
                .as_deref()
                .and_then(Quantity::parse)
                .map_or(0, Quantity::units),
            storage_bytes,
        }
    }

    /// Returns the size of a new ensemble with new volumes.
    pub fn of_spec(spec: &CreateSpec) -> Self {
        let volume = if spec.volumes == VolumePolicy::Ephemeral {
            0
        } else {
            Quantity::parse(&spec.storage).map_or(0, Quantity::units)
        };
        Self::new(
            spec.replicas(),
            &spec.pod_requirements(),
            volume.saturating_mul(spec.replicas().into()),
        )
    }

    /// Returns the smallest size that holds both.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self {
            members: self.members.max(other.members),
            member_cpu_milli: self.member_cpu_milli.max(other.member_cpu_milli),
            member_memory_bytes: self.member_memory_bytes.max(other.member_memory_bytes),
            storage_bytes: self.storage_bytes.max(other.storage_bytes),
        }
    }

    pub fn footprint(self) -> Footprint {
        let members = u64::from(self.members.unwrap_or_default());
        Footprint {
            ensembles: self.members.is_some().into(),
            members,
            cpu_milli: self.member_cpu_milli.saturating_mul(members),
            memory_bytes: self.member_memory_bytes.saturating_mul(members),
            storage_bytes: self.storage_bytes,
        }
    }
}

/// The size that an approved or running change will give an ensemble.
pub type Reservation = (EnsembleName, Allocation);

/// Sizes by ensemble. Adding an ensemble again keeps the [union](Allocation::union).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Allocations(HashMap<EnsembleName, Allocation>);

impl Allocations {
    pub fn get(&self, name: &EnsembleName) -> Allocation {
        self.0.get(name).copied().unwrap_or_default()
    }

    /// Returns these sizes together with `others`.
    #[must_use]
    pub fn with(mut self, others: impl IntoIterator<Item = (EnsembleName, Allocation)>) -> Self {
        for (name, allocation) in others {
            let entry = self.0.entry(name).or_default();
            *entry = entry.union(allocation);
        }
        self
    }

    pub fn footprints(&self) -> impl Iterator<Item = (&EnsembleName, Footprint)> {
        self.0.iter().map(|(name, allocation)| (name, allocation.footprint()))
    }

    pub fn total(&self, scope: &Scope) -> Footprint {
        self.footprints()
            .filter(|(name, _)| scope.covers(name))
            .map(|(_, footprint)| footprint)
            .sum()
    }

    /// Returns the total after [`Self::with`], without copying the sizes of a whole fleet.
    fn total_with(&self, others: &Self, scope: &Scope) -> Footprint {
        let added = others.0.iter().filter(|(name, _)| scope.covers(name)).map(|(name, other)| {
            let current = self.get(name);
            current.union(*other).footprint().saturating_sub(current.footprint())
        });
        self.total(scope) + added.sum::<Footprint>()
    }
}

/// A change that grows an ensemble, with all that is needed to check it except the reservations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapacityClaim {
    pub ensemble: EnsembleName,
    /// The ensemble's size after the change.
    pub target: Allocation,
    /// The ceilings of the policies that cover the ensemble.
    pub ceilings: Vec<(Scope, Ceilings)>,
    /// The usage that this replica sees in those scopes.
    pub observed: Allocations,
    pub observed_at: Timestamp,
    /// The scopes that include a cluster that is unreachable or not listed yet.
    pub unknown: Vec<Scope>,
}

impl CapacityClaim {
    /// Checks each ceiling whose resource grows. The change's own reservation may be among
    /// `reservations`; it doesn't count twice.
    pub fn check(&self, reservations: Vec<Reservation>) -> Vec<CeilingCheck> {
        let before = self.observed.get(&self.ensemble).footprint();
        let growth = self.target.footprint().saturating_sub(before);
        let reserved =
            Allocations::default().with(reservations).with([(self.ensemble.clone(), self.target)]);
        let mut checks = Vec::new();
        for (scope, ceilings) in &self.ceilings {
            let others = self.observed.total_with(&reserved, scope).saturating_sub(growth);
            for (resource, limit) in
                ceilings.limits().filter(|(resource, _)| growth.get(*resource) > 0)
            {
                let needed = growth.get(resource);
                let available = limit.saturating_sub(others.get(resource));
                let result = if needed > available {
                    CeilingResult::Exceeded { needed, available }
                } else if self.unknown.contains(scope) {
                    CeilingResult::Unknown
                } else {
                    CeilingResult::Fits
                };
                checks.push(CeilingCheck { scope: scope.clone(), resource, limit, result });
            }
        }
        checks
    }

    /// Fails with the first ceiling that refuses the change.
    pub fn admit(&self, reservations: Vec<Reservation>) -> Result<(), CeilingExceeded> {
        self.check(reservations)
            .into_iter()
            .find(CeilingCheck::blocks)
            .map_or(Ok(()), |check| Err(CeilingExceeded(Box::new(check))))
    }
}

/// One ceiling, applied to one change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CeilingCheck {
    pub scope: Scope,
    pub resource: Resource,
    pub limit: u64,
    pub result: CeilingResult,
}

impl CeilingCheck {
    pub fn blocks(&self) -> bool {
        self.result != CeilingResult::Fits
    }
}

/// Whether a change fits a ceiling.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CeilingResult {
    /// Carries no figures, so that changes to other ensembles don't outdate the plan.
    Fits,
    Exceeded {
        needed: u64,
        available: u64,
    },
    /// A cluster of the scope is unreachable or not listed yet.
    Unknown,
}

/// The check that refused a reservation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("the change doesn't fit the {} ceiling of `{}`", .0.resource.into_str(), .0.scope)]
pub struct CeilingExceeded(pub Box<CeilingCheck>);
