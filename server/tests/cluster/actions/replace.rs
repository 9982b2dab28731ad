//! Replacing a permanently lost member, whichever owner manages the ensemble: its pod and volumes
//! are deleted, and the replacement syncs from the other members.

use menagerie_model::{
    EnsembleName, MyId, Quorum,
    actions::{intent::Intent, replace::ReplaceFact},
    error::AppError,
    plan::GuardFact,
};
use menagerie_service::{Services, operations::Confirmation};
use menagerie_view::znodes::ZnodeQuery;
use reqwest::StatusCode;
use serde_json::json;

use crate::{
    actions::repair::freeze,
    drivers::pravega,
    support::{
        creation::create,
        ensemble::{EnsembleOptions, TestEnsemble},
        node,
        operations::{
            admin, assert_succeeded, describe_operation, start_operation, wait_for_end,
            wait_for_plan, wait_until, wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
        users::api_client,
        writer::Writer,
    },
};

/// Overwrites a member's snapshots and transaction logs, then kills its server, which can no longer
/// load its database.
fn corrupt_member(ensemble: &TestEnsemble, pod: &str) {
    let script = "shopt -s nullglob; for file in /data{,log}/version-2/*; do echo nonsense >$file; \
        done; kill -9 -1; kill 1";
    let output = node::exec(&ensemble.namespace, pod, script);
    println!("{pod} is broken: {}", String::from_utf8_lossy(&output.stderr));
}

async fn claim_uid(ensemble: &TestEnsemble, claim: &str) -> Option<String> {
    ensemble.claims().get_opt(claim).await.unwrap().and_then(|claim| claim.metadata.uid)
}

async fn wait_until_lost(services: &Services, name: &EnsembleName, myid: MyId) {
    let is_blocked = async || {
        services
            .actions()
            .plan(&admin(), name, &Intent::Replace { myid })
            .await
            .unwrap()
            .blocker()
            .is_some()
    };
    wait_until("the member is known to be lost", 120, async || !is_blocked().await).await;
}

/// Replaces the member, and asserts that it has the data and that no other pod changed.
async fn replace_and_verify(
    services: &Services,
    ensemble: &TestEnsemble,
    myid: MyId,
    claims: &str,
    quorum: Quorum,
) {
    let name = ensemble.name();
    let ordinal = usize::from(myid) - 1;
    let claim = format!("data-zk-{ordinal}");
    let pods = ensemble.pod_uids().await;
    let volume = claim_uid(ensemble, &claim).await;
    let plan = wait_for_plan(services, &name, &Intent::Replace { myid }).await;
    assert!(
        plan.guards.iter().any(
            |guard| matches!(
                &guard.fact,
                GuardFact::Replace(ReplaceFact::DataReplaced { claim: Some(listed), .. }) if listed == claims
            )
        ),
        "{:?}",
        plan.guards
    );
    let id = start_operation(services, &name, Intent::Replace { myid })
        .await
        .expect("the plan only warns");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    let after = ensemble.pod_uids().await;
    let others = |uids: &[String]| {
        uids.iter()
            .enumerate()
            .filter(|(index, _)| *index != ordinal)
            .map(|(_, uid)| uid.clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(others(&pods), others(&after), "{}", describe_operation(&operation));
    assert_ne!(
        (volume, &pods[ordinal]),
        (claim_uid(ensemble, &claim).await, &after[ordinal]),
        "the volume and the pod were replaced"
    );
    let status = services.state.statuses.find(&name).expect("the ensemble is known").status;
    assert_eq!(status.quorum, quorum, "{}", describe_operation(&operation));
    let serving = status.members.iter().filter(|member| member.state.is_serving());
    let znodes: Vec<u64> =
        serving.filter_map(|member| Some(member.srvr.as_ref()?.value.znodes)).collect();
    assert!(
        znodes.len() == usize::from(quorum.serving)
            && znodes.iter().all(|count| *count == znodes[0]),
        "{znodes:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_recovers_two_corrupt_members_of_five() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 5).await);
    let writer = Writer::start(&ensemble.client_address().await).await;
    let healthy =
        services.actions().plan(&admin(), &name, &Intent::Replace { myid: 2 }).await.unwrap();
    assert_eq!(healthy.blocker(), Some(&GuardFact::Replace(ReplaceFact::MemberServes { myid: 2 })));

    for (pod, myid) in [("zk-1", 2), ("zk-4", 5)] {
        corrupt_member(&ensemble, pod);
        wait_until_lost(services, &name, myid).await;
    }
    let error = services
        .operations()
        .confirm(
            &admin(),
            &name,
            Intent::Replace { myid: 2 }.into(),
            Confirmation { reason: "gone", fingerprint: None, typed_name: Some("zk") },
        )
        .await
        .unwrap_err()
        .kind;
    assert!(
        matches!(error, AppError::Invalid { .. }),
        "confirming requires the pod name: {error:?}"
    );
    replace_and_verify(services, &ensemble, 2, "data-zk-1", Quorum { voters: 5, serving: 4 }).await;
    replace_and_verify(services, &ensemble, 5, "data-zk-4", Quorum { voters: 5, serving: 5 }).await;
    let accepted = writer.accepted();
    drop(writer);
    let query = ZnodeQuery { path: "/written".into(), ..ZnodeQuery::default() };
    let stored = services
        .znodes()
        .get_znode(&admin(), &name, &query)
        .await
        .expect("the znode still exists")
        .stat
        .version;
    assert!(
        u64::try_from(stored).is_ok_and(|stored| stored >= accepted),
        "{stored} writes survived out of {accepted}"
    );

    server.sign_in().await;
    let client = api_client(&server, "operator", &format!("test/{}", name.namespace)).await;
    let request = client
        .request("POST", &format!("/ensembles/test/{}/zk/replace?dryRun=true", name.namespace));
    let response = request.json(&json!({"member": 9})).send().await.unwrap();
    assert_eq!(response.status(), StatusCode::OK);
    let plan: serde_json::Value = response.json().await.unwrap();
    assert_eq!(
        (&plan["action"], &plan["verdict"]),
        (&json!("replace"), &json!("blocked")),
        "{plan}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_recovers_corrupt_pravega_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(pravega::server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    pravega::create(services, &ensemble).await;
    wait_until_healthy(services, &name).await;
    let _writer = Writer::start(&ensemble.client_address().await).await;
    corrupt_member(&ensemble, "zk-1");
    wait_until_lost(services, &name, 2).await;
    replace_and_verify(services, &ensemble, 2, "data-zk-1", Quorum { voters: 3, serving: 3 }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_renews_both_volumes_of_a_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::with_options(
        &test_cluster(),
        3,
        &EnsembleOptions { has_log_volume: true, ..EnsembleOptions::default() },
    )
    .await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let _writer = Writer::start(&ensemble.client_address().await).await;
    let log_claims = async || {
        [
            claim_uid(&ensemble, "log-zk-0").await.unwrap(),
            claim_uid(&ensemble, "log-zk-1").await.unwrap(),
        ]
    };
    let before = log_claims().await;
    corrupt_member(&ensemble, "zk-1");
    wait_until_lost(services, &name, 2).await;
    // A replacement never waits for the end of a freeze.
    freeze(services, &name).await;
    replace_and_verify(
        services,
        &ensemble,
        2,
        "data-zk-1, log-zk-1",
        Quorum { voters: 3, serving: 3 },
    )
    .await;
    let after = log_claims().await;
    assert!(after[0] == before[0] && after[1] != before[1], "{before:?} became {after:?}");
}
