//! Tests of ensembles whose StatefulSet is scaled to zero.

use menagerie_model::ensemble::stopped::Stopped;
use serde_json::json;

use super::*;
use crate::mark;

fn scaled_to_zero(annotations: &[(&str, &str)]) -> EnsembleObjects {
    let mut objects = plain();
    let set = Arc::make_mut(&mut objects.sets[0].stateful_set);
    set.spec.as_mut().unwrap().replicas = Some(0);
    set.metadata
        .annotations
        .get_or_insert_default()
        .extend(annotations.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())));
    objects.sets[0].pods.clear();
    objects
}

#[test]
fn stopped_state_comes_from_annotations() {
    let annotations = [
        (mark::STOPPED_MEMBERS, "3"),
        (mark::STOPPED_AT, "2026-11-23T14:02:17Z"),
        (mark::STOPPED_BY, "mei"),
    ];
    let ensemble = observe_fixture(&scaled_to_zero(&annotations)).unwrap();
    let since = Some(Timestamp::from_ms(1_795_442_537_000));
    assert_eq!(
        ensemble.stopped,
        Some(Stopped { members: 3, is_recorded: true, since, by: Some("mei".into()) })
    );
    let members: Vec<_> =
        ensemble.members.iter().map(|m| (m.myid, m.is_desired, m.volume.is_some())).collect();
    assert_eq!(members, [(1, false, true), (2, false, true), (3, false, false)]);
    assert_eq!(spare_claims(&ensemble), ["data-zk-a-3"], "a stopped member's volume isn't spare");
}

#[test]
fn volumes_stay_reserved_while_one_member_tries_a_change() {
    let mut objects = scaled_to_zero(&[(mark::STOPPED_MEMBERS, "3")]);
    Arc::make_mut(&mut objects.sets[0].stateful_set).spec.as_mut().unwrap().replicas = Some(1);
    assert_eq!(spare_claims(&observe_fixture(&objects).unwrap()), ["data-zk-a-3"]);
}

#[test]
fn stopped_size_falls_back_to_volume_count() {
    let ensemble = observe_fixture(&scaled_to_zero(&[(mark::STOPPED_BY, "mei")])).unwrap();
    assert_eq!(
        ensemble.stopped,
        Some(Stopped { members: 2, is_recorded: false, since: None, by: None })
    );
    assert_eq!(ensemble.members.len(), 2);
}

#[test]
fn running_ensemble_reports_retention_policy() {
    let mut objects = plain();
    let set = Arc::make_mut(&mut objects.sets[0].stateful_set);
    let policy = json!({"whenScaled": "Delete", "whenDeleted": "Retain"});
    set.spec.as_mut().unwrap().persistent_volume_claim_retention_policy =
        serde_json::from_value(policy).unwrap();
    let ensemble = observe_fixture(&objects).unwrap();
    assert_eq!((ensemble.stopped, ensemble.volumes_deleted_by), (None, None));
    assert_eq!(ensemble.volumes_deleted_on_scale_by.as_deref(), Some("StatefulSet zk-a"));
}
