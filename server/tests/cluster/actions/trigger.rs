//! Restarts that the ensemble's owner carries out.
//!
//! Menagerie triggers them exactly once, even if a replica dies, and tracks them through the pods
//! and members. It withdraws a trigger that no operator acts on.

use std::time::Instant;

use k8s_openapi::api::apps::v1::ControllerRevision;
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_model::{
    Operation, OperationId,
    actions::{
        intent::Intent,
        restart::{RestartBy, RestartFact, TriggerBlocker},
    },
    ensemble::driver::RolloutBlocker,
    operations::{Condition, FailureReason, OperationState},
    plan::GuardFact,
};
use menagerie_store::Store;
use serde_json::{Value, json};

use crate::{
    drivers::{opensaola, pravega},
    support::{
        ensemble::TestEnsemble,
        operations::{
            admin, assert_succeeded, describe_operation, start_operation, wait_for_end,
            wait_for_plan, wait_until, wait_until_healthy,
        },
        packages::lock_platform,
        postgres::TestDatabase,
        process::ServerProcess,
        shell::Shell,
        test_server::{TestServer, config, signed_in, test_cluster},
        users::api_client,
        writer::Writer,
    },
};

const BY_OWNER: Intent = Intent::Restart { by: RestartBy::Owner };

async fn load_operation(store: &Store, id: &OperationId) -> Operation {
    store.find_operation(id).await.unwrap().unwrap()
}

/// Counts the pod template revisions. Each restart by the owner adds one.
async fn count_revisions(ensemble: &TestEnsemble) -> usize {
    let revisions: Api<ControllerRevision> =
        Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    revisions.list(&ListParams::default()).await.expect("the revisions").items.len()
}

fn has_begun(operation: &Operation) -> bool {
    operation
        .steps
        .iter()
        .flat_map(|record| &record.checks)
        .any(|check| check.condition == Condition::RestartBegun && check.met)
}

