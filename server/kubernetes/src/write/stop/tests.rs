use super::*;

#[test]
fn start_removes_stop_annotations() {
    let stop = StopOrder::Stop { members: 3, at: Timestamp::from_ms(1_795_442_537_000), by: "mei".into() };
    let told = numbered(&stop);
    assert_eq!((&told["spec"], &told["metadata"]["annotations"][mark::STOPPED_MEMBERS]), (&json!({"replicas": 0}), &json!("3")));
    let back = numbered(&StopOrder::Start { members: 3 });
    assert_eq!(back["spec"], json!({"replicas": 3}));
    assert!(back["metadata"]["annotations"].as_object().unwrap().values().all(Value::is_null), "null removes the annotations");
}

#[test]
fn stackable_patch_sets_only_stopped_flag() {
    assert_eq!(worded(&StopOrder::Start { members: 3 }), json!({"spec": {"clusterOperation": {"stopped": false}}}));
}
