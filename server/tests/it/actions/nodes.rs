//! The form and the REST API reject an unschedulable ensemble before anything is created, and
//! report the field and the reason.

use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn unschedulable_ensemble_is_rejected_with_reason() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let ci = api_client(&server, "operator", &format!("test/{}", ensemble.namespace)).await;
    let body = |fields: serde_json::Value| {
        let mut body = json!({
            "cluster": "test",
            "namespace": ensemble.namespace,
            "name": "zk",
            "members": 3,
            "version": "3.9.7",
            "cpu": "20m",
            "memory": "256Mi",
            "heapMb": 96,
            "storage": "100Mi",
            "reason": "a new service",
        });
        body.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        body
    };
    let can_plan = async || ci.post("/ensembles?dryRun=true", &body(json!({}))).await.0 == 200;
    server.wait_until("the server has read the cluster", can_plan).await;

    let reason = "The one node could not take a pod: 1 lacks the label disk=none-has-it.";
    for path in ["/ensembles", "/ensembles?dryRun=true"] {
        for (fields, field, reason) in [
            (json!({"nodeSelector": "disk=none-has-it"}), "nodeSelector", reason),
            (json!({"memory": "64Ti"}), "memory", "1 has less memory for pods than 64Ti"),
            (
                json!({"antiAffinity": "required_hostname"}),
                "antiAffinity",
                "3 members must run on different nodes, and 1 could take one.",
            ),
        ] {
            let (status, problem) = ci.post(path, &body(fields)).await;
            assert_eq!(
                (status, problem["field"].as_str()),
                (422, Some(field)),
                "{path}: {problem}"
            );
            assert!(problem.to_string().contains(reason), "{path}: {problem}");
        }
    }
    let basics = [
        ("cluster", "test"),
        ("namespace", &ensemble.namespace),
        ("name", "zk"),
        ("members", "3"),
        ("version", "3.9.7"),
    ];
    let sizes = [
        ("cpu", "20m"),
        ("memory", "256Mi"),
        ("heap_mb", "96"),
        ("storage", "100Mi"),
        ("storage_class", ""),
        ("volumes", "retain"),
    ];
    let options = [("nodeSelector", "disk=none-has-it"), ("review", "yes")];
    let mut url = reqwest::Url::parse(&format!("{}/create", server.url)).unwrap();
    url.query_pairs_mut().extend_pairs(basics.iter().chain(&sizes).chain(&options));
    let page = server.client.get(url).send().await.unwrap().text().await.unwrap();
    assert!(page.contains(reason) && page.contains("Node selector"), "{page}");
    let driver = [("driver", "stateful_set"), ("reason", "CHG-9"), ("fingerprint", "")];
    let form: Vec<_> =
        basics.iter().chain(&sizes).chain(&options).chain(&driver).copied().collect();
    let location = TestServer::location(&server.post("/create", &form).await);
    assert!(
        location.contains("problem=invalid") && location.contains("nodeSelector=disk"),
        "{location}"
    );
    assert_eq!(ensemble.pod_uids().await, [""; 0], "nothing was created");
}
