//! Accepted findings, saved views, audit export, and explanations of denied access.

use menagerie_model::audit::{AuditAction, AuditQuery, AuditResult};
use serde_json::json;

use crate::support::{
    kube::offline_cluster,
    members::Members,
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, signed_in_to},
    users::{api_client, signed_in_user},
};

#[tokio::test(flavor = "multi_thread")]
async fn accepted_finding_is_hidden_until_reopened() {
    let members = Members::start("accepted", 1, "3.9.7").await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![members.cluster()])).await;
    server.sign_in().await;
    let services = &server.app.services;
    let name = menagerie_model::EnsembleName::new("test", &members.namespace, "zk");
    wait_until_healthy(services, &name).await;
    let scope = format!("test/{}", members.namespace);
    let operator = api_client(&server, "operator", &scope).await;
    let viewer = api_client(&server, "viewer", &scope).await;
    let is_listed = async || {
        let (_, page) = operator.get("/findings").await;
        page["items"].as_array().unwrap().iter().any(|item| item["kind"] == "single_member")
    };
    wait_until("the single-member finding appears", 20, &is_listed).await;
    for path in ["/problems".to_owned(), format!("/ensembles/{scope}/zk")] {
        let page = server.get(&path).await.text().await.unwrap();
        assert!(page.contains(r#"href="/help/runbooks/risks"#), "no runbook in {path}");
    }
    for (filter, is_listed) in [
        ("q=ZK&state=open", true),
        ("q=other", false),
        ("kind=latency", false),
        ("scope=elsewhere", false),
    ] {
        let page = server.get(&format!("/problems?{filter}")).await.text().await.unwrap();
        assert_eq!(page.contains(r#"id="single_member""#), is_listed, "{filter}");
    }
    let finding = format!("/ensembles/{scope}/zk/findings/single_member");
    let body = json!({"reason": "CHG-31: a test system", "days": 30});
    assert_eq!(viewer.post(&format!("{finding}/accept"), &body).await.0, 403);
    let (status, refused) =
        operator.post(&format!("{finding}/accept"), &json!({"reason": "", "days": 30})).await;
    assert_eq!((status, refused["field"].as_str()), (422, Some("reason")));
    assert_eq!(
        operator.post(&format!("/ensembles/{scope}/zk/findings/no_leader/accept"), &body).await.0,
        400,
        "an outage cannot be accepted"
    );
    assert_eq!(operator.post(&format!("{finding}/accept"), &body).await.0, 204);
    assert!(!is_listed().await);
    let page = server.get("/problems").await.text().await.unwrap();
    assert!(page.contains("CHG-31: a test system") && page.contains("Reopen"), "{page}");
    let page = server.get(&format!("/ensembles/{scope}/zk")).await.text().await.unwrap();
    assert!(page.contains("1 accepted"));

    let full_name = format!("{scope}/zk");
    let form = [("kind", "single_member"), ("on", full_name.as_str())];
    assert_eq!(TestServer::location(&server.post("/findings/reopen", &form).await), "/problems");
    assert!(is_listed().await);
    let events = services
        .audit()
        .list_audit(&admin(), &AuditQuery { ensemble: scope, ..AuditQuery::default() })
        .await
        .unwrap()
        .events;
    let actions: Vec<_> = events
        .iter()
        .filter(|event| event.result == AuditResult::Done)
        .map(|event| event.action)
        .collect();
    assert_eq!(actions, [AuditAction::ReopenFinding, AuditAction::AcceptFinding]);
    members.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn global_auditor_exports_and_verifies_audit_log() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let auditor = api_client(&server, "auditor", "*").await;
    let get_text =
        async |path: &str| auditor.request("GET", path).send().await.unwrap().text().await.unwrap();
    let csv = get_text("/audit/export.csv").await;
    let mut lines = csv.strip_prefix('\u{feff}').unwrap().lines();
    assert!(lines.next().unwrap().starts_with("number,at,endedAt,actor,token,action"));
    assert!(lines.next().unwrap().contains(",create_token,"), "the newest first: {csv}");
    let jsonl = get_text("/audit/export.jsonl?action=sign_in").await;
    let events: Vec<serde_json::Value> =
        jsonl.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(!events.is_empty() && events.iter().all(|event| event["action"] == "sign_in"));
    assert_eq!(auditor.get("/audit/export.csv?action=explode").await.0, 400);

    let (_, chain) = auditor.get("/audit/chain").await;
    assert_eq!(
        (chain["whole"].as_bool(), chain["brokenAt"].is_null()),
        (Some(true), true),
        "{chain}"
    );
    let cluster_auditor = api_client(&server, "auditor", "test").await;
    assert_eq!(
        cluster_auditor.get("/audit/chain").await.0,
        403,
        "a scoped auditor must not see the total row count"
    );
    let page = server.get("/audit?check=chain").await.text().await.unwrap();
    assert!(page.contains("none missing or altered") && page.contains("auditor"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_view_is_private_until_shared() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "*").await;
    let jonas = signed_in_user(&server, "jonas", "viewer", "*").await;
    let save = async |name: &str, shared: &str| {
        let response = mei
            .post("/views", &[("view", name), ("query", "?cluster=beta"), ("shared", shared)])
            .await;
        assert_eq!(TestServer::location(&response), "/?cluster=beta");
    };
    save("Mine alone", "").await;
    save("For the team", "yes").await;
    let owner_page = mei.get_text("/views").await;
    let colleague_page = jonas.get_text("/views").await;
    assert!(
        owner_page.contains("Mine alone")
            && owner_page.contains("For the team")
            && owner_page.contains("href=\"/?cluster=beta\"")
    );
    assert!(!colleague_page.contains("Mine alone") && colleague_page.contains("For the team"));
    assert!(
        owner_page.contains("/remove") && !colleague_page.contains("/remove"),
        "a shared view still belongs to its creator"
    );
    let unnamed = mei.post("/views", &[("view", " "), ("query", "?cluster=beta")]).await;
    assert!(TestServer::location(&unnamed).starts_with("/views?cluster=beta&problem=invalid"));
}

#[tokio::test(flavor = "multi_thread")]
async fn denial_page_explains_roles_and_who_assigns_them() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "test/orders").await;
    let page =
        mei.get_text("/access/why?verb=scale&on=test/orders/zk").await.replace("&#x27;", "'");
    for expected in [
        "test/orders/zk: you don't have permission to scale",
        "operator and administrator",
        "assigned by admin",
        "but doesn't include this action",
    ] {
        assert!(page.contains(expected), "no `{expected}` in {page}");
    }
    let refused = mei.get_text("/audit").await;
    assert!(refused.contains("/access/why?verb=audit_read"), "{refused}");
}

#[tokio::test]
async fn saved_views_are_limited_and_shared_only_among_colleagues() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "test/orders").await;
    let jonas = signed_in_user(&server, "jonas", "viewer", "test/search").await;
    for number in 0..=30 {
        let saved = mei
            .post(
                "/views",
                &[
                    ("view", &format!("orders-{number}")),
                    ("query", "?cluster=test"),
                    ("shared", "yes"),
                ],
            )
            .await;
        assert_eq!(TestServer::location(&saved).contains("problem=invalid"), number == 30);
    }
    assert!(server.get("/views").await.text().await.unwrap().contains("orders-7"));
    assert!(!jonas.get_text("/views").await.contains("orders-7"));
}
