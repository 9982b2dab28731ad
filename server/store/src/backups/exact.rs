//! The metadata of exact backups.

use menagerie_model::{
    EnsembleName, Timestamp, Uid, Zxid,
    backups::{
        exact::{BackupCause, Contents, ExactBackup, Ownership},
        schedule::{RETRY_DELAY_AFTER_LIMIT_MS, RETRY_DELAY_MS},
    },
};
use serde_json::json;

use super::parse_state;
use crate::{Error, Result, Store, error::run_query, sanitize_text};

const MAX_NAME_CHARS: usize = 253;

impl Store {
    /// Records the start of a backup, and returns whether this replica may make it. Only one runs
    /// per ensemble.
    ///
    /// With `unless_since`, there must be no finished one from that time on, and no failure whose
    /// retry isn't due yet.
    pub async fn begin_exact_backup(
        &self,
        name: &EnsembleName,
        backup: &ExactBackup,
        unless_since: Option<Timestamp>,
    ) -> Result<bool> {
        let query = sqlx::query!(
            "insert into exact_backup (cluster, namespace, ensemble, began_at, ensemble_uid, cause,
               alive_at, state, is_encrypted, cut_at, assigned_uid)
             select $1, $2, $3, $4, $5, $6, $4, 'running', $7, $4, $9
             where $8::timestamptz is null or not exists (
                 select from exact_backup where cluster = $1 and namespace = $2 and ensemble = $3
                   and ensemble_uid = $5 and cause <> 'restore'
                 and (state = 'done' and began_at >= $8
                       and (cause in ('gap', 'found', 'upload'))
                         = ($6 in ('gap', 'found', 'upload'))
                     or state = 'failed' and alive_at > case when is_over_limit
                       then $10::timestamptz else $11 end))
             on conflict do nothing",
            name.cluster,
            name.namespace,
            name.name,
            backup.at.to_datetime(),
            backup.ensemble_uid.as_str(),
            backup.cause.into_str(),
            backup.is_encrypted,
            unless_since.map(Timestamp::to_datetime),
            backup.assigned_uid.as_deref(),
            backup.at.plus_ms(-RETRY_DELAY_AFTER_LIMIT_MS).to_datetime(),
            backup.at.plus_ms(-RETRY_DELAY_MS).to_datetime(),
        );
        Ok(run_query("begin an exact backup", query.execute(&self.pool)).await?.rows_affected()
            == 1)
    }

    /// Saves a backup's progress or result. Returns `false` if it was marked as interrupted.
    pub async fn update_exact_backup(
        &self,
        name: &EnsembleName,
        backup: &ExactBackup,
        now: Timestamp,
    ) -> Result<bool> {
        let (applications, schemes) = to_arrays(&backup.contents);
        let query = sqlx::query!(
            "update exact_backup set alive_at = $5, state = $6, error = $7, member = $8, zxid = $9,
               cut_at = $10, znodes = $11, bytes = $12,
                 matches_digest = $13, has_ttl = $14, max_buffer = $15, applications = $16,
                   acl_schemes = $17, ttl_znodes = $18,
                 is_over_limit = $19
             where cluster = $1 and namespace = $2 and ensemble = $3 and began_at = $4
               and state = 'running'",
            name.cluster,
            name.namespace,
            name.name,
            backup.at.to_datetime(),
            now.to_datetime(),
            backup.state.into_str(),
            backup.state.failure_reason().map(|reason| sanitize_text(reason, 600)),
            backup.member,
            backup.zxid.0.cast_signed(),
            backup.cut_at.to_datetime(),
            backup.znodes.cast_signed(),
            backup.bytes.cast_signed(),
            backup.matches_digest,
            backup.contents.has_ttl,
            backup.contents.max_buffer.cast_signed(),
            &applications,
            &schemes,
            backup.contents.ttl_znodes.cast_signed(),
            backup.is_over_limit,
        );
        Ok(run_query("save an exact backup", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Adds a finished backup, unless one of its time is listed. Returns whether it was added.
    pub async fn add_exact_backup(
        &self,
        name: &EnsembleName,
        backup: &ExactBackup,
    ) -> Result<bool> {
        let (applications, schemes) = to_arrays(&backup.contents);
        let query = sqlx::query!(
            "insert into exact_backup (cluster, namespace, ensemble, began_at, alive_at, state,
               ensemble_uid, cause, is_encrypted, member, zxid, cut_at, znodes, bytes,
               matches_digest, has_ttl, ttl_znodes, max_buffer, applications, acl_schemes)
             values ($1, $2, $3, $4, $4, 'done', $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15,
               $16, $17, $18)
             on conflict do nothing",
            name.cluster,
            name.namespace,
            name.name,
            backup.at.to_datetime(),
            sanitize_text(&backup.ensemble_uid, MAX_NAME_CHARS),
            backup.cause.into_str(),
            backup.is_encrypted,
            sanitize_text(&backup.member, MAX_NAME_CHARS),
            backup.zxid.0.cast_signed(),
            backup.cut_at.to_datetime(),
            backup.znodes.cast_signed(),
            backup.bytes.cast_signed(),
            backup.matches_digest,
            backup.contents.has_ttl,
            backup.contents.ttl_znodes.cast_signed(),
            backup.contents.max_buffer.cast_signed(),
            &applications,
            &schemes,
        );
        Ok(run_query("add an exact backup", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Lists the exact backups of all ensembles that have had this name, newest first.
    pub async fn exact_backups(&self, name: &EnsembleName) -> Result<Vec<ExactBackup>> {
        let query = sqlx::query!(
            r#"select began_at, ensemble_uid, assigned_uid, cause,
                 state, error, is_encrypted, member, zxid, cut_at,
                   znodes, bytes, matches_digest, has_ttl, ttl_znodes, max_buffer, applications,
                     acl_schemes, precedes_drop,
                   is_over_limit
               from exact_backup where cluster = $1 and namespace = $2 and ensemble = $3
               order by began_at desc"#,
            name.cluster,
            name.namespace,
            name.name,
        );
        let rows =
            run_query("read the exact backups of an ensemble", query.fetch_all(&self.pool)).await?;
        let backups = rows.into_iter().map(|row| {
            let cause: Option<BackupCause> = row.cause.parse().ok();
            Ok(ExactBackup {
                at: row.began_at.into(),
                state: parse_state(&row.state, row.error)?,
                cause: cause
                    .ok_or(Error::Unreadable { what: "the cause of a backup", value: row.cause })?,
                member: row.member,
                zxid: Zxid(row.zxid.cast_unsigned()),
                cut_at: row.cut_at.into(),
                znodes: row.znodes.cast_unsigned(),
                bytes: row.bytes.cast_unsigned(),
                is_encrypted: row.is_encrypted,
                matches_digest: row.matches_digest,
                contents: Contents {
                    has_ttl: row.has_ttl,
                    ttl_znodes: row.ttl_znodes.cast_unsigned(),
                    max_buffer: row.max_buffer.cast_unsigned(),
                    applications: row
                        .applications
                        .iter()
                        .filter_map(|key| key.parse().ok())
                        .collect(),
                    schemes: row.acl_schemes.into_iter().collect(),
                },
                precedes_drop: row.precedes_drop,
                is_over_limit: row.is_over_limit,
                ownership: Ownership::default(),
                ensemble_uid: row.ensemble_uid.into(),
                assigned_uid: row.assigned_uid.map(Uid::from),
            })
        });
        backups.collect()
    }

    /// Returns for each ensemble's UID when its newest finished backup began, and how far its logs
    /// are shipped if they still are.
    pub async fn newest_exact_backups(&self) -> Result<Vec<(Uid, Timestamp, Option<Timestamp>)>> {
        let query = sqlx::query!(
            r#"select ensemble_uid, max(began_at) as "began_at!",
                   (select max(covered_until) from log_chain
                     where is_open and ensemble_uid = exact_backup.ensemble_uid) as covered_until
               from exact_backup where state = 'done' and cause in ('schedule', 'request')
               group by ensemble_uid"#
        );
        let rows = run_query("read the newest exact backups", query.fetch_all(&self.pool)).await?;
        Ok(rows
            .into_iter()
            .map(|row| {
                (
                    row.ensemble_uid.into(),
                    row.began_at.into(),
                    row.covered_until.map(Timestamp::from),
                )
            })
            .collect())
    }

    /// Records that the next backup was much smaller, which protects this one from retention.
    pub async fn mark_exact_backup_before_drop(
        &self,
        name: &EnsembleName,
        at: Timestamp,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update exact_backup set precedes_drop = true where cluster = $1 and namespace = $2
               and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        run_query("protect an exact backup from retention", query.execute(&self.pool))
            .await
            .map(drop)
    }

    /// Removes the row of a backup whose file was deleted.
    pub async fn remove_exact_backup(&self, name: &EnsembleName, at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from exact_backup where cluster = $1 and namespace = $2 and ensemble = $3
               and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        run_query("remove an old exact backup", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns whether an open operation or request restores from this ensemble's exact backups, or
    /// recovers it.
    pub async fn are_exact_backups_in_use(&self, name: &EnsembleName) -> Result<bool> {
        let query = sqlx::query_scalar!(
            r#"select exists (
                   select from operation where ended_at is null
                   and (plan #> '{intent,source}' = $1::text::jsonb or action = 'recover'
                     and plan -> 'ensemble' = $1::text::jsonb)
               ) or exists (
                   select from change_request
                   where due_at is not null
                     and subject #> '{operation,intent,source}' = $1::text::jsonb
               ) as "is_in_use!""#,
            json!(name).to_string(),
        );
        run_query("look for restores of exact backups", query.fetch_one(&self.pool)).await
    }
}

/// Returns the columns `applications` and `acl_schemes`.
fn to_arrays(contents: &Contents) -> (Vec<String>, Vec<String>) {
    let applications =
        contents.applications.iter().map(|application| application.into_str().to_owned()).collect();
    (applications, contents.schemes.iter().map(|scheme| sanitize_text(scheme, 32)).collect())
}
