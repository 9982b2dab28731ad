//! Writes a new team's accounts, roles and policy in one transaction.

use menagerie_model::self_service::policy::{Policy, StoredPolicy};
use sqlx::types::Uuid;

use crate::{
    AccessChange, AuditIntent, ChangeOutcome, Result, Store, access::apply_change,
    audit::append_done, error::run_query, self_service::policy,
};

/// An account of any kind, found by its name.
#[derive(Clone, Debug)]
pub struct NamedAccount {
    pub id: Uuid,
    pub name: String,
    pub is_service: bool,
    pub is_disabled: bool,
}

impl Store {
    /// Finds a user or a service account, ignoring case.
    pub async fn account_by_name(&self, name: &str) -> Result<Option<NamedAccount>> {
        let query = sqlx::query_as!(
            NamedAccount,
            r#"select id, name, kind = 'service' as "is_service!",
                 disabled_at is not null as "is_disabled!"
               from account where lower(name) = lower($1)"#,
            name,
        );
        run_query("find an account by name", query.fetch_optional(&self.pool)).await
    }

    /// Applies `changes` and saves a scope's first policy, each with its audit rows. Bindings that
    /// exist already are skipped.
    ///
    /// Returns `None` and writes nothing if the scope has a policy, or if any other change
    /// conflicts.
    pub async fn onboard_team(
        &self,
        changes: &[(AccessChange, AuditIntent)],
        policy: &Policy,
        intent: &AuditIntent,
    ) -> Result<Option<StoredPolicy>> {
        run_query("onboard a team", async {
            let mut tx = self.begin().await?;
            // The audit's lock is always taken last, so its rows wait until all else is written.
            let mut applied = Vec::new();
            for (change, intent) in changes {
                match (apply_change(&mut tx, change, intent.at).await?, change) {
                    (ChangeOutcome::Done, _) => applied.push(intent),
                    (ChangeOutcome::AlreadyExists, AccessChange::Bind { .. }) => {}
                    _ => return Ok(None),
                }
            }
            let Some(stored) =
                policy::save(&mut tx, policy, Some(StoredPolicy::ABSENT), intent).await?
            else {
                return Ok(None);
            };
            for intent in applied {
                append_done(&mut tx, intent).await?;
            }
            tx.commit().await?;
            Ok(Some(stored))
        })
        .await
    }
}
