//! Decides whether an intended change explains an ensemble's poor health.
//!
//! Maintenance never hides a real problem, such as a crash-looping member, a second member that is
//! down, or an operation that is waiting for a user.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Maintenance, QuorumBar, Timestamp, VoterState,
    actions::ActionKind,
    ensemble::{
        finding::{DownCause, Finding},
        member::UNSCHEDULABLE,
    },
    operations::{OperationRow, OperationState},
};

/// Open operations by ensemble; `None` while they cannot be read.
pub type OpenOperations = Option<Arc<HashMap<EnsembleName, OperationRow>>>;

/// The time allowed for a new ensemble to start serving, or for a member to come back during a
/// rollout.
const STARTUP_GRACE_MS: i64 = 180_000;
/// How long all followers may be out of service at once, to elect a new leader while the old one
/// restarts.
const ELECTION_GRACE_MS: i64 = 15_000;
/// The container restarts that are tolerated. The first start may come before the pod's DNS name or
/// volume is ready.
const MAX_RESTARTS: u32 = 1;

/// Sets the maintenance on `status`, and shows the members that are down because of it as syncing.
pub(super) fn apply(status: &mut EnsembleStatus, maintenance: Option<Maintenance>) {
    status.maintenance = maintenance;
    if maintenance.is_none() {
        return;
    }
    for member in &mut status.members {
        if member.voter_state == VoterState::Down {
            member.voter_state = VoterState::Syncing;
        }
    }
    status.quorum_bar = QuorumBar::from_members(status.members.iter(), status.weights.as_ref());
}

/// Drops the advice to scale up while one member of a stopped ensemble tries a change, also if it
/// fails with it.
pub(super) fn allow_for_trial(status: &mut EnsembleStatus, operation: Option<&OperationRow>) {
    if operation.is_some_and(|operation| is_trial(status, operation)) {
        status.findings.retain(|finding| !matches!(finding, Finding::VotersScaledAway { .. }));
    }
}

fn is_trial(status: &EnsembleStatus, operation: &OperationRow) -> bool {
    status.replicas == 1
        && operation.state == OperationState::Running
        && matches!(operation.action, ActionKind::Configure | ActionKind::PodTemplate)
}

/// Returns the maintenance that explains why the ensemble is unhealthy, if any.
pub(super) fn detect(
    status: &EnsembleStatus,
    observed: &ObservedEnsemble,
    reported: &ReportedConfig,
    operation: Option<&OperationRow>,
    now: Timestamp,
) -> Option<Maintenance> {
    // Menagerie neither starts nor changes an ensemble outside Kubernetes, and can't tell when
    // others do.
    if observed.addresses.is_some()
        || !status.health.needs_attention()
        || status.findings.iter().any(is_real_failure)
    {
        return None;
    }
    let is_expected_outage = status.quorum.voters - status.quorum.serving <= 1
        || status.since.plus_ms(ELECTION_GRACE_MS) > now;
    if let Some(operation) = operation {
        let maintenance = from_action(operation.action)?;
        if operation.state != OperationState::Running {
            return None;
        }
        let is_expected =
            is_expected_outage || is_trial(status, operation) || maintenance.affects_all_members();
        return is_expected.then_some(maintenance);
    }
    // Whatever others do then is no ordinary work.
    if status.data_loss().is_some() {
        return None;
    }
    let was_killed =
        status.findings.iter().any(|finding| matches!(finding, Finding::OomKilled { .. }));
    // An ensemble that has served has a committed configuration, so it isn't being created.
    if !was_killed
        && reported.config.is_none()
        && observed.created_at.is_some_and(|at| at.plus_ms(STARTUP_GRACE_MS) > now)
    {
        return Some(Maintenance::Creating);
    }
    let is_recent = status.since.plus_ms(STARTUP_GRACE_MS) > now;
    (observed.rolling_out && is_expected_outage && is_recent).then_some(Maintenance::Restarting)
}

const fn from_action(action: ActionKind) -> Option<Maintenance> {
    Some(match action {
        ActionKind::Create => Maintenance::Creating,
        ActionKind::Start => Maintenance::Starting,
        // Every member is down, as during a start.
        ActionKind::Restore => Maintenance::Starting,
        ActionKind::Stop => Maintenance::Stopping,
        ActionKind::Delete => Maintenance::Deleting,
        ActionKind::Restart => Maintenance::Restarting,
        ActionKind::Upgrade => Maintenance::Upgrading,
        ActionKind::Scale => Maintenance::Scaling,
        ActionKind::Repair | ActionKind::Replace => Maintenance::Repairing,
        ActionKind::Configure
        | ActionKind::PodTemplate
        | ActionKind::Security
        | ActionKind::Adopt
        | ActionKind::UndoAdoption => Maintenance::Changing,
        // An expansion stops no member, and the outage that a recovery ends is real.
        ActionKind::ExpandVolumes | ActionKind::Recover => return None,
        ActionKind::Data(_) => return None,
    })
}

/// Returns whether a finding is one that no plan causes and that waiting won't resolve.
fn is_real_failure(finding: &Finding) -> bool {
    match finding {
        Finding::MemberDown { cause, .. } => match cause {
            DownCause::Crashing { restarts, .. } => *restarts > MAX_RESTARTS,
            DownCause::PodFailed { .. } => true,
            DownCause::PodPending { reason, .. } => reason.as_deref() == Some(UNSCHEDULABLE),
            DownCause::PodMissing
            | DownCause::Terminating
            | DownCause::ConnectionRefused
            | DownCause::AddressRefuses => false,
        },
        Finding::MemberCannotJoin { .. }
        | Finding::TwoLeaders { .. }
        | Finding::RolloutLosesData { .. }
        | Finding::LeaderUnreachable
        | Finding::TlsOnly { .. }
        | Finding::KubernetesUnreachable { .. } => true,
        // A member that starts or syncs is slow for a while.
        Finding::Faulty { fault, .. } => !fault.is_slowness(),
        other => other.is_root_cause() || other.is_data_difference(),
    }
}

#[cfg(test)]
mod tests;
