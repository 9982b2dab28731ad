//! Policies, one per scope.
//!
//! Writes take the audit's lock first, which they need anyway. Unlike a row lock, it also orders
//! two saves of a scope's first policy.

use menagerie_model::{
    access::Scope,
    self_service::policy::{Policy, StoredPolicy},
};
use serde_json::{Value, json};
use sqlx::{PgConnection, types::time::OffsetDateTime};

use crate::{
    AuditIntent, Error, Result, Store,
    audit::{self, append_done},
    error::run_query,
};

/// A scope's policy. An unreadable one is never skipped, because that would lift its rules.
pub type PolicyEntry = std::result::Result<StoredPolicy, UnreadablePolicy>;

/// A policy that is damaged. It can still be replaced or deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadablePolicy {
    pub scope: Scope,
    pub revision: i64,
}

/// The outcome of deleting a policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyDeletion {
    Deleted,
    NotFound,
    /// It has another revision than expected.
    Conflict,
}

struct Row {
    scope: String,
    document: Value,
    revision: i64,
    updated_by: String,
    updated_at: OffsetDateTime,
}

impl Store {
    /// Returns the policies of exactly these scopes. Of nested scopes, the wider comes first.
    pub async fn policies_of(&self, scopes: &[Scope]) -> Result<Vec<PolicyEntry>> {
        let keys = keys(scopes);
        let query = sqlx::query_as!(
            Row,
            "select scope, document, revision, updated_by, updated_at from policy
             where scope = any($1) order by scope",
            &keys
        );
        run_query("read policies", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(|row| self.parse_policy(row))
            .collect()
    }

    /// Returns the policies that apply anywhere in `scopes`, sorted by scope and starting after
    /// `after`.
    pub async fn policies_overlapping(
        &self,
        scopes: &[Scope],
        after: Option<&Scope>,
        limit: u32,
    ) -> Result<Vec<PolicyEntry>> {
        let keys = keys(scopes);
        let query = sqlx::query_as!(
            Row,
            "select scope, document, revision, updated_by, updated_at from policy
             where scope > $2 and exists (
                 select from unnest($1::text[]) as other
                 where '*' in (scope, other) or starts_with(scope || '/', other || '/')
                   or starts_with(other, scope || '/')
             )
             order by scope limit $3",
            &keys,
            after.map(Scope::to_string).unwrap_or_default(),
            i64::from(limit),
        );
        run_query("list policies", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(|row| self.parse_policy(row))
            .collect()
    }

    /// Creates or replaces a policy, with its audit rows. Returns `None` if its revision isn't the
    /// expected one.
    pub async fn save_policy(
        &self,
        policy: &Policy,
        expected: Option<i64>,
        intent: &AuditIntent,
    ) -> Result<Option<StoredPolicy>> {
        run_query("save a policy", async {
            let mut tx = self.begin().await?;
            let saved = save(&mut tx, policy, expected, intent).await?;
            tx.commit().await?;
            Ok(saved)
        })
        .await
    }

    /// Deletes a policy and writes its audit rows in one transaction.
    pub async fn delete_policy(
        &self,
        scope: &Scope,
        expected: Option<i64>,
        intent: &AuditIntent,
    ) -> Result<PolicyDeletion> {
        run_query("delete a policy", async {
            let mut tx = self.begin().await?;
            let Some(row) = lock_and_read(&mut tx, scope).await? else {
                return Ok(PolicyDeletion::NotFound);
            };
            if expected.is_some_and(|expected| expected != row.revision) {
                return Ok(PolicyDeletion::Conflict);
            }
            sqlx::query!("delete from policy where scope = $1", row.scope)
                .execute(&mut *tx)
                .await?;
            append_done(&mut tx, &intent.clone().with_change(Some(audit_json(row.document)), None))
                .await?;
            tx.commit().await?;
            Ok(PolicyDeletion::Deleted)
        })
        .await
    }

    fn parse_policy(&self, row: Row) -> Result<PolicyEntry> {
        let Row { scope, document, revision, updated_by, updated_at } = row;
        if let Ok(policy) =
            self.unreadable.check("policy", &scope, serde_json::from_value(document))
        {
            return Ok(Ok(StoredPolicy {
                policy,
                revision,
                updated_by,
                updated_at: updated_at.into(),
            }));
        }
        let scope = scope
            .parse()
            .map_err(|_| Error::Unreadable { what: "a scope", value: scope.clone() })?;
        Ok(Err(UnreadablePolicy { scope, revision }))
    }
}

/// Like [`Store::save_policy`], within the caller's transaction. Saving what is stored already
/// writes nothing.
pub(crate) async fn save(
    tx: &mut PgConnection,
    policy: &Policy,
    expected: Option<i64>,
    intent: &AuditIntent,
) -> sqlx::Result<Option<StoredPolicy>> {
    let current = lock_and_read(tx, &policy.scope).await?;
    if expected.is_some_and(|expected| {
        expected != current.as_ref().map_or(StoredPolicy::ABSENT, |row| row.revision)
    }) {
        return Ok(None);
    }
    let document = json!(policy);
    let row = match current {
        Some(row) if row.document == document => row,
        previous => {
            let query = sqlx::query_as!(
                Row,
                "insert into policy (scope, document, updated_by, updated_at)
                 values ($1, $2, $3, $4)
                 on conflict (scope) do update
                 set document = $2, updated_by = $3, updated_at = $4, revision = default
                 returning scope, document, revision, updated_by, updated_at",
                policy.scope.to_string(),
                document,
                intent.actor,
                intent.at.to_datetime(),
            );
            let row = query.fetch_one(&mut *tx).await?;
            let before = previous.map(|row| audit_json(row.document));
            append_done(tx, &intent.clone().with_change(before, Some(audit_json(document))))
                .await?;
            row
        }
    };
    Ok(Some(StoredPolicy {
        policy: policy.clone(),
        revision: row.revision,
        updated_by: row.updated_by,
        updated_at: row.updated_at.into(),
    }))
}

async fn lock_and_read(tx: &mut PgConnection, scope: &Scope) -> sqlx::Result<Option<Row>> {
    audit::lock(tx).await?;
    let query = sqlx::query_as!(
        Row,
        "select scope, document, revision, updated_by, updated_at from policy where scope = $1",
        scope.to_string()
    );
    query.fetch_optional(tx).await
}

/// Renames `scope` to `policy`, by which the audit recognises its target.
fn audit_json(mut document: Value) -> Value {
    if let Some(fields) = document.as_object_mut()
        && let Some(scope) = fields.remove("scope")
    {
        fields.insert("policy".to_owned(), scope);
    }
    document
}

/// Returns the keys of scopes. A name from a URL can contain a NUL, which Postgres would reject.
fn keys(scopes: &[Scope]) -> Vec<String> {
    scopes.iter().map(|scope| crate::sanitize_text(&scope.to_string(), usize::MAX)).collect()
}
