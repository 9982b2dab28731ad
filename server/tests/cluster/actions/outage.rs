//! A change of settings without a quorum that doesn't come to its end. `make incidents` has those
//! that cure a fault, or fail.

use k8s_openapi::api::core::v1::ConfigMap;
use kube::{
    Api,
    api::{DeleteParams, Patch, PatchParams},
};
use menagerie_model::{
    actions::{
        intent::Intent,
        settings::{SettingChange, SettingKey},
    },
    ensemble::finding::Finding,
    operations::{ControlRequest, OperationState},
    plan::Step,
};
use serde_json::json;

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    node,
    operations::{
        admin, assert_succeeded, start_operation, wait_for_end, wait_for_plan, wait_until,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

/// Returns the start script as it was before it knew trials.
fn without_trials(script: &str) -> String {
    let (before, rest) = script.split_once("# A container that keeps crashing").unwrap();
    let (_, after) = rest.split_once(r#"cat "$settings""#).unwrap();
    format!("{before}cat /config/zoo.cfg{after}")
        .replace(r#""${settings:-/config/zoo.cfg}""#, "/config/zoo.cfg")
}

#[tokio::test(flavor = "multi_thread")]
async fn aborted_trial_has_reached_one_member_and_asks_for_its_restart() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let start_server = async |steady_s| {
        let mut config = config(&database.url(), vec![ensemble.cluster()]);
        config.operation.steady_s = steady_s;
        TestServer::start(config).await
    };
    assert_succeeded(&create(&start_server(2).await.app.services, &name, 3).await);
    let config_maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let files = async || config_maps.get("zk-start").await.unwrap().data.unwrap();
    let before = files().await;
    let older = Patch::Merge(json!({"data": {"start.sh": without_trials(&before["start.sh"])}}));
    config_maps.patch("zk-start", &PatchParams::default(), &older).await.unwrap();
    // Two empty members and one with data wait for ever.
    for ordinal in [1, 2] {
        ensemble
            .claims()
            .delete(&format!("data-zk-{ordinal}"), &DeleteParams::default())
            .await
            .unwrap();
        ensemble.pods().delete(&format!("zk-{ordinal}"), &DeleteParams::default()).await.unwrap();
    }

    let server = start_server(240).await;
    let services = &server.app.services;
    let all_wait = async || {
        services.lookup().status_of(&name).is_ok_and(|status| {
            status
                .members
                .iter()
                .all(|member| member.state.responds() && !member.state.is_serving())
        })
    };
    wait_until("all members wait", 240, all_wait).await;
    let change = SettingChange {
        key: SettingKey::InitLimit,
        before: Some("30".into()),
        after: Some("45".into()),
    };
    let intent = Intent::Configure { changes: vec![change], later: false };
    assert!(matches!(
        wait_for_plan(services, &name, &intent).await.steps[1].step,
        Step::TrySettings { .. }
    ));
    let id = start_operation(services, &name, intent).await.unwrap();
    let has_change = |pod: &&str| {
        node::exec(&name.namespace, pod, "grep -q initLimit=45 /data/conf/zoo.cfg").status.success()
    };
    wait_until("one member has the setting", 180, async || {
        ["zk-0", "zk-1", "zk-2"].into_iter().filter(has_change).count() == 1
    })
    .await;
    assert_eq!(files().await["zoo.cfg"], before["zoo.cfg"]);
    drop(server);

    let server = start_server(240).await;
    let services = &server.app.services;
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    assert_eq!(wait_for_end(services, &id, 120).await.row.state, OperationState::Aborted);
    assert_eq!(files().await, before);
    let asks_for_restart = async || {
        services
            .lookup()
            .status_of(&name)
            .unwrap()
            .findings
            .iter()
            .any(|finding| matches!(finding, Finding::SettingsPending { .. }))
    };
    wait_until("a finding asks for a restart", 30, asks_for_restart).await;
}
