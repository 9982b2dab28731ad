//! A move isn't finished while the source has a write that the target lacks.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn finish_waits_until_the_target_has_each_late_write() {
    let lines =
        ["for name in ['1', 'closed', 'gone', 'theirs', 'dropped']: zk.create('/orders/' + name, \
            b'open', makepath=True)"];
    let fixture = Fixture::new(&lines).await;
    let locker =
        crate::support::members::connector().connect(&fixture.source.address()).await.unwrap();
    let open = zookeeper_client::Acls::anyone_all;
    locker
        .create("/lock", b"", &zookeeper_client::CreateMode::Container.with_acls(open()))
        .await
        .unwrap();
    locker
        .create("/lock/holder", b"", &zookeeper_client::CreateMode::Ephemeral.with_acls(open()))
        .await
        .unwrap();
    fixture.succeed("begin").await;
    fixture.succeed("copy").await;

    fixture.on_source(&["zk.create('/orders/2', b'paid')"]).await;
    fixture.assert_fails("finish", "/orders/2").await;
    assert!(fixture.succeed("show").await.contains("/orders/2"));
    fixture.succeed("copy").await;

    fixture.on_source(&["zk.delete(zk.create('/orders/id-', sequence=True))"]).await;
    fixture.assert_fails("finish", ": /orders (move_blocked)").await;
    fixture.succeed("copy").await;

    // Neither what the switched clients write, nor a container that ZooKeeper deletes, is a late
    // write.
    fixture.on_target(&["zk.set('/orders/theirs', b'paid'); zk.create('/orders/3'); zk.delete('/orders/dropped')"]).await;
    locker.delete("/lock/holder", None).await.unwrap();
    wait_until("the container is gone", 60, async || {
        locker.check_stat("/lock").await.unwrap().is_none()
    })
    .await;
    let late =
        ["zk.set('/orders/1', b'paid'); zk.delete('/orders/gone'); zk.set_acls('/orders/closed', \
            [make_acl('world', 'anyone', read=True)])"];
    fixture.on_source(&late).await;
    fixture
        .assert_fails("finish", ": /orders/1, /orders/closed, /orders/gone (move_blocked)")
        .await;
    let page = format!("/ensembles/{SOURCE}/move");
    let refused = TestServer::location(&fixture.server.post(&format!("{page}/finish"), &[]).await);
    assert!(fixture.server.get(&refused).await.text().await.unwrap().contains("/orders/closed"));
    assert_eq!(fixture.read_move().await["stage"], "switching");

    // An earlier release left no mark of the source.
    sqlx::query("update ensemble_move set state = state - 'source_mark'")
        .execute(&fixture.database.pool)
        .await
        .unwrap();
    fixture
        .assert_fails("finish", ": /orders/1, /orders/closed, /orders/gone (move_blocked)")
        .await;

    fixture.on_target(&late).await;
    assert!(fixture.succeed("finish").await.contains("done"));
}
