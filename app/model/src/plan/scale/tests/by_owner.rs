//! Tests for scaling through an operator.

use super::warned;
use crate::{
    ensemble::owner_trouble::OwnerTrouble,
    plan::{
        GuardFact, PlanVerdict, StaticList,
        example::{ensemble, words},
        scale::obstacle,
    },
};

#[test]
fn operator_scales_one_member_at_a_time() {
    let grown = ensemble(3).run_by_an_operator().scale(5);
    assert_eq!(words(&grown), ["check", "grow to 4", "grow to 5", "watch"]);
    assert_eq!(grown.verdict, PlanVerdict::Warned, "{:?}", grown.guards);
    assert_eq!(warned(&grown), [&GuardFact::EvenOnTheWay { voters: 4 }]);
    assert_eq!(grown.after.quorum().survives(), Some(2));
    assert_eq!(grown.writes[0].object, "ZookeeperCluster prod/orders");
    assert_eq!(words(&ensemble(5).run_by_an_operator().scale(3)), ["check", "shrink to 4", "shrink to 3", "watch"]);
}

#[test]
fn one_to_three_is_single_write() {
    assert_eq!(words(&ensemble(1).run_by_an_operator().scale(3)), ["check", "grow to 3", "watch"]);
}

#[test]
fn operator_size_below_three_is_blocked() {
    let object = "ZookeeperCluster orders".to_owned();
    let plan = ensemble(3).run_by_an_operator().scale(1);
    assert_eq!(plan.obstacle(), Some(&GuardFact::OwnerSizes { object, least: 3, most: 7, fits: false }));
}

#[test]
fn orphaned_votes_are_removed_first() {
    // Three members are declared and running, but ZooKeeper still counts five voters.
    let left = || ensemble(5).run_by_an_operator().scaled_beside(3).declaring(3);
    let down = left().scale(3);
    assert_eq!(down.obstacle(), None, "{:?}", down.guards);
    assert_eq!(words(&down), ["check", "take 4+5", "watch"]);
    assert_eq!((down.after.voters.len(), down.after.observers.len()), (3, 0));
    let up = left().scale(5);
    assert_eq!(up.obstacle(), None, "{:?}", up.guards);
    let steps = ["check", "take 4+5", "delete data-orders-3", "delete data-orders-4", "grow to 4", "grow to 5", "watch"];
    assert_eq!(words(&up), steps);
    // Blocked while the operator is still scaling.
    assert!(matches!(left().declaring(5).scale(3).obstacle(), Some(GuardFact::VoterDown { .. } | GuardFact::SizeUnsettled { .. })));
}

#[test]
fn short_grace_period_warns_on_scale_down() {
    let short = |grace| ensemble(5).run_by_an_operator().with_grace(grace).with_clients(7);
    let field = "spec.pod.terminationGracePeriodSeconds".to_owned();
    let fact = GuardFact::StopsTooSoon { object: "ZookeeperCluster orders".into(), field, seconds: 30 };
    assert!(warned(&short(30).scale(3)).contains(&&fact));
    for plan in [short(30).scale(7), short(90).scale(3), short(30).with_clients(0).scale(3)] {
        assert!(!warned(&plan).iter().any(|fact| matches!(fact, GuardFact::StopsTooSoon { .. })), "{:?}", plan.guards);
    }
    let below = ensemble(5).run_by_opensaola().with_grace(30).with_clients(7).scale(3);
    assert!(format!("{:?}", below.guards).contains("GracePeriodTooShort"));
}

#[test]
fn static_server_lists_block_scaling() {
    let stackable = |members| ensemble(members).run_by_stackable();
    let cases = [
        (stackable(1), 3, StaticList::FromOne),
        (stackable(3), 5, StaticList::Differing),
        (stackable(5), 3, StaticList::Differing),
        (stackable(3).never_reading_lists(), 5, StaticList::NotRead),
    ];
    for (example, to, why) in cases {
        let fact = GuardFact::ListsStatic { object: "ZookeeperCluster orders".into(), stateful_set: "orders".into(), why };
        assert_eq!(example.scale(to).obstacle(), Some(&fact));
        assert_eq!(obstacle(&example.situation()), Some(fact), "scaling isn't offered");
    }
    assert_eq!(stackable(3).restart().obstacle(), None);
}

#[test]
fn missing_record_blocks_scaling_but_not_restart() {
    let trouble = OwnerTrouble::RecordMissing { object: "ZookeeperCluster orders".into() };
    let ensemble = ensemble(3).run_by_an_operator().troubled(trouble.clone());
    assert_eq!(ensemble.scale(5).obstacle(), Some(&GuardFact::OwnerTroubled { trouble }));
    assert_eq!(ensemble.restart().obstacle(), None);
}

#[test]
fn running_upgrade_blocks_scaling_and_restart() {
    let trouble = OwnerTrouble::Upgrading { object: "ZookeeperCluster orders".into(), to: None };
    let ensemble = ensemble(3).run_by_an_operator().troubled(trouble.clone());
    assert_eq!(ensemble.restart().obstacle(), Some(&GuardFact::OwnerTroubled { trouble: trouble.clone() }));
    assert_eq!(ensemble.scale(5).obstacle(), Some(&GuardFact::OwnerTroubled { trouble }));
}
