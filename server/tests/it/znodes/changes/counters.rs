//! Sequence counters are preserved when their parent znode is copied, moved, restored or imported.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn copy_move_undo_and_import_keep_sequence_counters() {
    let fixture = Fixture::new("counters").await;
    fixture
        .kazoo(&[
            "for _ in range(40): zk.delete(zk.create(root + '/t/blocks/block-', sequence=True, \
             makepath=True))",
            "log = [zk.create(root + '/t/log/log-', sequence=True, makepath=True) for _ in \
             range(8)]",
            "for entry in log[:5]: zk.delete(entry)",
        ])
        .await;
    for to in ["/copied", "/to-move", "/undone"] {
        assert_eq!(
            fixture
                .apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path(to) }))
                .await["countersBehind"],
            json!([])
        );
    }
    fixture
        .apply("move", json!({ "path": fixture.path("/to-move"), "to": fixture.path("/moved") }))
        .await;
    let deleted =
        fixture.apply("delete", json!({ "path": fixture.path("/undone"), "below": 6 })).await;
    assert_eq!(fixture.undo(&deleted).await.0, 200);

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("export");
    let folder = folder.path().join("folder");
    let lines = fixture.command("export", &[&fixture.path("/t")]).await.1;
    std::fs::write(&file, &lines).unwrap();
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
    let znodes: Vec<Value> = lines
        .replace(&fixture.path("/t"), &fixture.path("/by-rest"))
        .lines()
        .map(|line| line.parse().unwrap())
        .collect();
    fixture.apply("import", json!({ "znodes": znodes })).await;

    let next = "result = {t: [int(zk.create(f'{root}/{t}/{p}/', sequence=True)[-10:]) for p in \
        ['blocks', 'log']] for t in zk.get_children(root)}";
    let trees = fixture.kazoo(&[next]).await;
    for tree in ["t", "copied", "moved", "undone", "by-file", "by-folder", "by-rest"] {
        assert_eq!(trees[tree], json!([40, 8]), "{tree}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn import_of_counters_alone_advances_them_at_any_size() {
    let fixture = Fixture::new("only-counters").await;
    for name in ["/log", "/ledgers"] {
        fixture.apply("create", json!({ "path": fixture.path(name) })).await;
    }
    // The first is immediate, and the second an operation.
    for sequence in [40, 1_200] {
        let counters = json!([
            { "path": fixture.path("/log"), "sequence": sequence },
            { "path": fixture.path("/ledgers"), "sequence": 90_000_000 },
        ]);
        for action in ["import?dryRun=true", "import"] {
            let result = fixture.apply(action, json!({ "znodes": [], "counters": counters })).await;
            assert_eq!(result["countersBehind"], json!([fixture.path("/ledgers")]), "{action}");
        }
        let next = "result = int(zk.create(root + '/log/', sequence=True)[-10:])";
        assert_eq!(fixture.kazoo(&[next]).await, sequence);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unrestorable_counter_is_reported() {
    let fixture = Fixture::new("large-counter").await;
    let znodes = json!([
        { "path": fixture.path("/ledgers"), "sequence": 90_000_000 },
        { "path": fixture.path("/log"), "sequence": 1_200 },
    ]);
    for action in ["import?dryRun=true", "import"] {
        assert_eq!(
            fixture.apply(action, json!({ "znodes": znodes })).await["countersBehind"],
            json!([fixture.path("/ledgers")]),
            "{action}"
        );
    }
    assert_eq!(
        fixture.kazoo(&["result = zk.create(root + '/log/', sequence=True)[-10:]"]).await,
        "0000001200"
    );

    grant_editor_role(&fixture.server).await;
    fixture
        .kazoo(&[
            "zk.delete(zk.create(root + '/fixed/x', makepath=True))",
            "zk.set_acls(root + '/fixed', [make_acl('world', 'anyone', read=True)])",
        ])
        .await;
    fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;
    let (_, next) = fixture
        .submit("copy", &fixture.form("copy", "/fixed").await, &[("to", &fixture.path("/copy"))])
        .await;
    let page = fixture.server.get(&next).await.text().await.unwrap();
    assert!(
        page.contains(&format!("Sequence counters start again at {}", fixture.path("/copy"))),
        "its ACL withholds CREATE: {page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn exported_counter_covers_all_children_of_busy_queue() {
    let fixture = Fixture::new("busy").await;
    let producer = fixture.zk_client().await;
    producer.sync("/").await.unwrap();
    let produce = async {
        for _ in 0..1_000 {
            producer
                .create(
                    &fixture.path("/n-"),
                    b"",
                    &CreateMode::PersistentSequential.with_acls(Acls::anyone_all()),
                )
                .await
                .unwrap();
        }
    };
    let export = async {
        for _ in 0..10 {
            let response = fixture
                .editor
                .request(
                    "GET",
                    &format!("{}/znode/export?path={}", fixture.ensemble_url, fixture.root),
                )
                .send()
                .await
                .unwrap();
            let lines = response.text().await.unwrap();
            let parent: Value = lines.lines().next().unwrap().parse().unwrap();
            assert!(
                parent["sequence"].as_u64().unwrap_or(0) + 1 >= lines.lines().count() as u64,
                "{parent}"
            );
        }
    };
    tokio::join!(produce, export);
}
