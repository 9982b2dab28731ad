//! The clients that own and watch znodes.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_znode_shows_owning_client() {
    let fixture = Fixture::new("clients").await;
    let zk_client = fixture.zk_client().await;
    zk_client
        .create(&fixture.path("/held"), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let _watch = zk_client.get_and_watch_data(&fixture.root).await.unwrap();
    let session = zk_client.session_id().to_string();
    let (_, clients) = fixture.editor.get(&format!("{}/clients", fixture.ensemble_url)).await;
    let owner = clients["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|client| client["session"] == session.as_str())
        .unwrap_or_else(|| panic!("{clients}"));
    assert_eq!(owner["znodes"], json!([fixture.path("/held")]));
    assert_eq!(owner["watches"], 1);
    let import = fixture
        .apply(
            "import",
            json!({
                "znodes": [{ "path": fixture.path("/held"), "text": "mine" }],
                "replace": true,
            }),
        )
        .await;
    assert_eq!(
        (&import["conflicts"], fixture.text("/held").await.as_str()),
        (&json!(1), ""),
        "an import must not overwrite an ephemeral"
    );
    grant_editor_role(&fixture.server).await;
    let page = fixture
        .server
        .get(&format!("{}/znodes?path={}", fixture.ensemble_url, fixture.path("/held")))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains(&session) && page.contains("If this client stops, "), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_is_notified_of_znode_change_and_deletion() {
    let fixture = Fixture::new("followed").await;
    let url = format!(
        "{}/events/znodes{}?path={}",
        fixture.server.url,
        fixture.ensemble_url.trim_start_matches("/ensembles"),
        fixture.root
    );
    let mut stream = Events::from_response(fixture.server.client.get(url).send().await.unwrap());
    let mut wait_until = async |condition: fn(&Value) -> bool| {
        while !condition(
            &stream.next(Duration::from_secs(30)).await.expect("an event").data["update"]["page"]["state"],
        ) {}
    };
    wait_until(|current| current["exists"]["version"] == 0).await;
    fixture.apply("write", json!({ "path": fixture.root, "version": 0, "text": "changed" })).await;
    wait_until(|current| current["exists"]["version"] == 1).await;
    fixture.apply("delete", json!({ "path": fixture.root })).await;
    wait_until(|current| current == "gone").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn lock_shows_holder_and_waiters() {
    let fixture = Fixture::new("queue").await;
    let first = fixture.zk_client().await;
    let second = fixture.zk_client().await;
    first
        .create(&fixture.path("/lock"), b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let options = CreateMode::EphemeralSequential.with_acls(Acls::anyone_all());
    // The names sort by their prefix, but the queue is ordered by sequence number.
    first.create(&fixture.path("/lock/_c_f-lock-"), b"", &options).await.unwrap();
    second.create(&fixture.path("/lock/_c_a-lock-"), b"", &options).await.unwrap();
    grant_editor_role(&fixture.server).await;
    let queue = async || {
        let page = fixture
            .server
            .get(&format!("{}/znodes?path={}", fixture.ensemble_url, fixture.path("/lock")))
            .await
            .text()
            .await
            .unwrap();
        page.split_once("id=\"queue\"").expect("a panel for the queue").1.to_owned()
    };
    let html = queue().await;
    let position = |text: &str| html.find(text).unwrap_or_else(|| panic!("no {text} in {html}"));
    assert!(
        position("Holder") < position("_c_f-lock-")
            && position("_c_f-lock-") < position("Waiting")
            && position("Waiting") < position("_c_a-lock-"),
        "{html}"
    );
    drop(first);
    let is_handed_over = async || !queue().await.contains("_c_f-lock-");
    fixture.server.wait_until("the next client holds the lock", is_handed_over).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn rows_are_watched_while_page_is_open() {
    let fixture = Fixture::new("watched").await;
    for subpath in ["/a", "/b", "/c", "/c/not-shown"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath) })).await;
    }
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let mut stream = Events::from_response(
        fixture.server.get(&format!("/events/znodes/{ensemble}?path={}", fixture.root)).await,
    );
    // A client that may read only one subtree sees the watches within it.
    let reader =
        api_client(&fixture.server, "viewer", &format!("{ensemble}:{}", fixture.path("/c"))).await;
    let watches = async || {
        let (_, clients) = reader.get(&format!("{}/clients", fixture.ensemble_url)).await;
        clients["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|client| client["watches"].as_u64())
            .sum::<u64>()
    };
    let mut next_update = async || {
        stream.next(Duration::from_secs(30)).await.expect("an event").data["update"]["page"].take()
    };
    while next_update().await["state"]["exists"].is_null() {}
    fixture.server.wait_until("one row has one watch", async || watches().await == 1).await;
    fixture
        .apply("write", json!({ "path": fixture.path("/a"), "version": 0, "text": "new" }))
        .await;
    fixture.apply("delete", json!({ "path": fixture.path("/b") })).await;
    let expected = [json!([fixture.path("/a"), "changed"]), json!([fixture.path("/b"), "gone"])];
    fixture
        .server
        .wait_until("both are marked", async || {
            next_update().await["changed"]
                .as_array()
                .is_some_and(|moved| expected.iter().all(|change| moved.contains(change)))
        })
        .await;
    drop(stream);
    fixture.server.wait_until("all watches are removed", async || watches().await == 0).await;
}
