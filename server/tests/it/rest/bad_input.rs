//! Invalid input over HTTP gets a clear error that names the field and preserves the form's values.
//! It never causes a server error.

use menagerie_core::config::ClusterConfig;
use menagerie_model::actions::intent::Intent;
use reqwest::{Response, StatusCode, Url};
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    ensemble::TestEnsemble,
    members::{Members, connector},
    operations::{wait_for_plan, wait_until_healthy},
    postgres::TestDatabase,
    reader::ensemble_name,
    test_server::{TestServer, config, test_cluster},
};

/// Pairs of a field name and an invalid value.
const INVALID_FIELDS: [(&str, &str); 18] = [
    ("cluster", "nowhere"),
    ("namespace", "Shop"),
    ("namespace", ""),
    ("name", "Zk_Shop"),
    ("name", "-zk"),
    ("name", "zk-with-a-name-that-is-longer-than-a-label-of-kubernetes-may-ever-be"),
    ("members", "2"),
    ("members", "0"),
    ("members", "-3"),
    ("members", "three"),
    ("version", "9.9.9"),
    ("cpu", "fast"),
    ("memory", "1 elephant"),
    ("heap_mb", "4096"),
    ("storage", "1"),
    ("storage_class", "gold"),
    ("volumes", "ephemeral"),
    ("volumes", "for ever"),
];

async fn start_server(clusters: Vec<ClusterConfig>) -> (TestServer, TestDatabase) {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), clusters)).await;
    server.sign_in().await;
    (server, database)
}

fn form_with(field: &str, value: &str) -> Vec<(String, String)> {
    let valid = [
        ("cluster", "test"),
        ("namespace", "shop"),
        ("name", "zk-shop"),
        ("members", "3"),
        ("version", "3.9.7"),
        ("cpu", "250m"),
    ];
    let more = [
        ("memory", "512Mi"),
        ("heap_mb", "256"),
        ("storage", "1Gi"),
        ("storage_class", ""),
        ("volumes", "retain"),
    ];
    let to_pair = |(key, valid): &(&str, &str)| {
        (key.to_string(), if *key == field { value } else { valid }.to_owned())
    };
    valid.iter().chain(&more).map(to_pair).collect()
}

fn query_pairs(location: &str) -> Vec<(String, String)> {
    let url = Url::parse("http://panel").and_then(|base| base.join(location)).unwrap();
    url.query_pairs().map(|(key, value)| (key.into_owned(), value.into_owned())).collect()
}

/// Returns the opening tag of the element whose ID is `field`.
fn input_tag<'a>(html: &'a str, field: &str) -> &'a str {
    let id_offset =
        html.find(&format!(" id=\"{field}\"")).unwrap_or_else(|| panic!("no field {field}"));
    let start = html[..id_offset].rfind('<').unwrap_or(id_offset);
    &html[start..start + html[start..].find('>').unwrap_or(0)]
}

