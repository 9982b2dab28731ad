//! Keeps operations that write the same znodes apart.
//!
//! One advisory lock for each ensemble orders the operations that begin on it. It is taken before
//! those of the capacity and of the audit.

use menagerie_model::{OperationId, operations::FailureReason, znodes::ZnodePath};
use sqlx::{
    PgConnection,
    types::{Json, Uuid},
};

use super::{NewOperation, OperationOutcome, finish::audit_outcome, lease::parse_uuid};
use crate::audit::append_operation_outcome;

/// The znodes that a new operation writes.
pub(super) struct Subtrees {
    pub host: String,
    pub prefixes: Vec<String>,
    /// Whether the operation ends the data operations there, instead of being refused.
    takes_over: bool,
    /// The tenant, if the operation ends those that write only within these subtrees.
    replaces_for: Option<String>,
    is_data: bool,
}

/// The open operations that a new one meets.
pub(super) enum Overlap {
    Refused(Uuid),
    Ends(Vec<Uuid>),
}

impl Subtrees {
    /// Returns `None` for an operation that leaves the znodes alone, such as a restart.
    pub fn of(new: &NewOperation) -> Option<Self> {
        let takes_over = new.plan.intent.action().ends_data_operations();
        match new.plan.intent.data() {
            Some(data) => Some(Self {
                host: data.lock.host.to_string(),
                prefixes: data.lock.subtrees.iter().map(to_prefix).collect(),
                takes_over,
                replaces_for: data
                    .change
                    .action()
                    .replaces_others()
                    .then(|| new.ensemble.to_string()),
                is_data: true,
            }),
            None if takes_over => Some(Self {
                host: new.ensemble.to_string(),
                prefixes: vec![to_prefix(&ZnodePath::root())],
                takes_over,
                replaces_for: None,
                is_data: false,
            }),
            None => None,
        }
    }

    /// Finds the open operations on these znodes, other than `parent`. Until the transaction ends,
    /// no other begins there, and none of them ends.
    pub async fn lock(
        &self,
        tx: &mut PgConnection,
        parent: Option<&OperationId>,
    ) -> sqlx::Result<Overlap> {
        sqlx::query!("select pg_advisory_xact_lock(hashtextextended($1, 2))", self.host)
            .execute(&mut *tx)
            .await?;
        if self.is_data && !self.prefixes.is_empty() {
            let replacing = sqlx::query_scalar!(
                "select id from operation
                 where ended_at is null and action in ('restore', 'recover', 'delete')
                   and cluster || '/' || namespace || '/' || ensemble = $1",
                self.host
            );
            if let Some(other) = replacing.fetch_optional(&mut *tx).await? {
                return Ok(Overlap::Refused(other));
            }
        }
        // A tenant whose shared ensemble is gone has no subtrees, and replaces its own operations.
        let orphan = self.replaces_for.as_deref().filter(|_| self.prefixes.is_empty());
        // `for update` would deadlock with an audit row that refers to one of them, because its
        // writer holds the audit's lock.
        let overlapping = sqlx::query!(
            r#"select id, not exists (
                   select from unnest(locked_subtrees) as held
                   where not exists (select from unnest($2::text[]) as wanted
                                     where starts_with(held, wanted))) as "is_within!"
               from operation
               where ended_at is null and locked_host = $1 and id is distinct from $3
                 and (cluster || '/' || namespace || '/' || ensemble = $4
                   or exists (
                     select from unnest(locked_subtrees) as held, unnest($2::text[]) as wanted
                     where starts_with(held, wanted) or starts_with(wanted, held)))
               order by id for no key update"#,
            self.host,
            &self.prefixes,
            parent.and_then(parse_uuid),
            orphan,
        );
        let others = overlapping.fetch_all(tx).await?;
        for other in &others {
            let is_replaced = self.replaces_for.is_some() && (other.is_within || orphan.is_some());
            if !self.takes_over && !is_replaced {
                return Ok(Overlap::Refused(other.id));
            }
        }
        Ok(Overlap::Ends(others.into_iter().map(|other| other.id).collect()))
    }
}

/// Ends an open operation for the new one with the ID `by`. Its engine finds the lease gone before
/// its next write.
pub(super) async fn supersede(
    tx: &mut PgConnection,
    id: Uuid,
    by: Uuid,
    new: &NewOperation,
) -> sqlx::Result<()> {
    let failure = FailureReason::Superseded { by: OperationId(by.to_string()) };
    sqlx::query!(
        r#"update operation
           set state = 'failed', trouble = $2, wish = null, lease_holder = null, lease_until = null,
               started_at = coalesce(started_at, asked_at), ended_at = greatest($3, asked_at),
               steps = (select coalesce(jsonb_agg(
                            case when step ->> 'state' = 'running'
                                 then step || jsonb_build_object('state', 'failed', 'ended_at',
                                     $4::jsonb)
                                 else step end order by position), '[]')
                        from jsonb_array_elements(steps) with ordinality as s (step, position))
           where id = $1"#,
        id,
        Json(&failure) as _,
        new.requested_at.to_datetime(),
        Json(new.requested_at) as _,
    )
    .execute(&mut *tx)
    .await?;
    let outcome = audit_outcome(&OperationOutcome::Failed(failure), new.requested_at);
    append_operation_outcome(tx, id, &outcome).await
}

fn to_prefix(path: &ZnodePath) -> String {
    format!("{}/", path.as_str().trim_end_matches('/'))
}
