//! Scaling that an operator can't perform, or can't perform safely.

use serde::{Deserialize, Serialize};

use super::super::super::{Guard, GuardFact, PlanContext};
use crate::ensemble::driver::{DriverKind, OwnerSize};

/// The stop hook of pravega's image waits 30 s for clients, and then needs more time to give up the vote.
const MIN_GRACE_S: u32 = 60;

/// The reason why scaling an ensemble with static server lists would lose its data or its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StaticListRisk {
    /// Two empty members would outvote the one with the data (observed: 5 of 55 znodes were left).
    FromOne,
    /// The operator restarts all members, which don't always form a quorum while their lists differ. Observed: from three to four, the last
    /// two stayed outside if the third had been the leader; from four to three, there were two complete outages.
    Differing,
    /// Nothing restarts the members, so none reads the new list.
    NotRead,
}

/// Blocks scaling under the Stackable operator, which gives each member a full server list that is only read at startup.
pub(in super::super) fn check_static_lists(cx: &PlanContext<'_>) -> Option<Guard> {
    let size = cx.size.filter(|size| size.driver == DriverKind::Stackable)?;
    let why = match size.declared {
        Some(1) => StaticListRisk::FromOne,
        _ if cx.membership.restarts_on_list_change => StaticListRisk::Differing,
        _ => StaticListRisk::NotRead,
    };
    Some(Guard::blocks(GuardFact::ListsStatic { object: size.object.clone(), stateful_set: cx.stateful_set.to_owned(), why }))
}

/// Warns if a member would be killed before it gives up its vote. The vote must then be removed afterwards, and counts as a down voter
/// until then.
pub(in super::super) fn check_grace_period(cx: &PlanContext<'_>, size: &OwnerSize, to: u16) -> Option<Guard> {
    size.declared.filter(|from| to < *from)?;
    let seconds = cx.membership.grace_s.filter(|seconds| *seconds < MIN_GRACE_S)?;
    cx.status.clients.filter(|clients| *clients > 0)?;
    let prefix = if size.driver == DriverKind::OpenSaola { "spec.parameters" } else { "spec" };
    let field = format!("{prefix}.pod.terminationGracePeriodSeconds");
    Some(Guard::warns(GuardFact::GracePeriodTooShort { object: size.object.clone(), field, seconds }))
}
