use super::*;

#[test]
fn start_removes_stop_annotations() {
    let stop = StopCommand::Stop { members: 3, at: Timestamp::from_ms(1_795_442_537_000), by: "mei".into() };
    let stop_patch = stateful_set_patch(&stop);
    assert_eq!(
        (&stop_patch["spec"], &stop_patch["metadata"]["annotations"][mark::STOPPED_MEMBERS]),
        (&json!({"replicas": 0}), &json!("3"))
    );
    let start_patch = stateful_set_patch(&StopCommand::Start { members: 3 });
    assert_eq!(start_patch["spec"], json!({"replicas": 3}));
    assert!(start_patch["metadata"]["annotations"].as_object().unwrap().values().all(Value::is_null), "null removes the annotations");
}

#[test]
fn stackable_patch_sets_only_stopped_flag() {
    assert_eq!(stackable_patch(&StopCommand::Start { members: 3 }), json!({"spec": {"clusterOperation": {"stopped": false}}}));
}
