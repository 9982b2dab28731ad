//! Imports a tree. Existing znodes are left unchanged unless the caller asks to replace them.

use std::{
    collections::HashSet,
    hash::{BuildHasher, RandomState},
    time::Duration,
};

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, Verb,
    requests::direct_change::common_ancestor,
    self_service::policy::PolicyDecision,
    znodes::{
        Acl, ZnodePath,
        change::{MAX_COUNTER_STEPS, NoUndo},
        cmp_walk_order,
    },
};
use menagerie_view::znodes::compare::Difference;
use menagerie_zookeeper::{
    name_list::NameRange,
    znodes::{Counter, Step, Walk},
};
use tokio::time::Instant;

use super::{
    Origin, Outcome, Record, Upload, ZnodeAccessError, ZnodeService,
    change::is_client_znode,
    compare::{MAX_ROWS, PAGE_TIME_LIMIT, is_compared},
    counters,
    job::{Consent, ImportChoices, Job, JobResult, RecordReader, Records, Selection, Submission},
};
use crate::boxed;

/// The most records for which a preview also lists the znodes that only the ensemble has.
const MAX_REMEMBERED_RECORDS: u64 = 500_000;

/// The znodes to import, parents first.
pub enum ImportSource {
    Records(Vec<Record>),
    Upload(Upload),
}

#[derive(Clone, Debug, Default)]
pub struct ImportOptions<'a> {
    /// The new path of the first znode, below which the others follow.
    pub to: Option<ZnodePath>,
    /// The entries that replace hidden digests.
    pub substitute: Vec<Acl>,
    /// Whether to overwrite znodes with different data.
    pub replace: bool,
    /// Only these znodes are written, whatever data they have, and their missing ancestors.
    pub only: Option<Vec<ZnodePath>>,
    /// Whether the caller accepts that overwritten data is lost for good.
    pub without_undo: bool,
    pub reason: &'a str,
    /// How long to wait for an operation or a preview. `None` waits for its end.
    pub wait: Option<Duration>,
}

/// The result of an import or its preview.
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
    /// Why it can't be undone.
    pub no_undo: Option<NoUndo>,
    /// Whether a preview ran out of time, and so counts only the first znodes.
    pub is_partial: bool,
}

impl From<JobResult> for ImportSummary {
    fn from(JobResult { applied, totals }: JobResult) -> Self {
        let summary = Self {
            audit_number: None,
            created: totals.created,
            replaced: totals.replaced(),
            unchanged: totals.same,
            conflicts: totals.conflicts,
            first_conflicts: totals.first_conflicts,
            counters_behind: totals.counters_behind,
            no_undo: totals.no_undo,
            is_partial: totals.is_partial,
        };
        match applied {
            Some(applied) => Self {
                audit_number: Some(applied.number),
                counters_behind: applied.counters_behind,
                no_undo: applied.no_undo,
                ..summary
            },
            None => summary,
        }
    }
}

/// The first differences between an upload and the ensemble. The upload is the source side, and the
/// paths are absolute.
pub struct ImportDifferences {
    pub summary: ImportSummary,
    pub rows: Vec<Difference>,
    /// Whether `rows` has all of them.
    pub is_complete: bool,
}

