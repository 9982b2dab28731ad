//! Decides whether a change to znodes needs a reason, and suggests the last one.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName,
    audit::AuditAction,
    self_service::policy::{CheckResult, PolicyDecision, is_znode_reason_optional},
    timestamp::HOUR,
};
use menagerie_view::znodes::reason::ReasonPrompt;

use super::ZnodeService;
use crate::{boxed, input::validate_reason};

/// An older reason is probably that of another task.
const REMEMBERED_MS: i64 = HOUR;
const ACTIONS: [AuditAction; 8] = [
    AuditAction::CreateZnode,
    AuditAction::WriteZnode,
    AuditAction::DeleteZnode,
    AuditAction::SetZnodeAcl,
    AuditAction::SetZnodeQuota,
    AuditAction::CopyZnode,
    AuditAction::MoveZnode,
    AuditAction::ImportZnodes,
];

impl ZnodeService {
    /// Trims a reason. Accepts an empty one only where a policy makes it optional.
    pub(super) async fn validate_znode_reason<'a>(
        &self,
        name: &EnsembleName,
        reason: &'a str,
    ) -> Result<&'a str> {
        if reason.trim().is_empty() && self.is_reason_optional(name).await {
            Ok("")
        } else {
            validate_reason(reason)
        }
    }

    /// Returns how a form asks for the reason. A change that becomes a request needs one, because
    /// the approver reads it.
    #[boxed]
    pub async fn reason_prompt(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        decision: Option<&PolicyDecision>,
    ) -> ReasonPrompt {
        let runs_at_once = decision.is_some_and(|decision| {
            decision.checks.iter().all(|check| check.result == CheckResult::Passes)
        });
        let since = self.clock.now().plus_ms(-REMEMBERED_MS);
        let last = self
            .store
            .last_reason(&cx.actor, name, &ACTIONS, since)
            .await
            .ok_or_debug("could not read the last reason");
        ReasonPrompt {
            is_optional: runs_at_once && self.is_reason_optional(name).await,
            last: last.flatten().unwrap_or_default(),
        }
    }

    async fn is_reason_optional(&self, name: &EnsembleName) -> bool {
        let policies = self
            .policies
            .covering_policies(name)
            .await
            .ok_or_debug("could not read the policies for a reason");
        policies.is_some_and(|policies| is_znode_reason_optional(&policies))
    }
}
