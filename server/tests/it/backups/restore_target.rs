//! One restore writes to an empty ensemble at a time.

use serde_json::json;

use super::fixture::{Fixture, SOURCE};
use crate::support::{kazoo::kazoo, machines::Machines, operations::wait_until};

#[tokio::test(flavor = "multi_thread")]
async fn two_restores_into_one_target_leave_one_tree() {
    let (fixture, second) = tokio::join!(Fixture::start(|_| {}), Machines::start("3.9.7", 1));
    let other = fixture.add("other", &second).await;
    kazoo(&fixture.machine.connect_string(), "/", &["zk.create('/first')"]).await;
    kazoo(&second.connect_string(), "/", &["zk.create('/second')"]).await;
    fixture.back_up(SOURCE).await;
    fixture.back_up(&other).await;
    let [first_at, second_at] = [fixture.newest_backup(SOURCE).await["at"].take(), fixture.newest_backup(&other).await["at"].take()];
    kazoo(&second.connect_string(), "/", &["zk.delete('/second')"]).await;

    let [first_path, second_path] = [SOURCE, &other].map(|name| format!("/ensembles/{name}/restores"));
    let [first, latter] = [first_at, second_at].map(|at| json!({"into": other, "at": at, "reason": "a test"}));
    tokio::join!(fixture.admin.post(&first_path, &first), fixture.admin.post(&second_path, &latter));

    let states = async || sqlx::query_scalar::<_, String>("select state from restore").fetch_all(&fixture.database.pool).await.unwrap();
    wait_until("the restores have ended", 120, async || states().await.iter().all(|state| state != "running")).await;
    assert_eq!(states().await.iter().filter(|state| *state == "done").count(), 1);
    let tree = kazoo(&second.connect_string(), "/", &["result = sorted(zk.get_children('/'))"]).await;
    assert!(tree == json!(["first", "zookeeper"]) || tree == json!(["second", "zookeeper"]), "{tree}");
}
