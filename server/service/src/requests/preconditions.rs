//! The checks before a start, and the wait after a failed one. Single requests and each ensemble of
//! a bulk change share them.

use menagerie_model::{
    Timestamp,
    access::Scope,
    plan::GuardFact,
    requests::{Cause, ChangeRequest},
    self_service::policy::PolicyDecision,
};
use menagerie_store::StoredRequest;

use super::RequestService;
use crate::admission::{ensure_open_or_emergency, to_cause};

impl RequestService {
    /// Checks that the approver, if there is one, could still approve a change to `scope`.
    pub(super) async fn ensure_approver_rights(
        &self,
        stored: &StoredRequest,
        scope: &Scope,
    ) -> Result<(), Cause> {
        let Some(approver) = stored.approver else { return Ok(()) };
        let approver =
            self.access.context_for(approver.account, approver.token).await.map_err(to_cause)?;
        let may_approve = approver
            .is_some_and(|cx| cx.rights().may_within(stored.request.subject.approve_verb(), scope));
        if may_approve { Ok(()) } else { Err(Cause::ApproverLostRights) }
    }
}

/// Checks a fresh decision. Call this before checking the plan's guards, which may change many
/// times until a window opens.
pub(super) fn ensure_policies_allow(
    request: &ChangeRequest,
    decision: Option<&PolicyDecision>,
    now: Timestamp,
) -> Result<(), Cause> {
    let Some(decision) = decision else { return Ok(()) };
    decision.ensure_allowed()?;
    if decision.needs_approval() && request.approval.is_none() {
        return Err(Cause::ApprovalRequired);
    }
    // A bulk change stops waiting, and so has `ended_at`, when its canary starts.
    let emergency_since = request.emergency.as_ref().map(|_| request.ended_at.unwrap_or(now));
    Ok(ensure_open_or_emergency(decision, emergency_since, now)?)
}

pub(super) fn ensure_no_new_warning(new_warnings: Vec<GuardFact>) -> Result<(), Cause> {
    new_warnings
        .into_iter()
        .next()
        .map_or(Ok(()), |fact| Err(Cause::NewWarning { fact: Box::new(fact) }))
}

/// The times between two attempts to start.
pub(super) struct RetryDelays {
    /// While the ensemble is busy or unhealthy.
    pub blocked_ms: i64,
    /// While a window is closed, since a policy may open it earlier.
    pub window_ms: i64,
}

impl RetryDelays {
    pub fn next_attempt(&self, cause: &Cause, now: Timestamp) -> Timestamp {
        match cause {
            Cause::OutsideWindow { until: Some(opening) } => {
                now.plus_ms(self.window_ms).min(*opening)
            }
            Cause::OutsideWindow { until: None } => now.plus_ms(self.window_ms),
            _ => now.plus_ms(self.blocked_ms),
        }
    }
}
