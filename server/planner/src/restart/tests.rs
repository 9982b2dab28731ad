use menagerie_model::{
    MyId, OperationId, Permission, VoterState, Votes,
    actions::restart::{RestartBy, RestartFact},
    ensemble::finding::{DownCause, Finding},
    operations::{StepRecord, StepState, move_leader_last},
    plan::{Guard, GuardFact, GuardOutcome, Plan, PlanVerdict, Step},
};

use crate::example::{Example, ensemble, step_labels};

fn blocked_by(plan: &Plan) -> &GuardFact {
    assert_eq!(plan.verdict, PlanVerdict::Blocked);
    plan.blocker().unwrap()
}

#[test]
fn leader_restarts_last() {
    assert_eq!(
        step_labels(&ensemble(3).led_by(2).restart()),
        ["check", "restart 1", "restart 3", "restart 2 leader", "watch"]
    );
}

#[test]
fn non_serving_members_and_observers_go_first() {
    let plan = ensemble(5).led_by(1).observer(5).not_serving(4).restart();
    assert_eq!(
        step_labels(&plan),
        ["check", "restart 4", "restart 5", "restart 2", "restart 3", "restart 1 leader", "watch"]
    );
    assert_eq!(plan.verdict, PlanVerdict::Warned);
    assert!(
        plan.guards.iter().any(|g| matches!(g.fact, GuardFact::VoterRestartsFirst { myid: 4 }))
    );
    assert_eq!(super::first_member(&plan), Some(4));
}

#[test]
fn down_voter_blocks() {
    let plan = ensemble(5).down(4).restart();
    assert!(matches!(blocked_by(&plan), GuardFact::VoterDown { myid: 4, cause: Some(_) }));
}

#[test]
fn two_non_serving_voters_block() {
    let plan = ensemble(5).not_serving(4).not_serving(5).restart();
    assert_eq!(plan.guards.iter().filter(|g| g.outcome == GuardOutcome::Blocks).count(), 2);
}

#[test]
fn each_blocker_is_reported() {
    let rollout = Finding::RolloutRunning { updated: 1, replicas: 3 };
    let differs = Finding::MemberDiverged { myid: 2 };
    let two_leaders = Finding::TwoLeaders { members: vec![1, 2] };
    let missing = Permission::new("delete", "", "pods");
    let forbidden = GuardFact::MissingPermissions {
        cluster: "alpha".into(),
        namespace: "prod".into(),
        missing: vec![missing.clone()],
    };
    let cases: [(Example, GuardFact); 8] = [
        (
            ensemble(3).owned_by("Kafka"),
            GuardFact::ManagedByOther { kind: "Kafka".into(), name: "x".into() },
        ),
        (ensemble(3).unreachable(3), GuardFact::StateUnknown),
        (ensemble(3).led_by(9), GuardFact::OneLeader { leader: None }),
        (ensemble(3).with_finding(two_leaders), GuardFact::OneLeader { leader: None }),
        (ensemble(3).with_finding(differs), GuardFact::DataDiffers { myid: 2 }),
        (ensemble(3).with_finding(rollout), GuardFact::NoRollout { running: true }),
        (ensemble(3).without_permission(missing), forbidden),
        (
            ensemble(3).busy(),
            GuardFact::NoOtherOperation { running: Some(OperationId("op".into())) },
        ),
    ];
    for (example, fact) in cases {
        assert_eq!(*blocked_by(&example.restart()), fact);
    }
}

#[test]
fn healthy_ensemble_only_warns_of_election() {
    let plan = ensemble(3).restart();
    assert_eq!(plan.verdict, PlanVerdict::Warned);
    let warnings: Vec<_> =
        plan.guards.iter().filter(|g| g.outcome == GuardOutcome::Warns).map(|g| &g.fact).collect();
    assert_eq!(warnings, [&GuardFact::Restart(RestartFact::WritesPause { seconds: 2 })]);
}

#[test]
fn single_member_restart_warns_of_outage() {
    let plan = ensemble(1).restart();
    assert_eq!(step_labels(&plan), ["check", "restart 1 leader", "watch"]);
    assert!(
        plan.guards.iter().any(|g| g.fact == GuardFact::Restart(RestartFact::SingleMemberOutage))
    );
    assert_eq!(plan.steps[1].during.voters, [VoterState::Syncing]);
    assert_eq!(plan.after.voters, [VoterState::Leader]);
}

