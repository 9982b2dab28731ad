//! Filters select the children to delete.

use super::*;

impl Fixture {
    async fn children(&self, subpath: &str) -> Value {
        self.kazoo(&[
            "zk.sync(root)",
            &format!("result = sorted(zk.get_children(root + '{subpath}'))"),
        ])
        .await
    }

    /// Returns the names of the children of `/q` that a filter selects.
    async fn selected(&self, mut filter: Value) -> Vec<String> {
        filter["path"] = self.path("/q").into();
        let plan = self.apply("clear?dryRun=true", filter).await;
        plan["toClear"]["first"]
            .as_array()
            .unwrap()
            .iter()
            .map(|path| path.as_str().unwrap().rsplit('/').next().unwrap().into())
            .collect()
    }

    /// Makes the member that Menagerie reads from apply what other clients have written.
    async fn catch_up(&self) {
        self.apply("create", json!({ "path": self.path("/caught-up-"), "mode": "sequential" }))
            .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_lock_parents_go_in_one_change_that_can_be_undone() {
    let fixture = Fixture::new("lock-parents").await;
    let fill = [
        "zk.create(root + '/locks')",
        "for batch in range(6): t = zk.transaction(); [t.create(f'{root}/locks/run-{batch}-{n}') \
         for n in range(500)]; t.commit()",
        "zk.create(root + '/locks/settings/lease-seconds', b'30', makepath=True)",
        "zk.set(root + '/locks/settings', b'in use')",
    ];
    fixture.kazoo(&fill).await;
    let holder = fixture.zk_client().await;
    holder.sync("/").await.unwrap();
    holder
        .create(
            &fixture.path("/locks/run-2-250/lock"),
            b"",
            &CreateMode::Ephemeral.with_acls(Acls::anyone_all()),
        )
        .await
        .unwrap();
    fixture.catch_up().await;
    let locks = fixture.path("/locks");
    let clear = async |flags: &[&str]| {
        fixture
            .command("clear", &[&[locks.as_str(), "--no-children", "--no-data"], flags].concat())
            .await
    };

    let (code, preview) = clear(&["--dry-run"]).await;
    assert_eq!(code, 0, "{preview}");
    assert!(preview.starts_with(&format!(
        "{locks}  2999 children match (2999 znodes, 0 bytes), 2 stay  \
         can be undone\n  {locks}/run-0-0\n"
    )));
    assert_eq!(fixture.children("/locks").await.as_array().unwrap().len(), 3_001);

    let confirmed = ["--confirm", "locks", "--reason", "x"];
    assert_eq!(clear(&confirmed).await, (0, "deleted 2999 children, skipped 2, 0 left\n".into()));
    assert_eq!(fixture.children("/locks").await, json!(["run-2-250", "settings"]));
    assert_eq!(clear(&confirmed).await, (0, "deleted 0 children, skipped 2, 0 left\n".into()));

    let (_, changes) =
        fixture.editor.get(&format!("{}/znode/changes?path={locks}", fixture.ensemble_url)).await;
    assert_eq!(fixture.undo(&changes["items"][0]).await.0, 200);
    assert_eq!(fixture.children("/locks").await.as_array().unwrap().len(), 3_001);
}

#[tokio::test(flavor = "multi_thread")]
async fn each_condition_selects_its_children() {
    let fixture = Fixture::new("clear-filters").await;
    let fill = [
        "for name in ['job-9', 'job-10', 'other']: zk.create(f'{root}/q/{name}', makepath=True)",
        "zk.create(root + '/q/job-data', b'x')",
        "zk.create(root + '/q/job-deep/below', b'x', makepath=True)",
        "t = zk.transaction(); t.create(root + '/q/job-b'); t.create(root + '/q/job-a'); \
         t.commit()",
    ];
    fixture.kazoo(&fill).await;
    fixture.catch_up().await;
    for (filter, expected) in [
        (json!({ "noChildren": true }), "job-10 job-9 job-a job-b job-data other"),
        (json!({ "noData": true }), "job-10 job-9 job-a job-b other"),
        (json!({ "namePattern": "job-?" }), "job-9 job-a job-b"),
        (json!({ "keepNewest": 1 }), "job-10 job-9 job-a job-data job-deep other"),
        (json!({ "keepNewest": 5, "namePattern": "job-*" }), "job-9"),
        (json!({ "keepNewest": 3, "noData": true }), "job-10 job-9 other"),
        (json!({ "keepNewest": 8 }), ""),
        (json!({ "olderThan": "1h" }), ""),
    ] {
        assert_eq!(fixture.selected(filter.clone()).await.join(" "), expected, "{filter}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn write_below_a_child_makes_it_young() {
    let fixture = Fixture::new("clear-age").await;
    fixture
        .kazoo(&[
            "for name in ['idle', 'used']: zk.create(f'{root}/q/{name}/state', makepath=True)",
        ])
        .await;
    let filter = json!({ "olderThan": "8s" });
    fixture
        .server
        .wait_until("both children are old", async || {
            fixture.selected(filter.clone()).await == ["idle", "used"]
        })
        .await;
    let writer = fixture.zk_client().await;
    writer.set_data(&fixture.path("/q/used/state"), b"new", None).await.unwrap();
    fixture
        .apply("clear", json!({ "path": fixture.path("/q"), "confirm": "q", "olderThan": "8s" }))
        .await;
    assert_eq!(fixture.children("/q").await, json!(["used"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn batches_continue_after_children_that_stay() {
    let fixture = Fixture::new("clear-cursor").await;
    let fill = [
        "for name in ['a/large', 'b-old', 'c', 'd-old', 'e-old']: zk.create(f'{root}/q/{name}', \
         makepath=True)",
        "for first in range(0, 11_000, 1_000): t = zk.transaction(); \
         [t.create(f'{root}/q/a/large/{n}') for n in range(first, first + 1_000)]; t.commit()",
    ];
    fixture.kazoo(&fill).await;
    let batch = |after: &str| {
        json!({
            "path": fixture.path("/q"),
            "confirm": "q",
            "namePattern": "*-old",
            "batch": 1,
            "after": after,
        })
    };
    assert_eq!(
        fixture.apply("clear", batch("")).await["cleared"],
        json!({ "deleted": 1, "skipped": 2, "remaining": 2, "last": "c" })
    );
    assert_eq!(
        fixture.apply("clear", batch("c")).await["cleared"],
        json!({ "deleted": 1, "skipped": 0, "remaining": 1, "last": "d-old" })
    );
    assert_eq!(fixture.children("/q").await, json!(["a", "c", "e-old"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn children_that_arrive_after_the_preview_displace_none_that_it_kept() {
    let fixture = Fixture::new("clear-kept").await;
    fixture.kazoo(&["for name in 'abc': zk.create(f'{root}/q/{name}', makepath=True)"]).await;
    fixture.catch_up().await;
    let pzxid = fixture.znode("/q").await.1["stat"]["pzxid"].take();
    fixture.seed("/q/d", b"").await;
    fixture
        .apply(
            "clear",
            json!({ "path": fixture.path("/q"), "confirm": "q", "keepNewest": 1, "pzxid": pzxid }),
        )
        .await;
    assert_eq!(fixture.children("/q").await, json!(["c", "d"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_condition_names_its_field_and_deletes_nothing() {
    let fixture = Fixture::new("clear-invalid").await;
    fixture.kazoo(&["zk.create(root + '/q/a', makepath=True)"]).await;
    for (field, value) in [
        ("olderThan", json!("7")),
        ("olderThan", json!("")),
        ("namePattern", json!(" ")),
        ("namePattern", json!("/q/*")),
        ("keepNewest", json!(10_001)),
    ] {
        let (status, problem) = fixture
            .request("clear", json!({ "path": fixture.path("/q"), "confirm": "q", field: value }))
            .await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
    }
    assert_eq!(fixture.children("/q").await, json!(["a"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn page_deletes_only_with_the_filter_that_it_previewed() {
    let fixture = Fixture::new("clear-preview").await;
    grant_editor_role(&fixture.server).await;
    fixture
        .kazoo(&[
            "for name in ['keep', 'tmp-1', 'tmp-2']: zk.create(f'{root}/q/{name}', makepath=True)",
        ])
        .await;
    fixture.catch_up().await;
    let filtered = [("typed", "q"), ("name_pattern", "tmp-*")];

    let (status, next) =
        fixture.submit("clear", &fixture.form("clear", "/q").await, &filtered).await;
    assert!(status == 303 && next.contains("name_pattern=tmp-*"), "{next}");
    let preview = fixture.server.get(&next).await.text().await.unwrap();
    assert!(
        preview.contains("To delete: 2 children (2 znodes, 0 bytes). To keep: 1."),
        "{preview}"
    );
    let (_, next) = fixture.submit("clear", &preview, &filtered[..1]).await;
    assert!(next.contains("/znodes/clear?"), "{next}");
    assert_eq!(fixture.children("/q").await, json!(["keep", "tmp-1", "tmp-2"]));

    assert_eq!(fixture.submit("clear", &preview, &filtered).await.0, 303);
    assert_eq!(fixture.children("/q").await, json!(["keep"]));
}
