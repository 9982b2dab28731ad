//! The changes that saving a policy would make.

use menagerie_model::{
    EnsembleName, IntoEnumIterator,
    access::Scope,
    requests::RequestId,
    self_service::{
        capacity::Resource,
        policy::{Policy, PolicyAction, PolicyCheck, PolicyField, Rule, Timing},
    },
};
use serde::{Deserialize, Serialize};

/// The effects of saving a policy. It never changes an ensemble or a running operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyPreview {
    /// The policy as it would be stored.
    pub policy: Policy,
    /// The revision that it was compared with, to be expected when saving.
    pub revision: i64,
    /// The changed fields, other than the rules.
    pub fields: Vec<FieldChange>,
    pub rules: Vec<RuleChange>,
    /// The wider scopes whose policies also apply.
    pub wider_scopes: Vec<Scope>,
    /// The ensembles in the scope.
    pub ensembles: Sample<EnsembleName>,
    /// Those that run a version that isn't listed. They keep running it.
    pub unlisted_versions: Sample<EnsembleName>,
    pub over_ceiling: Vec<OverCeiling>,
    /// Whether all clusters of the scope are reachable. If not, ensembles and their use are the
    /// last known ones.
    pub is_current: bool,
    /// The open requests that the policy would refuse, delay or send to an approver.
    pub requests: Sample<AffectedRequest>,
    /// When a running ensemble could next be changed, under this policy and the wider ones.
    pub timing: Timing,
}

impl PolicyPreview {
    /// Returns whether the same policy is stored already.
    pub const fn is_unchanged(&self) -> bool {
        self.revision != menagerie_model::self_service::policy::StoredPolicy::ABSENT
            && self.fields.is_empty()
            && self.rules.is_empty()
    }
}

/// The start of a list, and its full length.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample<T> {
    pub first: Vec<T>,
    pub total: usize,
}

impl<T> Sample<T> {
    const MAX_KEPT: usize = 20;

    pub fn push(&mut self, item: T) {
        self.total += 1;
        if self.first.len() < Self::MAX_KEPT {
            self.first.push(item);
        }
    }
}

impl<T> Default for Sample<T> {
    fn default() -> Self {
        Self { first: Vec::new(), total: 0 }
    }
}

impl<T> FromIterator<T> for Sample<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut sample = Self::default();
        for item in items {
            sample.push(item);
        }
        sample
    }
}

/// A field's [entries](Policy::entries) before and after.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldChange {
    pub field: PolicyField,
    pub before: Option<Vec<String>>,
    pub after: Option<Vec<String>>,
}

impl FieldChange {
    pub fn between(before: &Policy, after: &Policy) -> Vec<Self> {
        let fields = PolicyField::iter().filter(|field| *field != PolicyField::Rules);
        let changes = fields.map(|field| Self {
            field,
            before: before.entries(field),
            after: after.entries(field),
        });
        changes.filter(|change| change.before != change.after).collect()
    }
}

/// The policy's rule for an action before and after.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleChange {
    pub action: PolicyAction,
    pub before: Rule,
    pub after: Rule,
    /// The rule in force afterwards. A wider policy can make it stricter than `after`.
    pub effective: Rule,
}

impl RuleChange {
    pub fn between(before: &Policy, after: &Policy, wider: &[Policy]) -> Vec<Self> {
        let compare = |action| Self {
            action,
            before: before.rule(action),
            after: after.rule(action),
            effective: Rule::strictest(wider.iter().chain([after]), action),
        };
        PolicyAction::iter().map(compare).filter(|change| change.before != change.after).collect()
    }
}

/// A ceiling that is below what the scope uses already.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OverCeiling {
    pub resource: Resource,
    pub used: u64,
    pub limit: u64,
}

/// An open request, and the strictest check that it would newly meet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AffectedRequest {
    pub id: RequestId,
    pub scope: Scope,
    pub requested_by: String,
    pub check: PolicyCheck,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn policy(rules: &[(PolicyAction, Rule)]) -> Policy {
        Policy {
            rules: rules.iter().copied().collect(),
            ..Policy::new("alpha/orders".parse().unwrap())
        }
    }

    #[test]
    fn rule_change_shows_stricter_wider_policy() {
        let action = PolicyAction::Delete;
        let changes = RuleChange::between(
            &policy(&[(action, Rule::Forbidden)]),
            &policy(&[]),
            &[policy(&[(action, Rule::NeedsApproval)])],
        );
        assert_eq!(
            changes,
            [RuleChange {
                action,
                before: Rule::Forbidden,
                after: Rule::Free,
                effective: Rule::NeedsApproval
            }]
        );
    }
}
