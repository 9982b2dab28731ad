use super::*;

fn request() -> RestartRequest {
    RestartRequest { id: "0199c0de-0000-7000-8000-000000000001".into(), at: Timestamp::from_ms(1_795_442_537_000) }
}

fn object(value: Value) -> DynamicObject {
    serde_json::from_value(value).unwrap()
}

fn flag() -> RestartTrigger {
    RestartTrigger::Flag { cluster: "zk".into() }
}

fn action() -> RestartTrigger {
    RestartTrigger::Action { middleware: "zk".into(), cluster: "zk".into() }
}

#[test]
fn flag_and_operation_annotation_share_one_patch() {
    let patch = trigger_patch(&flag(), &request());
    assert_eq!(
        patch,
        json!({"metadata": {"annotations": {"menagerie.dev/restart": request().id}}, "spec": {"triggerRollingRestart": true}})
    );
}

#[test]
fn parameter_trigger_sets_only_a_pod_annotation() {
    // A `triggerRollingRestart` parameter would persist and restart all members on every later change.
    let patch = trigger_patch(&RestartTrigger::Parameter { middleware: "zk".into() }, &request());
    assert_eq!(patch, json!({"spec": {"parameters": {"pod": {"annotations": {"menagerie.dev/restart": request().id}}}}}));
}

#[test]
fn undo_removes_only_this_operations_pending_trigger() {
    let pending = json!({"metadata": {"annotations": {"menagerie.dev/restart": request().id}}, "spec": {"triggerRollingRestart": true}});
    assert_eq!(withdrawal_patch(&flag(), &request(), &object(pending.clone())).unwrap().1, ["spec.triggerRollingRestart"]);
    let mut foreign = pending.clone();
    foreign["metadata"]["annotations"]["menagerie.dev/restart"] = json!("another");
    assert_eq!(withdrawal_patch(&flag(), &request(), &object(foreign)), None);
    let mut consumed = pending;
    consumed["spec"] = json!({});
    assert_eq!(withdrawal_patch(&flag(), &request(), &object(consumed)), None, "the operator has consumed the flag");

    let marked = json!({"metadata": {"annotations": {LOCK: GRACEFUL, STEP: "0", "other": "stays"}}});
    let (patch, removed) = withdrawal_patch(&action(), &request(), &object(marked)).unwrap();
    assert_eq!((patch, removed), (json!({"metadata": {"annotations": {LOCK: null, STEP: null}}}), vec![LOCK, STEP]));
    let locked_for_something_else = json!({"metadata": {"annotations": {LOCK: "backup"}}});
    assert_eq!(withdrawal_patch(&action(), &request(), &object(locked_for_something_else)), None);
}

#[test]
fn action_outcome_comes_from_step_condition_not_state() {
    let error_in = |file: &str| -> Option<String> {
        let object: DynamicObject = serde_saphyr::from_str(file).unwrap();
        action_error(&object.data["status"])
    };
    assert_eq!(error_in(include_str!("../../fixtures/opensaola/action_done.yaml")), None);
    assert_eq!(
        error_in(include_str!("../../fixtures/opensaola/action_failed.yaml")).unwrap(),
        "command failed: exit status 1; outputBytes=87"
    );
}

#[test]
fn action_has_operation_id_and_only_platform_labels() {
    assert_eq!(action_name("zk", &request()), "zk-restart-0199c0de-0000-7000-8000-000000000001");
    let labels = [("middleware.cn/component", "ZooKeeper"), ("team", "orders")].map(|(key, value)| (key.to_owned(), value.to_owned()));
    let meta = kube::core::ObjectMeta { labels: Some(labels.into()), ..Default::default() };
    assert_eq!(live_trigger(meta, false).labels, json!({"middleware.cn/component": "ZooKeeper"}));
}