impl ZnodeService {
    /// Returns the size of the largest file that the caller can import. Fails
    /// without the permission to write znodes.
    pub fn import_limit(&self, cx: &RequestContext, name: &EnsembleName) -> Result<u64> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        self.lookup.status_of(name)?;
        Ok(self.max_upload_bytes(name))
    }

    /// Creates missing znodes, with their missing parents.
    #[boxed]
    pub async fn import_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        source: ImportSource,
        options: ImportOptions<'_>,
    ) -> Result<Outcome<ImportSummary>> {
        let (reason, wait) = (options.reason, options.wait);
        let Some(job) = self.import_job(cx, name, source, options)? else {
            return Ok(Outcome::Done(ImportSummary::default()));
        };
        let submission =
            Submission { reason: self.validate_znode_reason(name, reason).await?, wait };
        Ok(self.submit_job(cx, name, job, submission).await?.map(ImportSummary::from))
    }

    /// Waits for an import that runs as this operation, for at most `wait`.
    #[boxed]
    pub async fn wait_for_import(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &OperationId,
        wait: Option<Duration>,
    ) -> Result<Outcome<ImportSummary>> {
        Ok(self.wait_for_job(cx, name, id, wait).await?.map(ImportSummary::from))
    }

    /// Counts what an import would do now, and fails where it would.
    #[boxed]
    pub async fn preview_import(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        source: ImportSource,
        options: ImportOptions<'_>,
    ) -> Result<ImportSummary> {
        let limit = options.wait;
        let Some(job) = self.import_job(cx, name, source, options)? else {
            return Ok(ImportSummary::default());
        };
        let totals = self.survey(cx, name, &job, limit).await?;
        Ok(JobResult { applied: None, totals }.into())
    }

    /// Like [`Self::preview_import`], and lists the differences.
    #[boxed]
    pub async fn compare_upload(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        upload: Upload,
        options: ImportOptions<'_>,
    ) -> Result<ImportDifferences> {
        let limit = options.wait;
        let job = self.import_job(cx, name, ImportSource::Upload(upload), options)?;
        let job = job.ok_or_else(|| Error::internal("could not compare an empty upload"))?;
        let mut totals = self.survey(cx, name, &job, limit).await?;
        let mut rows = std::mem::take(&mut totals.differences);
        let has_room = !totals.is_partial && rows.len() <= MAX_ROWS;
        let is_complete = has_room
            && self.list_surplus(cx, name, &job, &mut rows).await?
            && rows.len() <= MAX_ROWS;
        rows.truncate(MAX_ROWS);
        rows.sort_by(|a, b| cmp_walk_order(&a.relative_path, &b.relative_path));
        Ok(ImportDifferences {
            summary: JobResult { applied: None, totals }.into(),
            rows,
            is_complete,
        })
    }

    /// Adds the znodes below an import's first one that it lacks. Returns whether those are all.
    async fn list_surplus(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &Job,
        rows: &mut Vec<Difference>,
    ) -> Result<bool> {
        let Selection::Import { records, choices } = &job.selection else { return Ok(false) };
        let mut reader = RecordReader::open(self, cx, name, records, choices).await?;
        if reader.count > MAX_REMEMBERED_RECORDS {
            return Ok(false);
        }
        let (hasher, mut imported) = (RandomState::new(), HashSet::new());
        while let Some(records) = reader.next().await? {
            imported.extend(records.iter().map(|record| hasher.hash_one(&record.path)));
        }
        cx.authorize_at(Verb::ZnodeRead, name, &job.path)?;
        let session = self.require_session(cx, name, &job.path).await?;
        let mut walk = Walk::new(&job.path);
        let deadline = Instant::now() + PAGE_TIME_LIMIT;
        while rows.len() <= MAX_ROWS && Instant::now() < deadline {
            let step = walk
                .next(&session)
                .await
                .map_err(|error| ZnodeAccessError::from(error).into_error(name, &job.path))?;
            let Some(step) = step else { return Ok(true) };
            if is_compared(&job.path, &step)
                && !imported.contains(&hasher.hash_one(step.path()))
                && let Step::Found(znode) = step
            {
                let other_bytes = Some(znode.bytes().len() as u64);
                rows.push(Difference {
                    relative_path: znode.path.to_string(),
                    bytes: None,
                    other_bytes,
                });
            }
        }
        Ok(false)
    }

    /// Returns `None` if there are no records.
    fn import_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        source: ImportSource,
        options: ImportOptions<'_>,
    ) -> Result<Option<Job>> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        self.lookup.status_of(name)?;
        let ImportOptions { to, substitute, replace, only, without_undo, .. } = options;
        let (records, first, top, origin) = match source {
            ImportSource::Upload(upload) => {
                (Records::Uploaded(upload.id), upload.first, upload.top, upload.origin)
            }
            ImportSource::Records(records) => {
                let Some(first) = records.first().map(|record| record.path.clone()) else {
                    return Ok(None);
                };
                let top = records
                    .iter()
                    .fold(first.clone(), |top, record| common_ancestor(top, &record.path));
                (Records::InMemory(records.into()), first, top, Origin::File)
            }
        };
        let (path, top) = to.clone().map_or((first, top), |to| (to.clone(), to));
        cx.authorize_at(Verb::ZnodeWrite, name, &path)?;
        let choices = ImportChoices { to, substitute, replace: replace || only.is_some(), only };
        Ok(Some(Job {
            selection: Selection::Import { records, choices },
            consent: Consent { accepts_loss: without_undo, ..Consent::default() },
            path,
            verbs: write_verbs(cx, name, top),
            // An administrator can restore any znode, so they can also bring one back.
            is_privileged: origin == Origin::Backup && cx.rights().may(Verb::Admin, name),
        }))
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

    /// Advances the counters of znodes that earlier imports created. Their children must already
    /// exist, or the counters end up too high. Returns the parents that stay behind.
    #[boxed]
    pub async fn import_counters(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mut counters: Vec<Counter>,
        reason: &str,
        dry_run: bool,
        wait: Option<Duration>,
    ) -> Result<Outcome<Vec<ZnodePath>>> {
        for counter in &counters {
            cx.authorize_at(Verb::ZnodeWrite, name, &counter.parent)?;
        }
        counters.retain(|counter| is_client_znode(&counter.parent));
        let Some(first) = counters.first().map(|counter| counter.parent.clone()) else {
            return Ok(Outcome::Done(Vec::new()));
        };
        self.lookup.status_of(name)?;
        let top = counters
            .iter()
            .fold(first.clone(), |top, counter| common_ancestor(top, &counter.parent));
        let mut job = Job {
            selection: Selection::Counters { counters: Vec::new() },
            consent: Consent::default(),
            path: first,
            verbs: write_verbs(cx, name, top),
            is_privileged: false,
        };
        let session = self.job_session(cx, name, &job).await?;
        let behind = counters::find_behind(&session, &counters)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, &job.path))?;
        if dry_run || behind.is_empty() {
            let too_high = behind.into_iter().filter(|(_, steps)| *steps > MAX_COUNTER_STEPS);
            return Ok(Outcome::Done(too_high.map(|(counter, _)| counter.parent).collect()));
        }
        let behind = behind.into_iter().map(|(counter, _)| (counter.parent, counter.next));
        job.selection = Selection::Counters { counters: behind.collect() };
        let submission =
            Submission { reason: self.validate_znode_reason(name, reason).await?, wait };
        let outcome = self.submit_job(cx, name, job, submission).await?;
        Ok(outcome.map(|result| ImportSummary::from(result).counters_behind))
    }
}

/// Returns the verbs for writes at and below `top`. They may lie in several of the caller's
/// subtrees, so each needs its own authorization.
fn write_verbs(cx: &RequestContext, name: &EnsembleName, top: ZnodePath) -> Vec<(Verb, ZnodePath)> {
    let mut subtrees = cx.rights().paths(Verb::ZnodeWrite, name);
    if subtrees.iter().any(|granted| granted.contains(&top)) {
        subtrees = vec![top];
    } else {
        subtrees.retain(|granted| top.contains(granted));
    }
    subtrees.into_iter().map(|subtree| (Verb::ZnodeWrite, subtree)).collect()
}
