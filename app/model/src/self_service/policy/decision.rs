//! The decision of the policies about a change.

use serde::{Deserialize, Serialize};

use super::{PolicyAction, Rule, Window};
use crate::{
    Timestamp, access::Scope, actions::create::Preset, kubernetes::pod::PodKey,
    self_service::capacity::CeilingCheck,
};

/// The checks of all policies that cover a change. The default is the decision without a policy.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyDecision {
    /// Strictest first.
    pub checks: Vec<PolicyCheck>,
    timing: Timing,
}

impl PolicyDecision {
    pub fn new(mut checks: Vec<PolicyCheck>, timing: Timing) -> Self {
        checks.sort_by_key(|check| check.result);
        Self { checks, timing }
    }

    /// Returns the decision for when Postgres doesn't answer. A plan can be shown with it, but not
    /// started.
    pub fn unavailable() -> Self {
        Self::new(
            vec![PolicyCheck::refusal(Scope::Everything, PolicyFact::Unavailable)],
            Timing::Open,
        )
    }

    pub fn is_unavailable(&self) -> bool {
        self.checks.iter().any(|check| check.fact == PolicyFact::Unavailable)
    }

    pub fn needs_approval(&self) -> bool {
        self.first(CheckResult::NeedsApproval).is_some()
    }

    /// Returns the first check that refuses the change.
    pub fn blocker(&self) -> Option<&PolicyCheck> {
        self.first(CheckResult::Refuses)
    }

    /// Returns the first check with this result.
    pub fn first(&self, result: CheckResult) -> Option<&PolicyCheck> {
        self.checks.iter().find(|check| check.result == result)
    }

    /// Returns when the change may start, as of the time of the decision.
    pub const fn timing(&self) -> Timing {
        self.timing
    }
}

/// When the windows and freezes of all covering policies let a change start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Timing {
    #[default]
    Open,
    WaitsUntil(Timestamp),
    /// Not within a year: the windows are too short, don't overlap, or are frozen.
    NoOpening,
}

/// The result of one rule of one policy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyCheck {
    /// The scope of the policy.
    pub scope: Scope,
    /// The contact for questions. May be empty.
    pub contact: String,
    pub fact: PolicyFact,
    pub result: CheckResult,
}

impl PolicyCheck {
    /// Returns a refusal on behalf of a policy whose content is unknown.
    pub const fn refusal(scope: Scope, fact: PolicyFact) -> Self {
        Self { scope, contact: String::new(), fact, result: CheckResult::Refuses }
    }
}

/// A check's result, strictest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckResult {
    Refuses,
    NeedsApproval,
    Waits,
    Passes,
}

impl From<Rule> for CheckResult {
    fn from(rule: Rule) -> Self {
        match rule {
            Rule::Free => Self::Passes,
            Rule::NeedsApproval => Self::NeedsApproval,
            Rule::Forbidden => Self::Refuses,
        }
    }
}

/// The values that a check compared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PolicyFact {
    /// The rule for an action.
    Action { action: PolicyAction },
    /// The change takes members down, and restarts aren't free.
    RestartsMembers,
    /// The new ensemble has the size of this preset.
    Preset { preset: Preset, allowed: Vec<Preset> },
    /// The size is that of no preset, or leaves the range of the allowed ones.
    CustomSize { allowed: Vec<Preset> },
    /// The version to install.
    Version { version: String, allowed: Vec<String> },
    /// The lines added to a pod template field. `refused` are those that match no pattern.
    PodEntries { key: PodKey, refused: Vec<String>, allowed: Vec<String> },
    /// No policy lists this service account or priority class.
    NotGranted { key: PodKey, name: String },
    /// Whether the growth fits under a ceiling.
    Ceiling(CeilingCheck),
    /// Hiding the ensemble would take it out of the count against the ceilings.
    HidesUsage,
    /// Whether a change of this duration fits into a window that is open.
    Window { windows: Vec<Window>, time_zone: String, estimate_s: u32 },
    /// The change would run during a freeze.
    Freeze { until: Timestamp, reason: String },
    /// The policy is in a format that this release doesn't know.
    Unreadable,
    /// The policies couldn't be loaded.
    Unavailable,
}
