//! Znode changes on a real ensemble: version checks, audit records and undo.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn write_and_undo_check_the_version() {
    let fixture = Fixture::new("written").await;
    let path = fixture.path("/a");
    let other = fixture.zk_client().await;
    let created = fixture.apply("create", json!({ "path": path, "text": "one" })).await;
    assert_eq!(created["path"], path.as_str());
    let written =
        fixture.apply("write", json!({ "path": path, "version": 0, "base64": "dHdv" })).await;
    assert_eq!(fixture.text("/a").await, "two");

    assert!(
        fixture
            .expect_refusal("write", json!({ "path": path, "version": 0, "text": "late" }))
            .await
            .contains("has version 1 now")
    );
    let (status, _) = fixture.undo(&written).await;
    assert_eq!((status, fixture.text("/a").await.as_str()), (200, "one"));
    let (_, twice) = fixture.undo(&written).await;
    assert_eq!(twice["kind"], "znode_blocked");

    let rewritten =
        fixture.apply("write", json!({ "path": path, "version": 2, "text": "three" })).await;
    other.set_data(&path, b"theirs", None).await.unwrap();
    let (status, problem) = fixture.undo(&rewritten).await;
    assert_eq!((status, fixture.text("/a").await.as_str()), (409, "theirs"), "{problem}");
    assert!(problem["title"].as_str().unwrap().contains("changed again"), "{problem}");

    let (_, changes) = fixture
        .editor
        .get(&format!("{}/znode/changes?path={}", fixture.ensemble_url, fixture.root))
        .await;
    let history: Vec<_> = changes["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|change| (&change["action"], &change["result"], &change["undone"]))
        .collect();
    // Newest first: the failed undo, the last write, the undo, the write that it undid, and both
    // creations.
    let [failed, _, undo, undone, ..] = history[..] else { panic!("{changes}") };
    assert_eq!(failed, (&json!("undo_znode_change"), &json!("failed"), &json!(false)));
    assert_eq!(
        (undo.1, undone),
        (&json!("done"), (&json!("write_znode"), &json!("done"), &json!(true)))
    );
    let admin = api_client(&fixture.server, "admin", "*").await;
    let (_, audit) = admin.get("/audit?action=write_znode").await;
    let recorded = &audit["items"][0];
    assert_eq!(
        (recorded["reason"].as_str(), recorded["result"].as_str()),
        (Some("CHG-7"), Some("done")),
        "{recorded}"
    );
    assert!(!audit.to_string().contains("three"), "the audit must not contain znode data: {audit}");
}

