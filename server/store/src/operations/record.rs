//! Reads an operation with all its details.

use menagerie_model::{
    EnsembleName, Operation, OperationId, Timestamp,
    actions::ActionKind,
    operations::{ControlRequest, FailureReason, OperationRow, OperationState, StepRecord},
    plan::Plan,
};
use sqlx::types::{Json, Uuid, time::OffsetDateTime};

use super::lease::parse_uuid;
use crate::{Error, Principal, Result, Store, error::run_query};

/// The columns that lists of operations need.
pub(super) struct ListedRow {
    pub id: Uuid,
    pub cluster: String,
    pub namespace: String,
    pub ensemble: String,
    pub action: String,
    pub size_from: Option<i16>,
    pub size_to: Option<i16>,
    pub state: String,
    pub steps_done: i16,
    pub steps_total: i16,
    pub asked_by: String,
    pub asked_at: OffsetDateTime,
    pub ended_at: Option<OffsetDateTime>,
}

impl TryFrom<ListedRow> for OperationRow {
    type Error = Error;

    fn try_from(row: ListedRow) -> Result<Self> {
        Ok(OperationRow {
            id: OperationId(row.id.to_string()),
            ensemble: EnsembleName {
                cluster: row.cluster,
                namespace: row.namespace,
                name: row.ensemble,
            },
            action: ActionKind::from_key(&row.action)
                .ok_or_else(|| Error::unreadable("an operation's action", &row.action))?,
            sizes: row
                .size_from
                .zip(row.size_to)
                .map(|(from, to)| (from.unsigned_abs(), to.unsigned_abs())),
            state: row
                .state
                .parse::<OperationState>()
                .map_err(|_| Error::unreadable("an operation's state", &row.state))?,
            done: row.steps_done.unsigned_abs(),
            steps: row.steps_total.unsigned_abs(),
            requested_by: row.asked_by,
            requested_at: row.asked_at.into(),
            ended_at: row.ended_at.map(Timestamp::from),
        })
    }
}

/// The columns that only the operation's page and the engine need.
struct Details {
    reason: String,
    request_id: String,
    plan: Json<Plan>,
    steps: Json<Vec<StepRecord>>,
    wish: Option<String>,
    trouble: Option<Json<FailureReason>>,
    started_at: Option<OffsetDateTime>,
    longest_leaderless_ms: Option<i64>,
    elections: i32,
}

impl Store {
    /// Returns the account whose permissions a data operation uses.
    pub async fn operation_requester(&self, id: &OperationId) -> Result<Option<Principal>> {
        let query =
            sqlx::query!("select account, token from operation where id = $1", parse_uuid(id));
        let row = run_query("read the requester of an operation", query.fetch_optional(&self.pool))
            .await?;
        Ok(row.and_then(|row| Some(Principal { account: row.account?, token: row.token })))
    }

    /// Returns an operation with its plan and steps.
    pub async fn find_operation(&self, id: &OperationId) -> Result<Option<Operation>> {
        match parse_uuid(id) {
            Some(id) => find(self, id).await,
            None => Ok(None),
        }
    }
}

/// Reads the summary and the details in one transaction, from the same snapshot.
pub(super) async fn find(store: &Store, id: Uuid) -> Result<Option<Operation>> {
    let result = run_query("read an operation", async {
        let mut tx = store.begin_read_only().await?;
        let summary = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation where id = $1",
            id
        )
        .fetch_optional(&mut *tx)
        .await?;
        let details = sqlx::query_as!(
            Details,
            r#"select reason, request_id, plan as "plan: Json<Plan>",
                 steps as "steps: Json<Vec<StepRecord>>", wish,
                 trouble as "trouble: Json<FailureReason>", started_at, longest_leaderless_ms,
                 elections
               from operation where id = $1"#,
            id
        )
        .fetch_optional(&mut *tx)
        .await?;
        Ok(summary.zip(details))
    })
    .await;
    if let Err(Error::Failed { source: error @ sqlx::Error::ColumnDecode { .. }, .. }) = &result {
        store.unreadable.record("operation", id, error);
        return Err(Error::Unreadable { what: "an operation", value: id.to_string() });
    }
    let Some((summary, details)) = result? else { return Ok(None) };
    Ok(Some(Operation {
        row: store.read_operation_row(summary)?,
        reason: details.reason,
        request_id: details.request_id,
        plan: details.plan.0,
        steps: details.steps.0,
        control_request: details.wish.map(|key| parse_control_request(store, id, &key)),
        failure: details.trouble.map(|failure| failure.0),
        started_at: details.started_at.map(Timestamp::from),
        longest_leaderless_ms: details.longest_leaderless_ms.map(i64::unsigned_abs),
        elections: u16::try_from(details.elections).unwrap_or(u16::MAX),
    }))
}

/// Parses a request to pause, continue or abort.
///
/// An unknown one is recorded and counts as a pause, because it may be meant to stop the operation.
/// After an error, no engine could lease the operation to bring it to a safe step.
pub(super) fn parse_control_request(store: &Store, id: Uuid, key: &str) -> ControlRequest {
    key.parse::<ControlRequest>().unwrap_or_else(|_| {
        store.unreadable.record("operation", id, format_args!("unknown request {key:?}"));
        ControlRequest::Pause
    })
}
