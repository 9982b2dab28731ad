//! Logs of real members: merging, searching back to the first line, explanations and masking of
//! secrets.

use futures::future::join_all;
use serde_json::Value;
use tokio::net::TcpStream;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    operations::wait_until,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

/// On a pod's first start, the server gets an ID that is not in the server list. On the second, it
/// logs many lines before serving.
const START_SCRIPT: &str = r#"mkdir -p /data/log
if [ -f /data/myid ]; then
  echo $((${HOSTNAME##*-} + 1)) >/data/myid
  echo 'ssl.keyStore.password=hunter2'; echo '<script>needle</script>'
  for ((n = 0; n < 2500; n++)); do echo "filler $n"; done
else echo 9 >/data/myid; fi
SERVER_JVMFLAGS='-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1' exec zkServer.sh start-foreground
"#;

#[tokio::test(flavor = "multi_thread")]
async fn logs_are_merged_searched_explained_and_masked() {
    let options = EnsembleOptions {
        zoo_cfg: "maxClientCnxns=20\n",
        files: vec![("start.sh", START_SCRIPT.into())],
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 2, &options).await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let operator = api_client(&server, "operator", "*").await;
    let logs = format!("/ensembles/{}/logs", ensemble.name());
    let status = || server.app.services.lookup().status_of(&ensemble.name());
    wait_until("both members are serving", 300, async || {
        status().is_ok_and(|status| {
            status
                .members
                .iter()
                .all(|member| member.state.is_serving() && member.facts.as_ref().unwrap().ready)
        })
    })
    .await;
    let search = async |query: &str| -> Vec<Value> {
        let (_, page) = operator.get(&format!("{logs}?{query}")).await;
        page["items"].as_array().unwrap_or_else(|| panic!("{page}")).clone()
    };
    let explains = |entry: &Value, text: &str| {
        entry["explanation"].as_str().is_some_and(|explanation| explanation.contains(text))
    };
    let errors = search("level=error&pod=zk-1").await;
    assert!(
        errors.iter().all(|entry| entry["pod"] == "zk-1" && entry["level"] == "error"),
        "{errors:?}"
    );
    assert!(
        errors
            .iter()
            .any(|entry| entry["previous"] == true
                && explains(entry, "ID 9 is not in the server list")),
        "{errors:?}"
    );
    assert_eq!([search("text=NEEDLE").await.len(), search("text=hunter").await.len()], [2, 0]);
    let page = server.get(&format!("{logs}?text=needle")).await.text().await.unwrap();
    assert!(page.contains("&lt;script&gt;needle") && !page.contains("<script>needle"));

    // The search matches lines 2, 20 to 29, 200 to 299 and 2000 to 2499 of both pods.
    let mut entries = Vec::new();
    let mut before = Some(String::new());
    while let Some(time) = before {
        let (_, page) = operator.get(&format!("{logs}?text=filler+2&before={time}")).await;
        entries.extend(
            page["items"].as_array().unwrap().iter().map(|entry| {
                ["at", "pod", "text"].map(|key| entry[key].as_str().unwrap()).join(" ")
            }),
        );
        before = page["older"].as_str().map(str::to_owned);
    }
    let file = operator
        .request("GET", &format!("{logs}/export"))
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    assert_eq!(entries.len(), 2 * 611);
    assert!(file.lines().filter(|line| line.contains("filler 2")).eq(entries.iter().rev()));
    assert!(
        file.contains("password=[masked]")
            && !file.contains("hunter2")
            && file.contains("not in the peer list")
    );

    let address = format!(
        "{}:2181",
        status().unwrap().members[0].facts.as_ref().unwrap().ip.clone().unwrap()
    );
    // A server counts a connection a moment after accepting it, so a burst may exceed the limit.
    let mut connections = Vec::new();
    let recent = format!("pod=zk-0&level=warn&since={}", server.app.services.clock.now().rfc3339());
    wait_until("the limit is explained", 10, async || {
        connections.extend(join_all((0..5).map(|_| TcpStream::connect(&address))).await);
        search(&recent).await.iter().any(|entry| explains(entry, "maxClientCnxns"))
    })
    .await;
    assert!(
        search("text=running+stat").await.is_empty()
            && search("text=Processing+srvr").await.is_empty()
    );
    assert!(!search("text=Processing+srvr&probes=true").await.is_empty());

    assert_eq!(operator.get(&format!("{logs}?pod=coredns")).await.0, 404);
    for field in ["level", "since", "before"] {
        assert_eq!(operator.get(&format!("{logs}?{field}=loud")).await.1["field"], field);
    }
}
