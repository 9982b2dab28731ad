//! Imports a tree. Existing znodes are left unchanged unless the caller asks to replace them.

mod target;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    self_service::policy::PolicyDecision,
    znodes::{
        Acl, AclPermission, ZnodePath,
        change::{ZnodeBlocker, ZnodeInputError, ZnodeMode},
    },
};
use menagerie_view::{
    requests::page::Submitted,
    znodes::{change::action::ZnodeAction, import::ImportPage},
};
use menagerie_zookeeper::{
    name_list::NameRange,
    session::Session,
    znodes::{Counter, Write},
};
use serde_json::json;

use self::target::{
    TargetState, find_closed_parent, find_unwritten_tables, read_table, read_target_states,
};
use super::{
    ZnodeAccessError, ZnodeService,
    batch::Record,
    change::{ChangeRecord, blocked, invalid, is_client_znode, is_forbidden},
    counters, versions,
};
use crate::boxed;

/// The maximum size of a file imported through the web UI.
pub const MAX_IMPORT_FILE_BYTES: usize = 2_000_000;
const MAX_LISTED_CONFLICTS: usize = 20;

/// The result of an import or its dry run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportSummary {
    /// The number of the audit entry, or `None` if nothing was written.
    pub audit_number: Option<i64>,
    pub created: u64,
    pub replaced: u64,
    /// The number of znodes that already had the same data.
    pub unchanged: u64,
    /// The number of znodes that have different data and were left unchanged.
    pub conflicts: u64,
    pub first_conflicts: Vec<ZnodePath>,
    /// Parents whose sequence counters were not carried over, or would not be.
    pub counters_behind: Vec<ZnodePath>,
}

