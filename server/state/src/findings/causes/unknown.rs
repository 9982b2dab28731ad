//! Tells how far the search has got for a symptom without a cause.

use menagerie_core::observed::Sign;
use menagerie_model::ensemble::{
    explanation::{ClueSource, RuledOut, UnknownCause},
    finding::{DownCause, Finding},
};

use super::{MemberView, Scene, symptom_of};

/// Until then, a restart or an election may be all there is.
const SEARCH_MS: i64 = 30_000;
/// ZooKeeper extends a transaction log by 64 MiB at a time.
const MIN_FREE_MIB: u64 = 128;

fn is_affected(scene: &Scene<'_>, view: &MemberView<'_>, finding: &Finding) -> bool {
    match finding {
        // Otherwise the findings of the missing voters are the ones to follow.
        Finding::NoLeader => {
            view.member.votes()
                && view.member.state.responds()
                && scene.is_quorum(|voter| voter.member.state.responds())
        }
        Finding::MemberDown { cause: DownCause::Crashing { .. }, .. }
        | Finding::MemberDown { cause: DownCause::ConnectionRefused, .. }
        | Finding::MemberDown { cause: DownCause::AddressRefuses, .. }
        | Finding::MemberCannotJoin { .. }
        | Finding::MemberUnreachable { .. } => symptom_of(finding) == Some(view.member.myid),
        _ => false,
    }
}

/// Returns whether each of these members has recently shown a sign that `predicate` selects.
fn all_show(
    scene: &Scene<'_>,
    views: &[&MemberView<'_>],
    predicate: fn(&MemberView<'_>, &Sign) -> bool,
) -> bool {
    views.iter().all(|view| {
        view.sightings()
            .any(|sighting| scene.is_recent(sighting.at) && predicate(view, &sighting.sign))
    })
}

fn runs_without_restart(view: &MemberView<'_>) -> bool {
    view.member.state.responds()
        && view.member.facts.as_ref().is_some_and(|facts| facts.restarts == 0)
}

fn is_peer_vote(view: &MemberView<'_>, sign: &Sign) -> bool {
    matches!(sign, Sign::VoteOf(myid) if *myid != view.member.myid)
}

/// Returns `None` if the finding needs no cause, or it is too early to tell.
pub fn search(scene: &Scene<'_>, finding: &Finding) -> Option<UnknownCause> {
    let views: Vec<&MemberView<'_>> =
        scene.views.iter().filter(|view| is_affected(scene, view, finding)).collect();
    if !views.iter().any(|view| view.member.is_out_for(SEARCH_MS, scene.now)) {
        return None;
    }
    // Outside Kubernetes, there is nothing more to read.
    if scene.observed.addresses.is_some() {
        return Some(UnknownCause::default());
    }
    let has_logs = views.iter().all(|view| scene.has_read_log(view));
    let has_fault = views.iter().any(|view| scene.logged_fault(view).is_some());
    let mut ruled_out = Vec::new();
    if views.iter().all(|view| runs_without_restart(view)) {
        ruled_out.push(RuledOut::Crash);
    }
    if has_logs && !has_fault {
        ruled_out.push(RuledOut::KnownError);
    }
    if all_show(scene, &views, |_, sign| matches!(sign, Sign::DataFiles(1..))) {
        ruled_out.push(RuledOut::EmptyVolume);
    }
    if all_show(scene, &views, |_, sign| matches!(sign, Sign::FreeMib(MIN_FREE_MIB..))) {
        ruled_out.push(RuledOut::FullVolume);
    }
    if all_show(scene, &views, is_peer_vote) {
        ruled_out.push(RuledOut::ElectionPort);
    }
    let mut unread = Vec::new();
    if !has_logs {
        unread.push(ClueSource::Log);
    }
    if !all_show(scene, &views, |_, sign| matches!(sign, Sign::Voters(_))) {
        unread.push(ClueSource::File);
    }
    Some(UnknownCause { ruled_out, unread })
}
