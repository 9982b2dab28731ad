use menagerie_model::{
    actions::repair::RepairFact,
    backups::exact::Application,
    plan::{GuardOutcome, PlanVerdict},
};

use super::*;
use crate::example::{Example, ensemble, step_labels};

const AT: Timestamp = Timestamp::from_ms(1_000);

const fn write(zxid: u64) -> LastWrite {
    LastWrite { zxid: Zxid(zxid), at: Some(AT) }
}

fn with_backup(zxid: u64, contents: Contents) -> RestoreInputs {
    let backup = BackupFacts {
        last: write(zxid),
        bytes: 1_000,
        contents,
        matches_digest: Some(true),
        is_own: true,
    };
    RestoreInputs { backup: Some(backup), ..RestoreInputs::default() }
}

fn restore(example: &Example, inputs: &RestoreInputs) -> Plan {
    plan(&example.context(), &example.status.name, AT, None, true, inputs)
}

fn facts(plan: &Plan, outcome: GuardOutcome) -> Vec<RestoreFact> {
    let guards = plan.guards.iter().filter(|guard| guard.outcome == outcome);
    guards
        .filter_map(|guard| {
            if let GuardFact::Restore(fact) = &guard.fact { Some(fact.clone()) } else { None }
        })
        .collect()
}

/// Three members without a quorum. The pods of 2 and 3 can't be scheduled.
fn without_quorum() -> Example {
    let stop = |member: &mut Member| member.state = MemberState::NotServing;
    let unschedule = |member: &mut Member| member.facts_mut().unwrap().phase = "Pending".into();
    ensemble(3).update_members(|_| true, stop).update_members(|member| member.myid > 1, unschedule)
}

#[test]
fn restore_saves_before_it_switches_and_says_what_is_lost() {
    let contents =
        Contents { applications: [Application::BookKeeper].into(), ..Contents::default() };
    let plan = restore(&ensemble(3), &with_backup(7, contents));
    assert_eq!(
        step_labels(&plan),
        ["verify", "hold", "save", "stage", "switch", "await 3", "compare", "watch"]
    );
    let expected = [
        RestoreFact::WritesUndone { after: AT },
        RestoreFact::Application(Application::BookKeeper),
        RestoreFact::SessionsClosed,
    ];
    assert_eq!(
        (plan.verdict, facts(&plan, GuardOutcome::Warns)),
        (PlanVerdict::Warned, expected.into())
    );
}

#[test]
fn undone_metadata_and_a_doubtful_backup_are_losses() {
    let kafka = RestoreFact::Application(Application::Kafka);
    for (is_own, matches_digest, expected) in [
        (true, Some(true), Some(kafka)),
        (false, Some(true), None),
        (false, Some(false), Some(RestoreFact::DigestDiffers)),
    ] {
        let mut inputs = with_backup(
            7,
            Contents { applications: [Application::Kafka].into(), ..Contents::default() },
        );
        inputs.backup =
            inputs.backup.map(|backup| BackupFacts { is_own, matches_digest, ..backup });
        let losses: Vec<GuardFact> = restore(&ensemble(3), &inputs).losses().cloned().collect();
        assert_eq!(losses, Vec::from_iter(expected.map(GuardFact::Restore)));
    }
}

#[test]
fn restore_warns_of_ttl_znodes_and_of_what_the_logs_show() {
    let contents = Contents { has_ttl: true, ttl_znodes: 12, ..Contents::default() };
    let inputs = RestoreInputs {
        log_warnings: vec![RestoreFact::ClockWentBack],
        ..with_backup(7, contents)
    };
    let warnings = facts(&restore(&ensemble(3), &inputs), GuardOutcome::Warns);
    assert!(
        warnings.contains(&RestoreFact::TtlZnodes { count: 12 })
            && warnings.contains(&RestoreFact::ClockWentBack),
        "{warnings:?}"
    );
}

#[test]
fn recovery_promises_the_writes_of_a_diverged_member_only_if_no_other_has_data() {
    let stop = |member: &mut Member| member.state = MemberState::NotServing;
    let example = ensemble(3)
        .update_members(|_| true, stop)
        .with_finding(Finding::MemberDiverged { myid: 1 });
    for (second, expected) in [(VolumeContent::Data(write(8)), 8), (VolumeContent::Empty, 9)] {
        let volumes =
            vec![(1, VolumeContent::Data(write(9))), (2, second), (3, VolumeContent::Empty)];
        let plan = plan_recovery(
            &example.context(),
            &[],
            true,
            &RestoreInputs { volumes, ..RestoreInputs::default() },
        );
        assert_eq!(promised_write(&plan), Some(write(expected)));
        assert!(
            facts(&plan, GuardOutcome::Warns)
                .contains(&RestoreFact::MembersDiffer { members: vec![1] })
        );
    }
}

#[test]
fn restore_to_a_zxid_names_its_last_write() {
    let example = ensemble(3);
    let plan = plan(
        &example.context(),
        &example.status.name,
        AT,
        Some(Zxid(7)),
        true,
        &with_backup(7, Contents::default()),
    );
    assert!(facts(&plan, GuardOutcome::Warns).contains(&RestoreFact::StopsAt { last: write(7) }));
}

