//! Scaling that an operator can't perform, or can't perform safely.

use serde::{Deserialize, Serialize};

use super::super::super::{Guard, GuardFact, Situation};
use crate::ensemble::driver::{DriverKind, OwnerSize};

/// The stop hook of pravega's image waits 30 s for clients, and then needs more time to give up the vote.
const ENOUGH_S: u32 = 60;

/// The reason why scaling an ensemble with static server lists would lose its data or its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StaticList {
    /// Two empty members would outvote the one with the data (observed: 5 of 55 znodes were left).
    FromOne,
    /// The operator restarts all members, which don't always form a quorum while their lists differ. Observed: from three to four, the last
    /// two stayed outside if the third had been the leader; from four to three, there were two complete outages.
    Differing,
    /// Nothing restarts the members, so none reads the new list.
    NotRead,
}

/// Blocks scaling under the Stackable operator, which gives each member a full server list that is only read at startup.
pub(in super::super) fn static_lists(s: &Situation<'_>) -> Option<Guard> {
    let size = s.size.filter(|size| size.driver == DriverKind::Stackable)?;
    let why = match size.declared {
        Some(1) => StaticList::FromOne,
        _ if s.membership.lists_are_read => StaticList::Differing,
        _ => StaticList::NotRead,
    };
    Some(Guard::blocks(GuardFact::ListsStatic { object: size.object.clone(), stateful_set: s.stateful_set.to_owned(), why }))
}

/// Warns if a member would be killed before it gives up its vote. The vote must then be removed afterwards, and counts as a down voter
/// until then.
pub(in super::super) fn short_grace(s: &Situation<'_>, size: &OwnerSize, to: u16) -> Option<Guard> {
    size.declared.filter(|from| to < *from)?;
    let seconds = s.membership.grace_s.filter(|seconds| *seconds < ENOUGH_S)?;
    s.status.clients.filter(|clients| *clients > 0)?;
    let above = if size.driver == DriverKind::OpenSaola { "spec.parameters" } else { "spec" };
    let field = format!("{above}.pod.terminationGracePeriodSeconds");
    Some(Guard::warns(GuardFact::StopsTooSoon { object: size.object.clone(), field, seconds }))
}
