//! Causes for which a running server responds late, or not at all.

use menagerie_core::observed::Sign;
use menagerie_model::{
    MemberState, ServerFault,
    ensemble::explanation::{Clue, ClueSource},
};

use super::{Cause, MemberView, Scene};

/// A JVM uses all the processor time that it gets while it starts.
const START_MS: i64 = 45_000;

pub fn throttled(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let is_slow_to_start = !member.state.responds() && member.is_out_for(START_MS, scene.now);
    if !member.is_sluggish(scene.now) && !is_slow_to_start {
        return None;
    }
    from_sign(scene, view, &Sign::Throttled, ServerFault::CpuThrottled)
}

pub fn long_pauses(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    if view.member.is_sluggish(scene.now) {
        from_sign(scene, view, &Sign::LongPause, ServerFault::LongPauses)
    } else {
        None
    }
}

pub fn suspended(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    // The sign is outdated once the server has responded.
    let has_stayed_silent =
        |cause: &Cause| cause.clues.iter().all(|clue| view.probe.served_at < Some(clue.at));
    from_sign(scene, view, &Sign::Suspended, ServerFault::Suspended)
        .filter(|cause| view.member.state == MemberState::Unknown && has_stayed_silent(cause))
}

pub fn slow_fsync(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let slow = view.probe.slow_fsync.filter(|slow| {
        slow.is_repeated && slow.is_recent(scene.now) && view.member.state.is_serving()
    })?;
    let text = format!("fsynctime: {} ms on average", slow.mean_ms);
    Some(Cause::new(
        view,
        ServerFault::SlowFsync,
        [Clue { myid: view.member.myid, at: slow.at, source: ClueSource::Poll, text }],
    ))
}

fn from_sign(
    scene: &Scene<'_>,
    view: &MemberView<'_>,
    sign: &Sign,
    fault: ServerFault,
) -> Option<Cause> {
    let sighting = view
        .probe
        .inspection
        .as_ref()?
        .sightings
        .iter()
        .find(|sighting| sighting.sign == *sign && scene.is_recent(sighting.at))?;
    Some(Cause::new(view, fault, [sighting.to_clue(view.member.myid)]))
}
