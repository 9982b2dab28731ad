mod by_owner;
mod observers;
mod recovery;

use menagerie_model::{
    MyId,
    actions::{
        restart::RestartFact,
        size::{SIZES, ScaleFact, SizeError},
    },
    plan::{GuardFact, GuardOutcome, Plan, PlanVerdict, Step},
};

use crate::example::{Example, ensemble, step_labels};

fn warnings(plan: &Plan) -> Vec<&GuardFact> {
    plan.guards.iter().filter(|g| g.outcome == GuardOutcome::Warns).map(|g| &g.fact).collect()
}

#[test]
fn scale_up_promotes_all_in_one_reconfig() {
    let plan = ensemble(3).scale(5);
    assert_eq!(step_labels(&plan), ["check", "start 4", "start 5", "give 4+5", "watch"]);
    assert_eq!(warnings(&plan), [&GuardFact::Scale(ScaleFact::TemporarilyEven { voters: 0 }); 0]);
    assert_eq!(plan.after.quorum().fault_tolerance(), Some(2));
    assert_eq!(
        step_labels(&ensemble(1).scale(3)),
        ["check", "start 2", "start 3", "give 2+3", "watch"]
    );
    assert_eq!(
        step_labels(&ensemble(1).scale(5)),
        ["check", "start 2", "start 3", "start 4", "start 5", "give 2+3+4+5", "watch"]
    );
}

#[test]
fn scale_down_removes_votes_then_pods_then_volumes() {
    let steps = [
        "check",
        "take 5+4",
        "stop 5",
        "delete data-orders-4",
        "stop 4",
        "delete data-orders-3",
        "watch",
    ];
    assert_eq!(step_labels(&ensemble(5).scale(3)), steps);
    let plan = ensemble(3).scale(1);
    let steps = [
        "check",
        "take 3+2",
        "stop 3",
        "delete data-orders-2",
        "stop 2",
        "delete data-orders-1",
        "watch",
    ];
    assert_eq!(step_labels(&plan), steps);
    let claims = vec!["data-orders-2".into(), "data-orders-1".into()];
    assert_eq!(
        warnings(&plan),
        [
            &GuardFact::Scale(ScaleFact::RedundancyFalls { from: 1, to: 0 }),
            &GuardFact::Scale(ScaleFact::MemberVolumesDeleted { claims })
        ]
    );
}

#[test]
fn removing_leader_warns_of_handover() {
    let plan = ensemble(5).led_by(4).scale(3);
    assert_eq!(step_labels(&plan)[1], "take 5+4 with the leader");
    assert!(
        warnings(&plan).contains(&&GuardFact::Restart(RestartFact::WritesPause { seconds: 1 }))
    );
}

#[test]
fn only_reused_stale_volumes_are_deleted() {
    let plan = ensemble(3).spare_claim("data-orders-3").spare_claim("data-orders-6").scale(5);
    assert_eq!(step_labels(&plan)[..3], ["check", "delete data-orders-3", "start 4"]);
    assert!(warnings(&plan).contains(&&GuardFact::Scale(ScaleFact::StaleVolumes {
        claims: vec!["data-orders-3".into()]
    })));
}

#[test]
fn interrupted_scaling_is_resumed() {
    // Member 4 runs and follows, but has no vote yet.
    let joined = ensemble(4).observer(4);
    assert_eq!(step_labels(&joined.scale(5)), ["check", "start 4", "start 5", "give 4+5", "watch"]);
    assert_eq!(step_labels(&joined.scale(3)), ["check", "stop 4", "delete data-orders-3", "watch"]);
    assert!(
        joined.scale(5).writes.iter().all(|write| !write
            .lines
            .iter()
            .any(|line| format!("{line:?}").contains("replicas: 3")))
    );
    // Only earlier releases leave two or four voters.
    assert_eq!(
        step_labels(&ensemble(4).scale(3)),
        ["check", "take 4", "stop 4", "delete data-orders-3", "watch"]
    );
    assert_eq!(step_labels(&ensemble(2).scale(3)), ["check", "start 3", "give 3", "watch"]);
}

#[test]
fn invalid_size_is_blocked() {
    let cases = [
        (0, SizeError::TooFew),
        (2, SizeError::Even),
        (4, SizeError::Even),
        (11, SizeError::TooMany),
        (3, SizeError::Same),
    ];
    for (to, error) in cases {
        let plan = ensemble(3).scale(to);
        assert_eq!(
            plan.blocker(),
            Some(&GuardFact::Scale(ScaleFact::TargetSize { to, error: Some(error) }))
        );
        assert!(plan.steps.is_empty());
    }
}

