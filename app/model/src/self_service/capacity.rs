//! The resources that ensembles use, and the ceilings that policies put on them.
//!
//! # Invariants
//!
//! - A ceiling refuses only growth of its own resource, so a scope that is over a lowered ceiling
//!   can still shrink and recover.
//! - An ensemble counts once, with the larger of what was observed and what is reserved for it.

mod claim;
#[cfg(test)]
mod tests;

use std::{iter::Sum, ops::Add};

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator, IntoStaticStr};

use crate::kubernetes::quantity::Quantity;

pub use claim::{
    Allocation, Allocations, CapacityClaim, CeilingCheck, CeilingExceeded, CeilingResult,
    Reservation,
};

/// Something that a ceiling limits. Amounts are counts, millicores or bytes.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Resource {
    Ensembles,
    Members,
    Cpu,
    Memory,
    Storage,
}

impl Resource {
    /// Formats an amount exactly, in the shortest form that [`Resource::parse`] reads back.
    pub fn format(self, amount: u64) -> String {
        match self {
            Resource::Ensembles | Resource::Members => amount.to_string(),
            Resource::Cpu => Quantity::from_milli(amount).to_string(),
            Resource::Memory | Resource::Storage => {
                let exact = BYTE_UNITS
                    .iter()
                    .filter(|(_, size)| amount > 0 && amount.is_multiple_of(*size));
                match exact.max_by_key(|(_, size)| *size) {
                    Some((unit, size)) => format!("{}{unit}", amount / size),
                    None => amount.to_string(),
                }
            }
        }
    }
}

const BYTE_UNITS: [(&str, u64); 8] = [
    ("k", 1_000),
    ("Ki", 1 << 10),
    ("M", 1_000_000),
    ("Mi", 1 << 20),
    ("G", 1_000_000_000),
    ("Gi", 1 << 30),
    ("T", 1_000_000_000_000),
    ("Ti", 1 << 40),
];

/// The total use of one or more ensembles. Sums saturate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Footprint {
    pub ensembles: u64,
    pub members: u64,
    pub cpu_milli: u64,
    pub memory_bytes: u64,
    pub storage_bytes: u64,
}

impl Footprint {
    pub const fn get(&self, resource: Resource) -> u64 {
        match resource {
            Resource::Ensembles => self.ensembles,
            Resource::Members => self.members,
            Resource::Cpu => self.cpu_milli,
            Resource::Memory => self.memory_bytes,
            Resource::Storage => self.storage_bytes,
        }
    }

    /// Returns by how much each resource exceeds `other`.
    #[must_use]
    pub fn saturating_sub(self, other: Self) -> Self {
        self.zip_with(other, u64::saturating_sub)
    }

    fn zip_with(self, other: Self, combine: fn(u64, u64) -> u64) -> Self {
        Self {
            ensembles: combine(self.ensembles, other.ensembles),
            members: combine(self.members, other.members),
            cpu_milli: combine(self.cpu_milli, other.cpu_milli),
            memory_bytes: combine(self.memory_bytes, other.memory_bytes),
            storage_bytes: combine(self.storage_bytes, other.storage_bytes),
        }
    }
}

impl Add for Footprint {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        self.zip_with(other, u64::saturating_add)
    }
}

impl Sum for Footprint {
    fn sum<I: Iterator<Item = Self>>(footprints: I) -> Self {
        footprints.fold(Self::default(), Add::add)
    }
}

/// The most that a scope may use. `None` is no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Ceilings {
    pub ensembles: Option<u64>,
    pub members: Option<u64>,
    pub cpu_milli: Option<u64>,
    pub memory_bytes: Option<u64>,
    pub storage_bytes: Option<u64>,
}

impl Ceilings {
    pub const fn get(&self, resource: Resource) -> Option<u64> {
        match resource {
            Resource::Ensembles => self.ensembles,
            Resource::Members => self.members,
            Resource::Cpu => self.cpu_milli,
            Resource::Memory => self.memory_bytes,
            Resource::Storage => self.storage_bytes,
        }
    }

    pub const fn set(&mut self, resource: Resource, limit: Option<u64>) {
        match resource {
            Resource::Ensembles => self.ensembles = limit,
            Resource::Members => self.members = limit,
            Resource::Cpu => self.cpu_milli = limit,
            Resource::Memory => self.memory_bytes = limit,
            Resource::Storage => self.storage_bytes = limit,
        }
    }

    /// Returns the resources that have a limit, each with that limit.
    pub fn limits(self) -> impl Iterator<Item = (Resource, u64)> {
        Resource::iter().filter_map(move |resource| Some((resource, self.get(resource)?)))
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The resources that a scope uses now.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScopeUsage {
    /// Everything that counts against ceilings.
    pub used: Footprint,
    /// The part of `used` that is held for approved, running and just finished changes.
    pub reserved: Footprint,
    /// Whether all clusters of the scope are reachable and listed. If not, the figures are the last
    /// known ones.
    pub is_current: bool,
}
