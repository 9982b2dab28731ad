//! The clients that own and watch znodes.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_znode_shows_owning_client() {
    let desk = Desk::new("clients").await;
    let other = desk.other().await;
    other.create(&desk.at("/held"), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();
    let _watch = other.get_and_watch_data(&desk.root).await.unwrap();
    let session = other.session_id().to_string();
    let (_, clients) = desk.editor.get(&format!("{}/clients", desk.address)).await;
    let own = clients["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|client| client["session"] == session.as_str())
        .unwrap_or_else(|| panic!("{clients}"));
    assert_eq!(own["znodes"], json!([desk.at("/held")]));
    assert_eq!(own["watches"], 1);
    let over = desk.done("import", json!({ "znodes": [{ "path": desk.at("/held"), "text": "mine" }], "replace": true })).await;
    assert_eq!((&over["conflicts"], desk.text("/held").await.as_str()), (&json!(1), ""), "an import must not overwrite an ephemeral");
    edits(&desk.panel).await;
    let page = desk.panel.get(&format!("{}/znodes?path={}", desk.address, desk.at("/held"))).await.text().await.unwrap();
    assert!(page.contains(&session) && page.contains("If this client stops, "), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_is_notified_of_znode_change_and_deletion() {
    let desk = Desk::new("followed").await;
    let address = format!("{}/events/znodes{}?path={}", desk.panel.url, desk.address.trim_start_matches("/ensembles"), desk.root);
    let mut stream = Events::of(desk.panel.client.get(address).send().await.unwrap());
    let mut until = async |wanted: fn(&Value) -> bool| {
        while !wanted(&stream.next(Duration::from_secs(30)).await.expect("an event").data["news"]["page"]["now"]) {}
    };
    until(|now| now["there"]["version"] == 0).await;
    desk.done("write", json!({ "path": desk.root, "version": 0, "text": "changed" })).await;
    until(|now| now["there"]["version"] == 1).await;
    desk.done("delete", json!({ "path": desk.root })).await;
    until(|now| now == "gone").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn lock_shows_holder_and_waiters() {
    let desk = Desk::new("queue").await;
    let (first, second) = (desk.other().await, desk.other().await);
    first.create(&desk.at("/lock"), b"", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.unwrap();
    let options = CreateMode::EphemeralSequential.with_acls(Acls::anyone_all());
    // The names sort by their prefix, but the queue is ordered by sequence number.
    first.create(&desk.at("/lock/_c_f-lock-"), b"", &options).await.unwrap();
    second.create(&desk.at("/lock/_c_a-lock-"), b"", &options).await.unwrap();
    edits(&desk.panel).await;
    let queue = async || {
        let page = desk.panel.get(&format!("{}/znodes?path={}", desk.address, desk.at("/lock"))).await.text().await.unwrap();
        page.split_once("id=\"queue\"").expect("a panel for the queue").1.to_owned()
    };
    let both = queue().await;
    let at = |text: &str| both.find(text).unwrap_or_else(|| panic!("no {text} in {both}"));
    assert!(at("Holder") < at("_c_f-lock-") && at("_c_f-lock-") < at("Waiting") && at("Waiting") < at("_c_a-lock-"), "{both}");
    drop(first);
    let is_next = async || !queue().await.contains("_c_f-lock-");
    desk.panel.until("the next client holds the lock", is_next).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn rows_are_watched_while_page_is_open() {
    let desk = Desk::new("watched").await;
    for below in ["/a", "/b", "/c", "/c/not-shown"] {
        desk.done("create", json!({ "path": desk.at(below) })).await;
    }
    let ensemble = desk.address.trim_start_matches("/ensembles/");
    let mut stream = Events::of(desk.panel.get(&format!("/events/znodes/{ensemble}?path={}", desk.root)).await);
    // A client that may read only one subtree sees the watches within it.
    let reader = program(&desk.panel, "viewer", &format!("{ensemble}:{}", desk.at("/c"))).await;
    let watches = async || {
        let (_, clients) = reader.get(&format!("{}/clients", desk.address)).await;
        clients["items"].as_array().unwrap().iter().filter_map(|client| client["watches"].as_u64()).sum::<u64>()
    };
    let mut news = async || stream.next(Duration::from_secs(30)).await.expect("an event").data["news"]["page"].take();
    while news().await["now"]["there"].is_null() {}
    desk.panel.until("one row has one watch", async || watches().await == 1).await;
    desk.done("write", json!({ "path": desk.at("/a"), "version": 0, "text": "new" })).await;
    desk.done("delete", json!({ "path": desk.at("/b") })).await;
    let both = [json!([desk.at("/a"), "changed"]), json!([desk.at("/b"), "gone"])];
    desk.panel
        .until("both are marked", async || news().await["moved"].as_array().is_some_and(|moved| both.iter().all(|one| moved.contains(one))))
        .await;
    drop(stream);
    desk.panel.until("all watches are removed", async || watches().await == 0).await;
}