#[test]
fn on_delete_strategy_neither_warns_nor_blocks() {
    let foreign = ensemble(3)
        .third_party()
        .on_delete()
        .with_finding(Finding::RestartNeeded { waiting: 3 })
        .restart();
    assert_eq!(foreign.blocker(), None);
    let outcome = |plan: &Plan| {
        plan.guards
            .iter()
            .find(|g| matches!(g.fact, GuardFact::Restart(RestartFact::UpdateStrategy { .. })))
            .map(|g| g.outcome)
    };
    assert_eq!(outcome(&foreign), Some(GuardOutcome::Passes));
    assert_eq!(
        outcome(&ensemble(3).on_delete().restart()),
        None,
        "expected on Menagerie's own StatefulSets"
    );
}

/// Returns every ensemble of three to seven voters, with every leader and with at most one member
/// in each abnormal state.
fn initial_states() -> Vec<Example> {
    let faults: [fn(Example, MyId) -> Example; 5] = [
        |e, _| e,
        |e, m| e.down(m),
        |e, m| e.not_serving(m),
        |e, m| e.unreachable(m),
        |e, m| e.observer(m),
    ];
    let mut all = Vec::new();
    for voters in 3..=7 {
        for leader in 1..=voters {
            for member in 1..=voters {
                all.extend(
                    faults.iter().map(|fault| fault(ensemble(voters).led_by(leader), member)),
                );
            }
        }
    }
    all
}

#[test]
fn allowed_plans_keep_quorum_at_every_step() {
    let mut checked = 0;
    for example in initial_states() {
        let plan = example.restart();
        // Two voters are both needed. That plan warns of it and is tested separately.
        if plan.verdict == PlanVerdict::Blocked || plan.now.voters.len() < 3 {
            continue;
        }
        checked += 1;
        for planned in &plan.steps {
            assert!(
                planned.during.quorum().has_majority(),
                "{:?} of {:?} during {:?}",
                planned.step,
                plan.now,
                planned.during
            );
        }
        let restarted =
            step_labels(&plan).iter().filter(|text| text.starts_with("restart")).count();
        assert_eq!(restarted, example.status.members.len(), "every member restarts exactly once");
        let leader_at =
            step_labels(&plan).iter().position(|text| text.ends_with("leader")).unwrap();
        assert_eq!(leader_at, plan.steps.len() - 2, "the leader is the last to restart");
    }
    assert!(checked > 200, "{checked} plans were checked");
}

#[test]
fn two_voters_warn_of_quorum_loss() {
    let plan = ensemble(2).restart();
    assert!(!plan.steps[1].during.quorum().has_majority());
    assert!(plan.guards.contains(&Guard::warns(RestartFact::QuorumStops {
        pods: vec!["orders-0".into(), "orders-1".into()]
    })));
}

/// Returns one group in which voter 1 has five of seven votes.
fn dominant_voter_weights() -> Votes {
    Votes::weighted(vec![vec![(1, 5), (2, 1), (3, 1)]])
}

#[test]
fn decisive_weight_warns_of_quorum_loss() {
    let plan = ensemble(3).led_by(3).with_weights(dominant_voter_weights()).restart();
    let stops = GuardFact::Restart(RestartFact::QuorumStops { pods: vec!["orders-0".into()] });
    let warnings: Vec<_> =
        plan.guards.iter().filter(|g| g.outcome == GuardOutcome::Warns).map(|g| &g.fact).collect();
    assert_eq!(warnings, [&stops], "an outage must not be reported as a short pause");
    assert_eq!(step_labels(&plan)[1..4], ["restart 1", "restart 2", "restart 3 leader"]);
    assert_eq!(
        [1, 2, 3].map(|step| plan.steps[step].during.fault_tolerance()),
        [None, Some(0), Some(0)]
    );
    assert!(
        plan.expects_outage_for(&ensemble(3).status.members[0])
            && !plan.expects_outage_for(&ensemble(3).status.members[1])
    );
    let by_owner = ensemble(3).with_weights(dominant_voter_weights()).restart_by(RestartBy::Owner);
    assert!(by_owner.guards.contains(&Guard::warns(stops)), "{:?}", by_owner.guards);
}

#[test]
fn redundant_groups_restart_normally() {
    let groups = Votes::weighted(vec![vec![(1, 1)], vec![(2, 1)], vec![(3, 1), (4, 1), (5, 1)]]);
    let plan = ensemble(5).with_weights(groups.clone()).restart();
    assert!(plan.guards.contains(&Guard::warns(RestartFact::WritesPause { seconds: 2 })));
    assert!(plan.steps.iter().all(|planned| planned.during.has_quorum()));
    assert!(
        ensemble(5).with_weights(groups).down(1).status.is_critical(2),
        "voter 2 is needed while voter 1 is down"
    );
}

#[test]
fn terminating_voter_counts_as_down() {
    let plan = ensemble(3).terminating(3).restart();
    assert_eq!(
        *blocked_by(&plan),
        GuardFact::VoterDown { myid: 3, cause: Some(DownCause::Terminating) }
    );
    assert!(ensemble(3).terminating(3).status.is_critical(1), "both remaining voters are needed");
}

