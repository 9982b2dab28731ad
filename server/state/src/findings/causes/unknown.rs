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

/// Returns `None` if the finding needs no cause, or it is too early to tell.
pub fn search(scene: &Scene<'_>, finding: &Finding) -> Option<UnknownCause> {
    let is_affected = |view: &&MemberView<'_>| match finding {
        // Otherwise the findings of the missing voters are the ones to follow.
        Finding::NoLeader => {
            view.member.votes()
                && view.member.state.responds()
                && scene.is_quorum(|voter| voter.member.state.responds())
        }
        Finding::MemberDown {
            cause:
                DownCause::Crashing { .. } | DownCause::ConnectionRefused | DownCause::AddressRefuses,
            ..
        }
        | Finding::MemberCannotJoin { .. }
        | Finding::MemberUnreachable { .. } => symptom_of(finding) == Some(view.member.myid),
        _ => false,
    };
    let views: Vec<&MemberView<'_>> = scene.views.iter().filter(is_affected).collect();
    if !views.iter().any(|view| view.member.is_out_for(SEARCH_MS, scene.now)) {
        return None;
    }
    // Outside Kubernetes, there is nothing more to read.
    if scene.observed.addresses.is_some() {
        return Some(UnknownCause::default());
    }
    let all_show = |predicate: &dyn Fn(&MemberView<'_>, &Sign) -> bool| {
        views.iter().all(|view| {
            view.sightings()
                .any(|sighting| scene.is_recent(sighting.at) && predicate(view, &sighting.sign))
        })
    };
    let has_logs = views.iter().all(|view| scene.has_read_log(view));
    let has_fault = views.iter().any(|view| scene.logged_fault(view).is_some());
    let ruled_out = [
        (
            RuledOut::Crash,
            views.iter().all(|view| {
                view.member.state.responds()
                    && view.member.facts.as_ref().is_some_and(|facts| facts.restarts == 0)
            }),
        ),
        (RuledOut::KnownError, has_logs && !has_fault),
        (RuledOut::EmptyVolume, all_show(&|_, sign| matches!(sign, Sign::DataFiles(1..)))),
        (RuledOut::FullVolume, all_show(&|_, sign| matches!(sign, Sign::FreeMib(MIN_FREE_MIB..)))),
        (
            RuledOut::ElectionPort,
            all_show(&|view, sign| matches!(sign, Sign::VoteOf(myid) if *myid != view.member.myid)),
        ),
    ];
    let unread = [
        (ClueSource::Log, !has_logs),
        (ClueSource::File, !all_show(&|_, sign| matches!(sign, Sign::Voters(_)))),
    ];
    Some(UnknownCause {
        ruled_out: ruled_out
            .into_iter()
            .filter_map(|(cause, holds)| holds.then_some(cause))
            .collect(),
        unread: unread.into_iter().filter_map(|(source, holds)| holds.then_some(source)).collect(),
    })
}
