//! Tests for non-serving voters that scaling removes or brings back.

use menagerie_model::{
    actions::size::ScaleFact,
    plan::{GuardFact, PlanVerdict},
};

use super::warnings;
use crate::{
    example::{ensemble, step_labels},
    scale::{blocker, fixed_by_scaling},
};

#[test]
fn down_voter_can_be_scaled_away() {
    for lost in [4, 5] {
        let plan = ensemble(5).down(lost).scale(3);
        assert_eq!(plan.verdict, PlanVerdict::Warned, "{:?}", plan.guards);
        assert!(warnings(&plan).contains(&&GuardFact::Scale(ScaleFact::VoterFixedByScaling {
            myid: lost,
            stays: false
        })));
        assert_eq!(step_labels(&plan)[1], "take 5+4");
    }
    assert_eq!(ensemble(3).led_by(2).down(3).scale(1).verdict, PlanVerdict::Warned);
    // A voter that would remain down still blocks.
    assert!(matches!(
        ensemble(5).down(3).scale(3).blocker(),
        Some(GuardFact::VoterDown { myid: 3, .. })
    ));
    assert!(matches!(
        ensemble(5).down(5).scale(7).blocker(),
        Some(GuardFact::VoterDown { myid: 5, .. })
    ));
    // The action is offered as long as some size is allowed.
    assert_eq!(blocker(&ensemble(5).down(5).context()), None);
    assert!(matches!(
        blocker(&ensemble(5).down(1).led_by(2).context()),
        Some(GuardFact::VoterDown { myid: 1, .. })
    ));
}

#[test]
fn external_scale_down_is_reverted_or_completed() {
    let example = ensemble(5).scaled_externally(3);
    let up = example.scale(5);
    assert_eq!(up.verdict, PlanVerdict::Warned, "{:?}", up.guards);
    assert_eq!(
        step_labels(&up),
        ["check", "start 4", "start 5", "watch"],
        "they still have their votes and volumes"
    );
    assert!(
        warnings(&up)
            .contains(&&GuardFact::Scale(ScaleFact::VoterFixedByScaling { myid: 4, stays: true }))
    );
    assert_eq!((up.after.voters.len(), up.after.quorum().fault_tolerance()), (5, Some(2)));
    let down = example.scale(3);
    assert_eq!(
        step_labels(&down),
        ["check", "take 5+4", "delete data-orders-4", "delete data-orders-3", "watch"]
    );
    assert_eq!((down.after.voters.len(), down.after.observers.len()), (3, 0));
}

#[test]
fn lost_quorum_only_allows_restoring_voters() {
    let example = ensemble(3).scaled_externally(1);
    let up = example.scale(3);
    assert_eq!(up.blocker(), None, "{:?}", up.guards);
    assert_eq!(step_labels(&up), ["check", "start 2", "start 3", "watch"]);
    assert_eq!(fixed_by_scaling(&example.status, 3), [1, 2, 3]);
    assert_eq!(
        example.scale(1).blocker(),
        Some(&GuardFact::OneLeader { leader: None }),
        "removing a vote needs a quorum"
    );
    // A member that is down still blocks.
    assert!(ensemble(3).scaled_externally(1).down(1).scale(3).blocker().is_some());
}
