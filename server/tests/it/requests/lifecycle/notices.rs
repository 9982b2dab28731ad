//! A team's receiver hears of its requests and emergencies.

use menagerie_model::self_service::policy::Rule;
use menagerie_service::alerts::receiver::ReceiverSecrets;
use menagerie_view::alerts::receiver::{HostForm, ReceiverForm};
use serde_json::{Value, json};

use super::Team;
use crate::support::{
    operations::{admin, wait_until},
    receivers::{SECRET, Webhook},
};

#[tokio::test(flavor = "multi_thread")]
async fn approval_and_override_reach_the_receiver_with_a_link() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let (mei, lin) = tokio::join!(team.person("mei", "operator"), team.person("lin", "approver"));
    let hook = Webhook::start(200).await;
    services
        .alerts()
        .allow_host(
            &admin(),
            &HostForm { host: hook.url.split('/').nth(2).unwrap().into(), internal: true },
        )
        .await
        .unwrap();
    let form = ReceiverForm {
        name: "hook".into(),
        scope: team.scope.clone(),
        topics: "requests".into(),
        ..ReceiverForm::default()
    };
    services
        .alerts()
        .save_receiver(
            &mei.cx,
            &form,
            &ReceiverSecrets { url: hook.url.as_str().into(), secret: SECRET.into() },
        )
        .await
        .unwrap();

    let id = team.file_for_tomorrow(&mei, "later").await;
    assert_eq!(lin.decide("approve", &id).await, "ok");
    team.set_policy(
        Rule::Free,
        &[&format!("{}..{}", &team.in_days(-1)[..10], &team.in_days(20)[..10])],
    )
    .await;
    assert_eq!(mei.api.post("/ensembles?emergency=INC-7", &team.creation("zk")).await.0, 202);

    wait_until("three notices arrive", 30, async || hook.requests().len() >= 3).await;
    let events: Vec<Value> =
        hook.requests().iter().map(|(_, body)| body.parse().unwrap()).collect();
    let summary =
        Value::from_iter(events.iter().map(|event| json!([event["type"], event["data"]["actor"]])));
    assert_eq!(
        summary,
        json!([
            ["request.requested", "mei"],
            ["request.approved", "lin"],
            ["policy.overridden", "mei"]
        ])
    );
    assert_eq!(events[0]["data"]["url"], format!("{}/requests/{id}", services.config.origin()));
    assert_eq!(events[2]["data"]["reason"], "INC-7");
}
