//! Znode changes on a real ensemble: version checks, audit records and undo.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn write_and_undo_check_the_version() {
    let desk = Desk::new("written").await;
    let (path, other) = (desk.at("/a"), desk.other().await);
    let created = desk.done("create", json!({ "path": path, "text": "one" })).await;
    assert_eq!(created["path"], path.as_str());
    let written = desk.done("write", json!({ "path": path, "version": 0, "base64": "dHdv" })).await;
    assert_eq!(desk.text("/a").await, "two");

    assert!(desk.refused("write", json!({ "path": path, "version": 0, "text": "late" })).await.contains("has version 1 now"));
    let (status, _) = desk.undo(&written).await;
    assert_eq!((status, desk.text("/a").await.as_str()), (200, "one"));
    let (_, twice) = desk.undo(&written).await;
    assert_eq!(twice["kind"], "znode_blocked");

    let again = desk.done("write", json!({ "path": path, "version": 2, "text": "three" })).await;
    other.set_data(&path, b"theirs", None).await.unwrap();
    let (status, problem) = desk.undo(&again).await;
    assert_eq!((status, desk.text("/a").await.as_str()), (409, "theirs"), "{problem}");
    assert!(problem["title"].as_str().unwrap().contains("changed again"), "{problem}");

    let (_, changes) = desk.editor.get(&format!("{}/znode/changes?path={}", desk.address, desk.root)).await;
    let told: Vec<_> =
        changes["items"].as_array().unwrap().iter().map(|change| (&change["action"], &change["result"], &change["undone"])).collect();
    // Newest first: the failed undo, the last write, the undo, the write that it undid, and both creations.
    let [failed, _, undo, undone, ..] = told[..] else { panic!("{changes}") };
    assert_eq!(failed, (&json!("undo_znode_change"), &json!("failed"), &json!(false)));
    assert_eq!((undo.1, undone), (&json!("done"), (&json!("write_znode"), &json!("done"), &json!(true))));
    let admin = program(&desk.panel, "admin", "*").await;
    let (_, audit) = admin.get("/audit?action=write_znode").await;
    let recorded = &audit["items"][0];
    assert_eq!((recorded["reason"].as_str(), recorded["result"].as_str()), (Some("CHG-7"), Some("done")), "{recorded}");
    assert!(!audit.to_string().contains("three"), "the audit must not contain znode data: {audit}");
}

