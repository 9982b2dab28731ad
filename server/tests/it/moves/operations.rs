//! Each rehearsal or copy is an operation.

use menagerie_model::{
    OperationId,
    operations::{ControlRequest, OperationState},
};
use serde_json::json;

use super::{Fixture, SOURCE};
use crate::support::operations::{admin, wait_for_end};

impl Fixture {
    /// Lists the target's rows under Changes, newest first.
    async fn changes(&self) -> Vec<(&'static str, OperationId)> {
        let (operations, query) = (self.server.app.services.operations(), Default::default());
        let rows = operations.list_operations(&admin(), &query).await.unwrap().rows;
        assert!(rows.iter().all(|row| row.ensemble == self.target.name()), "{rows:?}");
        rows.into_iter().map(|row| (row.action.into_str(), row.id)).collect()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn move_goes_on_after_an_abort_and_after_an_upgrade() {
    let fixture = Fixture::new(&["zk.create('/orders', b'first')"]).await;
    let services = &fixture.server.app.services;
    fixture.succeed("begin").await;

    // The copy waits for a client of the target to leave, which leaves time to abort it.
    let target = fixture.target.client_address().await;
    let client = crate::support::members::connector().connect(&target).await.unwrap();
    let (status, body) =
        fixture.admin.post(&format!("/ensembles/{SOURCE}/moves/copy"), &json!({})).await;
    assert_eq!(status, 200, "{body}");
    let (_, id) = fixture.changes().await.remove(0);
    services.operations().control_operation(&admin(), &id, ControlRequest::Abort).await.unwrap();
    assert_eq!(wait_for_end(services, &id, 60).await.row.state, OperationState::Aborted);
    drop(client);
    let aborted = fixture.read_move().await;
    assert!(aborted["stage"] == "waiting" && !aborted["failure"].is_null(), "{aborted}");

    // An earlier release copied without an operation.
    let copying = "update ensemble_move set operation = null, stage = 'copying', \
                   state = jsonb_set(state, '{stage}', '\"copying\"')";
    sqlx::query(copying).execute(&fixture.database.pool).await.unwrap();
    assert!(fixture.succeed("show").await.contains("Menagerie stopped during the change"));

    assert!(fixture.succeed("copy").await.contains("switching"));
    let changes = fixture.changes().await;
    let actions: Vec<_> = changes.iter().map(|(action, _)| *action).collect();
    assert_eq!(actions, ["copy_move", "copy_move", "begin_move"]);
    let copy = wait_for_end(services, &changes[0].1, 60).await;
    assert_eq!(copy.row.state, OperationState::Succeeded);
}
