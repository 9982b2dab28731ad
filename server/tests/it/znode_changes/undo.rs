//! Changes and undos touch only the znodes that they are meant for.

use super::*;

async fn recreate(desk: &Desk, below: &str, data: &[u8]) {
    desk.other().await.delete(&desk.at(below), None).await.unwrap();
    desk.plant(below, data).await;
}

async fn newest_change(desk: &Desk) -> Value {
    desk.editor.get(&format!("{}/znode/changes?path={}", desk.address, desk.root)).await.1["items"][0].take()
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_refuses_recreated_znode() {
    let desk = Desk::new("recreated").await;
    let created = desk.done("create", json!({ "path": desk.at("/a"), "text": "same" })).await;
    let copied = desk.done("copy", json!({ "path": desk.at("/a"), "to": desk.at("/b") })).await;
    desk.plant("/c", b"old").await;
    let written = desk.done("write", json!({ "path": desk.at("/c"), "version": 0, "text": "same" })).await;
    for below in ["/a", "/b", "/c"] {
        recreate(&desk, below, b"same").await;
    }
    desk.other().await.set_data(&desk.at("/c"), b"same", None).await.unwrap();
    for (change, below) in [(created, "/a"), (copied, "/b"), (written, "/c")] {
        assert_eq!(desk.undo(&change).await.0, 409, "{below}");
        assert_eq!(desk.bytes(below).await.unwrap(), b"same");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_refuses_failed_change() {
    let desk = Desk::new("failed").await;
    desk.plant("/theirs", b"theirs").await;
    desk.plant("/source", b"").await;
    for (action, body) in
        [("create", json!({ "path": desk.at("/theirs") })), ("copy", json!({ "path": desk.at("/source"), "to": desk.at("/theirs") }))]
    {
        assert!(desk.refused(action, body).await.contains("already exists"));
        let (status, problem) = desk.undo(&newest_change(&desk).await).await;
        assert!(status == 409 && problem.to_string().contains("It failed"), "{problem}");
        assert_eq!(desk.bytes("/theirs").await.unwrap(), b"theirs");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_without_czxid_falls_back_to_creation_time() {
    let desk = Desk::new("released-undo").await;
    let mut changes = Vec::new();
    for below in ["/kept", "/recreated"] {
        changes.push(desk.done("create", json!({ "path": desk.at(below) })).await);
    }
    let strip = r#"update znode_change set undo = regexp_replace(undo, ',"czxid":\d+', '') where undo like '%czxid%'"#;
    assert_eq!(sqlx::query(strip).execute(&desk.database.pool).await.unwrap().rows_affected(), 3);
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    recreate(&desk, "/recreated", b"").await;
    assert_eq!([desk.undo(&changes[0]).await.0, desk.undo(&changes[1]).await.0], [200, 409]);
    assert_eq!([desk.bytes("/kept").await, desk.bytes("/recreated").await], [None, Some(Vec::new())]);
}

#[tokio::test(flavor = "multi_thread")]
async fn change_refuses_znode_recreated_since_read() {
    let desk = Desk::new("stale").await;
    edits(&desk.panel).await;
    desk.done("create", json!({ "path": desk.at("/leader"), "text": "old" })).await;
    let czxid = desk.znode("/leader").await.1["stat"]["czxid"].take();
    let forms = [
        ("delete", desk.form("delete", "/leader").await, ("below", String::new())),
        ("write", desk.form("write", "/leader").await, ("data", "mine".into())),
        ("acl", desk.form("acl", "/leader").await, ("acl", "world:anyone:ra".into())),
        ("move", desk.form("move", "/leader").await, ("to", desk.at("/moved"))),
    ];
    let tree = desk.form("delete", "").await;
    recreate(&desk, "/leader", b"new").await;

    for (action, page, (field, value)) in &forms {
        let (status, page) = desk.submit(action, page, &[(field, value)]).await;
        assert!(status == 409 && page.contains("created again"), "{action}: {status}");
    }
    assert_eq!(desk.submit("delete", &tree, &[("below", "yes")]).await.0, 409, "the count is the same, but a znode is new");
    assert!(desk.refused("delete", json!({ "path": desk.at("/leader"), "czxid": czxid })).await.contains("created again"));
    assert_eq!(desk.command("delete", &[&desk.at("/leader"), "--czxid", czxid.as_str().unwrap(), "--reason", "x"]).await.0, 5);
    assert_eq!(desk.bytes("/leader").await.unwrap(), b"new");
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_redirects_to_existing_znode() {
    let desk = Desk::new("after-undo").await;
    edits(&desk.panel).await;
    desk.plant("/old", b"").await;
    let moved = desk.done("move", json!({ "path": desk.at("/old"), "to": desk.at("/new") })).await;
    let created = desk.done("create", json!({ "path": desk.at("/other") })).await;
    for (change, expected) in [(moved, desk.at("/old")), (created, desk.root.clone())] {
        let answer = desk.panel.post(&format!("{}/znodes/undo/{}", desk.address, change["number"]), &[]).await;
        assert!(TestPanel::leads_to(&answer).ends_with(&expected.replace('/', "%2F")), "{answer:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_reports_whether_undo_is_available() {
    let desk = Desk::new("promise").await;
    edits(&desk.panel).await;
    let hidden = "zk.create(root + '/hidden', acl=[make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)])";
    desk.kazoo(&[hidden, "for n in range(5): zk.create(f'{root}/large/{n}', bytes(900_000), makepath=True)"]).await;
    desk.done("create", json!({ "path": desk.at("/small") })).await;
    for (below, reason) in [("/small", Value::Null), ("/hidden", json!("unreadable")), ("/large", json!("too_large"))] {
        assert_eq!(desk.done("delete?dryRun=true", json!({ "path": desk.at(below) })).await["noUndo"], reason);
        let page = desk.form("delete", below).await;
        assert_eq!([page.contains("You can undo this"), !page.contains("be undone.")], [reason.is_null(); 2], "{below}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn change_is_refused_if_planned_undo_is_unavailable() {
    let desk = Desk::new("broken-promise").await;
    edits(&desk.panel).await;
    desk.done("create", json!({ "path": desk.at("/a") })).await;
    let page = desk.form("delete", "/a").await;
    desk.kazoo(&["zk.set_acls(root + '/a', [make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)])"]).await;
    let (status, page) = desk.submit("delete", &page, &[]).await;
    assert!(status == 409 && page.contains("hides data or digests") && desk.bytes("/a").await.is_some(), "{page}");
    assert_eq!(desk.submit("delete", &page, &[]).await.0, 303);
    assert_eq!(desk.bytes("/a").await, None);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_large_copy_refuses_new_child() {
    let desk = Desk::new("new-child").await;
    desk.kazoo(&["zk.create(root + '/t')", "t = zk.transaction()", "for n in range(1100): t.create(f'{root}/t/{n}')", "t.commit()"]).await;
    let copied = desk.done("copy", json!({ "path": desk.at("/t"), "to": desk.at("/copy") })).await;
    desk.plant("/copy/theirs", b"").await;
    assert_eq!(desk.undo(&copied).await.0, 409);
    assert_eq!(desk.kazoo(&["result = len(zk.get_children(root + '/copy'))"]).await, 1_101);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_move_does_not_reuse_sequence_numbers() {
    let desk = Desk::new("moved-back").await;
    desk.plant("/old", b"").await;
    let moved = desk.done("move", json!({ "path": desk.at("/old"), "to": desk.at("/new") })).await;
    desk.kazoo(&["for _ in range(3): zk.delete(zk.create(root + '/new/', sequence=True))"]).await;
    assert_eq!(desk.undo(&moved).await.0, 200);
    assert_eq!(desk.kazoo(&["result = zk.create(root + '/old/', sequence=True)[-10:]"]).await, "0000000003");
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_refuses_child_recreated_since_dry_run() {
    let desk = Desk::new("newest").await;
    for below in ["/election", "/election/leader"] {
        desk.done("create", json!({ "path": desk.at(below) })).await;
    }
    let path = desk.at("/election");
    let newest = desk.done("delete?dryRun=true", json!({ "path": path })).await["below"]["newest"].as_str().unwrap().to_owned();
    let (code, plan) = desk.command("delete", &[&path, "--dry-run"]).await;
    assert!(code == 0 && plan.contains("can be undone") && plan.contains(&format!("--all 2 --newest {newest}")), "{plan}");
    recreate(&desk, "/election/leader", b"new").await;
    assert_eq!(desk.ask("delete", json!({ "path": path, "below": 2, "newest": newest })).await.0, 409);
    assert_eq!(desk.ask("acl", json!({ "path": path, "below": 2, "newest": newest, "acl": ["world:anyone:ra"] })).await.0, 409);
    assert_eq!(desk.command("delete", &[&path, "--all", "2", "--newest", &newest, "--reason", "x"]).await.0, 5);
    assert_eq!(desk.bytes("/election/leader").await, Some(b"new".to_vec()));
    assert_eq!(desk.command("delete", &[&path, "--all", "2", "--reason", "x"]).await.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_is_refused_if_required_undo_is_unavailable() {
    let desk = Desk::new("needs-undo").await;
    desk.kazoo(&["zk.create(root + '/a', acl=[make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)])"]).await;
    assert!(desk.refused("delete", json!({ "path": desk.at("/a"), "needsUndo": true })).await.contains("hides data or digests"));
    assert_eq!(desk.done("delete", json!({ "path": desk.at("/a") })).await["noUndo"], "unreadable");
}
