//! A change request on an ensemble that loses its leader while the request waits.

use menagerie_model::{MemberState, actions::intent::Intent, timestamp::DAY};
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    operations::{admin, wait_for_plan, wait_until},
    test_server::{signed_in_to, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn request_waits_out_an_election_and_then_starts() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let shown = wait_for_plan(services, &name, &Intent::RESTART).await;
    let client = api_client(&server, "operator", "*").await;
    let reason = json!({"reason": "new certificates"});
    let tomorrow = services.clock.now().plus_ms(DAY).rfc3339();
    let (status, request) =
        client.post(&format!("/ensembles/{name}/restart?startAt={tomorrow}"), &reason).await;
    assert_eq!(status, 202, "{request}");
    let url = format!("/requests/{}", request["id"].as_str().unwrap());

    let status = services.state.statuses.find(&name).unwrap().status;
    let leader = status.members.iter().find(|member| member.state == MemberState::Leader).unwrap();
    ensemble.pods().delete(&leader.pod, &Default::default()).await.unwrap();
    let is_blocked = async || {
        services
            .actions()
            .plan(&admin(), &name, &Intent::RESTART)
            .await
            .unwrap()
            .blocker()
            .is_some()
    };
    wait_until("the loss is noticed", 30, is_blocked).await;
    assert_eq!(client.post(&format!("{url}/override"), &reason).await.0, 200);

    wait_until("the request is final", 90, async || client.get(&url).await.1["isFinal"] == true)
        .await;
    let (_, request) = client.get(&url).await;
    assert_eq!(request["state"], "started", "{request}");
    let (_, operation) =
        client.get(&format!("/operations/{}", request["operation"].as_str().unwrap())).await;
    assert_ne!(operation["plan"]["fingerprint"].as_str().unwrap(), shown.fingerprint);
}
