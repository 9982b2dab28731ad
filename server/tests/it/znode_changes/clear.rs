//! Children are deleted in batches.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn command_clears_in_batches_and_skips_ephemerals() {
    let desk = Desk::new("clear").await;
    let fill = [
        "zk.create(root + '/q')",
        "t = zk.transaction()",
        "for n in range(700): t.create(f'{root}/q/{n:03}')",
        "t.create(root + '/q/005/below')",
        "t.commit()",
    ];
    desk.kazoo(&fill).await;
    let holder = desk.other().await;
    holder.sync("/").await.unwrap();
    holder.create(&desk.at("/q/010/lock"), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();
    assert!(desk.refused("clear", json!({ "path": desk.at("/q") })).await.contains("Type its name"));
    desk.done("create", json!({ "path": desk.at("/caught-up") })).await;

    let clear =
        async |more: &[&str]| desk.command("clear", &[&[desk.at("/q").as_str(), "--confirm", "q", "--reason", "x"], more].concat()).await;
    assert_eq!(clear(&["--limit", "20", "--batch", "15"]).await, (0, "deleted 20 children, skipped 1, 679 left\n".into()));
    assert_eq!(desk.kazoo(&["result = sorted(zk.get_children(root + '/q'))[:2]"]).await, json!(["010", "021"]));
    assert_eq!(clear(&["--batch", "300"]).await, (0, "deleted 679 children, skipped 1, 0 left\n".into()));
    assert_eq!(desk.kazoo(&["result = zk.get_children(root + '/q') + zk.get_children(root + '/q/010')"]).await, json!(["010", "lock"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn page_clears_in_batches_and_keeps_new_children() {
    let desk = Desk::new("clear-page").await;
    edits(&desk.panel).await;
    for below in ["/q", "/q/b", "/q/c", "/q/d"] {
        desk.done("create", json!({ "path": desk.at(below) })).await;
    }
    let page = desk.form("clear", "/q").await;
    assert!(page.contains("3 children left."), "{page}");
    desk.plant("/q/a", b"new").await;
    let (status, next) = desk.submit("clear", &page, &[("batch", "2"), ("typed", "q")]).await;
    assert!(status == 303 && next.contains("/znodes/clear?"), "{next}");
    assert!(desk.panel.get(&next).await.text().await.unwrap().contains("2 children left."));
    assert_eq!(desk.kazoo(&["result = sorted(zk.get_children(root + '/q'))"]).await, json!(["a", "d"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_of_clear_does_not_restore_consumed_items() {
    const ITEMS: usize = 1_500;
    let desk = Desk::new("clear-live").await;
    let fill = format!("for n in range({ITEMS}): t.create(f'{{root}}/q/{{n:04}}')");
    desk.kazoo(&["zk.create(root + '/q')", "t = zk.transaction()", &fill, "t.commit()"]).await;
    let consumer = desk.other().await;
    consumer.sync("/").await.unwrap();
    let item = |n: usize| desk.at(&format!("/q/{n:04}"));
    consumer.delete(&item(0), None).await.unwrap();
    let consume = async {
        let mut consumed = 1;
        while consumed < ITEMS / 2 && consumer.delete(&item(consumed), None).await.is_ok() {
            consumed += 1;
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        consumed
    };
    let (consumed, change) = tokio::join!(consume, desk.done("clear", json!({ "path": desk.at("/q"), "confirm": "q" })));
    assert_eq!(change["cleared"], json!({ "deleted": ITEMS - consumed, "skipped": 0, "remaining": 0 }));
    assert_eq!(desk.kazoo(&["result = zk.get_children(root + '/q')"]).await, json!([]));

    assert_eq!(desk.undo(&change).await.0, 200);
    let left: Vec<String> = (consumed..ITEMS).map(|n| format!("{n:04}")).collect();
    assert_eq!(desk.kazoo(&["result = sorted(zk.get_children(root + '/q'))"]).await, json!(left));
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_skips_child_that_is_being_written() {
    let desk = Desk::new("clear-busy").await;
    let fill = [
        "for name in ['a', 'busy']: zk.create(f'{root}/q/{name}/payload', makepath=True)",
        "t = zk.transaction()",
        "for name in [''] + [f'/{n}' for n in range(1_100)]: t.create(f'{root}/q/large{name}')",
        "t.commit()",
    ];
    desk.kazoo(&fill).await;
    let (worker, busy) = (desk.other().await, desk.at("/q/busy"));
    worker.sync("/").await.unwrap();
    let work = async {
        while worker.set_data(&busy, b"", None).await.is_ok() {}
        std::future::pending().await
    };
    let change = tokio::select! {
        change = work => change,
        change = desk.done("clear", json!({ "path": desk.at("/q"), "confirm": "q" })) => change,
    };
    assert_eq!(change["cleared"], json!({ "deleted": 2, "skipped": 1, "remaining": 0 }));
    let left = desk.kazoo(&["result = zk.get_children(root + '/q') + zk.get_children(root + '/q/busy')"]).await;
    assert_eq!(left, json!(["busy", "payload"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn command_succeeds_if_parent_empties_between_batches() {
    let desk = Desk::new("clear-drained").await;
    desk.kazoo(&["for n in range(100): zk.create(f'{root}/q/{n:02}', makepath=True)"]).await;
    let (consumer, queue) = (desk.other().await, desk.at("/q"));
    let items: Vec<String> = (0..100).map(|n| format!("{queue}/{n:02}")).collect();
    consumer.sync("/").await.unwrap();
    let consuming = tokio::spawn(async move {
        while consumer.check_stat(&items[0]).await.unwrap().is_some() {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
        // Delete from the back, so that the previous batch has reported many remaining children.
        let deletes: Vec<_> = items.iter().rev().map(|item| consumer.delete(item, None)).collect();
        futures::future::join_all(deletes).await.into_iter().flatten().count()
    });
    let (code, output) = desk.command("clear", &[&queue, "--confirm", "q", "--reason", "x", "--batch", "1"]).await;
    assert_eq!((code, output), (0, format!("deleted {} children, skipped 0, 0 left\n", 100 - consuming.await.unwrap())));
}

#[tokio::test(flavor = "multi_thread")]
async fn command_stops_if_child_keeps_changing() {
    let desk = Desk::new("clear-stuck").await;
    // On a busy machine the worker may pause for a whole batch, and then lose its znode.
    for attempt in 0..5 {
        let parent = desk.at(&format!("/{attempt}/q"));
        desk.kazoo(&[&format!("for name in ['busy', 'later']: zk.create(f'{parent}/{{name}}', makepath=True)")]).await;
        let (worker, busy) = (desk.other().await, format!("{parent}/busy"));
        worker.sync("/").await.unwrap();
        let working = tokio::spawn(async move { while worker.set_data(&busy, b"", None).await.is_ok() {} });
        let (code, output) = desk.command("clear", &[&parent, "--confirm", "q", "--reason", "x", "--batch", "1"]).await;
        working.abort();
        if code != 0 {
            assert!(code == 1 && output.contains("clients keep changing"), "{code}: {output}");
            return;
        }
        assert!(output.starts_with("deleted 2 children"), "{output}");
    }
    panic!("the command never stopped");
}

#[tokio::test(flavor = "multi_thread")]
async fn clear_handles_more_than_10_000_children() {
    let desk = Desk::new("clear-wide").await;
    let fill = "for first in range(0, 11_000, 1_000): t = zk.transaction(); [t.create(f'{root}/q/{n:05}') for n in range(first, first + 1_000)]; t.commit()";
    desk.kazoo(&["zk.create(root + '/q')", fill]).await;
    let parent = desk.at("/q");
    let arguments = [parent.as_str(), "--confirm", "q", "--reason", "x", "--limit", "500"];
    assert_eq!(desk.command("clear", &arguments).await, (0, "deleted 500 children, skipped 0, 10500 left\n".into()));
    assert_eq!(desk.kazoo(&["zk.sync(root)", "result = min(zk.get_children(root + '/q'))"]).await, "00500");
}
