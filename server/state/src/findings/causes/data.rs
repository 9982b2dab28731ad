//! Causes in which data the members have.

use menagerie_core::observed::{Sighting, Sign};
use menagerie_model::{
    MemberState, ServerFault,
    ensemble::explanation::{Clue, ClueSource},
};

use super::{Cause, MemberView, Scene};

/// A server runs standalone beside another member that serves.
pub fn standalone(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    if member.state != MemberState::Standalone {
        return None;
    }
    let srvr = member.current_srvr()?;
    let is_other_server =
        |other: &MemberView<'_>| other.member.myid != member.myid && other.member.keeps_serving();
    if !member.keeps_serving() || !scene.views.iter().any(is_other_server) {
        return None;
    }
    let mode = Clue {
        myid: member.myid,
        at: srvr.at,
        source: ClueSource::Poll,
        text: "Mode: standalone".into(),
    };
    let list = view.sightings().find(|sighting| matches!(sighting.sign, Sign::Voters(_)));
    Some(Cause::new(
        view,
        ServerFault::RunsStandalone,
        [mode].into_iter().chain(list.map(|list| list.to_clue(member.myid))),
    ))
}

/// The voters that have data are no quorum, and the empty ones wait for them.
pub fn lost(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    if scene.leader.is_some() || !view.member.votes() {
        return None;
    }
    let sighting = find_emptiness(scene, view)?;
    let has_enough_data = scene.is_quorum(|voter| find_emptiness(scene, voter).is_none());
    (!has_enough_data)
        .then(|| Cause::new(view, ServerFault::DataLost, [sighting.to_clue(view.member.myid)]))
}

/// An empty directory is ordinary until an ensemble has served, and only Menagerie's own record
/// that.
fn find_emptiness<'a>(scene: &Scene<'_>, view: &'a MemberView<'_>) -> Option<&'a Sighting> {
    if view.member.state.is_serving() {
        return None;
    }
    let directory = view.sightings().find(|sighting| matches!(sighting.sign, Sign::DataFiles(_)));
    match directory {
        Some(Sighting { sign: Sign::DataFiles(1..), .. }) => None,
        Some(_) if scene.observed.formed == Some(true) => directory,
        _ => view.sightings().find(|sighting| sighting.sign == Sign::EmptyTree),
    }
}