#[test]
fn restore_cannot_pause_while_members_are_held() {
    let plan = restore(&ensemble(3), &with_backup(7, Contents::default()));
    assert_eq!(
        (0..5).map(|step| plan.can_pause_after(step)).collect::<Vec<_>>(),
        [true, false, false, false, true]
    );
}

#[test]
fn data_needs_the_settings_that_it_was_written_with() {
    let needs = |key, value: &str| Some(RestoreFact::NeedsSetting { key, value: value.into() });
    for (has_ttl, max_buffer, setting, expected) in [
        (true, 0, None, needs(SettingKey::ExtendedTypes, "true")),
        (true, 0, Some((SettingKey::ExtendedTypes, "true")), None),
        (false, 1_048_575, None, None),
        (false, 3_000_000, None, needs(SettingKey::MaxBuffer, "3145728")),
        (false, 3_000_000, Some((SettingKey::MaxBuffer, "0x9fffff")), None),
    ] {
        let settings = setting.into_iter().map(|(key, value)| (key, value.to_owned())).collect();
        assert_eq!(
            check_settings(&Contents { has_ttl, max_buffer, ..Contents::default() }, &settings),
            expected
        );
    }
}

#[test]
fn missing_exec_permission_names_its_own_role() {
    let plan = restore(&ensemble(3).without_permission(EXEC), &with_backup(7, Contents::default()));
    assert_eq!(plan.blocker(), Some(&GuardFact::Restore(RestoreFact::NeedsExec)));
}

#[test]
fn recovery_is_refused_while_a_member_serves() {
    let plan =
        plan_recovery(&ensemble(3).context(), &[], true, &with_backup(7, Contents::default()));
    assert_eq!(
        (facts(&plan, GuardOutcome::Blocks), plan.steps.len()),
        (vec![RestoreFact::HasQuorum], 0)
    );
}

#[test]
fn recovery_gives_up_exactly_the_members_that_cannot_run() {
    let example = without_quorum();
    let pod = |myid: usize| example.status.members[myid - 1].pod.clone();
    for (lost, expected) in [
        (&[2][..], vec![RestoreFact::MemberUnavailable { myid: 3, pod: pod(3) }]),
        (&[1, 2, 3], vec![RestoreFact::MemberNotLost { pod: pod(1) }]),
        (&[3, 2], vec![]),
    ] {
        let plan =
            plan_recovery(&example.context(), lost, true, &with_backup(7, Contents::default()));
        assert_eq!(facts(&plan, GuardOutcome::Blocks), expected, "{lost:?}");
    }
}

#[test]
fn recovery_names_the_most_recent_copy() {
    let may_be_lost = |zxid| RestoreFact::WritesMayBeLost { after: write(zxid) };
    for (volume, backup, expected) in [
        (VolumeContent::Data(write(9)), Some(7), may_be_lost(9)),
        (VolumeContent::Data(write(5)), Some(7), may_be_lost(7)),
        (VolumeContent::Empty, Some(7), may_be_lost(7)),
        (VolumeContent::Empty, None, RestoreFact::NothingLeft),
    ] {
        let inputs = backup.map(|zxid| with_backup(zxid, Contents::default())).unwrap_or_default();
        let plan = plan_recovery(
            &without_quorum().context(),
            &[2, 3],
            true,
            &RestoreInputs { volumes: vec![(1, volume)], ..inputs },
        );
        assert_eq!(plan.guards[0].fact, GuardFact::Restore(expected));
    }
}

#[test]
fn recovery_is_refused_while_running_members_cannot_be_polled() {
    let example =
        ensemble(3).update_members(|_| true, |member| member.state = MemberState::Unknown);
    assert_eq!(
        plan_recovery(&example.context(), &[], true, &with_backup(7, Contents::default()))
            .blocker(),
        Some(&GuardFact::StateUnknown)
    );
}

#[test]
fn other_ensemble_gets_a_warning_once_it_has_data() {
    let mut inputs = with_backup(7, Contents::default());
    inputs.backup.as_mut().unwrap().is_own = false;
    for (znodes, expected) in [(Some(5), false), (Some(500), true), (None, true)] {
        let mut example = ensemble(3);
        example.status.znodes = znodes;
        let replaced = RestoreFact::DataReplaced { source: example.status.name.clone() };
        assert_eq!(
            facts(&restore(&example, &inputs), GuardOutcome::Warns).contains(&replaced),
            expected,
            "{znodes:?}"
        );
    }
}

#[test]
fn unverified_template_blocks_only_while_there_is_a_quorum() {
    let restarted_by_hand = |example: Example| {
        example
            .on_delete()
            .with_revision("old")
            .with_recorded_revision("old")
            .with_newest_revision("new")
    };
    let inputs = with_backup(7, Contents::default());
    assert!(matches!(
        restore(&restarted_by_hand(ensemble(3)), &inputs).blocker(),
        Some(GuardFact::Repair(RepairFact::Unverified { .. }))
    ));
    assert_eq!(
        plan_recovery(&restarted_by_hand(without_quorum()).context(), &[2, 3], true, &inputs)
            .blocker(),
        None
    );
}
