//! Requests to pause, continue or abort an open operation. The engine acts on them between steps.

use menagerie_model::{OperationId, operations::ControlRequest};
use sqlx::{PgConnection, types::Uuid};

use super::{ControlOutcome, lease::parse_uuid};
use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

impl Store {
    /// Records a control request together with its audit rows.
    ///
    /// Pause is accepted while the operation is queued or running, continue while it is paused or a
    /// pause is pending, and abort while it is open.
    pub async fn set_control_request(
        &self,
        id: &OperationId,
        request: ControlRequest,
        intent: &AuditIntent,
    ) -> Result<ControlOutcome> {
        let Some(id) = parse_uuid(id) else { return Ok(ControlOutcome::NotFound) };
        run_query("record a control request for an operation", async {
            let mut tx = self.begin().await?;
            if !write_request(&mut tx, id, request).await? {
                let exists = sqlx::query!("select id from operation where id = $1", id)
                    .fetch_optional(&mut *tx)
                    .await?
                    .is_some();
                return Ok(if exists {
                    ControlOutcome::InvalidState
                } else {
                    ControlOutcome::NotFound
                });
            }
            let intent =
                AuditIntent { operation: Some(OperationId(id.to_string())), ..intent.clone() };
            append_done(&mut tx, &intent).await?;
            tx.commit().await?;
            Ok(ControlOutcome::Recorded)
        })
        .await
    }
}

/// Stores the request if the operation's state allows it, and returns whether it did.
///
/// Continuing while a pause is still pending just clears that pause.
async fn write_request(
    tx: &mut PgConnection,
    id: Uuid,
    request: ControlRequest,
) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "update operation
         set retry_at = null, wish = case when $2 = 'continue' and state <> 'paused' then null
             else $2 end
         where id = $1
           and case $2
                 when 'pause' then state in ('queued', 'running') and wish is distinct from 'abort'
                 when 'continue' then state = 'paused' and wish is distinct from 'abort'
                   or state in ('queued', 'running') and wish = 'pause'
                 else state in ('queued', 'running', 'paused')
               end",
        id,
        request.into_str(),
    );
    Ok(query.execute(tx).await?.rows_affected() == 1)
}
