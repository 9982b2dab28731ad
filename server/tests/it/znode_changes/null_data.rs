//! Null data and empty data stay distinct.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn null_data_survives_every_write_path() {
    let desk = Desk::new("null").await;
    desk.kazoo(&["zk.create(root + '/t')", "zk.create(root + '/t/null', None)", "zk.create(root + '/t/empty', b'')"]).await;
    desk.panel.until("the znodes are visible", async || desk.znode("/t/empty").await.0 == 200).await;
    assert_eq!([&desk.znode("/t/null").await.1["data"]["null"], &desk.znode("/t/empty").await.1["data"]["null"]], [true, false]);

    desk.done("copy", json!({ "path": desk.at("/t"), "to": desk.at("/copied") })).await;
    desk.done("copy", json!({ "path": desk.at("/t"), "to": desk.at("/undone") })).await;
    let deleted = desk.done("delete", json!({ "path": desk.at("/undone"), "below": 3 })).await;
    assert_eq!(desk.undo(&deleted).await.0, 200);
    for name in ["/undone/null", "/undone/empty"] {
        let written = desk.done("write", json!({ "path": desk.at(name), "version": 0, "text": "x" })).await;
        assert_eq!(desk.undo(&written).await.0, 200);
    }

    let folder = tempfile::tempdir().unwrap();
    let (file, folder) = (folder.path().join("export"), folder.path().join("folder"));
    std::fs::write(&file, desk.command("export", &[&desk.at("/t")]).await.1).unwrap();
    assert_eq!(desk.command("export", &[&desk.at("/t"), "--to", folder.to_str().unwrap()]).await.0, 0);
    for (from, under) in [(&file, "/by-file"), (&folder, "/by-folder")] {
        assert_eq!(desk.command("import", &[from.to_str().unwrap(), "--under", &desk.at(under), "--reason", "x"]).await.0, 0);
    }
    desk.plant("/by-command", b"").await;
    assert_eq!(desk.command("create", &[&desk.at("/by-command/null"), "--null", "--reason", "x"]).await.0, 0);
    assert_eq!(desk.command("create", &[&desk.at("/by-command/empty"), "--reason", "x"]).await.0, 0);

    let read = "result = {t: [repr(zk.get(f'{root}/{t}/{name}')[0]) for name in ['null', 'empty']] for t in zk.get_children(root)}";
    let trees = desk.kazoo(&[read]).await;
    for tree in ["t", "copied", "undone", "by-file", "by-folder", "by-command"] {
        assert_eq!(trees[tree], json!(["None", "b''"]), "{tree}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn import_replaces_null_only_with_explicit_empty_data() {
    let desk = Desk::new("older-export").await;
    desk.done("create", json!({ "path": desk.at("/a"), "null": true })).await;
    let import = async |znode: Value| desk.done("import", json!({ "znodes": [znode], "replace": true })).await["replaced"].clone();
    assert_eq!(import(json!({ "path": desk.at("/a"), "text": "" })).await, 0);
    assert_eq!(import(json!({ "path": desk.at("/a"), "text": "", "null": false })).await, 1);
    assert_eq!(desk.kazoo(&["result = repr(zk.get(root + '/a')[0])"]).await, "b''");
}
