//! Finds the znodes of a tenant that others may read or write, and closes them in a job.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Verb, tenants::Tenant, znodes::ZnodePath};
use menagerie_view::{
    requests::page::Submitted,
    tenants::{Closed, ClosingPlan},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Walk},
};

use super::read_acls;
use crate::{
    admission::operation::busy,
    boxed,
    lookup::require_tenant,
    znodes::{
        ZnodeAccessError, ZnodeService,
        job::{Consent, Job, JobResult, Outcome, Selection, Submission},
    },
};

const MAX_LISTED_PATHS: usize = 20;

#[derive(Default)]
pub(crate) struct OpenZnodes {
    pub count: u64,
    /// Those among them whose ACLs the session may not change.
    pub locked: u64,
    pub first: Vec<ZnodePath>,
}

impl ZnodeService {
    /// Searches with the tenant's login. It doesn't authorize.
    pub(crate) async fn find_open_znodes(
        &self,
        tenant: &Tenant,
        max_listed: usize,
    ) -> Result<OpenZnodes, ZnodeAccessError> {
        Ok(search(&self.tenant_session(&tenant.name).await?, tenant, max_listed).await?)
    }

    #[boxed]
    pub async fn plan_closing(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ClosingPlan> {
        let tenant = self.authorize_closing(cx, name)?;
        let session = self.require_session(cx, name, &ZnodePath::root()).await?;
        session.sync().await.map_err(|error| to_error(name, error))?;
        let open = search(&session, &tenant, MAX_LISTED_PATHS)
            .await
            .map_err(|error| to_error(name, error))?;
        Ok(ClosingPlan {
            znodes: open.count - open.locked,
            first: open.first,
            locked: open.locked,
            affected: Box::pin(self.clients.list_outsiders(cx, &tenant)).await?,
            policy: self.admission.znode_decision(name, &[Verb::ZnodeWrite]).await?,
        })
    }

    /// Closes the open znodes in one change that can be undone, and waits for its end.
    #[boxed]
    pub async fn close_open_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        reason: &str,
    ) -> Result<Submitted<Closed>> {
        self.authorize_closing(cx, name)?;
        let reason = self.validate_znode_reason(name, reason).await?;
        let job = Job {
            selection: Selection::OpenAcls,
            consent: Consent { needs_undo: true, ..Consent::default() },
            path: ZnodePath::root(),
            verbs: vec![(Verb::ZnodeWrite, ZnodePath::root())],
            is_privileged: false,
        };
        let submission = Submission { reason, wait: None };
        match Box::pin(self.submit_job(cx, name, job, submission)).await? {
            Outcome::Done(JobResult { applied: Some(applied), totals }) if totals.changed > 0 => {
                let closed = Closed { znodes: totals.changed, changes: vec![applied.number] };
                Ok(Submitted::Started(closed))
            }
            Outcome::Done(_) => Ok(Submitted::Started(Closed::default())),
            Outcome::Running(operation) => Err(busy(name, operation)),
            Outcome::Requested(id) => Ok(Submitted::Requested(id)),
        }
    }

    fn authorize_closing(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Tenant> {
        cx.authorize_at(Verb::ZnodeWrite, name, &ZnodePath::root())?;
        cx.authorize(Verb::View, name)?;
        let status = self.lookup.status_of(name)?;
        require_tenant(&status).cloned()
    }
}

async fn search(
    session: &Session,
    tenant: &Tenant,
    max_listed: usize,
) -> Result<OpenZnodes, ReadError> {
    let mut walk = Walk::new(&ZnodePath::root());
    let mut open = OpenZnodes::default();
    while let Some(znodes) = read_acls(session, &mut walk).await? {
        for znode in znodes.into_iter().filter(|znode| tenant.is_open_to_others(&znode.acl)) {
            open.count += 1;
            open.locked += u64::from(!session.identity.is_granted(&znode.acl, |entry| entry.admin));
            if open.first.len() < max_listed {
                open.first.push(znode.path);
            }
        }
    }
    Ok(open)
}

fn to_error(name: &EnsembleName, error: ReadError) -> Error {
    ZnodeAccessError::from(error).into_error(name, &ZnodePath::root())
}
