//! The language and the words of the command's output.

use crate::support::{kube::offline_cluster, shell::Shell, test_server::signed_in_to, users::api_client};

#[tokio::test(flavor = "multi_thread")]
async fn problems_are_chinese_only_on_request() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let viewer = api_client(&server, "viewer", "test/shop").await;
    let (code, error) = Shell::new(&server.url, &viewer.secret).run(&["ensembles", "get", "test/lab/zk", "--language", "zh"]).await;
    assert!(code == 4 && error.contains("没有集群 lab/zk"), "{code}: {error}");
    let response = viewer.request("GET", "/ensembles/test/lab/zk").header("accept-language", "zh").send().await.unwrap();
    assert!(response.text().await.unwrap().contains("lab/zk not found"));
}
