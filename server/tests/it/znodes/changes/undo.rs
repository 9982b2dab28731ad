//! Changes and undos touch only the znodes that they are meant for.

use super::*;

async fn recreate(fixture: &Fixture, subpath: &str, data: &[u8]) {
    fixture.zk_client().await.delete(&fixture.path(subpath), None).await.unwrap();
    fixture.seed(subpath, data).await;
}

async fn newest_change(fixture: &Fixture) -> Value {
    fixture
        .editor
        .get(&format!("{}/znode/changes?path={}", fixture.ensemble_url, fixture.root))
        .await
        .1["items"][0]
        .take()
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_refuses_recreated_znode() {
    let fixture = Fixture::new("recreated").await;
    let created =
        fixture.apply("create", json!({ "path": fixture.path("/a"), "text": "same" })).await;
    let copied = fixture
        .apply("copy", json!({ "path": fixture.path("/a"), "to": fixture.path("/b") }))
        .await;
    fixture.seed("/c", b"old").await;
    let written = fixture
        .apply("write", json!({ "path": fixture.path("/c"), "version": 0, "text": "same" }))
        .await;
    for subpath in ["/a", "/b", "/c"] {
        recreate(&fixture, subpath, b"same").await;
    }
    fixture.zk_client().await.set_data(&fixture.path("/c"), b"same", None).await.unwrap();
    for (change, subpath) in [(created, "/a"), (copied, "/b"), (written, "/c")] {
        assert_eq!(fixture.undo(&change).await.0, 409, "{subpath}");
        assert_eq!(fixture.bytes(subpath).await.unwrap(), b"same");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_refuses_failed_change() {
    let fixture = Fixture::new("failed").await;
    fixture.seed("/theirs", b"theirs").await;
    fixture.seed("/source", b"").await;
    for (action, body) in [
        ("create", json!({ "path": fixture.path("/theirs") })),
        ("copy", json!({ "path": fixture.path("/source"), "to": fixture.path("/theirs") })),
    ] {
        assert!(fixture.expect_refusal(action, body).await.contains("already exists"));
        let (status, problem) = fixture.undo(&newest_change(&fixture).await).await;
        assert!(status == 409 && problem.to_string().contains("It failed"), "{problem}");
        assert_eq!(fixture.bytes("/theirs").await.unwrap(), b"theirs");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_without_czxid_falls_back_to_creation_time() {
    let fixture = Fixture::new("released-undo").await;
    let mut changes = Vec::new();
    for subpath in ["/kept", "/recreated"] {
        changes.push(fixture.apply("create", json!({ "path": fixture.path(subpath) })).await);
    }
    let remove_czxid = r#"update znode_change set undo = regexp_replace(undo, ',"czxid":\d+', '') where undo like '%czxid%'"#;
    assert_eq!(
        sqlx::query(remove_czxid).execute(&fixture.database.pool).await.unwrap().rows_affected(),
        3
    );
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    recreate(&fixture, "/recreated", b"").await;
    assert_eq!([fixture.undo(&changes[0]).await.0, fixture.undo(&changes[1]).await.0], [200, 409]);
    assert_eq!(
        [fixture.bytes("/kept").await, fixture.bytes("/recreated").await],
        [None, Some(Vec::new())]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn change_refuses_znode_recreated_since_read() {
    let fixture = Fixture::new("stale").await;
    grant_editor_role(&fixture.server).await;
    fixture.apply("create", json!({ "path": fixture.path("/leader"), "text": "old" })).await;
    let czxid = fixture.znode("/leader").await.1["stat"]["czxid"].take();
    let forms = [
        ("delete", fixture.form("delete", "/leader").await, ("below", String::new())),
        ("write", fixture.form("write", "/leader").await, ("data", "mine".into())),
        ("acl", fixture.form("acl", "/leader").await, ("acl", "world:anyone:ra".into())),
        ("move", fixture.form("move", "/leader").await, ("to", fixture.path("/moved"))),
    ];
    let tree = fixture.form("delete", "").await;
    recreate(&fixture, "/leader", b"new").await;

    for (action, page, (field, value)) in &forms {
        let (status, page) = fixture.submit(action, page, &[(field, value)]).await;
        assert!(status == 409 && page.contains("created again"), "{action}: {status}");
    }
    assert_eq!(
        fixture.submit("delete", &tree, &[("below", "yes")]).await.0,
        409,
        "the count is the same, but a znode is new"
    );
    assert!(
        fixture
            .expect_refusal("delete", json!({ "path": fixture.path("/leader"), "czxid": czxid }))
            .await
            .contains("created again")
    );
    assert_eq!(
        fixture
            .command(
                "delete",
                &[&fixture.path("/leader"), "--czxid", czxid.as_str().unwrap(), "--reason", "x"]
            )
            .await
            .0,
        5
    );
    assert_eq!(fixture.bytes("/leader").await.unwrap(), b"new");
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_redirects_to_existing_znode() {
    let fixture = Fixture::new("after-undo").await;
    grant_editor_role(&fixture.server).await;
    fixture.seed("/old", b"").await;
    let moved = fixture
        .apply("move", json!({ "path": fixture.path("/old"), "to": fixture.path("/new") }))
        .await;
    let created = fixture.apply("create", json!({ "path": fixture.path("/other") })).await;
    for (change, expected) in [(moved, fixture.path("/old")), (created, fixture.root.clone())] {
        let response = fixture
            .server
            .post(&format!("{}/znodes/undo/{}", fixture.ensemble_url, change["number"]), &[])
            .await;
        assert!(
            TestServer::location(&response).ends_with(&expected.replace('/', "%2F")),
            "{response:?}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_reports_whether_undo_is_available() {
    let fixture = Fixture::new("promise").await;
    grant_editor_role(&fixture.server).await;
    let hidden = "zk.create(root + '/hidden', acl=[make_acl('world', 'anyone', read=True), \
        make_digest_acl('app', 'pw', all=True)])";
    fixture
        .kazoo(&[
            hidden,
            "for n in range(5): zk.create(f'{root}/large/{n}', bytes(900_000), makepath=True)",
        ])
        .await;
    fixture.apply("create", json!({ "path": fixture.path("/small") })).await;
    for (subpath, reason) in
        [("/small", Value::Null), ("/hidden", json!("unreadable")), ("/large", Value::Null)]
    {
        assert_eq!(
            fixture
                .apply(
                    "delete?dryRun=true",
                    json!({
                        "path": fixture.path(subpath),
                    })
                )
                .await["noUndo"],
            reason
        );
        let page = fixture.form("delete", subpath).await;
        assert_eq!(
            [page.contains("You can undo this"), !page.contains("be undone.")],
            [reason.is_null(); 2],
            "{subpath}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn change_is_refused_if_planned_undo_is_unavailable() {
    let fixture = Fixture::new("broken-promise").await;
    grant_editor_role(&fixture.server).await;
    fixture.apply("create", json!({ "path": fixture.path("/a") })).await;
    let page = fixture.form("delete", "/a").await;
    fixture
        .kazoo(&["zk.set_acls(root + '/a', [make_acl('world', 'anyone', read=True), \
            make_digest_acl('app', 'pw', all=True)])"])
        .await;
    let (status, page) = fixture.submit("delete", &page, &[]).await;
    assert!(
        status == 409
            && page.contains("hides data or digests")
            && fixture.bytes("/a").await.is_some(),
        "{page}"
    );
    assert_eq!(fixture.submit("delete", &page, &[]).await.0, 303);
    assert_eq!(fixture.bytes("/a").await, None);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_large_copy_refuses_new_child() {
    let fixture = Fixture::new("new-child").await;
    fixture
        .kazoo(&[
            "zk.create(root + '/t')",
            "t = zk.transaction()",
            "for n in range(1100): t.create(f'{root}/t/{n}')",
            "t.commit()",
        ])
        .await;
    let copied = fixture
        .apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path("/copy") }))
        .await;
    fixture.seed("/copy/theirs", b"").await;
    assert_eq!(fixture.undo(&copied).await.0, 409);
    assert_eq!(fixture.kazoo(&["result = len(zk.get_children(root + '/copy'))"]).await, 1_101);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_move_does_not_reuse_sequence_numbers() {
    let fixture = Fixture::new("moved-back").await;
    fixture.seed("/old", b"").await;
    let moved = fixture
        .apply("move", json!({ "path": fixture.path("/old"), "to": fixture.path("/new") }))
        .await;
    fixture
        .kazoo(&["for _ in range(3): zk.delete(zk.create(root + '/new/', sequence=True))"])
        .await;
    assert_eq!(fixture.undo(&moved).await.0, 200);
    assert_eq!(
        fixture.kazoo(&["result = zk.create(root + '/old/', sequence=True)[-10:]"]).await,
        "0000000003"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_refuses_child_recreated_since_dry_run() {
    let fixture = Fixture::new("newest").await;
    for subpath in ["/election", "/election/leader"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath) })).await;
    }
    let path = fixture.path("/election");
    let newest =
        fixture.apply("delete?dryRun=true", json!({ "path": path })).await["below"]["newest"]
            .as_str()
            .unwrap()
            .to_owned();
    let (code, plan) = fixture.command("delete", &[&path, "--dry-run"]).await;
    assert!(
        code == 0
            && plan.contains("can be undone")
            && plan.contains(&format!("--all 2 --newest {newest}")),
        "{plan}"
    );
    recreate(&fixture, "/election/leader", b"new").await;
    assert_eq!(
        fixture.request("delete", json!({ "path": path, "below": 2, "newest": newest })).await.0,
        409
    );
    assert_eq!(
        fixture
            .request(
                "acl",
                json!({ "path": path, "below": 2, "newest": newest, "acl": ["world:anyone:ra"] })
            )
            .await
            .0,
        409
    );
    assert_eq!(
        fixture
            .command("delete", &[&path, "--all", "2", "--newest", &newest, "--reason", "x"])
            .await
            .0,
        5
    );
    assert_eq!(fixture.bytes("/election/leader").await, Some(b"new".to_vec()));
    assert_eq!(fixture.command("delete", &[&path, "--all", "2", "--reason", "x"]).await.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_is_refused_if_required_undo_is_unavailable() {
    let fixture = Fixture::new("needs-undo").await;
    fixture
        .kazoo(&["zk.create(root + '/a', acl=[make_acl('world', 'anyone', read=True), \
            make_digest_acl('app', 'pw', all=True)])"])
        .await;
    assert!(
        fixture
            .expect_refusal("delete", json!({ "path": fixture.path("/a"), "needsUndo": true }))
            .await
            .contains("hides data or digests")
    );
    assert_eq!(
        fixture
            .apply(
                "delete",
                json!({
                    "path": fixture.path("/a"),
                    "withoutUndo": true,
                })
            )
            .await["noUndo"],
        "unreadable"
    );
}
