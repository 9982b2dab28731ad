//! The REST API as clients use it: pagination, plans and operations, idempotent retries, and errors
//! that name the invalid field.

mod access;
mod bad_input;
pub(crate) mod document;
mod limits;
mod retries;
mod streams;
mod znode_operations;

use futures::StreamExt;
use menagerie_model::actions::intent::Intent;
use serde_json::{Value, json};
use tokio::time::{Duration, timeout};

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    members::Members,
    operations::wait_for_plan,
    postgres::TestDatabase,
    test_server::{
        TestServer, config, shared_ensemble_path, signed_in, signed_in_to, test_cluster,
    },
    users::{api_client, signed_in_user, status_and_json},
};

#[tokio::test(flavor = "multi_thread")]
async fn api_returns_ensemble_members_and_znodes() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let ci = api_client(&server, "viewer", "*").await;
    server
        .wait_until("the ensemble is serving", async || ci.get(&url).await.1["health"] == "serves")
        .await;
    let (status, ensemble) = ci.get(&url).await;
    assert_eq!(
        (status, ensemble["voters"].as_u64(), ensemble["survives"].as_u64()),
        (200, Some(3), Some(1))
    );
    let (_, members) = ci.get(&format!("{url}/members")).await;
    assert_eq!(
        members["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|member| member["state"] == "leader")
            .count(),
        1
    );
    let (status, znode) = ci.get(&format!("{url}/znode?path=/zookeeper")).await;
    assert_eq!((status, znode["path"].as_str()), (200, Some("/zookeeper")));
    let (_, children) = ci.get(&format!("{url}/znode/children?path=/zookeeper")).await;
    assert!(
        children["items"].as_array().unwrap().iter().any(|child| child["name"] == "config"),
        "{children}"
    );
    let (_, me) = ci.get("/me").await;
    assert_eq!(
        (me["name"].as_str(), me["limit"]["role"].as_str()),
        (Some("admin"), Some("viewer"))
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn manifest_returns_only_objects_of_ensemble() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let ci = api_client(&server, "viewer", "*").await;
    server
        .wait_until("the ensemble is serving", async || ci.get(&url).await.1["health"] == "serves")
        .await;
    let (_, ensemble) = ci.get(&url).await;
    let name = ensemble["name"].as_str().unwrap();
    let (status, set) = ci.get(&format!("{url}/manifest")).await;
    assert_eq!(
        (status, set["kind"].as_str(), set["name"].as_str()),
        (200, Some("StatefulSet"), Some(name))
    );
    let yaml = set["yaml"].as_str().unwrap();
    assert!(yaml.contains("podManagementPolicy") && !yaml.contains("managedFields"), "{yaml}");
    let (status, pod) = ci.get(&format!("{url}/manifest?kind=Pod&object={name}-0")).await;
    assert_eq!((status, pod["apiVersion"].as_str()), (200, Some("v1")));
    assert!(pod["yaml"].as_str().unwrap().contains("hostIP"), "{pod}");
    for other in ["kind=Pod&object=another-0", "kind=Secret&object=any", "kind=StatefulSet&object="]
    {
        let (status, problem) = ci.get(&format!("{url}/manifest?{other}")).await;
        assert_eq!((status, problem["kind"].as_str()), (404, Some("no_object")), "{other}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn pagination_covers_list_and_rejects_bad_cursor() {
    let (server, _database) = signed_in().await;
    let admin = api_client(&server, "admin", "*").await;
    for number in 0..5 {
        let (status, _) = admin
            .post("/people", &json!({ "name": format!("p{number}"), "kind": "service" }))
            .await;
        assert_eq!(status, 201);
    }
    let event_count = admin.get("/audit").await.1["items"].as_array().unwrap().len();
    assert!(event_count > 5, "{event_count}");
    shared_ensemble_path(&server).await;
    let second = TestEnsemble::plain(&test_cluster(), 1).await;
    // Other tests add and remove ensembles concurrently, so limit this user to two stable ones.
    let mei = signed_in_user(
        &server,
        "mei",
        "viewer",
        &format!("test/{}", Members::shared().await.namespace),
    )
    .await;
    server
        .app
        .services
        .access()
        .bind_role(&actor::admin("admin"), &mei.id, "viewer", &format!("test/{}", second.namespace))
        .await
        .unwrap();
    let list = async |query: &str| {
        status_and_json(mei.get(&format!("/api/v1/ensembles{query}")).await).await
    };
    server
        .wait_until("both ensembles are serving", async || {
            list("?health=serves").await.1["items"].as_array().unwrap().len() == 2
        })
        .await;
    let (_, full_list) = list("").await;
    let mut paged_items = Vec::new();
    let mut next = String::new();
    loop {
        let (status, page) = list(&format!("?limit=1{next}")).await;
        assert_eq!((status, &page["total"]), (200, &full_list["total"]));
        paged_items.extend(page["items"].as_array().unwrap().clone());
        let Some(cursor) = page["next"].as_str() else { break };
        next = format!("&cursor={cursor}");
    }
    let names = |items: &[Value]| {
        items.iter().map(|item| item["namespace"].to_string()).collect::<Vec<_>>()
    };
    assert_eq!(names(&paged_items), names(full_list["items"].as_array().unwrap()));
    for path in [
        "/ensembles?cursor=AAAA",
        "/operations?cursor=x",
        "/audit?cursor=%25",
        "/ensembles?health=serves&cursor=eyJ4",
    ] {
        assert_eq!(admin.get(path).await.1["kind"], "bad_cursor", "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_is_planned_confirmed_and_streamed() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let name = ensemble.name();
    // A single member can't be restarted until it has reported its data directory.
    wait_for_plan(&server.app.services, &name, &Intent::RESTART).await;
    let url = format!("/ensembles/{}/{}/{}", name.cluster, name.namespace, name.name);
    let ci = api_client(&server, "operator", &format!("test/{}", ensemble.namespace)).await;

    let (status, plan) = ci.post(&format!("{url}/restart?dryRun=true"), &json!({})).await;
    assert_eq!((status, plan["action"].as_str()), (200, Some("restart")));
    assert_eq!(
        ci.get("/operations").await.1["items"].as_array().map(Vec::len),
        Some(0),
        "a dry run creates no operation"
    );
    let outdated =
        ci.post(&format!("{url}/restart"), &json!({ "reason": "test", "plan": "another" })).await;
    assert_eq!((outdated.0, outdated.1["kind"].as_str()), (409, Some("plan_outdated")));
    let stale = ci
        .request("POST", &format!("{url}/restart"))
        .header("if-match", "\"old\"")
        .json(&json!({ "reason": "test" }));
    assert_eq!(status_and_json(stale.send().await.unwrap()).await.0, 412);

    let body = json!({ "reason": "test", "plan": plan["fingerprint"] });
    let send_restart = || {
        ci.request("POST", &format!("{url}/restart"))
            .header("idempotency-key", "one")
            .json(&body)
            .send()
    };
    let (first, second) = tokio::join!(send_restart(), send_restart());
    let first = first.unwrap();
    let second = second.unwrap();
    let location =
        first.headers()["location"].to_str().unwrap().trim_start_matches("/api/v1").to_owned();
    assert_eq!((first.status().as_u16(), second.status().as_u16()), (202, 202));
    assert_eq!(
        first.headers()["location"],
        second.headers()["location"],
        "two requests with one key are one restart"
    );
    let busy = ci.post(&format!("{url}/restart"), &json!({ "reason": "again" })).await;
    assert_eq!((busy.0, busy.1["kind"].as_str()), (409, Some("busy")));
    assert!(location.ends_with(busy.1["operation"].as_str().unwrap()));

    let mut stream =
        ci.request("GET", &format!("{location}/events")).send().await.unwrap().bytes_stream();
    let mut text = String::new();
    let read_to_end = timeout(Duration::from_secs(120), async {
        while let Some(Ok(bytes)) = stream.next().await {
            text.push_str(&String::from_utf8_lossy(&bytes));
        }
    });
    read_to_end.await.expect("the stream ends with the operation");
    assert!(text.contains("id: ") && text.matches("event: operation").count() > 1);
    assert_eq!(ci.get(&location).await.1["state"], "succeeded");
    let (_, audit) =
        api_client(&server, "auditor", "*").await.get("/audit?action=restart&result=done").await;
    assert!(audit["items"][0]["token"].as_str().unwrap().starts_with("operator "), "{audit}");
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_request_error_names_field() {
    let (server, _database) = signed_in().await;
    let admin = api_client(&server, "admin", "*").await;
    for (path, field) in [
        ("/ensembles?health=fine", "health"),
        ("/ensembles?driver=x", "driver"),
        ("/ensembles?limit=0", "limit"),
        ("/ensembles?colour=red", "query"),
        ("/ensembles?size=many", "query"),
        ("/operations?state=odd", "state"),
        ("/audit?since=yesterday", "since"),
        ("/audit?action=explode", "action"),
    ] {
        let (status, problem) = admin.get(path).await;
        assert_eq!((status, problem["field"].as_str()), (400, Some(field)), "{path}: {problem}");
    }
    let new_ensemble = |name: &str| {
        json!({
            "cluster": "test",
            "namespace": "shop",
            "name": name,
            "members": 3,
            "version": "3.9.7",
            "reason": "x",
        })
    };
    let (status, problem) = admin.post("/ensembles", &new_ensemble("Not-A-Label")).await;
    assert_eq!((status, problem["field"].as_str()), (422, Some("name")));
    let (status, problem) =
        admin.post("/ensembles", &json!({ "cluster": "test", "colour": "red" })).await;
    assert_eq!((status, problem["field"].as_str()), (400, Some("body")), "{problem}");
    let send = async |method: &str, content_type: &str, body: String| {
        let request =
            admin.request(method, "/people").header("content-type", content_type).body(body);
        status_and_json(request.send().await.unwrap()).await.1["kind"]
            .as_str()
            .unwrap_or_default()
            .to_owned()
    };
    assert_eq!(send("POST", "text/plain", "{}".into()).await, "no_json");
    assert_eq!(send("POST", "application/json", "{".into()).await, "bad_parameter");
    assert_eq!(
        send("POST", "application/json", format!("\"{}\"", "x".repeat(70_000))).await,
        "too_large"
    );
    assert_eq!(send("PUT", "application/json", "{}".into()).await, "no_method");
    assert_eq!(
        admin.request("PUT", "/people").send().await.unwrap().headers()["allow"],
        "GET,HEAD,POST"
    );
    assert_eq!(admin.get("/nothing").await.1["kind"], "no_page");
}
