//! Null data and empty data stay distinct.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn null_data_survives_every_write_path() {
    let fixture = Fixture::new("null").await;
    fixture
        .kazoo(&[
            "zk.create(root + '/t')",
            "zk.create(root + '/t/null', None)",
            "zk.create(root + '/t/empty', b'')",
        ])
        .await;
    fixture
        .server
        .wait_until("the znodes are visible", async || fixture.znode("/t/empty").await.0 == 200)
        .await;
    assert_eq!(
        [
            &fixture.znode("/t/null").await.1["data"]["null"],
            &fixture.znode("/t/empty").await.1["data"]["null"]
        ],
        [true, false]
    );

    fixture
        .apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path("/copied") }))
        .await;
    fixture
        .apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path("/undone") }))
        .await;
    let deleted =
        fixture.apply("delete", json!({ "path": fixture.path("/undone"), "below": 3 })).await;
    assert_eq!(fixture.undo(&deleted).await.0, 200);
    for name in ["/undone/null", "/undone/empty"] {
        let written = fixture
            .apply("write", json!({ "path": fixture.path(name), "version": 0, "text": "x" }))
            .await;
        assert_eq!(fixture.undo(&written).await.0, 200);
    }

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("export");
    let folder = folder.path().join("folder");
    std::fs::write(&file, fixture.command("export", &[&fixture.path("/t")]).await.1).unwrap();
    assert_eq!(
        fixture.command("export", &[&fixture.path("/t"), "--to", folder.to_str().unwrap()]).await.0,
        0
    );
    for (from, target) in [(&file, "/by-file"), (&folder, "/by-folder")] {
        assert_eq!(
            fixture
                .command(
                    "import",
                    &[from.to_str().unwrap(), "--under", &fixture.path(target), "--reason", "x"]
                )
                .await
                .0,
            0
        );
    }
    fixture.seed("/by-command", b"").await;
    assert_eq!(
        fixture
            .command("create", &[&fixture.path("/by-command/null"), "--null", "--reason", "x"])
            .await
            .0,
        0
    );
    assert_eq!(
        fixture.command("create", &[&fixture.path("/by-command/empty"), "--reason", "x"]).await.0,
        0
    );

    let read = "result = {t: [repr(zk.get(f'{root}/{t}/{name}')[0]) for name in ['null', 'empty']] \
        for t in zk.get_children(root)}";
    let trees = fixture.kazoo(&[read]).await;
    for tree in ["t", "copied", "undone", "by-file", "by-folder", "by-command"] {
        assert_eq!(trees[tree], json!(["None", "b''"]), "{tree}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn import_replaces_null_only_with_explicit_empty_data() {
    let fixture = Fixture::new("older-export").await;
    fixture.apply("create", json!({ "path": fixture.path("/a"), "null": true })).await;
    let import = async |znode: Value| {
        fixture.apply("import", json!({ "znodes": [znode], "replace": true })).await["replaced"]
            .clone()
    };
    assert_eq!(import(json!({ "path": fixture.path("/a"), "text": "" })).await, 0);
    assert_eq!(import(json!({ "path": fixture.path("/a"), "text": "", "null": false })).await, 1);
    assert_eq!(fixture.kazoo(&["result = repr(zk.get(root + '/a')[0])"]).await, "b''");
}
