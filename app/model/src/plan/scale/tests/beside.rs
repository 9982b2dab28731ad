//! Tests for non-serving voters that scaling removes or brings back.

use super::warned;
use crate::plan::{
    GuardFact, PlanVerdict,
    example::{ensemble, words},
    scale::{healed, obstacle},
};

#[test]
fn down_voter_can_be_scaled_away() {
    for lost in [4, 5] {
        let plan = ensemble(5).down(lost).scale(3);
        assert_eq!(plan.verdict, PlanVerdict::Warned, "{:?}", plan.guards);
        assert!(warned(&plan).contains(&&GuardFact::VoterPutRight { myid: lost, stays: false }));
        assert_eq!(words(&plan)[1], "take 5+4");
    }
    assert_eq!(ensemble(3).led_by(2).down(3).scale(1).verdict, PlanVerdict::Warned);
    // A voter that would remain down still blocks.
    assert!(matches!(ensemble(5).down(3).scale(3).obstacle(), Some(GuardFact::VoterDown { myid: 3, .. })));
    assert!(matches!(ensemble(5).down(5).scale(7).obstacle(), Some(GuardFact::VoterDown { myid: 5, .. })));
    // The action is offered as long as some size is allowed.
    assert_eq!(obstacle(&ensemble(5).down(5).situation()), None);
    assert!(matches!(obstacle(&ensemble(5).down(1).led_by(2).situation()), Some(GuardFact::VoterDown { myid: 1, .. })));
}

#[test]
fn external_scale_down_is_reverted_or_completed() {
    let beside = ensemble(5).scaled_beside(3);
    let back = beside.scale(5);
    assert_eq!(back.verdict, PlanVerdict::Warned, "{:?}", back.guards);
    assert_eq!(words(&back), ["check", "start 4", "start 5", "watch"], "they still have their votes and volumes");
    assert!(warned(&back).contains(&&GuardFact::VoterPutRight { myid: 4, stays: true }));
    assert_eq!((back.after.voters.len(), back.after.quorum().survives()), (5, Some(2)));
    let on = beside.scale(3);
    assert_eq!(words(&on), ["check", "take 5+4", "delete data-orders-4", "delete data-orders-3", "watch"]);
    assert_eq!((on.after.voters.len(), on.after.observers.len()), (3, 0));
}

#[test]
fn lost_quorum_only_allows_restoring_voters() {
    let beside = ensemble(3).scaled_beside(1);
    let back = beside.scale(3);
    assert_eq!(back.obstacle(), None, "{:?}", back.guards);
    assert_eq!(words(&back), ["check", "start 2", "start 3", "watch"]);
    assert_eq!(healed(&beside.status, 3), [1, 2, 3]);
    assert_eq!(beside.scale(1).obstacle(), Some(&GuardFact::OneLeader { leader: None }), "removing a vote needs a quorum");
    // A member that is down still blocks.
    assert!(ensemble(3).scaled_beside(1).down(1).scale(3).obstacle().is_some());
}
