//! A delete of any size is one change with one undo. Earlier releases made it in parts.

use super::*;

const COUNT: &str = "def count(path): return sum(1 + (count(f'{path}/{name}') if name == 'deep' \
    else 0) for name in zk.get_children(path))";

/// Creates `/t` with more children than one transaction deletes.
const FILL: &str = "t = zk.transaction(); [t.create(f'{root}/t/{n}') for n in range(1_100)]; \
    t.commit()";

#[tokio::test(flavor = "multi_thread")]
async fn clear_of_a_large_branch_is_one_change_with_one_undo() {
    let fixture = Fixture::new("clear-branch").await;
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
    let changes = fixture.changes("/q").await;
    assert_eq!(changes.len(), 1, "{changes:?}");
    assert_eq!(fixture.undo(&changes[0]).await.0, 200);
    assert_eq!(count().await, 5_102);
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_checks_and_counts_large_branches_like_small_ones() {
    let fixture = Fixture::new("clear-large").await;
    let fill = [
        "for name in 'abcde': zk.create(f'{root}/q/{name}/x', makepath=True)",
        "for name, first in [(name, first) for name in 'bc' for first in range(0, 5_100, 850)]: \
         t = zk.transaction(); [t.create(f'{root}/q/{name}/{n}') for n in range(first, first + \
         850)]; t.commit()",
        // The walk meets it last, when it no longer holds the branch.
        "zk.set(root + '/q/b/x', b'in use')",
    ];
    fixture.kazoo(&fill).await;
    fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;
    let sizes = "result = {name: len(zk.get_children(f'{root}/q/{name}')) for name in \
        zk.get_children(root + '/q')}";
    let before = fixture.kazoo(&[sizes]).await;
    let path = fixture.path("/q");
    let args = [path.as_str(), "--no-data", "--limit", "3", "--confirm", "q", "--reason", "x"];
    let (code, output) = fixture.command("clear", &args).await;
    assert_eq!(code, 0, "{output}");
    assert!(output.starts_with("deleted 3 children, skipped 1, 1 left"), "{output}");
    assert_eq!(fixture.kazoo(&[sizes]).await, json!({ "b": 5_101, "e": 1 }));
    assert_eq!(fixture.undo(&fixture.changes("/q").await[0]).await.0, 200);
    assert_eq!(fixture.kazoo(&[sizes]).await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_of_much_data_is_undone_once() {
    let fixture = Fixture::new("delete-data").await;
    fixture
        .kazoo(&[
            "for n in range(11): zk.create(f'{root}/t/{n}', bytes([n]) * 900_000, makepath=True)",
        ])
        .await;
    let deleted = fixture.apply("delete", json!({ "path": fixture.path("/t"), "below": 12 })).await;
    assert_eq!((&deleted["noUndo"], fixture.bytes("/t").await), (&Value::Null, None));
    assert_eq!(fixture.undo(&deleted).await.0, 200);
    let is_whole =
        "result = [zk.get(f'{root}/t/{n}')[0] == bytes([n]) * 900_000 for n in range(11)]";
    assert_eq!(fixture.kazoo(&[is_whole]).await, Value::from(vec![true; 11]));
    assert_eq!(fixture.undo(&deleted).await.0, 409);
}

#[tokio::test(flavor = "multi_thread")]
async fn hidden_digest_of_the_last_znode_is_found_before_the_first_is_deleted() {
    let fixture = Fixture::new("hidden-root").await;
    let root = "zk.create(root + '/t', acl=[make_acl('world', 'anyone', read=True, create=True, \
        delete=True), make_digest_acl('app', 'pw', all=True)])";
    fixture.kazoo(&[root, FILL]).await;
    fixture
        .expect_refusal(
            "delete",
            json!({ "path": fixture.path("/t"), "below": 1_101, "needsUndo": true }),
        )
        .await;
    assert_eq!(
        fixture.apply("delete?dryRun=true", json!({ "path": fixture.path("/t") })).await["noUndo"],
        "unreadable"
    );
    assert_eq!(fixture.kazoo(&["result = len(zk.get_children(root + '/t'))"]).await, 1_100);
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_that_stopped_is_continued() {
    let fixture = Fixture::new("undo-again").await;
    let set_create = |is_allowed: &str| {
        format!(
            "zk.set_acls(root, [make_acl('world', 'anyone', read=True, admin=True, delete=True, \
             create={is_allowed})])"
        )
    };
    // The first delete is immediate, and the second an operation.
    let large = "for n in range(6): zk.create(f'{root}/t/{n}', bytes(900_000))";
    for (fill, children) in [(large, 6), (FILL, 1_100)] {
        fixture.kazoo(&["zk.create(root + '/t')", fill]).await;
        let delete = json!({ "path": fixture.path("/t"), "below": children + 1 });
        let deleted = fixture.apply("delete", delete).await;
        fixture.kazoo(&[&set_create("False")]).await;
        assert_eq!(fixture.undo(&deleted).await.0, 403);
        // As if it had stopped after its first transaction.
        fixture.kazoo(&[&set_create("True"), "zk.create(root + '/t')"]).await;
        assert_eq!(fixture.undo(&deleted).await.0, 200);
        let read = "result = [len(zk.get_children(root + '/t')), int(zk.create(root + '/t/', \
            sequence=True)[-10:])]";
        assert_eq!(fixture.kazoo(&[read]).await, json!([children, children]));
        let delete = json!({ "path": fixture.path("/t"), "below": children + 2 });
        fixture.apply("delete", delete).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_that_an_earlier_release_made_in_parts_is_undone_as_a_whole() {
    let fixture = Fixture::new("released-parts").await;
    let fill = [
        "zk.create(root + '/t', b'top')",
        "for name in ['a', 'b', 'consumed']: zk.create(f'{root}/t/{name}', name.encode())",
        "zk.delete(root + '/t/consumed')",
    ];
    fixture.kazoo(&fill).await;
    // Each part was a change with its own undo, listed under the top znode.
    let mut parts = Vec::new();
    for subpath in ["/t/b", "/t/a", "/t"] {
        parts.push(fixture.apply("delete", json!({ "path": fixture.path(subpath) })).await);
    }
    let group = "update znode_change set path = $1, first_part = nullif($2, number) \
        where number >= $2";
    let group = sqlx::query(group).bind(fixture.path("/t")).bind(parts[0]["number"].as_i64());
    assert_eq!(group.execute(&fixture.database.pool).await.unwrap().rows_affected(), 3);

    let (status, problem) = fixture.undo(&parts[1]).await;
    assert_eq!(status, 200, "{problem}");
    let read = "result = [zk.get(root + path)[0].decode() for path in ['/t', '/t/a', '/t/b']] + \
        [zk.create(root + '/t/', sequence=True)[-2:]]";
    assert_eq!(fixture.kazoo(&[read]).await, json!(["top", "a", "b", "03"]));
    assert_eq!(fixture.undo(&parts[2]).await.0, 409);
}
