//! The versions that ClickHouse and Kafka depend on are kept when their znodes are copied, moved,
//! undone or imported.

use super::*;

/// A table that was altered three times, and the counter of five generated broker IDs.
const TREE: [&str; 5] = [
    "zk.create(root + '/t/table/metadata', makepath=True); zk.create(root + '/t/brokers/seqid', \
     makepath=True)",
    "zk.create(root + '/t/table/replicas/r1/metadata_version', b'3', makepath=True)",
    "for step in range(3): zk.set(root + '/t/table/metadata', b'metadata format version: 1\\nttl: \
     %d' % step)",
    "for _ in range(5): zk.set(root + '/t/brokers/seqid', b'')",
    "zk.set(root + '/t', b'other versions start again')",
];
const ZNODES: u64 = 8;

impl Fixture {
    /// Returns the versions of the table's metadata and of the counter in a copy of the tree.
    async fn versions(&self, tree: &str) -> Value {
        let read = format!(
            "result = [zk.exists(root + '{tree}' + path).version for path in ['/table/metadata', \
             '/brokers/seqid']]"
        );
        self.kazoo(&["zk.sync(root)", &read]).await
    }

    /// Returns the records of the tree, as if it were at `to`.
    async fn records(&self, to: &str) -> Vec<Value> {
        let lines = self.command("export", &[&self.path("/t")]).await.1;
        let moved = lines.replace(&self.path("/t"), &self.path(to));
        moved.lines().map(|line| line.parse().unwrap()).collect()
    }

    async fn with_versions(name: &str) -> Self {
        let fixture = Self::new(name).await;
        fixture.kazoo(&TREE).await;
        fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;
        fixture
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_move_undo_and_import_keep_versions() {
    let fixture = Fixture::with_versions("versions").await;
    for to in ["/copied", "/to-move", "/undone"] {
        fixture.apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path(to) })).await;
    }
    let moved = fixture
        .apply("move", json!({ "path": fixture.path("/to-move"), "to": fixture.path("/moved") }))
        .await;
    assert_eq!(fixture.versions("/moved").await, json!([3, 5]));
    let deleted =
        fixture.apply("delete", json!({ "path": fixture.path("/undone"), "below": ZNODES })).await;
    for change in [moved, deleted] {
        let (status, undone) = fixture.undo(&change).await;
        assert_eq!(status, 200, "{undone}");
    }

    let folder = tempfile::tempdir().unwrap();
    let (file, folder) = (folder.path().join("export"), folder.path().join("folder"));
    std::fs::write(&file, fixture.command("export", &[&fixture.path("/t")]).await.1).unwrap();
    assert_eq!(
        fixture.command("export", &[&fixture.path("/t"), "--to", folder.to_str().unwrap()]).await.0,
        0
    );
    for (from, target) in [(&file, "/by-file"), (&folder, "/by-folder")] {
        let (code, output) = fixture
            .command(
                "import",
                &[from.to_str().unwrap(), "--under", &fixture.path(target), "--reason", "x"],
            )
            .await;
        assert_eq!(code, 0, "{output}");
    }
    for tree in ["/copied", "/to-move", "/undone", "/by-file", "/by-folder"] {
        assert_eq!(fixture.versions(tree).await, json!([3, 5]), "{tree}");
    }
    let data =
        fixture.kazoo(&["result = zk.get(root + '/by-file/table/metadata')[0].decode()"]).await;
    assert_eq!(data, "metadata format version: 1\nttl: 2");
}

