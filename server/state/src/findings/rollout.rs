//! Reports a new pod template, and what its rollout by Kubernetes would cost.

use menagerie_core::observed::{ObservedEnsemble, ObservedMember};
use menagerie_model::{
    Member, MemberState, MyId,
    ensemble::{driver::RolloutBlocker, finding::Finding},
};

use crate::projection::{MemberView, claims_leadership};

/// Reports a template that Kubernetes is rolling out or, with `OnDelete`, that is waiting for a
/// restart.
pub fn check(observed: &ObservedEnsemble, views: &[MemberView<'_>]) -> Option<Finding> {
    if observed.outdated > 0 {
        return Some(Finding::RestartNeeded { waiting: observed.outdated });
    }
    // With `OnDelete` this only means that the controller hasn't observed the latest change yet. It
    // replaces no pods.
    if !observed.rolling_out || observed.update_strategy.is_on_delete() {
        return None;
    }
    let (updated, replicas) = (observed.updated_replicas, observed.replicas);
    let members = only_copies(observed, views);
    let is_replaced = |member: &ObservedMember| match observed.rollout_blocker {
        Some(RolloutBlocker::Partition { from }) => member.ordinal >= from,
        _ => true,
    };
    let mut holders = observed.members.iter().filter(|member| members.contains(&member.myid));
    Some(if members.is_empty() || updated >= replicas || !holders.all(is_replaced) {
        Finding::RolloutRunning { updated, replicas }
    } else {
        Finding::RolloutLosesData { members }
    })
}

/// Returns the members that have the data, if it wouldn't outlast the replacement of their pods.
fn only_copies(observed: &ObservedEnsemble, views: &[MemberView<'_>]) -> Vec<MyId> {
    let leaders = views.iter().filter(|view| claims_leadership(view)).map(|view| &view.member);
    let Some(fullest) = leaders.clone().max_by_key(|member| znodes(member)) else {
        return Vec::new();
    };
    let has_data = |member: &Member| znodes(member) * 2 > znodes(fullest);
    let is_lost = if observed.replicas == 1 {
        fullest.storage.is_durable() == Some(false)
            || fullest.storage.deleting_claims().next().is_some()
    } else {
        // A standalone server shares nothing, and two others can elect a leader without it. Its
        // successor then takes that leader's tree.
        let is_outvoted = fullest.state == MemberState::Standalone && observed.replicas > 2;
        let has_empty_rival = leaders.clone().any(|member| !has_data(member));
        is_outvoted || has_empty_rival
    };
    let members = views.iter().map(|view| &view.member);
    members.filter(|member| is_lost && has_data(member)).map(|member| member.myid).collect()
}

fn znodes(member: &Member) -> u64 {
    member.tree_sample().map_or(0, |sample| sample.client_znodes())
}

#[cfg(test)]
mod tests {
    use menagerie_core::observed::Mode;
    use menagerie_model::ensemble::member::Srvr;

    use super::*;
    use crate::fixtures::{EnsembleFixture, ensemble};

    /// One standalone server with data is grown to three in one step.
    fn grown() -> EnsembleFixture {
        let three = ensemble("orders").voters(3).not_serving(2).not_serving(3);
        let standalone = three.mode(1, Mode::Standalone).srvr(1, |srvr| srvr.znodes = 206);
        standalone.rolling_out().edit_objects(|observed| observed.updated_replicas = 2)
    }

    #[test]
    fn rollout_over_the_only_copy_is_the_cause_before_and_after_the_others_elect() {
        let empty = |srvr: &mut Srvr| srvr.znodes = 5;
        let elected = grown().mode(3, Mode::Leader).follower(2).srvr(2, empty).srvr(3, empty);
        for fixture in [grown(), elected] {
            let status = fixture.status();
            assert_eq!(status.cause(), Some(&Finding::RolloutLosesData { members: vec![1] }));
            assert!(status.findings.iter().all(|finding| finding.kind() != "rollout"));
            assert_eq!(fixture.maintenance(None), None);
        }
    }

    #[test]
    fn rollout_that_keeps_the_data_or_is_held_loses_none() {
        let held = grown().edit_objects(|observed| {
            observed.rollout_blocker = Some(RolloutBlocker::Partition { from: 3 });
        });
        let empty = grown().srvr(1, |srvr| srvr.znodes = 5);
        let ordinary = ensemble("orders").voters(3).leader(1).rolling_out();
        for fixture in [held, empty, ordinary] {
            let findings = fixture.status().findings;
            assert!(findings.iter().any(|finding| finding.kind() == "rollout"), "{findings:?}");
        }
    }
}
