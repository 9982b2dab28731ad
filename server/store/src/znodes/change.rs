//! Znode changes and their undo data. The actor and the outcome are in the audit log.

use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid,
    audit::{AuditAction, AuditResult, znode_change::ZnodeChangeRecord},
    znodes::ZnodePath,
};
use sqlx::types::Uuid;

use crate::{
    AuditIntent, Error, Result, Store, audit::append_intent, error::run_query,
    operations::parse_uuid,
};

/// How long a change can be undone.
pub(super) const UNDO_RETENTION_MS: i64 = 30 * 86_400_000;

/// The data needed to undo a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undo {
    /// The changed znode.
    pub path: ZnodePath,
    /// The writes that undo the change, as JSON; `None` if they weren't retained.
    pub writes: Option<String>,
    /// The spool that holds the undo instead, if the change ran as an operation.
    pub spool: Option<Uuid>,
    /// Whether the change has already been undone.
    pub is_undone: bool,
    /// When the change, or a part of it, was completed; `None` if it failed or never ended.
    pub completed_at: Option<Timestamp>,
    /// Whether it is a delete of which an unknown part is still to be undone: its outcome is
    /// unknown, or its undo stopped or came too early.
    pub is_uncertain_delete: bool,
}

/// One particular ensemble among those that have had the same name over time.
#[derive(Clone, Debug)]
pub struct Incarnation {
    /// The ensemble's UID.
    pub uid: Uid,
    /// The time from which rows without a UID are attributed to this ensemble.
    pub since: Timestamp,
}

