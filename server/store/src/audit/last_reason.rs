//! Finds the reason that a user gave last, to suggest it again.

use menagerie_model::{EnsembleName, Timestamp, audit::AuditAction};

use crate::{Result, Store, error::run_query};

impl Store {
    /// Returns the last reason that someone has given in a web session for one of these actions on
    /// an ensemble.
    pub async fn last_reason(
        &self,
        actor: &str,
        name: &EnsembleName,
        actions: &[AuditAction],
        since: Timestamp,
    ) -> Result<Option<String>> {
        let actions: Vec<String> =
            actions.iter().map(|action| action.into_str().to_owned()).collect();
        let query = sqlx::query_scalar!(
            r#"select reason as "reason!" from audit_event
               where kind = 'intent' and at > $6 and actor = $1 and token is null
                 and reason is not null and action = any($5)
                 and cluster = $2 and namespace = $3 and ensemble = $4
               order by at desc, number desc limit 1"#,
            actor,
            name.cluster,
            name.namespace,
            name.name,
            &actions,
            since.to_datetime(),
        );
        run_query("read the last reason", query.fetch_optional(&self.pool)).await
    }
}
