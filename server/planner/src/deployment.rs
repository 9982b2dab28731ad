//! The parts that all changes share when Helm, Argo CD or Flux deploys them, and Menagerie only
//! restarts the members.

use menagerie_model::{EnsembleStatus, actions::deployment::DeploymentFact, plan::Guard};

use super::{adopt, context::PlanContext};

/// The time that a plan allows for committing and deploying the values.
pub(crate) const DEPLOY_S: u16 = 60;

/// Returns whether the ensemble is one StatefulSet that belongs to such a tool.
pub fn is_deployed(status: &EnsembleStatus) -> bool {
    status.deployer.is_some() && adopt::is_adoptable(status)
}

pub(crate) fn check_strategy(cx: &PlanContext<'_>) -> Option<Guard> {
    (!cx.update_strategy.is_on_delete()).then(|| Guard::blocks(DeploymentFact::NeedsOnDelete))
}
