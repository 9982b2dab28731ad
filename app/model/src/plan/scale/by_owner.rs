//! The steps of scaling through an operator.
//!
//! The size changes by one member at a time, and each write waits until the member votes and the operator has caught up. The pravega
//! operator deletes the volumes of running pods if the size changes too quickly.

mod limits;

pub use limits::StaticList;
pub(super) use limits::{short_grace, static_lists};

use super::{
    super::{DiffLine, Situation, Step, rehearsal::Rehearsal},
    member,
};
use crate::{MyId, ensemble::driver::OwnerSize};

/// Time from writing the size until the operator's status shows it (measured: 31 s for pravega, which updates its status every 30 s; 64 s
/// through OpenSaola with its default probes).
const GROW_S: u16 = 35;
/// The equivalent for scaling down, where a member waits half a minute for its clients before it gives up its vote.
const SHRINK_S: u16 = 70;

pub(super) fn route(thought: &mut Rehearsal, s: &Situation<'_>, size: &OwnerSize, to: u16) {
    let Some(from) = size.declared else { return };
    // Two voters tolerate no failure, so go from one to three in a single write. The operator still adds them one by one.
    let together = if from == 1 && to > 2 { 2 } else { 1 };
    let mut at = from;
    while at < to {
        let next = if at == from { at + together } else { at + 1 };
        grow(thought, s, size, at, next);
        at = next;
    }
    while at > to {
        shrink(thought, s, size, at);
        at -= 1;
    }
}

fn grow(thought: &mut Rehearsal, s: &Situation<'_>, size: &OwnerSize, from: u16, to: u16) {
    let joiners: Vec<MyId> = (from + 1..=to).filter_map(|id| MyId::try_from(id).ok()).collect();
    let Some(last) = joiners.last() else { return };
    thought.join(Step::GrowByOwner { object: size.object.clone(), myid: *last, members: to }, &joiners, GROW_S);
    write(thought, s, size, from, to);
}

fn shrink(thought: &mut Rehearsal, s: &Situation<'_>, size: &OwnerSize, from: u16) {
    let Ok(myid) = MyId::try_from(from) else { return };
    let pod = member(s, myid).map_or_else(|| format!("{}-{}", s.stateful_set, myid.saturating_sub(1)), |member| member.pod.clone());
    let step = Step::ShrinkByOwner { object: size.object.clone(), myid, pod, members: from - 1 };
    thought.leave(step, myid, SHRINK_S);
    write(thought, s, size, from, from - 1);
}

fn write(thought: &mut Rehearsal, s: &Situation<'_>, size: &OwnerSize, from: u16, to: u16) {
    let (kind, name) = size.object.split_once(' ').unwrap_or((size.object.as_str(), ""));
    let (last, above) = size.path.split_last().map_or(("replicas", &[][..]), |(last, above)| (last.as_str(), above));
    let mut lines: Vec<DiffLine> =
        above.iter().enumerate().map(|(depth, key)| DiffLine::Same(format!("{}{key}:", "  ".repeat(depth)))).collect();
    let indent = "  ".repeat(above.len());
    lines.push(DiffLine::Removed(format!("{indent}{last}: {from}")));
    lines.push(DiffLine::Added(format!("{indent}{last}: {to}")));
    thought.writes(format!("{kind} {}/{name}", s.status.name.namespace), lines);
}