#[test]
fn each_blocker_is_reported() {
    let cases: [(Example, GuardFact); 4] = [
        (
            ensemble(3).third_party(),
            GuardFact::Scale(ScaleFact::ServerListFormat { understood: false }),
        ),
        (
            ensemble(3).without_super_user(),
            GuardFact::Scale(ScaleFact::ReconfigPossible { possible: false }),
        ),
        (ensemble(3).unreachable(2), GuardFact::StateUnknown),
        (
            ensemble(3).owned_by("ZookeeperCluster"),
            GuardFact::ManagedByOther { kind: "ZookeeperCluster".into(), name: "x".into() },
        ),
    ];
    for (example, fact) in cases {
        assert_eq!(example.scale(5).blocker(), Some(&fact));
        assert_eq!(crate::scale::blocker(&example.context()), Some(fact));
    }
    assert_eq!(
        ensemble(1).standalone().scale(3).blocker(),
        Some(&GuardFact::Scale(ScaleFact::ReconfigPossible { possible: false }))
    );
    assert_eq!(crate::scale::blocker(&ensemble(3).context()), None);
}

/// Returns every pair of sizes under every leader, with and without a leftover member that has no
/// vote.
fn transitions() -> Vec<(Example, u16)> {
    let mut all = Vec::new();
    for voters in 1..=9 as MyId {
        for leader in 1..=voters {
            for to in SIZES {
                all.push((ensemble(voters).led_by(leader), to));
                if voters > 1 && leader != voters {
                    all.push((ensemble(voters).led_by(leader).observer(voters), to));
                }
            }
        }
    }
    all
}

#[test]
fn steps_keep_quorum_and_skip_intermediate_sizes() {
    let mut checked = 0;
    for (example, to) in transitions() {
        let plan = example.scale(to);
        if plan.verdict == PlanVerdict::Blocked {
            assert_eq!(
                plan.blocker(),
                Some(&GuardFact::Scale(ScaleFact::TargetSize { to, error: Some(SizeError::Same) }))
            );
            continue;
        }
        checked += 1;
        let from = plan.now.voters.len();
        let mut changes = 0;
        for (index, planned) in plan.steps.iter().enumerate() {
            let voters = planned.during.voters.len();
            assert!(
                planned.during.quorum().has_majority(),
                "{:?} leaves {:?}",
                planned.step,
                planned.during
            );
            assert!(
                voters == from || voters == usize::from(to),
                "{voters} voters between {from} and {to}, in {:?}",
                planned.step
            );
            assert!(
                from == 2 || plan.can_pause_after(index),
                "can't pause after {:?}",
                planned.step
            );
            changes += usize::from(planned.step.vote_change().is_some());
        }
        assert!(changes <= 1, "{changes} reconfigs from {from} to {to}");
        assert_eq!(plan.after.voters.len(), usize::from(to));
        assert_eq!(plan.after.observers.len(), 0);
        assert_eq!(
            plan.after
                .voters
                .iter()
                .filter(|state| **state == menagerie_model::VoterState::Leader)
                .count(),
            1
        );
    }
    assert!(checked > 300, "{checked} plans were checked");
}

#[test]
fn only_valid_scale_down_needs_typed_name() {
    let now = ensemble(5).status.quorum_bar;
    assert_eq!(
        [0, 1, 2, 3, 5, 7].map(|to| menagerie_model::actions::size::needs_typed_name(&now, to)),
        [false, true, false, true, false, false]
    );
}

#[test]
fn scaling_follows_ids_that_start_elsewhere() {
    let renumbered = |voters, first: MyId| {
        let mut example = ensemble(voters);
        example.status.members.iter_mut().for_each(|member| member.myid = member.myid - 1 + first);
        example
    };
    for first in [0, 11] {
        let has = |plan: &Plan, step: Step| plan.steps.iter().any(|planned| planned.step == step);
        let grow = renumbered(3, first).scale(5);
        assert!(has(&grow, Step::StartMember { myid: first + 3, pod: "orders-3".into() }));
        assert!(has(&grow, Step::GiveVote { myid: first + 3, others: vec![first + 4] }));
        let shrink = renumbered(5, first).scale(3);
        assert!(has(
            &shrink,
            Step::TakeVote { myid: first + 4, leads: false, others: vec![first + 3] }
        ));
        assert!(has(&shrink, Step::DeleteVolume { claim: "data-orders-3".into() }));
        assert!(!has(&shrink, Step::DeleteVolume { claim: "data-orders-2".into() }));
        assert!(renumbered(3, first).scale(3).blocker().is_some());
    }
}
