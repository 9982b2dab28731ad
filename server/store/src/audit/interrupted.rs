//! Ends the audit rows of changes whose replica has stopped before it recorded their outcome.

use menagerie_model::Timestamp;

use super::{AuditOutcome, ledger::append_outcome};
use crate::{Result, Store, error::run_query};

/// The queries for the undo of a znode change know this kind, and ignore such an outcome.
const INTERRUPTED: &str = "interrupted";
/// Keeps one pass within the time limit of a query.
const MAX_SWEPT_CHANGES: i64 = 500;

impl Store {
    /// Ends the znode changes that began before `before` and are no operations. Also ends the
    /// restores of earlier releases, whose replicas can't be running any more.
    ///
    /// Backups are ended too. Nothing marks those as swept, so only a week of them is searched.
    pub async fn end_interrupted_changes(&self, before: Timestamp, now: Timestamp) -> Result<()> {
        run_query("end interrupted changes in the audit log", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query_scalar!(
                r#"with swept as (
                     update znode_change set is_swept = true
                     where number in (select number from znode_change
                                      where not is_swept and at < $1
                                      order by at desc limit $2 for update skip locked)
                     returning number)
                   select i.number as "number!" from audit_event i
                   where i.number in (select number from swept
                                      union all
                                      select number from restore
                                      where operation is null and state = 'failed'
                                      union all
                                      select number from audit_event
                                      where kind = 'intent'
                                        and action in ('back_up', 'upload_backup')
                                        and at < $1 and at > $1 - interval '7 days')
                     and i.kind = 'intent' and i.operation is null
                     and not exists (select from audit_event o
                                     where o.intent = i.number and o.kind = 'outcome')
                   order by i.number"#,
                before.to_datetime(),
                MAX_SWEPT_CHANGES,
            );
            let numbers = query.fetch_all(&mut *tx).await?;
            for number in numbers {
                append_outcome(&mut tx, number, &AuditOutcome::failed(now, INTERRUPTED)).await?;
            }
            tx.commit().await
        })
        .await
    }
}
