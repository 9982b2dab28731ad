//! A large change to znodes gives the same result whether its caller waits, asks later or repeats
//! the request.

use serde_json::json;

use crate::support::{
    test_server::{shared_ensemble_path, shared_namespace, signed_in_to},
    users::{api_client, status_and_json},
};

#[tokio::test(flavor = "multi_thread")]
async fn operation_gives_its_result_to_later_and_repeated_requests() {
    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let url = format!("{}/znode", shared_ensemble_path(&server).await);
    let editor = api_client(&server, "editor", "*").await;
    let root = format!("/rest-{:08x}", rand::random::<u32>());
    let mut file = String::from("{\"path\":\"/t\"}\n");
    file.extend((0..3_000).map(|n| format!("{{\"path\":\"/t/{n}\",\"text\":\"x\"}}\n")));
    let request = editor.request("POST", &format!("{url}/uploads?under={root}")).body(file);
    let (status, upload) = status_and_json(request.send().await.unwrap()).await;
    assert_eq!((status, &upload["znodes"]), (201, &json!(3_001)), "{upload}");

    let body = json!({ "upload": upload["id"], "under": root, "reason": "x" });
    let (status, operation) = editor.post(&format!("{url}/import?wait=0"), &body).await;
    assert_eq!((status, &operation["action"]), (202, &json!("import_znodes")), "{operation}");
    let id = operation["id"].as_str().unwrap();
    let (status, imported) = editor.get(&format!("{url}/import/result?operation={id}")).await;
    assert_eq!((status, &imported["created"]), (200, &json!(3_001)), "{imported}");

    let clear = async || {
        let body = json!({ "path": root, "confirm": &root[1..], "reason": "x" });
        let request = editor.request("POST", &format!("{url}/clear")).json(&body);
        status_and_json(request.header("idempotency-key", "k-1").send().await.unwrap()).await
    };
    let (first, second) = tokio::join!(clear(), clear());
    assert_eq!((first.0, &first.1["cleared"]["deleted"]), (200, &json!(3_000)), "{}", first.1);
    assert_eq!(first, second);
    let (_, operations) = editor.get("/operations").await;
    let id = operations["items"][0]["id"].as_str().unwrap();
    assert_eq!(editor.get(&format!("{url}/result?operation={id}&wait=5")).await, first);
}
