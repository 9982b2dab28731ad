//! What the restore of a portable backup leaves in its target.

use serde_json::json;

use super::fixture::{Fixture, SOURCE};
use crate::support::{kazoo::kazoo, machines::Machines, operations::wait_until, shell::Shell};

#[tokio::test(flavor = "multi_thread")]
async fn two_restores_into_one_target_leave_one_tree() {
    let (fixture, second) = tokio::join!(Fixture::start(|_| {}), Machines::start("3.9.7", 1));
    let other = fixture.add("other", &second).await;
    kazoo(&fixture.machine.connect_string(), "/", &["zk.create('/first')"]).await;
    kazoo(&second.connect_string(), "/", &["zk.create('/second')"]).await;
    fixture.back_up(SOURCE).await;
    fixture.back_up(&other).await;
    let [first_at, second_at] = [
        fixture.newest_backup(SOURCE).await["at"].take(),
        fixture.newest_backup(&other).await["at"].take(),
    ];
    kazoo(&second.connect_string(), "/", &["zk.delete('/second')"]).await;

    let [first_path, second_path] =
        [SOURCE, &other].map(|name| format!("/ensembles/{name}/restores"));
    let [first, latter] =
        [first_at, second_at].map(|at| json!({"into": other, "at": at, "reason": "a test"}));
    tokio::join!(
        fixture.admin.post(&first_path, &first),
        fixture.admin.post(&second_path, &latter)
    );

    let states = async || {
        sqlx::query_scalar::<_, String>("select state from restore")
            .fetch_all(&fixture.database.pool)
            .await
            .unwrap()
    };
    wait_until("the restores have ended", 120, async || {
        states().await.iter().all(|state| state != "running")
    })
    .await;
    assert_eq!(states().await.iter().filter(|state| *state == "done").count(), 1);
    let tree =
        kazoo(&second.connect_string(), "/", &["result = sorted(zk.get_children('/'))"]).await;
    assert!(
        tree == json!(["first", "zookeeper"]) || tree == json!(["second", "zookeeper"]),
        "{tree}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_brings_back_quotas_and_a_closed_root() {
    let (fixture, target) = tokio::join!(Fixture::start(|_| {}), Machines::start("3.9.7", 1));
    let tree = [
        "zk.create('/app/a', b'12345', makepath=True)",
        "zk.create(root + '/zookeeper_limits', b'count=10,bytes=-1=;byteHardLimit=900', \
         makepath=True)",
        "zk.create(root + '/zookeeper_stats', b'count=0,bytes=0')",
        "zk.set_acls('/', [make_acl('world', 'anyone', read=True)])",
    ];
    kazoo(&fixture.machine.connect_string(), "/zookeeper/quota/app", &tree).await;
    fixture.back_up(SOURCE).await;
    let into = fixture.add("new", &target).await;

    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    let (code, output) =
        shell.run(&["znodes", "restore", SOURCE, &into, "--reason", "a test"]).await;
    assert_eq!(code, 0, "{output}");
    let read = [
        "result = [zk.get_acls('/')[0]] + [zk.get(f'{root}/zookeeper_{name}')[0].decode() for name \
         in ['limits', 'stats']]",
    ];
    let expected = kazoo(&fixture.machine.connect_string(), "/zookeeper/quota/app", &read).await;
    assert_eq!(kazoo(&target.connect_string(), "/zookeeper/quota/app", &read).await, expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn aborted_restore_is_continued_and_each_has_one_audit_row() {
    let (fixture, target) = tokio::join!(Fixture::start(|_| {}), Machines::start("3.9.7", 1));
    let tree = ["zk.delete(zk.create('/app/n-', sequence=True, makepath=True))"];
    kazoo(&fixture.machine.connect_string(), "/", &tree).await;
    fixture.back_up(SOURCE).await;
    let into = fixture.add("new", &target).await;
    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    let restore = ["znodes", "restore", SOURCE, &into, "--reason", "a test"];

    // The abort arrives with the first write, which no client could time.
    for sql in [
        "create function abort_restore() returns trigger language plpgsql as $$ begin
           update operation set wish = 'abort' where id = new.operation; return null; end $$",
        "create trigger aborts after update on restore for each row
           when (old.written = 0 and new.written > 0) execute function abort_restore()",
    ] {
        fixture.execute(sql).await;
    }
    let (code, output) = shell.run(&restore).await;
    assert!(code == 1 && output.contains("it was aborted"), "{code} {output}");
    fixture.execute("drop trigger aborts on restore").await;
    let (code, output) = shell.run(&restore).await;
    assert_eq!(code, 0, "{output}");

    let next = ["result = zk.create('/app/n-', sequence=True)"];
    assert_eq!(kazoo(&target.connect_string(), "/", &next).await, "/app/n-0000000001");
    let rows = "select i.action || ' ' || coalesce(o.refusal, o.result) from audit_event i
          join audit_event o on o.intent = i.number
          left join restore r on r.number = i.number and r.operation = i.operation
        where i.action = 'import_znodes' or (r.number is not null and r.payload is null)
        order by i.number";
    let rows = sqlx::query_scalar::<_, String>(rows).fetch_all(&fixture.database.pool).await;
    assert_eq!(rows.unwrap(), ["restore_backup aborted", "restore_backup done"]);
    let listed = fixture.admin.get(&format!("/ensembles/{SOURCE}/restores")).await.1;
    let id = listed["items"][0]["operation"].as_str().unwrap();
    assert_eq!(fixture.admin.get(&format!("/operations/{id}")).await.1["state"], "succeeded");
}

#[tokio::test(flavor = "multi_thread")]
async fn hidden_quota_makes_a_backup_incomplete() {
    let fixture = Fixture::start(|_| {}).await;
    let hide = ["zk.create(root, acl=[make_digest_acl('app', 'sesame', all=True)])"];
    kazoo(&fixture.machine.connect_string(), "/zookeeper/quota/app", &hide).await;
    fixture.back_up(SOURCE).await;
    assert_eq!(fixture.newest_backup(SOURCE).await["denied"], 1);
}
