//! Stores a job, and plans its operation.

use std::time::Duration;

use futures::{StreamExt, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    actions::data::{
        DataChange, DataFact, DataIntent, DataStep,
        znodes::{ZnodeFact, ZnodeIntent, ZnodeStep},
    },
    error::AppError,
    plan::Guard,
    requests::direct_change::common_ancestor,
    self_service::policy::PolicyDecision,
    timestamp::MINUTE,
    znodes::{ZnodePath, change::ClearFilter},
};
use menagerie_store::{BeginOptions, Spool};
use menagerie_zookeeper::session::Session;
use moka::future::Cache;
use serde_json::json;
use uuid::Uuid;

use super::{
    Job, Origin, Records, Selection, Totals, reader::Reader, run::Progress, selection::masked,
};
use crate::{
    admission::operation::{DataPlan, PlannedOperation, Purpose},
    znodes::{ZnodeAccessError, ZnodeService},
};

/// How long a person waits for a count of what would change.
pub const SURVEY_TIMEOUT: Duration = Duration::from_secs(15);
/// Time enough to record the operation or the request that keeps a new spool from expiring.
const GRACE_MS: i64 = 5 * MINUTE;
/// A smaller selection is read for every review.
const MAX_UNCACHED_ZNODES: u64 = 10_000;

/// The recent totals of large requested jobs.
#[derive(Clone)]
pub struct Surveys(Cache<String, Totals>);

impl Default for Surveys {
    fn default() -> Self {
        Self(Cache::builder().max_capacity(100).time_to_live(Duration::from_secs(120)).build())
    }
}

impl Job {
    pub(in crate::znodes) fn authorize(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<()> {
        if self.is_privileged {
            cx.authorize(Verb::Admin, name)?;
        }
        self.verbs.iter().try_for_each(|(verb, path)| cx.authorize_at(*verb, name, path))
    }
}

impl ZnodeService {
    pub(in crate::znodes) async fn job_session(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &Job,
    ) -> Result<Session> {
        job.authorize(cx, name)?;
        if !job.is_privileged {
            // The credentials for one part of a file must not give access to its other parts.
            let mut path = job.path.clone();
            if let Selection::Import { .. } | Selection::Counters { .. } = job.selection {
                path =
                    job.verbs.iter().fold(path, |top, (_, subtree)| common_ancestor(top, subtree));
            }
            return self.require_session(cx, name, &path).await;
        }
        let session = self.sessions.privileged_session(name, None).await;
        session.map_err(|error| ZnodeAccessError::from(error).into_error(name, &job.path))
    }

    /// Counts what a job would change now, for at most `limit`. Fails where the job would.
    pub(in crate::znodes) async fn survey(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &Job,
        limit: Option<Duration>,
    ) -> Result<Totals> {
        let session = self.job_session(cx, name, job).await?;
        Box::pin(Reader::open(self, cx, name, job, &session).await?.survey(limit)).await
    }

    /// Like [`Self::survey`], for the form of a change that isn't filled in yet.
    pub(in crate::znodes) async fn survey_selection(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        job: &Job,
        reads_undo: bool,
        limit: Duration,
    ) -> Result<Totals> {
        let mut reader = Reader::open(self, cx, name, job, session).await?;
        reader.checks_writes = false;
        reader.reading.reads_undo = reads_undo;
        Box::pin(reader.survey(Some(limit))).await
    }

    /// Stores a job, and the records that it holds in memory. Returns its ID.
    pub(super) async fn store_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &mut Job,
    ) -> Result<String> {
        if let Selection::Import { records, choices } = &mut job.selection
            && let Records::InMemory(held) = records
        {
            let batches = stream::iter([Ok(held.to_vec())]).boxed();
            let upload =
                self.store_records(cx, name, batches, Origin::File, choices.to.as_ref()).await?;
            *records = Records::Uploaded(upload.id);
        }
        let now = self.clock.now();
        let spool = Spool {
            id: Uuid::now_v7(),
            ensemble_uid: self.lookup.status_of(name)?.uid.clone(),
            account: cx.account(),
            source: job.source_spool(),
            selection: Some(self.admission.encode_payload(job)?),
            state: json!(Progress::default()),
            expires_at: Some(now.plus_ms(GRACE_MS)),
        };
        self.store.insert_spool(&spool, now).await?;
        Ok(spool.id.to_string())
    }

    pub(super) async fn load_job(&self, name: &EnsembleName, id: &str) -> Result<(Uuid, Job)> {
        let outdated =
            || Error::new(AppError::PlanOutdated, format!("could not find the selection {id}"));
        let spool = self
            .store
            .find_spool(id.parse().map_err(|_| outdated())?)
            .await?
            .ok_or_else(outdated)?;
        if spool.ensemble_uid != self.lookup.status_of(name)?.uid {
            return Err(outdated());
        }
        Ok((spool.id, self.admission.decode_payload(&spool.selection.ok_or_else(outdated)?)?))
    }

