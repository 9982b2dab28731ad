//! Decides whether an intended change explains an ensemble's poor health.
//!
//! Maintenance never hides a real problem, such as a crash-looping member, a second member that is down, or an operation that is waiting
//! for a user.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::observed::{ObservedEnsemble, Told};
use menagerie_model::{
    Cell, EnsembleName, EnsembleStatus, Strip, Timestamp, Underway,
    action::ActionKind,
    ensemble::{
        finding::{DownCause, Finding},
        member::UNSCHEDULABLE,
    },
    operation::{OperationRow, OperationState},
};

/// Open operations by ensemble; `None` while they cannot be read.
pub type OpenOperations = Option<Arc<HashMap<EnsembleName, OperationRow>>>;

/// The time allowed for a new ensemble to start serving, or for a member to come back during a rollout.
const COMES_UP_MS: i64 = 180_000;
/// How long all followers may be out of service at once, to elect a new leader while the old one restarts.
const ELECTION_MS: i64 = 15_000;
/// The container restarts that are tolerated. The first start may come before the pod's DNS name or volume is ready.
const MAY_END: u32 = 1;

/// Sets the maintenance on `status`, and shows the members that are down because of it as syncing.
pub(super) fn note(status: &mut EnsembleStatus, underway: Option<Underway>) {
    status.underway = underway;
    if underway.is_none() {
        return;
    }
    status.members.iter_mut().filter(|member| member.cell == Cell::Down).for_each(|member| member.cell = Cell::Syncing);
    status.strip = Strip::of(status.members.iter(), status.weights.as_ref());
}

/// Returns the maintenance that explains why the ensemble is unhealthy, if any.
pub(super) fn of(
    status: &EnsembleStatus,
    observed: &ObservedEnsemble,
    told: &Told,
    operation: Option<&OperationRow>,
    now: Timestamp,
) -> Option<Underway> {
    if !status.health.needs_attention() || status.findings.iter().any(has_gone_wrong) {
        return None;
    }
    let lately = |at: Timestamp, ms| at.plus_ms(ms) > now;
    let in_turn = status.quorum.voters - status.quorum.serving <= 1 || lately(status.since, ELECTION_MS);
    if let Some(operation) = operation {
        let done = by(operation.action);
        return (operation.state == OperationState::Running && (in_turn || done.is_of_all())).then_some(done);
    }
    // An ensemble that has served has a committed configuration, so it isn't being created.
    let was_killed = status.findings.iter().any(|finding| matches!(finding, Finding::OomKilled { .. }));
    if !was_killed && told.config.is_none() && observed.created_at.is_some_and(|at| lately(at, COMES_UP_MS)) {
        return Some(Underway::Creating);
    }
    (observed.rolling_out && in_turn && lately(status.since, COMES_UP_MS)).then_some(Underway::Restarting)
}

const fn by(action: ActionKind) -> Underway {
    match action {
        ActionKind::Create => Underway::Creating,
        ActionKind::Start => Underway::Starting,
        ActionKind::Stop => Underway::Stopping,
        ActionKind::Delete => Underway::Deleting,
        ActionKind::Restart => Underway::Restarting,
        ActionKind::Upgrade => Underway::Upgrading,
        ActionKind::Scale => Underway::Scaling,
        ActionKind::Repair | ActionKind::Replace => Underway::Repairing,
        ActionKind::Configure | ActionKind::PodTemplate => Underway::Changing,
    }
}

/// Returns whether a finding is one that no plan causes and that waiting won't resolve.
fn has_gone_wrong(finding: &Finding) -> bool {
    match finding {
        Finding::MemberDown { cause, .. } => match cause {
            DownCause::Crashing { restarts, .. } => *restarts > MAY_END,
            DownCause::PodFailed { .. } => true,
            DownCause::PodPending { reason, .. } => reason.as_deref() == Some(UNSCHEDULABLE),
            DownCause::PodMissing | DownCause::Terminating | DownCause::ConnectionRefused => false,
        },
        Finding::MemberStaysOut { .. }
        | Finding::TwoLeaders { .. }
        | Finding::LeaderUnseen
        | Finding::TlsOnly { .. }
        | Finding::KubernetesSilent { .. } => true,
        other => other.is_cause() || other.data_differs().is_some(),
    }
}

#[cfg(test)]
mod tests;
