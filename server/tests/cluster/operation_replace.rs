//! Replacing a permanently lost member, whichever owner manages the ensemble: its pod and volumes are deleted, and the replacement syncs
//! from the other members.

use menagerie_model::{
    EnsembleName, MyId, Quorum,
    error::AppError,
    plan::{GuardFact, Intent},
    znode::ZnodeQuery,
};
use menagerie_service::Services;
use reqwest::StatusCode;
use serde_json::json;

use crate::{
    driver_pravega,
    support::{
        ensemble::{Shape, TestEnsemble},
        made::create,
        node,
        operations::{admin, ask, ended, planned, serves, story, succeeded, until},
        panel::{TestPanel, config, test_cluster},
        people::program,
        postgres::TestDatabase,
        writer::Writer,
    },
};

/// Overwrites a member's snapshots and transaction logs, then kills its server, which can no longer load its database.
fn broken(ensemble: &TestEnsemble, pod: &str) {
    let script = "shopt -s nullglob; for file in /data{,log}/version-2/*; do echo nonsense >$file; done; kill -9 -1; kill 1";
    let output = node::exec(&ensemble.namespace, pod, script);
    println!("{pod} is broken: {}", String::from_utf8_lossy(&output.stderr));
}

async fn uid_of_claim(ensemble: &TestEnsemble, claim: &str) -> Option<String> {
    ensemble.claims().get_opt(claim).await.unwrap().and_then(|claim| claim.metadata.uid)
}

async fn lost(services: &Services, name: &EnsembleName, myid: MyId) {
    let blocked = async || services.plan(&admin(), name, &Intent::Replace { myid }).await.unwrap().obstacle().is_some();
    until("the member is known to be lost", 120, async || !blocked().await).await;
}

/// Replaces the member, and asserts that it has the data and that no other pod changed.
async fn filled(services: &Services, ensemble: &TestEnsemble, myid: MyId, claims: &str, quorum: Quorum) {
    let name = ensemble.name();
    let place = usize::from(myid) - 1;
    let claim = format!("data-zk-{place}");
    let (pods, volume) = (ensemble.pod_uids().await, uid_of_claim(ensemble, &claim).await);
    let plan = planned(services, &name, &Intent::Replace { myid }).await;
    assert!(
        plan.guards.iter().any(|guard| matches!(&guard.fact, GuardFact::DataReplaced { claim: Some(named), .. } if named == claims)),
        "{:?}",
        plan.guards
    );
    let id = ask(services, &name, Intent::Replace { myid }).await.expect("the plan only warns");
    let operation = ended(services, &id, 300).await;
    succeeded(&operation);
    let after = ensemble.pod_uids().await;
    let others =
        |uids: &[String]| uids.iter().enumerate().filter(|(index, _)| *index != place).map(|(_, uid)| uid.clone()).collect::<Vec<_>>();
    assert_eq!(others(&pods), others(&after), "{}", story(&operation));
    assert_ne!((volume, &pods[place]), (uid_of_claim(ensemble, &claim).await, &after[place]), "the volume and the pod were replaced");
    let status = services.present.board.find(&name).expect("the ensemble is known").status;
    assert_eq!(status.quorum, quorum, "{}", story(&operation));
    let told = status.members.iter().filter(|member| member.state.serves());
    let znodes: Vec<u64> = told.filter_map(|member| Some(member.srvr.as_ref()?.value.znodes)).collect();
    assert!(znodes.len() == usize::from(quorum.serving) && znodes.iter().all(|count| *count == znodes[0]), "{znodes:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_recovers_two_corrupt_members_of_five() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 5).await);
    let writer = Writer::start(&ensemble.client_address().await).await;
    let healthy = services.plan(&admin(), &name, &Intent::Replace { myid: 2 }).await.unwrap();
    assert_eq!(healthy.obstacle(), Some(&GuardFact::MemberServes { myid: 2 }));

    for (pod, myid) in [("zk-1", 2), ("zk-4", 5)] {
        broken(&ensemble, pod);
        lost(services, &name, myid).await;
    }
    let wrong = services.request_typed(&admin(), &name, Intent::Replace { myid: 2 }, "zk", "gone", None).await.unwrap_err().kind;
    assert!(matches!(wrong, AppError::Invalid { .. }), "confirming requires the pod name: {wrong:?}");
    filled(services, &ensemble, 2, "data-zk-1", Quorum { voters: 5, serving: 4 }).await;
    filled(services, &ensemble, 5, "data-zk-4", Quorum { voters: 5, serving: 5 }).await;
    let accepted = writer.accepted();
    drop(writer);
    let query = ZnodeQuery { path: "/written".into(), ..ZnodeQuery::default() };
    let kept = services.get_znode(&admin(), &name, &query).await.expect("the znode still exists").stat.version;
    assert!(u64::try_from(kept).is_ok_and(|kept| kept >= accepted), "{kept} writes survived out of {accepted}");

    panel.sign_in().await;
    let program = program(&panel, "operator", &format!("test/{}", name.namespace)).await;
    let asked = program.ask("POST", &format!("/ensembles/test/{}/zk/replace?dryRun=true", name.namespace));
    let answer = asked.json(&json!({"member": 9})).send().await.unwrap();
    assert_eq!(answer.status(), StatusCode::OK);
    let plan: serde_json::Value = answer.json().await.unwrap();
    assert_eq!((&plan["action"], &plan["verdict"]), (&json!("replace"), &json!("blocked")), "{plan}");
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_recovers_corrupt_pravega_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(driver_pravega::panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    driver_pravega::create(services, &ensemble).await;
    serves(services, &name).await;
    let _writer = Writer::start(&ensemble.client_address().await).await;
    broken(&ensemble, "zk-1");
    lost(services, &name, 2).await;
    filled(services, &ensemble, 2, "data-zk-1", Quorum { voters: 3, serving: 3 }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn replace_renews_both_volumes_of_a_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::shaped(&test_cluster(), 3, &Shape { has_log_volume: true, ..Shape::default() }).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    serves(services, &name).await;
    let _writer = Writer::start(&ensemble.client_address().await).await;
    let log_claims = async || [uid_of_claim(&ensemble, "log-zk-0").await.unwrap(), uid_of_claim(&ensemble, "log-zk-1").await.unwrap()];
    let before = log_claims().await;
    broken(&ensemble, "zk-1");
    lost(services, &name, 2).await;
    filled(services, &ensemble, 2, "data-zk-1, log-zk-1", Quorum { voters: 3, serving: 3 }).await;
    let after = log_claims().await;
    assert!(after[0] == before[0] && after[1] != before[1], "{before:?} became {after:?}");
}