#[test]
fn fingerprint_ignores_only_volatile_fields() {
    let fingerprint =
        |example: &Example| serde_json::to_string(&example.restart().fingerprint_input()).unwrap();
    let base = fingerprint(&ensemble(3));
    let mut new_counters = ensemble(3);
    new_counters.status.resource_version = "8".into();
    new_counters.status.clients = Some(99);
    assert_eq!(fingerprint(&new_counters), base);

    let mut new_pod = ensemble(3);
    new_pod.status.members[1].facts_mut().unwrap().uid = "other".into();
    let mut new_object = ensemble(3);
    new_object.status.uid = "other".into();
    for changed in [new_pod, new_object, ensemble(3).led_by(2), ensemble(3).down(3)] {
        assert_ne!(fingerprint(&changed), base);
    }
}

fn records(plan: &Plan) -> Vec<StepRecord> {
    let record = |step: &Step| StepRecord {
        step: step.clone(),
        state: StepState::Waiting,
        started_at: None,
        ended_at: None,
        checks: vec![],
        watermark: None,
        created_uid: None,
        count: None,
        stall: None,
    };
    plan.steps.iter().map(|planned| record(&planned.step)).collect()
}

fn restarts(steps: &[StepRecord]) -> Vec<(MyId, bool)> {
    let as_restart = |record: &StepRecord| match record.step {
        Step::RestartMember { myid, leads, .. } => Some((myid, leads)),
        _ => None,
    };
    steps.iter().filter_map(as_restart).collect()
}

#[test]
fn new_leader_is_moved_last() {
    let mut steps = records(&ensemble(5).led_by(1).restart());
    move_leader_last(&mut steps[1..], 3);
    assert_eq!(restarts(&steps), [(2, false), (4, false), (5, false), (1, false), (3, true)]);
    assert!(matches!(steps[6].step, Step::Watch { .. }), "the watch stays the last step");
}

#[test]
fn leader_change_does_not_reorder_started_steps() {
    let mut steps = records(&ensemble(3).led_by(1).restart());
    steps[1].state = StepState::Done;
    steps[2].state = StepState::Running;
    move_leader_last(&mut steps[1..], 3);
    assert_eq!(restarts(&steps), [(2, false), (3, false), (1, false)]);
}

#[test]
fn release_that_loses_writes_warns() {
    let with_version = |members, version: &str| {
        let mut example = ensemble(members);
        example.status.version = Some(version.into());
        example
    };
    let warns = |plan: &Plan, version: &str| {
        plan.guards.contains(&Guard::warns(GuardFact::ReleaseFlawed { version: version.into() }))
    };
    assert!(warns(&with_version(3, "3.7.2").restart(), "3.7.2"));
    assert!(warns(&with_version(3, "3.7.2").scale(1), "3.7.2"));
    assert!(!warns(&with_version(1, "3.7.2").restart(), "3.7.2"), "a single member never syncs");
    assert!(!warns(&with_version(3, "3.6.3").restart(), "3.6.3"), "its known issue is unrelated");
}

#[test]
fn persistent_fault_warns_and_remains() {
    let mut example = ensemble(3).not_serving(3);
    let fault = menagerie_model::ServerFault::DiskFull { volumes: vec![] };
    example.status.findings.insert(0, Finding::Faulty { members: vec![3], fault: fault.clone() });
    let plan = example.restart();
    assert!(
        plan.guards
            .contains(&Guard::warns(GuardFact::FaultOutlivesRestart { members: vec![3], fault }))
    );
    assert_eq!(plan.after, plan.now);
    assert_eq!(plan.steps.last().unwrap().during, plan.after);
    assert!(
        plan.steps.iter().all(|planned| planned.during.quorum().serving == 2),
        "{:?}",
        plan.steps
    );
}

#[test]
fn estimate_includes_pravega_start_and_stop_hook() {
    let first_member_s = |plan: Plan| plan.steps[1].estimate_s;
    assert_eq!(first_member_s(ensemble(3).with_clients(5).restart()), 18);
    assert_eq!(first_member_s(ensemble(3).run_by_pravega().restart()), 40);
    assert_eq!(first_member_s(ensemble(3).run_by_pravega().with_clients(5).restart()), 70);
}

#[test]
fn member_broken_by_a_deployment_restarts_first() {
    let broken = || {
        ensemble(3)
            .with_revision("a")
            .failing_on_revision(2, "b")
            .with_newest_revision("a")
            .on_delete()
    };
    let plan = broken().deployed_by_helm().restart();
    assert_eq!((plan.blocker(), super::first_member(&plan)), (None, Some(2)));
    assert!(broken().restart().blocker().is_some(), "an own ensemble is repaired instead");
}