async fn body_text(response: Response) -> String {
    response.text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn create_form_marks_invalid_field_and_keeps_input() {
    let (server, _database) = start_server(vec![test_cluster()]).await;
    for (field, value) in INVALID_FIELDS {
        let form = form_with(field, value);
        let mut url = Url::parse(&format!("{}/create", server.url)).unwrap();
        url.query_pairs_mut().extend_pairs(&form).append_pair("review", "yes");
        let page = server.client.get(url).send().await.unwrap();
        assert!(page.status().as_u16() < 500, "{field}={value}: {}", page.status());
        let html = body_text(page).await;
        match field {
            "members" => {
                assert!(html.contains("id=\"members-err\""), "{field}={value} is not marked")
            }
            _ => assert!(
                input_tag(&html, field).contains("aria-invalid=\"true\""),
                "{field}={value} is not marked: {}",
                input_tag(&html, field)
            ),
        }

        let mut params: Vec<(&str, &str)> =
            form.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect();
        params.extend([("review", "yes"), ("reason", "CHG-9"), ("fingerprint", "")]);
        let refused = server.post("/create", &params).await;
        assert_eq!(refused.status(), StatusCode::SEE_OTHER, "{field}={value}");
        let redirect_query = query_pairs(&TestServer::location(&refused));
        assert!(
            redirect_query.contains(&("problem".into(), "invalid".into())),
            "{field}={value}: {redirect_query:?}"
        );
        assert!(
            redirect_query.contains(&("reason".into(), "CHG-9".into())),
            "{field}={value}: the reason is lost"
        );
        let is_preserved = |(key, value): &(String, String)| {
            value.is_empty() || redirect_query.iter().any(|(k, v)| (k, v) == (key, value))
        };
        assert!(form.iter().all(is_preserved), "{field}={value}: {redirect_query:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn second_confirmation_conflicts_with_running_operation() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = start_server(vec![ensemble.cluster()]).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    let restart_url = format!("/ensembles/test/{}/zk/restart", ensemble.namespace);
    let confirm = [("reason", "CHG-1"), ("fingerprint", plan.fingerprint.as_str())];

    let running = TestServer::location(&server.post(&restart_url, &confirm).await);
    assert!(running.starts_with("/operations/"), "{running}");
    let refused = TestServer::location(&server.post(&restart_url, &confirm).await);
    let page = server.get(&refused).await;
    assert_eq!(page.status(), StatusCode::CONFLICT, "{refused}");
    assert!(body_text(page).await.contains(&running), "the page links to the running operation");
}

#[tokio::test(flavor = "multi_thread")]
async fn znode_page_handles_bad_paths_and_large_binary_data() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = start_server(vec![ensemble.cluster()]).await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    let binary: Vec<u8> = (0..1_000_000_u32).map(|n| (n % 251) as u8).collect();
    client
        .create("/blob", &binary, &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();

    let open = async |path: &str| {
        let mut url =
            Url::parse(&format!("{}/ensembles/test/{}/zk/znodes", server.url, ensemble.namespace))
                .unwrap();
        url.query_pairs_mut().append_pair("path", path);
        server.client.get(url).send().await.unwrap()
    };
    for malformed in ["/a//b", "/a/../b", "/a\u{0}b", "/\u{1f600}", &"/x".repeat(2_000)] {
        let response = open(malformed).await;
        assert_eq!(response.status(), StatusCode::UNPROCESSABLE_ENTITY, "{malformed:.20}");
    }
    for pasted in ["/blob/", "zk-0:2181/blob"] {
        assert!(
            TestServer::location(&open(pasted).await).ends_with("/znodes?path=%2Fblob"),
            "{pasted}"
        );
    }
    client
        .create("/a\u{202e}b", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    assert!(
        body_text(open("/").await).await.contains(r">a\u{202e}b<"),
        "a right-to-left override in a name is escaped"
    );
    let search_response = open("no-slash").await;
    assert!(
        TestServer::location(&search_response).contains("/znodes/find?text=no-slash"),
        "input that is not a path starts a search"
    );
    for gone in ["/no/such", &"/x".repeat(256)] {
        assert_eq!(open(gone).await.status(), StatusCode::NOT_FOUND, "{gone:.20}");
    }
    let missing = body_text(open("/blob/gone").await).await;
    let link = missing.split("<a ").find(|link| link.contains(">Open its parent<")).unwrap();
    assert!(
        link.contains(&format!("/ensembles/{}/znodes?path=%2Fblob\"", ensemble.name())),
        "{link}"
    );
    let blob_page = open("/blob").await;
    assert_eq!(blob_page.status(), StatusCode::OK);
    let html = body_text(blob_page).await;
    assert!(html.contains("00 01 02 03"), "binary is shown as hex");
    assert!(html.len() < 300_000, "a page never carries the whole megabyte: {} bytes", html.len());
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_cluster_does_not_affect_others() {
    let kubeconfig_file = tempfile::NamedTempFile::new().unwrap();
    let kubeconfig = "{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, \
        context: {cluster: c, user: u}}], clusters: [{name: c, cluster: {server: \
        'https://127.0.0.1:1'}}], users: [{name: u, user: {token: none}}]}";
    std::fs::write(kubeconfig_file.path(), kubeconfig).unwrap();
    let unreachable = ClusterConfig {
        name: "silent".into(),
        kubeconfig: Some(kubeconfig_file.path().into()),
        ..test_cluster()
    };
    let ensemble = Members::shared().await;
    let (server, _database) = start_server(vec![ensemble.cluster(), unreachable]).await;
    wait_until_healthy(&server.app.services, &ensemble_name(ensemble)).await;

    let fleet = body_text(server.get("/").await).await;
    assert!(fleet.contains(&ensemble.namespace), "the other cluster's ensembles are listed");
    let plan = server.get(&format!("/ensembles/test/{}/zk/restart", ensemble.namespace)).await;
    assert_eq!(plan.status(), StatusCode::OK);
    let form: Vec<(String, String)> = form_with("cluster", "silent");
    let mut params: Vec<(&str, &str)> =
        form.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect();
    params.extend([("review", "yes"), ("reason", "CHG-9"), ("fingerprint", "")]);
    let refused = server.get(&TestServer::location(&server.post("/create", &params).await)).await;
    assert_eq!(refused.status(), StatusCode::UNPROCESSABLE_ENTITY);
    assert!(
        input_tag(&body_text(refused).await, "cluster").contains("aria-invalid=\"true\""),
        "an unreachable cluster is not offered"
    );
}
