//! Checks a change against the rules that depend neither on the time nor on the scope's use.

use super::{
    CheckResult, EnsembleSize, Policy, PolicyAction, PolicyCheck, PolicyFact, ProposedChange, Rule,
    change::{SizeChange, preset_storage},
};
use crate::{access::Scope, actions::pod_template::PodChange};

impl Policy {
    /// Returns a check for each of the change's actions, and for each list of this policy that
    /// concerns the change.
    pub fn evaluate(&self, change: &ProposedChange<'_>) -> Vec<PolicyCheck> {
        let mut checks: Vec<PolicyCheck> = match self.check_restart(change) {
            // Next to this check, "needs no approval" would be false.
            Some(restart) => vec![restart],
            None => change
                .actions
                .iter()
                .map(|&action| self.check(self.rule(action).into(), PolicyFact::Action { action }))
                .collect(),
        };
        checks.extend(change.size.and_then(|size| self.check_size(size)));
        checks.extend(change.version.and_then(|version| self.check_version(version)));
        checks.extend(change.pods.iter().filter_map(|pods| self.check_pod_entries(pods)));
        checks
    }

    /// Keeps a free action from serving as a restart. A ban on restarts only asks for approval, or
    /// it would ban every upgrade too.
    fn check_restart(&self, change: &ProposedChange<'_>) -> Option<PolicyCheck> {
        let evades_rule = change.restarts_members
            && change.actions.iter().all(|action| self.rule(*action) == Rule::Free)
            && self.rule(PolicyAction::Restart) != Rule::Free;
        evades_rule.then(|| self.check(CheckResult::NeedsApproval, PolicyFact::RestartsMembers))
    }

    fn check_size(&self, size: SizeChange) -> Option<PolicyCheck> {
        let rule = self.rule(PolicyAction::CustomSize);
        if rule == Rule::Free {
            return None;
        }
        let allowed = self.allowed_presets().to_vec();
        match size {
            SizeChange::New(Some(preset)) => Some(self.check(
                passes_if(allowed.contains(&preset)),
                PolicyFact::Preset { preset, allowed },
            )),
            SizeChange::GrowsTo(size)
                if allowed.iter().any(|&preset| !size.exceeds(preset.into())) =>
            {
                None
            }
            SizeChange::ShrinksTo(members)
                if allowed.iter().any(|&preset| EnsembleSize::from(preset).members <= members) =>
            {
                None
            }
            SizeChange::VolumesGrowTo(size)
                if allowed.iter().any(|&preset| Some(size) <= preset_storage(preset)) =>
            {
                None
            }
            SizeChange::New(None)
            | SizeChange::GrowsTo(_)
            | SizeChange::ShrinksTo(_)
            | SizeChange::VolumesGrowTo(_) => {
                Some(self.check(rule.into(), PolicyFact::CustomSize { allowed }))
            }
        }
    }

    fn check_version(&self, version: &str) -> Option<PolicyCheck> {
        if self.versions.is_empty() {
            return None;
        }
        let fact =
            PolicyFact::Version { version: version.to_owned(), allowed: self.versions.clone() };
        Some(self.check(passes_if(self.allows_version(version)), fact))
    }

    /// Checks only the added lines, so that entries from before the policy can stay or be removed.
    fn check_pod_entries(&self, change: &PodChange) -> Option<PolicyCheck> {
        let key = change.key;
        let allowed = self.pods.patterns(key)?.to_vec();
        let (_, added) = change.line_diff();
        if added.is_empty() {
            return None;
        }
        let refused: Vec<String> = added
            .into_iter()
            .filter(|line| !self.pods.allows(key, line))
            .map(str::to_owned)
            .collect();
        Some(
            self.check(
                passes_if(refused.is_empty()),
                PolicyFact::PodEntries { key, refused, allowed },
            ),
        )
    }
}

/// Refuses each service account or priority class that none of the covering policies lists or has
/// as its default.
///
/// The policy of a single ensemble grants none, because the namespace's own administrators may
/// change it.
pub fn check_granted(policies: &[Policy], change: &ProposedChange<'_>) -> Vec<PolicyCheck> {
    let granting: Vec<&Policy> =
        policies.iter().filter(|policy| !matches!(policy.scope, Scope::Ensemble(_))).collect();
    let mut checks = Vec::new();
    for PodChange { key, after, .. } in
        change.pods.iter().filter(|change| change.key.grants_rights())
    {
        let Some(name) = after else { continue };
        let is_granted = granting.iter().any(|policy| {
            let is_listed = policy.pods.patterns(*key).is_some_and(|names| names.contains(name));
            is_listed || policy.pod_default(*key) == Some(name)
        });
        if !is_granted {
            let fact = PolicyFact::NotGranted { key: *key, name: name.clone() };
            checks.push(match granting.last() {
                Some(narrowest) => narrowest.check(CheckResult::Refuses, fact),
                None => PolicyCheck::refusal(Scope::Everything, fact),
            });
        }
    }
    checks
}

const fn passes_if(is_allowed: bool) -> CheckResult {
    if is_allowed { CheckResult::Passes } else { CheckResult::Refuses }
}
