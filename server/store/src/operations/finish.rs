//! Writes an operation's final state and its audit outcome in one transaction.

use menagerie_model::{OperationId, Timestamp};
use sqlx::{
    PgConnection,
    types::{Json, Uuid},
};

use super::{Lease, OperationOutcome, Progress, lease::parse_uuid};
use crate::{AuditOutcome, Result, Store, audit::append_operation_outcome, error::run_query};

impl Store {
    /// Finishes an operation that this engine holds. An aborted operation didn't do what was
    /// requested, so it is audited as `failed` with the kind `aborted`.
    pub async fn finish(
        &self,
        id: &OperationId,
        holder: &str,
        outcome: &OperationOutcome,
        progress: &Progress,
        now: Timestamp,
    ) -> Result<Lease> {
        let Some(id) = parse_uuid(id) else { return Ok(Lease::Lost) };
        run_query("end an operation", async {
            let mut tx = self.begin().await?;
            if !write_final_state(&mut tx, id, holder, outcome, progress, now).await? {
                return Ok(Lease::Lost);
            }
            append_operation_outcome(&mut tx, id, &audit_outcome(outcome, now)).await?;
            tx.commit().await?;
            Ok(Lease::Held { control_request: None })
        })
        .await
    }
}

pub(super) fn audit_outcome(outcome: &OperationOutcome, now: Timestamp) -> AuditOutcome {
    match outcome {
        OperationOutcome::Succeeded => AuditOutcome::done(now),
        OperationOutcome::Aborted => AuditOutcome::failed(now, "aborted"),
        OperationOutcome::Failed(failure) => AuditOutcome {
            after: serde_json::to_string(failure).ok(),
            ..AuditOutcome::failed(now, failure.audit_kind())
        },
    }
}

async fn write_final_state(
    tx: &mut PgConnection,
    id: Uuid,
    holder: &str,
    outcome: &OperationOutcome,
    progress: &Progress,
    now: Timestamp,
) -> sqlx::Result<bool> {
    let failure = match outcome {
        OperationOutcome::Failed(failure) => Some(Json(failure)),
        _ => None,
    };
    let query = sqlx::query!(
        "update operation
         set state = $3, ended_at = greatest($4, asked_at), trouble = $5, wish = null,
           lease_holder = null, lease_until = null,
             steps = $6, steps_done = $7, steps_total = $8, longest_leaderless_ms = $9,
               elections = $10
         where id = $1 and lease_holder = $2 and state = 'running'",
        id,
        holder,
        outcome.state().into_str(),
        now.to_datetime(),
        failure as _,
        Json(&progress.steps) as _,
        progress.steps_done(),
        progress.steps.len() as i16,
        progress.longest_leaderless_ms.map(|ms| ms as i64),
        i32::from(progress.elections),
    );
    Ok(query.execute(tx).await?.rows_affected() == 1)
}
