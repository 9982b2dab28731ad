//! The alternative to an adoption: Helm deploys a version, and Menagerie restarts the members.

use menagerie_model::plan::deployment::DeploymentFact;

use super::*;

fn upgrade(version: &str) -> Intent {
    Intent::Upgrade { version: version.into(), image: String::new() }
}

fn reason(operation: &Operation) -> &DeploymentFact {
    match &operation.failure {
        Some(FailureReason::GuardFailed { fact: GuardFact::Deployment(fact) }) => fact,
        _ => panic!("{}", describe_operation(operation)),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_waits_for_helm_recovers_from_a_wrong_tag_and_asks_about_other_changes() {
    let fixture = Fixture::from_chart("official-image", &["image.tag=3.8.6"]).await;
    assert_eq!(fixture.blocker(upgrade("3.9.4")).await, Some(GuardFact::Deployment(DeploymentFact::NeedsOnDelete)));
    let deploy = |values| fixture.deploy("official-image", &["updateStrategy.type=OnDelete,updateStrategy.rollingUpdate=null", values]);
    deploy("image.tag=3.8.6");
    let holder = fixture.hold_session().await;

    let id = fixture.start(upgrade("3.9.4")).await;
    wait_for_state(fixture.services(), &id, 30, |operation| !operation.steps[1].checks.is_empty()).await;
    deploy("image.tag=3.9.4-typo");
    assert!(matches!(reason(&wait_for_end(fixture.services(), &id, 60).await), DeploymentFact::ImageNotPulled { .. }));
    deploy("image.tag=3.8.6");
    fixture.run(upgrade("3.8.6")).await;

    let pods = fixture.ensemble.pod_uids().await;
    deploy("image.tag=3.9.4,heapSize=160");
    let id = fixture.start(upgrade("3.9.4")).await;
    let fields = vec!["spec.containers[zookeeper].env[ZK_SERVER_HEAP].value".into()];
    assert_eq!(*reason(&fixture.wait_until_halted(&id).await), DeploymentFact::UnplannedChanges { fields });
    assert_eq!(fixture.ensemble.pod_uids().await, pods);
    fixture.services().control_operation(&admin(), &id, ControlRequest::Continue).await.unwrap();
    assert_succeeded(&wait_for_end(fixture.services(), &id, 200).await);
    holder.assert_nothing_lost().await;
    assert_eq!(fixture.kubectl(&["get", "pods", "-o", "jsonpath={.items[*].spec.containers[0].image}"]).matches(":3.9.4").count(), 3);
}
