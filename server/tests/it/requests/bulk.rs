//! Plans and files a bulk change through REST. It is scheduled for tomorrow, so the shared ensemble
//! never restarts.

use menagerie_model::{
    EnsembleName,
    access::Scope,
    actions::intent::Intent,
    self_service::policy::{Policy, PolicyAction, Rule},
    timestamp::DAY,
};
use serde_json::json;

use crate::support::{
    operations::{admin, wait_for_plan},
    test_server::{shared_ensemble_path, shared_namespace, signed_in_to},
    users::api_client,
};

#[tokio::test]
async fn bulk_change_is_filed_only_as_planned() {
    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let services = &server.app.services;
    let name = EnsembleName::new(
        "test",
        shared_ensemble_path(&server).await.split('/').nth(3).unwrap(),
        "zk",
    );
    wait_for_plan(services, &name, &Intent::RESTART).await;
    let client = api_client(&server, "operator", &format!("test/{}", name.namespace)).await;
    let mut body =
        json!({"ensembles": [name.to_string()], "action": "restart", "reason": "new certificates"});
    let (_, plan) = client.post("/bulk-changes?dryRun=true", &body).await;
    assert_eq!(plan["isBlocked"], false, "{plan}");
    body["plan"] = plan["fingerprint"].clone();

    let url = format!("/bulk-changes?startAt={}", services.clock.now().plus_ms(DAY).rfc3339());
    for (field, value, kind) in [
        ("concurrency", json!(2), "plan_outdated"),
        ("version", json!("3.9.7"), "bad_parameter"),
        ("reason", json!(""), "invalid"),
        ("ensembles", json!([name.to_string(), format!("{name}-gone")]), "invalid"),
        ("ensembles", json!([name.to_string(), "test/another-team/zk"]), "no_ensemble"),
    ] {
        let mut changed = body.clone();
        changed[field] = value;
        assert_eq!(client.post(&url, &changed).await.1["kind"], kind, "{changed}");
    }
    let (status, request) = client.post(&url, &body).await;
    assert_eq!((status, request["state"].as_str()), (202, Some("approved")), "{request}");

    for (action, affected) in [(PolicyAction::Restart, 1), (PolicyAction::Delete, 0)] {
        let policy = Policy {
            rules: [(action, Rule::NeedsApproval)].into(),
            ..Policy::new(Scope::Everything)
        };
        assert_eq!(
            services.self_service().preview_policy(&admin(), policy).await.unwrap().requests.total,
            affected,
            "{action:?}"
        );
    }
    let url = format!("/requests/{}", request["id"].as_str().unwrap());
    assert_eq!(
        client.post(&format!("{url}/pause"), &json!({})).await.1["kind"],
        "wrong_request_state"
    );
    assert_eq!(
        client.post(&format!("{url}/withdraw"), &json!({})).await.1["bulk"]["items"][0]["state"],
        "cancelled"
    );
}