    /// Plans the operation of a job that has waited as a request.
    pub(crate) async fn plan_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &str,
        purpose: Purpose,
    ) -> Result<PlannedOperation> {
        let (_, job) = self.load_job(name, id).await?;
        job.authorize(cx, name)?;
        let totals = match purpose {
            Purpose::Review => Some(self.recent_survey(cx, name, id, &job).await?),
            Purpose::Start => None,
        };
        let policy = self.job_decision(name, &job).await?;
        self.plan_operation(name, id, &job, totals.as_ref(), policy)
    }

    /// Keeps a request's page, which reloads itself, from reading the whole selection each time.
    async fn recent_survey(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &str,
        job: &Job,
    ) -> Result<Totals> {
        if let Some(totals) = self.surveys.0.get(id).await {
            return Ok(totals);
        }
        let totals = self.survey(cx, name, job, Some(SURVEY_TIMEOUT)).await?;
        if totals.read > MAX_UNCACHED_ZNODES {
            self.surveys.0.insert(id.to_owned(), totals.clone()).await;
        }
        Ok(totals)
    }

    pub(super) async fn job_decision(
        &self,
        name: &EnsembleName,
        job: &Job,
    ) -> Result<Option<PolicyDecision>> {
        let verbs: Vec<Verb> = job.written().map(|(verb, _)| *verb).collect();
        self.admission.znode_decision(name, &verbs).await
    }

    /// `totals` are only shown. The plan binds the selection, whatever that holds by then.
    pub(super) fn plan_operation(
        &self,
        name: &EnsembleName,
        id: &str,
        job: &Job,
        totals: Option<&Totals>,
        policy: Option<PolicyDecision>,
    ) -> Result<PlannedOperation> {
        let written: Vec<ZnodePath> = job.written().map(|(_, path)| path.clone()).collect();
        let intent = ZnodeIntent {
            action: job.action(),
            job: id.to_owned(),
            path: Some(job.path.clone()),
            verbs: job.verbs.clone(),
        };
        let mut steps = vec![ZnodeStep::Prepare, ZnodeStep::Write];
        if !matches!(
            job.selection,
            Selection::Delete { .. }
                | Selection::Clear { .. }
                | Selection::Acl { .. }
                | Selection::OpenAcls
                | Selection::Move { .. }
        ) {
            steps.push(ZnodeStep::Finish);
        }
        let plan = self.admission.plan_data(DataPlan {
            ensemble: name.clone(),
            uid: self.lookup.status_of(name)?.uid.clone(),
            intent: DataIntent {
                change: DataChange::Znodes(intent),
                lock: self.admission.tree_lock(name, written),
            },
            steps: steps.into_iter().map(DataStep::Znodes).collect(),
            guards: describe(job, totals),
            policy,
        });
        Ok(PlannedOperation { plan, details: job.details(), options: BeginOptions::default() })
    }
}

fn describe(job: &Job, totals: Option<&Totals>) -> Vec<Guard> {
    let mut facts = Vec::new();
    match &job.selection {
        Selection::Copy { to, .. } | Selection::Move { to, .. } => {
            facts.push(ZnodeFact::Destination { path: to.clone() })
        }
        Selection::Acl { acl, .. } => facts.push(ZnodeFact::Acl { entries: masked(acl) }),
        Selection::Clear { filter, .. } if *filter != ClearFilter::default() => {
            facts.push(ZnodeFact::Filter(filter.clone()))
        }
        _ => {}
    }
    if let Some(totals) = totals {
        let Totals { created, changed, deleted, is_partial, .. } = *totals;
        facts.push(ZnodeFact::Counts { created, changed, deleted, is_partial });
        if !totals.first.is_empty() {
            facts.push(ZnodeFact::First { paths: totals.first.clone() });
        }
        // Unless the job insists on an undo, a znode that wasn't read yet may still prevent one.
        let is_known = totals.no_undo.is_some() || job.needs_undo(totals) || !is_partial;
        // No undo sets a counter back.
        if is_known && !matches!(job.selection, Selection::Counters { .. }) {
            facts.push(ZnodeFact::Undo { missing: totals.no_undo });
        }
    }
    let to_guard = |fact| match fact {
        ZnodeFact::Undo { missing: Some(_) } => Guard::warns(DataFact::Znodes(fact)),
        fact => Guard::passes(DataFact::Znodes(fact)),
    };
    facts.into_iter().map(to_guard).collect()
}
