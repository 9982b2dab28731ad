//! Reads audit rows in the order of the chain, to pass them on.

use menagerie_model::{
    EnsembleName, OperationId,
    access::Scope,
    alerts::receiver::{AuditRecord, Topic},
};

use crate::{Result, Store, SubscriptionLease, error::run_query, scopes::ScopeColumns};

impl Store {
    /// Lists a subscription's next rows within `scopes`. For operations, these are only the rows
    /// that start or end one.
    pub(crate) async fn audit_records(
        &self,
        lease: &SubscriptionLease,
        scopes: &[Scope],
        limit: usize,
    ) -> Result<Vec<AuditRecord>> {
        let scopes = ScopeColumns::new(scopes);
        let rows = sqlx::query!(
            r#"select r.number, r.intent, r.at, coalesce(r.result, 'started') as "result!",
                 r.refusal, r.before_state, r.after_state,
                      r.previous_hash, r.hash, i.actor as "actor!", i.token, i.action as "action!",
                        i.cluster, i.namespace, i.ensemble,
                      i.reason, i.origin as "origin!", i.request_id as "request_id!", i.operation
               from audit_event r join audit_event i on i.number = coalesce(r.intent, r.number)
               where r.number > $1 and r.number <= $2
                 and ($3 or (i.operation is not null
                   and i.action not in ('pause', 'continue', 'abort')))
                 and exists (
                   select 1 from unnest($4::text[], $5::text[], $6::text[]) as s
                     (cluster, namespace, ensemble)
                   where (s.cluster is null or s.cluster = i.cluster)
                     and (s.namespace is null or s.namespace = i.namespace)
                     and (s.ensemble is null or s.ensemble = i.ensemble)
                 )
               order by r.number limit $7"#,
            lease.delivered,
            lease.until,
            lease.topic == Topic::Audit,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
            limit as i64,
        );
        let rows = run_query("read new audit rows", rows.fetch_all(&self.pool)).await?;
        let records = rows.into_iter().map(|row| AuditRecord {
            number: row.number,
            intent: row.intent,
            at: row.at.into(),
            actor: row.actor,
            token: row.token,
            action: row.action,
            ensemble: match (row.cluster, row.namespace, row.ensemble) {
                (Some(cluster), Some(namespace), Some(name)) => {
                    Some(EnsembleName { cluster, namespace, name })
                }
                _ => None,
            },
            result: row.result,
            refusal: row.refusal,
            reason: row.reason,
            origin: row.origin,
            request_id: row.request_id,
            operation: row.operation.map(|id| OperationId(id.to_string())),
            before: row.before_state,
            after: row.after_state,
            previous_hash: hex::encode(row.previous_hash),
            hash: hex::encode(row.hash),
        });
        Ok(records.collect())
    }
}
