//! Validates, normalises and compares pod template values.

use std::collections::BTreeSet;

use super::{PodKey, PodValueFormat};
use crate::kubernetes::quantity::Quantity;

impl PodKey {
    /// Returns whether two values mean the same.
    pub fn is_equivalent(self, left: &str, right: &str) -> bool {
        let quantity = |text: &str| Quantity::parse(text);
        match self.format() {
            PodValueFormat::Quantity if quantity(left).is_some() => {
                quantity(left) == quantity(right)
            }
            _ => left == right,
        }
    }

    /// Returns whether the actual value satisfies the declared one. Extra lines are ignored, and an
    /// undeclared field can have any value.
    pub fn is_satisfied(self, declared: Option<&str>, actual: Option<&str>) -> bool {
        let lines = |text: Option<&str>| {
            text.unwrap_or_default().lines().map(str::to_owned).collect::<BTreeSet<_>>()
        };
        // Memory can be two quantities separated by a slash.
        let same = |left: &str, right: &str| {
            let left: Vec<_> = left.split('/').collect();
            let right: Vec<_> = right.split('/').collect();
            left.len() == right.len()
                && left.into_iter().zip(right).all(|(left, right)| self.is_equivalent(left, right))
        };
        match declared {
            _ if self.is_multiline() => lines(declared).is_subset(&lines(actual)),
            Some(declared) => actual.is_some_and(|actual| same(declared, actual)),
            None => true,
        }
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
