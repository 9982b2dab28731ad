//! The curl command on a plan page runs verbatim, and does the same as the page's button.

use std::process::Command;

use serde_json::{Value, json};

use crate::support::{
    ensemble::TestEnsemble,
    operations::{wait_until, wait_until_healthy},
    test_server::{TestServer, signed_in, test_cluster},
    users::{ApiClient, api_client},
};

const CURL_PREFIX: &str = "curl -X POST";

/// Returns the curl command that a page shows, including its reason.
async fn curl_command(server: &TestServer, page: &str) -> String {
    let mut html = String::new();
    // The ensemble appears locked for a moment after an operation ends.
    server
        .wait_until(&format!("{page} shows a command"), async || {
            html = server.get(page).await.text().await.unwrap();
            html.contains(CURL_PREFIX)
        })
        .await;
    let code = html.split("<pre").find(|code| code.contains(CURL_PREFIX));
    let text =
        code.and_then(|rest| rest.split_once('>')).and_then(|(_, rest)| rest.split_once("</pre>"));
    let unescape = |text: &str| {
        text.replace("<!>", "")
            .replace("&quot;", "\"")
            .replace("&#x27;", "'")
            .replace("&lt;", "<")
            .replace("&gt;", ">")
    };
    unescape(text.unwrap().0).replace("&amp;", "&")
}

/// Runs the command in a shell with `MENAGERIE_SERVER` and `MENAGERIE_TOKEN` set, as a user would.
async fn run(ci: &ApiClient, server: &TestServer, command: &str) -> Value {
    let mut shell = Command::new("bash");
    shell.args(["-c", &format!("{command} --silent --show-error")]);
    shell.env("MENAGERIE_SERVER", &server.url).env("MENAGERIE_TOKEN", &ci.secret);
    let output = tokio::task::block_in_place(|| shell.output().unwrap());
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{command}\n{output:?}"))
}

async fn wait_for_state(ci: &ApiClient, id: &str, state: &str) {
    let fetch = async || ci.get(&format!("/operations/{id}")).await.1;
    wait_until(&format!("operation {id} is {state}"), 180, async || {
        fetch().await["state"] == state
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn curl_commands_start_operations_that_rest_controls() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let (server, _database) = signed_in().await;
    let namespace = ensemble.namespace.as_str();
    let ci = api_client(&server, "operator", &format!("test/{namespace}")).await;
    let knows_namespace = async || {
        ci.get("/offer").await.1["clusters"][0]["namespaces"]
            .as_array()
            .is_some_and(|all| all.contains(&json!(namespace)))
    };
    wait_until("the namespace is offered", 30, knows_namespace).await;

    let form = format!(
        "cluster=test&namespace={namespace}&name=zk&members=1&version=3.9.7&cpu=20m&memory=256Mi&heap_mb=96&storage=100Mi&storage_class=&review=yes"
    );
    let created = run(&ci, &server, &curl_command(&server, &format!("/create?{form}")).await).await;
    assert_eq!(
        (&created["action"], &created["ensemble"]),
        (&json!("create"), &json!("zk")),
        "{created}"
    );
    wait_for_state(&ci, created["id"].as_str().unwrap(), "succeeded").await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;

    let page = format!("/ensembles/test/{namespace}/zk");
    let command = curl_command(&server, &format!("{page}/restart")).await;
    let restart = run(&ci, &server, &command).await;
    assert_eq!(
        (&restart["action"], &restart["askedBy"]),
        (&json!("restart"), &json!("admin")),
        "{restart}"
    );
    let id = restart["id"].as_str().unwrap().to_owned();
    let repeated = run(&ci, &server, &command).await;
    assert_eq!(
        (&repeated["kind"], &repeated["operation"]),
        (&json!("busy"), &json!(id)),
        "the command is refused as the button is"
    );
    let (status, paused) = ci.post(&format!("/operations/{id}/pause"), &json!({})).await;
    assert_eq!((status, &paused["wish"]), (202, &json!("pause")), "{paused}");
    wait_for_state(&ci, &id, "paused").await;
    assert_eq!(ci.post(&format!("/operations/{id}/continue"), &json!({})).await.0, 202);
    wait_for_state(&ci, &id, "succeeded").await;
    let (status, problem) = ci.post(&format!("/operations/{id}/abort"), &json!({})).await;
    assert_eq!((status, &problem["kind"]), (409, &json!("not_now")));

    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let scale =
        run(&ci, &server, &curl_command(&server, &format!("{page}/scale?to=3")).await).await;
    // An engine may have started the operation before the response was built.
    assert!(
        scale["action"] == "scale" && (scale["state"] == "queued" || scale["state"] == "running"),
        "{scale}"
    );
    let id = scale["id"].as_str().unwrap();
    assert_eq!(ci.post(&format!("/operations/{id}/abort"), &json!({})).await.0, 202);
    wait_for_state(&ci, id, "aborted").await;
    let is_unlocked = async || run(&ci, &server, &command).await["kind"] != "busy";
    wait_until("the ensemble is unlocked", 10, is_unlocked).await;
    let outdated = run(&ci, &server, &command).await;
    assert_eq!(outdated["kind"], "plan_outdated", "a stale plan is refused: {outdated}");
}
