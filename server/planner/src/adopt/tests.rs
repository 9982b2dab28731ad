use super::*;
use crate::example::{Example, ensemble, step_labels};

fn original(voters: u16) -> Example {
    ensemble(voters).third_party().with_revision("old").with_newest_revision("old")
}

/// Returns three members, of which `converted` have the newest template.
fn halfway(stage: AdoptionStage, converted: &[u16]) -> Example {
    let convert = |member: &mut Member| member.facts_mut().unwrap().revision = Some("new".into());
    let example = original(3).on_delete().with_newest_revision("new").adopting(stage, "old");
    example.update_members(|member| converted.contains(&member.myid), convert)
}

fn inputs() -> AdoptionInputs {
    AdoptionInputs {
        conversion: Some(PlannedConversion::default()),
        has_second_round: true,
        can_back_up: true,
        ..Default::default()
    }
}

/// Returns the steps, with each restart as its member's ID.
fn steps(plan: &Plan) -> String {
    assert_eq!(plan.blocker(), None);
    let label = |(planned, label): (&menagerie_model::plan::PlannedStep, String)| match planned.step
    {
        Step::RestartMember { myid, .. } => myid.to_string(),
        Step::ReplacePods { ref pods } => format!("delete:{}", pods.len()),
        Step::AwaitServing { .. } => "await".into(),
        _ => label,
    };
    plan.steps.iter().zip(step_labels(plan)).map(label).collect::<Vec<_>>().join(" ")
}

#[test]
fn adoption_backs_up_and_restarts_twice_with_the_leader_last() {
    let plan = plan(&original(3).context(), &inputs());
    assert_eq!(steps(&plan), "check back_up begin 2 3 1 commit 2 3 1 finish watch");
    assert!(plan.steps.iter().all(|planned| planned.during.quorum().has_majority()));
}

#[test]
fn single_member_pauses_once_and_is_warned() {
    let plan = plan(
        &original(1).context(),
        &AdoptionInputs { has_second_round: false, can_back_up: false, ..inputs() },
    );
    assert_eq!(steps(&plan), "check begin 1 commit finish watch");
    for fact in [AdoptionFact::Pause { seconds: 16 }, AdoptionFact::NoBackup] {
        assert!(plan.guards.contains(&Guard::warns(fact)));
    }
}

#[test]
fn interrupted_adoption_restarts_only_what_is_left() {
    let resume = |stage| {
        steps(&plan(
            &halfway(stage, &[2]).context(),
            &AdoptionInputs { conversion: None, ..inputs() },
        ))
    };
    assert_eq!(resume(AdoptionStage::Begun), "check 3 1 commit 2 3 1 finish watch");
    assert_eq!(resume(AdoptionStage::Committed), "check commit 3 1 finish watch");
}

#[test]
fn adoption_is_blocked() {
    let cases = [
        (ensemble(3), AdoptionFact::NotAdoptable),
        (ensemble(3).run_by_pravega(), AdoptionFact::NotAdoptable),
        (original(3).in_stateful_sets(3), AdoptionFact::NotAdoptable),
        (
            original(3).on_delete().with_newest_revision("next"),
            Refusal::OutdatedPods.of("orders-0"),
        ),
    ];
    for (example, fact) in cases {
        assert_eq!(blocker(&example.context()), Some(GuardFact::Adoption(fact)));
    }
    assert!(matches!(
        blocker(&original(3).down(2).context()),
        Some(GuardFact::VoterDown { myid: 2, .. })
    ));
}

#[test]
fn undo_deletes_stuck_pods_before_it_restarts_others() {
    let undo = |example: Example| steps(&plan_undo(&example.context(), &AdoptionInputs::default()));
    let begun = || halfway(AdoptionStage::Begun, &[2, 3]);
    assert_eq!(undo(begun()), "restore_template 2 3 clean_up");
    assert_eq!(undo(begun().down(3)), "restore_template delete:1 await 2 clean_up");
    assert_eq!(
        undo(begun().down(2).down(3).not_serving(1).led_by(0)),
        "restore_template delete:2 await clean_up"
    );
}

#[test]
fn undo_ends_with_the_commit() {
    assert_eq!(
        undo_blocker(&halfway(AdoptionStage::Committed, &[]).context()),
        Some(GuardFact::Adoption(AdoptionFact::NoWayBack))
    );
}

#[test]
fn undo_keeps_moved_logs_that_no_quorum_has() {
    let adoption = menagerie_model::actions::adoption::Adoption {
        stage: AdoptionStage::Begun,
        original_revision: "old".into(),
        moves_log: true,
    };
    let blocker = |example: Example| {
        undo_blocker(&PlanContext { adoption: Some(&adoption), ..example.context() })
    };
    let one_down = || halfway(AdoptionStage::Begun, &[2, 3]).down(2);
    assert_eq!(blocker(one_down()), None);
    assert!(matches!(
        blocker(one_down().down(3).not_serving(1).led_by(0)),
        Some(GuardFact::DataAtRisk(_))
    ));
}

#[test]
fn failed_undo_can_go_forward_again() {
    let example = halfway(AdoptionStage::Undoing, &[2]).with_newest_revision("old").down(3);
    let plan = plan(
        &example.context(),
        &AdoptionInputs { conversion: None, is_reverted: true, ..inputs() },
    );
    assert_eq!(steps(&plan), "check reapply 3 2 1 commit 3 2 1 finish watch");
}
