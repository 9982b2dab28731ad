//! A delete that is too large for one undo is made in parts that each have one.

use super::*;

const COUNT: &str = "def count(path): return sum(1 + (count(f'{path}/{name}') if name == 'deep' \
    else 0) for name in zk.get_children(path))";

async fn undo_all(fixture: &Fixture, subpath: &str) {
    let url = format!("{}/znode/changes?path={}", fixture.ensemble_url, fixture.path(subpath));
    while let Some(change) = fixture.editor.get(&url).await.1["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|change| change["action"] == "delete_znode" && change["undoable"] == true)
    {
        let (status, problem) = fixture.undo(change).await;
        assert_eq!(status, 200, "{problem}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_of_more_znodes_than_one_undo_holds_is_undone() {
    let fixture = Fixture::new("clear-parts").await;
    let fill = [
        "zk.create(root + '/q/deep', makepath=True); zk.create(root + '/q/flat')",
        "for first in range(0, 5_100, 850): t = zk.transaction(); [t.create(f'{root}/q/deep/{n}', \
         b'x') for n in range(first, first + 850)]; t.commit()",
    ];
    fixture.kazoo(&fill).await;
    fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;
    let count = async || fixture.kazoo(&[COUNT, "result = count(root + '/q')"]).await;
    let (code, output) =
        fixture.command("clear", &[&fixture.path("/q"), "--confirm", "q", "--reason", "x"]).await;
    assert_eq!(
        (code, output.as_str(), count().await),
        (0, "deleted 2 children, skipped 0, 0 left\n", json!(0))
    );
    undo_all(&fixture, "/q").await;
    assert_eq!(count().await, 5_102);
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_of_more_data_than_one_undo_holds_is_undone_by_its_number() {
    let fixture = Fixture::new("delete-parts").await;
    fixture
        .kazoo(&[
            "for n in range(6): zk.create(f'{root}/t/{n}', bytes([n]) * 900_000, makepath=True)",
        ])
        .await;
    let deleted = fixture.apply("delete", json!({ "path": fixture.path("/t"), "below": 7 })).await;
    assert_eq!((&deleted["noUndo"], fixture.bytes("/t").await), (&Value::Null, None));
    assert_eq!(fixture.undo(&deleted).await.0, 200);
    let is_whole =
        "result = [zk.get(f'{root}/t/{n}')[0] == bytes([n]) * 900_000 for n in range(6)]";
    assert_eq!(fixture.kazoo(&[is_whole]).await, Value::from(vec![true; 6]));
    assert_eq!(fixture.undo(&deleted).await.0, 409);
}

#[tokio::test(flavor = "multi_thread")]
async fn hidden_digest_in_the_last_part_is_found_before_the_first() {
    let fixture = Fixture::new("hidden-root").await;
    let root = "zk.create(root + '/t', acl=[make_acl('world', 'anyone', read=True, create=True, \
        delete=True), make_digest_acl('app', 'pw', all=True)])";
    fixture.kazoo(&[root, "for n in range(6): zk.create(f'{root}/t/{n}', bytes(900_000))"]).await;
    fixture
        .expect_refusal(
            "delete",
            json!({ "path": fixture.path("/t"), "below": 7, "needsUndo": true }),
        )
        .await;
    assert_eq!(
        fixture.apply("delete?dryRun=true", json!({ "path": fixture.path("/t") })).await["noUndo"],
        "unreadable"
    );
    assert_eq!(fixture.kazoo(&["result = len(zk.get_children(root + '/t'))"]).await, 6);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_that_stopped_within_a_part_is_continued() {
    let fixture = Fixture::new("undo-again").await;
    fixture
        .kazoo(&["for n in range(6): zk.create(f'{root}/t/{n}', bytes(900_000), makepath=True)"])
        .await;
    let deleted = fixture.apply("delete", json!({ "path": fixture.path("/t"), "below": 7 })).await;
    let set_create = |is_allowed: &str| {
        format!(
            "zk.set_acls(root, [make_acl('world', 'anyone', read=True, admin=True, \
             create={is_allowed})])"
        )
    };
    fixture.kazoo(&[&set_create("False")]).await;
    assert_eq!(fixture.undo(&deleted).await.0, 403);
    // As if it had stopped after its first transaction.
    fixture.kazoo(&[&set_create("True"), "zk.create(root + '/t')"]).await;
    assert_eq!(fixture.undo(&deleted).await.0, 200);
    assert_eq!(
        fixture
            .kazoo(&["result = [len(zk.get_children(root + '/t')), zk.create(root + '/t/', \
                sequence=True)[-2:]]"])
            .await,
        json!([6, "06"])
    );
}
