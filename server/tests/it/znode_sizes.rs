//! Writes follow the ensemble's `jute.maxbuffer`, whether it was raised or lowered.

use serde_json::json;

use crate::support::{
    ensemble::{Shape, TestEnsemble},
    kazoo::kazoo,
    operations::serves,
    panel::{signed_in, test_cluster},
    people::program,
    shell::Shell,
};

#[tokio::test(flavor = "multi_thread")]
async fn writes_follow_jute_maxbuffer() {
    let start = async |bytes| TestEnsemble::shaped(&test_cluster(), 1, &Shape { max_buffer: Some(bytes), ..Shape::default() }).await;
    let (raised, lowered) = (start(4_000_000).await, start(100_000).await);
    let (panel, _database) = signed_in().await;
    for ensemble in [&raised, &lowered] {
        serves(&panel.panel.services, &ensemble.name()).await;
    }
    let editor = program(&panel, "editor", "*").await;
    let post = async |ensemble: &TestEnsemble, action: &str, body| {
        editor.post(&format!("/ensembles/{}/znode/{action}", ensemble.name()), &body).await
    };
    let tree = ["for n in range(30): zk.create(f'/small/{n}', bytes(20_000), makepath=True)", "zk.create('/large')"];
    kazoo(&raised.client_address().await, "/", &tree).await;
    let write = json!({ "path": "/large", "version": 0, "text": "x".repeat(3_100_000), "reason": "x" });
    assert_eq!(post(&raised, "write", write).await.0, 200);
    assert_eq!(kazoo(&raised.client_address().await, "/", &["result = len(zk.get('/large')[0])"]).await, 3_100_000);

    let shell = Shell::new(&panel.url, &editor.secret);
    let (from, to) = (raised.name().to_string(), lowered.name().to_string());
    let (code, said) = shell.says(&["znodes", "transfer", &from, "/large", &to, "--reason", "x"]).await;
    assert!(code != 0 && said.contains("/large has 3") && said.contains("jute.maxbuffer"), "{said}");
    let (code, said) = shell.says(&["znodes", "transfer", &from, "/small", &to, "--reason", "x"]).await;
    assert!(code == 0 && said.starts_with("created 31"), "in several transactions: {said}");

    // A request to set the data of `/small` has 26 bytes more.
    for (bytes, expected) in [(99_975, 422), (99_974, 200)] {
        let write = json!({ "path": "/small", "version": 0, "text": "x".repeat(bytes), "reason": "x" });
        assert_eq!(post(&lowered, "write", write).await.0, expected, "{bytes}");
    }
    let many = json!({ "znodes": vec![json!({ "path": "/a" }); 300_000], "reason": "x" });
    assert_eq!(post(&raised, "import", many).await.0, 413);
}
