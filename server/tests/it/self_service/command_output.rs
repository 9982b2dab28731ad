//! The language and the words of the command's output.

use crate::support::{
    kube::offline_cluster, shell::Shell, test_server::signed_in_to, users::api_client,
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