#[tokio::test(flavor = "multi_thread")]
async fn table_in_a_file_without_versions_gets_that_of_its_replica() {
    let fixture = Fixture::new("old-export").await;
    // The metadata is the last znode of a full batch.
    let mut paths: Vec<String> = (0..998).map(|number| format!("/{number}")).collect();
    paths.extend(
        ["", "/metadata", "/replicas", "/replicas/r1", "/replicas/r1/metadata_version"]
            .map(|path| format!("/table{path}")),
    );
    let lines: Vec<String> = paths
        .iter()
        .map(|path| json!({ "path": fixture.path(path), "text": "3" }).to_string())
        .collect();
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, lines.join("\n")).unwrap();
    for attempt in ["first", "repeated"] {
        let (code, output) =
            fixture.command("import", &[file.path().to_str().unwrap(), "--reason", "x"]).await;
        assert_eq!(code, 0, "{output}");
        assert_eq!(
            fixture
                .kazoo(&["zk.sync(root)", "result = zk.exists(root + '/table/metadata').version"])
                .await,
            3,
            "{attempt}"
        );
        // As if the import had stopped before it raised the version.
        fixture
            .kazoo(&[
                "zk.delete(root + '/table/metadata'); zk.create(root + '/table/metadata', b'3')",
            ])
            .await;
        fixture
            .apply("create", json!({ "path": fixture.path(&format!("/caught-up-{attempt}")) }))
            .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn imported_replica_does_not_raise_the_version_of_a_table_in_use() {
    let fixture = Fixture::new("table-in-use").await;
    let table = "zk.create(root + '/table/replicas/r1/metadata_version', b'0', makepath=True); \
        zk.create(root + '/table/metadata')";
    fixture.kazoo(&[table]).await;
    fixture.apply("create", json!({ "path": fixture.path("/table/replicas/r2") })).await;
    let replica =
        json!([{ "path": fixture.path("/table/replicas/r2/metadata_version"), "text": "3" }]);
    assert_eq!(fixture.apply("import", json!({ "znodes": replica })).await["conflicts"], 1);
    assert_eq!(
        fixture
            .kazoo(&["zk.sync(root)", "result = zk.exists(root + '/table/metadata').version"])
            .await,
        0
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn import_refuses_metadata_that_would_pass_the_version_of_an_unchanged_replica() {
    let fixture = Fixture::new("unchanged-replica").await;
    let table = "zk.create(root + '/table/replicas/r1/metadata_version', b'0', makepath=True); \
        zk.create(root + '/table/metadata')";
    fixture.kazoo(&[table]).await;
    let znodes = [("metadata", "earlier"), ("replicas/r1/metadata_version", "0")].map(
        |(path, text)| json!({ "path": fixture.path(&format!("/table/{path}")), "text": text }),
    );
    let refusal =
        fixture.expect_refusal("import", json!({ "znodes": znodes, "replace": true })).await;
    assert!(refusal.contains("metadata can't get the version 0"), "{refusal}");
}

#[tokio::test(flavor = "multi_thread")]
async fn import_refuses_to_set_a_replica_back_behind_unchanged_metadata() {
    let fixture = Fixture::with_versions("replica-set-back").await;
    let earlier = fixture.records("/t").await;
    let altered_and_reverted = [
        "data = zk.get(root + '/t/table/metadata')[0]",
        "for _ in range(2): zk.set(root + '/t/table/metadata', data)",
        "zk.set(root + '/t/table/replicas/r1/metadata_version', b'5')",
    ];
    fixture.kazoo(&altered_and_reverted).await;
    let refusal =
        fixture.expect_refusal("import", json!({ "znodes": earlier, "replace": true })).await;
    assert!(refusal.contains("metadata can't get the version 3"), "{refusal}");
}

#[tokio::test(flavor = "multi_thread")]
async fn import_raises_an_existing_version_and_refuses_one_out_of_reach() {
    let fixture = Fixture::with_versions("replaced-versions").await;
    let earlier = fixture.records("/copy").await;
    fixture.apply("import", json!({ "znodes": earlier })).await;
    let changes = [
        "for step in range(3): zk.set(root + '/t/table/metadata', b'metadata format version: \
         1\\nlater')",
        "zk.set(root + '/t/table/replicas/r1/metadata_version', b'6')",
        "for _ in range(4): zk.set(root + '/t/brokers/seqid', b'')",
    ];
    fixture.kazoo(&changes).await;
    fixture.apply("create", json!({ "path": fixture.path("/caught-up-again") })).await;
    let later = fixture.records("/copy").await;
    assert_eq!(fixture.apply("import", json!({ "znodes": later })).await["conflicts"], 3);
    let replaced = fixture.apply("import", json!({ "znodes": later, "replace": true })).await;
    assert_eq!(fixture.versions("/copy").await, json!([6, 9]));

    let too_high =
        vec![json!({ "path": fixture.path("/copy/brokers/seqid"), "text": "", "version": 20_001 })];
    for (znodes, expected) in [
        (earlier, "metadata can't get the version 3"),
        (too_high, "seqid can't get the version 20001"),
    ] {
        for action in ["import?dryRun=true", "import"] {
            let refusal =
                fixture.expect_refusal(action, json!({ "znodes": znodes, "replace": true })).await;
            assert!(refusal.contains(expected), "{action}: {refusal}");
        }
    }
    assert_eq!(fixture.versions("/copy").await, json!([6, 9]));

    let refusal = fixture.undo(&replaced).await.1.to_string();
    assert!(
        refusal.contains("were written") && refusal.contains("metadata didn't get the version 3"),
        "{refusal}"
    );
    assert_eq!(fixture.text("/copy/table/replicas/r1/metadata_version").await, "3");
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_brings_back_the_data_of_a_version_that_would_write_too_much() {
    let fixture = Fixture::new("costly-version").await;
    let table = "zk.create(root + '/t/replicas/r/metadata_version', b'20000', makepath=True); \
        zk.create(root + '/t/metadata', bytes(20_000))";
    fixture.kazoo(&[table]).await;
    let deleted = fixture.apply("delete", json!({ "path": fixture.path("/t"), "below": 5 })).await;
    let refusal = fixture.undo(&deleted).await.1.to_string();
    assert!(refusal.contains("didn't get the version 20000"), "{refusal}");
    let read = [
        "zk.sync(root); stat = zk.exists(root + '/t/metadata')",
        "result = [stat.version, stat.dataLength]",
    ];
    assert_eq!(fixture.kazoo(&read).await, json!([0, 20_000]));
}