#[tokio::test(flavor = "multi_thread")]
async fn subtree_delete_needs_count_and_can_be_undone() {
    let desk = Desk::new("subtree").await;
    for below in ["/t", "/t/a", "/t/a/b", "/t/c"] {
        desk.done("create", json!({ "path": desk.at(below), "text": below, "acl": ["world:anyone:cdrwa", "ip:10.0.0.0/8:r"] })).await;
    }
    let tree = desk.at("/t");
    assert!(desk.refused("delete", json!({ "path": tree })).await.contains("has 2 children"));
    let (_, plan) = desk.editor.post(&format!("{}/znode/delete?dryRun=true", desk.address), &json!({ "path": tree })).await;
    assert_eq!((plan["below"]["count"].as_u64(), plan["below"]["first"][0].as_str()), (Some(4), Some(tree.as_str())), "{plan}");
    assert!(desk.refused("delete", json!({ "path": tree, "below": 3 })).await.contains("has 4 znodes now"));
    let deleted = desk.done("delete", json!({ "path": tree, "below": 4 })).await;
    assert_eq!(desk.znode("/t").await.0, 404);

    assert_eq!(desk.undo(&deleted).await.0, 200);
    assert_eq!(desk.text("/t/a/b").await, "/t/a/b");
    assert_eq!(desk.znode("/t/c").await.1["acl"].as_array().unwrap().len(), 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_keeps_source_and_move_removes_it() {
    let desk = Desk::new("copied").await;
    for below in ["/from", "/from/a", "/from/b"] {
        desk.done("create", json!({ "path": desk.at(below), "text": below })).await;
    }
    let (from, to) = (desk.at("/from"), desk.at("/to"));
    assert!(desk.refused("copy", json!({ "path": from, "to": format!("{from}/a/x") })).await.contains("inside the znode itself"));
    desk.done("copy", json!({ "path": from, "to": to })).await;
    assert_eq!((desk.text("/to/b").await, desk.text("/from/b").await), ("/from/b".into(), "/from/b".into()));
    assert!(desk.refused("copy", json!({ "path": from, "to": to })).await.contains("already exists"));
    let moved = desk.done("move", json!({ "path": from, "to": desk.at("/new") })).await;
    assert_eq!((desk.znode("/from").await.0, desk.text("/new/a").await.as_str()), (404, "/from/a"));
    assert_eq!(desk.undo(&moved).await.0, 200);
    assert_eq!((desk.znode("/new").await.0, desk.text("/from/a").await.as_str()), (404, "/from/a"));
}

#[tokio::test(flavor = "multi_thread")]
async fn ephemeral_and_reserved_znodes_are_protected() {
    let desk = Desk::new("kept").await;
    let (held, other) = (desk.at("/held"), desk.other().await);
    other.create(&held, b"mine", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();
    let refused = desk.refused("delete", json!({ "path": held })).await;
    assert!(refused.contains("A client holds"), "{refused}");
    assert!(desk.refused("create", json!({ "path": format!("{held}/child") })).await.contains("ephemeral"));
    desk.done("delete", json!({ "path": held, "confirm": "held" })).await;
    assert_eq!(desk.znode("/held").await.0, 404);
    for (deed, body) in [
        ("delete", json!({ "path": "/zookeeper/quota" })),
        ("create", json!({ "path": "/zookeeper/x" })),
        ("delete", json!({ "path": "/" })),
        ("copy", json!({ "path": desk.root, "to": "/zookeeper/x" })),
    ] {
        assert!(desk.refused(deed, body).await.contains("is reserved"), "{deed}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn create_supports_modes_and_names_invalid_fields() {
    let desk = Desk::new("modes").await;
    let numbered = desk.done("create", json!({ "path": desk.at("/n-"), "mode": "sequential" })).await;
    assert_eq!(numbered["path"], format!("{}0000000000", desk.at("/n-")));
    assert_eq!(desk.undo(&numbered).await.0, 200);
    assert_eq!(desk.znode("/n-0000000000").await.0, 404);
    desk.done("create", json!({ "path": desk.at("/box"), "mode": "container" })).await;
    let refused = desk.refused("create", json!({ "path": desk.at("/ttl"), "ttlSeconds": 60 })).await;
    assert!(refused.contains("can't create"), "TTL znodes are disabled on these servers: {refused}");
    assert!(desk.refused("create", json!({ "path": desk.at("/no/parent") })).await.contains("has no parent"));
    for (deed, body, field) in [
        ("create", json!({ "path": "relative" }), "path"),
        ("create", json!({ "path": desk.at("/x"), "mode": "ephemeral" }), "mode"),
        ("create", json!({ "path": desk.at("/x"), "base64": "?" }), "data"),
        ("create", json!({ "path": desk.at("/x"), "text": "x".repeat(1_048_576) }), "data"),
        ("acl", json!({ "path": desk.root, "version": 0, "acl": ["anyone"] }), "acl"),
        ("copy", json!({ "path": desk.root, "to": "/a//b" }), "to"),
    ] {
        let (status, problem) = desk.ask(deed, body).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn recursive_acl_change_keeps_digests_masked() {
    let desk = Desk::new("acl").await;
    desk.done("create", json!({ "path": desk.at("/a"), "acl": ["world:anyone:cdrwa", "digest:ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r"] })).await;
    desk.done("create", json!({ "path": desk.at("/a/b") })).await;
    let acl =
        |answer: Value| answer["acl"].as_array().unwrap().iter().map(|entry| entry["id"].as_str().unwrap().to_owned()).collect::<Vec<_>>();
    assert_eq!(acl(desk.znode("/a/b").await.1), ["anyone", "ann:x"], "that of its parent, masked");
    // A masked digest that is sent back stands for the original one.
    let shown = json!(["world:anyone:cdrwa", "digest:ann:x:rw"]);
    let changed = desk.done("acl", json!({ "path": desk.at("/a"), "version": 0, "acl": shown, "below": 2 })).await;
    let (raw, _) = desk.other().await.get_acl(&desk.at("/a/b")).await.unwrap();
    assert_eq!(raw.iter().map(zookeeper_client::Acl::id).collect::<Vec<_>>(), ["anyone", "ann:xQJmxLMiHGwaqBvst5y6rkB6HQs="]);
    assert!(desk.refused("acl", json!({ "path": desk.at("/a"), "version": 1, "acl": ["digest:bob:x:r"] })).await.contains("can't be read"));
    assert_eq!(desk.undo(&changed).await.0, 200);
    assert_eq!(desk.znode("/a/b").await.1["acl"][1]["write"], false);
}

/// ZooKeeper has no `setACL` in transactions, so each is a separate write that can fail.

#[tokio::test(flavor = "multi_thread")]
async fn partial_change_reports_progress_and_can_be_undone() {
    let desk = Desk::new("part").await;
    desk.done("create", json!({ "path": desk.at("/a") })).await;
    desk.done("create", json!({ "path": desk.at("/a/b"), "acl": ["world:anyone:r"] })).await;
    let wider = json!({ "path": desk.root, "version": 0, "acl": ["world:anyone:cdrwa", "ip:127.0.0.1:r"], "below": 3 });
    let refused = desk.refused("acl", wider).await;
    assert!(refused.contains("2 of 3"), "{refused}");
    let entries = async |below: &str| desk.znode(below).await.1["acl"].as_array().unwrap().len();
    assert_eq!([entries("").await, entries("/a").await, entries("/a/b").await], [2, 2, 1]);
    let (_, changes) = desk.editor.get(&format!("{}/znode/changes?path={}", desk.address, desk.root)).await;
    let part = changes["items"].as_array().unwrap().iter().find(|change| change["action"] == "set_znode_acl").unwrap();
    assert_eq!((&part["result"], &part["undoable"]), (&json!("failed"), &json!(true)));
    assert_eq!(desk.undo(part).await.0, 200);
    assert_eq!([entries("").await, entries("/a").await], [1, 1]);
}

#[tokio::test(flavor = "multi_thread")]
async fn write_conflict_keeps_input_and_shows_both_edits() {
    let desk = Desk::new("conflict").await;
    let path = desk.at("/settings");
    desk.done("create", json!({ "path": path, "text": "a=1\nb=2\nc=3\nd=4\ne=5\n" })).await;
    edits(&desk.panel).await;
    let page = desk.panel.get(&format!("{}/znodes/write?path={path}", desk.address)).await.text().await.unwrap();
    assert!(page.contains("a=1\nb=2") && page.contains("name=\"version\""), "{page}");
    desk.other().await.set_data(&path, b"a=9\nb=2\nc=3\nd=4\ne=5\n", None).await.unwrap();

    // Browsers send CRLF line endings.
    let typed = "a=1\r\nb=2\r\nc=3\r\nd=4\r\ne=7\r\n";
    let was = "a=1\r\nb=2\r\nc=3\r\nd=4\r\ne=5\r\n";
    let form = [("path", path.as_str()), ("version", "0"), ("data", typed), ("was", was), ("written", "text"), ("reason", "CHG-8")];
    let address = format!("{}/znodes/write", desk.address);
    let answer = desk.panel.post(&address, &form).await;
    assert_eq!(answer.status(), 409);
    let page = answer.text().await.unwrap();
    assert!(["version 1 was written", "a=9", "e=7", "Save both changes", "CHG-8"].iter().all(|text| page.contains(text)), "{page}");

    let merged = [("path", path.as_str()), ("version", "1"), ("data", "a=9\r\nb=2\r\nc=3\r\nd=4\r\ne=7\r\n"), ("reason", "CHG-8")];
    let saved = desk.panel.post(&address, &merged).await;
    assert_eq!(saved.status(), 303);
    assert_eq!(desk.text("/settings").await, "a=9\nb=2\nc=3\nd=4\ne=7\n");
    let page = desk.panel.get(&TestPanel::leads_to(&saved)).await.text().await.unwrap();
    assert!(page.contains("Undo") && page.contains("by admin"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn quota_can_be_set_changed_and_removed() {
    let desk = Desk::new("quota").await;
    let (top, below) = (desk.at("/q"), desk.at("/q/a"));
    for path in [&top, &below] {
        desk.done("create", json!({ "path": path, "text": "12345" })).await;
    }
    assert!(desk.refused("quota", json!({ "path": top })).await.contains("has no quota"));
    let set = desk.done("quota", json!({ "path": top, "znodes": 1, "hardBytes": 1000, "version": -1 })).await;
    // The servers have counted the usage, and the quota also applies to descendants.
    let quota = desk.znode("/q/a").await.1["quota"].clone();
    let told = ["path", "znodes", "bytes", "hardBytes", "usedZnodes", "usedBytes"].map(|key| quota[key].clone());
    assert_eq!(told, [json!(top), json!(1), Value::Null, json!(1000), json!(2), json!(10)], "{quota}");
    for other in [&below, &desk.root] {
        let refused = desk.refused("quota", json!({ "path": other, "znodes": 5 })).await;
        assert!(refused.contains(&format!("{top} already has a quota")), "{refused}");
    }
    let page = desk.panel.get(&format!("{}/znodes?path={below}", desk.address)).await.text().await.unwrap();
    assert!(page.contains("2, warns above 1") && page.contains(&format!("of {top}")), "{page}");

    let changed = desk.done("quota", json!({ "path": top, "znodes": 7, "version": 0 })).await;
    assert!(desk.refused("quota", json!({ "path": top, "znodes": 8, "version": 0 })).await.contains("has version 1 now"));
    let limit = async || desk.znode("/q").await.1["quota"]["znodes"].clone();
    assert_eq!((limit().await, desk.undo(&changed).await.0, limit().await), (json!(7), 200, json!(1)));
    assert_eq!(desk.undo(&set).await.0, 409, "the quota was changed since");
    let removed = desk.done("quota", json!({ "path": top })).await;
    assert_eq!((limit().await, desk.undo(&removed).await.0, limit().await), (Value::Null, 200, json!(1)));
    assert_eq!(desk.znode("/q").await.1["quota"]["usedZnodes"], 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_data_is_not_stored_for_undo() {
    let desk = Desk::new("secret").await;
    let client = desk.other().await;
    // The test configuration lists `/secrets` as secret.
    let _ = client.create("/secrets", b"", &CreateMode::Persistent.with_acls(Acls::anyone_all())).await;
    let path = format!("/secrets{}", desk.root);
    desk.done("create", json!({ "path": path, "text": "hunter2" })).await;
    let changed = desk.done("write", json!({ "path": path, "version": 0, "text": "hunter3" })).await;
    assert_eq!(desk.undo(&changed).await.0, 409);
    let kept: i64 =
        sqlx::query_scalar("select count(*) from znode_change where undo like '%aHVudGVy%'").fetch_one(&desk.database.pool).await.unwrap();
    assert_eq!(kept, 0);
}