/// Lets one replica trigger the restart, kills it once the restart has begun, and lets a second
/// replica finish the operation.
async fn run_with_failover(database: &TestDatabase, ensemble: &TestEnsemble, id: &OperationId) {
    let before = ensemble.pod_uids().await;
    let revisions_before = count_revisions(ensemble).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    let first = ServerProcess::start(&database.url(), &test_cluster());
    wait_until("the restart has begun", 90, async || {
        has_begun(&load_operation(&database.store, id).await)
    })
    .await;
    first.kill();
    let interrupted = load_operation(&database.store, id).await;
    assert_eq!(
        interrupted.row.state,
        OperationState::Running,
        "a killed replica cannot update the state\n{}",
        describe_operation(&interrupted)
    );

    let _second = ServerProcess::start(&database.url(), &test_cluster());
    wait_until("the operation ends", 300, async || {
        !load_operation(&database.store, id).await.row.state.is_open()
    })
    .await;
    let operation = load_operation(&database.store, id).await;
    assert_succeeded(&operation);
    let after = ensemble.pod_uids().await;
    assert!(
        after.len() == 3 && after.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    assert_eq!(
        count_revisions(ensemble).await,
        revisions_before + 1,
        "the restart was triggered once"
    );
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
}

#[tokio::test(flavor = "multi_thread")]
async fn rollout_is_triggered_once_across_failover() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let first_server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    wait_until_healthy(&first_server.app.services, &ensemble.name()).await;
    let id = start_operation(&first_server.app.services, &ensemble.name(), BY_OWNER)
        .await
        .expect("the plan only warns");
    drop(first_server);
    run_with_failover(&database, &ensemble, &id).await;

    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let assert_blocked_by = async |strategy: Value, blocker: RolloutBlocker| {
        let patch = Patch::Merge(json!({"spec": {"updateStrategy": strategy}}));
        ensemble
            .stateful_sets()
            .patch("zk", &PatchParams::default(), &patch)
            .await
            .expect("the strategy is patched");
        let expected =
            GuardFact::Restart(RestartFact::NoTrigger { reason: TriggerBlocker::Rollout(blocker) });
        let is_blocked = async || {
            services.actions().plan(&admin(), &name, &BY_OWNER).await.unwrap().blocker()
                == Some(&expected)
        };
        wait_until("the plan is blocked", 20, is_blocked).await;
        assert_eq!(
            wait_for_plan(services, &name, &Intent::RESTART).await.blocker(),
            None,
            "Menagerie can still restart it"
        );
    };
    assert_blocked_by(
        json!({"rollingUpdate": {"partition": 2}}),
        RolloutBlocker::Partition { from: 2 },
    )
    .await;
    assert_blocked_by(json!({"type": "OnDelete", "rollingUpdate": null}), RolloutBlocker::OnDelete)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pravega_restart_is_triggered_once_across_failover() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let first_server = TestServer::start(pravega::server_config(&database.url(), &ensemble)).await;
    pravega::create(&first_server.app.services, &ensemble).await;
    wait_until_healthy(&first_server.app.services, &ensemble.name()).await;
    let id = start_operation(&first_server.app.services, &ensemble.name(), BY_OWNER)
        .await
        .expect("the plan only warns");
    drop(first_server);
    run_with_failover(&database, &ensemble, &id).await;
    let cluster = pravega::clusters(&ensemble).get("zk").await.expect("the operator's object");
    assert_eq!(
        cluster.data["spec"].get("triggerRollingRestart"),
        None,
        "the operator cleared the trigger"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn ignored_opensaola_action_times_out_and_cleans_up() {
    let _lock = lock_platform().await;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(opensaola::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    opensaola::create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;

    let id = start_operation(services, &name, BY_OWNER).await.expect("the plan only warns");
    let started = Instant::now();
    let operation = wait_for_end(services, &id, 120).await;
    let elapsed_s = started.elapsed().as_secs_f32();
    println!("detected after {elapsed_s:.1} s\n{}", describe_operation(&operation));
    let annotation = |key: &str| format!("middleware.maintenance.{key} of ZookeeperCluster zk");
    let expected = FailureReason::TriggerIgnored {
        object: "Middleware zk".into(),
        after_s: 60,
        removed: vec![annotation("lock"), annotation("step")],
    };
    assert_eq!(
        (operation.row.state, &operation.failure),
        (OperationState::Failed, &Some(expected)),
        "{}",
        describe_operation(&operation)
    );
    assert!((59.0..75.0).contains(&elapsed_s), "{elapsed_s}");
    server.sign_in().await;
    let shell = Shell::new(&server.url, &api_client(&server, "viewer", "test").await.secret);
    let (code, output) = shell.run(&["operations", "wait", &id.0]).await;
    assert!(
        code != 0 && output.contains("No operator reacted to the restart of Middleware zk"),
        "{code}: {output}"
    );
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");
    let cluster =
        opensaola::dynamic_api(&ensemble, "zookeeper.pravega.io", "v1beta1", "ZookeeperCluster")
            .get("zk")
            .await
            .unwrap();
    let leftover = cluster
        .metadata
        .annotations
        .unwrap_or_default()
        .into_keys()
        .filter(|key| key.starts_with("middleware.maintenance."));
    assert_eq!(leftover.count(), 0, "the maintenance annotations are removed");
    let actions = opensaola::dynamic_api(&ensemble, "middleware.cn", "v1", "MiddlewareAction")
        .list(&ListParams::default())
        .await
        .unwrap();
    let [action] = &actions.items[..] else { panic!("{} actions", actions.items.len()) };
    assert_eq!(action.metadata.name, Some(format!("zk-restart-{id}")));
    let listed: Vec<_> = services
        .ensembles()
        .get_ensemble(&admin(), &name)
        .await
        .unwrap()
        .actions
        .into_iter()
        .map(|listed| listed.name)
        .collect();
    assert_eq!(listed, [format!("zk-restart-{id}")], "the ensemble's page lists the action");

    let revisions_before = count_revisions(&ensemble).await;
    let id = start_operation(services, &name, Intent::Restart { by: RestartBy::Annotation })
        .await
        .expect("the plan only warns");
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    assert_eq!(count_revisions(&ensemble).await, revisions_before + 1);
}

/// The page offers the restart methods in a plain form, and the CLI accepts the same values.
#[tokio::test(flavor = "multi_thread")]
async fn page_cli_and_rest_accept_restart_method() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = signed_in().await;
    // The plan is blocked until the single member has reported its data directories.
    wait_for_plan(&server.app.services, &ensemble.name(), &BY_OWNER).await;
    let url = format!("{}/ensembles/test/{}/zk/restart", server.url, ensemble.namespace);
    let get_page = async |url: &str| {
        server
            .client
            .get(url)
            .header("accept-language", "en")
            .send()
            .await
            .unwrap()
            .text()
            .await
            .unwrap()
    };
    let by_menagerie = get_page(&url).await;
    let by_owner = get_page(&format!("{url}?by=owner")).await;
    let radio = |by: &str, checked: &str| {
        format!(r#"<input type="radio" name="by" value="{by}"{checked}>"#)
    };
    assert!(
        by_menagerie.contains(&radio("panel", " checked"))
            && by_menagerie.contains(&radio("owner", "")),
        "{by_menagerie}"
    );
    assert!(
        by_owner.contains(&radio("owner", " checked"))
            && by_owner.contains("be paused once started."),
        "{by_owner}"
    );
    assert!(
        by_owner.contains(r#"<input type="hidden" name="by" value="owner">"#),
        "the confirmation form carries the method"
    );

    let shell = Shell::new(
        &server.url,
        &api_client(&server, "operator", &format!("test/{}", ensemble.namespace)).await.secret,
    );
    let name = ensemble.name().to_string();
    let (code, plan) = shell.run(&["plan", "restart", &name, "--by", "owner"]).await;
    assert_eq!((code, plan.contains("Annotate the pods of StatefulSet zk")), (0, true), "{plan}");
    let fingerprint = plan.rsplit("--plan ").next().unwrap().trim().to_owned();
    let (code, output) =
        shell.run(&["restart", &name, "--reason", "test", "--plan", &fingerprint]).await;
    assert_eq!(
        (code, output.contains("(plan_outdated)")),
        (5, true),
        "a restart by Menagerie is a different plan: {output}"
    );
    let arguments =
        ["restart", &name, "--by", "owner", "--reason", "test", "--plan", &fingerprint, "--wait"];
    let (code, output) = shell.run(&arguments).await;
    assert_eq!((code, output.contains("succeeded")), (0, true), "{output}");
    assert_eq!(shell.run(&["plan", "restart", &name, "--by", "nobody"]).await.0, 2);
}
