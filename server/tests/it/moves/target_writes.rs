//! A copy keeps what clients have written to the target.

use zookeeper_client::{Acls, CreateMode};

use super::*;
use crate::support::members::connector;

const ORDERS: &str = "for name in ['data', 'acl', 'own', 'gone']: zk.create('/orders/' + name, \
    b'first', makepath=True)";

impl Fixture {
    async fn stored_move(&self) -> menagerie_store::StoredMove {
        let uid = self
            .server
            .app
            .services
            .lookup()
            .status_of(&menagerie_model::EnsembleName::new("by_address", "vm", "zk"))
            .unwrap()
            .uid
            .clone();
        self.database.store.find_move(&uid).await.unwrap().unwrap()
    }

    /// Leaves the move as a replica does that dies during a copy.
    async fn interrupt(&self) {
        let mut stored = self.stored_move().await;
        stored.target_mark = None;
        assert!(self.database.store.save_move(&stored).await.unwrap());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_copy_keeps_what_a_client_wrote_during_the_first() {
    let fixture = Fixture::new(&[ORDERS]).await;
    fixture.succeed("begin").await;
    // The steps of this counter keep the copy busy.
    let lines = [
        "for _ in range(60):",
        "    batch = zk.transaction()",
        "    for _ in range(500): batch.create('/orders/x'); batch.delete('/orders/x')",
        "    batch.commit()",
    ];
    fixture.on_source(&lines).await;
    let target = fixture.target.client_address().await;
    assert_eq!(
        fixture.admin.post(&format!("/ensembles/{SOURCE}/moves/copy"), &json!({})).await.0,
        200
    );
    let has_begun = async || {
        let stored = fixture.stored_move().await;
        stored.target_mark.is_none() || !stored.state.stage.is_working()
    };
    wait_until("the copy writes", 60, has_begun).await;
    let client = connector().connect(&target).await.unwrap();
    client
        .create("/orders/2", b"paid", &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    wait_until("the copy ends", 120, async || fixture.read_move().await["stage"] != "copying")
        .await;
    drop(client);

    for _ in 0..2 {
        fixture.assert_fails("copy", "Someone else has written").await;
    }
    assert_eq!(
        fixture
            .on_target(&["result = zk.get('/orders/2')[0].decode()", "zk.delete('/orders/2')"])
            .await,
        "paid"
    );
    fixture.succeed("copy").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_copy_replaces_only_its_own_writes() {
    let fixture = Fixture::new(&[ORDERS]).await;
    fixture.succeed("begin").await;
    fixture
        .on_source(&["zk.set('/orders/own', b'second'); zk.create('/orders/new', b'first')"])
        .await;
    fixture.succeed("copy").await;
    fixture.interrupt().await;
    fixture
        .on_source(&["zk.set('/orders/own', b'third'); zk.set('/orders/new', b'second'); \
            zk.delete('/orders/gone')"])
        .await;
    let theirs = [
        "zk.set('/orders/data', b'theirs'); zk.create('/orders/gone/child', b'theirs')",
        "zk.set_acls('/orders/acl', [make_acl('world', 'anyone', read=True, delete=True)])",
    ];
    fixture.on_target(&theirs).await;

    fixture.assert_fails("copy", "/orders/acl, /orders/data, /orders/gone/child").await;
    let read = "result = [zk.get(path)[0].decode() for path in ['/orders/data', \
        '/orders/gone/child']] + [zk.get_acls('/orders/acl')[0][0].perms]";
    assert_eq!(fixture.on_target(&[read]).await, json!(["theirs", "theirs", 9]));
    let page = fixture.server.get(&format!("/ensembles/{SOURCE}/move")).await.text().await.unwrap();
    assert!(page.contains("/orders/gone/child"), "{page}");

    fixture
        .on_target(&["for name in ['data', 'acl', 'gone/child']: zk.delete('/orders/' + name)"])
        .await;
    fixture.succeed("copy").await;
    let read = "result = {name: zk.get('/orders/' + name)[0].decode() for name in \
        zk.get_children('/orders')}";
    assert_eq!(
        fixture.on_target(&[read]).await,
        json!({"acl": "first", "data": "first", "new": "second", "own": "third"})
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_does_not_bring_back_what_a_client_deleted() {
    let fixture = Fixture::new(&[ORDERS]).await;
    fixture.succeed("begin").await;
    fixture.interrupt().await;
    fixture.on_target(&["zk.delete('/orders/data'); zk.delete('/orders/gone')"]).await;
    fixture.on_source(&["zk.create('/orders/new')"]).await;
    let children = ["result = sorted(zk.get_children('/orders'))"];
    for _ in 0..2 {
        fixture.assert_fails("copy", "would create: /orders/data, /orders/gone").await;
    }
    assert_eq!(fixture.on_target(&children).await, json!(["acl", "own"]));

    fixture.on_source(&["zk.delete('/orders/gone')"]).await;
    fixture.on_target(&["zk.create('/orders/data', b'first')"]).await;
    fixture.succeed("copy").await;
    assert_eq!(fixture.on_target(&children).await, json!(["acl", "data", "new", "own"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_is_noticed_after_more_conflicts_than_are_listed() {
    let fixture = Fixture::new(&[ORDERS]).await;
    fixture.succeed("begin").await;
    fixture.interrupt().await;
    fixture
        .on_target(&["for number in range(12): zk.create('/theirs-%d' % number, b'theirs')"])
        .await;
    fixture.assert_fails("copy", "Someone else has written").await;
    fixture
        .on_target(&[
            "for number in range(12): zk.delete('/theirs-%d' % number)",
            "zk.delete('/orders/gone')",
        ])
        .await;
    fixture.assert_fails("copy", "would create: /orders/gone").await;
}
