//! The steps of sequence counters must fit on the target's volumes.

use kube::api::{Patch, PatchParams};

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn counters_that_would_fill_the_volumes_block_the_move() {
    let fixture = Fixture::new(&[]).await;
    fixture.succeed("begin").await;
    let capacity = Patch::Merge(json!({"status": {"capacity": {"storage": "4Mi"}}}));
    fixture
        .target
        .claims()
        .patch_status("data-zk-0", &PatchParams::default(), &capacity)
        .await
        .unwrap();
    let members = || {
        fixture
            .server
            .app
            .services
            .lookup()
            .status_of(&fixture.target.name())
            .unwrap()
            .members
            .clone()
    };
    wait_until("the volume is small", 60, async || {
        members()[0].volume.as_ref().unwrap().size.as_deref() == Some("4Mi")
    })
    .await;
    // Each step logs this path twice, so all take 6 MB.
    let lines = [
        "parent = zk.create('/' + 'p' * 1000)",
        "for _ in range(30):",
        "    batch = zk.transaction()",
        "    for _ in range(100): batch.create(parent + '/x'); batch.delete(parent + '/x')",
        "    batch.commit()",
    ];
    fixture.on_source(&lines).await;
    fixture.assert_fails("rehearse", "sequence counters").await;
    assert_eq!(fixture.on_target(&["result = zk.get_children('/')"]).await, json!(["zookeeper"]));
    fixture.succeed("cancel").await;
    fixture.assert_fails("check", "blocked by a check").await;
    fixture.assert_fails("begin", "too small").await;
}