#[tokio::test(flavor = "multi_thread")]
async fn subtree_delete_needs_count_and_can_be_undone() {
    let fixture = Fixture::new("subtree").await;
    for subpath in ["/t", "/t/a", "/t/a/b", "/t/c"] {
        fixture
            .apply(
                "create",
                json!({
                    "path": fixture.path(subpath),
                    "text": subpath,
                    "acl": ["world:anyone:cdrwa", "ip:10.0.0.0/8:r"],
                }),
            )
            .await;
    }
    let tree = fixture.path("/t");
    assert!(
        fixture.expect_refusal("delete", json!({ "path": tree })).await.contains("has 2 children")
    );
    let (_, plan) = fixture
        .editor
        .post(
            &format!("{}/znode/delete?dryRun=true", fixture.ensemble_url),
            &json!({ "path": tree }),
        )
        .await;
    assert_eq!(
        (plan["below"]["count"].as_u64(), plan["below"]["first"][0].as_str()),
        (Some(4), Some(tree.as_str())),
        "{plan}"
    );
    assert!(
        fixture
            .expect_refusal("delete", json!({ "path": tree, "below": 3 }))
            .await
            .contains("has 4 znodes now")
    );
    let deleted = fixture.apply("delete", json!({ "path": tree, "below": 4 })).await;
    assert_eq!(fixture.znode("/t").await.0, 404);

    assert_eq!(fixture.undo(&deleted).await.0, 200);
    assert_eq!(fixture.text("/t/a/b").await, "/t/a/b");
    assert_eq!(fixture.znode("/t/c").await.1["acl"].as_array().unwrap().len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_keeps_source_and_move_removes_it() {
    let fixture = Fixture::new("copied").await;
    for subpath in ["/from", "/from/a", "/from/b"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath), "text": subpath })).await;
    }
    let from = fixture.path("/from");
    let to = fixture.path("/to");
    assert!(
        fixture
            .expect_refusal("copy", json!({ "path": from, "to": format!("{from}/a/x") }))
            .await
            .contains("inside the znode itself")
    );
    fixture.apply("copy", json!({ "path": from, "to": to })).await;
    assert_eq!(
        (fixture.text("/to/b").await, fixture.text("/from/b").await),
        ("/from/b".into(), "/from/b".into())
    );
    assert!(
        fixture
            .expect_refusal("copy", json!({ "path": from, "to": to }))
            .await
            .contains("already exists")
    );
    let moved = fixture.apply("move", json!({ "path": from, "to": fixture.path("/new") })).await;
    assert_eq!(
        (fixture.znode("/from").await.0, fixture.text("/new/a").await.as_str()),
        (404, "/from/a")
    );
    assert_eq!(fixture.undo(&moved).await.0, 200);
    assert_eq!(
        (fixture.znode("/new").await.0, fixture.text("/from/a").await.as_str()),
        (404, "/from/a")
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_and_reserved_znodes_are_protected() {
    let fixture = Fixture::new("kept").await;
    let ephemeral = fixture.path("/held");
    let other = fixture.zk_client().await;
    other
        .create(&ephemeral, b"mine", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let refused = fixture.expect_refusal("delete", json!({ "path": ephemeral })).await;
    assert!(refused.contains("A client holds"), "{refused}");
    assert!(
        fixture
            .expect_refusal("create", json!({ "path": format!("{ephemeral}/child") }))
            .await
            .contains("ephemeral")
    );
    fixture.apply("delete", json!({ "path": ephemeral, "confirm": "held" })).await;
    assert_eq!(fixture.znode("/held").await.0, 404);
    for (action, body) in [
        ("delete", json!({ "path": "/zookeeper/quota" })),
        ("create", json!({ "path": "/zookeeper/x" })),
        ("delete", json!({ "path": "/" })),
        ("copy", json!({ "path": fixture.root, "to": "/zookeeper/x" })),
    ] {
        assert!(fixture.expect_refusal(action, body).await.contains("is reserved"), "{action}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn create_supports_modes_and_names_invalid_fields() {
    let fixture = Fixture::new("modes").await;
    let sequential =
        fixture.apply("create", json!({ "path": fixture.path("/n-"), "mode": "sequential" })).await;
    assert_eq!(sequential["path"], format!("{}0000000000", fixture.path("/n-")));
    assert_eq!(fixture.undo(&sequential).await.0, 200);
    assert_eq!(fixture.znode("/n-0000000000").await.0, 404);
    fixture.apply("create", json!({ "path": fixture.path("/box"), "mode": "container" })).await;
    let refused = fixture
        .expect_refusal("create", json!({ "path": fixture.path("/ttl"), "ttlSeconds": 60 }))
        .await;
    assert!(
        refused.contains("can't create"),
        "TTL znodes are disabled on these servers: {refused}"
    );
    assert!(
        fixture
            .expect_refusal("create", json!({ "path": fixture.path("/no/parent") }))
            .await
            .contains("has no parent")
    );
    for (action, body, field) in [
        ("create", json!({ "path": "relative" }), "path"),
        ("create", json!({ "path": fixture.path("/x"), "mode": "ephemeral" }), "mode"),
        ("create", json!({ "path": fixture.path("/x"), "base64": "?" }), "data"),
        ("create", json!({ "path": fixture.path("/x"), "text": "x".repeat(1_048_576) }), "data"),
        ("acl", json!({ "path": fixture.root, "version": 0, "acl": ["anyone"] }), "acl"),
        ("copy", json!({ "path": fixture.root, "to": "/a//b" }), "to"),
    ] {
        let (status, problem) = fixture.request(action, body).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn recursive_acl_change_keeps_digests_masked() {
    let fixture = Fixture::new("acl").await;
    fixture
        .apply(
            "create",
            json!({
                "path": fixture.path("/a"),
                "acl": ["world:anyone:cdrwa", "digest:ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r"],
            }),
        )
        .await;
    fixture.apply("create", json!({ "path": fixture.path("/a/b") })).await;
    let acl = |response: Value| {
        response["acl"]
            .as_array()
            .unwrap()
            .iter()
            .map(|entry| entry["id"].as_str().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        acl(fixture.znode("/a/b").await.1),
        ["anyone", "ann:x"],
        "that of its parent, masked"
    );
    // A masked digest that is sent back stands for the original one.
    let masked_acl = json!(["world:anyone:cdrwa", "digest:ann:x:rw"]);
    let changed = fixture
        .apply(
            "acl",
            json!({ "path": fixture.path("/a"), "version": 0, "acl": masked_acl, "below": 2 }),
        )
        .await;
    let (raw, _) = fixture.zk_client().await.get_acl(&fixture.path("/a/b")).await.unwrap();
    assert_eq!(
        raw.iter().map(zookeeper_client::Acl::id).collect::<Vec<_>>(),
        ["anyone", "ann:xQJmxLMiHGwaqBvst5y6rkB6HQs="]
    );
    assert!(
        fixture
            .expect_refusal(
                "acl",
                json!({ "path": fixture.path("/a"), "version": 1, "acl": ["digest:bob:x:r"] })
            )
            .await
            .contains("can't be read")
    );
    assert_eq!(fixture.undo(&changed).await.0, 200);
    assert_eq!(fixture.znode("/a/b").await.1["acl"][1]["write"], false);
}

/// ZooKeeper has no `setACL` in transactions, so each is a separate write that can fail.

#[tokio::test(flavor = "multi_thread")]
async fn partial_change_reports_progress_and_can_be_undone() {
    let fixture = Fixture::new("part").await;
    fixture.apply("create", json!({ "path": fixture.path("/a") })).await;
    fixture
        .apply(
            "create",
            json!({
                "path": fixture.path("/a/b"),
                "acl": ["world:anyone:r"],
                "allowLockout": true,
            }),
        )
        .await;
    let wider = json!({
        "path": fixture.root,
        "version": 0,
        "acl": ["world:anyone:cdrwa", "ip:127.0.0.1:r"],
        "below": 3,
    });
    let refused = fixture.expect_refusal("acl", wider).await;
    assert!(refused.contains("2 of 3"), "{refused}");
    let entries =
        async |subpath: &str| fixture.znode(subpath).await.1["acl"].as_array().unwrap().len();
    assert_eq!([entries("").await, entries("/a").await, entries("/a/b").await], [2, 2, 1]);
    let (_, changes) = fixture
        .editor
        .get(&format!("{}/znode/changes?path={}", fixture.ensemble_url, fixture.root))
        .await;
    let partial = changes["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|change| change["action"] == "set_znode_acl")
        .unwrap();
    assert_eq!((&partial["result"], &partial["undoable"]), (&json!("failed"), &json!(true)));
    assert_eq!(fixture.undo(partial).await.0, 200);
    assert_eq!([entries("").await, entries("/a").await], [1, 1]);
}

#[tokio::test(flavor = "multi_thread")]
async fn write_conflict_keeps_input_and_shows_both_edits() {
    let fixture = Fixture::new("conflict").await;
    let path = fixture.path("/settings");
    fixture.apply("create", json!({ "path": path, "text": "a=1\nb=2\nc=3\nd=4\ne=5\n" })).await;
    grant_editor_role(&fixture.server).await;
    let page = fixture
        .server
        .get(&format!("{}/znodes/write?path={path}", fixture.ensemble_url))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("a=1\nb=2") && page.contains("name=\"version\""), "{page}");
    fixture.zk_client().await.set_data(&path, b"a=9\nb=2\nc=3\nd=4\ne=5\n", None).await.unwrap();

    // Browsers send CRLF line endings.
    let edited = "a=1\r\nb=2\r\nc=3\r\nd=4\r\ne=7\r\n";
    let original = "a=1\r\nb=2\r\nc=3\r\nd=4\r\ne=5\r\n";
    let form = [
        ("path", path.as_str()),
        ("version", "0"),
        ("data", edited),
        ("was", original),
        ("written", "text"),
        ("reason", "CHG-8"),
    ];
    let url = format!("{}/znodes/write", fixture.ensemble_url);
    let response = fixture.server.post(&url, &form).await;
    assert_eq!(response.status(), 409);
    let page = response.text().await.unwrap();
    assert!(
        ["version 1 was written", "a=9", "e=7", "Save both changes", "CHG-8"]
            .iter()
            .all(|text| page.contains(text)),
        "{page}"
    );

    let merged = [
        ("path", path.as_str()),
        ("version", "1"),
        ("data", "a=9\r\nb=2\r\nc=3\r\nd=4\r\ne=7\r\n"),
        ("reason", "CHG-8"),
    ];
    let saved = fixture.server.post(&url, &merged).await;
    assert_eq!(saved.status(), 303);
    assert_eq!(fixture.text("/settings").await, "a=9\nb=2\nc=3\nd=4\ne=7\n");
    let page = fixture.server.get(&TestServer::location(&saved)).await.text().await.unwrap();
    assert!(page.contains("Undo") && page.contains("by admin"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn quota_can_be_set_changed_and_removed() {
    let fixture = Fixture::new("quota").await;
    let top = fixture.path("/q");
    let child = fixture.path("/q/a");
    for path in [&top, &child] {
        fixture.apply("create", json!({ "path": path, "text": "12345" })).await;
    }
    assert!(fixture.expect_refusal("quota", json!({ "path": top })).await.contains("has no quota"));
    let set = fixture
        .apply("quota", json!({ "path": top, "znodes": 1, "hardBytes": 1000, "version": -1 }))
        .await;
    // The servers have counted the usage, and the quota also applies to descendants.
    let quota = fixture.znode("/q/a").await.1["quota"].clone();
    let values = ["path", "znodes", "bytes", "hardBytes", "usedZnodes", "usedBytes"]
        .map(|key| quota[key].clone());
    assert_eq!(
        values,
        [json!(top), json!(1), Value::Null, json!(1000), json!(2), json!(10)],
        "{quota}"
    );
    for other in [&child, &fixture.root] {
        let refused = fixture.expect_refusal("quota", json!({ "path": other, "znodes": 5 })).await;
        assert!(refused.contains(&format!("{top} already has a quota")), "{refused}");
    }
    let page = fixture
        .server
        .get(&format!("{}/znodes?path={child}", fixture.ensemble_url))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("2, warns above 1") && page.contains(&format!("of {top}")), "{page}");

    let changed = fixture.apply("quota", json!({ "path": top, "znodes": 7, "version": 0 })).await;
    assert!(
        fixture
            .expect_refusal("quota", json!({ "path": top, "znodes": 8, "version": 0 }))
            .await
            .contains("has version 1 now")
    );
    let limit = async || fixture.znode("/q").await.1["quota"]["znodes"].clone();
    assert_eq!(
        (limit().await, fixture.undo(&changed).await.0, limit().await),
        (json!(7), 200, json!(1))
    );
    assert_eq!(fixture.undo(&set).await.0, 409, "the quota was changed since");
    let removed = fixture.apply("quota", json!({ "path": top })).await;
    assert_eq!(
        (limit().await, fixture.undo(&removed).await.0, limit().await),
        (Value::Null, 200, json!(1))
    );
    assert_eq!(fixture.znode("/q").await.1["quota"]["usedZnodes"], 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_data_is_not_stored_for_undo() {
    let fixture = Fixture::new("secret").await;
    let client = fixture.zk_client().await;
    // The test configuration lists `/secrets` as secret.
    let _ =
        client.create("/secrets", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await;
    let path = format!("/secrets{}", fixture.root);
    fixture.apply("create", json!({ "path": path, "text": "hunter2" })).await;
    let write = json!({ "path": path, "version": 0, "text": "hunter3", "withoutUndo": true });
    let changed = fixture.apply("write", write).await;
    assert_eq!(fixture.undo(&changed).await.0, 409);
    let stored_rows: i64 =
        sqlx::query_scalar("select count(*) from znode_change where undo like '%aHVudGVy%'")
            .fetch_one(&fixture.database.pool)
            .await
            .unwrap();
    assert_eq!(stored_rows, 0);
}
