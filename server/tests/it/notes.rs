//! Accepted findings, saved views, audit export, and explanations of denied access.

use menagerie_model::audit::{AuditAction, AuditQuery, AuditResult};
use serde_json::json;

use crate::support::{
    members::Members,
    operations::{admin, serves, until},
    panel::{TestPanel, config, empty_namespace, signed_in_to},
    people::{program, somebody},
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn accepted_finding_is_hidden_until_reopened() {
    let members = Members::start("accepted", 1, "3.9.4").await;
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![members.cluster()])).await;
    panel.sign_in().await;
    let (services, name) = (&panel.panel.services, menagerie_model::EnsembleName::new("test", &members.namespace, "zk"));
    serves(services, &name).await;
    let scope = format!("test/{}", members.namespace);
    let (operator, viewer) = (program(&panel, "operator", &scope).await, program(&panel, "viewer", &scope).await);
    let listed = async || {
        let (_, page) = operator.get("/findings").await;
        page["items"].as_array().unwrap().iter().any(|item| item["kind"] == "single_member")
    };
    until("the single-member finding appears", 20, &listed).await;
    let finding = format!("/ensembles/{scope}/zk/findings/single_member");
    let body = json!({"reason": "CHG-31: a test system", "days": 30});
    assert_eq!(viewer.post(&format!("{finding}/accept"), &body).await.0, 403);
    let (status, refused) = operator.post(&format!("{finding}/accept"), &json!({"reason": "", "days": 30})).await;
    assert_eq!((status, refused["field"].as_str()), (422, Some("reason")));
    assert_eq!(
        operator.post(&format!("/ensembles/{scope}/zk/findings/no_leader/accept"), &body).await.0,
        400,
        "an outage cannot be accepted"
    );
    assert_eq!(operator.post(&format!("{finding}/accept"), &body).await.0, 204);
    assert!(!listed().await);
    let page = panel.get("/findings").await.text().await.unwrap();
    assert!(page.contains("CHG-31: a test system") && page.contains("Reopen"), "{page}");
    let page = panel.get(&format!("/ensembles/{scope}/zk")).await.text().await.unwrap();
    assert!(page.contains("1 accepted"));

    let whole = format!("{scope}/zk");
    let form = [("kind", "single_member"), ("on", whole.as_str())];
    assert_eq!(TestPanel::leads_to(&panel.post("/findings/reopen", &form).await), "/findings");
    assert!(listed().await);
    let audited = services.list_audit(&admin(), &AuditQuery { ensemble: scope, ..AuditQuery::default() }).await.unwrap().events;
    let deeds: Vec<_> = audited.iter().filter(|event| event.result == AuditResult::Done).map(|event| event.action).collect();
    assert_eq!(deeds, [AuditAction::ReopenFinding, AuditAction::AcceptFinding]);
    members.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn global_auditor_exports_and_verifies_audit_log() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let auditor = program(&panel, "auditor", "*").await;
    let text = async |path: &str| auditor.ask("GET", path).send().await.unwrap().text().await.unwrap();
    let table = text("/audit/export.csv").await;
    let mut lines = table.strip_prefix('\u{feff}').unwrap().lines();
    assert!(lines.next().unwrap().starts_with("number,at,endedAt,actor,token,action"));
    assert!(lines.next().unwrap().contains(",create_token,"), "the newest first: {table}");
    let objects = text("/audit/export.jsonl?action=sign_in").await;
    let events: Vec<serde_json::Value> = objects.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(!events.is_empty() && events.iter().all(|event| event["action"] == "sign_in"));
    assert_eq!(auditor.get("/audit/export.csv?action=explode").await.0, 400);

    let (_, chain) = auditor.get("/audit/chain").await;
    assert_eq!((chain["whole"].as_bool(), chain["brokenAt"].is_null()), (Some(true), true), "{chain}");
    let part = program(&panel, "auditor", "test").await;
    assert_eq!(part.get("/audit/chain").await.0, 403, "a scoped auditor must not see the total row count");
    let page = panel.get("/audit?check=chain").await.text().await.unwrap();
    assert!(page.contains("none missing or altered") && page.contains("auditor"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_view_is_private_until_shared() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let (mei, jonas) = (somebody(&panel, "mei", "viewer", "*").await, somebody(&panel, "jonas", "viewer", "*").await);
    let save = async |name: &str, shared: &str| {
        let answer = mei.post("/views", &[("view", name), ("query", "?cluster=beta"), ("shared", shared)]).await;
        assert_eq!(TestPanel::leads_to(&answer), "/?cluster=beta");
    };
    save("Mine alone", "").await;
    save("For the team", "yes").await;
    let (hers, his) = (mei.read("/views").await, jonas.read("/views").await);
    assert!(hers.contains("Mine alone") && hers.contains("For the team") && hers.contains("href=\"/?cluster=beta\""));
    assert!(!his.contains("Mine alone") && his.contains("For the team"));
    assert!(hers.contains("/remove") && !his.contains("/remove"), "a shared view still belongs to its creator");
    let unnamed = mei.post("/views", &[("view", " "), ("query", "?cluster=beta")]).await;
    assert!(TestPanel::leads_to(&unnamed).starts_with("/views?cluster=beta&problem=invalid"));
}

#[tokio::test(flavor = "multi_thread")]
async fn denial_page_explains_roles_and_who_assigns_them() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let mei = somebody(&panel, "mei", "viewer", "test/orders").await;
    let page = mei.read("/access/why?verb=scale&on=test/orders/zk").await.replace("&#x27;", "'");
    for said in [
        "test/orders/zk: you don't have permission to scale",
        "operator and administrator",
        "assigned by admin",
        "but doesn't include this action",
    ] {
        assert!(page.contains(said), "no `{said}` in {page}");
    }
    let refused = mei.read("/audit").await;
    assert!(refused.contains("/access/why?verb=audit_read"), "{refused}");
}

#[tokio::test]
async fn saved_views_are_limited_and_shared_only_among_colleagues() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let mei = somebody(&panel, "mei", "viewer", "test/orders").await;
    let jonas = somebody(&panel, "jonas", "viewer", "test/search").await;
    for number in 0..=30 {
        let saved = mei.post("/views", &[("view", &format!("orders-{number}")), ("query", "?cluster=test"), ("shared", "yes")]).await;
        assert_eq!(TestPanel::leads_to(&saved).contains("problem=invalid"), number == 30);
    }
    assert!(panel.get("/views").await.text().await.unwrap().contains("orders-7"));
    assert!(!jonas.read("/views").await.contains("orders-7"));
}
