//! Access decisions that depend on a znode path or a stored object, which the walk over all routes doesn't cover.

use std::collections::BTreeSet;

use menagerie_model::access::Verb;
use serde_json::{Value, json};

use super::{Needs, REST};
use crate::{
    rest_document::operations,
    support::{
        kazoo::kazoo,
        members::Members,
        panel::{known, signed_in},
        people::program,
    },
};

/// Each operation on a znode, with its query or body for the znode `{p}`.
const ON_A_ZNODE: &[(&str, &str)] = &[
    ("getZnode", "path={p}"),
    ("listChildren", "path={p}"),
    ("compareZnodes", "path={own}&other={p}"),
    ("compareZnodes", "path={p}&other={own}"),
    ("findZnodes", "path={p}&text=x"),
    ("getZnodeData", "path={p}"),
    ("listZnodeChanges", "path={p}"),
    ("exportZnodes", "path={p}"),
    ("getZnodeUsage", "path={p}"),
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
    let mut expected: BTreeSet<&str> = REST
        .iter()
        .filter(|(_, needs, _)| matches!(needs, Needs::On(Verb::ZnodeRead | Verb::ZnodeWrite | Verb::ZnodeDelete)))
        .map(|row| row.0)
        .collect();
    expected.retain(|id| !["listClients", "undoZnodeChange"].contains(id));
    assert_eq!(ON_A_ZNODE.iter().map(|row| row.0).collect::<BTreeSet<_>>(), expected, "add the new operation above");

    let (panel, _database) = signed_in().await;
    let address = known(&panel).await;
    let server = Members::shared().await.addresses[0].to_string();
    // One path is a string prefix of the other.
    let own = format!("/team-{:08x}", rand::random::<u32>());
    let other = format!("{own}-other");
    for root in [&own, &other] {
        kazoo(&server, root, &["for name in ['a', 'b', 'c', 'queue/item']: zk.create(f'{root}/{name}', makepath=True)"]).await;
    }
    let everywhere = program(&panel, "editor", "*").await;
    let (status, change) =
        everywhere.post(&format!("{address}/znode/create"), &json!({ "path": format!("{other}/new"), "reason": "x" })).await;
    assert_eq!(status, 200, "{change}");
    let read_other = ["result = [repr(zk.get(root + below)) for below in ['', '/a', '/queue']]"];
    let before = kazoo(&server, &other, &read_other).await;

    let editor = program(&panel, "editor", &format!("{}:{own}", address.trim_start_matches("/ensembles/"))).await;
    let documented = operations();
    for (id, input) in ON_A_ZNODE {
        let operation = documented.iter().find(|operation| operation.id == *id).unwrap();
        let url = operation.path.replacen("/ensembles/nothing/nothing/nothing", &address, 1);
        for (path, expected) in [(&other, 404), (&own, 200)] {
            let input = input.replace("{p}", path).replace("{own}", &own);
            let request = match operation.method.as_str() {
                "GET" => editor.ask("GET", &format!("{url}?{input}")),
                method => editor.ask(method, &url).header("content-type", "application/json").body(input.clone()),
            };
            let answer = request.send().await.unwrap();
            let status = answer.status();
            assert_eq!(status, expected, "{id} {input}: {}", answer.text().await.unwrap());
        }
    }
    assert_eq!(editor.post(&format!("{address}/znode/undo"), &json!({ "number": change["number"] })).await.0, 404);
    assert_eq!(kazoo(&server, &other, &read_other).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn removing_mute_or_threshold_needs_configure_on_scope() {
    let (panel, _database) = signed_in().await;
    let owner = program(&panel, "admin", "test/shop").await;
    let strangers = [program(&panel, "viewer", "test/shop").await, program(&panel, "admin", "test/lab").await];
    let settings: [(&str, Value); 2] = [
        ("/alert-mutes", json!({ "scope": "test/shop", "hours": 1, "reason": "x" })),
        ("/alert-thresholds", json!({ "scope": "test/shop", "rule": "latency", "limit": 100 })),
    ];
    for (list, setting) in settings {
        let (status, created) = owner.post(list, &setting).await;
        assert_eq!(status, 201, "{created}");
        let address = format!("{list}/{}", created["id"].as_str().unwrap());
        for stranger in &strangers {
            let status = stranger.ask("DELETE", &address).send().await.unwrap().status().as_u16();
            assert!([403, 404].contains(&status), "{address}: {status}");
        }
        assert_eq!(owner.ask("DELETE", &address).send().await.unwrap().status(), 204);
    }
}
