//! Znode requests whose replica dies. The tests leave Postgres as such a replica would.

use menagerie_model::self_service::policy::{PolicyAction, Rule};
use serde_json::json;
use sqlx::Executor;

use super::Tree;

/// Drops the write that marks a request as done. The sequence records the attempt, because it
/// survives the rollback.
const LOSE_OUTCOME: &str = "create sequence lost_outcomes;
    create function lose_outcome() returns trigger language plpgsql security definer
        as $$ begin perform nextval('lost_outcomes'); return null; end $$;
    create trigger lose_outcome before update on change_request for each row when (new.state = 'done') execute function lose_outcome()";

#[tokio::test(flavor = "multi_thread")]
async fn znode_request_of_dead_replica_fails_and_is_never_repeated() {
    let tree = Tree::new().await;
    let team = &tree.team;
    let pool = &team.database.pool;
    team.set_rules(&[(PolicyAction::ZnodeWrite, Rule::NeedsApproval)]).await;
    let file = async |name: &str| {
        team.file(&tree.endpoint("create"), &json!({"path": tree.path(name), "reason": "x"})).await
    };

    pool.execute(LOSE_OUTCOME).await.unwrap();
    let written = file("written").await;
    team.approve(&written).await;
    let is_lost =
        async || team.count("select count(*) from lost_outcomes where is_called").await == 1;
    team.server.wait_until("the outcome is lost", is_lost).await;
    // A client consumes the znode, so a repeat would succeed.
    tree.client.delete(&tree.path("written"), None).await.unwrap();
    team.server
        .app
        .services
        .requests()
        .advance_request(written.trim_start_matches("/requests/").parse().unwrap())
        .await
        .unwrap();
    assert_eq!(
        team.requester.get(&written).await.1["state"],
        "started",
        "the heartbeat hasn't timed out"
    );

    // This one's replica dies right after the start, while the data is still stored.
    let unwritten = file("unwritten").await;
    pool.execute(
        "update change_request set state = 'started', ended_at = now(), due_at = requested_at",
    )
    .await
    .unwrap();
    for (name, request) in [("written", written), ("unwritten", unwritten)] {
        team.expect_end(&request, "failed").await;
        assert_eq!(team.requester.get(&request).await.1["cause"]["kind"], "interrupted", "{name}");
        assert_eq!(tree.text(name).await, None, "{name}");
    }
    assert_eq!(team.count("select count(*) from request_payload").await, 0);
}
