//! Messages about findings: the problem with its evidence, and advice.

use menagerie_model::{
    ServerFault, Timestamp,
    actions::{
        ActionKind,
        remedy::{Purpose, Remedy, lacks_cure},
    },
    ensemble::finding::{Finding, acceptance::Acceptance},
};

use crate::{ensemble::explanation::ExplanationMessages, punctuation::Punctuation};

pub struct FindingMessages {
    pub title: &'static str,
    /// Replace `title` and `none` while the verdict has a finding.
    pub others: &'static str,
    pub no_others: &'static str,
    pub open: fn(u64) -> String,
    pub none: &'static str,
    /// Replaces `none` while the members are unreachable.
    pub unknown: &'static str,
    /// Replaces `none` while a change explains why members don't serve.
    pub expected: &'static str,
    /// The problem and its evidence, as a full sentence.
    pub fact: fn(&Finding, Timestamp) -> String,
    pub(crate) punctuation: Punctuation,
    /// The recommended action. Empty if none is needed.
    pub advice: fn(&Finding) -> &'static str,
    pub advice_label: &'static str,
    /// Replaces `advice` when a repair is offered.
    pub repair_advice: &'static str,
    /// Replaces `advice` when the release to upgrade to is known.
    pub upgrade_advice: fn(&str) -> String,
    /// Replaces `advice` when that release isn't among the configured ones.
    pub add_version_advice: fn(&str) -> String,
    /// Puts a possible step before the advice that it is given, which calls for a change that the
    /// user can't plan now.
    pub blocked_advice: fn(&str) -> String,
    /// The same, where an adoption makes the change possible.
    pub adoption_advice: fn(&str) -> String,
    /// These replace the advice for a fault when their action is possible.
    pub expand_advice: &'static str,
    pub replace_advice: &'static str,
    pub replace_diverged_advice: &'static str,
    pub recover_advice: &'static str,
    pub explanation: ExplanationMessages,
    /// The label of a remedy's button.
    pub remedy: fn(&Remedy) -> String,
    /// The warning before running a command.
    pub command_note: fn(Purpose) -> String,
    pub accept_loss_detail: &'static str,
    /// The link from the verdict to the ensemble's firing alerts.
    pub firing_alerts: fn(u32) -> String,
    /// Takes the number of accepted findings.
    pub accepted: fn(u64) -> String,
    pub fleet: FleetFindingMessages,
}

/// The findings in the fleet's list of problems.
pub struct FleetFindingMessages {
    pub count: fn(u64) -> String,
    /// The title for a kind of finding.
    pub kind: fn(&str) -> &'static str,
    pub and_more: fn(u64) -> String,
    pub accept: &'static str,
    pub accept_detail: &'static str,
    pub ensembles: &'static str,
    pub reason: &'static str,
    pub days: &'static str,
    pub accepted: &'static str,
    pub accepted_note: &'static str,
    /// An acceptance's end date, user and reason.
    pub acceptance: fn(&Acceptance) -> String,
    pub reopen: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
}

impl FindingMessages {
    /// Returns [`Self::advice_text`] with its label.
    pub fn advice_for(&self, finding: &Finding, remedies: &[Remedy]) -> String {
        let advice = self.advice_text(finding, remedies);
        if advice.is_empty() {
            advice
        } else {
            self.punctuation.join(&[self.advice_label, &advice])
        }
    }

    /// Returns the advice that agrees with the first remedy. Empty if none is needed.
    pub fn advice_text(&self, finding: &Finding, remedies: &[Remedy]) -> String {
        self.remedy_advice(finding, remedies).unwrap_or_else(|| (self.advice)(finding).to_owned())
    }

    /// Returns the advice that the first remedy calls for in place of the finding's own.
    pub fn remedy_advice(&self, finding: &Finding, remedies: &[Remedy]) -> Option<String> {
        let needs_other_volume = finding.fault().is_some_and(ServerFault::is_fixed_by_replacing);
        Some(match (remedies.first(), finding.fixed_release()) {
            (Some(Remedy::Action(ActionKind::Repair)), _) => self.repair_advice.to_owned(),
            (Some(Remedy::UpgradeTo(version)), _) => (self.upgrade_advice)(version),
            (Some(Remedy::Command(Purpose::ListImages, _)), Some(version)) => {
                (self.add_version_advice)(version)
            }
            (_, Some(version)) => (self.upgrade_advice)(version),
            (Some(Remedy::ReplaceMember(_)), _) if finding.is_data_difference() => {
                self.replace_diverged_advice.to_owned()
            }
            (Some(Remedy::Action(ActionKind::Adopt)), _) => {
                (self.adoption_advice)((self.advice)(finding))
            }
            _ if lacks_cure(finding, remedies) => (self.blocked_advice)((self.advice)(finding)),
            _ if !needs_other_volume => return None,
            (Some(Remedy::ReplaceMember(_)), _) => self.replace_advice.to_owned(),
            (Some(Remedy::Action(ActionKind::Recover)), _) => self.recover_advice.to_owned(),
            _ if remedies.iter().any(Remedy::expands_volumes) => self.expand_advice.to_owned(),
            _ => return None,
        })
    }

    /// Joins the sentences of several findings.
    pub fn join_facts(&self, findings: &[&Finding], now: Timestamp) -> String {
        self.punctuation
            .join(&findings.iter().map(|finding| (self.fact)(finding, now)).collect::<Vec<_>>())
    }
}

pub(crate) fn end_date(acceptance: &Acceptance) -> String {
    acceptance.until.rfc3339().chars().take(10).collect()
}

/// Removes a message's final full stop. Returns `None` if nothing is left.
pub(crate) fn quotable(message: &str) -> Option<&str> {
    let text = message.trim_end_matches('.');
    (!text.is_empty()).then_some(text)
}
