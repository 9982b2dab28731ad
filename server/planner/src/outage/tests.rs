use menagerie_model::{
    actions::{
        pod_template::{PodChange, PodKey},
        settings::{SettingChange, SettingKey},
        stop::StopFact,
    },
    ensemble::{finding::Finding, storage::StorageLocation},
};

use super::*;
use crate::example::{Example, ensemble};

fn without_quorum(for_ms: i64) -> Example {
    let mut example = ensemble(3).not_serving(1).down(2).down(3);
    example.status.health = Health::NoQuorum;
    example.status.since = example.status.since.plus_ms(-for_ms);
    example
}

fn more_heap(example: &Example) -> Plan {
    let change =
        PodChange { key: PodKey::HeapMb, before: Some("128".into()), after: Some("512".into()) };
    plan(&example.context(), example.pod_template(&[change]), None)
}

fn setting() -> SettingChange {
    SettingChange {
        key: SettingKey::InitLimit,
        before: Some("10".into()),
        after: Some("30".into()),
    }
}

fn steps(plan: &Plan) -> Vec<&Step> {
    plan.steps.iter().map(|planned| &planned.step).collect()
}

#[test]
fn member_with_the_fault_tries_the_change_before_the_others() {
    let example = without_quorum(0)
        .with_finding(Finding::Faulty { members: vec![3], fault: ServerFault::HeapExhausted });
    let plan = more_heap(&example);
    assert_eq!(plan.blocker(), None);
    let [
        Step::Recheck,
        Step::WritePodTemplate { .. },
        Step::TryChange { myid: 3, .. },
        Step::ReplacePods { pods },
        ..,
    ] = steps(&plan)[..]
    else {
        panic!("{plan:?}")
    };
    assert_eq!(
        pods.iter().map(|planned| planned.pod.as_str()).collect::<Vec<_>>(),
        ["orders-0", "orders-1"]
    );
}

#[test]
fn settings_are_written_by_the_step_that_tries_them() {
    let example = without_quorum(60_000);
    let plan = plan(&example.context(), example.configure(&[setting()], false), None);
    assert!(
        matches!(
            steps(&plan)[..],
            [Step::Recheck, Step::TrySettings { .. }, Step::ReplacePods { .. }, ..]
        ),
        "{plan:?}"
    );
    assert_eq!((plan.blocker(), plan.writes[0].step), (None, 1));
}

#[test]
fn election_is_no_outage() {
    assert!(more_heap(&without_quorum(5_000)).blocker().is_some());
    assert_eq!(more_heap(&without_quorum(60_000)).blocker(), None);
}

#[test]
fn ensembles_of_others_and_data_in_pods_stay_blocked() {
    let outage = || without_quorum(60_000);
    for example in [
        outage().third_party(),
        outage().run_by_pravega(),
        outage().with_storage(1, &StorageLocation::Pod),
        outage().busy(),
    ] {
        assert!(more_heap(&example).blocker().is_some(), "{:?}", example.status);
    }
}

#[test]
fn stopped_ensemble_tries_the_change_on_its_first_member() {
    let example = ensemble(3).stopped(true);
    let changed = plan(&example.context(), example.configure(&[setting()], false), None);
    assert_eq!(changed.blocker(), None);
    assert!(matches!(
        steps(&changed)[..],
        [
            Step::Recheck,
            Step::WriteSettings { .. },
            Step::TryWhileStopped { myid: 1, members: 3, .. }
        ]
    ));
    assert!(
        plan(&example.context(), example.configure(&[setting()], true), None).blocker().is_some()
    );
    assert!(more_heap(&example.without_volume(1)).blocker().is_some());
}

#[test]
fn trial_never_scales_away_a_member_whose_volume_would_go_with_it() {
    let plan =
        more_heap(&ensemble(1).stopped(true).deleting_volumes_on_scale("StatefulSet orders"));
    assert!(
        matches!(plan.blocker(), Some(GuardFact::Stop(StopFact::VolumesDeletedOnScale { .. }))),
        "{plan:?}"
    );
}

#[test]
fn start_takes_back_settings_that_failed_their_trial() {
    let plan = start::plan(&ensemble(3).stopped(true).context(), &[setting()]);
    let [Step::RestoreSettings { changes, .. }, Step::StartAll { .. }, ..] = steps(&plan)[..]
    else {
        panic!("{plan:?}")
    };
    assert_eq!(changes, &[setting()]);
    assert!(plan.guards.contains(&Guard::warns(OutageFact::SettingsRolledBack)));
}
