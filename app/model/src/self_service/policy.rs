//! Policies: the rules within which a team changes its ensembles without asking.
//!
//! A [`Policy`] belongs to a scope. Each policy that covers an ensemble checks a [`ProposedChange`]
//! on its own, and the checks together are the [`PolicyDecision`]. The strictest policy therefore
//! wins, and each check can name whom to ask.
//!
//! Windows and freezes are in local time here. The server resolves them, because the time zone
//! database is too large for the browser.

mod action;
pub mod allow_list;
pub(crate) mod change;
mod decision;
pub mod defaults;
pub mod entries;
mod evaluate;
mod freeze;
#[cfg(test)]
mod tests;
pub mod validate;
mod window;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

use crate::{
    Timestamp, access::Scope, actions::create::Preset, backups::mode::BackupMode,
    self_service::capacity::Ceilings,
};

pub use action::{PolicyAction, Rule, TimeLimits};
pub use allow_list::PodAllowLists;
pub use change::{EnsembleSize, ProposedChange};
pub use decision::{CheckResult, PolicyCheck, PolicyDecision, PolicyFact, Timing};
pub use evaluate::check_granted;
pub use freeze::Freeze;

pub use validate::{MAX_ENTRIES, PolicyError, PolicyField};
pub use window::Window;

/// The rules of one scope.
///
/// Unknown fields are an error, so that a replica never enforces only part of a policy that a newer
/// release wrote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Policy {
    /// Never limited to a znode path.
    pub scope: Scope,
    /// The name of the team that works in the scope. May be empty.
    pub team: String,
    /// The contact for questions about the rules, such as a chat channel. May be empty.
    pub contact: String,
    /// The sizes that may be created. Empty allows all.
    pub presets: Vec<Preset>,
    /// The versions (`3.9.4`) or series (`3.9`) that may be installed. Empty allows all.
    pub versions: Vec<String>,
    pub ceilings: Ceilings,
    pub pods: PodAllowLists,
    /// The values that a new ensemble's pod template gets unless it has its own, each as
    /// `field=value`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pod_defaults: Vec<String>,
    /// An action without an entry is free.
    pub rules: BTreeMap<PolicyAction, Rule>,
    /// The IANA time zone of `windows` and `freezes`.
    pub time_zone: String,
    /// When running ensembles may be changed. Empty allows any time.
    pub windows: Vec<Window>,
    pub freezes: Vec<Freeze>,
    /// The backups that each ensemble gets at least.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backups: Option<BackupMode>,
    /// Whether changes to znodes need a reason. See [`is_znode_reason_optional`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub znode_reasons: Option<ReasonRule>,
}

impl Policy {
    /// Returns a policy that allows everything.
    pub fn new(scope: Scope) -> Self {
        Self {
            scope,
            team: String::new(),
            contact: String::new(),
            presets: Vec::new(),
            versions: Vec::new(),
            ceilings: Ceilings::default(),
            pods: PodAllowLists::default(),
            pod_defaults: Vec::new(),
            rules: BTreeMap::new(),
            time_zone: "UTC".to_owned(),
            windows: Vec::new(),
            freezes: Vec::new(),
            backups: None,
            znode_reasons: None,
        }
    }

    /// Returns the rule in force for an action.
    ///
    /// A custom size at least needs approval where presets are listed, and so does a restore where
    /// writing znodes isn't free. A ban on writes doesn't ban restores, so that lost data can be
    /// recovered.
    pub fn rule(&self, action: PolicyAction) -> Rule {
        let rule = self.rules.get(&action).copied().unwrap_or_default();
        let implies_approval = match action {
            PolicyAction::CustomSize => !self.presets.is_empty(),
            PolicyAction::Restore => self.rule(PolicyAction::ZnodeWrite) != Rule::Free,
            _ => false,
        };
        if implies_approval { rule.max(Rule::NeedsApproval) } else { rule }
    }

    pub fn allowed_presets(&self) -> &[Preset] {
        if self.presets.is_empty() { Preset::VARIANTS } else { &self.presets }
    }

    /// Returns whether the version or its series is listed. `3.9` allows `3.9.4`, but `3.9.1`
    /// doesn't allow `3.9.10`.
    pub fn allows_version(&self, version: &str) -> bool {
        let matches = |listed: &String| {
            version
                .strip_prefix(listed)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '-']))
        };
        self.versions.is_empty() || self.versions.iter().any(matches)
    }

    /// Returns a check that names this policy.
    pub fn check(&self, result: CheckResult, fact: PolicyFact) -> PolicyCheck {
        PolicyCheck { scope: self.scope.clone(), contact: self.contact.clone(), fact, result }
    }
}

/// Whether a change needs a reason, laxest first.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ReasonRule {
    Optional,
    Required,
}

/// Returns whether one of the policies that cover an ensemble makes the reason for a change to
/// znodes optional, and none requires it.
pub fn is_znode_reason_optional(policies: &[Policy]) -> bool {
    policies.iter().filter_map(|policy| policy.znode_reasons).max() == Some(ReasonRule::Optional)
}

/// A policy as it was last saved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredPolicy {
    pub policy: Policy,
    /// Positive, and never used again, even after the policy is deleted.
    pub revision: i64,
    /// The name of the account that saved it.
    pub updated_by: String,
    pub updated_at: Timestamp,
}

impl StoredPolicy {
    /// The revision to expect of a scope that has no policy.
    pub const ABSENT: i64 = 0;
}

/// Returns the scopes whose policies apply throughout `scope`, from everything down to the scope
/// itself.
pub fn enclosing_scopes(scope: &Scope) -> Vec<Scope> {
    let mut scopes: Vec<Scope> =
        std::iter::successors(Some(scope.ensembles().clone()), parent_scope).collect();
    scopes.reverse();
    scopes
}

/// Returns the scope whose administrators may change the policy of `scope`. It is wider, so that a
/// team can't lift its own limits.
pub fn governing_scope(scope: &Scope) -> Scope {
    parent_scope(scope).unwrap_or(Scope::Everything)
}

fn parent_scope(scope: &Scope) -> Option<Scope> {
    match scope {
        Scope::Everything => None,
        Scope::Cluster(_) => Some(Scope::Everything),
        Scope::Namespace(cluster, _) => Some(Scope::Cluster(cluster.clone())),
        Scope::Ensemble(name) => {
            Some(Scope::Namespace(name.cluster.clone(), name.namespace.clone()))
        }
        Scope::Znodes(ensembles, _) => parent_scope(ensembles),
    }
}
