//! Validates, normalises and compares pod template values.

use std::collections::BTreeSet;

use super::{PodKey, PodValueFormat};
use crate::kubernetes::quantity::Quantity;

impl PodKey {
    /// Returns whether two values mean the same.
    pub fn is_equivalent(self, left: &str, right: &str) -> bool {
        match self.format() {
            PodValueFormat::Quantity if let Some(left) = Quantity::parse(left) => {
                Quantity::parse(right) == Some(left)
            }
            _ => left == right,
        }
    }

    /// Returns whether the actual value satisfies the declared one. Extra lines are ignored, and an
    /// undeclared field can have any value.
    pub fn is_satisfied(self, declared: Option<&str>, actual: Option<&str>) -> bool {
        if self.is_multiline() {
            let actual: BTreeSet<&str> = actual.unwrap_or_default().lines().collect();
            return declared.unwrap_or_default().lines().all(|line| actual.contains(line));
        }
        let Some(declared) = declared else { return true };
        let Some(actual) = actual else { return false };
        // Memory can be two quantities separated by a slash.
        let declared: Vec<_> = declared.split('/').collect();
        let actual: Vec<_> = actual.split('/').collect();
        declared.len() == actual.len()
            && declared.into_iter().zip(actual).all(|(left, right)| self.is_equivalent(left, right))
    }

    /// Returns whether quantity `left` exceeds `right`. A known quantity counts as exceeding an
    /// unknown one.
    pub fn may_exceed(self, left: Option<&str>, right: Option<&str>) -> bool {
        match (left.and_then(Quantity::parse), right.and_then(Quantity::parse)) {
            (Some(left), Some(right)) => left > right,
            (left, _) => left.is_some(),
        }
    }
}
