//! Audits refused requests with the kind of refusal. A failure to audit never replaces the original
//! error.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, OperationId, actions::ActionKind, error::AppError, plan::Plan,
};
use menagerie_store::AuditIntent;
use menagerie_view::requests::page::Submitted;
use serde_json::json;
use tracing::error;

use super::OperationService;

impl OperationService {
    /// Audits `result` if it is a refusal, and returns it. An accepted request was audited with its
    /// operation.
    pub(crate) async fn audit_refused_request(
        &self,
        cx: &RequestContext,
        action: ActionKind,
        name: &EnsembleName,
        reason: &str,
        result: Result<Submitted<OperationId>>,
    ) -> Result<Submitted<OperationId>> {
        // Permission denials are audited by the authorisation check.
        let refusal = result
            .as_ref()
            .err()
            .filter(|refusal| !matches!(refusal.kind, AppError::Forbidden { .. }));
        if let Some(refusal) = refusal {
            let intent = self.operation_audit_intent(cx, action, name, reason, None);
            // Nothing was changed, so a missing record is harmless. The likeliest refusal is that
            // Postgres is unavailable.
            if let Err(error) = self.store.record_refused(&intent, refusal.kind.into_str()).await {
                error!(
                    request_id = cx.request_id,
                    error = %error,
                    "could not record that a request was refused ({})",
                    refusal.kind.into_str()
                );
            }
        }
        result
    }

    /// Builds a request's audit record, with the sizes before and after and the confirmed
    /// fingerprint.
    pub(super) fn operation_audit_intent(
        &self,
        cx: &RequestContext,
        action: ActionKind,
        name: &EnsembleName,
        reason: &str,
        plan: Option<&Plan>,
    ) -> AuditIntent {
        let intent = AuditIntent::new(cx, action.descriptor().audit_action, self.clock.now())
            .with_ensemble(name)
            .with_reason(reason);
        let Some(plan) = plan else { return intent };
        let size = |bar: &menagerie_model::QuorumBar| bar.voters.len();
        AuditIntent {
            before: Some(
                json!({
                    "voters": size(&plan.now),
                    "uid": plan.uid,
                    "resource_version": plan.observed_version,
                })
                .to_string(),
            ),
            after: Some(
                json!({
                    "voters": size(&plan.after),
                    "plan": plan.fingerprint,
                    "intent": plan.intent,
                })
                .to_string(),
            ),
            ..intent
        }
    }
}
