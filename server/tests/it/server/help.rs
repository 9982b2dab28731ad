//! The console serves the manual.

use reqwest::header::CONTENT_TYPE;

use crate::support::{kube::offline_cluster, test_server::signed_in_to};

#[tokio::test(flavor = "multi_thread")]
async fn manual_is_served_inside_the_frame() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    for (path, status) in [
        ("/help", 200),
        ("/help/runbooks", 200),
        ("/help/nothing", 404),
        ("/manual/images/nothing.png", 404),
    ] {
        assert_eq!(server.get(path).await.status(), status, "{path}");
    }
    let page = server.get("/help/runbooks/no-quorum").await.text().await.unwrap();
    for part in [
        r#"<h1 id="no-quorum">No quorum</h1>"#,
        r#"href="/help/runbooks/full-disk""#,
        r#"href="/help/runbooks/no-quorum" aria-current="page""#,
        r#"href="/problems""#,
    ] {
        assert!(page.contains(part), "{part} is missing from {page}");
    }
    assert_eq!(server.get("/manual/images/plan.png").await.headers()[CONTENT_TYPE], "image/png");
}
