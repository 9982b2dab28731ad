//! Sequence counters are preserved when their parent znode is copied, moved, restored or imported.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn copy_move_undo_and_import_keep_sequence_counters() {
    let desk = Desk::new("counters").await;
    desk.kazoo(&[
        "for _ in range(40): zk.delete(zk.create(root + '/t/blocks/block-', sequence=True, makepath=True))",
        "log = [zk.create(root + '/t/log/log-', sequence=True, makepath=True) for _ in range(8)]",
        "for entry in log[:5]: zk.delete(entry)",
    ])
    .await;
    for to in ["/copied", "/to-move", "/undone"] {
        assert_eq!(desk.done("copy", json!({ "path": desk.at("/t"), "to": desk.at(to) })).await["countersBehind"], json!([]));
    }
    desk.done("move", json!({ "path": desk.at("/to-move"), "to": desk.at("/moved") })).await;
    let deleted = desk.done("delete", json!({ "path": desk.at("/undone"), "below": 6 })).await;
    assert_eq!(desk.undo(&deleted).await.0, 200);

    let folder = tempfile::tempdir().unwrap();
    let (file, folder) = (folder.path().join("export"), folder.path().join("folder"));
    let lines = desk.command("export", &[&desk.at("/t")]).await.1;
    std::fs::write(&file, &lines).unwrap();
    assert_eq!(desk.command("export", &[&desk.at("/t"), "--to", folder.to_str().unwrap()]).await.0, 0);
    for (from, under) in [(&file, "/by-file"), (&folder, "/by-folder")] {
        assert_eq!(desk.command("import", &[from.to_str().unwrap(), "--under", &desk.at(under), "--reason", "x"]).await.0, 0);
    }
    let znodes: Vec<Value> = lines.replace(&desk.at("/t"), &desk.at("/by-rest")).lines().map(|line| line.parse().unwrap()).collect();
    desk.done("import", json!({ "znodes": znodes })).await;

    let next =
        "result = {t: [int(zk.create(f'{root}/{t}/{p}/', sequence=True)[-10:]) for p in ['blocks', 'log']] for t in zk.get_children(root)}";
    let trees = desk.kazoo(&[next]).await;
    for tree in ["t", "copied", "moved", "undone", "by-file", "by-folder", "by-rest"] {
        assert_eq!(trees[tree], json!([40, 8]), "{tree}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unrestorable_counter_is_reported() {
    let desk = Desk::new("large-counter").await;
    let znodes = json!([{ "path": desk.at("/ledgers"), "sequence": 90_000_000 }, { "path": desk.at("/log"), "sequence": 1_200 }]);
    for action in ["import?dryRun=true", "import"] {
        assert_eq!(desk.done(action, json!({ "znodes": znodes })).await["countersBehind"], json!([desk.at("/ledgers")]), "{action}");
    }
    assert_eq!(desk.kazoo(&["result = zk.create(root + '/log/', sequence=True)[-10:]"]).await, "0000001200");

    edits(&desk.panel).await;
    desk.kazoo(&[
        "zk.delete(zk.create(root + '/fixed/x', makepath=True))",
        "zk.set_acls(root + '/fixed', [make_acl('world', 'anyone', read=True)])",
    ])
    .await;
    desk.done("create", json!({ "path": desk.at("/caught-up") })).await;
    let (_, next) = desk.submit("copy", &desk.form("copy", "/fixed").await, &[("to", &desk.at("/copy"))]).await;
    let page = desk.panel.get(&next).await.text().await.unwrap();
    assert!(page.contains(&format!("Sequence counters start again at {}", desk.at("/copy"))), "its ACL withholds CREATE: {page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn exported_counter_covers_all_children_of_busy_queue() {
    let desk = Desk::new("busy").await;
    let producer = desk.other().await;
    producer.sync("/").await.unwrap();
    let produce = async {
        for _ in 0..1_000 {
            producer.create(&desk.at("/n-"), b"", &CreateMode::PersistentSequential.with_acls(Acls::anyone_all())).await.unwrap();
        }
    };
    let export = async {
        for _ in 0..10 {
            let answer = desk.editor.ask("GET", &format!("{}/znode/export?path={}", desk.address, desk.root)).send().await.unwrap();
            let lines = answer.text().await.unwrap();
            let parent: Value = lines.lines().next().unwrap().parse().unwrap();
            assert!(parent["sequence"].as_u64().unwrap_or(0) + 1 >= lines.lines().count() as u64, "{parent}");
        }
    };
    tokio::join!(produce, export);
}
