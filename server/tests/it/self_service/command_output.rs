//! The language and the words of the command's output.

use std::fs;

use axum::{Router, routing::get};
use tokio::net::TcpListener;

use crate::support::{
    environment::repository, kube::offline_cluster, shell::Shell, test_server::signed_in_to,
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn problems_are_chinese_only_on_request() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let viewer = api_client(&server, "viewer", "test/shop").await;
    let (code, error) = Shell::new(&server.url, &viewer.secret)
        .run(&["ensembles", "get", "test/lab/zk", "--language", "zh"])
        .await;
    assert!(code == 4 && error.contains("没有集群 lab/zk"), "{code}: {error}");
    let response = viewer
        .request("GET", "/ensembles/test/lab/zk")
        .header("accept-language", "zh")
        .send()
        .await
        .unwrap();
    assert!(response.text().await.unwrap().contains("lab/zk not found"));
}

#[tokio::test(flavor = "multi_thread")]
async fn piped_table_keeps_timestamps_unless_a_language_is_given() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    assert_eq!(shell.run(&["policies", "set", "test", "rules.create=needs_approval"]).await.0, 0);
    let (_, policy) = admin.get("/policy?scope=test").await;
    let at = policy["updatedAt"].as_str().unwrap();
    assert!(shell.run(&["policies", "list"]).await.1.contains(at));
    assert!(
        shell.run(&["policies", "list", "--language", "en", "-o", "json"]).await.1.contains(at)
    );
    let (_, table) = shell.run(&["policies", "list", "--language", "en"]).await;
    assert!(table.contains(" now ") || table.contains(" ago "), "{table}");
}

#[tokio::test(flavor = "multi_thread")]
async fn failure_says_that_the_server_is_of_another_release() {
    let document = fs::read(repository("end2end/released/openapi-8ac5f9c.json")).unwrap();
    let released = Router::new()
        .route("/api/v1/openapi.json", get(async move || document))
        .route("/api/v1/ensembles", get(async || r#"{"items": [{}], "next": null}"#));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, released).into_future());
    let (code, error) = Shell::new(&url, "mng_unused").run(&["ensembles", "list"]).await;
    assert!(code == 1 && error.contains("runs another release"), "{code}: {error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn failure_names_no_release_if_the_server_has_the_same() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let viewer = api_client(&server, "viewer", "test/shop").await;
    let shell = Shell::new(&server.url, &viewer.secret);
    let (code, error) = shell.run(&["ensembles", "get", "test/lab/zk"]).await;
    assert!(code == 4 && !error.contains("another release"), "{code}: {error}");
}