impl Store {
    /// Records a change and its undo data before the change is applied. Returns its audit number.
    pub async fn begin_znode_change(
        &self,
        intent: &AuditIntent,
        name: &EnsembleName,
        uid: &Uid,
        path: &ZnodePath,
        undo: Option<&str>,
    ) -> Result<i64> {
        run_query("record a znode change", async {
            let mut tx = self.begin().await?;
            let number = append_intent(&mut tx, intent).await?;
            let query = sqlx::query!(
                "insert into znode_change (number, cluster, namespace, ensemble, path, at, undo,
                   ensemble_uid)
                 values ($1, $2, $3, $4, $5, $6, $7, $8)",
                number,
                name.cluster,
                name.namespace,
                name.name,
                path.as_str(),
                intent.at.to_datetime(),
                undo,
                uid.as_str(),
            );
            query.execute(&mut *tx).await?;
            tx.commit().await?;
            Ok(number)
        })
        .await
    }

    /// Lists an operation among the changes of its znodes, before its first write. Returns its
    /// audit number. `undo` is the spool that holds its undo.
    pub async fn list_operation_as_change(
        &self,
        id: &OperationId,
        uid: &Uid,
        path: &ZnodePath,
        undo: Option<Uuid>,
    ) -> Result<i64> {
        let query = sqlx::query_scalar!(
            "insert into znode_change
                 (number, cluster, namespace, ensemble, path, at, ensemble_uid, undo_spool, is_part)
             select e.number, o.cluster, o.namespace, o.ensemble, $3, e.at, $2, $4, true
             from operation o join audit_event e on e.operation = o.id and e.kind = 'intent'
             where o.id = $1 order by e.number limit 1
             on conflict (number) do update set undo_spool = $4 returning number",
            parse_uuid(id),
            uid.as_str(),
            path.as_str(),
            undo,
        );
        run_query("record a znode change", query.fetch_one(&self.pool)).await
    }

    /// Saves undo data that is known only after the change, because the change created znodes.
    pub async fn save_undo(&self, number: i64, path: &ZnodePath, undo: Option<&str>) -> Result<()> {
        let query = sqlx::query!(
            "update znode_change set path = $2, undo = $3 where number = $1",
            number,
            path.as_str(),
            undo
        );
        run_query("save the undo data of a znode change", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Marks a change as partly applied, and saves the undo data for that part.
    pub async fn save_partial_undo(&self, number: i64, undo: Option<&str>) -> Result<()> {
        let query = sqlx::query!(
            "update znode_change set undo = $2, is_part = true where number = $1",
            number,
            undo
        );
        run_query("save the undo data of a partial znode change", query.execute(&self.pool))
            .await?;
        Ok(())
    }

    /// Marks a change whose writes may or may not be in effect, because their response was lost or
    /// their undo has begun.
    pub async fn mark_znode_change_uncertain(&self, number: i64) -> Result<()> {
        let query =
            sqlx::query!("update znode_change set is_uncertain = true where number = $1", number);
        run_query("mark a znode change as uncertain", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Records that a change was undone by another change.
    pub async fn mark_znode_change_undone(&self, number: i64, undone_by: i64) -> Result<()> {
        let query = sqlx::query!(
            "update znode_change set undone_by = $2 where number = $1",
            number,
            undone_by
        );
        run_query("mark a znode change as undone", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Returns the numbers of all parts of a delete that an earlier release has made in parts,
    /// newest first. Any other change is its own only part.
    pub async fn znode_change_parts(&self, number: i64) -> Result<Vec<i64>> {
        let query = sqlx::query_scalar!(
            "select p.number from znode_change c
               join znode_change p on coalesce(c.first_part, c.number) in (p.number, p.first_part)
             where c.number = $1 order by p.number desc",
            number
        );
        run_query("read the parts of a znode change", query.fetch_all(&self.pool)).await
    }

    /// Returns the undo data for one of an ensemble's znode changes.
    pub async fn find_undo(
        &self,
        name: &EnsembleName,
        incarnation: &Incarnation,
        number: i64,
    ) -> Result<Option<Undo>> {
        let row = sqlx::query!(
            r#"select c.path, c.undo, c.undo_spool, c.undone_by, c.is_uncertain,
                i.action as "action!",
                 o.number as "outcome?",
                      case when o.result = 'done' or c.is_part then o.at end as "completed_at?"
               from znode_change c
                 join audit_event i on i.number = c.number
                 left join audit_event o on o.intent = c.number and o.kind = 'outcome'
                   and o.refusal is distinct from 'interrupted'
               where c.number = $1 and c.cluster = $2 and c.namespace = $3 and c.ensemble = $4
                 and coalesce(c.ensemble_uid = $5, c.at >= $6)"#,
            number,
            name.cluster,
            name.namespace,
            name.name,
            incarnation.uid.as_str(),
            incarnation.since.to_datetime(),
        );
        let row = run_query("read the undo data of a znode change", row.fetch_optional(&self.pool))
            .await?;
        row.map(|row| {
            Ok(Undo {
                path: parse_path(&row.path)?,
                writes: row.undo,
                spool: row.undo_spool,
                is_undone: row.undone_by.is_some(),
                completed_at: row.completed_at.map(Timestamp::from),
                is_uncertain_delete: is_uncertain_delete(
                    &row.action,
                    row.outcome,
                    row.undone_by,
                    row.is_uncertain,
                ),
            })
        })
        .transpose()
    }

    /// Returns up to `limit` changes at or below `root`, newest first.
    pub async fn znode_changes(
        &self,
        name: &EnsembleName,
        incarnation: &Incarnation,
        root: &ZnodePath,
        limit: i64,
    ) -> Result<Vec<ZnodeChangeRecord>> {
        let prefix = if root.as_str() == "/" { "/".to_owned() } else { format!("{root}/") };
        let rows = sqlx::query!(
            r#"select c.number, c.path, c.at, i.actor as "actor!", i.action as "action!",
                 coalesce(o.result, 'started') as "result!",
                      c.undo is not null or c.undo_spool is not null as "has_undo!", c.undone_by,
                          c.is_part, c.is_uncertain,
                 case when o.refusal is distinct from 'interrupted' then o.number end as "outcome?"
               from znode_change c
                 join audit_event i on i.number = c.number
                 left join audit_event o on o.intent = c.number and o.kind = 'outcome'
               where c.cluster = $1 and c.namespace = $2 and c.ensemble = $3
                 and (c.path = $4 or starts_with(c.path, $5))
                 and coalesce(c.ensemble_uid = $7, c.at >= $8)
               order by c.number desc limit $6"#,
            name.cluster,
            name.namespace,
            name.name,
            root.as_str(),
            prefix,
            limit,
            incarnation.uid.as_str(),
            incarnation.since.to_datetime(),
        );
        let rows = run_query("read znode changes", rows.fetch_all(&self.pool)).await?;
        let changes = rows.into_iter().map(|row| {
            let result = row
                .result
                .parse::<AuditResult>()
                .map_err(|_| Error::unreadable("a result", &row.result))?;
            let action = AuditAction::from_key(&row.action)
                .ok_or_else(|| Error::unreadable("an action", &row.action));
            let is_uncertain_delete =
                is_uncertain_delete(&row.action, row.outcome, row.undone_by, row.is_uncertain);
            let is_undone = row.undone_by.is_some();
            Ok(ZnodeChangeRecord {
                number: row.number,
                at: row.at.into(),
                actor: row.actor,
                action: self
                    .unreadable
                    .check("audit_event", row.number, action)
                    .unwrap_or(AuditAction::Unreadable),
                path: parse_path(&row.path)?,
                result,
                undoable: row.has_undo
                    && (is_uncertain_delete
                        || (!is_undone && (result == AuditResult::Done || row.is_part))),
                undone: is_undone,
            })
        });
        self.all_or_error("znode_change", changes)
    }

    /// Returns the subtrees of a host from which changes may have deleted since then. A path is
    /// below the chroot of the ensemble or tenant in `uids` that comes with it, if any does.
    pub async fn deletes_since(
        &self,
        host: &EnsembleName,
        uids: &[Uid],
        since: Timestamp,
    ) -> Result<Vec<(Option<Uid>, ZnodePath)>> {
        let uids: Vec<String> = uids.iter().map(Uid::to_string).collect();
        let query = sqlx::query!(
            r#"select c.ensemble_uid as "uid?", c.path as "path!"
               from znode_change c join audit_event e on e.number = c.number
               where c.ensemble_uid = any($2) and c.at >= $3
                 and e.action in ('delete_znode', 'undo_znode_change')
               union
               select null, unnest(locked_subtrees) from operation
               where locked_host = $1 and (ended_at >= $3 or state = 'running')
                 and action in ('delete_znode', 'clear_znode', 'undo_znode_change', 'delete_tenant',
                   'move_znode', 'begin_move', 'rehearse_move', 'copy_move')
               limit 1000"#,
            host.to_string(),
            &uids,
            since.to_datetime(),
        );
        let rows = run_query("read recent deletes", query.fetch_all(&self.pool)).await?;
        let deletes = rows.into_iter().map(|row| {
            let path = parse_path(ZnodePath::or_root(row.path.trim_end_matches('/')))?;
            Ok((row.uid.map(Uid::from), path))
        });
        deletes.collect()
    }

    /// Clears undo data that is past its retention.
    pub async fn sweep_znode_changes(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update znode_change set undo = null where undo is not null and at < $1",
            now.plus_ms(-UNDO_RETENTION_MS).to_datetime()
        );
        run_query("remove the undo data of old znode changes", query.execute(&self.pool)).await?;
        Ok(())
    }
}

/// Decides [`Undo::is_uncertain_delete`]. `outcome` and `undone_by` are the audit numbers of the
/// change's outcome and of its undo. The sweep's `interrupted` counts as no outcome, because it
/// tells neither what was written nor when.
fn is_uncertain_delete(
    action: &str,
    outcome: Option<i64>,
    undone_by: Option<i64>,
    is_uncertain: bool,
) -> bool {
    if action != AuditAction::DeleteZnode.into_str() {
        return false;
    }
    match undone_by {
        // The delete was still running, and may have gone on after the undo.
        Some(undo) => outcome.is_some_and(|outcome| undo < outcome),
        None => outcome.is_none() || is_uncertain,
    }
}

fn parse_path(text: &str) -> Result<ZnodePath> {
    ZnodePath::parse(text).map_err(|_| Error::Unreadable { what: "a path", value: text.to_owned() })
}
