//! Requests to pause, continue or abort an open operation. The engine acts on them between steps.

use menagerie_model::{OperationId, operation::OperationWish};
use sqlx::{PgConnection, types::Uuid};

use super::{Wished, lease::uuid};
use crate::{AuditIntent, Result, Store, audit::append_done, error::ask};

impl Store {
    /// Records a control request together with its audit rows.
    ///
    /// Pause is accepted while the operation is queued or running, continue while it is paused or a pause is pending, and abort while it is
    /// open.
    pub async fn set_wish(&self, id: &OperationId, wish: OperationWish, intent: &AuditIntent) -> Result<Wished> {
        let Some(id) = uuid(id) else { return Ok(Wished::Missing) };
        ask("record a control request for an operation", async {
            let mut tx = self.begin().await?;
            if !write(&mut tx, id, wish).await? {
                let is_there = sqlx::query!("select id from operation where id = $1", id).fetch_optional(&mut *tx).await?.is_some();
                return Ok(if is_there { Wished::NotNow } else { Wished::Missing });
            }
            let intent = AuditIntent { operation: Some(OperationId(id.to_string())), ..intent.clone() };
            append_done(&mut tx, &intent).await?;
            tx.commit().await?;
            Ok(Wished::Recorded)
        })
        .await
    }
}

/// Returns whether the operation's state allows the request. Continuing while a pause is still pending just clears that pause.
async fn write(tx: &mut PgConnection, id: Uuid, wish: OperationWish) -> sqlx::Result<bool> {
    let written = sqlx::query!(
        "update operation
         set wish = case when $2 = 'continue' and state <> 'paused' then null else $2 end
         where id = $1
           and case $2
                 when 'pause' then state in ('queued', 'running') and wish is distinct from 'abort'
                 when 'continue' then state = 'paused' and wish is distinct from 'abort' or state in ('queued', 'running') and wish = 'pause'
                 else state in ('queued', 'running', 'paused')
               end",
        id,
        wish.key(),
    );
    Ok(written.execute(tx).await?.rows_affected() == 1)
}
