//! What an operator cannot carry out by its number, or not without harm.

use serde::{Deserialize, Serialize};

use super::super::super::{Guard, GuardFact, Situation};
use crate::ensemble::driver::{DriverKind, OwnerSize};

/// The stop hook of pravega's image waits for clients for 30 s before it gives up the vote, and needs some more for that.
const ENOUGH_S: u32 = 60;

/// Why another number would cost an ensemble with static lists of servers its data or its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StaticList {
    /// Two empty members would outvote the one that has the data (run: of 55 znodes 5 were left).
    FromOne,
    /// Its operator restarts all members, and while their lists differ they do not always agree (run: from three to four the last two stayed outside
    /// when the third had led, and from four to three nobody served twice).
    Differing,
    /// Nothing restarts the members, so that none reads the new list.
    NotRead,
}

/// Stackable's operator writes each member a list of all servers, which it reads at its start.
pub(in super::super) fn static_lists(s: &Situation<'_>) -> Option<Guard> {
    let size = s.size.filter(|size| size.driver == DriverKind::Stackable)?;
    let why = match size.declared {
        Some(1) => StaticList::FromOne,
        _ if s.membership.lists_are_read => StaticList::Differing,
        _ => StaticList::NotRead,
    };
    Some(Guard::blocks(GuardFact::ListsStatic { object: size.object.clone(), stateful_set: s.stateful_set.to_owned(), why }))
}

/// Where a member is stopped before it gave up its vote, the vote has to be taken from it afterwards; until then it counts as lost.
pub(in super::super) fn short_grace(s: &Situation<'_>, size: &OwnerSize, to: u16) -> Option<Guard> {
    size.declared.filter(|from| to < *from)?;
    let seconds = s.membership.grace_s.filter(|seconds| *seconds < ENOUGH_S)?;
    s.status.clients.filter(|clients| *clients > 0)?;
    let above = if size.driver == DriverKind::OpenSaola { "spec.parameters" } else { "spec" };
    let field = format!("{above}.pod.terminationGracePeriodSeconds");
    Some(Guard::warns(GuardFact::StopsTooSoon { object: size.object.clone(), field, seconds }))
}
