//! A rehearsal fails on a difference that would fail the copy, and on no other. The user accepts
//! those that a copy leaves.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn repeated_acl_entry_is_no_difference() {
    let lines = [
        "from kazoo.security import CREATOR_ALL_ACL, OPEN_ACL_UNSAFE",
        "zk.add_auth('digest', 'app:pw')",
        "zk.create('/twice', acl=[make_digest_acl('app', 'pw', all=True)] + CREATOR_ALL_ACL + \
         OPEN_ACL_UNSAFE)",
        "assert len(zk.get_acls('/twice')[0]) == 3",
    ];
    let fixture = Fixture::new(&lines).await;
    fixture.succeed("begin").await;
    fixture.succeed("copy").await;
    assert_eq!(
        fixture
            .on_target(&["result = [entry.id.scheme for entry in zk.get_acls('/twice')[0]]"])
            .await,
        json!(["digest", "world"])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn rehearsal_of_a_busy_source_names_a_version_that_is_too_high_to_carry_over() {
    let lines = [
        "zk.create('/busy'); zk.create('/table/metadata', makepath=True); \
         zk.create('/table/replicas')",
        "for _ in range(11):",
        "    batch = zk.transaction()",
        "    for _ in range(2000): batch.set_data('/table/metadata', b'')",
        "    batch.commit()",
    ];
    let fixture = Fixture::new(&lines).await;
    let writer =
        crate::support::members::connector().connect(&fixture.source.address()).await.unwrap();
    let _writer = tokio_util::task::AbortOnDropHandle::new(tokio::spawn(async move {
        for count in 0..u64::MAX {
            writer.set_data("/busy", &count.to_be_bytes(), None).await.unwrap();
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    }));
    fixture.assert_fails("begin", "/table/metadata").await;
    fixture.on_source(&["zk.delete('/table', recursive=True)"]).await;
    fixture.succeed("rehearse").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn move_that_cannot_be_exact_begins_only_once_its_loss_is_accepted() {
    let fixture = Fixture::new(&["zk.create('/app')"]).await;
    let target = fixture.target.name().to_string();
    let (code, output) = fixture
        .shell
        .run(&["move", "begin", SOURCE, "--into", &target, "--reason", "a test"])
        .await;
    assert!(
        code != 0
            && output.contains("TTL znodes would never expire")
            && output.contains("--with-counters"),
        "{code} {output}"
    );
    assert_eq!(
        fixture.admin.get(&format!("/ensembles/{SOURCE}/moves")).await.1["items"],
        json!([])
    );

    let page = fixture
        .server
        .get(&format!("/ensembles/{SOURCE}/move?into={target}"))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("I accept that times") && page.contains("counters=true"), "{page}");
}
