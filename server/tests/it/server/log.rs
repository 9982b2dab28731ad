//! The server's log tells which request a line belongs to.

use std::{process::Stdio, time::Duration};

use menagerie_core::tls::http_client;
use reqwest::redirect::Policy;
use serde_json::{Value, json};
use tokio::time::timeout;

use crate::support::{
    kube::offline_cluster,
    process::{ServerProcess, free_address, wait_until_listening},
};

#[tokio::test]
async fn warning_of_a_request_has_the_id_that_its_response_shows() {
    let (listen, no_database) = (free_address(), free_address());
    let cluster = offline_cluster();
    let config = format!(
        "listen = '{listen}'\ndatabase_url = 'postgres://{no_database}/m'\nlog = {{ filter = \
         'warn' }}\nclusters = [{{ name = 'test', kubeconfig = '{}' }}]\n",
        cluster.kubeconfig.unwrap().display(),
    );
    let mut server =
        ServerProcess::start_prepared(listen, &config, |command| command.stderr(Stdio::piped()));
    wait_until_listening(listen).await;

    let client = http_client().no_proxy().redirect(Policy::none()).build().unwrap();
    let form =
        client.post(format!("http://{listen}/login")).header("sec-fetch-site", "same-origin");
    let response = form
        .header("content-type", "application/x-www-form-urlencoded")
        .body("name=mei&password=x")
        .send()
        .await
        .unwrap();
    let id = response.headers()["x-request-id"].to_str().unwrap();

    let mut lines = server.stderr_lines();
    loop {
        let line: Value = timeout(Duration::from_secs(60), lines.next_line())
            .await
            .unwrap()
            .unwrap()
            .unwrap()
            .parse()
            .unwrap();
        if line["level"] == "WARN" && line["request.id"] == id {
            assert_eq!(line["span"], json!({"name": "request", "request.id": id}), "{line}");
            return;
        }
    }
}
