//! What saving a policy would change.

use serde::{Deserialize, Serialize};

use super::{Policy, PolicyAction, PolicyCheck, PolicyField, Rule, Timing};
use crate::{EnsembleName, access::Scope, capacity::Resource, request::RequestId};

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
    /// Whether all clusters of the scope are reachable. If not, ensembles and their use are the last known ones.
    pub is_current: bool,
    /// The open requests that the policy would refuse, delay or send to an approver.
    pub requests: Sample<AffectedRequest>,
    /// When a running ensemble could next be changed, under this policy and the wider ones.
    pub timing: Timing,
}

impl PolicyPreview {
    /// Returns whether the same policy is stored already.
    pub const fn is_unchanged(&self) -> bool {
        self.revision != super::StoredPolicy::ABSENT && self.fields.is_empty() && self.rules.is_empty()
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
        let fields = PolicyField::ALL.into_iter().filter(|field| *field != PolicyField::Rules);
        let changes = fields.map(|field| Self { field, before: before.entries(field), after: after.entries(field) });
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
        PolicyAction::ALL.into_iter().map(compare).filter(|change| change.before != change.after).collect()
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

impl Policy {
    /// Returns a field as lines of text. `None` means that it is unset, and no lines that it allows nothing.
    pub fn entries(&self, field: PolicyField) -> Option<Vec<String>> {
        let text = |text: &str| (!text.is_empty()).then(|| vec![text.to_owned()]);
        let ceiling = |resource: Resource| self.ceilings.get(resource).map(|limit| vec![resource.format(limit)]);
        match field {
            PolicyField::Team => text(&self.team),
            PolicyField::Contact => text(&self.contact),
            PolicyField::Presets => lines(self.presets.iter().map(|preset| preset.key())),
            PolicyField::Versions => lines(&self.versions),
            PolicyField::MaxEnsembles => ceiling(Resource::Ensembles),
            PolicyField::MaxMembers => ceiling(Resource::Members),
            PolicyField::MaxCpu => ceiling(Resource::Cpu),
            PolicyField::MaxMemory => ceiling(Resource::Memory),
            PolicyField::MaxStorage => ceiling(Resource::Storage),
            PolicyField::Tolerations => self.pods.tolerations.clone(),
            PolicyField::NodeSelectors => self.pods.node_selectors.clone(),
            PolicyField::Labels => self.pods.labels.clone(),
            PolicyField::Annotations => self.pods.annotations.clone(),
            PolicyField::ServiceAccounts => self.pods.service_accounts.clone(),
            PolicyField::PriorityClasses => self.pods.priority_classes.clone(),
            PolicyField::PodDefaults => lines(&self.pod_defaults),
            PolicyField::Rules => lines(self.rules.iter().map(|(action, rule)| format!("{}: {}", action.key(), rule.key()))),
            PolicyField::TimeZone => text(&self.time_zone),
            PolicyField::Windows => lines(&self.windows),
            PolicyField::Freezes => lines(&self.freezes),
        }
    }
}

fn lines(items: impl IntoIterator<Item = impl ToString>) -> Option<Vec<String>> {
    let lines: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    (!lines.is_empty()).then_some(lines)
}
