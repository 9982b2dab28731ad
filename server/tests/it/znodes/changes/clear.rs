//! Children are deleted while clients go on using their parent.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn command_clears_up_to_its_limit_and_skips_ephemerals() {
    let fixture = Fixture::new("clear").await;
    let fill = [
        "zk.create(root + '/q')",
        "t = zk.transaction()",
        "for n in range(700): t.create(f'{root}/q/{n:03}')",
        "t.create(root + '/q/005/below')",
        "t.commit()",
    ];
    fixture.kazoo(&fill).await;
    let holder = fixture.zk_client().await;
    holder.sync("/").await.unwrap();
    holder
        .create(
            &fixture.path("/q/010/lock"),
            b"",
            &CreateMode::Ephemeral.with_acls(Acls::anyone_all()),
        )
        .await
        .unwrap();
    assert!(
        fixture
            .expect_refusal("clear", json!({ "path": fixture.path("/q") }))
            .await
            .contains("Type its name")
    );
    fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;

    let clear = async |flags: &[&str]| {
        fixture
            .command(
                "clear",
                &[&[fixture.path("/q").as_str(), "--confirm", "q", "--reason", "x"], flags]
                    .concat(),
            )
            .await
    };
    assert_eq!(
        clear(&["--limit", "20", "--batch", "15"]).await,
        (0, "deleted 20 children, skipped 1, 679 left\n".into())
    );
    assert_eq!(
        fixture.kazoo(&["result = sorted(zk.get_children(root + '/q'))[:2]"]).await,
        json!(["010", "021"])
    );
    assert_eq!(
        clear(&["--batch", "300"]).await,
        (0, "deleted 679 children, skipped 1, 0 left\n".into())
    );
    assert_eq!(
        fixture
            .kazoo(&["result = zk.get_children(root + '/q') + zk.get_children(root + '/q/010')"])
            .await,
        json!(["010", "lock"])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn page_clears_the_previewed_children_and_keeps_new_ones() {
    let fixture = Fixture::new("clear-page").await;
    grant_editor_role(&fixture.server).await;
    for subpath in ["/q", "/q/b", "/q/c", "/q/d"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath) })).await;
    }
    let page = fixture.form("clear", "/q").await;
    assert!(page.contains("3 children left."), "{page}");
    fixture.seed("/q/a", b"new").await;
    let (status, next) = fixture.submit("clear", &page, &[("typed", "q")]).await;
    assert!(status == 303 && next.contains("/znodes?path="), "{next}");
    assert_eq!(fixture.kazoo(&["result = zk.get_children(root + '/q')"]).await, json!(["a"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_clear_does_not_restore_consumed_items() {
    const ITEMS: usize = 1_500;
    let fixture = Fixture::new("clear-live").await;
    let fill = format!("for n in range({ITEMS}): t.create(f'{{root}}/q/{{n:04}}')");
    fixture.kazoo(&["zk.create(root + '/q')", "t = zk.transaction()", &fill, "t.commit()"]).await;
    let consumer = fixture.zk_client().await;
    consumer.sync("/").await.unwrap();
    let item = |n: usize| fixture.path(&format!("/q/{n:04}"));
    consumer.delete(&item(0), None).await.unwrap();
    let consume = async {
        let mut consumed = 1;
        while consumed < ITEMS / 2 && consumer.delete(&item(consumed), None).await.is_ok() {
            consumed += 1;
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        consumed
    };
    let (consumed, change) = tokio::join!(
        consume,
        fixture.apply("clear", json!({ "path": fixture.path("/q"), "confirm": "q" }))
    );
    assert_eq!(
        change["cleared"],
        json!({ "deleted": ITEMS - consumed, "skipped": 0, "remaining": 0 })
    );
    assert_eq!(fixture.kazoo(&["result = zk.get_children(root + '/q')"]).await, json!([]));

    assert_eq!(fixture.undo(&change).await.0, 200);
    let remaining: Vec<String> = (consumed..ITEMS).map(|n| format!("{n:04}")).collect();
    assert_eq!(
        fixture.kazoo(&["result = sorted(zk.get_children(root + '/q'))"]).await,
        json!(remaining)
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_skips_child_that_is_being_written() {
    let fixture = Fixture::new("clear-busy").await;
    let fill = [
        "for name in ['a', 'busy']: zk.create(f'{root}/q/{name}/payload', makepath=True)",
        "t = zk.transaction()",
        "for name in [''] + [f'/{n}' for n in range(1_100)]: t.create(f'{root}/q/large{name}')",
        "t.commit()",
    ];
    fixture.kazoo(&fill).await;
    let worker = fixture.zk_client().await;
    let busy = fixture.path("/q/busy");
    worker.sync("/").await.unwrap();
    let work = async {
        while worker.set_data(&busy, b"", None).await.is_ok() {}
        std::future::pending().await
    };
    let change = tokio::select! {
        change = work => change,
        change = fixture.apply("clear", json!({
            "path": fixture.path("/q"),
            "confirm": "q",
        })) => change,
    };
    assert_eq!(change["cleared"], json!({ "deleted": 2, "skipped": 1, "remaining": 0 }));
    let remaining = fixture
        .kazoo(&["result = zk.get_children(root + '/q') + zk.get_children(root + '/q/busy')"])
        .await;
    assert_eq!(remaining, json!(["busy", "payload"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn command_succeeds_if_consumers_have_emptied_the_parent() {
    let fixture = Fixture::new("clear-drained").await;
    fixture.kazoo(&["zk.delete(zk.create(root + '/q/item', makepath=True))"]).await;
    assert_eq!(
        fixture.command("clear", &[&fixture.path("/q"), "--confirm", "q", "--reason", "x"]).await,
        (0, "deleted 0 children, skipped 0, 0 left\n".into())
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn command_gets_past_child_that_keeps_changing() {
    let fixture = Fixture::new("clear-stuck").await;
    // On a busy machine the worker may pause for the whole change, and then lose its znode.
    for attempt in 0..5 {
        let parent = fixture.path(&format!("/{attempt}/q"));
        fixture
            .kazoo(&[&format!(
                "for name in ['busy', 'later']: zk.create(f'{parent}/{{name}}', makepath=True)"
            )])
            .await;
        let worker = fixture.zk_client().await;
        let busy = format!("{parent}/busy");
        worker.sync("/").await.unwrap();
        let worker_task =
            tokio::spawn(async move { while worker.set_data(&busy, b"", None).await.is_ok() {} });
        let (code, output) =
            fixture.command("clear", &[&parent, "--confirm", "q", "--reason", "x"]).await;
        worker_task.abort();
        if !output.starts_with("deleted 2 children") {
            assert_eq!((code, output.as_str()), (0, "deleted 1 children, skipped 1, 0 left\n"));
            assert_eq!(
                fixture
                    .kazoo(&["zk.sync(root)", &format!("result = zk.get_children('{parent}')")])
                    .await,
                json!(["busy"])
            );
            return;
        }
    }
    panic!("the busy child was always deleted");
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_handles_more_than_10_000_children() {
    let fixture = Fixture::new("clear-wide").await;
    let fill = "for first in range(0, 11_000, 1_000): t = zk.transaction(); \
        [t.create(f'{root}/q/{n:05}') for n in range(first, first + 1_000)]; t.commit()";
    fixture.kazoo(&["zk.create(root + '/q')", fill]).await;
    let parent = fixture.path("/q");
    let arguments = [parent.as_str(), "--confirm", "q", "--reason", "x", "--limit", "500"];
    assert_eq!(
        fixture.command("clear", &arguments).await,
        (0, "deleted 500 children, skipped 0, 10500 left\n".into())
    );
    assert_eq!(
        fixture.kazoo(&["zk.sync(root)", "result = min(zk.get_children(root + '/q'))"]).await,
        "00500"
    );
}
