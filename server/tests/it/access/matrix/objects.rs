//! Access decisions that depend on a znode path or a stored object, which the walk over all routes
//! doesn't cover.

use std::collections::BTreeSet;

use menagerie_model::access::Verb;
use serde_json::{Value, json};

use super::{REST_OPERATIONS, Requirement};
use crate::{
    rest::document::operations,
    support::{
        kazoo::kazoo,
        members::Members,
        test_server::{empty_namespace, shared_ensemble_path, shared_namespace, signed_in_to},
        users::{api_client, signed_in_user},
    },
};

/// Each operation on a znode, with its query or body for the znode `{p}`.
const ZNODE_OPERATIONS: &[(&str, &str)] = &[
    ("getZnode", "path={p}"),
    ("getPastZnode", "path={p}"),
    ("listChildren", "path={p}"),
    ("compareZnodes", "path={own}&other={p}"),
    ("compareZnodes", "path={p}&other={own}"),
    ("findZnodes", "path={p}&text=x"),
    ("getZnodeData", "path={p}"),
    ("listZnodeChanges", "path={p}"),
    ("exportZnodes", "path={p}"),
    ("getZnodeUsage", "path={p}"),
    ("getWrites", "path={p}"),
    ("importZnodes", r#"{"znodes":[{"path":"{p}/imported"}],"reason":"x"}"#),
    ("importZnodes", r#"{"znodes":[],"counters":[{"path":"{p}","sequence":50}],"reason":"x"}"#),
    ("createZnode", r#"{"path":"{p}/created","reason":"x"}"#),
    ("writeZnode", r#"{"path":"{p}","version":0,"text":"new","reason":"x"}"#),
    ("setZnodeAcl", r#"{"path":"{p}","version":0,"acl":["world:anyone:cdrwa"],"reason":"x"}"#),
    ("setZnodeQuota", r#"{"path":"{p}","znodes":100,"reason":"x"}"#),
    ("copyZnode", r#"{"path":"{p}/a","to":"{own}/from","reason":"x"}"#),
    ("copyZnode", r#"{"path":"{own}/a","to":"{p}/to","reason":"x"}"#),
    ("moveZnode", r#"{"path":"{p}/a","to":"{own}/moved-from","reason":"x"}"#),
    ("moveZnode", r#"{"path":"{own}/b","to":"{p}/moved-to","reason":"x"}"#),
    ("deleteZnode", r#"{"path":"{p}/c","reason":"x"}"#),
    ("clearZnode", r#"{"path":"{p}/queue","confirm":"queue","reason":"x"}"#),
];

#[tokio::test(flavor = "multi_thread")]
async fn path_scoped_role_applies_only_to_its_subtree() {
    let mut expected: BTreeSet<&str> = REST_OPERATIONS
        .iter()
        .filter(|(_, requirement, ..)| {
            matches!(
                requirement,
                Requirement::OnEnsemble(Verb::ZnodeRead | Verb::ZnodeWrite | Verb::ZnodeDelete)
            )
        })
        .map(|row| row.0)
        .collect();
    expected.retain(|id| {
        ![
            "listClients",
            "getClientLoad",
            "undoZnodeChange",
            "closeTenantZnodes",
            "uploadZnodes",
            "getZnodeChangeResult",
            "getZnodeImportResult",
        ]
        .contains(id)
    });
    assert_eq!(
        ZNODE_OPERATIONS.iter().map(|row| row.0).collect::<BTreeSet<_>>(),
        expected,
        "add the new operation above"
    );

    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let ensemble_url = shared_ensemble_path(&server).await;
    let zk_address = Members::shared().await.addresses[0].to_string();
    // One path is a string prefix of the other.
    let own = format!("/team-{:08x}", rand::random::<u32>());
    let other = format!("{own}-other");
    for root in [&own, &other] {
        kazoo(
            &zk_address,
            root,
            &["for name in ['a', 'b', 'c', 'queue/item']: \
                zk.create(f'{root}/{name}', makepath=True)"],
        )
        .await;
    }
    let global_editor = api_client(&server, "editor", "*").await;
    let (status, change) = global_editor
        .post(
            &format!("{ensemble_url}/znode/create"),
            &json!({ "path": format!("{other}/new"), "reason": "x" }),
        )
        .await;
    assert_eq!(status, 200, "{change}");
    let read_other = ["result = [repr(zk.get(root + below)) for below in ['', '/a', '/queue']]"];
    let before = kazoo(&zk_address, &other, &read_other).await;

    let editor = api_client(
        &server,
        "editor",
        &format!("{}:{own}", ensemble_url.trim_start_matches("/ensembles/")),
    )
    .await;
    let documented = operations();
    for (id, input) in ZNODE_OPERATIONS {
        let operation = documented.iter().find(|operation| operation.id == *id).unwrap();
        let url = operation.path.replacen("/ensembles/nothing/nothing/nothing", &ensemble_url, 1);
        // This ensemble has no exact backup, which only those who may read the path are told.
        let allowed = if *id == "getPastZnode" { 409 } else { 200 };
        for (path, expected) in [(&other, 404), (&own, allowed)] {
            let input = input.replace("{p}", path).replace("{own}", &own);
            let request = match operation.method.as_str() {
                "GET" => editor.request("GET", &format!("{url}?{input}")),
                method => editor
                    .request(method, &url)
                    .header("content-type", "application/json")
                    .body(input.clone()),
            };
            let response = request.send().await.unwrap();
            let status = response.status();
            assert_eq!(status, expected, "{id} {input}: {}", response.text().await.unwrap());
        }
    }
    assert_eq!(
        editor
            .post(&format!("{ensemble_url}/znode/undo"), &json!({ "number": change["number"] }))
            .await
            .0,
        404
    );
    for (path, expected) in [(&other, 404), (&own, 200)] {
        let file = json!({ "path": format!("{path}/uploaded") });
        let (status, upload) = editor.post(&format!("{ensemble_url}/znode/uploads"), &file).await;
        assert_eq!(status, 201, "{upload}");
        let import = json!({ "upload": upload["id"], "reason": "x" });
        let url = format!("{ensemble_url}/znode/import");
        assert_eq!(editor.post(&url, &import).await.0, expected, "{path}");
    }
    assert_eq!(kazoo(&zk_address, &other, &read_other).await, before);

    let mei = signed_in_user(
        &server,
        "mei",
        "editor",
        &format!("{}:{own}", ensemble_url.trim_start_matches("/ensembles/")),
    )
    .await;
    let response = mei.get(&format!("{ensemble_url}/znodes?path={own}")).await;
    assert_eq!(response.status(), 200);
    let page = response.text().await.unwrap();
    let offered = ["znodes", "timeline", "logs", "audit"]
        .map(|tab| page.contains(&format!(r#"href="{ensemble_url}/{tab}""#)));
    assert_eq!(
        offered,
        [true, true, false, false],
        "the frame offers only the tabs that she may open"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn removing_mute_or_threshold_needs_configure_on_scope() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let owner = api_client(&server, "admin", "test/shop").await;
    let outsiders = [
        api_client(&server, "viewer", "test/shop").await,
        api_client(&server, "admin", "test/lab").await,
    ];
    let settings: [(&str, Value); 2] = [
        ("/alert-mutes", json!({ "scope": "test/shop", "hours": 1, "reason": "x" })),
        ("/alert-thresholds", json!({ "scope": "test/shop", "rule": "latency", "limit": 100 })),
    ];
    for (list_url, setting) in settings {
        let (status, created) = owner.post(list_url, &setting).await;
        assert_eq!(status, 201, "{created}");
        let url = format!("{list_url}/{}", created["id"].as_str().unwrap());
        for outsider in &outsiders {
            let status = outsider.request("DELETE", &url).send().await.unwrap().status().as_u16();
            assert!([403, 404].contains(&status), "{url}: {status}");
        }
        assert_eq!(owner.request("DELETE", &url).send().await.unwrap().status(), 204);
    }
}
