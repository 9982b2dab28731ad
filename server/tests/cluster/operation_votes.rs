//! Scaling with late or lost reconfig responses, after manual scaling, and with a permanently lost member.

use std::time::Duration;

use kube::api::{ListParams, Patch, PatchParams};
use menagerie_model::{
    Operation,
    operation::StepState,
    plan::{Intent, Step},
};
use serde_json::json;

use crate::support::{
    ensemble::{NAME, TestEnsemble},
    made::create,
    node::Unanswered,
    operations::{ask, ended, read, scaled, serves, story, succeeded, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    writer::Writer,
};

/// Returns whether a step that adds or removes voters is running.
fn votes(operation: &Operation) -> bool {
    operation.steps.iter().any(|record| record.state == StepState::Running && record.step.votes().is_some())
}

async fn pod_ips(ensemble: &TestEnsemble) -> Vec<String> {
    let pods = ensemble.pods().list(&ListParams::default()).await.expect("the pods").items;
    pods.into_iter().filter_map(|pod| pod.status?.pod_ip).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_succeeds_despite_lost_reconfig_responses() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 3).await);
    serves(services, &name).await;

    for to in [1, 3] {
        let id = ask(services, &name, Intent::Scale { to }).await.expect("the plan is not blocked");
        until("the reconfig is running", 120, async || votes(&read(services, &id).await)).await;
        // Drop responses three times in a row, each time long enough for a session to time out.
        for _ in 0..3 {
            let faults: Vec<Unanswered> = pod_ips(&ensemble).await.iter().map(|ip| Unanswered::by(ip, 2181)).collect();
            tokio::time::sleep(Duration::from_secs(4)).await;
            drop(faults);
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        let operation = ended(services, &id, 240).await;
        succeeded(&operation);
        let status = services.present.board.find(&name).expect("the ensemble is known").status;
        assert_eq!((status.quorum.voters, status.replicas), (to, to), "{}", story(&operation));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_repairs_manual_scaling_in_both_directions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 3).await);
    serves(services, &name).await;
    scaled(services, &name, 5).await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let beside = async |replicas: u16| {
        let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
        ensemble.stateful_sets().patch(NAME, &PatchParams::default(), &patch).await.expect("replicas are patched");
        let pods = async || ensemble.pod_uids().await.len() == usize::from(replicas);
        until("the pod count matches", 60, pods).await;
    };
    // Back to five: the two members return with their votes and data.
    beside(3).await;
    scaled(services, &name, 5).await;
    // Down to three: their votes and volumes are removed.
    beside(3).await;
    scaled(services, &name, 3).await;
    let claims = ensemble.claims().list(&ListParams::default()).await.unwrap().items;
    assert_eq!(claims.len(), 3, "the volumes of members 4 and 5 are gone");
    assert!(writer.accepted() > 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_down_removes_lost_voter_in_same_reconfig() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 3).await);
    serves(services, &name).await;
    // The pod is never recreated, because its claim is stuck on a finalizer that no controller handles.
    let finalizer = json!({"metadata": {"finalizers": ["example.org/nobody", "kubernetes.io/pvc-protection"]}});
    ensemble.claims().patch("data-zk-2", &PatchParams::default(), &Patch::Merge(finalizer)).await.expect("the claim");
    ensemble.claims().delete("data-zk-2", &Default::default()).await.expect("the claim is marked for deletion");
    ensemble.pods().delete("zk-2", &Default::default()).await.expect("the pod is deleted");
    let lost = async || services.present.board.find(&name).is_some_and(|row| row.status.quorum.serving == 2);
    until("the voter is lost", 60, lost).await;

    let id = ask(services, &name, Intent::Scale { to: 1 }).await.expect("the others have a quorum");
    let taken = async || {
        let operation = read(services, &id).await;
        operation.steps.iter().any(|record| matches!(record.step, Step::TakeVote { .. }) && record.state == StepState::Done)
    };
    until("both voters are removed", 120, taken).await;
    let free = json!({"metadata": {"finalizers": null}});
    ensemble.claims().patch("data-zk-2", &PatchParams::default(), &Patch::Merge(free)).await.ok();
    let operation = ended(services, &id, 240).await;
    succeeded(&operation);
    let votes = operation.steps.iter().filter(|record| record.step.votes().is_some()).count();
    assert_eq!(votes, 1, "{}", story(&operation));
}