impl ImportSummary {
    fn add_conflict(&mut self, path: ZnodePath) {
        self.conflicts += 1;
        if self.first_conflicts.len() < MAX_LISTED_CONFLICTS {
            self.first_conflicts.push(path);
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct ImportOptions<'a> {
    /// Whether to overwrite znodes with different data.
    pub replace: bool,
    pub reason: &'a str,
    pub dry_run: bool,
}

impl ZnodeService {
    /// Returns the import page. Requires permission to write znodes.
    pub fn open_import(&self, cx: &RequestContext, name: &EnsembleName) -> Result<ImportPage> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        self.lookup.status_of(name)?;
        Ok(ImportPage {
            ensemble: name.clone(),
            max_bytes: MAX_IMPORT_FILE_BYTES as u64,
            preview: None,
        })
    }

    /// Returns what the policies say about an import.
    #[boxed]
    pub async fn import_decision(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Option<PolicyDecision>> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        self.admission.znode_decision(name, &[Verb::ZnodeWrite]).await
    }

    /// Returns whether the ensemble has no znodes created by clients.
    pub(crate) async fn is_empty(&self, cx: &RequestContext, name: &EnsembleName) -> Result<bool> {
        let root = ZnodePath::root();
        self.lookup.status_of(name)?;
        let session = self.require_session(cx, name, &root).await?;
        // The start of a long list is enough, because only a few names are internal.
        let names = session
            .names(&root, NameRange::default())
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, &root))?;
        Ok(!names.iter().any(|child| is_client_znode(&root.child(child))))
    }

    /// Creates missing znodes. A dry run never files a request.
    #[boxed]
    pub async fn import_znodes<'a>(
        &'a self,
        cx: &RequestContext,
        name: &EnsembleName,
        records: Vec<Record>,
        options: ImportOptions<'a>,
    ) -> Result<Submitted<ImportSummary>> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        for record in &records {
            cx.authorize_at(Verb::ZnodeWrite, name, &record.path)?;
            if is_forbidden(ZnodeAction::Write, &record.path) {
                return Err(blocked(&record.path, ZnodeBlocker::Reserved));
            }
        }
        self.import(cx, name, records, options).await
    }

    async fn import(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        records: Vec<Record>,
        options: ImportOptions<'_>,
    ) -> Result<Submitted<ImportSummary>> {
        let ImportOptions { replace, reason, dry_run } = options;
        self.lookup.status_of(name)?;
        let Some(first) = records.first().map(|record| record.path.clone()) else {
            return Ok(Submitted::Started(ImportSummary::default()));
        };
        let reason = if dry_run { "" } else { self.validate_znode_reason(name, reason).await? };
        let session = self.require_session(cx, name, &first).await?;
        let map_error = |error: ZnodeAccessError| error.into_error(name, &first);
        session.sync().await.map_err(|error| map_error(error.into()))?;
        let existing = read_target_states(&session, &records)
            .await
            .map_err(|error| map_error(error.into()))?;
        let tables = find_unwritten_tables(&records, &existing, replace);
        // A replica that is unchanged isn't among the writes, but still depends on its table's
        // version.
        let expected = versions::find_expected(
            records.iter().map(|record| (&record.path, record.data.as_deref())),
        );
        let mut summary = ImportSummary::default();
        let mut writes = Vec::new();
        let mut counters = Vec::new();
        for (record, existing) in records.into_iter().zip(existing) {
            if !matches!(existing, TargetState::Protected) {
                counters.extend(record.counter());
            }
            match existing {
                TargetState::Unreadable => {
                    return Err(map_error(ZnodeAccessError::Denied(record.path)));
                }
                TargetState::Same => summary.unchanged += 1,
                TargetState::Missing if record.has_hidden_digests() => {
                    return Err(blocked(&record.path, ZnodeBlocker::HiddenAcl));
                }
                TargetState::Missing if self.relies_on_password(name, &session, &record.acl) => {
                    return Err(invalid((
                        Field::Acl,
                        FieldError::Znode(ZnodeInputError::NotADigest),
                    )));
                }
                TargetState::Missing => {
                    summary.created += 1;
                    let Record { path, data, acl, version: final_version, .. } = record;
                    writes.push(Write::Create {
                        path,
                        data,
                        acl,
                        mode: ZnodeMode::Persistent,
                        ttl_s: None,
                        sequence: None,
                        final_version,
                    });
                }
                TargetState::Different { version, czxid } if replace => {
                    summary.replaced += 1;
                    let final_version = record.version.max(expected.get(&record.path).copied());
                    writes.push(Write::Set {
                        path: record.path,
                        data: record.data,
                        version,
                        czxid: Some(czxid),
                        final_version,
                    });
                }
                TargetState::Different { .. } | TargetState::Protected => {
                    summary.add_conflict(record.path)
                }
            }
        }
        for (path, version) in tables {
            let read = read_table(&session, &path, version).await;
            let read = read.map_err(|error| ZnodeAccessError::from(error).into_error(name, &path));
            let Some(table) = read? else { continue };
            if table.may_be_in_use && !replace {
                summary.add_conflict(path);
                continue;
            }
            cx.authorize_at(Verb::ZnodeWrite, name, &path)?;
            writes.push(table.write);
        }
        // The import itself leaves the decision to the servers.
        if dry_run
            && !self.are_acls_skipped(name)
            && let Some(path) = find_closed_parent(&session, &writes)
                .await
                .map_err(|error| map_error(error.into()))?
        {
            let message = format!("could not plan an import below znode {path}");
            return Err(Error::new(
                AppError::ZnodeDenied { path, permission: AclPermission::Create },
                message,
            ));
        }
        let missing =
            counters::missing_after(&session, &counters, &writes).await.map_err(map_error)?;
        if dry_run || (writes.is_empty() && missing.iter().all(|steps| *steps == 0)) {
            self.check_sizes(name, &session, &writes).await.map_err(map_error)?;
            versions::complete(&mut writes);
            versions::check(&writes)?;
            let counters_behind =
                counters::over_budget(counters.iter().map(|counter| &counter.parent).zip(missing));
            return Ok(Submitted::Started(ImportSummary { counters_behind, ..summary }));
        }
        let details =
            json!({ "znode": first, "created": summary.created, "replaced": summary.replaced });
        let audit = ChangeRecord {
            action: AuditAction::ImportZnodes,
            reason,
            path: first.clone(),
            details,
            undoes: None,
            counters,
            needs_undo: false,
            clears: None,
        };
        let submitted = self.submit_writes(cx, name, &first, session, writes, audit).await?;
        Ok(submitted.map(|applied| ImportSummary {
            audit_number: Some(applied.number),
            counters_behind: applied.counters_behind,
            ..summary
        }))
    }

    /// Returns whether an ACL depends on an entry that has a password in place of a digest.
    ///
    /// An export may contain such entries without needing them, left over from a mistake.
    fn relies_on_password(&self, name: &EnsembleName, session: &Session, acl: &[Acl]) -> bool {
        Acl::is_administered_by_password(acl)
            || (acl.iter().any(Acl::has_invalid_digest) && self.locks_out(name, session, acl))
    }

    /// Advances the counters of znodes that earlier imports created. Their children must already
    /// exist, or the counters end up too high.
    #[boxed]
    pub async fn import_counters(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mut counters: Vec<Counter>,
        reason: &str,
        dry_run: bool,
    ) -> Result<Submitted<Vec<ZnodePath>>> {
        for counter in &counters {
            cx.authorize_at(Verb::ZnodeWrite, name, &counter.parent)?;
        }
        counters.retain(|counter| is_client_znode(&counter.parent));
        let Some(first) = counters.first().map(|counter| counter.parent.clone()) else {
            return Ok(Submitted::Started(Vec::new()));
        };
        self.lookup.status_of(name)?;
        let session = self.require_session(cx, name, &first).await?;
        let missing = session
            .missing_steps(&counters)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, &first))?;
        if dry_run || missing.iter().all(|steps| *steps == 0) {
            return Ok(Submitted::Started(counters::over_budget(
                counters.iter().map(|counter| &counter.parent).zip(missing),
            )));
        }
        let details = json!({
            "znode": first,
            "counters": missing.iter().filter(|steps| **steps > 0).count(),
        });
        let audit = ChangeRecord {
            action: AuditAction::ImportZnodes,
            reason: self.validate_znode_reason(name, reason).await?,
            path: first.clone(),
            details,
            undoes: None,
            counters,
            needs_undo: false,
            clears: None,
        };
        Ok(self
            .submit_writes(cx, name, &first, session, Vec::new(), audit)
            .await?
            .map(|applied| applied.counters_behind))
    }
}
